package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// standIn does what another program's command would do to the members and to the reader's files.
func (r *reader) standIn(t *testing.T, command string) {
	t.Helper()
	switch command {
	case "openshift-install agent create image --dir prod":
		r.createAgentImage(t)
	case "openshift-install agent wait-for install-complete --dir prod":
		for _, name := range guideMembers {
			r.asAdmin(t, name).finishInstall(t, "reboot")
		}
		r.run(t, waitForInstallation) // the serial console log shows it, with the ISO inserted and no target connected
		r.startTarget(t, "prod/auth/kubeconfig")
	case "openshift-install create manifests --dir prod":
		require.Contains(t, r.read(t, "prod/install-config.yaml"), "pullSecret: ")
	case "openshift-install create cluster --dir prod":
		r.createCluster(t)
		r.startTarget(t, "prod/auth/kubeconfig")
	case "oc apply -f prod/secrets.yaml -f prod/clusterinstance.yaml":
		r.applyClusterInstance(t)
	case "oc extract secret/prod-admin-kubeconfig -n prod --keys=kubeconfig --to=prod/auth":
		r.startTarget(t, "prod/auth/kubeconfig")
	case "oc adm node-image create --dir workers --kubeconfig prod/auth/kubeconfig":
		require.Regexp(t, `(?s)hostname: "worker-0".*"192.0.2.30"`, r.read(t, "workers/nodes-config.yaml"))
	default:
		require.Regexp(t, `^oc (create|patch|rollout|wait) `, command, "the test has no stand-in for this command")
	}
}

func (r *reader) read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(r.Dir, name))
	require.NoError(t, err)
	return string(text)
}

func (r *reader) write(t *testing.T, name, text string) {
	t.Helper()
	path := filepath.Join(r.Dir, name)
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
}

// rotatePassword follows the link that precedes snippets --secrets-only.
func (r *reader) rotatePassword(t *testing.T) {
	t.Helper()
	before := readSecret(t, guideNamespace, "prod-0-bmc")["password"]
	_, rotation, _ := splitAtSection(t, "../guides/rotate-credentials.md", "A member's BMC login")
	r.run(t, codeBlocks(rotation, "sh")[0])
	require.NotEqual(t, before, readSecret(t, guideNamespace, "prod-0-bmc")["password"])
}

// checkApplied checks what a command has piped to oc.
func (r *reader) checkApplied(t *testing.T, command string) {
	t.Helper()
	if !strings.Contains(command, "--secrets-only") {
		require.Regexp(t, `kind: BareMetalHost\nmetadata:\n  name: "prod-0"\n  namespace: "openshift-machine-api"`, r.read(t, appliedFile))
		return
	}
	secrets := r.readSecrets(t, appliedFile)
	require.Len(t, secrets, len(guideMembers))
	login := secrets[types.NamespacedName{Namespace: "openshift-machine-api", Name: "prod-0-bmc-secret"}]
	bmcAccess{Address: guideBMCAddress("prod-0"), Username: login["username"], Password: login["password"]}.connect(t)
}

// readSecrets requires a file to have nothing else.
func (r *reader) readSecrets(t *testing.T, name string) map[types.NamespacedName]map[string]string {
	t.Helper()
	secrets := map[types.NamespacedName]map[string]string{}
	for document := range strings.SplitSeq(r.read(t, name), "\n---\n") {
		var secret corev1.Secret
		require.NoError(t, yaml.UnmarshalStrict([]byte(document), &secret))
		secrets[types.NamespacedName{Namespace: secret.Namespace, Name: secret.Name}] = secret.StringData
	}
	return secrets
}

// bmcAccess is what an Ironic knows about a host.
type bmcAccess struct {
	Address, Username, Password string
	// ca is empty if it does not verify the server.
	ca string
}

// connect waits until the BMC accepts the login.
func (a bmcAccess) connect(t *testing.T) *testVM {
	t.Helper()
	name, found := strings.CutPrefix(a.Address, guideBMCAddress(""))
	require.True(t, found, a.Address)
	config := &tls.Config{RootCAs: x509.NewCertPool(), InsecureSkipVerify: a.ca == ""}
	config.RootCAs.AppendCertsFromPEM([]byte(a.ca))
	client := &http.Client{Transport: loginTransport{a.Username, a.Password, &http.Transport{TLSClientConfig: config}}}
	vm := &testVM{Product: &Product{URL: "https://" + guideHost, http: client}, namespace: guideNamespace, name: name, virt: lab.virt, kube: lab.kube}
	vm.waitVisible(t)
	return vm
}

func guideBMCAddress(name string) string {
	return "redfish-virtualmedia+https://" + guideHost + "/redfish/v1/Systems/" + guideNamespace + "." + name
}

func (r *reader) asAdmin(t *testing.T, name string) *testVM {
	t.Helper()
	password := readSecret(t, markers.Product, "kubevirt-redfish-admin")["password"]
	certificate := readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"]
	return bmcAccess{guideBMCAddress(name), "admin", password, certificate}.connect(t)
}

