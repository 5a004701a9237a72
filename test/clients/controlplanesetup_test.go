package clients

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// controlPlaneManifest leaves resetProtection unset.
const controlPlaneManifest = `
{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: machines},
  spec: {config: '{"cniVersion": "0.3.1", "name": "machines", "type": "bridge", "bridge": "br1"}'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: reader}, stringData: {kubeconfig: %q}}
---
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: cp}
spec:
  cpu: 2
  memory: 4Gi
  networks: [{name: machines, networkAttachmentDefinition: machines}]
  health: {stabilization: 2s, target: {secretName: reader, interval: 1s}}
`

// controlPlane is a lab with the controller, a server, and the control plane cp, which is connected to a mock of OpenShift.
type controlPlane struct {
	replica
	lab     *harness.Lab
	target  *harness.OpenShift
	members []*machine
}

func startControlPlane(t *testing.T) *controlPlane {
	t.Helper()
	lab, err := harness.StartLab()
	require.NoError(t, err)
	lab.Install(t, "../../manifests/base")
	const crds = "../e2e/testdata/guide-crds.yaml"
	lab.Kubectl(t, "apply", "-f", crds)
	lab.WaitForCRDs(t, "-f", crds)
	guard := harness.FreeAddress(t)
	lab.RouteWebhooks(t, guard)
	kubeconfig := harness.KubeconfigFile(t, lab.Login(t, markers.Product, "kubevirt-redfish-controller"))
	harness.Product(t).Listen(t, guard, nil, "controller", "--kubeconfig", kubeconfig, "--leader-elect=false").WaitReady(t)

	p := &controlPlane{lab: lab, target: harness.StartOpenShift(t)}
	lab.Kubectl(t, "create", "namespace", namespace)
	lab.Kubectl(t, "create", "-n", namespace, "-f", harness.File(t, fmt.Sprintf(controlPlaneManifest, p.target.Kubeconfig)))
	p.replica = serveCluster(t, harness.Product(t), lab.Kubeconfig)
	for i := range 3 {
		m := &machine{
			replica: p.replica, name: fmt.Sprint("cp-", i),
			kube: kubernetes.NewForConfigOrDie(lab.Config), virt: kubevirtclient.NewForConfigOrDie(lab.Config),
		}
		m.waitPhase(t, "Off")
		p.members = append(p.members, m)
	}
	return p
}

func (m *machine) memberURI() string { return "/redfish/v1/Systems/" + namespace + "." + m.name }

// waitPhase waits until the server gives the member one of these phases.
func (m *machine) waitPhase(t *testing.T, phases ...any) {
	t.Helper()
	harness.Eventually(t, func() bool {
		system := document{m.Try(t, "GET "+m.memberURI(), nil).Body}
		return slices.Contains(phases, system.at("Oem", "KubeVirt", "Member", "Phase"))
	}, "%s does not become %v", m.name, phases)
}

func (p *controlPlane) waitHealthy(t *testing.T) {
	t.Helper()
	for _, m := range p.members {
		m.waitPhase(t, "Healthy")
	}
}

// followMembers makes the target cluster depend on the members until the test ends. It answers only while two of them run
// from their disks.
func (p *controlPlane) followMembers(t *testing.T) {
	t.Helper()
	var following sync.WaitGroup
	t.Cleanup(func() {
		following.Wait()
		p.target.Report(harness.OpenShiftState{})
	})
	following.Go(func() {
		for t.Context().Err() == nil {
			down := p.membersWithoutEtcd(t.Context())
			state := harness.OpenShiftState{Unauthorized: len(down) > 1}
			if len(down) == 1 {
				state.UnhealthyEtcd = down[0]
			}
			p.target.Report(state)
			select {
			case <-t.Context().Done():
			case <-time.After(500 * time.Millisecond):
			}
		}
	})
}

func (p *controlPlane) membersWithoutEtcd(ctx context.Context) (names []string) {
	for _, m := range p.members {
		vmi, err := m.virt.KubevirtV1().VirtualMachineInstances(namespace).Get(ctx, m.name, metav1.GetOptions{})
		if err != nil || !vmi.IsRunning() || vmi.Annotations[guest.KeyBootedFrom] != "root" {
			names = append(names, m.name)
		}
	}
	return names
}

// enroll registers the members as Metal3 does.
func (p *controlPlane) enroll(t *testing.T, i *ironic) (agents []*agent) {
	t.Helper()
	for _, m := range p.members {
		n := i.create(t, m, object{
			"driver": "redfish", "deploy_interface": "custom-agent", "automated_clean": true,
			"properties": object{"capabilities": "boot_mode:uefi"},
			"driver_info": object{
				"redfish_address": p.URL, "redfish_system_id": m.memberURI(), "redfish_username": username, "redfish_password": password,
				"redfish_verify_ca": false, "deploy_iso": serveISO(t, "live"), "fast_track": true,
			},
		})
		address := m.vm(t).Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress
		i.call(t, "POST /ports", object{"node_uuid": n.uuid, "address": address})
		agents = append(agents, n.startAgent(t))
	}
	return agents
}

// refusals returns how many resets the protection has refused.
func (p *controlPlane) refusals(t *testing.T) (n int) {
	t.Helper()
	match := refusedResets.FindStringSubmatch(p.Metrics.Try(t, "GET /metrics", nil).Text)
	if match != nil {
		n, _ = strconv.Atoi(match[1]) // it has only digits
	}
	return n
}

var refusedResets = regexp.MustCompile(`kubevirt_redfish_risky_resets_total\{result="refused"\} (\d+)`)
