package model

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	mebi = 1 << 20
	gibi = 1 << 30
)

// decoded is the record of an object.
func decoded[W any, R Object, P Wire[W, R]](t testing.TB, text string) R {
	t.Helper()
	var object W
	require.NoError(t, json.Unmarshal([]byte(text), &object))
	r, err := P(&object).Convert()
	require.NoError(t, err)
	return r
}

func fromFile(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../model/testdata", name))
	require.NoError(t, err)
	return string(text)
}

func at(t testing.TB, text string) time.Time {
	t.Helper()
	when, err := time.Parse(time.RFC3339, text)
	require.NoError(t, err)
	return when
}

func TestVirtualMachineIsKeptAsItIs(t *testing.T) {
	want := &VM{
		Meta: Meta{
			Key: Key{"cp1", "node-0.lab"}, UID: "0a1b2c3d-0000-4000-8000-000000000001", ResourceVersion: 812345, Created: at(t, "2026-06-30T08:00:00Z"),
		},
		Generation: 7, Labels: map[string]string{"cluster": "cp1", "role": "control-plane"}, HasAnnotations: true,
		Annotations: Annotations{
			RunStrategy: RerunOnFailure, StoppedRunStrategy: Once,
			PowerOn: `{"v":1,"id":"c0ffee","reset":"On","state":"waiting","since":"2026-07-01T11:00:00Z"}`,
		},
		RunStrategy: RerunOnFailure, StatusStrategy: RerunOnFailure, PrintableStatus: "CrashLoopBackOff", HasVMI: true, everStarted: true, ObservedGeneration: 7,
		Instancetype: "VirtualMachineClusterInstancetype/u1.large", Preference: "fedora", Revisions: "spec-type//node-0-type-1",
		Template: Hardware{
			UUID: "5D307CA9-B3EF-428C-8861-06E72D69F223", Serial: "SN-0042", Asset: "RACK-7", SKU: "CP-1",
			Architecture: "amd64", CPUModel: "Cascadelake-Server", Topology: Topology{2, 4, 1}, Memory: 16 * gibi,
			EFI: true, SecureBoot: true, GracePeriod: 300, Present: SpecFields{Firmware: true, bootloader: true, EFI: true, Persistent: true, Disks: true, Volumes: true, VolumeCount: 10},
			Disks: []Disk{
				{Name: "root", Bus: "virtio", Serial: "DISK-1", BootOrder: 1, VolumeKind: "dataVolume", PVC: "node-0-root", Bytes: 120 * gibi, content: contentBlank},
				{Name: "data", Bus: "sata", VolumeKind: "persistentVolumeClaim", PVC: "node-0-data", Bytes: 1e9, content: contentImage},
				{Name: "lun", Bus: "scsi", VolumeKind: "persistentVolumeClaim", PVC: "shared"},
				{Name: "cd", Bus: "sata", CDROM: true, BootOrder: 3, VolumeKind: "dataVolume", PVC: "iso"},
				{Name: "scratch", Bus: "virtio", VolumeKind: "emptyDisk", Bytes: 2 * gibi, content: contentBlank},
				{Name: "host", Bus: "virtio", VolumeKind: "hostDisk", Bytes: 3 * gibi},
				{Name: "image", Bus: "virtio", VolumeKind: "containerDisk", content: contentImage},
				{Name: "init", Bus: "virtio", VolumeKind: "cloudInit"},
				{Name: "base", Bus: "virtio", VolumeKind: "ephemeral", PVC: "golden"},
				{Name: "notes", Bus: "virtio"},
				{Name: "tray", Bus: "sata", CDROM: true},
			},
			NICs: []NIC{{Name: "machine", MAC: "02:00:00:C1:00:00", BootOrder: 2}, {Name: "fast", MAC: "02-00-00-c1-00-01"}, {Name: "pod"}},
		},
		Conditions: PackConditions(
			Condition{"Ready", "False", "VMINotExists", "VMI does not exist", at(t, "2026-07-01T10:00:00Z")},
			Condition{Kind: "RestartRequired", Status: "True"},
		),
		Requests:      []ChangeRequest{{"Stop", "vmi-1"}, {"Start", ""}},
		StartFailures: 3, RetryAfter: at(t, "2026-07-01T12:01:00Z"),
	}
	require.Equal(t, want, decoded[WireVM, *VM](t, fromFile(t, "vm-full.json")))
}

