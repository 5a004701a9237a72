package config

import (
	"bytes"
	"encoding"
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"slices"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/schemas"
)

// property is the subset of JSON Schema that these tests read.
type property struct {
	Ref         string               `json:"$ref"`
	Type        any                  `json:"type"`
	Properties  map[string]*property `json:"properties"`
	Additional  any                  `json:"additionalProperties"`
	Items       *property            `json:"items"`
	Definitions map[string]*property `json:"$defs"`
	Default     any                  `json:"default"`
}

func (p *property) types() []string {
	if one, ok := p.Type.(string); ok {
		return []string{one}
	}
	var all []string
	for _, name := range p.Type.([]any) {
		all = append(all, name.(string))
	}
	return all
}

func TestSchemaAndStructAgree(t *testing.T) {
	var root property
	require.NoError(t, json.Unmarshal(schemas.Config, &root))
	requireAgreement(t, root.Definitions, reflect.ValueOf(*Default()), &root, "config")
}

// requireAgreement walks the struct and the schema together. value holds the defaults.
func requireAgreement(t *testing.T, definitions map[string]*property, value reflect.Value, p *property, path string) {
	if value.Type() == reflect.TypeFor[ignored]() {
		return
	}
	if p.Ref != "" {
		resolved := *definitions[p.Ref[len("#/$defs/"):]]
		resolved.Default = p.Default
		p = &resolved
	}
	_, textual := reflect.TypeAssert[encoding.TextUnmarshaler](reflect.New(value.Type()))
	types := p.types()
	if textual {
		require.Contains(t, types, "string", path)
	}
	switch value.Kind() {
	case reflect.Struct:
		require.Contains(t, types, "object", path)
		require.Equal(t, false, p.Additional, "%s: unknown keys must be rejected", path)
		keys := fieldsByKey(value.Type())
		require.Equal(t, slices.Sorted(maps.Keys(keys)), slices.Sorted(maps.Keys(p.Properties)), path)
		for key, index := range keys {
			requireAgreement(t, definitions, value.Field(index), p.Properties[key], path+"."+key)
		}
	case reflect.Slice:
		require.Contains(t, types, "array", path)
		requireAgreement(t, definitions, reflect.New(value.Type().Elem()).Elem(), p.Items, path+"[]")
	case reflect.Map:
		require.Contains(t, types, "object", path)
		require.IsType(t, map[string]any{}, p.Additional, path)
	default:
		requireScalarAgreement(t, value, p, path)
	}
}

func requireScalarAgreement(t *testing.T, value reflect.Value, p *property, path string) {
	types := p.types()
	switch {
	case value.Kind() == reflect.Bool:
		require.Subset(t, types, []string{"boolean", "string"}, path)
	case value.Kind() == reflect.Int:
		require.Subset(t, types, []string{"integer", "string"}, path)
	default:
		require.Contains(t, types, "string", path)
		require.NotContains(t, types, "boolean", path)
	}
	if p.Default == nil {
		return
	}
	documented := reflect.New(value.Type()).Elem()
	text, ok := p.Default.(string)
	if !ok {
		encoded, err := json.Marshal(p.Default)
		require.NoError(t, err)
		text = string(encoded)
	}
	require.NoError(t, setScalar(documented, text), path)
	if path != "config.authentication.users[].role" { // defaulted in User.account
		require.Equal(t, value.Interface(), documented.Interface(), "%s: default", path)
	}
}

func TestSchemaAndLoaderAcceptTheSameFiles(t *testing.T) {
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(schemas.Config))
	require.NoError(t, err)
	compiler := jsonschema.NewCompiler()
	require.NoError(t, compiler.AddResource("config.schema.json", document))
	schema, err := compiler.Compile("config.schema.json")
	require.NoError(t, err)

	read := func(name string) string {
		content, err := os.ReadFile("testdata/" + name)
		require.NoError(t, err)
		return string(content)
	}
	tests := map[string]struct {
		content string
		valid   bool
	}{
		"documented example":         {read("documented.yaml"), true},
		"every key quoted":           {read("quoted.yaml"), true},
		"minimal":                    {minimal, true},
		"empty sections":             {minimal + "server:\nkubevirt:\ndatavolume:\n  storage_class:\n", true},
		"ignored keys":               {minimal + "server: {workers: 4}\nkubevirt: {qps: 12.5, burst: '20'}\n", true},
		"unknown key":                {minimal + "servers: {}\n", false},
		"unknown key in TLS":         {minimal + "server: {tls: {enable: true}}\n", false},
		"port out of range":          {minimal + "server: {port: 65536}\n", false},
		"port not a number":          {minimal + "server: {port: https}\n", false},
		"invalid boolean":            {minimal + "server: {tls: {enabled: maybe}}\n", false},
		"certificate alone":          {minimal + "server: {tls: {cert_file: a}}\n", false},
		"TLS version as a number":    {minimal + "server: {tls: {min_version: 1.3}}\n", true},
		"old TLS version":            {minimal + "server: {tls: {min_version: '1.1'}}\n", false},
		"cipher suite of TLS 1.3":    {minimal + "server: {tls: {cipher_suites: [TLS_AES_128_GCM_SHA256]}}\n", false},
		"client mode":                {minimal + "server: {tls: {client_ca_file: a, client_auth: maybe}}\n", false},
		"duration":                   {minimal + "datavolume: {vm_update_timeout: 30}\n", false},
		"trusted proxies":            {minimal + "server: {trusted_proxies: [10.0.0.0/8, '2001:db8::/64']}\n", true},
		"sources":                    {minimal + "datavolume: {sources: {hosts: ['*.example.test'], networks: [10.0.0.0/8]}, max_imports: 3}\n", true},
		"shared imports":             {minimal + "datavolume: {share_imports: true, access_mode: ReadWriteMany}\n", true},
		"invalid share_imports":      {minimal + "datavolume: {share_imports: some}\n", false},
		"source host":                {minimal + "datavolume: {sources: {hosts: ['http://b']}}\n", false},
		"access mode":                {minimal + "datavolume: {access_mode: Once}\n", false},
		"profiles":                   {minimal + "metrics: {pprof: '127.0.0.1:6060'}\n", true},
		"profiles on all interfaces": {minimal + "metrics: {pprof: ':6060'}\n", false},
		"convention":                 {minimal + "system_id_convention: new\n", false},
		"bad hash":                   {"chassis: [{name: a, namespace: n}]\nauthentication: {users: [{username: a, password: {hash: x}, chassis: [a]}]}\n", false},
		"no users":                   {"chassis: [{name: a, namespace: n}]\nauthentication: {users: []}\n", false},
		"no chassis":                 {"authentication: {users: [{username: a, password: b, chassis: ['*']}]}\n", true},
		"role":                       {"chassis: [{name: a, namespace: n}]\nauthentication: {users: [{username: a, password: b, chassis: [a], role: Root}]}\n", false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			encoded, err := yaml.YAMLToJSON([]byte(test.content))
			require.NoError(t, err)
			instance, err := jsonschema.UnmarshalJSON(bytes.NewReader(encoded))
			require.NoError(t, err)
			_, _, loadErr := Source{Strict: true}.parse([]byte(test.content))
			schemaErr := schema.Validate(instance)
			if test.valid {
				require.NoError(t, loadErr)
				require.NoError(t, schemaErr)
				return
			}
			require.Error(t, loadErr)
			require.Error(t, schemaErr)
		})
	}
}
