package snippets

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	objects "github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// poolFlags select the example's workers.
const poolFlags = " -l role=worker --bmc-url https://bmc.example.com --target-namespace agents --insecure"

// examplePool has the VMs of worker-pool.yaml beside a control plane. Its tests run the whole command.
type examplePool struct {
	*fixture
	vms    map[string]*kubevirtv1.VirtualMachine
	logins map[string]*corev1.Secret
}

func newExamplePool(t *testing.T) *examplePool {
	t.Helper()
	p := &examplePool{fixture: newFixture(t), vms: map[string]*kubevirtv1.VirtualMachine{}, logins: map[string]*corev1.Secret{}}
	for _, document := range exampleDocuments(t) {
		p.add(t, document)
	}
	return p
}

func exampleDocuments(t *testing.T) []string {
	t.Helper()
	return strings.Split(objects.WorkerPool(), "\n---\n")
}

func (p *examplePool) add(t *testing.T, document string) *kubevirtv1.VirtualMachine {
	t.Helper()
	vm := &kubevirtv1.VirtualMachine{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(document), vm))
	vm.Namespace = "default"
	p.vms[vm.Name] = vm
	p.logins[vm.Name] = &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: vm.Annotations[markers.Credentials], Labels: map[string]string{markers.Credentials: "true"}},
		Type:       markers.Credentials, Data: map[string][]byte{"username": []byte(vm.Name), "password": []byte("password of " + vm.Name)},
	}
	p.Others = append(p.Others, vm, p.logins[vm.Name])
	return vm
}

// grow copies a VM as the example says.
func (p *examplePool) grow(t *testing.T) *kubevirtv1.VirtualMachine {
	t.Helper()
	rename := strings.NewReplacer("worker-0", fmt.Sprint("worker-", len(p.vms)), ":01:00", fmt.Sprintf(":01:%02x", len(p.vms)))
	return p.add(t, rename.Replace(exampleDocuments(t)[0]))
}

// inspect leaves every VM as Ironic's agent does.
func (p *examplePool) inspect() {
	for _, vm := range slices.Concat(p.VMs, slices.Collect(maps.Values(p.vms))) {
		vm.Status.Created = true
	}
}

func (p *examplePool) try(t *testing.T, line string) (stdout, stderr string, err error) {
	t.Helper()
	connect := func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
		cluster := kubeconfig.Cluster{Config: &rest.Config{Host: "https://127.0.0.1:1"}, Namespace: "default"}
		return &cmdutil.Connection{Cluster: cluster, Client: p.Builder().Build()}, nil
	}
	cmd := NewCommand(cmdutil.Factory{Env: func(string) (string, bool) { return "", false }, Connect: connect})
	var out, warnings strings.Builder
	cmd.SetOut(&out)
	cmd.SetErr(&warnings)
	cmd.SetArgs(strings.Fields(line))
	cmd.SilenceUsage = true
	err = cmd.ExecuteContext(t.Context())
	return out.String(), warnings.String(), err
}

func (p *examplePool) run(t *testing.T, line string) (stdout, stderr string) {
	t.Helper()
	stdout, stderr, err := p.try(t, line)
	require.NoError(t, err)
	return stdout, stderr
}

// applied holds objects by KIND/NAME, as a cluster would after kubectl apply.
type applied map[string]map[string]any

func objectsIn(t *testing.T, text string) applied {
	t.Helper()
	objects := applied{}
	for document := range strings.SplitSeq(text, "\n---\n") {
		var object map[string]any
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), &object))
		if object != nil {
			key := fmt.Sprint(object["kind"], "/", object["metadata"].(map[string]any)["name"])
			require.NotContains(t, objects, key)
			objects[key] = object
		}
	}
	return objects
}

func objectsInDirectory(t *testing.T, dir string) applied {
	t.Helper()
	return objectsIn(t, strings.Join(slices.Collect(maps.Values(readTree(t, dir))), "---\n"))
}

func (a applied) names() []string { return slices.Sorted(maps.Keys(a)) }

// requireAdded requires that after has the objects of a, unchanged, and those of one more host.
func (a applied) requireAdded(t *testing.T, after applied, host string) {
	t.Helper()
	require.NotContains(t, after["BareMetalHost/"+host]["spec"], "externallyProvisioned")
	require.Contains(t, after, "Secret/"+host+"-bmc-secret")
	rest := maps.Clone(after)
	delete(rest, "BareMetalHost/"+host)
	delete(rest, "Secret/"+host+"-bmc-secret")
	require.Equal(t, a, rest)
}

func editFile(t *testing.T, dir, name string, edit func(string) string) {
	t.Helper()
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(edit(readTree(t, dir)[name])), 0o600))
}
