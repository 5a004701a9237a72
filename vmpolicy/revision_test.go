package vmpolicy_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Each line of the file has a revision, a hash of the managed fields, and a spec. A different revision would restart
// every such member on upgrade, and different managed fields would patch its VM. Add lines, but never change one: a new
// default belongs in Defaults.
func TestUpgradeKeepsRevisionsAndManagedFields(t *testing.T) {
	text, err := os.ReadFile("testdata/revisions.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(text)) {
		spec := strings.SplitN(line, " ", 3)[2]
		vm := buildVM(t, spec)
		managed := sha256.Sum256([]byte(vm.Annotations[markers.Applied]))
		require.Equal(t, line, fmt.Sprintf("%s %x %s", vmpolicy.Revision(vm), managed[:6], spec))
	}
}
