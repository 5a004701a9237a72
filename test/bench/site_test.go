package bench

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/podforward"
)

// site is a simulated cluster with a server, and a user who reaches both through relays. It has as many workers in the
// namespace workers as it has members of control planes in the namespace planes. Each VM has a generated password.
type site struct {
	api, server *harness.Relay
	shell       harness.Shell
	// given are the flags that say where the server is, and admin those of the administrator's login.
	given, admin []string
	image        string
	// isInternal takes the load balancer from the server's Service, so that commands have to forward a port.
	isInternal atomic.Bool
}

const siteConfig = `
server: {host: 127.0.0.1, tls: {enabled: true, cert_file: %q, key_file: %q}}
system_id_convention: enhanced
datavolume: {sources: {networks: [127.0.0.1/32]}}
chassis: [{name: workers, namespace: workers}, {name: planes, namespace: planes}]
authentication: {users: [{username: admin, password: %q, chassis: ["*"]}]}
`

func startSite(t testing.TB, vms int, roundTrip time.Duration) *site {
	t.Helper()
	cluster := simcluster.Start(t, sim.Options{Fleet: siteFleet(t, vms), Delays: &sim.Delays{}})
	certificate, key := pki.SelfSigned(t, &x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}, NotAfter: time.Now().Add(time.Hour)})
	caFile := harness.File(t, string(certificate))
	config := fmt.Sprintf(siteConfig, caFile, harness.File(t, string(key)), password)
	server := startProduct(t, "--kubeconfig", simcluster.Kubeconfig(t, cluster), "--config", harness.File(t, config))

	s := &site{server: harness.StartRelay(t, server.address, roundTrip), image: harness.ServeImage(t, "live")}
	s.given = []string{"--bmc-url", "https://" + s.server.Address, "--ca-file", caFile}
	s.admin = []string{"--username", "admin", "--password-file", harness.File(t, password)}

	api := harness.NewServer(t, s.withInstallation(harness.APIProxy(t, cluster.RESTConfig()), certificate, server.address))
	api.EnableHTTP2 = true
	api.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}} // a forwarded port needs the latter
	api.StartTLS()
	s.api = harness.StartRelay(t, api.Listener.Addr().String(), roundTrip)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: api.Certificate().Raw})
	kubeconfig := harness.KubeconfigFile(t, &rest.Config{
		Host: "https://" + s.api.Address, BearerToken: cluster.RESTConfig().BearerToken, TLSClientConfig: rest.TLSClientConfig{CAData: ca},
	})
	s.shell = harness.Isolated(t, "KUBECONFIG="+kubeconfig)
	return s
}

// withInstallation adds the objects by which commands find the server, because the simulator lacks their kinds. There is
// no Secret for the administrator, so a command without --username uses the VMs' own passwords.
func (s *site) withInstallation(next http.Handler, certificate []byte, podAddress string) http.Handler {
	const namespace = "/api/v1/namespaces/bmc"
	in := fixture.NewInstallation("bmc", certificate)
	internal := in.Service.DeepCopy()
	in.Expose(s.server.Address)
	pod := corev1.Pod{Name: "server", Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}}}

	mux := http.NewServeMux()
	mux.Handle("/", next)
	mux.Handle(namespace+"/pods/server/portforward", podforward.Pod{"8443": podAddress})
	for path, object := range map[string]any{
		"/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/" + in.Binding.Name: in.Binding,
		"/apis/apps/v1/deployments":                                      appsv1.DeploymentList{Items: []appsv1.Deployment{in.Deployment}},
		"/apis/apps/v1/namespaces/bmc/deployments/" + in.Deployment.Name: in.Deployment,
		namespace + "/services/" + internal.Name:                         internal,
		namespace + "/pods":                                              corev1.PodList{Items: []corev1.Pod{pod}},
		namespace + "/secrets/" + in.Config.Name:                         in.Config,
		namespace + "/secrets/" + in.TLS.Name:                            in.TLS,
	} {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, object) })
	}
	mux.HandleFunc("GET "+namespace+"/services", func(w http.ResponseWriter, _ *http.Request) {
		service := in.Service
		if s.isInternal.Load() {
			service = *internal
		}
		writeJSON(w, corev1.ServiceList{Items: []corev1.Service{service}})
	})
	return mux
}

