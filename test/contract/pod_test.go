package contract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// podRole is the value of a pod's label kubevirt.io.
type podRole string

const (
	launcherPod   podRole = "virt-launcher"
	attachmentPod podRole = "hotplug-disk"
)

// launcher waits for a VMI's virt-launcher pod and returns it.
func (s *testNS) launcher(vmi object) object {
	s.Helper()
	var found object
	s.eventually("launcher pod", "true", func() string {
		for _, pod := range s.cachedList(pods) {
			if pod.find("uid", vmi.uid(), "metadata", "ownerReferences") != nil && pod.text("metadata", "labels", "kubevirt.io") == "virt-launcher" {
				found = pod
			}
		}
		return fmt.Sprint(found != nil)
	})
	return found
}

// waitPodCount waits until a VMI has that many pods in a role. An attachment pod belongs to the launcher pod, so it is
// recognized by that pod's name.
func (s *testNS) waitPodCount(vmi object, role podRole, want int) {
	s.Helper()
	s.eventually(string(role)+" pods", fmt.Sprint(want), func() string {
		count := 0
		for _, pod := range s.cachedList(pods) {
			if podRole(pod.text("metadata", "labels", "kubevirt.io")) == role && belongsTo(pod, vmi) {
				count++
			}
		}
		return fmt.Sprint(count)
	})
}

func belongsTo(pod, vmi object) bool {
	if pod.find("uid", vmi.uid(), "metadata", "ownerReferences") != nil {
		return true
	}
	owner := pod.find("kind", "Pod", "metadata", "ownerReferences")
	return strings.HasPrefix(owner.text("name"), "virt-launcher-"+vmi.name()+"-")
}

func TestDeletedLauncherPod(t *testing.T) {
	s := gatesOn(t)
	for name, row := range map[string]struct {
		grace      int
		ignoreACPI string
		want       string
	}{
		"the guest shuts down within the grace period": {30, "false", "Succeeded"},
		"the guest is killed after the grace period":   {1, "true", "Failed"},
		"no grace period": {0, "true", "Failed"},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{strategy: "Once", behaviour: map[string]string{guest.KeyIgnoreACPI: row.ignoreACPI}})
			vmi := s.waitRunning(vm)
			pod := s.launcher(vmi)
			require.Equal(s, 409, s.remove(pods, pod.name(), preconditions("11111111-2222-3333-4444-555555555555", "")).code)
			options := preconditions(pod.uid(), "")
			options["gracePeriodSeconds"] = row.grace
			require.Equal(s, 200, s.remove(pods, pod.name(), options).code)
			s.waitPodCount(vmi, launcherPod, 0)
			s.consistently("the VMI stays", row.want, func() string { return s.vmi(vm).phase() })
		})
	}
}

func TestGuestAgentProbe(t *testing.T) {
	s := gatesOn(t)
	probe := object{"readinessProbe": object{"guestAgentPing": object{}}}
	s.row("a guest with an agent becomes ready", func(s *testNS) {
		s.createVM("with", vmSpec{extraSpec: probe})
		s.eventually("ready and connected", "true True", func() string {
			return s.vm("with").text("status", "ready") + " " + s.vmi("with").condition("AgentConnected")
		})
	})
	s.row("a guest without one does not", func(s *testNS) {
		s.createVM("without", vmSpec{extraSpec: probe, behaviour: map[string]string{guest.KeyAgent: "false"}})
		s.waitRunning("without")
		s.consistently("not ready", "False ContainersNotReady", func() string { return s.vmi("without").conditionWithReason("Ready") })
	})
}