func TestInstanceIsKeptAsItIs(t *testing.T) {
	want := &VMI{
		Meta: Meta{
			Key: Key{"cp1", "node-0"}, UID: "0a1b2c3d-0000-4000-8000-000000000002", ResourceVersion: 812399,
			Created: at(t, "2026-07-01T09:59:00Z"), Deleted: at(t, "2026-07-01T12:00:00Z"),
		},
		Hardware: Hardware{
			UUID: "5d307ca9-b3ef-428c-8861-06e72d69f223", Serial: "SN-0042", Architecture: "amd64",
			CPUModel: "host-model", Topology: Topology{1, 8, 1}, Memory: 16 * gibi, GracePeriod: 0,
			Present: SpecFields{Firmware: true, bootloader: true, Disks: true, Volumes: true, VolumeCount: 1},
			Disks:   []Disk{{Name: "root", Bus: "virtio", VolumeKind: "dataVolume", PVC: "node-0-root"}},
			NICs:    []NIC{{Name: "machine", MAC: "02:00:00:c1:00:00"}},
		},
		Phase: "Running", Node: "host-1", RunningSince: at(t, "2026-07-01T10:00:00Z"),
		Conditions: PackConditions(
			Condition{Kind: "Ready", Status: "True", Since: at(t, "2026-07-01T10:00:30Z")},
			Condition{Kind: "AgentConnected", Status: "True"},
		),
		NICs: []NICStatus{
			{Name: "machine", MAC: "02:00:00:c1:00:00", Addresses: []string{"192.0.2.10", "2001:db8::10"}},
			{Name: "spare", MAC: "02:00:00:c1:00:01", Down: true},
			{MAC: "6e:00:00:00:00:01"},
		},
		Volumes:  []VolumeStatus{{Name: "root", Bytes: 128 * gibi}, {Name: "image", Bytes: 44 * mebi}, {Name: "init", Bytes: mebi}, {Name: "pending", Bytes: 0}},
		Topology: Topology{2, 8, 1}, Memory: 32 * gibi, GuestOS: "Fedora Linux 44",
	}
	require.Equal(t, want, decoded[WireVMI, *VMI](t, fromFile(t, "vmi-running.json")))
}

