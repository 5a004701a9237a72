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
  start: true
  rootDisk: {size: 2Gi, source: {http: {url: %q}}}
  userData: {secretNames: [kubeadm-0, kubeadm-1, kubeadm-2]}
  terminationGracePeriodSeconds: 90
  health: {stabilization: 5s, restartAfter: 90s}
  template: {spec: {domain: {cpu: {model: qemu64}, devices: {rng: {}}}}}
  bmc: {url: %q}
`
	userDataSecret = `---
apiVersion: v1
kind: Secret
metadata: {name: kubeadm-%[1]d}
stringData:
  userdata: |
    #!/bin/sh
    configure-node kubeadm-%[1]d %[2]s
    %[3]s
`
	// joinAfter lets one member join at a time, as etcd requires.
	joinAfter = "until wget -qO- --post-data 'test -e /etc/joined' http://%s/cgi-bin/shell; do sleep 10; done; run-kubeadm join"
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
	kubeconfig string // path of kubeadm's admin.conf
	api        harness.Client
	// acknowledged are the ConfigMaps that the cluster has accepted, as kubectl names them.
	acknowledged []string
}

// userData returns the Secret of a member that runs the script at its first boot.
func userData(index int, script string) string {
	return fmt.Sprintf(userDataSecret, index, kubeadmIPs[index], script)
}

// installKubeadm applies one manifest, in which the Secrets come last, and then only waits.
func installKubeadm(t *testing.T) *kubeadmPlane {
	if !kubeadmSelected {
		t.Skip("needs the kubeadm image: make test-target-guests")
	}
	p := &kubeadmPlane{controlPlane: controlPlane{newCluster(t, gatesOff), "kubeadm"}}
	image := serveAt(t, bridgeIP+":0", http.FileServer(http.Dir(filepath.Join(labState, "kubeadm")))) + "/disk.img"
	var apiServers []string
	for _, ip := range kubeadmIPs {
		apiServers = append(apiServers, ip+":6443")
	}
	targetcluster.StartBalancer(t, os.Getenv("HAPROXY"), kubeadmEndpoint, apiServers)

	start := time.Now()
	p.apply(t, fmt.Sprintf(kubeadmManifest, image, p.bmc)+userData(0, "run-kubeadm init")+
		userData(1, fmt.Sprintf(joinAfter, kubeadmIPs[0]))+userData(2, fmt.Sprintf(joinAfter, kubeadmIPs[1])), kubeadmIPs)
	t.Cleanup(func() { logGuestsIfFailed(t) })
	for i := range kubeadmIPs {
		require.NoError(t, awaitKubeadm(t.Context(), i))
		t.Logf("member %d is in the cluster after %s", i, time.Since(start).Round(time.Second))
		require.Equal(t, []string{"boot system uefi"}, p.member(t, i).bootLog())
	}
	p.logIn(t)
	kubectl(t, "--kubeconfig", p.kubeconfig, "wait", "node/kubeadm-0", "node/kubeadm-1", "node/kubeadm-2", "--for=condition=Ready", "--timeout", timeout.String())
	p.awaitServers(t)
	require.NoError(t, p.wait(t.Context(), t, "jsonpath={.status.healthyMembers}=3"))
	return p
}

// awaitServers waits for each member's etcd and API server. kubeadm returns while the last API server still starts, which
// takes so much CPU time that the others may not answer for seconds.
func (p *kubeadmPlane) awaitServers(t *testing.T) {
	for i, ip := range kubeadmIPs {
		var out string
		err := wait.PollUntilContextTimeout(t.Context(), 5*time.Second, timeout, true, func(ctx context.Context) (bool, error) {
			var err error
			out, err = shell.Output(ctx, "kubectl", "--kubeconfig", p.kubeconfig, "--server", "https://"+ip+":6443",
				"wait", "-n", "kube-system", fmt.Sprintf("pod/etcd-%s-%d", p.name, i), "--for=condition=Ready")
			return err == nil, nil
		})
		require.NoError(t, err, out)
	}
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

// awaitKubeadm waits until the member's user data has made it part of the cluster.
func awaitKubeadm(ctx context.Context, index int) error {
	err := wait.PollUntilContextTimeout(ctx, 5*time.Second, 2*timeout, true, func(ctx context.Context) (bool, error) {
		_, err := runInGuest(ctx, index, "test -e /etc/joined")
		return err == nil, nil
	})
	if err != nil {
		return fmt.Errorf("kubeadm has not finished on member %d: %w", index, err)
	}
	return nil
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
