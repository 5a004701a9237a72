package real

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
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

const (
	kubeadmScripts  = "../lab/real/kubeadm/"
	kubeadmEndpoint = bridgeIP + ":6543"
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
	example    example
	kubeconfig string // path of kubeadm's admin.conf
	api        harness.Client
	// acknowledged are the ConfigMaps that the cluster has accepted, as kubectl names them.
	acknowledged []string
}

// installKubeadm applies the example once. It restarts the last member while that waits for its turn, and otherwise only waits.
func installKubeadm(t *testing.T) *kubeadmPlane {
	if !kubeadmSelected {
		t.Skip("needs the kubeadm image: make test-target-guests")
	}
	p := &kubeadmPlane{controlPlane: controlPlane{newCluster(t, gatesOff), "prod"}}
	image := serveAt(t, bridgeIP+":0", http.FileServer(http.Dir(filepath.Join(labState, "kubeadm")))) + "/disk.img"
	var apiServers []string
	for _, ip := range kubeadmIPs {
		apiServers = append(apiServers, ip+":6443")
	}
	targetcluster.StartBalancer(t, os.Getenv("HAPROXY"), kubeadmEndpoint, apiServers)

	p.example = fillInExample(t, p.cluster, image)
	start := time.Now()
	p.apply(t, p.example.read(t), kubeadmIPs)
	t.Cleanup(func() { logGuestsIfFailed(t) })
	p.restartWaitingMember(t, 2)
	for i := range kubeadmIPs {
		require.NoError(t, p.wait(t.Context(), t, fmt.Sprintf("jsonpath={.status.members[%d].phase}=Healthy", i)))
		t.Logf("member %d is healthy after %s", i, time.Since(start).Round(time.Second))
		requireJoined(t, i)
	}
	for i, want := range [][]string{{"boot system uefi"}, {"boot system uefi"}, {"boot system uefi", "shutdown", "boot system uefi"}} {
		require.Equal(t, want, slices.Compact(p.member(t, i).bootLog()))
	}
	p.logIn(t)
	kubectl(t, "--kubeconfig", p.kubeconfig, "wait", "node/prod-0", "node/prod-1", "node/prod-2", "--for=condition=Ready", "--timeout", timeout.String())
	p.awaitServers(t)
	require.NoError(t, p.wait(t.Context(), t, "jsonpath={.status.healthyMembers}=3"))
	requireThreeVoters(t, 2)
	p.requireNoLeak(t)
	return p
}

// restartWaitingMember also shows that a guest agent alone does not make the member healthy.
func (p *kubeadmPlane) restartWaitingMember(t *testing.T, index int) {
	const isWaiting = "cat /proc/[0-9]*/cmdline | tr '\\0' ' ' | grep -q 'per-boot/[k]ubeadm' && test ! -e /etc/kubernetes/pki"
	_ = await(t, "the member's script", func() error {
		_, err := runInGuest(t.Context(), index, isWaiting)
		return err
	}, func(err error) bool { return err == nil })
	require.NoError(t, p.wait(t.Context(), t, fmt.Sprintf("jsonpath={.status.members[%d].cause}=ProbeFailing", index)))
	require.Equal(t, "Installing", kubectl(t, "-n", p.namespace, "get", "vcp", p.name, "-o", fmt.Sprintf("jsonpath={.status.members[%d].phase}", index)))
	mustRunInGuest(t, index, isWaiting)
	// The server cannot know that a guest which runs from its disk has not joined yet.
	require.NoError(t, execute(t.Context(), t, "kubevirt-redfish", "power", "restart", "vm/"+p.member(t, index).name, "-n", p.namespace,
		"--insecure", "--accept-risk", "QuorumLoss"))
}

// requireJoined requires that kubeadm has finished, and that cloud-init has applied the rest of the user data.
func requireJoined(t *testing.T, index int) {
	require.Regexp(t, "control-plane has initialized successfully|a new control plane instance was created",
		mustRunInGuest(t, index, "cat /var/log/cloud-init-output.log"))
	require.Contains(t, mustRunInGuest(t, index, "cat /home/core/.ssh/authorized_keys"), sshKey)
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
	admin := mustRunInGuest(t, 0, "cat /etc/kubernetes/admin.conf")
	p.kubeconfig = filepath.Join(p.example.dir, "prod.kubeconfig")
	require.NoError(t, os.WriteFile(p.kubeconfig, []byte(admin), 0o600))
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

var guestClient = &http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}

// runInGuest runs a shell script on a member, and returns its output.
func runInGuest(ctx context.Context, index int, script string) (string, error) {
	response, err := harness.Client{URL: "http://" + kubeadmIPs[index], HTTP: guestClient}.Send(ctx, "POST /cgi-bin/shell", harness.Raw(script))
	if err == nil && response.Status != http.StatusOK {
		err = fmt.Errorf("failed to run %q on member %d:\n%s", script, index, response.Text)
	}
	return response.Text, err
}

func mustRunInGuest(t *testing.T, index int, script string) string {
	t.Helper()
	out, err := runInGuest(t.Context(), index, script)
	require.NoError(t, err)
	return out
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
