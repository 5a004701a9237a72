package controlplane

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const readerManifest = "../../manifests/examples/target-reader.yaml"

// newSelfHostedEnv makes the lab its own target cluster: members named like its nodes are its control plane.
func newSelfHostedEnv(t *testing.T) *env {
	e := newEnv(t)
	label := func(value string) {
		for _, name := range hosts {
			e.patch(e.node(name), "metadata: {labels: {node-role.kubernetes.io/control-plane: %s}}", value)
		}
	}
	label("''")
	t.Cleanup(func() {
		label("null")
		e.kubectl("delete", "--namespace=", "--ignore-not-found", "-f", readerManifest).succeeds()
	})
	return e
}

func (e *env) connect(status int, name string, args ...string) string {
	e.Helper()
	return e.run(status, append([]string{"connect", name, "-n", e.namespace, "--target-kubeconfig", e.kubeconfig}, args...)...)
}

func TestConnectStoresOnlyReadOnlyAccess(t *testing.T) {
	e := newSelfHostedEnv(t)
	other := e.createPlane("other", "replicas: 1")
	p := e.createHealthyPlane("cp", "members: [{name: node-1}, {name: node-2}, {name: node-3}]")
	require.Regexp(t, `wrong cluster: its control plane node "node-1" is not a member of .*/other; nothing was changed`, e.connect(1, other.name))
	require.Empty(t, e.kubectl("get", "--namespace=", "--ignore-not-found", "-f", readerManifest).succeeds())
	require.Contains(t, e.connect(1, "absent"), "has no VMs of a control plane named absent")

	foreign := e.create("{apiVersion: v1, kind: Secret, metadata: {name: cp-target}}")
	require.Contains(t, e.connect(1, "cp"), "the Secret cp-target exists and was not created by connect")
	e.remove(foreign)

	closedPort := "--target-server=https://" + harness.FreeAddress(t)
	require.Regexp(t, "target API server is unreachable.*settings were restored", e.connect(1, "cp", closedPort))
	require.Nil(t, p.object().Spec.Health.Target)
	require.Empty(t, get[corev1.Secret](e, "cp-target").Name)

	output := e.connect(0, "cp")
	require.Contains(t, output, "health: {target: {secretName: cp-target}}")
	require.Zero(t, quorum.VerdictOf(e.vm("node-1")).Problem, "a Lease has been seen to change")
	require.NotContains(t, output, "wait for its etcd", "the lab's etcd does not run in pods")
	e.eventually("the condition says what is checked", func() bool {
		return strings.Contains(p.waitCondition(v1alpha1.EtcdVerified, "False", "EtcdNotVerified"), "only its API server and nodes are checked")
	})
	p.patchSpec("health: {target: {interval: 1s}}")
	p.waitHealthy()
	secret := get[corev1.Secret](e, "cp-target")
	reader, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["kubeconfig"])
	require.NoError(t, err)
	require.Empty(t, reader.KeyData)
	require.NotContains(t, output, reader.BearerToken)
	c, err := client.New(reader, client.Options{})
	require.NoError(t, err)
	require.True(t, apierrors.IsForbidden(c.List(e.ctx(), &corev1.SecretList{})))

	generation := p.object().Generation
	e.connect(0, "cp")
	require.Equal(t, secret, get[corev1.Secret](e, "cp-target"), "a second run changes nothing")
	require.Equal(t, generation, p.object().Generation)
	e.connect(1, "cp", closedPort)
	require.Equal(t, secret.Data, get[corev1.Secret](e, "cp-target").Data, "a wrong address does not replace a working one")

	e.kubectl("delete", "--namespace=kube-node-lease", "rolebinding", "quorum-reader").succeeds() // earlier releases created none
	const advice = "connect it again with `kubevirt-redfish connect cp "
	e.eventually("status names the missing permission", func() bool { return strings.Contains(e.run(0, "status"), advice) })
	e.waitEvictable("node-1")
	e.connect(0, "cp")
	require.NotContains(t, e.run(0, "status"), advice)

	e.remove(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "kube-system", Name: "quorum-reader"}})
	e.waitDenied("node-1", "target API server returned 401")
	e.connect(0, "cp")
	e.waitEvictable("node-1")
}

