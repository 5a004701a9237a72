package e2e

import (
	"encoding/json"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var installCommand = regexp.MustCompile(`(?m)^helm upgrade --install .*`)

func TestLabGuidesInstallWithoutAWarningFromDoctor(t *testing.T) {
	prepareForGuides(t)
	for name, text := range map[string]string{
		"README":    readGuide(t, "../../README.md"),
		"tutorial":  readGuide(t, "../tutorials/install-a-vm.md"),
		"OpenShift": readGuide(t, "openshift.md"),
	} {
		t.Run(name, func(t *testing.T) {
			r := newReader(t)
			kubectl(t, "create", "namespace", guideNamespace)
			r.saveValues(t, text)
			r.run(t, installCommand.FindString(text))
			startPods(t)
			r.run(t, poolScript(t))
			require.Empty(t, installationProblems(t))
		})
	}
}

// installationProblems returns what doctor reports, except for the lab's KubeVirt, whose feature gates are off, its lack of
// fencing, and the version, for which the lab's pods have only their image's made-up tag.
func installationProblems(t *testing.T) preflight.Report {
	t.Helper()
	var output struct{ Results preflight.Report }
	doctor := harness.Product(t).Start(t, nil, "doctor", "--kubeconfig", lab.cluster.Kubeconfig, "-o", "json")
	require.Zero(t, doctor.Exit(t), doctor.Out.String())
	require.NoError(t, json.Unmarshal([]byte(doctor.Out.String()), &output))
	require.NotEmpty(t, output.Results)
	return slices.DeleteFunc(output.Results, func(result preflight.Result) bool {
		return result.Status == preflight.Passed || slices.Contains([]preflight.Check{"kubevirt", "fencing", "version"}, result.Check)
	})
}
