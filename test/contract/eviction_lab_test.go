package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// labOnly returns a namespace on the lab, for behaviour that only the controllers rely on.
func labOnly(t *testing.T) *testNS {
	t.Helper()
	if requireBackend(t, withGates).name == simulator {
		t.Skip("not on the simulator: it has no scheduler, PDBs or webhooks")
	}
	s := gatesOn(t)
	s.singleBackend = true
	return s
}

// memberVM returns the spec of a control plane member.
func memberVM(extraSpec map[string]any) vmSpec {
	return vmSpec{labels: object{"plane": "p"}, extraSpec: extraSpec, grace: 30}
}

// startMembers starts n VMs named NAME-0, NAME-1 and so on, labelled plane=NAME. It returns their ready pods.
func (s *testNS) startMembers(name string, n int, m vmSpec) []object {
	s.Helper()
	m.labels = object{"plane": name}
	var launchers []object
	for i := range n {
		s.createVM(fmt.Sprintf("%s-%d", name, i), m)
	}
	for i := range n {
		vmi := s.waitRunning(fmt.Sprintf("%s-%d", name, i))
		pod := s.launcher(vmi).name()
		s.eventually("pod is ready", "True", func() string { return s.cached(pods, pod).condition("Ready") })
		launchers = append(launchers, s.cached(pods, pod))
	}
	return launchers
}

