package snippets

import (
	"crypto/x509"
	"encoding/pem"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiresource "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// variant changes a control plane that installs: three members of the default size, with cluster-managed VIPs.
type variant struct {
	// spec is merged into the control plane's.
	spec string
	// worker, if set, changes an added worker of the minimum size.
	worker    func(*fixture, handMade)
	namespace string
}

const installable = `
cpu: 8
memory: 16Gi
rootDisk: {size: 120Gi}
cluster: {machineNetworks: [192.0.2.0/24], apiVIPs: [192.0.2.5], ingressVIPs: [192.0.2.6]}`

func (v variant) fixture(t *testing.T) *fixture {
	t.Helper()
	d := newFixture(t, func(plane *v1alpha1.VirtualizedControlPlane) {
		require.NoError(t, yaml.UnmarshalStrict([]byte(installable), &plane.Spec))
		require.NoError(t, yaml.UnmarshalStrict([]byte(v.spec), &plane.Spec))
	})
	if v.worker != nil {
		w := d.addWorker()
		domain(t, "{cpu: {sockets: 2}, resources: {requests: {memory: 8Gi}}}")(d, w)
		v.worker(d, w)
	}
	return d
}

func asItIs(*fixture, handMade) {}

// domain merges YAML into a worker's domain.
func domain(t *testing.T, text string) func(*fixture, handMade) {
	return func(_ *fixture, w handMade) {
		require.NoError(t, yaml.UnmarshalStrict([]byte(text), &w.Spec.Template.Spec.Domain))
	}
}

// claim adds a worker's root claim.
func claim(size string, mode corev1.PersistentVolumeMode) func(*fixture, handMade) {
	return func(d *fixture, w handMade) {
		requests := corev1.ResourceList{corev1.ResourceStorage: apiresource.MustParse(size)}
		d.Others = append(d.Others, &corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "system", Labels: map[string]string{"kubevirt.io/created-by": string(w.UID)}},
			Spec:       corev1.PersistentVolumeClaimSpec{VolumeMode: &mode, Resources: corev1.VolumeResourceRequirements{Requests: requests}},
		})
	}
}

// refusals maps what an installer refuses to the kinds that warn about it, and to a part of that warning. The other
// kinds must be silent.
type refusals map[string]struct {
	variant
	kinds, want string
}

func (cases refusals) run(t *testing.T) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			d := c.fixture(t)
			for _, kind := range Kinds() {
				var warnings []string
				d.snippet(t, Options{Kind: kind, Insecure: true, TargetNamespace: c.namespace, Warn: func(text string) { warnings = append(warnings, text) }})
				if !slices.Contains(strings.Fields(c.kinds), string(kind)) {
					require.Empty(t, warnings, kind)
					continue
				}
				require.Len(t, warnings, 1, kind)
				require.Contains(t, warnings[0], c.want, kind)
			}
		})
	}
}

func TestSnippetsWarnAboutTopologiesThatTheInstallerRefuses(t *testing.T) {
	refusals{
		"three members":             {},
		"a single member":           {variant: variant{spec: "replicas: 1"}},
		"workers":                   {variant: variant{worker: asItIs}},
		"the cluster's namespace":   {variant: variant{namespace: "east"}},
		"another namespace":         {variant{namespace: "hosts"}, "ztp", "namespace east"},
		"single member and workers": {variant{spec: "replicas: 1", worker: asItIs}, "abi ztp", "without --selector"},
		"mixed architectures":       {variant{spec: "architecture: arm64", worker: asItIs}, "abi ipi ztp", "another architecture than the members"},
		"three s390x members":       {variant{spec: "{architecture: s390x, firmware: BIOS}"}, "abi ztp", "s390x"},
		"a single s390x member":     {variant{spec: "{architecture: s390x, firmware: BIOS, replicas: 1}"}, "ztp", "s390x"},
	}.run(t)
}