func writeJSON(w http.ResponseWriter, object any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(object) // fails only if the client is gone
}

// siteVM takes the namespace, the name, the labels, the run strategy, the MAC address and the password.
const siteVM = `
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {namespace: %[1]s, name: %[2]s, labels: {%[3]s}, annotations: {kubevirt-redfish.io/bmc-credentials: %[2]s-bmc}}
spec:
  runStrategy: %[4]s
  dataVolumeTemplates:
  - {metadata: {name: %[2]s-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}}
  template:
    metadata: {labels: {%[3]s}}
    spec:
      evictionStrategy: None
      domain:
        cpu: {cores: 4}
        memory: {guest: 16Gi}
        devices:
          disks: [{name: root, disk: {bus: virtio}, bootOrder: 1}]
          interfaces: [{name: machines, bridge: {}, macAddress: "%[5]s"}]
      networks: [{name: machines, multus: {networkName: machines}}]
      volumes: [{name: root, dataVolume: {name: %[2]s-root}}]
---
apiVersion: v1
kind: Secret
metadata: {namespace: %[1]s, name: %[2]s-bmc, labels: {kubevirt-redfish.io/bmc-credentials: "true"}}
type: kubernetes.io/basic-auth
stringData: {username: bmc, password: %[6]q}
---`

// siteFleet has every second worker running, and control planes of three running members.
func siteFleet(t testing.TB, vms int) sim.Fleet {
	t.Helper()
	var text strings.Builder
	mac := func(group, i int) string {
		return net.HardwareAddr{2, 0, 0, byte(group), byte(i >> 8), byte(i)}.String()
	}
	for i := range vms {
		labels := fmt.Sprintf("role: worker, rack: r%d", i%7)
		fmt.Fprintf(&text, siteVM, "workers", fmt.Sprintf("worker-%d", i), labels, []string{"Always", "Halted"}[i%2], mac(0, i), auth.GeneratePassword())
	}
	for i := range vms / 3 * 3 {
		plane := fmt.Sprintf("cp%d", i/3)
		fmt.Fprintf(&text, siteVM, "planes", fmt.Sprintf("%s-%d", plane, i%3), "vcp-cluster: "+plane, "Always", mac(1, i), auth.GeneratePassword())
	}
	fleet, err := sim.ParseFleet(strings.NewReader(text.String()))
	require.NoError(t, err)
	return fleet
}

// commandCost is what one run of a command has taken.
type commandCost struct {
	wall, cpu time.Duration
	// stdout and stderr are the command's output.
	stdout, stderr string
	// connections counts those to the server.
	connections int
}

func (s *site) run(t testing.TB, program string, args ...string) commandCost {
	t.Helper()
	s.server.Connections.Store(0)
	cost := runCommand(t, s.shell, program, args...)
	cost.connections = int(s.server.Connections.Load())
	return cost
}

// runCommand runs a program that must succeed, or report findings.
func runCommand(t testing.TB, shell harness.Shell, program string, args ...string) commandCost {
	t.Helper()
	const exitFindings = 3
	var stdout, stderr strings.Builder
	command := shell.Command(t.Context(), program, args...)
	command.Stdout, command.Stderr = &stdout, &stderr
	started := time.Now()
	err := command.Run()
	wall := time.Since(started)
	if exit, ok := errors.AsType[*exec.ExitError](err); !ok || exit.ExitCode() != exitFindings {
		require.NoError(t, err, "%v\n%.2000s\n%.2000s", args, &stdout, &stderr)
	}
	return commandCost{
		wall: wall, cpu: command.ProcessState.UserTime() + command.ProcessState.SystemTime(), stdout: stdout.String(), stderr: stderr.String(),
	}
}
