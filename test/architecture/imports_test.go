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
	// commands is the root command. Each package below it, except cmdutil and its packages, implements commands.
	commands = "cmd/cli"
	cmdutil  = commands + "/cmdutil"
	// oemTypes is shared with the clients of the protocol, so a rule against redfish does not cover it.
	oemTypes = "redfish/oem"
)

var (
	kubernetes = []string{"k8s.io", "kubevirt.io", "sigs.k8s.io"}
	apiClients = []string{"k8s.io/client-go", "kubevirt.io/client-go", "sigs.k8s.io/controller-runtime"}
	// withoutIO are the packages that only compute.
	withoutIO = []string{
		backend + "model", backend + "plan", backend + "render", backend + "consent", backend + "store", backend + "bootlog", "vmpolicy", "controlplane/quorum", "controlplane/v1alpha1",
		"controlplane/capacity",
		"internal/bootorder", "internal/harvester", "controlplane/member", "internal/record", "redfish/risk", "internal/remedy", "redfish/oem",
		"vmpolicy/network", "internal/nodedrain", "controlplane/problem", "internal/quantity", "internal/quota", "internal/storageclass", "internal/text", "internal/userdata",
		cmdutil + "/vmsize",
	}
)

// A forbidden path covers the packages below it, and indirect dependencies count.
func TestForbiddenDependencies(t *testing.T) {
	rules := map[string]struct{ packages, forbidden []string }{
		"the protocol is independent of the platform": {[]string{"redfish", "auth"}, append([]string{"kubevirt"}, kubernetes...)},
		"auth is independent of the protocol":         {[]string{"auth"}, []string{"redfish"}},
		"the simulator shares no code with the product": {[]string{"kubevirt/sim"}, []string{
			"redfish", "auth", "kubevirt/internal", "internal/markers", "kubevirt/importer", "kubevirt/notify", "cmd", "internal", "test",
		}},
		"leaf packages do not use Kubernetes": {[]string{"internal/imagesource", "kubevirt/guest", "kubevirt/importer", "internal/inputfile", "internal/markers"}, kubernetes},
		"pure packages have no API client":    {withoutIO, apiClients},
		"vmpolicy does not use the server":    {[]string{"vmpolicy"}, []string{"kubevirt/sim", "redfish", "auth", "cmd", commands}},
		"controllers do not use the server":   {[]string{"controlplane"}, []string{"redfish", "kubevirt/sim", "test", "cmd", commands}},
		"the server uses neither controllers nor simulator": {
			[]string{"kubevirt", "redfish", "auth"}, []string{"controlplane", "vmpolicy", "kubevirt/sim", "test", "cmd", commands},
		},
		"the binary has no test code": {
			[]string{"cmd/kubevirt-redfish"}, []string{
				"test", backend + "modeltest", backend + "apitest", "cmd/kubevirt-redfish/apptest", "internal/testwait", "test/testsecret",
				cmdutil + "/members/memberstest",
			},
		},
		"kubectl's libraries would make the binary a third larger": {
			[]string{"cmd/kubevirt-redfish"}, []string{"k8s.io/cli-runtime", "k8s.io/kubectl", "sigs.k8s.io/kustomize"},
		},
		"the rules that server and controllers share use neither": {
			[]string{"internal/bmc", "vmpolicy/network"}, []string{"redfish", "kubevirt/internal", "controlplane/hosting", "controlplane/quorum"},
		},
		"reading the configuration needs no backend": {[]string{"cmd/config"}, []string{"kubevirt/internal"}},
		"conformance checks use only HTTP":           {[]string{"test/conformance"}, []string{"redfish", "kubevirt", "auth"}},
	}
	for name, rule := range rules {
		t.Run(name, func(t *testing.T) {
			for _, path := range rule.packages {
				for _, dep := range lookUp(t, path).Deps {
					for _, forbidden := range rule.forbidden {
						require.False(t, isUnder(dep, forbidden) && dep != oemTypes, "%s depends on %s", path, dep)
					}
				}
			}
		})
	}
}

