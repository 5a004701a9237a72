package controlplane

import (
	"encoding/json"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/jsonpath"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// effects pairs spec fragments with a JSONPath and its expected value. Paths start at the first member's vm, its
// template spec, its root and etcd DataVolumes, or the vcp. Each list is merged into one control plane.
var effects = map[string][]struct{ spec, path, want string }{
	"defaults": {
		{"{}", "{.vm.spec.runStrategy} {.spec.evictionStrategy} {.spec.terminationGracePeriodSeconds} {.spec.architecture}", "Halted None 300 amd64"},
		{"{}", "{.spec.domain.cpu.cores} {.spec.domain.memory.guest} {.root.spec.storage.resources.requests.storage}", "8 16Gi 120Gi"},
		{"{}", "{.vcp.spec.health.installTimeout}", "3h"},
		{"{}", "{.spec.domain.firmware.bootloader.efi}", `{"persistent":true,"secureBoot":false}`},
		{"{}", "{.spec.domain.devices.disks[*].bootOrder} {.spec.domain.devices.disks[1].cdrom.bus}", "1 sata"},
		{"{}", "{.root.spec.storage.accessModes[0]} {.spec.tolerations[*].key}", "ReadWriteOnce node.kubernetes.io/not-ready node.kubernetes.io/unreachable"},
		{"{}", "{.spec.networks[0].pod} {.spec.domain.devices.interfaces[0].masquerade}", "{} {}"},
		{"{}", "{.spec.readinessProbe}", `{"failureThreshold":3,"guestAgentPing":{},"initialDelaySeconds":120,"periodSeconds":20,"successThreshold":3,"timeoutSeconds":10}`},
		{"{}", "{.spec..requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey}", "kubernetes.io/hostname"},
		{"{}", "{.vm.metadata.labels.redfish-enabled} {.vm.metadata.labels.vcp-cluster} {.vm.spec.template.metadata.labels.vcp-cluster}", "true defaults defaults"},
	},
	"all": {
		{"replicas: 1", "{.vcp.status.members[*].name}", "all-0"},
		{"{cpu: 6, dedicatedCPUs: true}", "{.spec.domain.cpu.cores} {.spec.domain.cpu.dedicatedCpuPlacement}", "6 true"},
		{"{memory: 24Gi, hugepages: 1Gi}", "{.spec.domain.memory.guest} {.spec.domain.memory.hugepages.pageSize}", "24Gi 1Gi"},
		{"firmware: UEFISecureBoot", "{.spec.domain.firmware.bootloader.efi.secureBoot} {.spec.domain.features.smm.enabled}", "true true"},
		{"rootDisk: {size: 50Gi, storageClassName: lab-rwx, accessMode: ReadWriteMany, volumeMode: Block}", "{.root.spec.storage}",
			`{"accessModes":["ReadWriteMany"],"resources":{"requests":{"storage":"50Gi"}},"storageClassName":"lab-rwx","volumeMode":"Block"}`},
		{"dataDisks: [{name: etcd, size: 20Gi}]", "{.spec.domain.devices.disks[1].serial} {.spec.volumes[1].dataVolume.name} {.etcd.spec..requests.storage}", "etcd all-0-etcd 20Gi"},
		{"networks: [{name: a, networkAttachmentDefinition: machines, macAddresses: ['02:00:5E:00:53:01']}, {name: b, networkAttachmentDefinition: machines, binding: sriov}]",
			"{.spec.networks[*].multus.networkName} {.spec.domain.devices.interfaces[0]['macAddress', 'bridge']} {.spec.domain.devices.interfaces[1].sriov}", "machines machines 02:00:5e:00:53:01 {} {}"},
		{"placement: {nodeSelector: {rack: a}, tolerations: [{key: b, operator: Exists}]}", "{.spec.nodeSelector.rack} {.spec.tolerations[0].key}", "a b"},
		{"placement: {antiAffinity: Preferred, topologyKey: rack}", "{.spec..preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.topologyKey}", "rack"},
		{"placement: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: room, whenUnsatisfiable: DoNotSchedule}]}",
			"{.spec.topologySpreadConstraints[0].topologyKey} {.spec.topologySpreadConstraints[0].labelSelector.matchLabels.vcp-cluster}", "room all"},
		{"{priorityClassName: control-planes, terminationGracePeriodSeconds: 60}", "{.spec.priorityClassName} {.spec.terminationGracePeriodSeconds}", "control-planes 60"},
		{"acceptedRules: [termination-grace-period]", `{.vcp.status.conditions[?(@.type=="Compliant")].status}`, "True"},
		{"readiness: {exec: [check], initialDelaySeconds: 1, periodSeconds: 2, timeoutSeconds: 4, failureThreshold: 5, successThreshold: 6}", "{.spec.readinessProbe}",
			`{"exec":{"command":["check"]},"failureThreshold":5,"initialDelaySeconds":1,"periodSeconds":2,"successThreshold":6,"timeoutSeconds":4}`},
		{"bmc: {url: 'http://[2001:db8::1]:80/', labels: {team: a}}", "{.vm.metadata.labels.team} {.vcp.status.members[0].bmcAddress}", "a redfish-virtualmedia+http://[2001:db8::1]:80/redfish/v1/Systems/NS.all-0"},
		{"template: {spec: {domain: {devices: {disks: [{name: etcd, cache: none}]}}}}", "{.spec.domain.devices.disks[1].cache} {.spec.domain.devices.disks[1].disk.bus}", "none virtio"},
		{"start: true", "{.vm.spec.runStrategy}", "Always"},
	},
	"bios": {
		{"{replicas: 1, firmware: BIOS}", "{.spec.domain.firmware.bootloader}", `{"bios":{}}`},
		{"readiness: {disabled: true}", "{.spec..guestAgentPing}", ""},
	},
	"arm": {{"{replicas: 1, architecture: arm64}", "{.spec.architecture} {.spec.domain.devices.disks[1].cdrom.bus}", "arm64 scsi"}},
}

func TestEachFieldHasItsEffect(t *testing.T) {
	lab := newEnv(t)
	covered := "health: cluster: deletionPolicy: secretNames: resetProtection: members: deletionProtection: paused: allowDowntime: source: sourceRef: userData:" // these have tests of their own
	for name, rows := range effects {
		var parts []string
		for _, row := range rows {
			parts, covered = append(parts, row.spec), covered+" "+row.spec
		}
		t.Run(name, func(t *testing.T) {
			e := lab.forSubtest(t)
			p := e.createPlane(name, parts...)
			p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
			vm := e.vm(name + "-0")
			text, err := json.Marshal(map[string]any{
				"vcp": p.object(), "vm": vm, "spec": vm.Spec.Template.Spec, "root": get[cdiv1.DataVolume](e, name+"-0-root"), "etcd": get[cdiv1.DataVolume](e, name+"-0-etcd"),
			})
			require.NoError(t, err)
			var objects any
			require.NoError(t, json.Unmarshal(text, &objects))
			for _, row := range rows {
				var found strings.Builder
				path := jsonpath.New(row.spec).AllowMissingKeys(row.want == "")
				require.NoError(t, path.Parse(row.path))
				require.NoError(t, path.Execute(&found, objects), row.spec)
				require.Equal(t, row.want, strings.ReplaceAll(found.String(), e.namespace, "NS"), row.spec)
			}
		})
	}
	var vms kubevirtv1.VirtualMachineList
	lab.list(&vms)
	require.NotEmpty(t, vms.Items)
	for i := range vms.Items {
		require.EqualValues(t, 1, vms.Items[i].Generation, "KubeVirt's defaulting must not cause drift")
	}
	for _, part := range []any{v1alpha1.VirtualizedControlPlaneSpec{}, v1alpha1.Disk{}, v1alpha1.Network{}, v1alpha1.Placement{}, v1alpha1.Readiness{}, v1alpha1.BMC{}} {
		for field := range reflect.TypeOf(part).Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			require.Contains(t, covered, name+":")
		}
	}
}