func TestSnippetsWarnAboutNetworksThatTheInstallerRefuses(t *testing.T) {
	cluster := func(fields ...string) variant { return variant{spec: "cluster: {" + strings.Join(fields, ", ") + "}"} }
	const (
		dual      = "machineNetworks: [192.0.2.0/24, '2001:db8::/64']"
		api       = "apiVIPs: [192.0.2.5, '2001:db8::5']"
		ingress   = "ingressVIPs: [192.0.2.6, '2001:db8::6']"
		hosts     = "{name: prod-0, addresses: [192.0.2.20]}, {name: prod-1, addresses: [192.0.2.21]}, {name: prod-2, addresses: [192.0.2.22]}"
		openShift = "abi ipi ztp"
	)
	refusals{
		"dual stack":               {variant: cluster(dual, api, ingress)},
		"dual stack with one VIP":  {variant: cluster(dual)},
		"IPv6 first":               {variant: cluster("machineNetworks: ['2001:db8::/64', 192.0.2.0/24], apiVIPs: ['2001:db8::5'], ingressVIPs: ['2001:db8::6']")},
		"VIPs in another order":    {cluster(dual, api, "ingressVIPs: ['2001:db8::6', 192.0.2.6]"), openShift, "ingressVIPs must begin with an ipv4 address"},
		"only the second family":   {cluster(dual, "apiVIPs: ['2001:db8::5']"), openShift, "apiVIPs must begin with an ipv4 address"},
		"two VIPs of one family":   {cluster(dual, ingress, "apiVIPs: [192.0.2.5, 192.0.2.7]"), openShift, "apiVIPs has two ipv4 addresses"},
		"more API VIPs":            {cluster(dual, api), "abi ztp", "as many apiVIPs as ingressVIPs"},
		"one address for both":     {cluster("ingressVIPs: [192.0.2.5]"), openShift, "192.0.2.5 is listed twice"},
		"one load balancer":        {cluster("ingressVIPs: [192.0.2.5], loadBalancer: UserManaged"), "ztp", "change the cluster template"},
		"broadcast address":        {cluster("apiVIPs: [192.0.2.255]"), "abi ztp", "broadcast address"},
		"a single member's VIPs":   {variant{spec: "{replicas: 1, cluster: {ingressVIPs: [192.0.2.5]}}"}, "ipi", "listed twice"},
		"the gateway":              {cluster("staticAddresses: {gateways: [192.0.2.5], nameservers: [192.0.2.53], hosts: [" + hosts + "]}"), openShift, "address of a gateway"},
		"16 addresses":             {variant: cluster("machineNetworks: [192.0.2.0/28]")},
		"8 addresses":              {cluster("machineNetworks: [192.0.2.0/29]"), "abi ztp", "at least 16 addresses"},
		"OVN's join subnet":        {cluster("machineNetworks: [100.64.3.0/24], apiVIPs: null, ingressVIPs: null"), openShift, "100.64.0.0/16"},
		"OVN's transit subnet":     {cluster("machineNetworks: ['fd97::/64'], apiVIPs: null, ingressVIPs: null"), openShift, "OVN-Kubernetes"},
		"dual stack, user-managed": {cluster(dual, "loadBalancer: UserManaged"), "abi ztp", "rejects a user-managed load balancer"},
	}.run(t)
}

func TestSnippetsWarnAboutHostsBelowTheMinimumSize(t *testing.T) {
	const openShift = "abi ipi ztp hosted"
	refusals{
		"smallest members":     {variant: variant{spec: "{cpu: 4, rootDisk: {size: 100G}}"}},
		"small members":        {variant{spec: "{cpu: 2, memory: 8Gi, rootDisk: {size: 40Gi}}"}, openShift, "prod-0, prod-1, prod-2: OpenShift needs 4 CPUs, 16Gi of memory, a root disk of 100G"},
		"decimal memory":       {variant{spec: "memory: 16G"}, openShift, "needs 16Gi of memory;"},
		"93Gi is below 100G":   {variant{spec: "rootDisk: {size: 93Gi}"}, openShift, "needs a root disk of 100G"},
		"small single member":  {variant{spec: "{replicas: 1, cpu: 4}"}, openShift, "prod-0: OpenShift needs 8 CPUs (4 from release 4.22)"},
		"small worker":         {variant{worker: domain(t, "{cpu: {sockets: 1}, memory: {guest: 2Gi}}")}, openShift, "worker-0: OpenShift needs 2 CPUs, 8Gi of memory;"},
		"CPUs from the limit":  {variant: variant{worker: domain(t, "{cpu: null, resources: {limits: {cpu: 2}}}")}},
		"block volume":         {variant: variant{worker: claim("100G", corev1.PersistentVolumeBlock)}},
		"file system overhead": {variant{worker: claim("100G", corev1.PersistentVolumeFilesystem)}, openShift, "a root disk of 100G"},
		"overhead added":       {variant: variant{worker: claim("106G", corev1.PersistentVolumeFilesystem)}},
		"claim not created yet": {variant{worker: func(_ *fixture, w handMade) {
			w.devices.Disks = w.devices.Disks[2:]
			require.NoError(t, yaml.UnmarshalStrict([]byte("{storage: {resources: {requests: {storage: 30Gi}}}}"), &w.Spec.DataVolumeTemplates[1].Spec))
		}}, openShift, "a root disk of 100G"},
		"instance type": {variant: variant{worker: func(d *fixture, w handMade) {
			domain(t, "{cpu: null, resources: {requests: null}}")(d, w)
			w.Spec.Instancetype = &kubevirtv1.InstancetypeMatcher{Name: "large"}
		}}},
	}.run(t)
}