func TestLeafPackagesImportNoOtherPartOfTheProject(t *testing.T) {
	for path, allowed := range map[string][]string{
		"auth/tlscert": {}, "redfish/ui": {}, "kubevirt/guest": {}, "internal/inputfile": {}, "internal/markers": {},
		"internal/imagesource": {"internal/iso", "internal/text", "internal/remedy"},
		"kubevirt/importer":    {"internal/imagesource", "internal/iso", "internal/text", "internal/remedy"},
		"redfish/audit":        {"internal/text"}, "internal/record": {"internal/markers", "internal/remedy", "internal/text"}, "internal/text": {},
		"vmpolicy/network": {"controlplane/v1alpha1"}, "internal/remedy": {}, "internal/iso": {"internal/remedy"}, "redfish/risk": {"internal/iso", "internal/remedy"},
		"redfish/oem": {"redfish/risk", "internal/iso", "internal/remedy"},
	} {
		for _, dep := range lookUp(t, path).Deps {
			if _, inProject := packages(t)[dep]; inProject {
				require.Contains(t, allowed, dep, "%s depends on %s", path, dep)
			}
		}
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
		"recorder":    {"model", "kubeapi"},
		"informer":    {"model", "store", "kubeapi"},
		"apply":       {"model", "store", "kubeapi", "plan"},
		"media":       {"model", "store", "kubeapi", "plan", "apply"},
		"reboot":      {"model", "kubeapi", "plan", "apply", "bootlog", "recorder"},
		"bootaction":  {"model", "kubeapi", "plan", "apply", "media"},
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

func TestCommandsDoNotImportEachOther(t *testing.T) {
	exceptions := map[string][]string{commands + "/replace": {commands + "/vm"}} // replace boots the new member
	var count int
	for path, p := range packages(t) {
		if !isCommand(path) {
			continue
		}
		count++
		for _, dep := range p.Deps {
			if isCommand(dep) || dep == commands {
				require.Contains(t, exceptions[path], dep, "%s depends on %s; move what they share to cmdutil or a package beside cmd", path, dep)
			}
		}
	}
	require.Greater(t, count, 10)
}

func TestNoSharedPackageImportsACommand(t *testing.T) {
	for path, p := range packages(t) {
		if isUnder(path, commands) || isUnder(path, "cmd") || isUnder(path, "test") {
			continue
		}
		for _, dep := range p.Deps {
			require.False(t, isUnder(dep, commands), "%s depends on %s", path, dep)
		}
	}
}

func TestCmdHoldsOnlyTheEntryPoints(t *testing.T) {
	var files []string
	for path, p := range packages(t) {
		for _, file := range p.GoFiles {
			if isUnder(path, "cmd") {
				files = append(files, path+"/"+file)
			}
		}
	}
	require.ElementsMatch(t, []string{"cmd/kubevirt-redfish/main.go", "cmd/kubevirt-redfish/apptest/apptest.go"}, files, "a command belongs under "+commands)
}

func isCommand(path string) bool {
	return strings.HasPrefix(path, commands+"/") && !isUnder(path, cmdutil)
}

func isUnder(path, parent string) bool { return strings.HasPrefix(path+"/", parent+"/") }

func TestBackendRootStaysSmall(t *testing.T) {
	require.LessOrEqual(t, len(lookUp(t, "kubevirt").GoFiles), 24, "move code to a package under %s", backend)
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
	const program = "cmd/kubevirt-redfish"
	for _, path := range append([]string{program}, lookUp(t, program).Deps...) {
		for _, forbidden := range []string{"text/template", "html/template"} {
			require.NotContains(t, packages(t)[path].Imports, forbidden, "%s: templates keep unused methods in the binary, which adds 20 MB", path)
		}
	}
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
