package snippets

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// This file decides what becomes of a VM whose disks may contain data, unless --reinstall is given. The kind abi needs no
// rule, because its files start no VM: boot does, and asks for consent.

// installsEveryHost reports whether the output is a whole cluster, whose installer overwrites each host without asking.
// Leaving a host out would not help there: the cluster would lack it, and a hub would remove it from a running one.
func (s *snippet) installsEveryHost() bool { return s.For("ipi", "ztp") && s.NewCluster() }

// addsHosts reports whether the output is entries to add to a cluster or a pool, in which no field can protect a host's
// disks. In a pool, externallyProvisioned would take a registered host out, and the provider would never choose a new one.
func (s *snippet) addsHosts() bool {
	return s.For("capm3", "hosted") || s.For("ipi", "ztp") && !s.NewCluster()
}

// checkUsedHosts refuses a whole cluster that has a used VM.
func (s *snippet) checkUsedHosts() error {
	used := s.describeUsedHosts()
	if !s.installsEveryHost() || len(used) == 0 {
		return nil
	}
	return fmt.Errorf("the installer would overwrite disks that may contain data: %s; nothing was written. "+
		"Select other VMs, or use --reinstall to let it overwrite them", strings.Join(used, "; "))
}

func (s *snippet) isLeftOut(h *host) bool { return s.addsHosts() && h.Used && h.written == nil }

// newHosts returns the hosts that get an entry or a BareMetalHost in this run.
func (s *snippet) newHosts() []*host {
	return slices.DeleteFunc(slices.Clone(s.Hosts), func(h *host) bool { return h.written != nil || s.isLeftOut(h) })
}

// describeUsedHosts returns one phrase for each reason. It names every used host among the new ones, however many there are.
func (s *snippet) describeUsedHosts() (phrases []string) {
	var used text.Grouped[record.DataReason]
	for _, h := range s.newHosts() {
		if h.Used {
			used.Add(h.Name, h.DataReason)
		}
	}
	for _, reason := range used.Keys() {
		phrases = append(phrases, fmt.Sprintf("%s (%s)", strings.Join(used.Names(reason), ", "), reason))
	}
	slices.Sort(phrases)
	return phrases
}

// leftOutWarnings returns a command for each host, so that a consent to erase one VM covers no other.
func (s *snippet) leftOutWarnings() (warnings []string) {
	advice := "If the cluster has it already, keep its entry. To add it and let the installer overwrite its disks"
	if s.PrintsBareMetalHosts() {
		advice = "If it is registered already, keep its BareMetalHost. To register it and let Metal3 erase its disks"
	}
	const format = "left out %[1]s, because its disks may contain data (%[2]s). %[3]s, use: %[4]s --member %[1]s --reinstall"
	for _, h := range s.Hosts {
		if s.isLeftOut(h) {
			warnings = append(warnings, fmt.Sprintf(format, h.Name, h.DataReason, advice, s.Command))
		}
	}
	return warnings
}

// provisionedWarnings names the hosts that are printed with the field externallyProvisioned.
func (s *snippet) provisionedWarnings() (warnings []string) {
	if !s.PrintsBareMetalHosts() {
		return nil
	}
	for _, used := range s.describeUsedHosts() {
		warnings = append(warnings, "printed as externallyProvisioned, because their disks may contain data: "+used+"; use --reinstall to let Metal3 overwrite them")
	}
	return warnings
}
