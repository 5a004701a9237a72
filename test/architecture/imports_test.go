// Package architecture tests the import rules of docs/design/architecture.md.
package architecture

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	module  = "github.com/kubevirt-redfish/kubevirt-redfish/"
	backend = "kubevirt/internal/"
	// commands is the root command. Each package directly below it implements commands.
	commands = "cmd/cli"
	program  = "cmd/kubevirt-redfish"
)

// withoutIO are the packages that only compute.
var withoutIO = []string{
	backend + "bootlog", backend + "consent", backend + "model", backend + "plan", backend + "render", backend + "store",
	"controlplane/capacity", "controlplane/hostnode", "controlplane/member",
	"controlplane/problem", "controlplane/quorum", "controlplane/v1alpha1",
	"redfish/oem", "redfish/risk", "vmpolicy", "vmpolicy/network",
	"internal/bootorder", "internal/kube", "internal/record", "internal/remedy", "internal/text",
}

func TestTopLevelFoldersImportOnlyDownwards(t *testing.T) {
	layers := [][]string{{"test"}, {"cmd"}, {"kubevirt", "controlplane"}, {"redfish", "vmpolicy"}, {"auth"}, {"internal"}, {"schemas", "manifests"}}
	layerOf := func(path string) int {
		i := slices.IndexFunc(layers, func(layer []string) bool { return slices.Contains(layer, topLevel(path)) })
		require.NotEqual(t, -1, i, "the folder of %s needs a layer", path)
		return i
	}
	for path, p := range packages(t) {
		for _, imported := range p.ProjectImports {
			if topLevel(imported) != topLevel(path) && imported != "controlplane/v1alpha1" {
				require.Less(t, layerOf(path), layerOf(imported), "%s imports %s", path, imported)
			}
		}
	}
}

// A forbidden path covers the packages below it, and indirect dependencies count.
func TestForbiddenDependencies(t *testing.T) {
	rules := map[string]struct{ packages, forbidden []string }{
		"the protocol, the guest model and the importer do not use Kubernetes": {
			[]string{"redfish", "redfish/bmcclient", "auth", "auth/tlscert", "kubevirt/guest", "kubevirt/importer", "internal/inputfile"},
			[]string{"k8s.io", "kubevirt.io", "sigs.k8s.io"},
		},
		"pure packages have no API client":           {withoutIO, []string{"k8s.io/client-go", "kubevirt.io/client-go", "sigs.k8s.io/controller-runtime"}},
		"the controllers do not use the protocol":    {[]string{"controlplane"}, []string{"redfish"}},
		"the server does not use the simulator":      {[]string{"kubevirt"}, []string{"kubevirt/sim"}},
		"reading the configuration needs no backend": {[]string{"cmd/config"}, []string{"kubevirt"}},
		"conformance checks use only HTTP":           {[]string{"test/conformance"}, []string{"redfish", "kubevirt", "auth"}},
		"the program has no test code": {
			[]string{program}, []string{backend + "modeltest", backend + "apitest", "cmd/cmdutil/members/memberstest"},
		},
		"kubectl's libraries would make the program a third larger": {
			[]string{program}, []string{"k8s.io/cli-runtime", "k8s.io/kubectl", "sigs.k8s.io/kustomize"},
		},
	}
	for name, rule := range rules {
		t.Run(name, func(t *testing.T) {
			for _, path := range rule.packages {
				for _, dep := range lookUp(t, path).Deps {
					for _, forbidden := range rule.forbidden {
						require.False(t, isUnder(dep, forbidden), "%s depends on %s", path, dep)
					}
				}
			}
		})
	}
}

// It would otherwise share the product's assumptions about KubeVirt.
func TestSimulatorUsesNoLogicOfTheProduct(t *testing.T) {
	for _, dep := range lookUp(t, "kubevirt/sim").Deps {
		_, isInProject := packages(t)[dep]
		isAllowed := isUnder(dep, "kubevirt/sim") || isUnder(dep, "kubevirt/guest") || dep == "internal/inputfile"
		require.True(t, isAllowed || !isInProject, "the simulator depends on %s", dep)
	}
}

// The lab compiles the guest model in another module, and the API types may be imported from every layer.
func TestSharedPackagesImportNoOtherPartOfTheProject(t *testing.T) {
	for _, path := range []string{"kubevirt/guest", "kubevirt/guest/console", "controlplane/v1alpha1"} {
		require.Empty(t, lookUp(t, path).ProjectImports, path)
	}
}

