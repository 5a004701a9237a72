package clients

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// pool is a lab with a server, and an Ironic that knows the hosts that snippets has written to dir.
type pool struct {
	replica
	lab       *harness.Lab
	ironic    *ironic
	kind, dir string
	// registered has the objects of the last run of snippets, by kind and name.
	registered map[string]document
}

func startPool(t *testing.T, server harness.Program, gates, kind string) *pool {
	t.Helper()
	p := &pool{ironic: startIronic(t), kind: kind, dir: t.TempDir()}
	var err error
	p.lab, err = harness.StartLab("--gates", gates)
	require.NoError(t, err)
	const crds = "../e2e/testdata/guide-crds.yaml"
	p.lab.Kubectl(t, "apply", "-f", crds)
	p.lab.WaitForCRDs(t, "-f", crds)
	p.lab.Kubectl(t, "create", "namespace", namespace)
	p.lab.Kubectl(t, "apply", "-n", namespace, "-f", harness.File(t,
		"{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: machines}, spec: {config: '{}'}}"))
	p.replica = serveCluster(t, server, p.lab.Kubeconfig)
	return p
}

// upgrade replaces the server with this build, at the address that Ironic knows.
func (p *pool) upgrade(t *testing.T) {
	t.Helper()
	require.Zero(t, p.Terminate(t))
	args := append([]string{"serve"}, serveFlags(t, p.lab.Kubeconfig)...)
	p.replica = asAdministrator(harness.Product(t).Listen(t, p.address(), nil, args...))
	p.WaitReady(t)
}

// create applies VMs, and the Secrets that they name.
func (p *pool) create(t *testing.T, manifest string) {
	t.Helper()
	names := p.lab.Kubectl(t, "create", "-n", namespace, "-f", harness.File(t, manifest), "-o", "jsonpath={.metadata.name} ")
	for name := range strings.FieldsSeq(names) {
		p.lab.Kubectl(t, "create", "secret", "generic", name+"-bmc", "-n", namespace, "--type", markers.Credentials,
			"--from-literal=username="+name, "--from-literal=password="+harness.Isolated(t).Run(t, string(harness.Product(t)), "generate-password"))
		p.lab.Kubectl(t, "label", "secret", name+"-bmc", "-n", namespace, markers.Credentials+"=true")
	}
}

// register runs snippets, requires that it has changed no object, and prepares the hosts that it has added.
func (p *pool) register(t *testing.T) (added []*worker) {
	t.Helper()
	p.lab.Shell(t).Run(t, string(harness.Product(t)), "snippets", p.kind, "-n", namespace, "-l", "role=worker", "--bmc-url", p.URL, "--insecure", "--dir", p.dir)
	objects := map[string]document{}
	var hosts []document
	text := readFile(t, filepath.Join(p.dir, "baremetalhosts.yaml")) + "---\n" + readFile(t, filepath.Join(p.dir, "secrets.yaml"))
	for part := range strings.SplitSeq(text, "\n---\n") {
		var d document
		require.NoError(t, yaml.Unmarshal([]byte(part), &d.value))
		kind, _ := d.at("kind").(string)
		name, _ := d.at("metadata", "name").(string)
		objects[kind+"/"+name] = d
		if _, isRegistered := p.registered[kind+"/"+name]; kind == "BareMetalHost" && !isRegistered {
			hosts = append(hosts, d)
		}
	}
	for key, before := range p.registered {
		require.Equal(t, before, objects[key])
	}
	p.registered = objects
	for _, host := range hosts {
		w := p.enroll(t, host)
		w.prepare(t)
		added = append(added, w)
	}
	return added
}

// enroll creates the node and the port for a BareMetalHost. Like Metal3's, this Ironic keeps the agent running between steps.
func (p *pool) enroll(t *testing.T, host document) *worker {
	t.Helper()
	address, err := bmc.ParseAddress(host.at("spec", "bmc", "address").(string))
	require.NoError(t, err)
	login := p.registered["Secret/"+host.at("spec", "bmc", "credentialsName").(string)]
	user, secret := login.at("stringData", "username").(string), login.at("stringData", "password").(string)
	harness.Eventually(t, func() bool {
		return p.As(user, secret).Try(t, "GET "+address.Path(), nil).Body["Id"] == address.SystemID
	}, "the login of %s", user)

	require.Equal(t, "UEFI", host.at("spec", "bootMode"))
	m := &machine{
		replica: p.replica, name: host.at("metadata", "name").(string),
		kube: kubernetes.NewForConfigOrDie(p.lab.Config), virt: kubevirtclient.NewForConfigOrDie(p.lab.Config),
	}
	n := p.ironic.create(t, m, object{
		"driver": "redfish", "deploy_interface": "custom-agent",
		"automated_clean": host.at("spec", "automatedCleaningMode") != "disabled",
		"properties":      object{"capabilities": "boot_mode:uefi"},
		"driver_info": object{
			"redfish_address": address.Service, "redfish_system_id": address.Path(), "redfish_username": user, "redfish_password": secret,
			"redfish_verify_ca": host.at("spec", "bmc", "disableCertificateVerification") == false,
			"deploy_iso":        serveISO(t, "live"), "fast_track": true,
		},
	})
	p.ironic.call(t, "POST /ports", object{"node_uuid": n.uuid, "address": host.at("spec", "bootMACAddress")})
	return &worker{agent: n.startAgent(t)}
}
