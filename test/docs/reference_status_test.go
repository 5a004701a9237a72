package docs

import (
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const statusPage = "docs/reference/status.md"

// explainedIn returns the names in the first cells of each table of a page whose first column has that title.
func explainedIn(t *testing.T, page, title string) (tables [][]string) {
	for paragraph := range strings.SplitSeq(readFile(t, page), "\n\n") {
		if strings.HasPrefix(paragraph, "| "+title+" |") {
			firstCells := findAll(`(?m)^\|([^|]+)\|`, paragraph)
			tables = append(tables, findAll("`([^`]+)`", strings.Join(firstCells, " ")))
		}
	}
	return tables
}

func TestStatusPageExplainsEveryColumnOfTheCommands(t *testing.T) {
	files, err := fs.Glob(repository, "cmd/cli/maintain/*.go")
	require.NoError(t, err)
	var headers [][]string
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		for _, literal := range stringLiterals(readFile(t, name)) {
			text, err := strconv.Unquote(literal)
			require.NoError(t, err)
			if isHeader := strings.Contains(text, "\t") && text == strings.ToUpper(text); isHeader {
				headers = append(headers, findAll(`([A-Z][A-Z ]*)`, text))
			}
		}
	}
	require.NotEmpty(t, headers)
	tables := explainedIn(t, statusPage, "Column")
	for _, header := range headers { // a header can be a part of a table, such as the columns of -o wide
		isExplained := slices.ContainsFunc(tables, func(table []string) bool { return containsAll(table, header) })
		require.True(t, isExplained, "no table of %s has all of %q", statusPage, header)
	}
}

func containsAll(list, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(item string) bool { return !slices.Contains(list, item) })
}

func TestStatusPageExplainsEveryColumnOfKubectl(t *testing.T) {
	for _, file := range []string{"virtualizedcontrolplane.go", "hostmaintenance.go"} {
		columns := []string{"NAME"}
		for _, name := range findAll(`printcolumn:name=(\w+)`, readFile(t, "controlplane/v1alpha1/"+file)) {
			columns = append(columns, strings.ToUpper(name))
		}
		require.Contains(t, explainedIn(t, statusPage, "Column"), columns)
	}
}

func TestEveryValueOfAColumnIsExplained(t *testing.T) {
	const memberStatus = "controlplane/v1alpha1/virtualizedcontrolplanestatus.go"
	for name, c := range map[string]struct{ page, title, file, pattern string }{
		"state":             {conditionsPage, "Reason", "controlplane/quorum/group.go", ` State = v1alpha1\.Reason(\w+)`},
		"member phase":      {"docs/reference/control-planes.md", "Phase", memberStatus, ` MemberPhase = "(\w+)"`},
		"member data":       {"docs/design/protection.md", "Value", memberStatus, ` MemberData = "(\w+)"`},
		"maintenance phase": {conditionsPage, "Reason", "controlplane/v1alpha1/hostmaintenance.go", ` MaintenancePhase = "(\w+)"`},
	} {
		t.Run(name, func(t *testing.T) {
			values := findAll(c.pattern, readFile(t, c.file))
			require.NotEmpty(t, values)
			hasTheValues := func(table []string) bool { return len(table) == len(values) && containsAll(table, values) }
			require.True(t, slices.ContainsFunc(explainedIn(t, c.page, c.title), hasTheValues), "no table of %s has exactly %q", c.page, values)
		})
	}
}
