package preflight

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// static gives the members static addresses, of which address is the last one's.
func static(address, moreHosts string) objects {
	return objects{planeKey: `spec: {cluster: {workerNetworks: [192.0.2.0/24, 198.51.100.0/24], staticAddresses: {gateways: [192.0.2.254, 198.51.100.254], hosts: [
  {name: prod-0, addresses: [192.0.2.20]}, {name: prod-1, addresses: [192.0.2.21]}, {name: prod-2, addresses: [` + address + "]}, " + moreHosts + "]}}}"}
}

// staticWith returns valid static addresses after one replacement in their YAML.
func staticWith(old, replacement string) objects {
	return objects{planeKey: strings.Replace(static("192.0.2.22", "")[planeKey], old, replacement, 1)}
}

const privileged = "template: {spec: {serviceAccountName: default}}"

var onHarvester = objects{"StorageClass /harvester-longhorn": "{}"}

func TestValidClusterPassesEveryCheck(t *testing.T) {
	report := reportOf(t, clusterWith(t, static("192.0.2.22", "").and(onHarvester)))
	require.Equal(t, "Passed", report.Verdict(), report)
	require.Len(t, slices.CompactFunc(report, func(a, b Result) bool { return a.Check == b.Check }), len(checks)-1, "privileges does not apply")
}

