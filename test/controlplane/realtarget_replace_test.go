package controlplane

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

// joinToken is the ID of the bootstrap token in the members' user data.
const joinToken = "abc123"

// kubeadmPlane is the control plane cp, whose members' guests are the members of a real target cluster.
type kubeadmPlane struct {
	plane
	cluster *targetcluster.Cluster
	// writes sees what the commands change through the two kubeconfigs, which lead to the hosting and the target cluster.
	writes                              *writeInterceptor
	hostingKubeconfig, targetKubeconfig string
}

// startKubeadmPlane gives the members one kubelet of each kind, because they join in a different order.
func startKubeadmPlane(p plane, programs targetcluster.Programs, writes *writeInterceptor) kubeadmPlane {
	p.Helper()
	var nodes []targetcluster.Node
	for _, name := range []string{"cp-0", "cp-1", "cp-2"} {
		uuid := p.vm(name).Spec.Template.Spec.Domain.Firmware.UUID
		nodes = append(nodes, targetcluster.Node{Name: name, SystemUUID: string(uuid), UsesBalancer: name == "cp-1"})
	}
	k := kubeadmPlane{plane: p, cluster: targetcluster.Start(p, programs, nodes...), writes: writes}
	k.cluster.InterceptExec(writes.interceptExec)
	k.hostingKubeconfig = writes.proxyKubeconfig(p, p.kubeconfig)
	k.targetKubeconfig = writes.proxyKubeconfig(p, k.cluster.Kubeconfig)
	return k
}

// startImagePlane has members that join through user data. It is not connected, so the controller knows nothing of etcd.
func startImagePlane(t *testing.T) kubeadmPlane {
	t.Helper()
	programs := targetPrograms(t)
	e := newEnv(t)
	e.create(`{apiVersion: v1, kind: Secret, metadata: {name: join}, stringData: {userdata:
	  "#cloud-config\nruncmd:\n- kubeadm join 192.0.2.10:6443 --control-plane --token %s.0123456789abcdef\n"}}`, joinToken)
	p := e.createPlane("cp", startedMembers, fromImage(harness.ServeImage(t, "os")), "userData: {secretNames: [join]}")
	p.waitHealthy()
	k := startKubeadmPlane(p, programs, &writeInterceptor{})
	k.setToken(joinToken, time.Hour)
	k.cluster.API().Must(t, "POST "+targetSecrets, harness.Raw(`{"metadata": {"name": "kubeadm-certs"}}`))
	return k
}

const targetSecrets = "/api/v1/namespaces/kube-system/secrets"

func (k kubeadmPlane) setToken(id string, lifetime time.Duration) {
	k.Helper()
	const secret = `{"metadata": {"name": "bootstrap-token-%s"}, "type": "bootstrap.kubernetes.io/token", "stringData": {
	  "token-id": %[1]q, "token-secret": "0123456789abcdef", "usage-bootstrap-authentication": "true", "expiration": %q}}`
	expiration := time.Now().Add(lifetime).UTC().Format(time.RFC3339)
	k.cluster.API().Do(k, "DELETE "+targetSecrets+"/bootstrap-token-"+id, nil)
	k.cluster.API().Must(k, "POST "+targetSecrets, harness.Raw(fmt.Sprintf(secret, id, expiration)))
}

// startReplace starts the command. The last of two equal flags counts.
func (k kubeadmPlane) startReplace(args ...string) *harness.Process {
	k.Helper()
	args = append([]string{"replace", "-n", k.namespace, "--target-kubeconfig", k.targetKubeconfig, "--yes"}, args...)
	return harness.Product(k).Start(k, []string{"KUBECONFIG=" + k.hostingKubeconfig, promptExit}, args...)
}

