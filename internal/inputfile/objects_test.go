package inputfile

import (
	"encoding/binary"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	kubeyaml "sigs.k8s.io/yaml"
)

var testLimits = Limits{Bytes: 64 * kibibyte, Nodes: 1000}

// read returns the objects, one per line.
func read(content string) (string, error) {
	objects, err := Objects(strings.NewReader(content), testLimits)
	lines := make([]string, len(objects))
	for i := range objects {
		lines[i] = string(objects[i])
	}
	return strings.Join(lines, "\n"), err
}

func TestObjectsAreTheSameInEverySavedForm(t *testing.T) {
	const text = "kind: A\nnote: |\n  ä\n  🔑\n---\nkind: B\n"
	forms := savedForms(text)
	forms["concatenated"] = byteOrderMark + strings.Replace(text, "---", byteOrderMark+"---", 1)
	for name, content := range forms {
		got, err := read(content)
		require.NoError(t, err, name)
		require.Equal(t, []string{`{"kind":"A","note":"ä\n🔑\n"}`, b}, strings.Split(got, "\n"), name)
	}
}

func TestUTF16WithoutAMarkIsRejectedWithItsRemedy(t *testing.T) {
	_, err := read(encodeUTF16("kind: A\n", binary.LittleEndian))
	require.ErrorContains(t, err, "save the file as UTF-8")
}

const a, b = `{"kind":"A"}`, `{"kind":"B"}`

var accepted = map[string]struct{ content, want string }{
	"nothing":          {"# comment\n", ""},
	"empty documents":  {"---\n---\nkind: A\n--- # next\nnull\n---\nkind: B\n...\n---\n", a + "\n" + b},
	"List":             {"kind: List\nitems:\n- kind: A\n- {kind: List, items: [{kind: B}]}\n", a + "\n" + b},
	"empty List":       {"kind: List\nitems: []\n---\nkind: List\nitems:\n", ""},
	"typed list":       {"apiVersion: v1\nkind: NodeList\nitems: [{}, {kind: B}]\n", `{"apiVersion":"v1","kind":"Node"}` + "\n" + b},
	"not a list":       {"kind: AllowList\n---\nkind: A\nitems: [1]\n", `{"kind":"AllowList"}` + "\n" + `{"items":[1],"kind":"A"}`},
	"JSON with tabs":   {"{\n\t\"kind\": \"List\",\n\t\"items\": [" + a + "]\n}\n", a},
	"consecutive JSON": {a + "\n" + b + a, a + "\n" + b + "\n" + a},
	"JSON documents":   {a + "\n---\n" + b, a + "\n" + b},
	"surrogate pair":   {`{"a": "\ud83d\uDD11", "b": "\\ud83d\\udd11"}` + a, `{"a":"🔑","b":"\\ud83d\\udd11"}` + "\n" + a},
	"JSON controls":    {"{\"a\": \"\x7f \u0085 \u2028 \uffff\"}", "{\"a\":\"\x7f \u0085 \\u2028 \uffff\"}"},
	"escapes in YAML":  {`a: '\ud83d\udd11'`, `{"a":"\\ud83d\\udd11"}`},
	"merge key":        {"a: &a {p: 1, q: 1}\nb: {q: 2, <<: *a}\n", `{"a":{"p":1,"q":1},"b":{"p":1,"q":2}}`},
	"merged list":      {"<<: [{p: 1}, {<<: {r: 3}, p: 2, q: 2}]\n", `{"p":1,"q":2,"r":3}`},
	"quoted merge key": {"'<<': 1\n", `{"\u003c\u003c":1}`},
}

func TestAcceptedManifests(t *testing.T) {
	for name, test := range accepted {
		t.Run(name, func(t *testing.T) {
			got, err := read(test.content)
			require.NoError(t, err)
			require.Equal(t, test.want, got)
		})
	}
}

func TestScalarsHaveTheSameTypesAsInKubectl(t *testing.T) {
	for value := range strings.SplitSeq(`yes|"yes"|Off|!!str on|!!bool yes|true|~||0123|0o17|089|0x1f|1_000|1e3|1.0|-.5|9223372036854775808|`+
		`2026-01-02|2026-01-02T03:04:05Z|02:00:00:00:00:01|12:30|16Gi|!!binary YQ==|!custom a|!!int "1"|<<|=`, "|") {
		want, err := kubeyaml.YAMLToJSON([]byte("key: " + value))
		require.NoError(t, err, value)
		got, err := read("key: " + value)
		require.NoError(t, err, value)
		require.Equal(t, string(want), got, value)
	}
}