func TestEachFaultIsFoundWithItsFix(t *testing.T) {
	const (
		member      = vmpolicy.ClusterLabel + ": prod, kubevirt.io: virt-launcher"
		managed     = vmpolicy.ClusterLabel + ": prod, " + markers.ManagedBy + ": " + markers.Product
		vm          = "{metadata: {labels: {" + member + "}}, spec: {template: {spec: {domain: {devices: {interfaces: [{macAddress: 02-00-00-00-00-0A}]}}}}}}"
		migrates    = "spec: {workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}}"
		local       = "{provisioner: topolvm.io, volumeBindingMode: WaitForFirstConsumer}"
		openShift   = "metadata: {labels: {node.openshift.io/os_id: rhcos}}"
		userManaged = "spec: {cluster: {loadBalancer: UserManaged}}"
		served      = "status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}"
		used        = "{spec: {hard: {requests.memory: 50Gi, requests.storage: 400Gi}}, status: {used: {requests.memory: 16Gi, requests.storage: 120Gi}}}"
	)
	spec := func(s string) objects { return objects{planeKey: "spec: {" + s + "}"} }
	hard := func(s string) objects { return objects{quotaKey: "spec: {hard: {" + s + "}}"} }
	limit := func(s string) objects { return objects{limitRangeKey: "spec: {limits: [{" + s + "}]}"} }
	cluster := func(s string) objects { return spec("cluster: {" + s + "}") }
	pool := func(s string) objects { return objects{poolKey: "spec: {addresses: [" + s + "]}"} }
	attached := func(namespace, node string) objects {
		return objects{
			planeKey: "spec: {networks: [{name: m, networkAttachmentDefinition: " + namespace + "/machines}]}",
			"NetworkAttachmentDefinition " + namespace + "/machines": cni(`"type": "bridge"`), "Node /a": node,
		}
	}
	state := func(class string) objects {
		return objects{kubeVirtKey: "spec: {configuration: {vmStateStorageClass: state}}", "StorageClass /state": class}
	}
	image := spec("rootDisk: {source: {http: {url: 'http://images.test/os'}}}")
	for check, cases := range map[Check]map[string]struct {
		changes    objects
		wantStatus Status
		wantReason string
	}{
		"template": {"invalid": {spec("template: {spec: {domain: 1}}"), Failed, "spec.template"}},
		"harvester": {
			"node selector": {onHarvester.and(spec("placement: {nodeSelector: {zone: one}}")), Failed, "node selector"},
			"host device":   {onHarvester.and(spec("template: {spec: {domain: {devices: {hostDevices: [{name: nic, deviceName: example.com/nic}]}}}}")), Failed, "host devices"},
			"member of an earlier release": {onHarvester.and(objects{"VirtualMachine site/prod-0": "{metadata: {labels: {" + member + `}},
  spec: {template: {spec: {domain: {devices: {disks: [{name: root}]}}, volumes: [{name: root, dataVolume: {name: prod-0-root}}]}}}}`}), Warning, "backups skip"},
		},
		"kubevirt": {
			"absent": {objects{kubeVirtKey: gone}, Failed, "not deployed"},
			"old":    {objects{kubeVirtKey: "status: {observedKubeVirtVersion: v1.7.0}"}, Warning, "CD-ROM"},
			"no log": {objects{kubeVirtKey: "spec: {configuration: {virtualMachineOptions: {disableSerialConsoleLog: {}}, developerConfiguration: {disabledFeatureGates: [RebootPolicy]}}}"},
				Warning, "runs again"},
			"old gate": {objects{kubeVirtKey: "spec: {configuration: {developerConfiguration: {featureGates: [HotplugVolumes]}}}"}, Warning, "CD-ROM"},
		},
		"cdi": {
			"absent":  {objects{"CDI /cdi": gone}, Failed, "not deployed"},
			"no gate": {objects{classKey: local}, Warning, "importer"},
		},
		"hosts": {
			"too few":              {spec("replicas: 5"), Failed, "4 of 5"},
			"cordoned":             {objects{"Node /a": "spec: {unschedulable: true}"}, Warning, "no spare"},
			"not ready":            {objects{"Node /a": "status: {conditions: []}"}, Warning, "a is not ready"},
			"tainted":              {objects{"Node /a": "spec: {taints: [{key: k, effect: NoSchedule}]}"}, Warning, "taint k"},
			"tolerated":            {objects{"Node /a": "spec: {taints: [{key: k, effect: NoSchedule}]}", planeKey: "spec: {placement: {tolerations: [{key: k}]}}"}, Passed, ""},
			"no KVM":               {objects{"Node /a": "status: {allocatable: {devices.kubevirt.io/kvm: 0}}"}, Warning, "kvm (0 free"},
			"no room for overhead": {objects{"Pod foreign/foreign": pod(member, "Running")}, Warning, "a lacks memory (16Gi free, 16.35Gi needed)"},
			"preemption":           {objects{"Pod foreign/foreign": pod("", "Running"), priorityKey: "preemptionPolicy: PreemptLowerPriority"}, Passed, "a has 16 CPU and 32Gi"},
			"own pod":              {objects{"Pod site/p": pod(member, "Running")}, Passed, "a has 16 CPU and 32Gi"},
			"finished pod":         {objects{"Pod site/p": pod("", "Failed")}, Passed, ""},
			"selector":             {spec("placement: {nodeSelector: {host: a}}"), Failed, "b is not selected"},
			"one zone":             {spec("placement: {topologyKey: zone}"), Failed, "1 of 3"},
			"preferred":            {spec("placement: {topologyKey: zone, antiAffinity: Preferred}"), Warning, "share"},
			"preferred, full":      {spec("replicas: 5, placement: {antiAffinity: Preferred}"), Failed, "4 of 5"},
			"architecture":         {spec("architecture: arm64"), Failed, "not arm64"},
			"dedicated":            {spec("dedicatedCPUs: true"), Failed, "CPU manager"},
			"huge pages":           {spec("hugepages: 1Gi"), Failed, "hugepages-1Gi"},
			"EFI state":            {state("allowedTopologies: [{matchLabelExpressions: [{key: host, values: [a, b]}]}]"), Failed, "c is outside"},
			"storage":              {objects{classKey: "allowedTopologies: [{matchLabelExpressions: [{key: host, values: [a, b]}]}]"}, Failed, "c is outside"},
		},
		"storage": {
			"no class":     {spec("dataDisks: [{name: etcd, storageClassName: nvme}]"), Failed, "nvme"},
			"no profile":   {objects{"StorageProfile /fast": gone}, Passed, "ReadWriteOnce, Filesystem"},
			"default mode": {nil, Passed, "ReadWriteOnce"},
			"adopted disk": {spec("members: [{name: master, volumes: [{claimName: os, size: 9Gi}, {claimName: logs, size: 1Gi, storageClassName: nvme}], template: {spec: {domain: {devices: {disks: [{name: os}, {name: logs}]}}, volumes: [{name: os, dataVolume: {name: os}}, {name: logs, dataVolume: {name: logs}}]}}}]"), Failed, "Disk logs"},
			"wrong unit":   {spec("rootDisk: {size: 120Mi}"), Warning, "120Mi is too small"},
			"other modes":  {spec("rootDisk: {accessMode: ReadWriteOncePod}"), Warning, "modes"},
		},
		"storage-topology": {
			"local":                 {objects{classKey: local}, Warning, "pins"},
			"EFI state":             {state(local), Warning, "EFI state: class state pins"},
			"EFI state bound early": {state("provisioner: topolvm.io"), Failed, "EFI state"},
			"no EFI state":          {state(local).and(spec("firmware: BIOS")), Passed, ""},
			"shared, bound late":    {objects{classKey: "volumeBindingMode: WaitForFirstConsumer", planeKey: "spec: {rootDisk: {accessMode: ReadWriteOnce}}"}, Passed, ""},
			"unknown, bound late":   {state("volumeBindingMode: WaitForFirstConsumer"), Warning, "may pin"},
			"bound early":           {objects{"PersistentVolume /v": "spec: {storageClassName: fast, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: host, operator: In, values: [a]}]}]}}}"}, Failed, "before"},
		},
		"persistent-efi": {"no class": {objects{kubeVirtKey: "spec: {configuration: {vmStateStorageClass: none}}"}, Warning, "cannot"}},
		"quota": {
			"overhead":               {hard("requests.memory: 48Gi"), Failed, "49.05Gi needed"},
			"limits":                 {hard("limits.cpu: 24"), Failed, "limits.cpu"},
			"class":                  {hard("fast.storageclass.storage.k8s.io/requests.storage: 300Gi"), Failed, "fast"},
			"importers":              {hard("pods: 3"), Warning, "6 needed"},
			"scratch":                {hard("requests.storage: 373Gi"), Warning, "scratch"},
			"CSI, no second claim":   {onCSI.and(hard("requests.storage: 479Gi")), Failed, "to finish even one: it lacks requests.storage (479Gi free, 480.03Gi needed)"},
			"CSI, one at a time":     {onCSI.and(hard("requests.storage: 481Gi")), Warning, "is tight"},
			"CSI, all at once":       {onCSI.and(hard("requests.storage: 750Gi")), Passed, ""},
			"CSI, number of claims":  {onCSI.and(hard("persistentvolumeclaims: 6")), Failed, "7 needed"},
			"image, no scratch":      {onCSI.and(image).and(hard("requests.storage: 600Gi")), Failed, "607.23Gi needed"},
			"image needs no ISO":     {image.and(hard("requests.storage: 742Gi")), Passed, ""},
			"disks exist":            {onCSI.and(image).and(populated).and(hard("requests.storage: 1Gi")), Passed, ""},
			"unfinished disk counts": {onCSI.and(importing("479Gi")), Failed, "temporary claims"},
			"its claims count once":  {onCSI.and(importing("481Gi")), Warning, "is tight"},
			"scoped":                 {objects{quotaKey: "spec: {hard: {pods: 1}, scopes: [BestEffort]}"}, Warning, "scopes"},
			"used by others":         {objects{quotaKey: used}, Failed, "280Gi free"},
			"used by members":        {objects{quotaKey: used, "Pod site/p": pod(member, "Running"), "PersistentVolumeClaim site/prod-0-root": ""}, Passed, ""},
		},
		"image": {
			"address":         {image, NotChecked, "controller does not check the image's address"},
			"login":           {spec("rootDisk: {source: {http: {url: 'http://images.test/os', secretRef: login}}}"), Failed, "Secret site/login does not exist"},
			"source PVC":      {spec("rootDisk: {source: {pvc: {name: os}}}"), Failed, "site/os does not exist"},
			"existing source": {spec("rootDisk: {source: {pvc: {name: os}}}").and(objects{"PersistentVolumeClaim site/os": ""}), Passed, "can be cloned"},
			"DataSource":      {spec("rootDisk: {sourceRef: {name: os}}"), Failed, "DataSource site/os does not exist"},
		},
		"user-data": {
			"absent": {spec("userData: {secretNames: [data]}"), Failed, "Secret data does not exist"},
			"empty":  {spec("userData: {secretNames: [data]}").and(objects{"Secret site/data": ""}), Failed, "nothing under the key userdata"},
			"sound":  {spec("userData: {secretNames: [data]}").and(objects{"Secret site/data": "data: {userdata: eA==}"}), Passed, ""},
		},
		"bmc-secret": {
			"unlabelled":      {spec("bmc: {secretNames: [login]}").and(objects{"Secret site/login": ""}), Failed, "label"},
			"other namespace": {spec("bmc: {secretNames: [other/login]}"), Failed, `"other/login" in spec.bmc.secretNames is not the name`},
		},
		"volumes": {"Secret": {spec("template: {spec: {volumes: [{name: s, secret: {secretName: keys}}]}}"), Failed, "Secret site/keys does not exist"}},
		"limit-range": {
			"wide":    {limit("type: Container, max: {memory: 20Gi}"), Passed, "admits"},
			"maximum": {limit("type: Pod, max: {memory: 16Gi}"), Failed, "maximum"},
			"minimum": {limit("type: Container, min: {memory: 1Gi}"), Failed, "importer"},
			"default": {limit("type: Container, default: {memory: 1Gi}"), Failed, "default limit"},
			"ratio":   {limit("type: Container, maxLimitRequestRatio: {cpu: 2}"), Failed, "2 times"},
			"PVC":     {limit("type: PersistentVolumeClaim, max: {storage: 100Gi}"), Failed, "disk prod-0-root"},
		},
		"network": {
			"absent":             {spec("networks: [{name: m, networkAttachmentDefinition: shared/absent}]"), Failed, "not exist"},
			"binding plugin":     {spec("networks: [{name: pod, binding: l2bridge}]"), Failed, "l2bridge"},
			"masquerade":         {spec("networks: [{name: pod}]"), Warning, "masquerade"},
			"macvlan":            {objects{networkKey: cni(`"plugins": [{"type": "macvlan"}]`)}, Failed, "segment"},
			"sriov":              {objects{networkKey: cni(`"type": "sriov"`)}, Failed, "binding"},
			"unknown":            {objects{networkKey: cni(`"type": "foreign"`)}, Warning, "not known"},
			"ipam":               {objects{networkKey: cni(`"type": "bridge", "ipam": {"type": "dhcp"}`)}, Warning, "addresses"},
			"localnet":           {objects{networkKey: cni(`"type": "ovn-k8s-cni-overlay", "topology": "localnet", "mtu": 1500`)}, Passed, ""},
			"MTU of the overlay": {objects{networkKey: cni(`"type": "ovn-k8s-cni-overlay", "topology": "localnet"`)}, Warning, "MTU"},
			"other namespace":    {attached("shared", ""), Passed, ""},
			"isolated namespace": {attached("shared", openShift), Failed, "OpenShift"},
			"global namespace":   {attached("default", openShift), Passed, ""},
			"own namespace":      {attached("site", openShift), Passed, ""},
			"broken":             {objects{networkKey: cni(`?`)}, Failed, "CNI"},
		},
		"mac-address": {
			"taken":   {objects{"VirtualMachine foreign/foreign": vm}, Failed, "prod-0"},
			"own":     {objects{"VirtualMachine site/prod-0": vm}, Passed, ""},
			"running": {objects{"VirtualMachineInstance foreign/foreign": `{spec: {domain: {devices: {interfaces: [{name: m}]}}}, status: {interfaces: [{name: m, mac: "02:00:00:00:00:0a"}]}}`}, Failed, "prod-0"},
		},
		"vip": {
			"node":                     {objects{"Node /a": "status: {addresses: [{address: 192.0.2.1}]}"}, Failed, "192.0.2.1"},
			"service":                  {objects{"Service foreign/foreign": "status: {loadBalancer: {ingress: [{ip: 192.0.2.2}]}}"}, Failed, "192.0.2.2"},
			"own service":              {objects{"Service site/api": "spec: {externalIPs: [192.0.2.1], selector: {" + member + "}}"}, Passed, ""},
			"other plane":              {objects{"VirtualizedControlPlane foreign/foreign": "spec: {cluster: {apiVIPs: [192.0.2.2]}}"}, Failed, "192.0.2.2"},
			"twice":                    {spec("cluster: {apiVIPs: [192.0.2.2]}"), Warning, "twice"},
			"order of families":        {cluster("machineNetworks: ['2001:db8::/64', 192.0.2.0/24]"), Warning, "apiVIPs must begin with an ipv6 address"},
			"more API VIPs":            {cluster("apiVIPs: [192.0.2.1, '2001:db8::1']"), Warning, "as many apiVIPs as ingressVIPs"},
			"one load balancer":        {cluster("apiVIPs: [192.0.2.2], loadBalancer: UserManaged"), Passed, ""},
			"user's Service":           {objects{planeKey: userManaged, "Service site/api": served}, Passed, ""},
			"user's Service elsewhere": {objects{planeKey: userManaged, "Service foreign/foreign": served}, Warning, "another namespace"},
			"user-managed on a node":   {objects{planeKey: userManaged, "Node /a": "status: {addresses: [{address: 192.0.2.1}]}"}, Failed, "192.0.2.1"},
		},
		"subnet": {
			"unknown":                      {cluster("machineNetworks: null"), NotChecked, "machineNetworks"},
			"API VIP outside":              {cluster("apiVIPs: [198.51.100.1], workerNetworks: [192.0.2.0/24, 198.51.100.0/24]"), Failed, "API VIP 198.51.100.1"},
			"ingress VIP outside":          {cluster("ingressVIPs: [198.51.100.1]"), Failed, "Ingress VIP 198.51.100.1"},
			"ingress VIP with the members": {cluster("workerNetworks: [198.51.100.0/24]"), Failed, "Ingress VIP 192.0.2.2"},
			"different subnets":            {cluster("ingressVIPs: [198.51.100.1], workerNetworks: [198.51.100.0/24]"), Warning, "assisted installer"},
			"user-managed":                 {cluster("ingressVIPs: [198.51.100.1], loadBalancer: UserManaged"), Passed, "any subnet"},
			"dual stack":                   {cluster("apiVIPs: [192.0.2.1, '2001:DB8::1'], machineNetworks: [192.0.2.9/24, '2001:db8::/64']"), Passed, ""},
			"missing family":               {cluster("apiVIPs: [192.0.2.1, '2001:db8::1']"), Failed, "2001:db8::1"},
		},
		"static-address": {
			"missing":         {staticWith("prod-1", "worker"), Failed, "prod-1: spec.cluster.staticAddresses.hosts has no ipv4"},
			"worker":          {static("192.0.2.22", "{name: worker, addresses: [198.51.100.7]}"), Passed, ""},
			"workers' subnet": {static("198.51.100.7", ""), Failed, "prod-2: its address 198.51.100.7 is outside"},
			"twice":           {static("192.0.2.21", ""), Failed, "another host"},
			"VIP":             {static("192.0.2.1", ""), Failed, "VIP"},
			"gateway":         {static("192.0.2.254", ""), Failed, "gateway"},
			"no gateway":      {staticWith("192.0.2.254", "203.0.113.1"), Failed, "gateways has no address in its subnet"},
			"no IPv6 address": {staticWith("workerNetworks", "machineNetworks: [192.0.2.0/24, '2001:db8::/64'], workerNetworks"), Failed, "no ipv6 address"},
			"name server":     {staticWith("hosts:", "nameservers: [192.0.2.22], hosts:"), Failed, "name server"},
			"node":            {static("192.0.2.22", "").and(objects{"Node /a": "status: {addresses: [{address: 192.0.2.22}]}"}), Failed, "a node"},
			"other plane":     {static("192.0.2.22", "").and(objects{"VirtualizedControlPlane foreign/foreign": "spec: {cluster: {staticAddresses: {hosts: [{name: a, addresses: [192.0.2.22]}]}}}"}), Failed, "192.0.2.22"},
		},
		"address-pool": {
			"static address":            {static("192.0.2.22", "").and(pool("192.0.2.22/32")), Failed, "192.0.2.22"},
			"CIDR":                      {pool("192.0.2.2/32"), Failed, "192.0.2.2"},
			"start of a range":          {pool("198.51.100.0/24, 192.0.2.2-192.0.2.9"), Failed, "192.0.2.2"},
			"end of a range":            {pool("192.0.1.200 - 192.0.2.1"), Failed, "192.0.2.1"},
			"IPv6":                      {pool("'2001:db8::1-2001:db8::ff'").and(cluster("apiVIPs: ['2001:db8::a']")), Failed, "2001:db8::a"},
			"elsewhere":                 {pool("192.0.2.3-192.0.2.9, '::/0', nonsense, a-192.0.2.9"), Passed, ""},
			"on request only":           {objects{poolKey: "spec: {addresses: [192.0.2.0/24], autoAssign: false}"}, Warning, "requests it"},
			"own Service":               {pool("192.0.2.1/32").and(objects{"Service site/api": "spec: {externalIPs: [192.0.2.1], selector: {" + member + "}}"}), Passed, ""},
			"user's Service":            {pool("192.0.2.1/32").and(objects{planeKey: userManaged, "Service site/api": served}), Passed, ""},
			"user's Service is missing": {pool("192.0.2.1/32").and(objects{planeKey: userManaged}), Warning, "no Service"},
		},
		"priority-class": {
			"no default": {objects{priorityKey: gone}, Warning, "preempt"},
			"absent":     {spec("priorityClassName: high"), Failed, "high does not exist"},
			"zero":       {spec("priorityClassName: low").and(objects{"PriorityClass /low": "value: 0"}), Warning, "priority 0"},
		},
		"cpu-overcommit": {
			"default":   {spec("template: null"), Warning, "800m CPU for 8 vCPUs"},
			"dedicated": {spec("template: null, dedicatedCPUs: true"), Passed, ""},
		},
		"members": {
			"unmanaged":                   {objects{"VirtualMachine site/master-0": "metadata: {labels: {" + member + "}}"}, Failed, "master-0"},
			"another control plane":       {objects{"VirtualMachine site/master-0": "metadata: {labels: {" + vmpolicy.ClusterLabel + ": stage}}"}, Passed, ""},
			"foreign VM":                  {objects{"VirtualMachine site/prod-1": ""}, Failed, "VirtualMachine prod-1 already exists"},
			"VM beyond the replicas":      {objects{"VirtualMachine site/prod-4": ""}, Passed, ""},
			"member without its label":    {objects{planeKey: "metadata: {uid: a}", "VirtualMachine site/prod-1": "metadata: {ownerReferences: [{uid: a, controller: true}]}"}, Passed, ""},
			"foreign claim":               {objects{"PersistentVolumeClaim site/prod-2-root": ""}, Failed, "PersistentVolumeClaim prod-2-root already exists"},
			"retained claim":              {objects{"PersistentVolumeClaim site/prod-2-root": "metadata: {labels: {" + member + "}}"}, Failed, "no VM for prod-2 without a confirmation"},
			"claim that awaits its VM":    {importing("1Ti").and(objects{planeKey: "metadata: {uid: plane}"}), Passed, ""},
			"foreign PDB":                 {objects{"PodDisruptionBudget site/prod": ""}, Failed, "PodDisruptionBudget prod already exists"},
			"own PDB":                     {objects{"PodDisruptionBudget site/prod": "metadata: {labels: {" + managed + "}}"}, Passed, ""},
			"claim of an existing member": {objects{"VirtualMachine site/prod-2": "metadata: {labels: {" + managed + "}}", "PersistentVolumeClaim site/prod-2-root": ""}, Passed, ""},
		},
		"privileges": {
			"not allowed": {spec(privileged), Failed, "service account"},
			"allowed":     {spec(privileged).and(objects{"Namespace /site": "metadata: {labels: {" + privilegedMembersLabel + `: "true"}}`}), Passed, "allows"},
		},
		"downtime": {
			"single member": {spec("replicas: 1"), Warning, "automatic node upgrade"},
			"allowed":       {spec("replicas: 1, allowDowntime: true"), Passed, "goes down"},
		},
		"dns": {
			"absent":     {spec("cluster: {domain: none.test}"), Failed, "api.none.test"},
			"no api-int": {spec("cluster: {domain: outer.test}"), Warning, "api-int"},
			"elsewhere":  {spec("cluster: {ingressVIPs: [192.0.2.9]}"), Failed, "*.apps"},
			"wildcard":   {spec("cluster: {domain: wild.test, ingressVIPs: [192.0.2.1]}"), Warning, "*.wild.test is in DNS"},
			"timeout":    {spec("cluster: {domain: silent.test}"), NotChecked, "DNS lookup of api.silent.test failed"},
		},
		"live-migration": {
			"shared disks":         {objects{kubeVirtKey: migrates, planeKey: "spec: {rootDisk: {accessMode: ReadWriteMany}}"}, Warning, "migrate"},
			"existing shared disk": {objects{kubeVirtKey: migrates, "PersistentVolumeClaim site/prod-1-root": "spec: {accessModes: [ReadWriteMany]}"}, Warning, "prod-1"},
			"own disks":            {objects{kubeVirtKey: migrates}, Passed, "cannot"},
		},
		"readiness-probe": {"exec": {spec("readiness: {exec: [ls]}"), Warning, "guest-exec"}},
		"guest-agent": {
			"required":        {nil, Passed, "must run qemu-guest-agent"},
			"missing":         {objects{planeKey: "status: {members: [{name: prod-0, agentless: true}]}"}, Warning, "prod-0"},
			"no health check": {spec("readiness: {disabled: true}"), Failed, "health.target"},
			"target alone":    {spec("readiness: {disabled: true}, health: {target: {secretName: reader}}"), Passed, "no guest agent"},
		},
	} {
		for name, c := range cases {
			t.Run(string(check)+"/"+name, func(t *testing.T) {
				report := reportOf(t, clusterWith(t, c.changes))
				require.NotContains(t, report.condition(1).Message, "foreign")
				results := resultsOf(report, check).With(Failed, Warning, NotChecked, Passed)
				require.NotEmpty(t, results)
				worst := results[0]
				require.Equal(t, c.wantStatus, worst.Status, worst)
				require.Contains(t, worst.Reason, c.wantReason)
				require.Equal(t, c.wantStatus == Passed, worst.Fix == "")
			})
		}
	}
}

