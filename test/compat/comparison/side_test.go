package comparison

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"text/template"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	virtclient "kubevirt.io/client-go/kubevirt/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// setup is the cluster and the VM with which a sequence begins.
type setup struct {
	// KubeVirt 1.8 has neither rebootPolicy nor hotplugged CDs by default.
	KubeVirt, RunStrategy string
	UEFI, BlankDisk       bool
	// OrderedDisk gives the disk and the NIC a bootOrder. OwnCD adds a CD-ROM without one.
	OrderedDisk, OwnCD bool
}

var vmTemplate = template.Must(template.New("vm").Parse(`
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: a, namespace: vms}
spec:
  runStrategy: {{.RunStrategy}}
  dataVolumeTemplates:
  - metadata: {name: root}
    spec:
      source: { {{if .BlankDisk}} blank: {} {{else}} registry: {url: "docker://os:test"} {{end}} }
      storage: {resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {annotations: {guest.kubevirt-redfish.io/content.net: live}}
    spec:
      terminationGracePeriodSeconds: 1 # a guest that has booted nothing ignores a shutdown
      domain:
        memory: {guest: 1Gi}
        {{if .UEFI}}firmware: {bootloader: {efi: {secureBoot: false}}}{{end}}
        devices:
          interfaces: [{name: net, masquerade: {} {{if .OrderedDisk}}, bootOrder: 2{{end}} }]
          disks:
          - {name: root, disk: {bus: virtio} {{if .OrderedDisk}}, bootOrder: 1{{end}} }
          {{if .OwnCD}}- {name: own-cd, cdrom: {bus: sata}}{{end}}
      networks: [{name: net, pod: {}}]
      volumes:
      - {name: root, dataVolume: {name: root}}
      {{if .OwnCD}}- {name: own-cd, containerDisk: {image: "tools:test"}}{{end}}`))

const serverConfig = `
system_id_convention: enhanced
chassis: [{name: vms, namespace: vms}]
authentication: {users: [{username: admin, password: %s, role: Administrator, chassis: ["*"]}]}
datavolume: {sources: {networks: [127.0.0.1/32]}}`

// side is one program with its simulator, its image server and a client.
type side struct {
	redfish harness.Client
	virt    virtclient.KubevirtV1Interface

	imagesURL string
	images    atomic.Pointer[heldImages]

	// tags has the ETag of each response, by the number of its step.
	tags map[int]string
	// guests has the VMIs that have run while the VM was at rest.
	guests map[types.UID]bool
}

// heldImages serves an image at any path. Downloads block until release is called.
type heldImages struct {
	http.Handler
	release func()
}

func startSide(t *testing.T, program harness.Program, setup setup) *side {
	t.Helper()
	var vm bytes.Buffer
	require.NoError(t, vmTemplate.Execute(&vm, setup))
	fleet, err := sim.ParseFleet(&vm)
	require.NoError(t, err)

	s := &side{tags: map[int]string{}, guests: map[types.UID]bool{}}
	s.holdImports()
	s.imagesURL = harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.images.Load().ServeHTTP(w, r) })).URL
	cluster := simcluster.Start(t, sim.Options{Fleet: fleet, KubeVirt: setup.KubeVirt, Delays: &sim.Delays{}})
	s.virt = simcluster.Virt(t, cluster).KubevirtV1()
	password := auth.GeneratePassword() // needs no bcrypt
	config := harness.File(t, fmt.Sprintf(serverConfig, password))
	server := program.Serve(t, []string{"LOG_LEVEL=error"}, "--config", config, "--kubeconfig", simcluster.Kubeconfig(t, cluster))
	s.redfish = server.KeepAlive(t).At("/redfish/v1").As("admin", password)
	return s
}

func (s *side) holdImports() {
	handler, release := harness.HoldDownloads(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		// This hides the size. With any metadata, the speed of the server's probe would decide whether it imports a URL again.
		w.(http.Flusher).Flush()
		_, _ = w.Write(harness.GuestImage("live"))
	}))
	s.images.Store(&heldImages{handler, release})
}

// take returns a response without a status for finishImports.
func (s *side) take(t *testing.T, number int, next step) harness.Response {
	t.Helper()
	if next == finishImports {
		s.images.Load().release()
		harness.Eventually(t, func() bool { return !s.observe(t).isImporting() }, "the imports do not finish")
		s.holdImports()
		return harness.Response{}
	}
	client := s.redfish
	if next.tagFrom != 0 {
		require.NotEmpty(t, s.tags[next.tagFrom], "step %d has returned no ETag", next.tagFrom)
		client = client.With(http.Header{"If-Match": {s.tags[next.tagFrom]}})
	}
	response := client.Do(t, next.method+" "+next.path, harness.Raw(strings.ReplaceAll(next.body, imageServer, s.imagesURL)))
	s.tags[number] = response.Header.Get("ETag")
	return response
}