func TestClaimIsAsLargeAsItsVolume(t *testing.T) {
	bound := decoded[WirePVC, *PVC](t, fromFile(t, "pvc.json"))
	require.Equal(t, Key{"cp1", "node-0-root"}, bound.Key)
	require.EqualValues(t, 128*gibi, bound.Bytes)
	pending := decoded[WirePVC, *PVC](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":{"resources":{"requests":{"storage":"120Gi"}}}}`)
	require.EqualValues(t, 120*gibi, pending.Bytes, "what was asked for, until it is bound")
}

func TestHardwareHasKubeVirtsDefaults(t *testing.T) {
	tests := map[string]struct {
		spec string
		want func(h *Hardware)
	}{
		"nothing set":               {`{}`, func(*Hardware) {}},
		"cores only":                {`{"domain":{"cpu":{"cores":4}}}`, func(h *Hardware) { h.Topology = Topology{1, 4, 1} }},
		"topology before limits":    {`{"domain":{"cpu":{"threads":2},"resources":{"limits":{"cpu":"8"}}}}`, func(h *Hardware) { h.Topology = Topology{1, 1, 2} }},
		"a model alone":             {`{"domain":{"cpu":{"model":"EPYC"},"resources":{"limits":{"cpu":"8"}}}}`, func(h *Hardware) { h.Topology, h.CPUModel = Topology{8, 1, 1}, "EPYC" }},
		"CPUs from limits":          {`{"domain":{"resources":{"limits":{"cpu":"6"},"requests":{"cpu":"2"}}}}`, func(h *Hardware) { h.Topology = Topology{6, 1, 1} }},
		"CPUs from requests":        {`{"domain":{"resources":{"requests":{"cpu":"2500m"}}}}`, func(h *Hardware) { h.Topology = Topology{3, 1, 1} }},
		"memory of the guest first": {`{"domain":{"memory":{"guest":"2Gi"},"resources":{"requests":{"memory":"1Gi"}}}}`, func(h *Hardware) { h.Memory = 2 * gibi }},
		"memory from requests":      {`{"domain":{"resources":{"requests":{"memory":"1Gi"},"limits":{"memory":"4Gi"}}}}`, func(h *Hardware) { h.Memory = gibi }},
		"memory from limits":        {`{"domain":{"resources":{"limits":{"memory":"4Gi"}}}}`, func(h *Hardware) { h.Memory = 4 * gibi }},
		"memory from huge pages":    {`{"domain":{"memory":{"hugepages":{"pageSize":"1Gi"}}}}`, func(h *Hardware) { h.Memory = gibi }},
		"a page size of nonsense":   {`{"domain":{"memory":{"hugepages":{"pageSize":"huge"}}}}`, func(*Hardware) {}},
		"EFI is secure by default":  {`{"domain":{"firmware":{"bootloader":{"efi":{}}}}}`, func(h *Hardware) { h.EFI, h.SecureBoot = true, true }},
		"EFI, secure":               {`{"domain":{"firmware":{"bootloader":{"efi":{"secureBoot":true}}}}}`, func(h *Hardware) { h.EFI, h.SecureBoot = true, true }},
		"EFI, not secure":           {`{"domain":{"firmware":{"bootloader":{"efi":{"secureBoot":false}}}}}`, func(h *Hardware) { h.EFI = true }},
		"BIOS":                      {`{"domain":{"firmware":{"bootloader":{"bios":{}}}}}`, func(*Hardware) {}},
		"arm64 has EFI": {`{"architecture":"arm64"}`, func(h *Hardware) {
			h.Architecture, h.EFI, h.CPUModel = "arm64", true, "host-passthrough"
		}},
		"arm64 is not secure by default": {`{"architecture":"arm64","domain":{"firmware":{"bootloader":{"efi":{}}}}}`, func(h *Hardware) {
			h.Architecture, h.EFI, h.CPUModel = "arm64", true, "host-passthrough"
		}},
		"arm64 has virtio disks": {`{"architecture":"arm64","domain":{"devices":{"disks":[{"name":"a","disk":{}},{"name":"b","cdrom":{}}]}}}`, func(h *Hardware) {
			h.Architecture, h.EFI, h.CPUModel = "arm64", true, "host-passthrough"
			h.Disks = []Disk{{Name: "a", Bus: "virtio"}, {Name: "b", Bus: "virtio", CDROM: true}}
		}},
		"s390x has virtio disks": {`{"architecture":"s390x","domain":{"devices":{"disks":[{"name":"a","lun":{}}]}}}`, func(h *Hardware) {
			h.Architecture, h.Disks = "s390x", []Disk{{Name: "a", Bus: "virtio"}}
		}},
		"amd64 has SATA disks": {`{"domain":{"devices":{"disks":[{"name":"a","disk":{}},{"name":"b","cdrom":{}},{"name":"c","lun":{}}]}}}`, func(h *Hardware) {
			h.Disks = []Disk{{Name: "a", Bus: "sata"}, {Name: "b", Bus: "sata", CDROM: true}, {Name: "c", Bus: "sata"}}
		}},
		"a disk that names no kind": {`{"domain":{"devices":{"disks":[{"name":"a"}]}}}`, func(h *Hardware) { h.Disks = []Disk{{Name: "a", Bus: "sata", bare: true}} }},
		"no interfaces":             {`{"domain":{"devices":{"interfaces":[]}}}`, func(*Hardware) {}},
		"no grace is not the same":  {`{"terminationGracePeriodSeconds":0}`, func(h *Hardware) { h.GracePeriod = 0 }},
		"an absurd boot order": {`{"domain":{"devices":{"disks":[{"name":"a","bootOrder":9000000000000000000}]}}}`, func(h *Hardware) {
			h.Disks = []Disk{{Name: "a", Bus: "sata", bare: true, BootOrder: 9_000_000_000_000_000_000}}
		}},
		"an absurd number of CPUs": {`{"domain":{"resources":{"limits":{"cpu":"9E"}}}}`, func(h *Hardware) { h.Topology = Topology{1 << 16, 1, 1} }},
		"volumes without disks": {`{"domain":{"devices":{"disks":[{"name":"b"}],"filesystems":[{"name":"c"}]}},"volumes":[{"name":"c"},{"name":"a","emptyDisk":{"capacity":"1Gi"}},{"name":"b"}]}`, func(h *Hardware) {
			h.Disks = []Disk{{Name: "b", Bus: "sata", bare: true}, {Name: "a", Bus: "sata", implicit: true, content: contentBlank, VolumeKind: "emptyDisk", Bytes: gibi}}
		}},
		"an empty disk of no size": {`{"domain":{"devices":{"disks":[{"name":"a","disk":{}}]}},"volumes":[{"name":"a","emptyDisk":{}}]}`, func(h *Hardware) {
			h.Disks = []Disk{{Name: "a", Bus: "sata", VolumeKind: "emptyDisk", content: contentBlank}}
		}},
		"config drive is cloud-init": {`{"domain":{"devices":{"disks":[{"name":"a","disk":{}}]}},"volumes":[{"name":"a","cloudInitConfigDrive":{}}]}`, func(h *Hardware) { h.Disks = []Disk{{Name: "a", Bus: "sata", VolumeKind: "cloudInit"}} }},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			want := Hardware{Topology: Topology{1, 1, 1}, GracePeriod: -1, Disks: []Disk{}, NICs: []NIC{}}
			tc.want(&want)
			var spec wireSpec
			require.NoError(t, json.Unmarshal([]byte(tc.spec), &spec))
			got := spec.hardware()
			got.Present = SpecFields{}
			require.Equal(t, want, got)
		})
	}
}