var (
	onCSI     = objects{classKey: "provisioner: csi.test", "CSIDriver /csi.test": ""}
	populated = objects{"PersistentVolumeClaim site/prod-0-root": "", "PersistentVolumeClaim site/prod-1-root": "", "PersistentVolumeClaim site/prod-2-root": ""}
)

// importing has an unfinished disk with its temporary claim, under a quota.
func importing(hard string) objects {
	const claim = "spec: {storageClassName: fast, resources: {requests: {storage: 120Gi}}}"
	annotations := fmt.Sprintf("{cdi.kubevirt.io/storage.contentType: kubevirt, %s: %q}", member.RecordAnnotation, member.BlankRecord("plane"))
	return objects{
		"PersistentVolumeClaim site/prod-0-root": "{metadata: {uid: a, annotations: " + annotations + "}, " + claim + "}",
		"PersistentVolumeClaim site/prime-a":     claim,
		quotaKey:                                 "{spec: {hard: {requests.storage: " + hard + "}}, status: {used: {requests.storage: 240Gi}}}",
	}
}

func TestMembersKeepThePrivilegesThatTheyHave(t *testing.T) {
	vm := "spec: {" + privileged + "}"
	c := clusterWith(t, objects{planeKey: "spec: {replicas: 1, " + privileged + "}", "VirtualMachine site/prod-0": vm})
	require.Empty(t, resultsOf(reportOf(t, c), "privileges"))
}

