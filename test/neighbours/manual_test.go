package neighbours

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/require"
)

// checkout returns the absolute path of a file in this repository.
func (c *cluster) checkout(name string) string {
	c.Helper()
	path, err := filepath.Abs(filepath.Join("../..", name))
	require.NoError(c, err)
	return path
}

func (c *cluster) read(name string) string {
	c.Helper()
	text, err := os.ReadFile(c.checkout(name))
	require.NoError(c, err)
	return string(text)
}

func (c *cluster) between(text, start, end string) string {
	c.Helper()
	_, text, _ = strings.Cut(text, start)
	text, _, found := strings.Cut(text, end)
	require.True(c, found, "there is nothing between %q and %q", start, end)
	return text
}

// replace fails if the manual no longer has the text that a test adapts.
func (c *cluster) replace(text, old, replacement string) string {
	c.Helper()
	require.Contains(c, text, old)
	return strings.ReplaceAll(text, old, replacement)
}

// tutorialVM returns the manifest of the tutorial's VM, running and exposed. Its template has no metadata.
func (c *cluster) tutorialVM(name string) string {
	c.Helper()
	vm := c.between(c.read("docs/tutorials/install-a-vm.md"), "<<'END'\n", "END\n")
	vm = c.replace(vm, "{name: vm-1}", `{name: vm-1, labels: {redfish-enabled: "true"}}`)
	vm = c.replace(vm, "Halted", "Always")
	return c.replace(vm, "vm-1", name)
}

func vmObject(namespace, name string) object {
	return namespaced("kubevirt.io/v1", "virtualmachines", namespace, name)
}

// planeExample has the control plane demo, whose members start and are installed already.
const planeExample = "manifests/examples/lab.yaml"

func planeObject(namespace string) object {
	return namespaced("kubevirt-redfish.io/v1alpha1", "virtualizedcontrolplanes", namespace, "demo")
}