// createPDB creates a PDB for a control plane and waits until its status is computed.
func (s *testNS) createPDB(name, plane string, spec object, allowed int) {
	s.Helper()
	spec["selector"] = object{"matchLabels": object{"plane": plane}}
	s.create(s.path(pdbs, ""), object{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": object{"name": name}, "spec": spec})
	s.waitDisruptionsAllowed(name, allowed)
}

func (s *testNS) waitDisruptionsAllowed(pdb string, n int) {
	s.Helper()
	s.eventually("PDB observed", fmt.Sprintf("1 %d", n), func() string {
		b := s.cached(pdbs, pdb)
		return b.text("status", "observedGeneration") + " " + b.text("status", "disruptionsAllowed")
	})
}

// evict requests an eviction and returns the normalized response.
func (s *testNS) evict(pod string, options object) string {
	s.Helper()
	body := object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": pod, "namespace": s.name}}
	if options != nil {
		body["deleteOptions"] = options
	}
	return s.normalize(s.request(http.MethodPost, s.path(pods, pod)+"/eviction", body), pod)
}

const pdbViolation = "429 TooManyRequests: Cannot evict pod as it would violate the pod's disruption budget."

func TestEviction(t *testing.T) {
	s := labOnly(t)
	for name, check := range map[string]func(s *testNS, name string){
		"without a PDB":                                 evictWithoutPDB,
		"integer minAvailable":                          evictInteger,
		"percentage never allows one":                   func(s *testNS, name string) { evictWithUnusablePDB(s, name, object{"minAvailable": "50%"}) },
		"maxUnavailable never allows one":               func(s *testNS, name string) { evictWithUnusablePDB(s, name, object{"maxUnavailable": 1}) },
		"percentage of maxUnavailable never allows one": func(s *testNS, name string) { evictWithUnusablePDB(s, name, object{"maxUnavailable": "50%"}) },
		"two PDBs":                    evictWithTwoPDBs,
		"unrelated PDB":               evictWithUnrelatedPDB,
		"unready pod, default policy": evictUnready,
		"unready pod, AlwaysAllow":    evictUnreadyAlways,
		"pending pod ignores PDBs":    evictPending,
		"another UID":                 evictUID,
		"dry run":                     evictDryRun,
		"missing pod":                 evictMissingPod,
		"LiveMigrate":                 func(s *testNS, name string) { evictTriggersEvacuation(s, name, "LiveMigrate", 1) },
		"External":                    func(s *testNS, name string) { evictTriggersEvacuation(s, name, "External", 0) },
		"hotplug attachment pod":      evictAttachment,
		"an ignored shutdown ends with the grace period": evictIgnored,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

func evictWithoutPDB(s *testNS, name string) {
	launchers := s.startMembers(name, 1, memberVM(nil))
	before := s.vmi(name + "-0")
	w := s.watch(vmis, byName(name+"-0"))
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
	require.Equal(s, "Succeeded", waitFinalPhase(w), "the guest was shut down")
	s.eventually("another", "Always, Running; new VMI", func() string { return describe(s, name+"-0", vmSnapshot{vmi: before.uid()}) })
}

func evictInteger(s *testNS, name string) {
	launchers := s.startMembers(name, 3, memberVM(object{"readinessProbe": object{"guestAgentPing": object{}, "periodSeconds": 2}}))
	s.createPDB(name, name, object{"minAvailable": 2}, 1)
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
	require.Equal(s, pdbViolation, s.evict(launchers[1].name(), nil))
	s.eventually("back", "true", func() string {
		return fmt.Sprint(s.vmi(name+"-0").uid() != "" && s.vmi(name+"-0").condition("Ready") == "True")
	})
	s.waitDisruptionsAllowed(name, 1)
	require.Equal(s, "201", s.evict(launchers[1].name(), nil))
}

// A VMI has no scale subresource, so the PDB controller cannot compute the expected number of pods.
func evictWithUnusablePDB(s *testNS, name string, spec object) {
	launchers := s.startMembers(name, 2, memberVM(nil))
	spec["selector"] = object{"matchLabels": object{"plane": name}}
	s.create(s.path(pdbs, ""), object{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": object{"name": name}, "spec": spec})
	s.eventually("Event", "CalculateExpectedPodCountFailed", func() string {
		text := eventOf(s, s.cached(pdbs, name), "CalculateExpectedPodCountFailed")
		require.True(s, text == "" || strings.Contains(text, "does not implement the scale subresource"), text)
		reason, _, _ := strings.Cut(text, " ")
		return reason
	})
	require.Equal(s, "0", s.cached(pdbs, name).text("status", "disruptionsAllowed"))
	require.Equal(s, pdbViolation, s.evict(launchers[0].name(), nil))
}

func evictWithTwoPDBs(s *testNS, name string) {
	launchers := s.startMembers(name, 2, memberVM(nil))
	s.createPDB(name+"-1", name, object{"minAvailable": 1}, 1)
	s.createPDB(name+"-2", name, object{"minAvailable": 1}, 1)
	require.Equal(s, "500 : This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.", s.evict(launchers[0].name(), nil))
}

func evictWithUnrelatedPDB(s *testNS, name string) {
	launchers := s.startMembers(name, 1, memberVM(nil))
	s.createPDB(name, "others", object{"minAvailable": 1}, 0)
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
}

// startUnreadyMember starts two members, hangs the first, and returns its pod's name.
func startUnreadyMember(s *testNS, name string, policy object) string {
	s.Helper()
	launchers := s.startMembers(name, 2, memberVM(object{"readinessProbe": object{"guestAgentPing": object{}, "periodSeconds": 2}}))
	policy["minAvailable"] = 2
	s.createPDB(name, name, policy, 0)
	s.annotateVMI(name+"-0", guest.KeyDo, "hang")
	pod := launchers[0].name()
	s.eventually("pod is not ready", "False", func() string { return s.cached(pods, pod).condition("Ready") })
	s.eventually("PDB status updated", "1", func() string { return s.cached(pdbs, name).text("status", "currentHealthy") })
	return pod
}

func evictUnready(s *testNS, name string) {
	require.Equal(s, pdbViolation, s.evict(startUnreadyMember(s, name, object{}), nil))
}

func evictUnreadyAlways(s *testNS, name string) {
	require.Equal(s, "201", s.evict(startUnreadyMember(s, name, object{"unhealthyPodEvictionPolicy": "AlwaysAllow"}), nil))
}

func evictPending(s *testNS, name string) {
	m := memberVM(object{"nodeSelector": object{"kubernetes.io/hostname": "nowhere"}})
	m.labels = object{"plane": name}
	s.createVM(name, m)
	s.waitStatus(name, "ErrorUnschedulable")
	s.createPDB(name, name, object{"minAvailable": 1}, 0)
	require.Equal(s, "201", s.evict(s.launcher(s.vmi(name)).name(), nil))
}

func evictUID(s *testNS, name string) {
	launchers := s.startMembers(name, 1, memberVM(nil))
	got := s.evict(launchers[0].name(), preconditions("11111111-2222-3333-4444-555555555555", ""))
	require.Equal(s, "409 Conflict: Pod: the UID in the precondition (11111111-2222-3333-4444-555555555555) does not match the UID in record (UID). "+
		"The object might have been deleted and then recreated", maskUIDAndVersion(got, launchers[0]))
	require.Equal(s, "201", s.evict(launchers[0].name(), preconditions(launchers[0].uid(), "")))
}

func evictDryRun(s *testNS, name string) {
	launchers := s.startMembers(name, 1, memberVM(nil))
	require.Equal(s, "201", s.evict(launchers[0].name(), object{"dryRun": []any{"All"}}))
	s.consistently("nothing happens", "Running false", func() string {
		return s.vmi(name+"-0").phase() + fmt.Sprintf(" %t", s.cached(pods, launchers[0].name()).isTerminating())
	})
}

func evictMissingPod(s *testNS, _ string) {
	require.Equal(s, `404 NotFound: pods "NAME" not found`, s.evict("none", nil))
}

// KubeVirt rejects the eviction and marks the VMI for evacuation.
func evictTriggersEvacuation(s *testNS, name, strategy string, migrations int) {
	launchers := s.startMembers(name, 1, memberVM(object{"evictionStrategy": strategy}))
	require.Equal(s, `429 : admission webhook "virt-launcher-eviction-interceptor.kubevirt.io" denied the request: Eviction triggered evacuation of VMI "NAMESPACE/`+name+`-0"`,
		s.evict(launchers[0].name(), nil))
	s.eventually("marked", s.vmi(name+"-0").text("status", "nodeName"), func() string { return s.vmi(name+"-0").text("status", "evacuationNodeName") })
	s.eventually("migrations", fmt.Sprint(migrations), func() string { return fmt.Sprint(s.countMigrations(name + "-0")) })
	s.consistently("still running, no further migrations", fmt.Sprintf("Running %d", migrations), func() string {
		return fmt.Sprintf("%s %d", s.vmi(name+"-0").phase(), s.countMigrations(name+"-0"))
	})
}

func (s *testNS) countMigrations(vmi string) int {
	n := 0
	for _, m := range s.cachedList(migrations) {
		if m.text("spec", "vmiName") == vmi {
			n++
		}
	}
	return n
}

func evictAttachment(s *testNS, name string) {
	i := startImageServer(s.T)
	s.importISO(name, i.url+"/live.iso")
	m := memberVM(nil)
	m.cd = name
	s.startMembers(name, 1, m)
	s.eventually("inserted", "Ready", func() string { return s.mediaPhase(name + "-0") })
	pod := s.vmi(name+"-0").find("name", "cd", "status", "volumeStatus").text("hotplugVolume", "attachPodName")
	require.Equal(s, `429 : admission webhook "hotplug-pod-eviction-interceptor.kubevirt.io" denied the request: cannot evict hotplug pod: `+
		pod+` associated with running vmi: `+name+`-0 in namespace NAMESPACE`, s.evict(pod, nil))
}

func evictIgnored(s *testNS, name string) {
	m := memberVM(nil)
	m.grace, m.behaviour = 1, map[string]string{guest.KeyIgnoreACPI: "true"}
	launchers := s.startMembers(name, 1, m)
	w := s.watch(vmis, byName(name+"-0"))
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
	require.Equal(s, "Failed", waitFinalPhase(w))
}

func TestReadinessOfPods(t *testing.T) {
	s := labOnly(t)
	probe := object{"readinessProbe": object{"guestAgentPing": object{}, "periodSeconds": 2}}
	ready := func(s *testNS, name string) string {
		vmi := s.vmi(name)
		return strings.Join([]string{s.launcher(vmi).condition("Ready"), vmi.condition("Ready"), s.vm(name).condition("Ready")}, " ")
	}
	s.row("follows the guest agent probe", func(s *testNS) {
		s.createVM("probed", vmSpec{extraSpec: probe, behaviour: map[string]string{guest.KeyAgent: "false"}})
		s.waitRunning("probed")
		s.eventually("not without an agent", "False False False", func() string { return ready(s, "probed") })
		s.unannotateVMI("probed", guest.KeyAgent)
		s.eventually("with an agent", "True True True", func() string { return ready(s, "probed") })
		s.annotateVMI("probed", guest.KeyDo, "hang")
		s.eventually("not when it hangs", "False False False", func() string { return ready(s, "probed") })
		require.Equal(s, "Running", s.vmi("probed").phase())
	})
	s.row("ready immediately without a probe", func(s *testNS) {
		s.createVM("bare", vmSpec{behaviour: map[string]string{guest.KeyAgent: "false"}})
		s.waitRunning("bare")
		s.eventually("ready", "True True True", func() string { return ready(s, "bare") })
	})
	s.row("not ready while paused", func(s *testNS) {
		s.createVM("paused", vmSpec{extraSpec: probe})
		s.waitRunning("paused")
		s.eventually("ready", "True True True", func() string { return ready(s, "paused") })
		require.Equal(s, "200", s.callVerb("paused", "pause"))
		s.eventually("not ready", "False False False", func() string { return ready(s, "paused") })
		require.Equal(s, "200", s.callVerb("paused", "unpause"))
		s.eventually("ready", "True True True", func() string { return ready(s, "paused") })
	})
}
