// Package architecture holds the rules of who may import what.
package architecture

import (
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "github.com/kubevirt-redfish/kubevirt-redfish/"

// The direction of imports: what each package must not depend on, directly or through others.
func TestImportsPointInTheAgreedDirection(t *testing.T) {
	rules := map[string]struct{ packages, forbidden []string }{
		"the protocol does not know the platform": {
			[]string{"redfish", "auth"}, []string{"k8s.io/", "kubevirt.io/", "sigs.k8s.io/", module + "kubevirt", module + "cmd"},
		},
		"accounts know nothing of the protocol": {[]string{"auth"}, []string{module + "redfish"}},
		"the simulator imitates the cluster, not the product": {
			[]string{"kubevirt/sim"}, []string{
				module + "redfish", module + "auth", module + "kubevirt/markers", module + "kubevirt/imagesource", module + "kubevirt/importer",
				module + "kubevirt/notify", module + "cmd", module + "test",
			},
		},
		"the guest model stands alone":  {[]string{"kubevirt/guest"}, []string{"k8s.io/", "kubevirt.io/", module}},
		"image sources stand alone":     {[]string{"kubevirt/imagesource"}, []string{"k8s.io/", "kubevirt.io/", module}},
		"the importer imports, no more": {[]string{"kubevirt/importer"}, []string{"k8s.io/", "kubevirt.io/", module + "kubevirt/markers", module + "kubevirt/sim", module + "redfish", module + "auth"}},
		"markers stand alone":           {[]string{"kubevirt/markers"}, []string{"k8s.io/", "kubevirt.io/", module}},
		"the rules of control planes do no I/O": {
			[]string{"vmpolicy"}, []string{"k8s.io/client-go", "kubevirt.io/client-go", "sigs.k8s.io/controller-runtime", module + "kubevirt/sim", module + "redfish", module + "auth", module + "cmd"},
		},
		"who may be taken down is decided without I/O": {
			[]string{"controlplane/quorum", "controlplane/v1alpha1"}, []string{"k8s.io/client-go", "sigs.k8s.io/controller-runtime"},
		},
		"the controllers do not know the server":   {[]string{"controlplane"}, []string{module + "redfish", module + "kubevirt/sim", module + "test", module + "cmd"}},
		"the server does not know the controllers": {[]string{"kubevirt", "redfish", "auth"}, []string{module + "controlplane", module + "vmpolicy"}},
		"the product does not need itself":         {[]string{"kubevirt", "redfish", "auth"}, []string{module + "kubevirt/sim", module + "test", module + "cmd"}},
		"the conformance checks talk HTTP":         {[]string{"test/conformance"}, []string{module + "redfish", module + "kubevirt", module + "auth"}},
	}
	for name, rule := range rules {
		t.Run(name, func(t *testing.T) {
			for _, pkg := range rule.packages {
				for _, dep := range dependencies(t, module+pkg) {
					for _, prefix := range rule.forbidden {
						require.False(t, dep == strings.TrimSuffix(prefix, "/") || strings.HasPrefix(dep, prefix), "%s depends on %s", pkg, dep)
					}
				}
			}
		})
	}
}

// Their libraries depend on these packages for parts that are not used, so what they import themselves counts.
func TestPureRulesImportNothingForIO(t *testing.T) {
	text, err := exec.CommandContext(t.Context(), "go", "list", "-f", `{{join .Imports " "}}`, module+"vmpolicy", module+"controlplane/quorum").Output()
	require.NoError(t, err)
	for _, pkg := range []string{"os", "os/exec", "net/http", "syscall"} {
		require.NotContains(t, strings.Fields(string(text)), pkg)
	}
}

// dependencyLists has a line for each package of the project: its import path, then those of all its dependencies.
var dependencyLists = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Deps " "}}`, module+"...").Output()
})

// dependencies are all packages that pkg is built from, itself excepted.
func dependencies(t *testing.T, pkg string) []string {
	t.Helper()
	text, err := dependencyLists()
	require.NoError(t, err)
	_, rest, found := strings.Cut("\n"+string(text), "\n"+pkg+" ")
	require.True(t, found, "there is no package %s", pkg)
	line, _, _ := strings.Cut(rest, "\n")
	var others []string
	for dep := range strings.FieldsSeq(line) {
		if !strings.HasPrefix(dep, pkg+"/internal/") {
			others = append(others, dep)
		}
	}
	return others
}
