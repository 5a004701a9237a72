package vcp

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/protection"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// identityHold returns the step that waits while the spec changes the identity or disks of a member that may hold
// data, or the zero step.
func (s planner) identityHold(members []candidate) step {
	affected := map[string][]string{}
	for _, c := range members {
		if c.oldTemplate && c.Evidence.Data != v1alpha1.DataBlank {
			for _, change := range s.identityChangesOf(c.VM) {
				affected[change] = append(affected[change], c.Name)
			}
		}
	}
	if len(affected) == 0 || strings.HasPrefix(s.Plane.Annotations[markers.Confirm], s.specToken()) {
		return step{}
	}
	var details []string
	for _, change := range slices.Sorted(maps.Keys(affected)) {
		details = append(details, strings.Join(affected[change], ", ")+": "+change)
	}
	problem := "the spec changes the identity or disks of members that may contain data: " + strings.Join(details, "; ")
	return s.hold(confirmingSpec, problem+"; correct the spec", s.specToken())
}

// identityChanges is what the spec changes about one version of a VM.
type identityChanges struct {
	resourceVersion string
	changes         []string
}

// identityChangesOf keeps its result, which would otherwise be half the cost of a rollout that waits.
func (s planner) identityChangesOf(vm *kubevirtv1.VirtualMachine) []string {
	known, isKnown := s.identities[vm.UID]
	if !isKnown || known.resourceVersion != vm.ResourceVersion {
		known = identityChanges{resourceVersion: vm.ResourceVersion, changes: vmpolicy.IdentityChanges(s.desired[vm.Name], vm)}
		s.identities[vm.UID] = known
	}
	return known.changes
}

// diskHold returns the step that waits while a member that may contain data would get a new VM, or has other disks than it
// ran on. Otherwise it returns the zero step.
func (s planner) diskHold() step {
	var tokens, details []string
	problem, remedy := "members were restored without the others", "check that their etcd is healthy, and wait for health.target to show that"
	for _, m := range s.Group.Members {
		// A surplus member gets no new VM or disk, but it counts towards quorum until it has left.
		if m.Evidence.Token == "" || s.desired[m.Name] == nil && m.Evidence.RestoredDisk() == nil {
			continue
		}
		if m.Evidence.NeedsVM || m.Evidence.Faulty() != nil {
			problem, remedy = "members that may contain data lack their VMs or disks", "restore what they lack"
		}
		tokens = append(tokens, m.Evidence.Token)
		for _, consequence := range m.Evidence.Consequences() {
			details = append(details, m.Name+" "+consequence)
		}
	}
	if len(tokens) == 0 {
		return step{}
	}
	problem += ". After a confirmation, " + strings.Join(details, "; ")
	return s.hold(confirmingDisks, problem+"; "+remedy, strings.Join(tokens, member.TokenSeparator))
}

// addressHold returns the step that waits while a member has lost its addresses, or the zero step. Its token extends
// the spec's, because it replaces that one in the annotation.
func (s planner) addressHold() step {
	var details, instances []string
	for _, m := range s.Group.Members {
		if s.hasLostAddresses(m) {
			had, has := strings.Join(s.PreviousStatus(m.Name).KnownAddresses, ", "), "none"
			if addresses := stableAddresses(m); len(addresses) > 0 {
				has = strings.Join(addresses, ", ")
			}
			details, instances = append(details, m.Name+" had "+had+" and now has "+has), append(instances, string(m.VMIUID))
		}
	}
	if len(details) == 0 {
		return step{}
	}
	token := s.specToken() + "-" + shortHash(instances)
	if s.Plane.Annotations[markers.Confirm] == token {
		return step{}
	}
	problem := "a member has lost its addresses, which its peers and certificates may still name: " + strings.Join(details, "; ")
	return s.hold(addressesLost, problem+"; correct the network or the spec", token)
}

// hasLostAddresses reports whether a healthy member has none of its known addresses. One is enough, since VIPs move.
func (s planner) hasLostAddresses(m *quorum.Member) bool {
	known := s.PreviousStatus(m.Name).KnownAddresses
	return m.Healthy() && len(known) > 0 && !slices.ContainsFunc(stableAddresses(m), func(a string) bool { return slices.Contains(known, a) })
}

// knownAddresses follows a healthy member's addresses, except for an unconfirmed loss during a rollout.
func (s planner) knownAddresses(m *quorum.Member, p plan) []string {
	isBusy := p.next != step{} || s.invalid != nil
	switch {
	case !m.Installed:
		return nil
	case !m.Healthy(), isBusy && s.hasLostAddresses(m) && p.addressHold != step{}:
		return s.PreviousStatus(m.Name).KnownAddresses
	default:
		return stableAddresses(m)
	}
}

// stableAddresses returns the addresses that should survive a restart: not those of the pod network, and not
// link-local ones, which a guest has on any network.
func stableAddresses(m *quorum.Member) (all []string) {
	for _, nic := range m.VMI.Status.Interfaces {
		if !slices.ContainsFunc(m.VMI.Spec.Networks, func(n kubevirtv1.Network) bool { return n.Name == nic.Name && n.Multus != nil && !n.Multus.Default }) {
			continue
		}
		for _, text := range nic.IPs[:min(len(nic.IPs), protection.MaxAddresses)] {
			if ip, err := netip.ParseAddr(text); err == nil && ip.IsGlobalUnicast() {
				all = append(all, ip.WithZone("").String())
			}
		}
	}
	slices.Sort(all)
	return all
}

// hold takes a problem that ends with its remedy. Unpausing changes the token, so a paused control plane shows none.
func (s planner) hold(at stage, problem, token string) step {
	if !s.Plane.Spec.Paused {
		problem += fmt.Sprintf(", or confirm with\n`kubectl annotate vcp -n %s %s --overwrite %s=%s`", s.Namespace, s.Name, markers.Confirm, token)
	}
	return step{stage: at, message: problem}
}

// specToken identifies the desired templates. It includes the generation, so that a confirmation left in the annotation
// does not apply when the spec returns to the same templates later.
func (s planner) specToken() string {
	parts := []string{string(s.Plane.UID), fmt.Sprint(s.Plane.Generation)}
	for _, name := range slices.Sorted(maps.Keys(s.desired)) {
		parts = append(parts, vmpolicy.Revision(s.desired[name]))
	}
	return shortHash(parts)
}

func shortHash(parts []string) string {
	return fmt.Sprintf("%.5x", sha256.Sum256([]byte(strings.Join(parts, " "))))
}
