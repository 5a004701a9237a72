package kubevirt

import (
	"bytes"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// The simulator evaluates no admission policies, and the tests on the lab do not reach every write. So each test with a
// replica checks that the shipped policy names the labels and annotations that the replica writes on VMs.

const vmPolicyFile = "base/server/vm-policy.yaml"

// metadataKeyPath matches the JSON pointer of a label or an annotation, of a VM or its template.
var metadataKeyPath = regexp.MustCompile(`/metadata/(?:labels|annotations)/(.+)$`)

// writtenMetadataKeys returns the labels and annotations that a request changes, if it is a JSON patch of a VM.
func writtenMetadataKeys(r *http.Request, body []byte) []string {
	isVMPatch := r.Header.Get("Content-Type") == string(types.JSONPatchType) && strings.Contains(r.URL.Path, "/virtualmachines/")
	var operations []plan.Operation
	if !isVMPatch || json.Unmarshal(body, &operations) != nil {
		return nil
	}
	var keys []string
	for _, operation := range operations {
		if match := metadataKeyPath.FindStringSubmatch(operation.Path); match != nil && operation.Op != "test" {
			keys = append(keys, strings.ReplaceAll(match[1], "~1", "/"))
		}
	}
	return keys
}

func (s *testCluster) requirePolicyNamesWrittenKeys(t *testing.T) {
	t.Helper()
	policy, err := manifests.Files.ReadFile(vmPolicyFile)
	require.NoError(t, err)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range s.metadataKeys {
		require.True(t, bytes.Contains(policy, []byte("'"+key+"'")), "the server writes %s, which %s denies", key, vmPolicyFile)
	}
}
