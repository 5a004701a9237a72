package kubevirt

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// memberObjects are those of one member. An object without a name is absent.
type memberObjects struct {
	vm     *kubevirtv1.VirtualMachine
	vmi    *kubevirtv1.VirtualMachineInstance
	status *v1alpha1.MemberStatus
}

var quorumTestTime = fixture.Started.Add(30 * time.Minute)

func (m memberObjects) setVerdict(v quorum.Verdict) {
	v.Version = quorum.VerdictVersion
	v.VMIUID = m.vmi.UID
	m.vm.Annotations[markers.TargetHealth] = v.Encode()
}

// memberEdits turn a healthy member into another.
var memberEdits = map[string]func(memberObjects){
	"healthy":     func(memberObjects) {},
	"stabilizing": func(m memberObjects) { m.setVerdict(quorum.Verdict{Since: quorumTestTime}) },
	"unchecked": func(m memberObjects) {
		m.setVerdict(quorum.Verdict{Problem: problem.FromText("timeout"), Unknown: true})
	},
	"failed":  func(m memberObjects) { m.setVerdict(quorum.Verdict{Problem: problem.FromText("etcd is down")}) },
	"new":     func(m memberObjects) { m.status.Installed = false },
	"halted":  func(m memberObjects) { m.vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) },
	"ended":   func(m memberObjects) { m.vmi.Name = "" },
	"missing": func(m memberObjects) { m.vm.Name = "" },
	"hung": func(m memberObjects) {
		m.vmi.Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "Ready", Status: corev1.ConditionFalse, Reason: "ContainersNotReady"}}
	},
	"evicted": func(m memberObjects) {
		m.vmi.Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "Ready", Status: corev1.ConditionFalse, Reason: "PodTerminating"}}
	},
	"lost": func(m memberObjects) {
		m.vmi.Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "Ready", Status: corev1.ConditionFalse}}
	},
	"paused": func(m memberObjects) {
		m.vmi.Status.Conditions = append(m.vmi.Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Paused", Status: corev1.ConditionTrue})
	},
	"scheduling": func(m memberObjects) { m.vmi.Status.Phase = kubevirtv1.Scheduling },
	"restarting": func(m memberObjects) {
		m.vm.Status.StateChangeRequests = []kubevirtv1.VirtualMachineStateChangeRequest{{Action: "Stop", UID: &m.vmi.UID}, {Action: "Start"}}
	},
	"migrating": func(m memberObjects) {
		m.vmi.Status.MigrationState = &kubevirtv1.VirtualMachineInstanceMigrationState{}
	},
}

// observeMembers returns a control plane with the reset protection Refuse, and the controller's view of it. Each state
// is a list of memberEdits, joined by "+".
func observeMembers(states ...string) (*quorum.Objects, *quorum.Group) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Health.Target = &v1alpha1.Target{}
	for i, state := range states {
		m := memberObjects{&o.VMs[i], &o.VMIs[i], &o.Plane.Status.Members[i]}
		m.vm.ResourceVersion = "1"
		m.vmi.ResourceVersion = "1"
		m.vmi.Status.Conditions = append(m.vmi.Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Ready", Status: corev1.ConditionTrue})
		m.setVerdict(quorum.Verdict{})
		for name := range strings.SplitSeq(state, "+") {
			memberEdits[name](m)
		}
		m.vm.Status.Created = m.vmi.Name != ""
	}
	o.VMs = slices.DeleteFunc(o.VMs, func(vm kubevirtv1.VirtualMachine) bool { return vm.Name == "" })
	o.VMIs = slices.DeleteFunc(o.VMIs, func(vmi kubevirtv1.VirtualMachineInstance) bool { return vmi.Name == "" })
	g := quorum.Observe(o, quorumTestTime)
	for _, m := range g.Members {
		if m.VM == nil {
			continue
		}
		m.VM.Annotations[record.MemberAnnotation] = record.MemberReport{
			VM: string(m.VM.UID), VMI: string(m.VMIUID), ControlPlane: g.Name, Members: []string{"prod-0", "prod-1", "prod-2"},
			Established: g.State() != quorum.NotInstalled,
			Phase:       m.CountedPhase(),
			Quorum:      map[quorum.State]record.TargetQuorum{quorum.Held: record.TargetQuorumHeld, quorum.Unknown: record.TargetQuorumUnknown}[g.State()],
			Stabilizing: m.Stabilizing(),
			Installed:   m.Installed,
		}.String()
		if m.Installed {
			m.VM.Annotations[markers.ResetProtection] = "Refuse"
		}
	}
	return o, g
}

// readOnlyAPI lists its objects, which it holds by resource and name, and fails every write.
type readOnlyAPI map[string]map[string]json.RawMessage

func (a readOnlyAPI) RoundTrip(r *http.Request) (*http.Response, error) {
	response := httptest.NewRecorder()
	if r.Method != http.MethodGet {
		response.WriteHeader(http.StatusInternalServerError)
		return response.Result(), nil
	}
	var items []string
	selected, byName := strings.CutPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
	for name, object := range a[r.URL.Path[strings.LastIndex(r.URL.Path, "/")+1:]] {
		if !byName || name == selected {
			items = append(items, string(object))
		}
	}
	_, err := fmt.Fprintf(response, `{"metadata":{"resourceVersion":"1"},"items":[%s]}`, strings.Join(items, ","))
	return response.Result(), err
}