func TestBackendPackagesImportInOneDirection(t *testing.T) {
	allowed := map[string][]string{
		"model":       {},
		"plan":        {"model", "bootlog"},
		"render":      {"model"},
		"consent":     {"model", "plan", "render"},
		"store":       {"model"},
		"kubeapi":     {},
		"bootlog":     {},
		"secretstore": {"kubeapi"},
		"informer":    {"model", "store", "kubeapi"},
		"apply":       {"model", "store", "kubeapi", "plan"},
		"media":       {"model", "store", "kubeapi", "plan", "apply"},
		"reboot":      {"model", "kubeapi", "plan", "apply", "bootlog"},
		"modeltest":   {"model"},
		"apitest":     {},
		"checker":     {},
	}
	names := backendNames(slices.Collect(maps.Keys(packages(t))))
	require.ElementsMatch(t, slices.Collect(maps.Keys(allowed)), names, "every package needs a rule")
	for _, name := range names {
		require.Subset(t, allowed[name], backendNames(lookUp(t, backend+name).Imports), "imports of %s", name)
	}
}

func TestOnlyTheRootCommandImportsCommands(t *testing.T) {
	var count int
	for path, p := range packages(t) {
		if !isUnder(path, "cmd") || path == program {
			continue
		}
		for _, imported := range p.ProjectImports {
			if !isUnder(imported, commands) {
				continue
			}
			count++
			bootsTheNewMember := path == commands+"/replace" && imported == commands+"/vm"
			require.True(t, isUnder(imported, path) || bootsTheNewMember, "%s imports %s; move what they share to cmd/cmdutil", path, imported)
		}
	}
	require.Greater(t, count, 10)
}

func TestBackendRootStaysSmall(t *testing.T) {
	require.LessOrEqual(t, len(lookUp(t, "kubevirt").GoFiles), 25, "move code to a package under %s", backend)
}

// Only direct imports count, because the API type libraries import these packages.
func TestPurePackagesImportNothingForIO(t *testing.T) {
	for _, path := range withoutIO {
		for _, forbidden := range []string{"os", "os/exec", "net/http", "syscall"} {
			require.NotContains(t, lookUp(t, path).Imports, forbidden, path)
		}
	}
}

// Templates call methods by name, so once the program can execute one, the linker keeps every exported method of every
// reachable type. Only direct imports count, because libraries such as cobra import them for code that is dropped.
func TestTheProgramImportsNoTemplatePackage(t *testing.T) {
	for _, path := range append([]string{program}, lookUp(t, program).Deps...) {
		for _, forbidden := range []string{"text/template", "html/template"} {
			require.NotContains(t, packages(t)[path].Imports, forbidden, "%s: templates keep unused methods in the binary, which adds 20 MB", path)
		}
	}
}

func isUnder(path, parent string) bool { return strings.HasPrefix(path+"/", parent+"/") }

func topLevel(path string) string {
	folder, _, _ := strings.Cut(path, "/")
	return folder
}

// backendNames returns the names of those paths that are under kubevirt/internal.
func backendNames(paths []string) (names []string) {
	for _, path := range paths {
		if name, ok := strings.CutPrefix(path, backend); ok {
			names = append(names, name)
		}
	}
	return names
}

// goPackage is an entry of go list, with the project's paths relative to the module.
type goPackage struct {
	ImportPath             string
	GoFiles, Imports, Deps []string
	// ProjectImports is the part of Imports that belongs to the project.
	ProjectImports []string
}

var listPackages = sync.OnceValues(func() (map[string]goPackage, error) {
	out, err := harness.Host().Command(context.Background(), "go", "list", "-json=ImportPath,GoFiles,Imports,Deps", module+"...").Output()
	all, decoder := map[string]goPackage{}, json.NewDecoder(bytes.NewReader(bytes.ReplaceAll(out, []byte(module), nil)))
	for err == nil && decoder.More() {
		var p goPackage
		err = decoder.Decode(&p)
		all[p.ImportPath] = p
	}
	for path, p := range all { // the standard library has a directory internal too
		p.Deps = slices.DeleteFunc(p.Deps, func(dep string) bool { return isUnder(dep, "internal") && all[dep].ImportPath == "" })
		p.ProjectImports = slices.DeleteFunc(slices.Clone(p.Imports), func(dep string) bool { return all[dep].ImportPath == "" })
		all[path] = p
	}
	return all, err
})

func packages(t *testing.T) map[string]goPackage {
	t.Helper()
	all, err := listPackages()
	require.NoError(t, err)
	return all
}

func lookUp(t *testing.T, path string) goPackage {
	t.Helper()
	p, ok := packages(t)[path]
	require.True(t, ok, "there is no package %s", path)
	return p
}