func TestCRDsAcceptExamplesAndRejectInvalidSpecs(t *testing.T) {
	e := newEnv(t)
	examples, err := filepath.Glob("../../manifests/examples/*.yaml")
	require.NoError(t, err)
	examples = slices.DeleteFunc(examples, func(name string) bool { return filepath.Base(name) == "values.yaml" }) // for Helm
	examples[slices.Index(examples, "../../manifests/examples/worker-pool.yaml")] = harness.File(t, fixture.WorkerPool())
	e.kubectl("apply", "--namespace=", "--dry-run=server", "-f", strings.Join(examples, ",")).succeeds()
	maintenance := func(spec string) string {
		return "{apiVersion: kubevirt-redfish.io/v1alpha1, kind: HostMaintenance, metadata: {name: m}, spec: {" + spec + "}}"
	}
	for want, manifest := range map[string]string{
		"used in hostnames":               e.manifest("a.b"),
		"spec.replicas":                   e.manifest("a", "replicas: 2"),
		"spec.memory":                     e.manifest("a", "memory: '16'"),
		"for example 16Gi":                e.manifest("a", "memory: 16GB"),
		"spec.health.stabilization":       e.manifest("a", "health: {stabilization: 1d}"),
		"requires firmware UEFI":          e.manifest("a", "{architecture: arm64, firmware: BIOS}"),
		"are reserved":                    e.manifest("a", "dataDisks: [{name: root}]"),
		"one pod network":                 e.manifest("a", "networks: [{name: a}, {name: b}]"),
		"sriov needs":                     e.manifest("a", "networks: [{name: a, binding: sriov}]"),
		"an address for each member":      e.manifest("a", "networks: [{name: a, macAddresses: ['02:00:5e:00:53:01']}]"),
		"macAddresses[0]":                 e.manifest("a", "{replicas: 1, networks: [{name: a, macAddresses: ['01:00:5e:00:53:01']}]}"),
		"or one for each":                 e.manifest("a", "bmc: {secretNames: [a, b]}"),
		"userData.secretNames needs":      e.manifest("a", "userData: {secretNames: [a, b]}"),
		"only rootDisk takes a source":    e.manifest("a", "dataDisks: [{name: a, source: {pvc: {name: a}}}]"),
		"either source or sourceRef":      e.manifest("a", "rootDisk: {source: {pvc: {name: a}}, sourceRef: {name: a}}"),
		"at most 1 item":                  e.manifest("a", "rootDisk: {source: {pvc: {name: a}, snapshot: {name: a}}}"),
		"must start with http://":         e.manifest("a", "rootDisk: {source: {http: {url: images.example.com/a}}}"),
		"must be an IP address":           e.manifest("a", "cluster: {apiVIPs: [api]}"),
		"exactly one of hosts":            maintenance(""),
		"if and only if until is Elapsed": maintenance("hosts: [a], hold: {duration: 1m}"),
	} {
		_, err := e.tryCreate(manifest, client.DryRunAll)
		require.ErrorContains(t, err, want)
	}
	for _, rule := range append(vmpolicy.Rules(), "pinned") {
		_, err := e.tryCreate(e.manifest("a", "acceptedRules: ["+string(rule)+"]"), client.DryRunAll)
		require.Equal(t, rule == "pinned", err != nil, rule)
	}
	// One undecodable object would break the watch for all.
	for _, spec := range []string{
		"replicas: N", "cpu: N", "terminationGracePeriodSeconds: N", "placement: {tolerations: [{tolerationSeconds: N}]}",
		"readiness: {initialDelaySeconds: N}", "readiness: {periodSeconds: N}", "readiness: {timeoutSeconds: N}", "readiness: {failureThreshold: N}", "readiness: {successThreshold: N}",
		"placement: {topologySpreadConstraints: [{topologyKey: a, whenUnsatisfiable: a, maxSkew: N}]}",
		"placement: {topologySpreadConstraints: [{topologyKey: a, whenUnsatisfiable: a, maxSkew: 1, minDomains: N}]}",
	} {
		for _, number := range []string{"3", "3.0000000001", "99999999999", "-99999999999"} {
			_, err := e.tryCreate(e.manifest("a", strings.Replace(spec, "N", number, 1)), client.DryRunAll)
			require.Equal(t, number == "3", err == nil, "%s with %s: %v", spec, number, err)
		}
	}
	p, m := e.createPlane("cp", "{replicas: 1, dataDisks: [{name: etcd}]}"), e.maintain("hosts: [nowhere]")
	require.Equal(t, "node nowhere not found", m.waitEnded(v1alpha1.MaintenanceFailed).Message)
	for change, o := range map[string]client.Object{
		"architecture: arm64": p.object(), "hosts: [other]": m.object(),
	} {
		require.ErrorContains(t, e.client.Patch(e.ctx(), o, client.RawPatch(types.MergePatchType, e.json("spec: {"+change+"}"))), "cannot be changed")
	}
}