func TestRealTargetReplaceOfADeadAndAHealthyMemberIsKilledAtEachStep(t *testing.T) {
	programs := targetPrograms(t)
	e := newEnv(t)
	writes := &writeInterceptor{}
	b := e.startBMC()
	p := e.createPlane("cp", `{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '`+writes.proxyBMC(t, b.URL)+`'},
	  rootDisk: {size: 10Gi, storageClassName: lab-local}, dataDisks: [{name: etcd, size: 1Gi, storageClassName: lab-local}]}`, toleratesSpare)
	for i := range 3 {
		b.mustRequest(p.waitPhase(i, v1alpha1.MemberOff).Name, "GET", "")
	}
	iso := e.iso()
	e.run(0, "boot", "cp", "-n", e.namespace, "--iso", iso, "--insecure")
	p.waitHealthy()
	k := startKubeadmPlane(p, programs, writes)
	e.connect(0, "cp", "--target-kubeconfig", k.cluster.Kubeconfig)
	p.waitCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")
	p.waitHealthy()

	r := k.expectReplacement("cp-1", "cp-0")
	dead := p.host(1)
	e.patch(e.node(dead), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	r.members[0].powerOff()
	p.waitPhase(1, v1alpha1.MemberLost)
	e.kubectl("taint", "node", dead, corev1.TaintNodeOutOfService+"=nodeshutdown:NoExecute").succeeds()
	t.Cleanup(func() { e.kubectl("taint", "node", dead, corev1.TaintNodeOutOfService+"-").succeeds() })

	args := []string{"cp-0", "cp-1", "--iso", iso, "--insecure"}
	require.Regexp(t, "replaced and healthy|already replaced", r.runWithKills(args...).Text(), "it may be killed after its last write")
	r.requireFinished()
	for _, name := range []string{"cp-0", "cp-1"} {
		require.Contains(t, b.mustRequest(name, "GET /VirtualMedia/Cd", ""), `"Inserted":false`)
	}
	k.requireRefusal("already replaced", args...)
}

// Only the command itself can notice here that a new member does not vote yet.
func TestRealTargetReplaceWithAgainIsKilledAtEachStep(t *testing.T) {
	k := startImagePlane(t)
	r := k.expectReplacement("cp-0", "cp-1")
	r.sparesLastWrite = true // after that, --again asks for another replacement
	r.runWithKills("cp-0", "cp-1", "--again").Finish(t, 0)
	r.requireFinished()
	k.requireRefusal("already replaced", "cp-0", "cp-1")
}

// replaceRefusals each run a command that must be refused. They leave the clusters so that restarting the processes repairs them.
var replaceRefusals = []struct {
	name string
	run  func(kubeadmPlane, targetcluster.Programs)
}{
	{"another cluster with the same names", func(k kubeadmPlane, programs targetcluster.Programs) {
		var nodes []targetcluster.Node
		for i, m := range k.cluster.Members {
			nodes = append(nodes, targetcluster.Node{Name: m.Name, SystemUUID: fmt.Sprint("00000000-0000-4000-8000-00000000000", i)})
		}
		k.cluster = targetcluster.Start(k, programs, nodes...)
		k.cluster.InterceptExec(k.writes.interceptExec)
		k.targetKubeconfig = k.writes.proxyKubeconfig(k, k.cluster.Kubeconfig)
		k.requireRefusal("is not for the cluster of", "cp-0")
	}},
	{"the server is the member itself", func(k kubeadmPlane, _ targetcluster.Programs) {
		k.requireRefusal("127.0.0.3, is this member", "cp-0", "cp-1", "--target-kubeconfig", k.cluster.Members[1].Kubeconfig())
	}},
	{"the token has expired", func(k kubeadmPlane, _ targetcluster.Programs) {
		k.setToken(joinToken, -time.Minute)
		defer k.setToken(joinToken, time.Hour)
		k.requireRefusal("kubeadm token create", "cp-0")
		k.setToken("other1", time.Hour) // the user data does not have it
		k.requireRefusal("kubeadm token create", "cp-0")
	}},
	{"etcd does not run in kubeadm's pods", func(k kubeadmPlane, _ targetcluster.Programs) {
		for _, m := range k.cluster.Members {
			m.DeleteEtcdPod(k)
			defer m.CreateEtcdPod(k)
		}
		k.requireRefusal("--left-etcd", "cp-0")
	}},
	{"another voter has stopped", func(k kubeadmPlane, _ targetcluster.Programs) {
		k.cluster.Members[1].Etcd.Kill()
		k.requireRefusalBeside(k.cluster.Members[1])
	}},
	{"another voter hangs", func(k kubeadmPlane, _ targetcluster.Programs) {
		m := k.cluster.Members[1]
		require.NoError(k, m.Etcd.Signal(syscall.SIGSTOP))
		defer func() { _ = m.Etcd.Signal(syscall.SIGCONT) }()
		k.requireRefusalBeside(m)
	}},
}

func TestRealTargetReplaceRefusesBeforeItChangesAnything(t *testing.T) {
	sound := startImagePlane(t)
	for _, refusal := range replaceRefusals {
		t.Run(refusal.name, func(t *testing.T) {
			k := sound
			k.env = k.forSubtest(t)
			defer k.cluster.Repair(t)
			k.requireDryRunPasses()
			refusal.run(k, targetPrograms(t))
		})
	}
}

// requireDryRunPasses shows that the fault that follows is the only reason for a refusal.
func (k kubeadmPlane) requireDryRunPasses() {
	k.Helper()
	k.requireNoChange(func() {
		plan := k.startReplace("cp-0", "--dry-run").Finish(k, 0)
		require.Contains(k, plan, k.partsOf("cp-0")[etcdMember])
		require.Contains(k, plan, "Node cp-0")
	})
}

// requireRefusal requires the command and its dry run to fail with the same message, which contains the text.
func (k kubeadmPlane) requireRefusal(text string, args ...string) {
	k.Helper()
	k.requireNoChange(func() {
		dryRun := k.startReplace(append([]string{"--dry-run"}, args...)...)
		dryRun.Finish(k, 1)
		run := k.startReplace(args...)
		run.Finish(k, 1)
		k.Log(run.Log)
		require.Contains(k, dryRun.Log.String(), text)
		require.Contains(k, run.Log.String(), dryRun.Log.String()) // it also names the cluster that it would change
	})
}

// requireRefusalBeside is called right after a fault of the member's etcd. It lets the cluster settle, so that both runs see the same.
func (k kubeadmPlane) requireRefusalBeside(failed *targetcluster.Member) {
	k.Helper()
	failed.APIServer.Kill() // the balancer would take a while to drop it
	for _, m := range failed.Others() {
		k.eventually(m.Name+" accepts writes", func() bool { return m.AcceptsWrites(k) })
	}
	k.requireRefusal("("+failed.Name+") is unhealthy", "cp-0")
}

func (k kubeadmPlane) requireNoChange(commands func()) {
	k.Helper()
	state := func() (all []parts) {
		for _, m := range k.cluster.Members {
			all = append(all, k.partsOf(m.Name))
		}
		return all
	}
	before, written := state(), k.writes.log.String()
	commands()
	require.Equal(k, written, k.writes.log.String())
	require.Equal(k, before, state())
	require.NotContains(k, k.object().Annotations, markers.Replacing)
}
