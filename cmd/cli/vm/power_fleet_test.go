package vm

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members/memberstest"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestAllNamespacesRefusesWhatMayBeASlip(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addPlainVM(t, "plain", map[string]string{"redfish-enabled": "true", "role": "worker"})
	for line, want := range map[string]string{
		"off -A":                           "requires --all",
		"off -A -l vcp-cluster=prod":       "requires --all",
		"off -A --all prod":                "a name and --all-namespaces",
		"off -A --all -n default":          "--namespace and --all-namespaces",
		"off -A --all --selector=":         "--selector is empty",
		"off -A --all -l role=worker":      "no member of a control plane matches role=worker",
		"off --all":                        "requires the name",
		"off --all-namespaces=false --all": "requires the name",
		"on -A --member prod-0":            "--member and --all-namespaces",
		"restart -A --all":                 "use rolling-restart",
	} {
		require.Contains(t, s.run(t, "power "+line), want)
	}
	require.Zero(t, s.writes.Load())
}

func TestAllNamespacesStopsEachWholeControlPlaneAndNoOtherVM(t *testing.T) {
	s := newHealthyEnv(t, "Refuse")
	s.addPlainVM(t, "plain", map[string]string{"redfish-enabled": "true"})
	s.addPlainVM(t, "plain-clone", map[string]string{"redfish-enabled": "true", markers.Cluster: "prod"})
	s.addPlainVM(t, "plain-own", map[string]string{"redfish-enabled": "true", markers.Cluster: "own"})
	require.NotContains(t, s.run(t, "power on vm/plain vm/plain-clone vm/plain-own"), "error")
	s.setMetadata(t, 0, "labels", "rack", "a")
	s.setMetadata(t, 1, "labels", "rack", "a")
	s.writes.Store(0)
	require.Contains(t, s.run(t, "power off -A --all -l rack=a"), "use --accept-risk QuorumLoss")
	require.Zero(t, s.writes.Load())

	out := s.run(t, "power off -A --all --force -l !absent")
	require.NotContains(t, out, "error")
	require.Contains(t, out, "default/prod: plain-clone: skipped: it has the label of the control plane, but is not a member\n")
	require.Equal(t, `NAMESPACE   MEMBER      POWER   MEDIA
default     plain-own   Off     -
default     prod-0      Off     -
default     prod-1      Off     -
default     prod-2      Off     -
`, s.run(t, "power status -A"))
	require.Equal(t, 2, strings.Count(s.run(t, "power status vm/plain vm/plain-clone"), " On "))
}

func TestBrokenControlPlaneDoesNotKeepTheOthersRunning(t *testing.T) {
	s := newHealthyEnv(t, "Warn")
	s.addPlainVM(t, "plain-hidden", nil)
	s.VMs = append(s.VMs, &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "plain-hidden"}})
	s.setMetadata(t, 3, "labels", markers.Cluster, "hidden")
	s.VMs = s.VMs[:3]
	s.Plane.Spec.Replicas = 5

	out := s.run(t, "power off -A --all --force")
	require.Equal(t, 3, strings.Count(out, ": Off\n"))
	require.Contains(t, out, "default/prod: prod-4: skipped: it has no VM\n")
	require.Contains(t, out, "default/hidden: plain-hidden: failed: the server does not expose it")
	require.Contains(t, out, "error: failed to power off 1 of 2 control planes: default/hidden")
	require.Regexp(t, "(?s)prod-2 +Off.*error: failed to read 1 of 2", s.run(t, "power status -A"))
}

func TestAllNamespacesStartsOnlyMembersThatWereInService(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.Plane.Status.Members[0].Installed = true
	s.Plane.Status.Members[1].Installed = true
	s.Plane.Annotations = map[string]string{markers.Replacing: "garbled"}
	require.Contains(t, s.run(t, "power on -A"), "is malformed")
	require.Zero(t, s.writes.Load())

	s.Plane.Annotations[markers.Replacing] = `{"v": 1, "member": "prod-1", "vm": "old"}`
	out := s.run(t, "power on -A")
	require.Contains(t, out, "default/prod: prod-1: skipped: it is being replaced\ndefault/prod: prod-2: skipped: it is not installed\n")
	require.Regexp(t, "default/prod: prod-0: On\n$", out)
	require.EqualValues(t, 1, s.writes.Load())

	s.Plane.Status.Members[0].Phase = v1alpha1.MemberLeaving
	require.Contains(t, s.run(t, "power on -A"), "prod-0: skipped: it has left etcd")
	require.EqualValues(t, 1, s.writes.Load())
}

func TestAllNamespacesSendsAWrongPasswordOnce(t *testing.T) {
	var isWrong atomic.Bool
	var attempts atomic.Int64
	s := newTestEnv(t, respondIf(http.StatusUnauthorized, func(r *http.Request) bool {
		user, _, _ := r.BasicAuth()
		return isWrong.Load() && user == "admin" && attempts.Add(1) > 0
	}))
	for _, name := range []string{"plain-a", "plain-b"} {
		s.addPlainVM(t, name, map[string]string{"redfish-enabled": "true", markers.Cluster: "z-" + name})
	}
	isWrong.Store(true)
	require.Contains(t, s.run(t, "power off -A --all"), "nothing was changed")
	require.EqualValues(t, 1, attempts.Load())
}

func TestControlPlanesOfTheSameNameStayApart(t *testing.T) {
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme())
	for _, namespace := range []string{"b", "a"} {
		f := memberstest.New(t, func(p *v1alpha1.VirtualizedControlPlane) { p.Namespace = namespace })
		builder.WithObjects(f.Plane, f.VMs[0], f.VMs[1], f.VMs[2])
	}
	fleet, err := selectFleet(t.Context(), builder.Build(), nil)
	require.NoError(t, err)
	require.Len(t, fleet, 2)
	for i, namespace := range []string{"a", "b"} {
		require.Len(t, fleet[i].selected, 3)
		require.Equal(t, namespace, fleet[i].selected[0].Plane.Namespace)
	}
}
