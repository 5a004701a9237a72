package real

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

// The guests depend on these addresses: see test/lab/real/kubeadm/guest.
const (
	kubeadmScripts  = "../lab/real/kubeadm/"
	kubeadmEndpoint = bridgeIP + ":6543"
	kubeadmManifest = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: kubeadm}
spec:
  cpu: 1
  memory: 1536Mi
  rootDisk: {size: 2Gi}
  networks: [{name: pod, macAddresses: ["02:e7:cd:00:01:00", "02:e7:cd:00:01:01", "02:e7:cd:00:01:02"]}]
  health: {stabilization: 5s}
  template: {spec: {domain: {cpu: {model: qemu64}, devices: {rng: {}}}}}
  bmc: {url: %q}
`
)

// maxWriteGap allows for an election and for the balancer's checks. It is shorter than any restart of a member, so a
// lost quorum exceeds it.
const maxWriteGap = 45 * time.Second

var (
	kubeadmSelected = os.Getenv("LAB_KUBEADM") != ""
	kubeadmIPs      = []string{"10.96.201.10", "10.96.201.11", "10.96.201.12"}
)

// kubeadmPlane is a control plane whose guests form a Kubernetes cluster with stacked etcd, behind HAProxy.
type kubeadmPlane struct {
	controlPlane
	installer  string // URL of the ISO
	kubeconfig string // path of kubeadm's admin.conf
	api        harness.Client
	// acknowledged are the ConfigMaps that the cluster has accepted, as kubectl names them.
	acknowledged []string
}

// installKubeadm adds one member at a time, which leaves each enough CPU time to start.
func installKubeadm(t *testing.T) *kubeadmPlane {
	if !kubeadmSelected {
		t.Skip("needs the kubeadm image: make test-target-guests")
	}
	p := &kubeadmPlane{controlPlane: controlPlane{newCluster(t, gatesOff), "kubeadm"}}
	p.installer = serveAt(t, bridgeIP+":0", http.FileServer(http.Dir(filepath.Join(labState, "kubeadm")))) + "/installer.iso"
	p.install(t, kubeadmManifest, kubeadmIPs, p.installer)
	t.Cleanup(func() { logGuestsIfFailed(t) })

	var apiServers []string
	for _, ip := range kubeadmIPs {
		apiServers = append(apiServers, ip+":6443")
	}
	targetcluster.StartBalancer(t, os.Getenv("HAPROXY"), kubeadmEndpoint, apiServers)
	for i, command := range []string{"init", "join", "join"} {
		require.NoError(t, runKubeadm(t.Context(), t, i, command))
	}
	p.logIn(t)
	return p
}

func (p *kubeadmPlane) logIn(t *testing.T) {
	admin, err := runInGuest(t.Context(), 0, "cat /etc/kubernetes/admin.conf")
	require.NoError(t, err)
	p.kubeconfig = harness.File(t, admin)
	config, err := clientcmd.RESTConfigFromKubeConfig([]byte(admin))
	require.NoError(t, err)
	config.Timeout = 5 * time.Second
	config.NextProtos = []string{"http/1.1"} // so that a timeout ends the connection, and the balancer chooses again
	client, err := rest.HTTPClientFor(config)
	require.NoError(t, err)
	p.api = harness.Client{URL: config.Host, HTTP: client}
}

// writeDuring creates ConfigMaps through the balancer in [controlPlane.during]. Then each API server must find them in its
// own etcd. There may be more, because a write without an answer may have been applied.
func (p *kubeadmPlane) writeDuring(t *testing.T, want [3][]string, operation func(context.Context) error) {
	before, last, longestGap := len(p.acknowledged), time.Now(), time.Duration(0)
	p.during(t, want, operation, func() {
		name := fmt.Sprint("write-", time.Now().UnixMilli())
		response := p.api.Try(t, "POST /api/v1/namespaces/default/configmaps", object{"metadata": object{"name": name}})
		longestGap = max(longestGap, time.Since(last))
		require.Less(t, longestGap, maxWriteGap, "time since the last acknowledged write: %s", response.Text)
		if response.Status == http.StatusCreated {
			p.acknowledged, last = append(p.acknowledged, "configmap/"+name), time.Now()
		}
	})
	require.Greater(t, len(p.acknowledged), before, "no write was acknowledged")
	t.Logf("%d writes, the longest gap was %s", len(p.acknowledged)-before, longestGap.Round(100*time.Millisecond))
	for _, ip := range kubeadmIPs {
		stored := kubectl(t, "--kubeconfig", p.kubeconfig, "--server", "https://"+ip+":6443", "get", "configmaps", "-o", "name")
		require.Subset(t, strings.Fields(stored), p.acknowledged, ip)
	}
}

// runKubeadm waits for a member's system, and runs "init" or "join" there.
func runKubeadm(ctx context.Context, t *testing.T, index int, command string) error {
	err := wait.PollUntilContextTimeout(ctx, 2*time.Second, timeout, true, func(ctx context.Context) (bool, error) {
		_, err := runInGuest(ctx, index, "true")
		return err == nil, nil
	})
	if err != nil {
		return fmt.Errorf("member %d does not answer: %w", index, err)
	}
	start := time.Now()
	_, err = runInGuest(ctx, index, "run-kubeadm "+command)
	t.Logf("kubeadm %s took %s on member %d", command, time.Since(start).Round(time.Second), index)
	return err
}

var guestClient = &http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}

// runInGuest runs a shell script on a member, and returns its output.
func runInGuest(ctx context.Context, index int, script string) (string, error) {
	response, err := harness.Client{URL: "http://" + kubeadmIPs[index], HTTP: guestClient}.Send(ctx, "POST /cgi-bin/shell", harness.Raw(script))
	if err == nil && response.Status != http.StatusOK {
		err = fmt.Errorf("failed to run %q on member %d:\n%s", script, index, response.Text)
	}
	return response.Text, err
}

func logGuestsIfFailed(t *testing.T) {
	if !t.Failed() {
		return
	}
	for i := range kubeadmIPs {
		logs, err := runInGuest(context.Background(), i, "tail -n 30 /var/log/*.log /var/log/pods/*/*/*.log")
		t.Logf("member %d: %v\n%s", i, err, logs)
	}
}
