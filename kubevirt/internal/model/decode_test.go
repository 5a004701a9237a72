package model

import (
	"encoding/json"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestVMIsDecoded(t *testing.T) {
	want := &VM{
		Meta: Meta{
			Key: Key{"cp1", "node-0.lab"}, UID: "0a1b2c3d-0000-4000-8000-000000000001", ResourceVersion: 812345, Created: mustParseTime(t, "2026-06-30T08:00:00Z"),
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
			Architecture: "amd64", CPUModel: "Cascadelake-Server", Topology: Topology{2, 4, 1}, Memory: 16 * gib,
			EFI: true, SecureBoot: true, GracePeriod: 300, Present: SpecFields{
				Metadata: NoOtherAnnotations,
				Chassis:  true, Details: PersistentSet,
				Firmware: true, bootloader: true, EFI: true, Persistent: true, Disks: true, Volumes: true, VolumeCount: 10,
			},
			Disks: []Disk{
				{
					Name: "root", Bus: "virtio", Serial: "DISK-1", BootOrder: 1, VolumeKind: "dataVolume", PVC: "node-0-root", Bytes: 120 * gib,
					content: contentBlank,
				},
				{Name: "data", Bus: "sata", VolumeKind: "persistentVolumeClaim", PVC: "node-0-data", Bytes: 1e9, content: contentImage},
				{Name: "lun", Bus: "scsi", VolumeKind: "persistentVolumeClaim", PVC: "shared"},
				{Name: "cd", Bus: "sata", CDROM: true, BootOrder: 3, VolumeKind: "dataVolume", PVC: "iso"},
				{Name: "scratch", Bus: "virtio", VolumeKind: "emptyDisk", Bytes: 2 * gib, content: contentBlank},
				{Name: "host", Bus: "virtio", VolumeKind: "hostDisk", Bytes: 3 * gib},
				{Name: "image", Bus: "virtio", VolumeKind: "containerDisk", content: contentImage},
				{Name: "init", Bus: "virtio", VolumeKind: "cloudInit"},
				{Name: "base", Bus: "virtio", VolumeKind: "ephemeral", PVC: "golden"},
				{Name: "notes", Bus: "virtio"},
				{Name: "tray", Bus: "sata", CDROM: true},
			},
			NICs: []NIC{{Name: "machine", MAC: "02:00:00:C1:00:00", BootOrder: 2}, {Name: "fast", MAC: "02-00-00-c1-00-01"}, {Name: "pod"}},
		},
		Conditions: PackConditions(
			Condition{"Ready", "False", "VMINotExists", "VMI does not exist", mustParseTime(t, "2026-07-01T10:00:00Z")},
			Condition{Kind: "RestartRequired", Status: "True"},
		),
		Requests: []ChangeRequest{{"Stop", "vmi-1"}, {"Start", ""}},
		Optional: &OptionalFields{StartFailures: 3, RetryAfter: new(mustParseTime(t, "2026-07-01T12:01:00Z"))},
	}
	require.Equal(t, want, mustDecode[WireVM, *VM](t, readTestdata(t, "vm-full.json")))
}

func TestVMIIsDecoded(t *testing.T) {
	want := &VMI{
		Meta: Meta{
			Key: Key{"cp1", "node-0"}, UID: "0a1b2c3d-0000-4000-8000-000000000002", ResourceVersion: 812399,
			Created: mustParseTime(t, "2026-07-01T09:59:00Z"), Deleted: mustParseTime(t, "2026-07-01T12:00:00Z"),
		},
		Hardware: Hardware{
			UUID: "5d307ca9-b3ef-428c-8861-06e72d69f223", Serial: "SN-0042", Architecture: "amd64",
			CPUModel: "host-model", Topology: Topology{1, 8, 1}, Memory: 16 * gib, GracePeriod: 0, BIOSSerial: true,
			Present: SpecFields{Firmware: true, bootloader: true, UseSerial: true, Disks: true, Volumes: true, VolumeCount: 1},
			Disks:   []Disk{{Name: "root", Bus: "virtio", VolumeKind: "dataVolume", PVC: "node-0-root"}},
			NICs:    []NIC{{Name: "machine", MAC: "02:00:00:c1:00:00"}},
		},
		Phase: "Running", Node: "host-1", RunningSince: mustParseTime(t, "2026-07-01T10:00:00Z"),
		Conditions: PackConditions(
			Condition{Kind: "Ready", Status: "True", Since: mustParseTime(t, "2026-07-01T10:00:30Z")},
			Condition{Kind: "AgentConnected", Status: "True"},
		),
		NICs: []NICStatus{
			{Name: "machine", MAC: "02:00:00:c1:00:00", Addresses: []string{"192.0.2.10", "2001:db8::10"}},
			{Name: "spare", MAC: "02:00:00:c1:00:01", Down: true},
			{MAC: "6e:00:00:00:00:01"},
		},
		Volumes:  []VolumeStatus{{Name: "root", Bytes: 128 * gib}, {Name: "image", Bytes: 44 * mib}, {Name: "init", Bytes: mib}, {Name: "pending", Bytes: 0}},
		Topology: Topology{2, 8, 1}, Memory: 32 * gib, GuestOS: "Fedora Linux 44",
	}
	require.Equal(t, want, mustDecode[WireVMI, *VMI](t, readTestdata(t, "vmi-running.json")))
}

// KubeVirt copies an incomplete topology from the spec to the status.
func TestCountsThatAVMIsTopologyOmitsAreOne(t *testing.T) {
	for reported, want := range map[string]Topology{
		`{}`:                      {},
		`{"sockets":2}`:           {2, 1, 1},
		`{"sockets":2,"cores":4}`: {2, 4, 1},
		`{"cores":4}`:             {1, 4, 1},
	} {
		vmi := mustDecode[WireVMI, *VMI](t, `{"metadata":{"resourceVersion":"1"},"status":{"currentCPUTopology":`+reported+`}}`)
		require.Equal(t, want, vmi.Topology, reported)
	}
}

func TestPVCSizeIsItsCapacityOrRequest(t *testing.T) {
	bound := mustDecode[WirePVC, *PVC](t, readTestdata(t, "pvc.json"))
	require.Equal(t, Key{"cp1", "node-0-root"}, bound.Key)
	require.EqualValues(t, 128*gib, bound.Bytes)
	pending := mustDecode[WirePVC, *PVC](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":{"resources":{"requests":{"storage":"120Gi"}}}}`)
	require.EqualValues(t, 120*gib, pending.Bytes, "an unbound PVC has its requested size")
}

// Anyone who can edit a VM chooses its quantities. Failing or hanging on one would stop the watch of the whole namespace.
func TestNoQuantityPreventsDecoding(t *testing.T) {
	tests := map[string]struct {
		memory string
		want   int64
	}{
		"number":                {`{"guest":1024}`, 1024},
		"null":                  {`{"guest":null}`, 0},
		"spaces":                {`{"guest":" 1Gi "}`, gib},
		"above int64":           {`{"guest":"1e19"}`, math.MaxInt64},
		"fractional exponent":   {`{"guest":"1e1.5"}`, 0}, // matches the CRD's pattern
		"huge exponent":         {`{"guest":"1e-999999999"}`, 0},
		"page size":             {`{"hugepages":{"pageSize":"1Gi"}}`, gib},
		"huge exponent in page": {`{"hugepages":{"pageSize":"1e-999999999"}}`, 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			vmi := mustDecode[WireVMI, *VMI](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":{"domain":{"memory":`+tc.memory+`}}}`)
			require.Equal(t, tc.want, vmi.Hardware.Memory)
		})
	}
}

func TestRunStrategyFallsBackToSpecRunning(t *testing.T) {
	tests := map[string]struct {
		spec        string
		want        RunStrategy
		usesRunning bool
	}{
		"run strategy":  {`{"runStrategy":"Manual"}`, Manual, false},
		"running":       {`{"running":true}`, Always, true},
		"not running":   {`{"running":false}`, Halted, true},
		"neither":       {`{}`, Halted, true},
		"unknown value": {`{"runStrategy":"OnTuesdays"}`, "OnTuesdays", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			vm := mustDecode[WireVM, *VM](t, `{"metadata":{"name":"a","resourceVersion":"1"},"spec":`+tc.spec+`}`)
			require.Equal(t, tc.want, vm.RunStrategy)
			require.Equal(t, tc.usesRunning, vm.UsesSpecRunning)
		})
	}
}

func TestAbsentAnnotationsDifferFromEmptyOnes(t *testing.T) {
	vm := func(metadata string) *VM {
		return mustDecode[WireVM, *VM](t, `{"metadata":{"name":"a","resourceVersion":"1"`+metadata+`}}`)
	}
	require.False(t, vm("").HasAnnotations, "a patch must create the map")
	require.True(t, vm(`,"annotations":{}`).HasAnnotations)
	require.True(t, vm(`,"annotations":{"other":"x"}`).HasAnnotations)
	require.Zero(t, vm(`,"annotations":{"other":"x"}`).Annotations)
}

func TestInvalidResourceVersionIsRejected(t *testing.T) {
	for _, version := range []string{"", "abc", "-1", "18446744073709551616"} {
		_, err := (&WireVM{Metadata: wireMeta{Name: "a", Namespace: "cp1", ResourceVersion: version}}).Convert()
		require.ErrorContains(t, err, "cp1/a", version)
	}
}

var eventEpoch = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// Clients of core/v1 and of events.k8s.io put timestamps in different fields.
func TestEventTimesAreDecodedFromBothAPIs(t *testing.T) {
	const common = `"metadata":{"name":"e","namespace":"cp1","uid":"u","resourceVersion":"7","creationTimestamp":"2026-01-02T03:04:05Z"},"involvedObject":{"kind":"VirtualMachine","name":"a"}`
	at := func(seconds int) time.Time { return eventEpoch.Add(time.Duration(seconds) * time.Second) }
	tests := map[string]struct {
		object string
		want   redfish.PlatformEvent
	}{
		"core": {
			`"reason":"R","message":"M","type":"Warning","count":3,"firstTimestamp":"2026-01-02T03:04:06Z","lastTimestamp":"2026-01-02T03:04:08Z","eventTime":null,"source":{"component":"c"}`,
			redfish.PlatformEvent{ID: "u", Reason: "R", Message: "M", Component: "c", Warning: true, First: at(1), Last: at(3), Count: 3},
		},
		"events.k8s.io": {
			`"reason":"R","type":"Normal","eventTime":"2026-01-02T03:04:07.000000Z","firstTimestamp":null,"lastTimestamp":null,"reportingComponent":"n"`,
			redfish.PlatformEvent{ID: "u", Reason: "R", Component: "n", First: at(2), Last: at(2), Count: 1},
		},
		"a series": {
			`"reason":"R","eventTime":"2026-01-02T03:04:07.000000Z","series":{"count":5,"lastObservedTime":"2026-01-02T03:04:09.000000Z"}`,
			redfish.PlatformEvent{ID: "u", Reason: "R", First: at(2), Last: at(4), Count: 5},
		},
		"no times": {`"reason":"R"`, redfish.PlatformEvent{ID: "u", Reason: "R", First: at(0), Last: at(0), Count: 1}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var w WireEvent
			require.NoError(t, json.Unmarshal([]byte("{"+common+","+tc.object+"}"), &w))
			r, err := w.Convert()
			require.NoError(t, err)
			require.Equal(t, Key{"cp1", "a"}, r.Involved)
			require.Equal(t, tc.want, r.PlatformEvent())
		})
	}
}

