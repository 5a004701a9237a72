package real

import (
	"crypto/tls"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/planted"
)

// trial is a case in its namespace.
type trial struct {
	planted.Case
	namespace, file string
}

// All cases are applied at once, so those that must not start have had at least as long as those that do.
func TestVerdictOfPreflightIsTheOutcome(t *testing.T) {
	trials := prepareTrials(t, newCluster(t, gatesOn))
	each := func(step string, check func(trial, *testing.T)) {
		for _, name := range slices.Sorted(maps.Keys(trials)) {
			t.Run(step+"/"+name, func(t *testing.T) { check(trials[name], t) })
		}
	}
	each("verdict", trial.requireVerdict)
	for _, c := range trials {
		kubectl(t, "apply", "-n", c.namespace, "-f", c.file)
	}
	deadline := time.Now().Add(timeout)
	each("outcome", func(c trial, t *testing.T) { c.awaitOutcome(t, deadline) })
	each("no late start", func(c trial, t *testing.T) { require.Equal(t, c.Cause == "", c.hasStarted(t)) })
}

func prepareTrials(t *testing.T, c *cluster) map[string]trial {
	images := http.NewServeMux()
	images.HandleFunc("/os.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeFile(w, r, filepath.Join(labState, "image/debian-isos/ipxe.iso"))
	})
	secure := newServerAt(t, bridgeIP+":0", images)
	secure.TLS = &tls.Config{Certificates: []tls.Certificate{c.keyPair}}
	secure.StartTLS()
	create(t, c.caNamespace, "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: golden}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 512Mi}}}}")
	fill := strings.NewReplacer("IMAGES", serveAt(t, bridgeIP+":0", images), "SECURE", secure.URL, "ELSEWHERE", c.caNamespace).Replace

	trials := map[string]trial{}
	var managed []string
	for name, each := range planted.Cases {
		namespace := newNamespace(t)
		for _, object := range each.Before {
			create(t, namespace, object)
		}
		plane := mergePatch(t, planted.Base, "spec: {"+fill(each.Spec)+"}")
		file := harness.File(t, fill(strings.Join(append(slices.Clone(each.With), plane), "\n---\n")))
		each.Verdict = fill(each.Verdict)
		each.Cause = fill(each.Cause)
		trials[name] = trial{each, namespace, file}
		if !each.IsUnmanaged {
			managed = append(managed, namespace)
		}
	}
	limitController(t, managed)
	return trials
}

// limitController lasts until the test ends, so that the controller then lets go of all control planes.
func limitController(t *testing.T, namespaces []string) {
	patch := func(operation string) {
		kubectl(t, "-n", "kubevirt-redfish", "patch", "deployment/kubevirt-redfish-controller", "--type=json", "-p", "["+operation+"]")
		kubectl(t, "-n", "kubevirt-redfish", "rollout", "status", "deployment/kubevirt-redfish-controller", "--timeout", timeout.String())
	}
	const secondArgument = "/spec/template/spec/containers/0/args/1"
	patch(fmt.Sprintf("{op: add, path: %s, value: '--namespaces=%s'}", secondArgument, strings.Join(namespaces, ",")))
	t.Cleanup(func() { patch("{op: remove, path: " + secondArgument + "}") })
	await(t, "the controller to publish its namespaces", func() string {
		return kubectl(t, "-n", "kubevirt-redfish", "get", "leases", "-o", "yaml")
	}, func(leases string) bool { return strings.Contains(leases, namespaces[0]) })
}

func (c trial) requireVerdict(t *testing.T) {
	cmd := shell.Command(t.Context(), "kubevirt-redfish", "preflight", "-n", c.namespace, "-f", c.file)
	output, _ := cmd.CombinedOutput()
	require.Contains(t, []int{0, 3}, cmd.ProcessState.ExitCode(), string(output))
	reported := regexp.MustCompile(planted.CreationChecks).FindAllString(string(output), -1)
	if c.Verdict != "" {
		require.Regexp(t, "(?m)^"+c.Verdict, string(output))
		require.Equal(t, strings.HasPrefix(c.Verdict, "Failed"), cmd.ProcessState.ExitCode() == 3, string(output))
		reported = slices.DeleteFunc(reported, regexp.MustCompile(c.Verdict).MatchString)
	}
	if c.Cause == "" {
		require.Empty(t, reported, "the members start")
	}
}

func (c trial) awaitOutcome(t *testing.T, deadline time.Time) {
	for ; ; time.Sleep(2 * time.Second) {
		status, _ := shell.Command(t.Context(), "kubevirt-redfish", "status", "-n", c.namespace).CombinedOutput()
		hasCause := c.Cause != "" && regexp.MustCompile(c.Cause).Match(status)
		if hasCause || c.Cause == "" && c.hasStarted(t) {
			t.Log(string(status))
			require.Regexp(t, c.Event, kubectl(t, "-n", c.namespace, "get", "events"))
			return
		}
		require.True(t, time.Now().Before(deadline), "expected the cause %q:\n%s", c.Cause, status)
	}
}

// hasStarted is true if the control plane is provisioned, and all its members run.
func (c trial) hasStarted(t *testing.T) bool {
	plane := kubectl(t, "-n", c.namespace, "get", "vcp/cp", "-o", `jsonpath={.status.conditions[?(@.type=="Provisioned")].status} {.spec.replicas}`)
	running := strings.Count(kubectl(t, "-n", c.namespace, "get", "vmi", "-o", "jsonpath={.items[*].status.phase}"), "Running")
	return plane == fmt.Sprint("True ", running)
}