func TestSnippetsWarnAboutAWorkerThatLosesItsBootEntries(t *testing.T) {
	const all = "abi ipi ztp baremetalhost capm3 hosted"
	refusals{
		"UEFI":        {variant{worker: domain(t, "firmware: {bootloader: {efi: {secureBoot: false}}}")}, all, "worker-0: EFI boot entries are lost"},
		"Secure Boot": {variant{worker: domain(t, "firmware: {bootloader: {efi: {persistent: false}}}")}, all, "efi.persistent"},
		"persistent":  {variant: variant{worker: domain(t, "firmware: {bootloader: {efi: {persistent: true}}}")}},
		"BIOS":        {variant: variant{worker: domain(t, "firmware: {bootloader: {bios: {}}}")}},
	}.run(t)
}

func TestZTPWorkersDoNotInheritAnotherArchitecture(t *testing.T) {
	d := variant{spec: "architecture: arm64", worker: asItIs}.fixture(t)
	require.Contains(t, field(t, d.snippet(t, Options{Kind: "ztp"}), "spec.nodes"), "cpuArchitecture: x86_64")
}

func TestTheBMCsCAReachesTheInstalledCluster(t *testing.T) {
	d := production(t)
	cas := []*x509.Certificate{{Raw: []byte("certificate")}}
	encoded := strings.Split(string(pem.EncodeToMemory(&pem.Block{Bytes: cas[0].Raw})), "\n")[1]

	ipi := d.snippet(t, Options{Kind: "ipi", CAs: cas})
	require.Contains(t, field(t, ipi, "platform.baremetal.bmcVerifyCA"), encoded)
	require.NotContains(t, ipi, "ConfigMap", "the installer creates it")

	abi := d.snippet(t, Options{Kind: "abi", CAs: cas})
	require.NotContains(t, abi, "bmcVerifyCA", "the Agent-based Installer drops it")
	_, manifest, found := strings.Cut(abi, "\n---\n# openshift/bmc-verify-ca.yaml")
	require.True(t, found)
	manifest = "#" + manifest
	require.Equal(t, "name: bmc-verify-ca\nnamespace: openshift-machine-api", field(t, manifest, "metadata"))
	require.Regexp(t, `(?s)^verify_ca.crt: .*`+encoded, field(t, manifest, "data"))

	d.Plane.Spec.Replicas = 1
	require.NotContains(t, d.snippet(t, Options{Kind: "abi", CAs: cas}), "ConfigMap", "the platform none has no Ironic")
}

func TestInstallerProvisionedSnippetNamesItsPrerequisites(t *testing.T) {
	static := production(t).snippet(t, Options{Kind: "ipi"})
	require.Contains(t, static, `insecure_hosts: ["192.0.2.0/24"]`)
	require.Empty(t, field(t, static, "platform.baremetal.bootstrapExternalStaticGateway"), "it is of no use without the address")
	uncommented := strings.ReplaceAll(static, "# bootstrapExternal", "bootstrapExternal")
	require.Contains(t, field(t, uncommented, "platform.baremetal"), "bootstrapExternalStaticIP")
	require.Equal(t, "192.0.2.1", field(t, uncommented, "platform.baremetal.bootstrapExternalStaticGateway"))
	require.Equal(t, "192.0.2.2", field(t, uncommented, "platform.baremetal.bootstrapExternalStaticDNS"))

	require.NotContains(t, newFixture(t).snippet(t, Options{Kind: "ipi"}), "bootstrapExternal")
	require.NotContains(t, production(t).snippet(t, Options{Kind: "abi"}), "bootstrap")
}

func TestAddingAMemberNamesTheNamespaceThatOpenShiftWatches(t *testing.T) {
	d := newFixture(t)
	d.Members = []string{"prod-1"}
	require.ErrorContains(t, d.refusal(t, Options{Kind: "abi"}), "--target-namespace openshift-machine-api")
}
