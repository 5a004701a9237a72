package vmpolicy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Rule is the name of a rule.
type Rule string

// The rules.
const (
	RuleMembers           Rule = "members"
	RuleDisruptionBudget  Rule = "disruption-budget"
	RuleSharedHost        Rule = "shared-host"
	RuleSharedDiskHost    Rule = "shared-disk-host"
	RuleLiveMigration     Rule = "live-migration"
	RuleEvictionStrategy  Rule = "eviction-strategy"
	RuleRunStrategy       Rule = "run-strategy"
	RuleTemplateLabels    Rule = "template-labels"
	RuleReadinessProbe    Rule = "readiness-probe"
	RuleAntiAffinity      Rule = "anti-affinity"
	RuleFirmware          Rule = "firmware"
	RuleMACAddress        Rule = "mac-address"
	RulePinnedDisk        Rule = "pinned-disk"
	RuleTerminationPeriod Rule = "termination-grace-period"
)

// The advisory rules, which only [Warnings] applies.
const (
	RuleEtcdHealth    Rule = "etcd-health"
	RulePriorityClass Rule = "priority-class"
	RuleCPUOvercommit Rule = "cpu-overcommit"
	RuleDescheduler   Rule = "descheduler"
)

// Rules returns all rule names.
func Rules() []Rule {
	return []Rule{
		RuleMembers, RuleDisruptionBudget, RuleSharedHost, RuleSharedDiskHost, RuleLiveMigration, RuleEvictionStrategy, RuleRunStrategy,
		RuleTemplateLabels, RuleReadinessProbe, RuleAntiAffinity, RuleFirmware, RuleMACAddress, RulePinnedDisk, RuleTerminationPeriod,
		RuleEtcdHealth, RulePriorityClass, RuleCPUOvercommit, RuleDescheduler,
	}
}

// Kind is the kind of the object that a finding is about.
type Kind string

// Kind values. ControlPlane is not an API kind; it refers to the members as a group.
const (
	KindMachine      Kind = "VirtualMachine"
	KindBudget       Kind = "PodDisruptionBudget"
	KindControlPlane Kind = "ControlPlane"
)

// Finding is one rule violation.
type Finding struct {
	Rule      Rule   `json:"rule"`
	Kind      Kind   `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Reason gives the problem and its effect, Fix the remedy. Each is one line.
	Reason string `json:"reason"`
	Fix    string `json:"fix"`
}

// problem is a finding not yet tied to an object.
type problem struct {
	rule        Rule
	reason, fix string
}

func (p problem) finding(kind Kind, namespace, name string) Finding {
	return Finding{Rule: p.rule, Kind: kind, Namespace: namespace, Name: name, Reason: p.reason, Fix: p.fix}
}

// Fragments of fix messages.
const (
	specPath   = "spec.template.spec."
	labelsPath = "spec.template.metadata.labels"
	restartFix = "restart it, one member at a time, when all members are ready"
)

func toJSON(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err) // API types always marshal
	}
	return string(text)
}

// joinNames sorts names and joins them as "a, b and c".
func joinNames[T ~string](names []T) string {
	sorted := slices.SortedFunc(slices.Values(names), cmp.Compare[T])
	texts := make([]string, len(sorted))
	for i, name := range sorted {
		texts[i] = string(name)
	}
	if len(texts) < 2 {
		return strings.Join(texts, "")
	}
	return strings.Join(texts[:len(texts)-1], ", ") + " and " + texts[len(texts)-1]
}

// maxNames limits the VMs outside a control plane that a finding names. One mistake can involve all VMs, and each control
// plane has a finding about it.
const maxNames = 10

// joinFirstNames is like [joinNames] for the beginning of a list of total names.
func joinFirstNames(first []string, total int) string {
	if total <= maxNames {
		return joinNames(first)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(first[:maxNames], ", "), total-maxNames)
}

// IsAccepted reports whether the control plane's owner has accepted the findings of a rule.
func IsAccepted(plane *v1alpha1.VirtualizedControlPlane, rule Rule) bool {
	return slices.Contains(plane.Spec.AcceptedRules, string(rule))
}