func TestDiskOfANewMemberIsBlankUnlessTheControllerKnowsBetter(t *testing.T) {
	const vm = `{"metadata":{"uid":"vm-1","resourceVersion":"1","annotations":{"kubevirt-redfish.io/member-status":%q},
"labels":{"app.kubernetes.io/managed-by":"kubevirt-redfish","vcp-cluster":"prod"}},
"spec":{"template":{"spec":{"volumes":[{"name":"root","dataVolume":{"name":"prod-0-root"}}]}}}}`
	for name, tc := range map[string]struct {
		report string
		blank  bool
	}{
		"no report yet":  {"", true},
		"new disks":      {`{"v":1,"vm":"vm-1","controlPlane":"prod","unused":{}}`, true},
		"an image":       {`{"v":1,"vm":"vm-1","controlPlane":"prod","unused":{"image":true}}`, false},
		"retained disks": {`{"v":1,"vm":"vm-1","controlPlane":"prod"}`, false},
		"a copied VM":    {`{"v":1,"vm":"vm-0","controlPlane":"prod","unused":{}}`, false},
	} {
		m := &Machine{VM: mustDecode[WireVM, *VM](t, fmt.Sprintf(vm, tc.report))}
		for _, efi := range []bool{false, true} {
			require.Equal(t, tc.blank, m.ShouldBootAfterDisk(&BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}, Capabilities{}, efi), name)
		}
	}
}
