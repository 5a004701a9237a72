package docs

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// kubernetesTypes names the fields whose types Kubernetes or CDI documents.
var kubernetesTypes = map[string]string{
	"conditions":                "list of Condition",
	"gcs":                       "DataVolumeSourceGCS",
	"http":                      "DataVolumeSourceHTTP",
	"registry":                  "DataVolumeSourceRegistry",
	"s3":                        "DataVolumeSourceS3",
	"hostSelector":              "LabelSelector",
	"tolerations":               "list of Toleration",
	"topologySpreadConstraints": "list of TopologySpreadConstraint",
}

// crd is the part of a CustomResourceDefinition that the reference shows.
type crd struct {
	Spec struct {
		Group, Scope string
		Names        struct {
			Kind       string
			ShortNames []string
		}
		Versions []struct {
			Name   string
			Schema struct{ OpenAPIV3Schema crdField }
		}
	}
}

type crdField struct {
	Description, Type           string
	Default                     json.RawMessage
	Enum                        []any
	Required                    []string
	Minimum, Maximum, MaxItems  *int
	Items, AdditionalProperties *crdField
	Properties                  map[string]crdField
	Validations                 []struct{ Message string } `json:"x-kubernetes-validations"`
}

func TestCRDReferenceIsCurrent(t *testing.T) {
	files, err := fs.Glob(repository, "manifests/base/crd/*_*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var out strings.Builder
	for _, file := range slices.Backward(files) { // the control plane first
		var definition crd
		require.NoError(t, yaml.Unmarshal([]byte(readFile(t, file)), &definition))
		spec := definition.Spec
		require.Len(t, spec.Versions, 1)
		object := spec.Versions[0].Schema.OpenAPIV3Schema
		fmt.Fprintf(&out, "\n## %s\n\nAPI version: `%s/%s`. Scope: %s. Short name: `%s`.\n\n%s\n",
			spec.Names.Kind, spec.Group, spec.Versions[0].Name, spec.Scope, strings.Join(spec.Names.ShortNames, "`, `"), object.describe())
		for _, part := range []string{"spec", "status"} {
			field := object.Properties[part]
			fmt.Fprintf(&out, "\n### %s %s\n\n%s\n\n| Field | Type | Default | Description |\n| --- | --- | --- | --- |\n", spec.Names.Kind, part, field.describe())
			field.writeRows(t, &out, "")
		}
	}
	requireGenerated(t, "docs/reference/crds.md", out.String()+"\n")
}

// writeRows writes a row for each field below f.
func (f crdField) writeRows(t *testing.T, out *strings.Builder, prefix string) {
	for _, key := range slices.Sorted(maps.Keys(f.Properties)) {
		field := f.Properties[key]
		if strings.HasPrefix(key, "source") && prefix != "rootDisk." { // the other disks share its type, but reject a source
			continue
		}
		if field.Description == "" {
			t.Errorf("%s%s needs a comment in controlplane/v1alpha1", prefix, key)
		}
		typeName, isForeign := kubernetesTypes[key]
		if !isForeign {
			typeName = field.typeName()
		}
		fmt.Fprintf(out, "| `%s%s` | %s | %s | %s |\n", prefix, key, typeName, f.defaultOf(key), field.describeInCell())
		if isForeign {
			continue
		}
		field.writeRows(t, out, prefix+key+".")
		if field.Items != nil {
			field.Items.writeRows(t, out, prefix+key+"[].")
		}
	}
}

func (f crdField) typeName() string {
	switch {
	case len(f.Enum) > 0:
		var values []string
		for _, value := range f.Enum {
			values = append(values, fmt.Sprintf("`%v`", value))
		}
		return strings.Join(values, ", ")
	case f.Items != nil && f.MaxItems != nil:
		return fmt.Sprintf("list of %s, at most %d", f.Items.typeName(), *f.MaxItems)
	case f.Items != nil:
		return "list of " + f.Items.typeName()
	case f.AdditionalProperties != nil:
		return "map of " + f.AdditionalProperties.typeName()
	case f.Minimum != nil && f.Maximum != nil:
		return fmt.Sprintf("%s, %d to %d", f.Type, *f.Minimum, *f.Maximum)
	case f.Minimum != nil:
		return fmt.Sprintf("%s, at least %d", f.Type, *f.Minimum)
	}
	return f.Type
}

func (f crdField) defaultOf(key string) string {
	if value := string(f.Properties[key].Default); value != "" && value != "{}" {
		return "`" + strings.Trim(value, `"`) + "`"
	}
	if slices.Contains(f.Required, key) {
		return "required"
	}
	return ""
}

// rules returns the messages of the validation rules, except for the one that only keeps an integer from overflowing.
func (f crdField) rules() (rules []string) {
	validations := f.Validations
	if f.Items != nil {
		validations = slices.Concat(validations, f.Items.Validations)
	}
	for _, validation := range validations {
		if validation.Message != "is too large" {
			rules = append(rules, tableCell(validation.Message))
		}
	}
	return rules
}

// describe returns the description and the rules as paragraphs.
func (f crdField) describe() string {
	description, rules := tableCell(f.Description), f.rules()
	if len(rules) == 0 {
		return description
	}
	return description + "\n\nValidation rules:\n\n- " + strings.Join(rules, "\n- ")
}

// describeInCell returns the same for a table, where only HTML can make a list.
func (f crdField) describeInCell() string {
	description, rules := tableCell(f.Description), f.rules()
	switch len(rules) {
	case 0:
		return description
	case 1:
		return description + " Validation rule: " + rules[0] + "."
	default:
		return description + " Validation rules:<ul><li>" + strings.Join(rules, "</li><li>") + "</li></ul>"
	}
}
