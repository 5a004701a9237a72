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

// explainedInStatusPage returns the names in the first cells of each table whose first column has that title.
func explainedInStatusPage(t *testing.T, title string) (tables [][]string) {
	for paragraph := range strings.SplitSeq(readFile(t, statusPage), "\n\n") {
		if strings.HasPrefix(paragraph, "| "+title+" |") {
			tables = append(tables, findAll("(?m)^\\| `([^`]+)` \\|", paragraph))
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
	tables := explainedInStatusPage(t, "Column")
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
		require.Contains(t, explainedInStatusPage(t, "Column"), columns)
	}
}

func TestStatusPageExplainsEveryValue(t *testing.T) {
	for _, c := range []struct{ title, file, pattern string }{
		{"State", "controlplane/quorum/group.go", ` State = v1alpha1\.Reason(\w+)`},
		{"Phase", "controlplane/v1alpha1/virtualizedcontrolplanestatus.go", ` MemberPhase = "(\w+)"`},
		{"Data", "controlplane/v1alpha1/virtualizedcontrolplanestatus.go", ` MemberData = "(\w+)"`},
		{"Phase", "controlplane/v1alpha1/hostmaintenance.go", ` MaintenancePhase = "(\w+)"`},
	} {
		require.Contains(t, explainedInStatusPage(t, c.title), findAll(c.pattern, readFile(t, c.file)))
	}
}
