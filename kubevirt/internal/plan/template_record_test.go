package plan

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// edit changes the VM's JSON as another writer does.
func (d *fakeVM) edit(change func(metadata, template map[string]any)) {
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	change(vm["metadata"].(map[string]any), vm["spec"].(map[string]any)["template"].(map[string]any))
	d.write([]byte(modeltest.ToJSON(d.t, vm)))
}

func (d *fakeVM) dropAnnotations() {
	d.edit(func(metadata, _ map[string]any) { delete(metadata, "annotations") })
}

// setRecord replaces the template's record, or removes it for "".
func (d *fakeVM) setRecord(record string) {
	d.edit(func(_, template map[string]any) {
		template["metadata"] = map[string]any{}
		if record != "" {
			template["metadata"] = map[string]any{"annotations": map[string]any{model.BootRecordAnnotation: record}}
		}
	})
}

func (d *fakeVM) record() string { return d.machine().VM.OptionalFields().BootRecord }

// reconcile does the background work for an outdated record, and requires that there was some.
func (d *fakeVM) reconcile() {
	d.t.Helper()
	require.True(d.t, d.machine().IsBootRecordOutdated())
	d.syncTemplate()
	require.False(d.t, d.machine().IsBootRecordOutdated())
}

func TestSpecWithoutAnnotationsIsUndone(t *testing.T) {
	for _, devices := range [][]string{{"root=disk:1", "net=nic:2"}, {"root=implicit", "net=nic"}, {"root=disk:7", "net=nic", "Reboot"}} {
		for _, override := range [][]string{{"Once", "Pxe"}, {"Continuous", "Pxe"}, {"Once", "Cd"}} {
			d := newFakeVM(t, devices)
			d.runStep([]string{"+cd"})
			unarmed := d.format()
			d.runStep(override)
			require.False(t, d.machine().IsBootRecordOutdated())
			d.dropAnnotations()
			require.False(t, d.machine().Override().IsArmed())
			d.reconcile()
			require.Equal(t, unarmed, d.format())
			d.requireRestorable()
		}
	}
}

func TestPersistentPositionOfTheCDTravelsWithTheSpec(t *testing.T) {
	d := newFakeVM(t, []string{"root=disk:1"})
	d.runStep([]string{"+cd"})
	d.runStep([]string{"order", "CD", "root"})
	d.dropAnnotations()
	d.reconcile()
	require.Equal(t, "CD:1 root:2", d.format())
}

// Earlier releases write the spec and the VM's annotation, and neither read nor write the record.
func TestRecordFollowsAnEarlierRelease(t *testing.T) {
	for name, tc := range map[string]struct {
		before, byEarlier []string
		want              string
	}{
		"it arms an override":   {[]string{"Disabled"}, []string{"Once", "Pxe"}, "net:1 root:2 CD:3 Terminate"},
		"it changes the target": {[]string{"Once", "Cd"}, []string{"Once", "Pxe"}, "net:1 root:2 CD:3 Terminate"},
		"it ends an override":   {[]string{"Once", "Pxe"}, []string{"Disabled", "None"}, "root:1 CD:2"},
		"it moves the CD back":  {[]string{"order", "CD", "root"}, []string{"order", "root", "CD"}, "root:1 CD:2"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newFakeVM(t, []string{"root=disk", "net=nic"})
			d.runStep([]string{"+cd"})
			d.runStep(tc.before)
			stale := d.record()
			d.runStep(tc.byEarlier)
			current := d.record()
			d.setRecord(stale)
			d.reconcile()
			require.Equal(t, tc.want, d.format())
			require.Equal(t, current, d.record())
			d.requireRestorable()
		})
	}
}

// A spec of an earlier release has no record, but the order of the virtual CD is never the user's.
func TestCDDoesNotStayFirstWithoutARecord(t *testing.T) {
	d := newFakeVM(t, []string{"root=disk:1", "no-gates", "started"})
	d.runStep([]string{"+cd"})
	d.runStep([]string{"Once", "Cd"})
	d.dropAnnotations()
	d.setRecord("")
	d.reconcile()
	require.Equal(t, "root:2 CD:3", d.format())
}

func TestRevertedTemplateIsNotFought(t *testing.T) {
	for _, keepsRecord := range []bool{true, false} {
		d := newFakeVM(t, []string{"root=disk:1", "data=implicit", "net=nic"})
		d.runStep([]string{"+cd"})
		d.runStep([]string{"Once", "Pxe"})
		record := d.record()
		d.revert()
		if keepsRecord {
			d.setRecord(record)
		}
		require.False(t, d.machine().IsBootRecordOutdated())
	}
}

func TestRecordKeepsOtherTemplateAnnotations(t *testing.T) {
	for _, metadata := range []string{`{"annotations":{"a":"b"}}`, `{"labels":{"a":"b"}}`} {
		d := newFakeVM(t, []string{"root=disk:1", "net=nic"})
		d.edit(func(_, template map[string]any) { template["metadata"] = json.RawMessage(metadata) })
		d.userDoc = d.doc
		d.runStep([]string{"Once", "Pxe"})
		require.Contains(t, string(d.doc), `"a":"b"`)
		require.NotEmpty(t, d.record())
		d.requireRestorable()
	}
}

// KubeVirt copies the record to the VMI and its pod, which more people can read.
func TestRecordHasNoURL(t *testing.T) {
	boot := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, HTTP: true, HTTPURI: "https://images.test/a.iso?token=s3cret"}
	record := boot.Record(model.BootDevices{{Kind: redfish.BootCd, VirtualCD: true}})
	require.JSONEq(t, `{"v":1,"enabled":"Once","target":"Cd"}`, record)
}

func TestNewerRecordIsLeftAlone(t *testing.T) {
	d := newFakeVM(t, []string{"root=disk:1", "net=nic"})
	d.setRecord(`{"v":2}`)
	require.False(t, d.machine().IsBootRecordOutdated())
	_, err := Configure(d.machine(), modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe), d.caps)
	require.ErrorIs(t, err, redfish.ErrConflict)
}

func TestVMIFromARestoredSpecIsAnInstaller(t *testing.T) {
	const text = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vmi-1","resourceVersion":"200",
		"annotations":{"kubevirt-redfish.io/boot-record":"{\"v\":1,\"enabled\":\"Once\",\"target\":\"Pxe\"}"}},"status":{"phase":"Running"}}`
	d := newFakeVM(t, []string{"root=disk:1", "net=nic"})
	d.vmi = modeltest.Decode[model.WireVMI, *model.VMI](t, text)
	require.NotEqual(t, model.NoInstaller, d.machine().Installation().Target)
}

// The VMI of the restart belonged to the original.
func TestCopyOfAnInstallingVMStaysOff(t *testing.T) {
	d := newFakeVM(t, []string{"root=disk:1", "net=nic", "RerunOnFailure"})
	d.runStep([]string{"Once", "Pxe"})
	d.runStep([]string{"booted"})
	d.vmi = nil
	require.True(t, d.machine().IsRestartDue())
	var vm map[string]any
	require.NoError(t, json.Unmarshal(d.doc, &vm))
	delete(vm, "status")
	d.write([]byte(modeltest.ToJSON(t, vm)))
	require.False(t, d.machine().IsRestartDue())
}
