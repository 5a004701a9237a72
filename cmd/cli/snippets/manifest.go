package snippets

// manifest is a Kubernetes object.
type manifest struct {
	APIVersion string   `yaml:"apiVersion"`
	Kind       string   `yaml:"kind"`
	Metadata   metadata `yaml:"metadata"`
	Spec       any      `yaml:"spec,omitempty"`
	// The other fields are for Secrets and ConfigMaps.
	Type       string         `yaml:"type,omitempty"`
	StringData any            `yaml:"stringData,omitempty"`
	Data       map[string]any `yaml:"data,omitempty"`
}

type metadata struct {
	// Name and Namespace are quoted, or string constants.
	Name        any `yaml:"name"`
	Namespace   any `yaml:"namespace,omitempty"`
	Labels      any `yaml:"labels,omitempty"`
	LabelsNote  lineComment
	Annotations any `yaml:"annotations,omitempty"`
}

// metadata names an object in the target namespace.
func (s *snippet) metadata(name string) metadata {
	return metadata{Name: quoted(name), Namespace: quoted(s.TargetNamespace)}
}

func newConfigMap(meta metadata, key string, value any) manifest {
	return manifest{APIVersion: "v1", Kind: "ConfigMap", Metadata: meta, Data: map[string]any{key: value}}
}

func newSecret(meta metadata, data any) manifest {
	return manifest{APIVersion: "v1", Kind: "Secret", Metadata: meta, Type: "Opaque", StringData: data}
}
