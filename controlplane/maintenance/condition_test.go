package maintenance

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// trueConditions returns TYPE/REASON of each.
func trueConditions(t *testing.T, m *v1alpha1.HostMaintenance) (all []string) {
	t.Helper()
	require.Len(t, m.Status.Conditions, 3)
	for _, c := range m.Status.Conditions {
		require.Equal(t, m.Generation, c.ObservedGeneration)
		if c.Status == metav1.ConditionTrue {
			require.Equal(t, m.Status.Message, c.Message)
			all = append(all, c.Type+"/"+c.Reason)
		}
	}
	return all
}

func TestConditionsFollowTheMaintenanceAndAreAddedToOldObjectsOnce(t *testing.T) {
	node := fixture.Node(0)
	for want, edit := range map[string]func(*v1alpha1.HostMaintenance){
		"Held/Holding":       func(*v1alpha1.HostMaintenance) {},
		"Complete/Succeeded": func(m *v1alpha1.HostMaintenance) { m.Annotations = map[string]string{markers.Release: node.Name} },
		"Failed/Failed":      func(m *v1alpha1.HostMaintenance) { m.Spec.Timeouts.Hold = "1ns" },
		"Failed/Aborted":     func(m *v1alpha1.HostMaintenance) { m.Spec.Abort = true },
	} {
		cluster, m, settle := holdNode(t, node.DeepCopy())
		edit(m)
		m.Generation++
		require.NoError(t, cluster.Update(t.Context(), m))
		settle()
		require.Equal(t, []string{want}, trueConditions(t, m))

		m.Status.Conditions = nil
		require.NoError(t, cluster.Status().Update(t.Context(), m))
		settle()
		require.Equal(t, []string{want}, trueConditions(t, m))
		version := m.ResourceVersion
		settle()
		require.Equal(t, version, m.ResourceVersion, "an unchanged maintenance must not be written")
	}
}

func TestNodeIsNotHeldWhileAnAbortWaits(t *testing.T) {
	_, m, _ := holdNode(t, fixture.Node(0))
	m.Spec.Abort = true
	setConditions(m, time.Now())
	require.Empty(t, trueConditions(t, m))
}