func TestQuotaWithoutRoomForAGivenISOFails(t *testing.T) {
	c := clusterWith(t, objects{quotaKey: "spec: {hard: {requests.storage: 365Gi}}"})
	facts, err := Read(t.Context(), Source{Reader: c, Resolve: resolve}, planeOf(t, c))
	require.NoError(t, err)
	require.Len(t, resultsOf(facts[0].Check(), checkQuota).With(Warning), 1, "the members may boot from the network")
	facts[0].ISO = &ISO{Size: 4 * gibibyte}
	require.Len(t, resultsOf(facts[0].Check(), checkQuota).With(Failed), 1)
}

func TestImageIsNotCheckedOnceTheDisksExist(t *testing.T) {
	gone := objects{planeKey: "spec: {rootDisk: {source: {pvc: {name: deleted}}}}"}
	require.Empty(t, resultsOf(reportOf(t, clusterWith(t, gone.and(populated))), "image"))
}

func resultsOf(report Report, check Check) Report {
	return slices.DeleteFunc(slices.Clone(report), func(r Result) bool { return r.Check != check })
}

func TestAcceptedRulesSilenceWarningsButNotFailures(t *testing.T) {
	const accepted = "template: null, acceptedRules: [priority-class, cpu-overcommit]"
	require.Equal(t, "Passed", reportOf(t, clusterWith(t, objects{priorityKey: gone, planeKey: "spec: {" + accepted + "}"})).Verdict())
	require.Equal(t, "Failed", reportOf(t, clusterWith(t, objects{planeKey: "spec: {priorityClassName: high, " + accepted + "}"})).Verdict())
}

