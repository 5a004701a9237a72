package installer

import (
	"cmp"
	_ "embed"
	"fmt"
	"io"
	"strings"
	"text/template"
)

// Kind is a way to install.
type Kind string

// Kinds are all of them. Each is the name of a template.
func Kinds() []Kind { return []Kind{"abi", "ipi", "ztp", "baremetalhost", "capm3", "agent"} }

// SnippetOptions are what the hosting cluster cannot tell.
type SnippetOptions struct {
	Kind Kind
	// TargetNamespace is that of the written objects, and InfraEnv the one that agents register with. Both are the name of
	// the target cluster unless they are set.
	TargetNamespace, InfraEnv string
	// Insecure tells installers not to verify the certificate of the BMC.
	Insecure bool
}

//go:embed snippet.tmpl
var templates string

// snippet is what the templates are given.
type snippet struct {
	*Plane
	SnippetOptions
	ClusterName, BaseDomain string
}

// For reports whether that kind is written.
func (s snippet) For(kind Kind) bool { return s.SnippetOptions.Kind == kind }

// Snippet writes YAML, with passwords in it.
func (p *Plane) Snippet(out io.Writer, o SnippetOptions) error {
	name, base, _ := strings.Cut(cmp.Or(p.Spec.Cluster.Domain, p.Name), ".")
	o.TargetNamespace, o.InfraEnv = cmp.Or(o.TargetNamespace, name), cmp.Or(o.InfraEnv, name)
	// Every value is quoted: bare, YAML reads some names, passwords and MAC addresses as numbers. It knows all of Go's escapes.
	quote := func(value any) string { return fmt.Sprintf("%q", value) }
	all := template.Must(template.New("").Funcs(template.FuncMap{"q": quote}).Parse(templates))
	return all.ExecuteTemplate(out, string(o.Kind), snippet{p, o, name, base})
}
