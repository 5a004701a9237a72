package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const startTimeout = 10 * time.Minute

// podNeverStarts gives prod-0 a pod that got its node at observedAt, hours after its creation.
func podNeverStarts(o *quorum.Objects) {
	o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling}
	o.Launchers[0].Status = corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{
		{Type: corev1.PodScheduled, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(observedAt)},
	}}
}

func overrideAllNodes(o *quorum.Objects) {
	for _, node := range o.Nodes {
		node.Annotations = map[string]string{markers.ControlPlaneOverrides: `[{"controlPlanes": ["cp1/prod"], "until": "2099-01-01T00:00:00Z"}]`}
	}
}

func TestMemberIsOnItsWayOnlyForALimitedTime(t *testing.T) {
	const grace = time.Hour
	for name, c := range map[string]struct {
		edit    edit
		limit   time.Duration
		message string
	}{
		"its pod does not start": {podNeverStarts, startTimeout, "has not started within 10m0s; see the Events of pod launcher-prod-0"},
		"it gets no pod": {func(o *quorum.Objects) {
			podNeverStarts(o)
			o.VMIs[0].CreationTimestamp = metav1.NewTime(observedAt)
			o.Launchers = o.Launchers[1:]
		}, startTimeout, "has not started within 10m0s; see the Events of its VMI"},
		"its pod does not end": {func(o *quorum.Objects) {
			cordon("host-0")(o)
			o.Launchers[0].DeletionTimestamp = new(metav1.NewTime(observedAt.Add(grace)))
		}, grace + startTimeout, "has not stopped"},
		"its VMI does not end": {func(o *quorum.Objects) {
			o.VMIs[0].DeletionTimestamp = new(metav1.NewTime(observedAt))
			o.VMIs[0].Spec.TerminationGracePeriodSeconds = new(int64(grace.Seconds()))
		}, grace + startTimeout, "has not stopped"},
		"its migration does not end": {func(o *quorum.Objects) {
			o.VMIs[0].Status.MigrationState = &kubevirtv1.VirtualMachineInstanceMigrationState{StartTimestamp: new(metav1.NewTime(observedAt))}
		}, startTimeout, "migration has not finished"},
	} {
		for _, isManaged := range []bool{true, false} {
			t.Run(fmt.Sprint(name, ", managed: ", isManaged), func(t *testing.T) {
				o := fixture.ControlPlane("cp1")
				c.edit(o)
				if !isManaged {
					o.Plane = nil
				}
				deadline := observedAt.Add(c.limit)
				reason, blocker := quorum.Observe(o, deadline).CheckNodes()
				message := blocker.String()
				require.Equal(t, v1alpha1.ReasonMemberUnavailable, reason)
				require.Contains(t, message, c.message)

				overrideAllNodes(o)
				before := quorum.Observe(o, deadline.Add(-time.Second))
				require.Contains(t, before.CheckNode("host-1").String(), "wait until it is healthy")
				require.Equal(t, deadline, before.Until())
				after := quorum.Observe(o, deadline)
				require.Zero(t, after.CheckNode("host-1"))
				require.False(t, o.Nodes.Drained(after, after.Members[0]), "maintenance no longer explains it")
			})
		}
	}
}

func TestWaitForANodeUnderMaintenanceHasNoLimit(t *testing.T) {
	o := withPendingMember()
	cordon("host-0")(o)
	overrideAllNodes(o)
	reason, _ := quorum.Observe(o, observedAt.AddDate(1, 0, 0)).CheckNodes()
	require.Equal(t, v1alpha1.ReasonMemberRestarting, reason)
}

func TestRefusalNamesTheMissingUserDataOfAPendingMember(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	podNeverStarts(o)
	o.Plane.Status.Members[0].UserDataProblem = "its user data Secret data does not exist"
	require.Contains(t, quorum.Observe(o, observedAt).CheckNode("host-1").String(), "Secret data does not exist; create it again")
}

func TestSemicolonInAMessageOfKubeVirtRemovesNoRemedy(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	podNeverStarts(o)
	o.VMIs[0].Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{
		{Type: kubevirtv1.VirtualMachineInstanceSynchronized, Status: corev1.ConditionFalse, Message: "denied; exceeded quota"},
	}
	require.Contains(t, quorum.Observe(o, observedAt).CheckNode("host-1").String(), "exceeded quota; see the Events")
}