func TestDiskCanGrowAndChangeItsClassAndModes(t *testing.T) {
	e := newEnv(t)
	const members = "members: [{name: a, template: {spec: {hostname: a}}, volumes: [{claimName: os, size: 1Gi, storageClassName: old}, {claimName: wal}]}, {name: b}]"
	adopted := e.createPlane("adopted", "paused: true", members)
	for _, c := range []struct {
		from, to string
		allowed  bool
	}{
		{"old", "new, volumeMode: Block", true},
		{"1Gi", "2Gi", true},
		{"1Gi", "1G", true},
		{"claimName: os", "claimName: other", false},
		{", {claimName: wal}", "", false},
		{"hostname: a", "hostname: b", true},
		{"{name: b}", "{name: b, template: {spec: {hostname: b}}}", true},
		{"{name: b}", "{name: c}", false},
		{members, "members: null", false},
	} {
		patch := client.RawPatch(types.MergePatchType, e.json("spec: {"+strings.Replace(members, c.from, c.to, 1)+"}"))
		if err := e.client.Patch(e.ctx(), adopted.object(), patch, client.DryRunAll); c.allowed {
			require.NoError(t, err, c.to)
		} else {
			require.ErrorContains(t, err, "cannot be changed", c.to)
		}
	}

	p := e.createPlane("cp", "{replicas: 1, dataDisks: [{name: etcd}]}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.patchSpec("{replicas: 3, rootDisk: {storageClassName: lab-rwx}, dataDisks: [{name: etcd, storageClassName: lab-rwx}]}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for _, disk := range []string{"root", "etcd"} {
		require.Nil(t, get[cdiv1.DataVolume](e, "cp-0-"+disk).Spec.Storage.StorageClassName)
		require.Equal(t, new("lab-rwx"), get[cdiv1.DataVolume](e, "cp-2-"+disk).Spec.Storage.StorageClassName)
	}

	p.patchSpec("{rootDisk: {size: 200Gi}, dataDisks: [{name: etcd, storageClassName: lab-rwx, size: 1.5Ti}]}")
	e.eventually("the claims are expanded", func() bool {
		return e.claim("cp-0-root").Spec.Resources.Requests.Storage().String() == "212Gi" &&
			e.claim("cp-2-etcd").Spec.Resources.Requests.Storage().Cmp(resource.MustParse("1.5Ti")) >= 0
	})
	require.EqualValues(t, 1, e.vm("cp-0").Generation)
}