var rejected = map[string]struct{ content, want string }{
	"missing separator":   {"kind: A\nkind: B\n", `line 2: duplicate key "kind"; separate objects with ---`},
	"items twice":         {"kind: List\nitems: []\nitems: []\n", `line 3: duplicate key "items"`},
	"merged duplicate":    {"<<: {a: 1, a: 2}\n", `line 1: duplicate key "a"`},
	"line in a later one": {"kind: A\n---\na:\n\tb: c\n", "line 4: found character that cannot start any token (indent with spaces, not tabs"},
	"not an object":       {"kind: A\n---\n- kind: B\n", "line 3: expected a Kubernetes object"},
	"items not a list":    {"kind: List\nitems: {kind: A}\n", "line 2: items must be a list"},
	"template":            {"name: {{ name }}\n", "line 1: a key must be text"},
	"infinity":            {"a: .inf\n", "line 1: the value has no JSON form"},
	"merged text":         {"<<: secret\n", "line 1: << needs a mapping"},
	"unquoted star":       {"a: b\npassword: *secret\n", "line 2: an alias has no anchor"},
	"surrogates in YAML":  {`a: "\ud83d\udd11"`, "write the character itself"},
	"code fence":          {"```yaml\na: b\n```\n", "starts with a Markdown code fence"},
	"no-break space":      {"a:\u00a0b\nc: d\n", "line 1 has a no-break space"},
	"Windows-1252":        {"a: b\nc: \xe4\n", "line 2: not valid UTF-8"},
	"binary":              {"\x00\x00\x00\x00", "line 1: control character U+0000"},
	"too large":           {strings.Repeat("#", 64*kibibyte+1), "the file is larger than the limit of 64 KiB"},
	"too many nodes":      {"a: [" + strings.Repeat("a,", 1000) + "never parsed", "more than the limit of 1000 YAML nodes"},
	"too many in total":   {strings.Repeat("a: b\n---\n", 334), "more than the limit of 1000 YAML nodes"},
	"too many aliases":    {"a: &a [" + strings.Repeat("a,", 40) + "]\nb: [" + strings.Repeat("*a,", 40) + "]", "limit of 1000 YAML nodes, with its aliases expanded"},
	"large aliases":       {"a: &a " + strings.Repeat("a", kibibyte) + "\nb: [" + strings.Repeat("*a,", 64) + "]", "limit of 64 KiB, with its aliases expanded"},
	"too deep":            {"a: " + strings.Repeat("[", 201) + strings.Repeat("]", 201), "deeper than the limit of 200 levels"},
	"alias cycle":         {"a: &a [*a]\n", "an alias contains itself"},
	"merge cycle":         {"&a {<<: *a}\n", "an alias contains itself"},
}

func TestRejectedManifests(t *testing.T) {
	for name, test := range rejected {
		t.Run(name, func(t *testing.T) {
			got, err := read(test.content)
			require.ErrorContains(t, err, test.want)
			require.NotContains(t, err.Error(), "secret")
			require.Empty(t, got)
		})
	}
}

func countNodes(t *testing.T, n *yaml.Node) int {
	require.NotEqual(t, yaml.AliasNode, n.Kind)
	count := 1
	for i, child := range n.Content {
		require.False(t, n.Kind == yaml.MappingNode && i%2 == 0 && child.Tag == "!!merge")
		count += countNodes(t, child)
	}
	return count
}

func FuzzInputIsResolvedAndBounded(f *testing.F) {
	for _, cases := range []map[string]struct{ content, want string }{accepted, rejected} {
		for _, test := range cases {
			f.Add(test.content[:min(len(test.content), 2*kibibyte)])
		}
	}
	for _, content := range savedForms("kind: A\n---\nkind: B\n") {
		f.Add(content)
	}
	f.Fuzz(func(t *testing.T, content string) {
		nodes := 0
		_ = Documents([]byte(content), testLimits, func(root *yaml.Node) error {
			nodes += countNodes(t, root)
			return nil
		})
		require.LessOrEqual(t, nodes, testLimits.Nodes)
		objects, _ := Objects(strings.NewReader(content), testLimits)
		for _, object := range objects {
			require.NoError(t, json.Unmarshal(object, new(map[string]any)))
		}
		secret, _ := Secret(strings.NewReader(content))
		require.False(t, strings.HasSuffix(secret, "\n"))
	})
}