func TestConnectAnnotatesUnmanagedVMs(t *testing.T) {
	e := newSelfHostedEnv(t)
	for _, name := range hosts {
		e.create(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: %s, labels: {vcp-cluster: hand}},
		  spec: {runStrategy: Halted, template: {spec: {domain: {devices: {}, memory: {guest: 1Gi}}}}}}`, name)
	}
	// The administrator's credentials come from a plugin, and the controller's CA from the target cluster.
	file, err := clientcmd.LoadFromFile(e.kubeconfig)
	require.NoError(t, err)
	require.NoError(t, clientcmdapi.FlattenConfig(file))
	current := file.Contexts[file.CurrentContext]
	user := file.AuthInfos[current.AuthInfo]
	credential := fmt.Sprintf(`{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": %q, "clientCertificateData": %q, "clientKeyData": %q}}`,
		user.Token, user.ClientCertificateData, user.ClientKeyData)
	file.AuthInfos[current.AuthInfo] = &clientcmdapi.AuthInfo{Exec: &clientcmdapi.ExecConfig{
		Command: "/bin/cat", Args: []string{harness.File(e, credential)}, APIVersion: "client.authentication.k8s.io/v1", InteractiveMode: clientcmdapi.NeverExecInteractiveMode,
	}}
	file.Clusters[current.Cluster] = &clientcmdapi.Cluster{Server: e.lab.Config.Host, InsecureSkipTLSVerify: true}
	path := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*file, path))

	for _, namespace := range []string{"openshift-etcd", "openshift-etcd-operator"} {
		created := e.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}", namespace)
		t.Cleanup(func() { e.kubectl("delete", "namespace", created.GetName()).succeeds() })
	}

	require.Contains(t, e.connect(0, "hand", "--target-kubeconfig", path), markers.TargetSecret+": hand-target")
	const reader = "--as=system:serviceaccount:kube-system:quorum-reader"
	e.kubectl("auth", "can-i", reader, "--namespace=openshift-etcd", "list", "pods").succeeds()
	e.kubectl("auth", "can-i", reader, "--namespace=openshift-etcd-operator", "get", "leases/openshift-cluster-etcd-operator-lock").succeeds()
	for _, name := range hosts {
		require.Equal(t, "hand-target", e.vm(name).Annotations[markers.TargetSecret])
		require.False(t, quorum.VerdictOf(e.vm(name)).Unknown)
	}
}

// Rancher's proxy serves a cluster below /k8s/clusters/ID, and by default accepts only its own tokens.
func TestConnectThroughRancherAsksForTheClustersOwnKubeconfig(t *testing.T) {
	const path, token = "/k8s/clusters/c-1", "rancher"
	e := newSelfHostedEnv(t)
	p := e.createHealthyPlane("cp", "members: [{name: node-1}, {name: node-2}, {name: node-3}]")
	apiServer, err := url.Parse(e.lab.Config.Host)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(apiServer)
	proxy.Transport, err = rest.TransportFor(e.lab.Config)
	require.NoError(t, err)
	rancher := harness.NewServer(t, http.StripPrefix(path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+token {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		r.Header.Del("Authorization")
		proxy.ServeHTTP(w, r)
	})))
	rancher.StartTLS()
	config := &rest.Config{Host: rancher.URL + path, BearerToken: token}
	config.CAData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: rancher.Certificate().Raw})

	require.Regexp(t, "401.*leads through Rancher, so use the cluster's own", e.connect(1, "cp", "--target-kubeconfig", harness.KubeconfigFile(t, config)))
	require.Nil(t, p.object().Spec.Health.Target)
}