func toCached[W any, R model.Object, P model.Wire[W, R]](t *testing.T, object any) (R, json.RawMessage) {
	t.Helper()
	data, err := json.Marshal(object)
	require.NoError(t, err)
	var wire W
	require.NoError(t, json.Unmarshal(data, &wire))
	cached, err := P(&wire).Convert()
	require.NoError(t, err)
	return cached, data
}

func newReadOnlyAPI(t *testing.T, o *quorum.Objects, pods ...json.RawMessage) readOnlyAPI {
	t.Helper()
	api := readOnlyAPI{"virtualmachines": {}, "virtualmachineinstances": {}, "pods": {}}
	for i, pod := range pods {
		api["pods"][strconv.Itoa(i)] = pod
	}
	for i := range o.VMs {
		_, api["virtualmachines"][o.VMs[i].Name] = toCached[model.WireVM, *model.VM](t, &o.VMs[i])
	}
	for i := range o.VMIs {
		_, api["virtualmachineinstances"][o.VMIs[i].Name] = toCached[model.WireVMI, *model.VMI](t, &o.VMIs[i])
	}
	return api
}

// newBackendWithMembers returns a backend that has cached the objects, and can read but not change them.
func newBackendWithMembers(t *testing.T, o *quorum.Objects, pods ...json.RawMessage) *Backend {
	t.Helper()
	return newBackendOn(t, newReadOnlyAPI(t, o, pods...), o)
}

func newBackendOn(t *testing.T, api http.RoundTripper, cached *quorum.Objects) *Backend {
	t.Helper()
	b := newInMemoryBackend(t, api, modeltest.Machine(model.Halted, "ended"))
	b.store.SetSynced("cp1", true)
	for i := range cached.VMs {
		vm, _ := toCached[model.WireVM, *model.VM](t, &cached.VMs[i])
		b.store.SetVM(vm.Key, vm)
	}
	for i := range cached.VMIs {
		vmi, _ := toCached[model.WireVMI, *model.VMI](t, &cached.VMIs[i])
		b.store.SetVMI(vmi.Key, vmi)
	}
	return b
}

// askServer returns what the server publishes about prod-0, and whether reset protection refuses to force it off.
func askServer(t *testing.T, o *quorum.Objects) (published *oem.Member, refused bool) {
	t.Helper()
	b := newBackendWithMembers(t, o)
	published = b.systemNamed(t, "prod-0").Describe().KubeVirt.Member
	err := b.tryReset(t, "prod-0", redfish.ResetForceOff)
	refused = strings.Contains(fmt.Sprint(err), "Reset protection")
	if !refused {
		require.ErrorIs(t, err, redfish.ErrUnavailable, "the reset has got as far as a write")
	}
	return published, refused
}

func TestControllerWarningAndRefusalAgreeOnQuorum(t *testing.T) {
	t.Parallel()
	const off, installing = "halted+ended", "new+failed"
	voting := []string{"healthy", "migrating"}
	mayWork := slices.Concat(voting, []string{"stabilizing", "unchecked"})
	running := slices.Concat(mayWork, []string{"failed", "hung", installing, "migrating+failed", "migrating+hung", "migrating+new"})
	all := slices.Concat(running, []string{"halted", "ended", off, "new+" + off, "missing+ended"})
	serverStates := map[quorum.State]oem.Quorum{
		quorum.Healthy: oem.QuorumHeld, quorum.Held: oem.QuorumHeld, quorum.Lost: oem.QuorumLost,
		quorum.Unknown: oem.QuorumUnknown, quorum.NotInstalled: oem.QuorumNotEstablished,
	}
	check := func(t *testing.T, first, second, third string) {
		holds := slices.Contains(voting, second) && slices.Contains(voting, third)
		_, afterwards := observeMembers(off, second, third)
		// The target cluster has found nothing wrong with these.
		hasWorkingEtcd := []string{"stabilizing", "hung", "migrating+hung", "halted"}
		works := holds || slices.Contains(hasWorkingEtcd, second) && third == "healthy"
		require.Equal(t, works, afterwards.State() == quorum.Held, "the controller's count without the member")

		objects, group := observeMembers(first, second, third)
		published, refused := askServer(t, objects)
		require.Equal(t, serverStates[group.State()], published.Quorum, "the server's count")
		if group.State() == quorum.NotInstalled {
			require.False(t, refused, "a first installation has no quorum to lose")
			return
		}
		require.Equal(t, !holds, strings.Contains(string(published.DisruptionWarning), "no quorum without this member"), "the warning")
		require.Equal(t, !holds && slices.Contains(mayWork, first), refused, "the refusal")
		require.True(t, holds || !group.PhasesAllow(group.Members[0]), "the eviction guard")
	}
	for _, first := range running {
		for _, second := range all {
			for _, third := range []string{"healthy", installing} {
				t.Run(first+" "+second+" "+third, func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) { check(t, first, second, third) })
				})
			}
		}
	}
}

func TestServerBelievesTheTargetClusterOnlyWhileTheMembersAreAsReported(t *testing.T) {
	t.Parallel()
	objects, _ := observeMembers("healthy", "hung", "hung")
	published, refused := askServer(t, objects)
	require.Equal(t, oem.QuorumHeld, published.Quorum)
	require.True(t, refused, "it permits no reset")

	objects.VMIs = objects.VMIs[:1]
	published, _ = askServer(t, objects)
	require.Equal(t, oem.QuorumLost, published.Quorum)
}