func TestSpecIsKnownByItsParts(t *testing.T) {
	tests := map[string]struct {
		spec string
		want SpecFields
	}{
		"nothing":         {`{}`, SpecFields{}},
		"empty lists":     {`{"domain":{"devices":{"disks":[]}},"volumes":[]}`, SpecFields{Disks: true, Volumes: true}},
		"no list":         {`{"domain":{"devices":{"disks":null}},"volumes":null}`, SpecFields{}},
		"firmware":        {`{"domain":{"firmware":{"uuid":"a"}}}`, SpecFields{Firmware: true}},
		"BIOS":            {`{"domain":{"firmware":{"bootloader":{"bios":{}}}}}`, SpecFields{Firmware: true, bootloader: true}},
		"EFI":             {`{"domain":{"firmware":{"bootloader":{"efi":{}}}}}`, SpecFields{Firmware: true, bootloader: true, EFI: true}},
		"persistent EFI":  {`{"domain":{"firmware":{"bootloader":{"efi":{"persistent":true}}}}}`, SpecFields{Firmware: true, bootloader: true, EFI: true, Persistent: true}},
		"neither":         {`{"domain":{"firmware":{"bootloader":{}}}}`, SpecFields{Firmware: true}},
		"features":        {`{"domain":{"features":{"acpi":{}}}}`, SpecFields{Features: true}},
		"SMM":             {`{"domain":{"features":{"smm":{}}}}`, SpecFields{Features: true, SMM: true}},
		"SMM switched on": {`{"domain":{"features":{"smm":{"enabled":true}}}}`, SpecFields{Features: true, SMM: true}},
		"SMM off":         {`{"domain":{"features":{"smm":{"enabled":false}}}}`, SpecFields{Features: true, SMM: true, SMMOff: true}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var spec wireSpec
			require.NoError(t, json.Unmarshal([]byte(tc.spec), &spec))
			require.Equal(t, tc.want, spec.hardware().Present)
		})
	}
}

