package vm

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// addPlainVM creates a stopped VM that belongs to no control plane. Its name must start with "plain".
func (s *testEnv) addPlainVM(t *testing.T, name string, vmLabels map[string]string) {
	t.Helper()
	plane := s.Plane.DeepCopy()
	plane.Name = name
	plane.Spec.Members = []v1alpha1.Member{{Name: name}}
	vm, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	vm.ObjectMeta = metav1.ObjectMeta{Namespace: "default", Name: name, Labels: vmLabels}
	vm.Spec.Template.ObjectMeta = metav1.ObjectMeta{}
	root := vmpolicy.DataVolumes(plane, 0)[0]
	vm.Spec.DataVolumeTemplates = []kubevirtv1.DataVolumeTemplateSpec{{ObjectMeta: metav1.ObjectMeta{Name: root.Name}, Spec: root.Spec}}
	require.NoError(t, s.cluster.Create(t.Context(), vm))
	if vmLabels != nil {
		s.runUntilSuccess(t, "power status vm/"+name)
	}
}

func (s *testEnv) runUntilSuccess(t *testing.T, line string) (out string) {
	t.Helper()
	poll.Until(t, func() bool {
		out = s.run(t, line)
		return !strings.Contains(out, "error")
	}, poll.Timeout, pollInterval)
	return out
}

var exposed = map[string]string{"redfish-enabled": "true"}

func TestAPlainVMIsInstalledFromAFileWithoutFlags(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addPlainVM(t, "plain", exposed)
	s.iso = iso.File(t, "agent(1).iso", "GUEST-CONTENT live")
	require.Regexp(t, "(?s)uploading agent.1..iso: 100%.*plain: started", s.boot(t, "vm/plain"))
	require.Regexp(t, `^NAME +POWER +MEDIA +BMC ADDRESS\nplain +On +upload:agent\(1\).iso +redfish-virtualmedia\+https://127.0.0.1:\d+/redfish/v1/Systems/default.plain\n$`,
		s.run(t, "list -n default -l redfish-enabled"))
	require.Contains(t, s.run(t, "eject vm/plain"), "may still need the ISO")
	require.Contains(t, s.boot(t, "vm/plain"), "use --accept-risk DataOverwritten,GuestRunning.\n")

	vmi := &kubevirtv1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "plain"}}
	reboot := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"reboot"}}}`, guest.KeyDo)
	require.NoError(t, s.cluster.Patch(t.Context(), vmi, client.RawPatch(types.MergePatchType, reboot)))
	require.Contains(t, s.runUntilSuccess(t, "eject vm/plain"), "plain: ejected\n") // the next VMI may bring a warning
	require.Regexp(t, "plain: Off\n$", s.run(t, "power off -l redfish-enabled --force"))
	require.Contains(t, s.boot(t, "vm/plain"), "use --accept-risk DataOverwritten.\n")
}

func TestAVMThatIsNotExposedGetsTheCommandThatExposesIt(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addPlainVM(t, "plain", nil)
	for _, line := range []string{"boot --iso " + s.iso, "power on", "power status", "eject"} {
		require.Contains(t, s.run(t, line+" vm/plain vm/prod-0"), "does not expose it; run: kubectl label vm plain -n default redfish-enabled=true")
	}
	require.Zero(t, s.writes.Load())
	require.Equal(t, "vm/prod-0\nvm/prod-1\nvm/prod-2\n", s.run(t, "list -o name"))
}

func TestASelectorTakesSeveralVMsDownOnlyWithAll(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.Contains(t, s.run(t, "power off -l vcp-cluster"), "3 VMs match vcp-cluster (prod-0, prod-1, prod-2); name only those that you mean, or use --all")
	require.Contains(t, s.run(t, "power restart -l vcp-cluster"), "use --all")
	require.Contains(t, s.run(t, "power off -l typo --all"), "no VM in namespace default matches typo")
	require.Zero(t, s.writes.Load())
	require.Equal(t, 3, strings.Count(s.run(t, "power off -l vcp-cluster --all"), ": Off\n"))
}

func TestAWrongSharedPasswordIsSentOnce(t *testing.T) {
	var attempts atomic.Int64
	s := newTestEnv(t, func(r *http.Request) int {
		if r.Header.Get("Authorization") == "" {
			return 0
		}
		attempts.Add(1)
		return http.StatusUnauthorized
	})
	s.planeDenied = true // so the members' Secrets are unknown
	for _, line := range []string{"list", "power on -l vcp-cluster"} {
		require.Contains(t, s.run(t, line), "401 Unauthorized")
		require.EqualValues(t, 1, attempts.Swap(0), line)
	}
}

func TestListsHaveKubectlsFormats(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addPlainVM(t, "plain", exposed)
	for line, want := range map[string]string{
		"list -o wide":                    `^NAMESPACE +NAME .* CONTROL PLANE\ndefault +plain +Off +- +\S+ +OK +- +-\ndefault +prod-0 .* prod\n`,
		"list -l redfish-enabled -o yaml": `^vms:\n- bmcAddress: \S+\n  health: OK\n  name: plain\n  namespace: default\n  powerState: "Off"\n$`,
		"list -l typo -o json":            `"vms": \[\]`,
		"power status vm/plain -o wide":   `^NAME +POWER +MEDIA +BMC ADDRESS\nplain +Off +- +\S+default.plain\n$`,
		"power status prod -o name":       `^vm/prod-0\nvm/prod-1\nvm/prod-2\n$`,
	} {
		require.Regexp(t, want, s.run(t, line))
	}
	s.installation.Admin.Data = nil
	require.Equal(t, "vm/prod-0\nvm/prod-1\nvm/prod-2\n", s.run(t, "list -o name"), "those with their own login")
	require.Contains(t, s.run(t, "list -l redfish-enabled"), "error: VM default/plain: found no login")
}

// recreate gives the name plain to a new VM, which the service shows as part of the control plane generation.
func (s *testEnv) recreate(t *testing.T, generation string) {
	t.Helper()
	labels := map[string]string{"redfish-enabled": "true", "vcp-cluster": generation}
	vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "plain", Labels: labels}, Spec: s.VMs[0].Spec}
	_ = s.cluster.Delete(t.Context(), vm) // the first has no predecessor
	poll.Until(t, func() bool { return s.cluster.Create(t.Context(), vm.DeepCopy()) == nil }, poll.Timeout, pollInterval)
	s.awaitSystem(t, vm.Name, func(r computerSystem) bool { return string(r.Oem.KubeVirt.ControlPlane) == generation })
}

func TestACommandFailsIfItsVMIsRecreated(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		line string
		// status answers the first change, during which the VM is recreated.
		status int
	}{
		"repeated reset": {"power on vm/plain", http.StatusServiceUnavailable},
		"repeated eject": {"eject vm/plain", http.StatusServiceUnavailable},
		"wait":           {"power off vm/plain --all", http.StatusNoContent},
	} {
		t.Run(name, func(t *testing.T) {
			var s *testEnv
			var isRecreated atomic.Bool
			s = newTestEnv(t, func(r *http.Request) int {
				if !isWrite(r) || isRecreated.Swap(true) {
					return 0
				}
				s.recreate(t, "second")
				return c.status
			})
			s.recreate(t, "first")
			require.Regexp(t, "plain: failed: .*another VM of that name", s.run(t, c.line))
			require.EqualValues(t, 1, s.writes.Load())
		})
	}
}
