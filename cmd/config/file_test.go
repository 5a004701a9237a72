package config

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSavedFormsGiveTheSameConfiguration(t *testing.T) {
	want, _ := loadValid(t, minimal)
	for name, content := range map[string]string{
		"byte-order mark":    "\ufeff" + minimal,
		"UTF-16":             "\xff\xfe" + strings.Join(strings.Split(minimal, ""), "\x00") + "\x00",
		"CR":                 strings.ReplaceAll(minimal, "\n", "\r"),
		"trailing separator": minimal + "---\n",
		"empty documents":    "---\n# header\n---" + minimal + "---\n# footer\n",
		"merge key":          strings.Replace(minimal, "namespace: vms", "<<: {name: other, namespace: vms}", 1),
	} {
		t.Run(name, func(t *testing.T) {
			c, warnings := loadValid(t, content)
			require.Empty(t, warnings)
			c.fileHash = want.fileHash
			require.Equal(t, want, c)
		})
	}
}

func TestOversizedFilesAreRejectedWithTheLimit(t *testing.T) {
	for want, content := range map[string]string{
		"the file is larger than the limit of 4 MiB":            minimal + strings.Repeat("#", 4<<20),
		"the file has more than the limit of 200000 YAML nodes": "chassis: [" + strings.Repeat("a,", 450_000) + "]",
		"the file has more than the limit of 200000 YAML nodes, with its aliases expanded": "chassis:\n" +
			"- &c {name: a, namespace: a, vm_selector: {names: [" + strings.Repeat("a,", 3000) + "]}}\n" + strings.Repeat("- *c\n", 3000),
	} {
		path := writeConfig(t, content)
		_, _, err := Load(Source{Path: path})
		require.ErrorContains(t, err, want)
		require.ErrorAs(t, err, new(Problems))
	}
}

func TestFiveThousandChassisWithAUserEachFit(t *testing.T) {
	var chassis, users strings.Builder
	for i := range 5000 {
		fmt.Fprintf(&chassis, "- {name: c%d, namespace: vms, vm_selector: {names: [vm-%[1]d]}}\n", i)
		fmt.Fprintf(&users, "  - {username: u%d, password: pw, role: Operator, chassis: [c%[1]d]}\n", i)
	}
	c, _ := loadValid(t, "chassis:\n"+chassis.String()+"authentication:\n  users:\n"+users.String())
	require.Len(t, c.Chassis, 5000)
}

func TestReportsAreLimited(t *testing.T) {
	_, _, err := Source{}.parse([]byte("chassis: [" + strings.Repeat("a,", 5000) + "]"))
	var problems Problems
	require.ErrorAs(t, err, &problems)
	require.Len(t, problems, 101)
	require.Equal(t, "more problems follow; the limit is 100 per report", problems[100].Text)

	unknown := minimal
	for i := range 500 {
		unknown += fmt.Sprintf("key%d: 1\n", i)
	}
	_, warnings, err := Source{}.parse([]byte(unknown))
	require.NoError(t, err)
	require.Len(t, warnings, 101)

	_, _, err = Source{}.parse([]byte(minimal + "system_id_convention: " + strings.Repeat("a", 100_000)))
	require.Less(t, len(err.Error()), 1000)
}

func TestDoubtfulPasswordsWorkWithAWarning(t *testing.T) {
	for written, test := range map[string]struct{ password, warning string }{
		"!secret more":        {"more", "starts with a YAML tag"},
		"&secret more":        {"more", "starts with a YAML anchor"},
		`"secret "`:           {"secret ", "starts or ends with white space"},
		"|\n      secret":     {"secret\n", "contains a line break"},
		`"sec\tret"`:          {"sec\tret", "contains a control"},
		"!!str 0123":          {"0123", ""},
		`"!secret &more two"`: {"!secret &more two", ""},
		"&shared secret\n    chassis: [lab]\n  - username: other\n    password: *shared": {"secret", ""},
	} {
		t.Run(written, func(t *testing.T) {
			c, warnings := loadValid(t, strings.Replace(minimal, "pw-A", written, 1))
			_, err := login(t, c, "admin", test.password)
			require.NoError(t, err)
			requireWarning(t, test.warning, warnings)
			require.NotContains(t, warnings, "secret")
		})
	}
}

func TestPasswordsThatYAMLSwallowsAreRejectedWithAHint(t *testing.T) {
	for _, written := range []string{"!secret", "&secret", "*secret", "#secret", "{secret}", "[secret]", "@secret"} {
		_, _, err := Source{}.parse([]byte(strings.Replace(minimal, "pw-A", written, 1)))
		require.ErrorContains(t, err, "line 8", written)
		require.ErrorContains(t, err, "quote", written)
		require.NotContains(t, err.Error(), "secret")
	}
}