// register connects to a member, and gives its ISO a guest agent, as RHCOS has. The administrator waits for the server
// to load the member's credentials, because failed logins with those would lock them out.
func (r *reader) register(t *testing.T, a bmcAccess) *testVM {
	t.Helper()
	r.asAdmin(t, strings.TrimPrefix(a.Address, guideBMCAddress("")))
	vm := a.connect(t)
	kubectl(t, "patch", "vm", vm.name, "-n", guideNamespace, "--type=merge", "-p", "spec: {template: {metadata: {annotations: {"+guest.KeyAgent+": always}}}}")
	return vm
}

// installConfigHosts returns the BMCs in install-config.yaml, and its CA.
func (r *reader) installConfigHosts(t *testing.T) (hosts []bmcAccess, ca string) {
	t.Helper()
	var config struct {
		Platform struct {
			Baremetal struct {
				BMCVerifyCA string
				Hosts       []struct{ BMC bmcAccess }
			}
		}
	}
	require.NoError(t, yaml.Unmarshal([]byte(r.read(t, "prod/install-config.yaml")), &config))
	for _, host := range config.Platform.Baremetal.Hosts {
		hosts = append(hosts, host.BMC)
	}
	require.Len(t, hosts, len(guideMembers))
	return hosts, config.Platform.Baremetal.BMCVerifyCA
}

// installerImage writes the disk and then waits.
var installerImage = harness.GuestImage("installer after=1s then=stay").Unshared()

// createAgentImage also registers the hosts as the new cluster's Ironic will, which gets only the manifests.
func (r *reader) createAgentImage(t *testing.T) {
	t.Helper()
	var manifest corev1.ConfigMap
	require.NoError(t, yaml.UnmarshalStrict([]byte(r.read(t, "prod/openshift/bmc-verify-ca.yaml")), &manifest))
	hosts, _ := r.installConfigHosts(t)
	for _, host := range hosts {
		host.ca = manifest.Data["verify_ca.crt"]
		require.NotEmpty(t, host.ca)
		r.register(t, host)
	}
}

// serveGuideImages serves every ISO of http://images.example.com.
func serveGuideImages(t *testing.T) {
	t.Helper()
	images := harness.NewServer(t, installerImage)
	require.NoError(t, images.Listener.Close())
	images.Listener = listen(t, "127.0.0.1:80")
	images.Start()
}

// bootWithIronic starts the hosts from an ISO on a self-signed server.
func (r *reader) bootWithIronic(t *testing.T, hosts []bmcAccess) (vms []*testVM) {
	t.Helper()
	ironic := serveSelfSigned(t, installerImage)
	for _, host := range hosts {
		vm := r.register(t, host)
		response := vm.insert(t, vm.id(), ironic.URL+"/redfish/boot.iso")
		require.Less(t, response.Status, http.StatusMultipleChoices, response.Text)
		vm.setOverride(t, "Once", "Cd")
		vm.reset(t, "On")
		vms = append(vms, vm)
	}
	return vms
}

// createCluster ends each deployment as Ironic does with an agent that cannot power off.
func (r *reader) createCluster(t *testing.T) {
	t.Helper()
	hosts, ca := r.installConfigHosts(t)
	require.NotEmpty(t, ca)
	for i := range hosts {
		hosts[i].ca = ca
	}
	for _, vm := range r.bootWithIronic(t, hosts) {
		vm.waitInstalled(t)
		vm.setOverride(t, "Continuous", "Hdd")
		vm.reset(t, "ForceOff")
		vm.WaitPower(t, Admin, vm.id(), "Off")
		vm.reset(t, "On")
	}
}

// applyClusterInstance finds the Secrets where the hub's default templates do. The discovery ISO reboots by itself.
func (r *reader) applyClusterInstance(t *testing.T) {
	t.Helper()
	secrets := r.readSecrets(t, "prod/secrets.yaml")
	var instance struct {
		Spec struct {
			ClusterName   string
			PullSecretRef struct{ Name string }
			Nodes         []struct {
				BMCAddress         string
				BMCCredentialsName struct{ Name string }
			}
		}
	}
	require.NoError(t, yaml.Unmarshal([]byte(r.read(t, "prod/clusterinstance.yaml")), &instance))
	require.Contains(t, secrets, types.NamespacedName{Namespace: instance.Spec.ClusterName, Name: instance.Spec.PullSecretRef.Name})
	var hosts []bmcAccess
	for _, node := range instance.Spec.Nodes {
		login := secrets[types.NamespacedName{Namespace: instance.Spec.ClusterName, Name: node.BMCCredentialsName.Name}]
		hosts = append(hosts, bmcAccess{Address: node.BMCAddress, Username: login["username"], Password: login["password"]})
	}
	for _, vm := range r.bootWithIronic(t, hosts) {
		vm.finishInstall(t, "reboot")
	}
}

// startTarget makes the lab the target cluster too. Each member joins it as a node once it runs from its disk.
func (r *reader) startTarget(t *testing.T, kubeconfig string) {
	t.Helper()
	for _, name := range guideMembers {
		member := r.asAdmin(t, name)
		harness.Eventually(t, func() bool { return strings.HasSuffix(member.bootHistory(t), ":root") }, name+" boots from its disk")
		lab.cluster.JoinTargetNode(t, name, member.system(t)["UUID"].(string))
	}
	r.write(t, kubeconfig, kubectl(t, "config", "view", "--flatten"))
}
