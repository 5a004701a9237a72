package preflight

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestValidClusterPassesEveryCheck(t *testing.T) {
	report := reportOf(t, clusterWith(t, nil))
	require.Equal(t, "Passed", report.Verdict(), report)
	require.Len(t, slices.CompactFunc(report, func(a, b Result) bool { return a.Check == b.Check }), len(checks))
}

func TestEachFaultIsFoundWithItsFix(t *testing.T) {
	const (
		member   = vmpolicy.ClusterLabel + ": prod, kubevirt.io: virt-launcher"
		vm       = "{metadata: {labels: {" + member + "}}, spec: {template: {spec: {domain: {devices: {interfaces: [{macAddress: 02-00-00-00-00-0A}]}}}}}}"
		migrates = "spec: {workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}}"
		local    = "{provisioner: topolvm.io, volumeBindingMode: WaitForFirstConsumer}"
		used     = "{spec: {hard: {requests.memory: 50Gi, requests.storage: 400Gi}}, status: {used: {requests.memory: 16Gi, requests.storage: 120Gi}}}"
	)
	spec := func(s string) objects { return objects{planeKey: "spec: {" + s + "}"} }
	hard := func(s string) objects { return objects{quotaKey: "spec: {hard: {" + s + "}}"} }
	limit := func(s string) objects { return objects{limitRangeKey: "spec: {limits: [{" + s + "}]}"} }
	for check, cases := range map[Check]map[string]struct {
		changes    objects
		wantStatus Status
		wantReason string
	}{
		"template": {"invalid": {spec("template: {spec: {domain: 1}}"), Failed, "spec.template"}},
		"kubevirt": {
			"absent":   {objects{kubeVirtKey: gone}, Failed, "not deployed"},
			"old":      {objects{kubeVirtKey: "status: {observedKubeVirtVersion: v1.7.0}"}, Warning, "RebootPolicy"},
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
			"own pod":              {objects{"Pod site/p": pod(member, "Running")}, Passed, "a has 16 CPU and 32Gi"},
			"finished pod":         {objects{"Pod site/p": pod("", "Failed")}, Passed, ""},
			"selector":             {spec("placement: {nodeSelector: {host: a}}"), Failed, "b is not selected"},
			"one zone":             {spec("placement: {topologyKey: zone}"), Failed, "1 of 3"},
			"preferred":            {spec("placement: {topologyKey: zone, antiAffinity: Preferred}"), Warning, "share"},
			"preferred, full":      {spec("replicas: 5, placement: {antiAffinity: Preferred}"), Failed, "4 of 5"},
			"architecture":         {spec("architecture: arm64"), Failed, "not arm64"},
			"dedicated":            {spec("dedicatedCPUs: true"), Failed, "CPU manager"},
			"huge pages":           {spec("hugepages: 1Gi"), Failed, "hugepages-1Gi"},
			"device":               {objects{networkKey: "metadata: {annotations: {k8s.v1.cni.cncf.io/resourceName: a.test/br1}}"}, Failed, "a.test/br1"},
			"storage":              {objects{classKey: "allowedTopologies: [{matchLabelExpressions: [{key: host, values: [a, b]}]}]"}, Failed, "c is outside"},
		},
		"storage": {
			"no class":    {spec("dataDisks: [{name: etcd, storageClassName: nvme}]"), Failed, "nvme"},
			"no profile":  {objects{"StorageProfile /fast": gone}, Failed, "no access mode"},
			"wrong unit":  {spec("rootDisk: {size: 120Mi}"), Warning, "120Mi is too small"},
			"other modes": {spec("rootDisk: {accessMode: ReadWriteOncePod}"), Warning, "modes"},
		},
		"storage-topology": {
			"local":       {objects{classKey: local}, Warning, "pins"},
			"bound early": {objects{"PersistentVolume /v": "spec: {storageClassName: fast, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: host, operator: In, values: [a]}]}]}}}"}, Failed, "before"},
		},
		"persistent-efi": {"no class": {objects{kubeVirtKey: "spec: {configuration: {vmStateStorageClass: none}}"}, Warning, "cannot"}},
		"quota": {
			"overhead":        {hard("requests.memory: 48Gi"), Failed, "49.05Gi needed"},
			"limits":          {hard("limits.cpu: 24"), Failed, "limits.cpu"},
			"class":           {hard("fast.storageclass.storage.k8s.io/requests.storage: 300Gi"), Failed, "fast"},
			"importers":       {hard("pods: 3"), Warning, "6 needed"},
			"scratch":         {hard("requests.storage: 373Gi"), Warning, "scratch"},
			"scoped":          {objects{quotaKey: "spec: {hard: {pods: 1}, scopes: [BestEffort]}"}, Warning, "scopes"},
			"used by others":  {objects{quotaKey: used}, Failed, "280Gi free"},
			"used by members": {objects{quotaKey: used, "Pod site/p": pod(member, "Running"), "PersistentVolumeClaim site/prod-0-root": ""}, Passed, ""},
		},
		"limit-range": {
			"wide":    {limit("type: Container, max: {memory: 20Gi}"), Passed, "admits"},
			"maximum": {limit("type: Pod, max: {memory: 16Gi}"), Failed, "maximum"},
			"minimum": {limit("type: Container, min: {memory: 1Gi}"), Failed, "importer"},
			"default": {limit("type: Container, default: {memory: 1Gi}"), Failed, "default limit"},
			"ratio":   {limit("type: Container, maxLimitRequestRatio: {cpu: 2}"), Failed, "2 times"},
			"PVC":     {limit("type: PersistentVolumeClaim, max: {storage: 100Gi}"), Failed, "disk root"},
		},
		"network": {
			"absent":     {spec("networks: [{name: m, networkAttachmentDefinition: foreign/machines}]"), Failed, "not exist"},
			"masquerade": {spec("networks: [{name: pod}]"), Warning, "masquerade"},
			"macvlan":    {objects{networkKey: cni(`"plugins": [{"type": "macvlan"}]`)}, Failed, "segment"},
			"sriov":      {objects{networkKey: cni(`"type": "sriov"`)}, Failed, "binding"},
			"unknown":    {objects{networkKey: cni(`"type": "foreign"`)}, Warning, "not known"},
			"ipam":       {objects{networkKey: cni(`"type": "bridge", "ipam": {"type": "dhcp"}`)}, Warning, "addresses"},
			"broken":     {objects{networkKey: cni(`?`)}, Failed, "CNI"},
		},
		"mac-address": {
			"taken":   {objects{"VirtualMachine foreign/foreign": vm}, Failed, "prod-0"},
			"own":     {objects{"VirtualMachine site/prod-0": vm}, Passed, ""},
			"running": {objects{"VirtualMachineInstance foreign/foreign": `{spec: {domain: {devices: {interfaces: [{name: m}]}}}, status: {interfaces: [{name: m, mac: "02:00:00:00:00:0a"}]}}`}, Failed, "prod-0"},
		},
		"vip": {
			"node":        {objects{"Node /a": "status: {addresses: [{address: 192.0.2.1}]}"}, Failed, "192.0.2.1"},
			"service":     {objects{"Service foreign/foreign": "status: {loadBalancer: {ingress: [{ip: 192.0.2.2}]}}"}, Failed, "192.0.2.2"},
			"own service": {objects{"Service site/api": "spec: {externalIPs: [192.0.2.1], selector: {" + member + "}}"}, Passed, ""},
			"other plane": {objects{"VirtualizedControlPlane foreign/foreign": "spec: {cluster: {apiVIPs: [192.0.2.2]}}"}, Failed, "192.0.2.2"},
			"twice":       {spec("cluster: {apiVIPs: [192.0.2.2]}"), Warning, "twice"},
		},
		"dns": {
			"absent":     {spec("cluster: {domain: none.test}"), Failed, "api.none.test"},
			"no api-int": {spec("cluster: {domain: outer.test}"), Warning, "api-int"},
			"elsewhere":  {spec("cluster: {ingressVIPs: [192.0.2.9]}"), Failed, "*.apps"},
			"timeout":    {spec("cluster: {domain: silent.test}"), NotChecked, "DNS lookup of api.silent.test failed"},
		},
		"live-migration": {
			"shared disks": {objects{kubeVirtKey: migrates}, Warning, "migrate"},
			"own disks":    {objects{kubeVirtKey: migrates, planeKey: "spec: {rootDisk: {accessMode: ReadWriteOnce}}"}, Passed, "cannot"},
		},
		"readiness-probe": {"exec": {spec("readiness: {exec: [ls]}"), Warning, "guest-exec"}},
	} {
		for name, c := range cases {
			t.Run(string(check)+"/"+name, func(t *testing.T) {
				report := reportOf(t, clusterWith(t, c.changes))
				require.NotContains(t, report.condition(1).Message, "foreign")
				worst := slices.DeleteFunc(report, func(r Result) bool { return r.Check != check }).With(Failed, Warning, NotChecked, Passed)[0]
				require.Equal(t, c.wantStatus, worst.Status, worst)
				require.Contains(t, worst.Reason, c.wantReason)
				require.Equal(t, c.wantStatus == Passed, worst.Fix == "")
			})
		}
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
		require.EqualValues(t, pageSize, o.Limit)
		if _, endless := l.(*corev1.ServiceList); endless {
			require.Equal(t, next, o.Continue)
			next += "."
			l.SetContinue(next)
		}
		return nil
	}))
	require.Len(t, next, maxPages)
	require.Contains(t, report.With(NotChecked)[0].Reason, "too many")
}