func TestChangesToInstalledMembersAreNamed(t *testing.T) {
	const rename = "networks: [{name: vlan20, networkAttachmentDefinition: machines}], dataDisks: [{name: etcd-data}]"
	before := planeOf(t, clusterWith(t, objects{planeKey: "spec: {members: [{name: master}], dataDisks: [{name: etcd}]}"}))
	vm, err := vmpolicy.Machine(before, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	var retained []client.Object
	check := func(spec, installed string) Report {
		c := clusterWith(t, objects{planeKey: "{spec: {members: [{name: master}], " + spec + "}, status: {members: [{name: master, installed: " + installed + "}]}}"})
		for _, o := range append(retained, vm.DeepCopy()) {
			require.NoError(t, c.Create(t.Context(), o))
		}
		return resultsOf(reportOf(t, c), "identity")
	}
	require.Regexp(t, "Failed .*master.*disk etcd is removed; network machines is removed", check(rename, "true"))
	require.Len(t, check(rename, "false").With(Passed), 1)
	require.Len(t, check("cpu: 4, dataDisks: [{name: etcd}, {name: logs}]", "true").With(Passed), 1)
	vm.Status.ObservedGeneration = 1
	require.Len(t, check(rename, "false").With(Failed), 1, "it has run")
	vm.Status.ObservedGeneration = 0
	used := map[string]string{member.RecordAnnotation: `{"v":1,"state":"Used"}`}
	retained = []client.Object{&corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: vm.Namespace, Name: "master-root", Annotations: used}}}
	require.Len(t, check(rename, "false").With(Failed), 1, "its disk was retained")
}

