package docs

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const conditionsPage = "docs/reference/conditions.md"

func TestConditionReferenceIsCurrent(t *testing.T) {
	const api = "controlplane/v1alpha1/"
	groups := readConstants(t, api+"virtualizedcontrolplanestatus.go", api+"hostmaintenance.go", api+"reason.go")
	var out strings.Builder
	for _, conditions := range groups {
		if strings.HasPrefix(conditions.comment, "The conditions of ") {
			writeConditions(t, &out, conditions, groups)
		}
	}
	for _, group := range groups {
		if strings.HasPrefix(group.constants[0].name, "Reason") {
			require.Contains(t, out.String(), reasonRow(t, group.constants[0]), "begin the comment of its group with: Reasons of the [TYPE] condition.")
		}
	}
	requireGenerated(t, conditionsPage, out.String()+"\n")
}

// writeConditions writes a table of one kind's conditions, and then those of the groups that are their reasons.
func writeConditions(t *testing.T, out *strings.Builder, conditions constantGroup, groups []constantGroup) {
	fmt.Fprintf(out, "\n## %s\n\n| Condition | Meaning when true |\n| --- | --- |\n", strings.TrimSuffix(conditions.comment, "."))
	for _, condition := range conditions.constants {
		hasReasons := slices.ContainsFunc(groups, func(g constantGroup) bool { return g.hasReasonsOf(condition) })
		require.True(t, hasReasons, "reason.go has no reasons of %s", condition.name)
		fmt.Fprintf(out, "| `%s` | %s |\n", condition.value, condition.meaning(t))
	}
	for _, group := range groups {
		var types []string
		for _, condition := range conditions.constants {
			if group.hasReasonsOf(condition) {
				types = append(types, condition.value)
			}
		}
		if len(types) > 0 {
			writeReasons(t, out, strings.Join(types, ", "), group)
		}
	}
}

func (g constantGroup) hasReasonsOf(condition documentedConstant) bool {
	return strings.HasPrefix(g.comment, "Reasons of ") && strings.Contains(g.comment, "["+condition.name+"]")
}

func writeReasons(t *testing.T, out *strings.Builder, heading string, reasons constantGroup) {
	fmt.Fprintf(out, "\n### %s\n\n", heading)
	if _, introduction, found := strings.Cut(reasons.comment, ". "); found { // the first sentence only names the conditions
		fmt.Fprintf(out, "%s\n\n", introduction)
	}
	out.WriteString("| Reason | Status | Meaning |\n| --- | --- | --- |\n")
	var phaseReasons []string // they share a row, because the phases are explained elsewhere
	for _, reason := range reasons.constants {
		if heading == "Degraded" && strings.HasPrefix(reason.value, "Member") {
			phaseReasons = append(phaseReasons, "`"+reason.value+"`")
			continue
		}
		out.WriteString(reasonRow(t, reason))
	}
	if len(phaseReasons) > 0 {
		fmt.Fprintf(out, "| %s | True | A member is in that [phase](control-planes.md#member-phases). |\n", strings.Join(phaseReasons, ", "))
	}
}

func reasonRow(t *testing.T, reason documentedConstant) string {
	status := findAll(`^\w+, with status ((?:True|False|Unknown)[^,]*),`, reason.comment)
	require.Len(t, status, 1, "explain %[1]s to users, in a comment of the form: %[1]s, with status False, means that ...", reason.name)
	return fmt.Sprintf("| `%s` | %s | %s |\n", reason.value, status[0], reason.meaning(t))
}

// Events whose reason is that of a condition, a phase or a step are not found here. The page describes them as a whole.
func TestEveryEventOfTheControllerIsExplained(t *testing.T) {
	files, err := fs.Glob(repository, "controlplane/*/*.go")
	require.NoError(t, err)
	var recorded []string
	for _, name := range files {
		if !strings.HasSuffix(name, "_test.go") {
			recorded = append(recorded, findAll(`(?:EventType\w+, |EventType\w+, Reason: |Event\{Reason: )"(\w+)",`, readFile(t, name))...)
		}
	}
	// The rollout and the maintenance name an Event after the action that they have taken.
	actionsIn := func(name string, withoutEvent ...string) []string {
		all := findAll(`verb = "(\w+)"`, readFile(t, name))
		return slices.DeleteFunc(all, func(action string) bool { return slices.Contains(withoutEvent, action) })
	}
	for _, action := range actionsIn("controlplane/vcp/rollout.go", "SetBudget") {
		recorded = append(recorded, action+"Member")
	}
	recorded = append(recorded, actionsIn("controlplane/maintenance/decide.go", "Record", "TakeTurn", "EndTurn", "LetGo")...)

	_, events, _ := strings.Cut(readFile(t, conditionsPage), "\n## Events\n")
	explained := findAll("(?m)^\\| `(\\w+)` \\| (?:Normal|Warning) \\| .+\\. \\|$", events)
	require.Subset(t, explained, recorded, "add the Event to %s", conditionsPage)
	require.Subset(t, recorded, explained, "%s has an Event that the controller does not record", conditionsPage)
}