func TestOurDevicesAreKnownByTheirNames(t *testing.T) {
	tests := map[string]struct {
		spec string
		want []Drive
	}{
		"none": {`{"domain":{"devices":{"disks":[{"name":"cd","cdrom":{}}]}}}`, nil},
		"an empty tray": {
			`{"domain":{"devices":{"disks":[{"name":"a"},{"name":"kubevirt-redfish-cd","cdrom":{}}]}},"volumes":[{"name":"a"}]}`,
			[]Drive{{Device: "Cd", DiskIndex: 1, VolumeIndex: -1}},
		},
		"both with media": {
			`{"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-usb"},{"name":"kubevirt-redfish-cd","cdrom":{}}]}},"volumes":[
			{"name":"kubevirt-redfish-cd","dataVolume":{"name":"kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa","hotpluggable":true}},{"name":"kubevirt-redfish-usb","dataVolume":{"name":"kubevirt-redfish-bbbbbbbbbbbbbbbbbbbbbbbb"}}]}`,
			[]Drive{{Device: "Cd", DiskIndex: 1, VolumeIndex: 0, PVC: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa", Hotpluggable: true}, {Device: "USBStick", DiskIndex: 0, VolumeIndex: 1, PVC: "kubevirt-redfish-bbbbbbbbbbbbbbbbbbbbbbbb"}},
		},
		"a volume whose disk is gone": {`{"volumes":[{"name":"kubevirt-redfish-cd","dataVolume":{"name":"kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}}]}`, []Drive{{Device: "Cd", DiskIndex: -1, PVC: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}}},
		"the user's own, of our names": {
			`{"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-usb","disk":{}},{"name":"kubevirt-redfish-cd","cdrom":{}}]}},"volumes":[
			{"name":"kubevirt-redfish-cd","persistentVolumeClaim":{"claimName":"mine"}},{"name":"kubevirt-redfish-usb","dataVolume":{"name":"mine"}}]}`, nil,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var spec wireSpec
			require.NoError(t, json.Unmarshal([]byte(tc.spec), &spec))
			require.Equal(t, tc.want, spec.hardware().Drives)
		})
	}
}

func TestContentsThatTheDefinitionTells(t *testing.T) {
	vm := decoded[WireVM, *VM](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":{
		"dataVolumeTemplates":[{"metadata":{"name":"new"},"spec":{"source":{"blank":{}}}},{"metadata":{"name":"copy"},"spec":{"source":{"pvc":{}}}}],
		"template":{"spec":{"volumes":[{"name":"new","dataVolume":{"name":"new"}},{"name":"copy","dataVolume":{"name":"copy"}},
		{"name":"own","dataVolume":{"name":"own"}},{"name":"image","containerDisk":{}},{"name":"scratch","emptyDisk":{}}]}}}}`)
	var got []diskContent
	for _, d := range vm.Template.Disks {
		require.True(t, d.implicit)
		got = append(got, d.content)
	}
	require.Equal(t, []diskContent{contentBlank, contentImage, contentUnknown, contentImage, contentBlank}, got)
}

func TestRunStrategyOfBothKindsOfVM(t *testing.T) {
	tests := map[string]struct {
		spec   string
		want   RunStrategy
		legacy bool
	}{
		"run strategy":  {`{"runStrategy":"Manual"}`, Manual, false},
		"running":       {`{"running":true}`, Always, true},
		"not running":   {`{"running":false}`, Halted, true},
		"neither":       {`{}`, Halted, true},
		"a newer value": {`{"runStrategy":"OnTuesdays"}`, "OnTuesdays", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			vm := decoded[WireVM, *VM](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":`+tc.spec+`}`)
			require.Equal(t, tc.want, vm.RunStrategy)
			require.Equal(t, tc.legacy, vm.UsesSpecRunning)
		})
	}
}

func TestAnnotationsThatAreNotThere(t *testing.T) {
	vm := func(metadata string) *VM {
		return decoded[WireVM, *VM](t, `{"metadata":{"name":"a","resourceVersion":"1"`+metadata+`}}`)
	}
	require.False(t, vm("").HasAnnotations, "the map itself has to be made")
	require.True(t, vm(`,"annotations":{}`).HasAnnotations)
	require.True(t, vm(`,"annotations":{"other":"x"}`).HasAnnotations)
	require.Zero(t, vm(`,"annotations":{"other":"x"}`).Annotations)
}

func TestPowerOnAnnotation(t *testing.T) {
	held := PendingStart{Version: 1, ID: "c0ffee", Reset: "On", State: StartWaiting, Since: noon}
	tests := map[string]struct {
		text string
		want *PendingStart
	}{
		"none":         {"", nil},
		"not JSON":     {"waiting", nil},
		"without id":   {`{"v":1,"state":"waiting"}`, nil},
		"no version":   {`{"id":"c0ffee","state":"waiting"}`, nil},
		"held":         {held.String(), &held},
		"foreign id":   {`{"v":1,"id":"../../Systems/x\r\n","state":"waiting"}`, nil},
		"newer format": {`{"v":9,"id":"c0ffee","state":"waiting","why":{"media":["cd"]}}`, &PendingStart{Version: 9, ID: "c0ffee", State: StartWaiting}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, ParsePendingStart(tc.text))
		})
	}
}

func TestObjectWithoutAProperVersionIsRefused(t *testing.T) {
	for _, version := range []string{"", "abc", "-1", "18446744073709551616"} {
		_, err := (&WireVM{Metadata: wireMeta{Name: "a", Namespace: "cp1", ResourceVersion: version}}).Convert()
		require.ErrorContains(t, err, "cp1/a", version)
	}
}