func TestManifestKeepsTheIdentityOfAControlPlaneRestoredFromAnotherNamespace(t *testing.T) {
	c := clusterWith(t, objects{planeKey: "metadata: {annotations: {" + markers.IdentityNamespace + ": original}}"})
	manifest := planeOf(t, c)
	vm, err := vmpolicy.Machine(manifest, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	vm.Status.ObservedGeneration = 1 // it has run
	require.NoError(t, c.Create(t.Context(), vm))

	manifest.Annotations = nil
	facts, err := Read(t.Context(), Source{Reader: c, Resolve: resolve}, manifest)
	require.NoError(t, err)
	require.Len(t, resultsOf(facts[0].Check(), "identity").With(Passed), 1)
	require.Nil(t, manifest.Annotations)
}

func TestMetalLBMayBeAbsentOrBroken(t *testing.T) {
	for want, err := range map[Status]error{Passed: &meta.NoKindMatchError{}, NotChecked: apierrors.NewServiceUnavailable("webhook")} {
		report := reportOf(t, afterList(clusterWith(t, nil), func(l client.ObjectList, _ *client.ListOptions) error {
			if l.GetObjectKind().GroupVersionKind().Group == "metallb.io" {
				return err
			}
			return nil
		}))
		require.Len(t, resultsOf(report, "address-pool").With(want), 1)
	}
}

func TestDeniedListIsNotChecked(t *testing.T) {
	c := clusterWith(t, objects{quotaKey: "", limitRangeKey: ""})
	for forbidden := 1; ; forbidden++ {
		lists := 0
		report := reportOf(t, afterList(c, func(client.ObjectList, *client.ListOptions) error {
			if lists++; lists == forbidden {
				return apierrors.NewForbidden(schema.GroupResource{}, "", nil)
			}
			return nil
		}))
		if forbidden > lists {
			return
		}
		require.NotEmpty(t, report.With(NotChecked), "list %d", forbidden)
		require.Empty(t, report.With(Failed, Warning), "list %d", forbidden)
	}
}

func TestListsArePagedAndBounded(t *testing.T) {
	next := ""
	report := reportOf(t, afterList(clusterWith(t, nil), func(l client.ObjectList, o *client.ListOptions) error {
		require.EqualValues(t, hosting.PageSize, o.Limit)
		if _, endless := l.(*corev1.ServiceList); endless {
			require.Equal(t, next, o.Continue)
			next += "."
			l.SetContinue(next)
		}
		return nil
	}))
	require.Len(t, next, hosting.MaxPages)
	require.Contains(t, report.With(NotChecked)[0].Reason, "too many")
}
