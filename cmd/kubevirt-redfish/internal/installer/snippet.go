package installer

import (
	"cmp"
	_ "embed"
	"fmt"
	"io"
	"strings"
	"text/template"
)

// Kind is an installation method and the name of its template.
type Kind string

// Kinds returns all installation methods.
func Kinds() []Kind { return []Kind{"abi", "ipi", "ztp", "baremetalhost", "capm3", "agent"} }

// SnippetOptions configures [Plane.WriteSnippet].
type SnippetOptions struct {
	Kind Kind
	// TargetNamespace holds the printed objects, and agents register with InfraEnv. Both default to the target
	// cluster's name.
	TargetNamespace, InfraEnv string
	// Insecure tells installers not to verify the certificate of the BMC.
	Insecure bool
}

//go:embed snippet.tmpl
var templates string

// snippet is the template data.
type snippet struct {
	*Plane
	SnippetOptions
	ClusterName, BaseDomain string
}

// For reports whether kind is being rendered.
func (s snippet) For(kind Kind) bool { return s.SnippetOptions.Kind == kind }

// WriteSnippet writes installer YAML, including passwords.
func (p *Plane) WriteSnippet(out io.Writer, o SnippetOptions) error {
	name, base, _ := strings.Cut(cmp.Or(p.Spec.Cluster.Domain, p.Name), ".")
	o.TargetNamespace, o.InfraEnv = cmp.Or(o.TargetNamespace, name), cmp.Or(o.InfraEnv, name)
	// Unquoted, some names, passwords and MAC addresses parse as numbers. YAML supports all of Go's escapes.
	quote := func(value any) string { return fmt.Sprintf("%q", value) }
	all := template.Must(template.New("").Funcs(template.FuncMap{"q": quote}).Parse(templates))
	return all.ExecuteTemplate(out, string(o.Kind), snippet{p, o, name, base})
}
