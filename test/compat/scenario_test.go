package compat

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// step is one entry of a scenario. It has one of Request, Object, Command and FinishDownload.
type step struct {
	Request        string // method and path below /redfish/v1
	Object         string // path of a Kubernetes object to read, or to merge Body into
	Command        string // arguments of the program; it runs until the scenario ends
	FinishDownload bool

	Login, Token string // admin by default
	Body         any
	Env          []string

	Status   int    // a write may omit it, if the timing decides between 200, 202 and 204
	Contains any    // the response may have more members; for an Object, see indexObject
	Spec     any    // must match exactly
	Has      string // text that the response must have, such as one item of a long list
	Lacks    string // text that the response must not have, such as a label's key
	Prints   string // a stored value that the command must show, never prose
}

// corrections change what the scenarios expect, because their files are never edited. Each has its reason here, and a step in
// docs/reference/release-notes.md.
var corrections = strings.NewReplacer(
	// The installer of the second member has rebooted into its disk, which ends a first installation.
	"{data: FirstInstallation}, {phase: Installing,", "{data: Used}, {phase: Installing,",
	// A plain VM that is off loses its empty drive.
	halted+"[{name: root, disk: {bus: virtio}, bootOrder: 3}, "+emptyDrive+"]", halted+"[{name: root, disk: {bus: virtio}, bootOrder: 3}]",
	halted+"[{bootOrder: 3, disk: {bus: virtio}, name: root}, "+emptyDrive+"]", halted+"[{bootOrder: 3, disk: {bus: virtio}, name: root}]",
	afterHTTPBoot+", {name: kubevirt-redfish-cd, bootOrder: 8}]", afterHTTPBoot+"]",
	"Disabled, BootSourceOverrideTarget: UefiHttp, BootOrder: [Boot7B1B, Boot38D5, Boot529E]", "Disabled, BootSourceOverrideTarget: UefiHttp, BootOrder: [Boot7B1B, Boot38D5]",
)

// Parts of the scenarios that are corrected.
const (
	halted        = "{runStrategy: Halted, template: {metadata: {}, spec: {architecture: amd64, domain: {devices: {disks: "
	emptyDrive    = "{bootOrder: 8, cdrom: {bus: sata}, name: kubevirt-redfish-cd}"
	afterHTTPBoot = "virtualmachines/http\n  status: 200\n  contains: {spec: {template: {spec: {domain: {devices: {disks: [{name: root, bootOrder: 3}"
)

// runScenarios runs the scenarios of a fixture concurrently, and returns when all have ended.
func runScenarios(t *testing.T, c *cluster, server harness.Client, fixture string) {
	t.Helper()
	var scenarios sync.WaitGroup
	for name, steps := range decode[map[string][]step](t, corrections.Replace(c.readFixture(t, fixture))) {
		scenarios.Go(func() {
			t.Run(name, func(t *testing.T) {
				for _, s := range steps {
					s.run(t, c, server)
				}
			})
		})
	}
	scenarios.Wait()
}

func (s step) run(t *testing.T, c *cluster, server harness.Client) {
	t.Helper()
	switch {
	case s.FinishDownload:
		c.finishDownload()
	case s.Command != "":
		s.runCommand(t, c, server)
	case s.Object != "" && s.Body != nil:
		s.write(t, c.api.With(mergePatch), "PATCH "+s.Object)
	case s.Object != "":
		s.read(t, c.api, s.Object)
	default:
		s.runRequest(t, server)
	}
}

// runCommand starts the program on the cluster. $SERVER in its arguments stands for the URL of the Redfish service, and
// $TARGET for a kubeconfig of the target cluster of the namespace that follows -n.
func (s step) runCommand(t *testing.T, c *cluster, server harness.Client) {
	t.Helper()
	args := strings.Fields(strings.ReplaceAll(s.Command, "$SERVER", server.URL))
	if i := slices.Index(args, "$TARGET"); i >= 0 {
		args[i] = c.serveTarget(t, args[slices.Index(args, "-n")+1])
	}
	process := harness.Product(t).Start(t, append([]string{"KUBECONFIG=" + c.kubeconfig}, s.Env...), args...)
	harness.Eventually(t, func() bool { return strings.Contains(process.Text(), s.Prints) }, "%s does not print %s", s.Command, s.Prints)
}

func (s step) runRequest(t *testing.T, server harness.Client) {
	t.Helper()
	method, path, _ := strings.Cut(s.Request, " ")
	header := admin
	if user, password, found := strings.Cut(s.Login, ":"); found {
		header = harness.Basic(user, password)
	}
	if s.Token != "" {
		header = http.Header{"X-Auth-Token": {s.Token}}
	}
	client := server.At("/redfish/v1").With(header)
	if method == http.MethodGet {
		s.read(t, client, path)
		return
	}
	s.write(t, client, s.Request)
}

func (s step) write(t *testing.T, client harness.Client, request string) {
	t.Helper()
	response := client.Do(t, request, s.Body)
	expected := []int{s.Status}
	if s.Status == 0 {
		expected = []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}
	}
	require.Contains(t, expected, response.Status, "%s: %s", request, response.Text)
}

// read repeats a GET until the response matches.
func (s step) read(t *testing.T, client harness.Client, path string) {
	t.Helper()
	requireEventually(t, s, func() any {
		response := client.Do(t, "GET "+path, nil)
		body := decode[map[string]any](t, response.Text)
		if s.Object != "" {
			indexObject(body)
		}
		got := s
		got.Status = response.Status
		if s.Contains != nil {
			got.Contains = pruneTo(s.Contains, body)
		}
		if !strings.Contains(response.Text, s.Has) {
			got.Has = ""
		}
		if s.Lacks != "" && strings.Contains(response.Text, s.Lacks) {
			got.Lacks = "" // shows in the difference
		}
		if s.Spec != nil {
			got.Spec = specWithoutBootRecord(body)
		}
		return got
	}, path)
}

// specWithoutBootRecord omits an addition to the template that the first two releases did not write, and that they ignore.
func specWithoutBootRecord(object map[string]any) any {
	path := []string{"spec", "template", "metadata", "annotations"}
	unstructured.RemoveNestedField(object, append(path, "kubevirt-redfish.io/boot-record")...)
	if annotations, _, _ := unstructured.NestedMap(object, path...); len(annotations) == 0 {
		unstructured.RemoveNestedField(object, path...)
	}
	return object["spec"]
}

// indexObject decodes the annotations that hold JSON objects and keys the conditions by type, so that a step can name
// a part of either.
func indexObject(object map[string]any) {
	field, _, _ := unstructured.NestedFieldNoCopy(object, "metadata", "annotations")
	annotations, _ := field.(map[string]any)
	for key, value := range annotations {
		var record map[string]any
		if json.Unmarshal([]byte(value.(string)), &record) == nil {
			annotations[key] = record
		}
	}
	status, _ := object["status"].(map[string]any)
	conditions, found := status["conditions"].([]any)
	if !found {
		return
	}
	byType := map[string]any{}
	for _, condition := range conditions {
		byType[condition.(map[string]any)["type"].(string)] = condition
	}
	status["conditions"] = byType
}
