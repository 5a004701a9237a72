package store

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const earlierClaimName = "node-0-bootiso-1700000000-123456"

// earlierVM is a machine that is off, with the disk and the CD of the earlier product, which booted from the CD.
func earlierVM(marks map[string]string, change func(vm map[string]any)) map[string]any {
	labels, notes := map[string]string{}, map[string]string{}
	for name, value := range marks {
		if slices.Contains([]string{markers.EarlierOnce, markers.EarlierImport, markers.EarlierPower}, name) {
			labels[name] = value
		} else {
			notes[name] = value
		}
	}
	vm := map[string]any{
		"metadata": map[string]any{"namespace": "cp1", "name": "node-0", "uid": "vm-1", "resourceVersion": "10", "generation": 1, "labels": labels, "annotations": notes},
		"spec": map[string]any{"runStrategy": "Halted", "template": map[string]any{"spec": map[string]any{
			"domain": map[string]any{"rebootPolicy": "Terminate", "devices": map[string]any{"disks": []any{
				map[string]any{"name": "root", "disk": map[string]any{}, "bootOrder": 2},
				map[string]any{"name": "cdrom0", "cdrom": map[string]any{}, "bootOrder": 1},
			}}},
			"volumes": []any{
				map[string]any{"name": "root", "dataVolume": map[string]any{"name": "root"}},
				map[string]any{"name": "cdrom0", "persistentVolumeClaim": map[string]any{"claimName": earlierClaimName}},
			},
		}}},
	}
	if change != nil {
		change(vm)
	}
	return vm
}

func inheriting(t testing.TB, vm map[string]any, vmi *model.VMI) *model.Machine {
	t.Helper()
	text, err := json.Marshal(vm)
	require.NoError(t, err)
	s := New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	s.Now = func() time.Time { return modeltest.Noon }
	s.SetVMI(modeltest.Node0, vmi)
	var w model.WireVM
	require.NoError(t, json.Unmarshal(text, &w))
	r, err := w.Convert()
	require.NoError(t, err)
	s.SetVM(r.Key, r)
	return s.Get(r.Key)
}

func formatLegacyState(l model.LegacyState) string {
	var words []string
	if b := l.Boot; b != nil {
		words = append(words, string(b.Enabled)+" "+string(b.Target))
		for _, name := range slices.Sorted(maps.Keys(b.Disks)) {
			words = append(words, fmt.Sprintf("%s:%d", name, b.Disks[name].Original))
		}
		if b.OriginalPolicy != nil {
			words = append(words, "policy="+*b.OriginalPolicy)
		}
		if b.VMI != "" {
			words = append(words, "instance="+b.VMI)
		}
	}
	if medium := l.CD; medium != nil {
		words = append(words, fmt.Sprint(medium.State, " ", medium.Image, " ", medium.LegacyPVC, " #", medium.Insertion))
	}
	if l.PendingStart != nil {
		words = append(words, "held "+l.PendingStart.Reset)
	}
	for _, mark := range l.Dropped {
		words = append(words, "dropped "+mark)
	}
	return strings.Join(words, ", ")
}

// What the marks of the earlier product mean.
func TestMarksOfTheEarlierProductMean(t *testing.T) {
	once := map[string]string{
		markers.EarlierOnce: "enabled", markers.EarlierEnabled: "Once", markers.EarlierTarget: "Cd", markers.EarlierMode: "UEFI",
		markers.EarlierOrders: `[{"diskName":"root","bootOrder":1}]`, markers.EarlierInstance: "vmi-0", markers.EarlierPolicy: "Reboot",
	}
	image := map[string]string{markers.EarlierImage: "http://img.example.test/a.iso"}
	importing := map[string]string{markers.EarlierImage: "http://img.example.test/a.iso", markers.EarlierImport: "copy-iso-1", markers.EarlierPower: "On"}
	with := func(base map[string]string, words ...string) map[string]string {
		changed := maps.Clone(base)
		for i := 0; i < len(words); i += 2 {
			if changed[words[i]] = words[i+1]; words[i+1] == "absent" {
				delete(changed, words[i])
			}
		}
		return changed
	}
	noted := func(name, value string) func(map[string]any) {
		return func(vm map[string]any) {
			vm["metadata"].(map[string]any)["annotations"].(map[string]string)[name] = value
		}
	}
	spec := func(vm map[string]any) map[string]any {
		return vm["spec"].(map[string]any)["template"].(map[string]any)["spec"].(map[string]any)
	}
	claimed := func(pvc string) func(map[string]any) {
		return func(vm map[string]any) {
			spec(vm)["volumes"].([]any)[1].(map[string]any)["persistentVolumeClaim"] = map[string]any{"claimName": pvc}
		}
	}
	running := &model.VMI{Meta: model.Meta{Key: modeltest.Node0, UID: "vmi-1", ResourceVersion: 5}, Phase: model.PhaseRunning}
	tests := map[string]struct {
		marks map[string]string
		vm    func(map[string]any)
		vmi   *model.VMI
		want  string
	}{
		"once":                           {marks: once, want: "Once Cd, cdrom0:0, root:1, policy=Reboot, instance=vmi-0"},
		"once, of a VM without a policy": {marks: with(once, markers.EarlierPolicy, ""), want: "Once Cd, cdrom0:0, root:1, policy=, instance=vmi-0"},
		"once, the policy is the user's": {marks: with(once, markers.EarlierPolicy, "Terminate"), want: "Once Cd, cdrom0:0, root:1, instance=vmi-0"},
		"once, of a build that set none": {marks: with(once, markers.EarlierPolicy, "absent"), want: "Once Cd, cdrom0:0, root:1, instance=vmi-0"},
		"once, no orders before":         {marks: with(once, markers.EarlierOrders, "null", markers.EarlierInstance, ""), want: "Once Cd, cdrom0:0, root:0, policy=Reboot"},
		"once, a disk without an order":  {marks: with(once, markers.EarlierOrders, `[{"diskName":"root","bootOrder":null},{"diskName":"gone","bootOrder":3}]`), want: "Once Cd, cdrom0:0, root:0, policy=Reboot, instance=vmi-0"},
		"once, broken JSON":              {marks: with(once, markers.EarlierOrders, `[{"diskName":`), want: "Once Cd, cdrom0:0, root:0, policy=Reboot, instance=vmi-0, dropped " + markers.EarlierOrders},
		"once, an order below 0":         {marks: with(once, markers.EarlierOrders, `[{"diskName":"root","bootOrder":-1}]`), want: "Once Cd, cdrom0:0, root:0, policy=Reboot, instance=vmi-0, dropped " + markers.EarlierOrders},
		"once, from nothing it has":      {marks: with(once, markers.EarlierTarget, "Pxe"), want: "Disabled None, cdrom0:0, root:1, policy=Reboot, dropped " + markers.EarlierTarget},
		"once, with another word":        {marks: with(once, markers.EarlierOnce, "perhaps"), want: "dropped " + markers.EarlierOnce},
		"once, and ours is armed":        {marks: once, vm: noted(markers.Boot, `{"v":1,"enabled":"Continuous","target":"Hdd"}`), want: "dropped " + markers.EarlierOnce},
		"once, over numbers of ours":     {marks: with(once, markers.EarlierOrders, `[{"diskName":"root","bootOrder":7}]`), vm: noted(markers.Boot, `{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":7}}}`), want: "Once Cd, cdrom0:0, root:3, policy=Reboot, instance=vmi-0"},
		"once is over":                   {marks: with(once, markers.EarlierOnce, "absent")},
		"continuous":                     {marks: map[string]string{markers.EarlierEnabled: "Continuous", markers.EarlierTarget: "Cd"}, want: "Continuous Cd"},
		"continuous, not followed":       {marks: map[string]string{markers.EarlierEnabled: "Continuous", markers.EarlierTarget: "Hdd"}},
		"inserted":                       {marks: image, want: "ready http://img.example.test/a.iso " + earlierClaimName + " #1"},
		"inserted, after some of ours":   {marks: image, vm: noted(markers.MediaCd, modeltest.Medium("empty").String()), want: "ready http://img.example.test/a.iso " + earlierClaimName + " #6"},
		"inserted, and ours has one":     {marks: image, vm: noted(markers.MediaCd, modeltest.Medium("ready").String()), want: "dropped " + markers.EarlierImage},
		"inserted, the claim is cut": {marks: image, vm: func(vm map[string]any) {
			renamed(vm, strings.Repeat("n", 60))
			claimed(strings.Repeat("n", 52) + "-0a1b2c3d")(vm)
		}, want: "ready http://img.example.test/a.iso " + strings.Repeat("n", 52) + "-0a1b2c3d #1"},
		"inserted, the claim is another": {marks: image, vm: claimed("my-own-iso"), want: "dropped " + markers.EarlierImage},
		"inserted, the CD is gone":       {marks: image, vm: func(vm map[string]any) { delete(spec(vm), "volumes") }, want: "dropped " + markers.EarlierImage},
		"inserted, no URL":               {marks: map[string]string{markers.EarlierImage: "file:///etc/passwd"}, want: "dropped " + markers.EarlierImage},
		"inserted, a huge URL":           {marks: map[string]string{markers.EarlierImage: "http://a/" + strings.Repeat("x", 1<<17)}, want: "dropped " + markers.EarlierImage},
		"importing, on":                  {marks: importing, want: "importing http://img.example.test/a.iso " + earlierClaimName + " #1, held On"},
		"importing, restart while off":   {marks: with(importing, markers.EarlierPower, "ForceRestart"), want: "importing http://img.example.test/a.iso " + earlierClaimName + " #1, held ForceRestart"},
		"importing, restart while it runs": {marks: with(importing, markers.EarlierPower, "ForceRestart"), vmi: running,
			vm: func(vm map[string]any) { vm["spec"].(map[string]any)["runStrategy"] = "Always" }, want: "importing http://img.example.test/a.iso " + earlierClaimName + " #1, dropped " + markers.EarlierPower},
		"importing, off":               {marks: with(importing, markers.EarlierPower, "ForceOff"), want: "importing http://img.example.test/a.iso " + earlierClaimName + " #1, dropped " + markers.EarlierPower},
		"importing, the CD is gone":    {marks: importing, vm: func(vm map[string]any) { delete(spec(vm), "volumes") }, want: "importing http://img.example.test/a.iso  #1, held On"},
		"importing nobody knows what":  {marks: with(importing, markers.EarlierImage, "absent"), want: "dropped " + markers.EarlierImport + ", dropped " + markers.EarlierPower},
		"on, and ours is held already": {marks: map[string]string{markers.EarlierPower: "On"}, vm: noted(markers.PowerOn, `{"v":1,"id":"a","reset":"On","state":"waiting"}`), want: "dropped " + markers.EarlierPower},
		"a device that we do not know": {marks: map[string]string{"virtual-media.redfish/floppy": "http://img.example.test/a.img"}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := inheriting(t, earlierVM(tc.marks, tc.vm), tc.vmi)
			require.Equal(t, tc.want, formatLegacyState(m.LegacyState()))
		})
	}
}

func renamed(vm map[string]any, name string) { vm["metadata"].(map[string]any)["name"] = name }

// Before it is taken over, what the earlier product has left reads as if it had been.
func TestReadsShowWhatWillBeTakenOver(t *testing.T) {
	m := inheriting(t, earlierVM(map[string]string{
		markers.EarlierOnce: "enabled", markers.EarlierTarget: "Cd", markers.EarlierImage: modeltest.ImageURL, markers.EarlierImport: "cdi-claim", markers.EarlierPower: "On",
	}, nil), nil)
	boot, cd := render.Boot(m), render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon)
	power, _ := render.PowerState(m, modeltest.Noon)
	require.Equal(t, redfish.BootOnce, boot.Enabled)
	require.Equal(t, redfish.BootCd, boot.Target)
	require.Equal(t, redfish.PowerPoweringOn, power)
	require.Equal(t, []any{modeltest.ImageURL, true, redfish.StateStarting}, []any{cd.Image, cd.Inserted, cd.Status.State})
	require.Equal(t, redfish.TaskRunning, render.Tasks(m, modeltest.Noon)[1].State)
}

// A guest that has the image of the earlier product in its CD is shown with it; without the CD the image is gone.
func TestAdoptedMediumIsInTheGuest(t *testing.T) {
	vmi := &model.VMI{Meta: model.Meta{Key: modeltest.Node0, UID: "vmi-1", ResourceVersion: 5}, Phase: model.PhaseRunning}
	vm := func(vm map[string]any) { vm["spec"].(map[string]any)["runStrategy"] = "Always" }
	image := map[string]string{markers.EarlierImage: modeltest.ImageURL}
	m := inheriting(t, earlierVM(image, vm), vmi)
	require.Len(t, render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions, 1, "from the next start")
	has := *vmi
	has.Hardware = m.VM.Template
	m = inheriting(t, earlierVM(image, vm), &has)
	require.Empty(t, render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions)
	without := *m.VM
	without.Template.LegacyCD = nil
	gone := *m
	gone.VM = &without
	require.Equal(t, redfish.HealthWarning, render.VirtualMedia(&gone, redfish.MediaCd, false, modeltest.Noon).Status.Health)
	require.Equal(t, plan.InsertImport, plan.ClassifyInsert(&gone, redfish.MediaCd, modeltest.ImageURL))
	require.Equal(t, plan.InsertUnchanged, plan.ClassifyInsert(m, redfish.MediaCd, modeltest.ImageURL))
}

// Only machines that are served are taken over: others may have an earlier product of their own.
func TestMarksOfMachinesThatAreNotServedMeanNothing(t *testing.T) {
	m := inheriting(t, earlierVM(map[string]string{markers.EarlierPower: "On"}, nil), nil)
	s := New(auth.NewExposure(nil))
	s.SetVM(modeltest.Node0, m.VM)
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
	require.True(t, s.Get(modeltest.Node0).LegacySince.IsZero())
	var told []model.Key
	s.OnChange = func(k model.Key, _ *model.Machine) { told = append(told, k) }
	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	require.True(t, s.Get(modeltest.Node0).PendingStart.IsWaiting())
	require.Equal(t, []model.Key{modeltest.Node0}, told)
	s.Expose(auth.NewExposure(nil))
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
}

// Marks count from when they were first seen as they are.
func TestTheTimeOfMarksBeginsAnewWithEachChange(t *testing.T) {
	s, now := New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})), modeltest.Noon
	s.Now = func() time.Time { now = now.Add(time.Second); return now }
	version := uint64(10)
	seen := func(marks model.LegacyMarkers) time.Time {
		vm := *inheriting(t, earlierVM(nil, nil), nil).VM
		version++
		vm.ResourceVersion, vm.LegacyMarkers = version, marks
		s.SetVM(modeltest.Node0, &vm)
		return s.Get(modeltest.Node0).LegacySince
	}
	first := seen(model.LegacyMarkers{{IsLabel: true, Name: markers.EarlierOnce, Value: "enabled"}})
	require.Equal(t, modeltest.Noon.Add(time.Second), first)
	require.Equal(t, first, seen(model.LegacyMarkers{{IsLabel: true, Name: markers.EarlierOnce, Value: "enabled"}}))
	require.Equal(t, modeltest.Noon.Add(2*time.Second), seen(model.LegacyMarkers{{IsLabel: true, Name: markers.EarlierPower, Value: "On"}}))
	require.True(t, s.Get(modeltest.Node0).PendingStart.IsWaiting())
	require.Zero(t, seen(nil))
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
}

// Whatever stands in the marks, what is made of it can be read again, and laid out.
func FuzzMarksOfTheEarlierProduct(f *testing.F) {
	f.Add("enabled", "Cd", `[{"diskName":"root","bootOrder":1}]`, "Reboot", "http://img.example.test/a.iso", "On")
	f.Add("enabled", "Hdd", `[{"diskName":"root","bootOrder":9223372036854775807}]`, "", "https://u:p@h/%2e", "ForceOff")
	f.Add("", "None", "[null,{}]", "Terminate", "http://\x00", "PushPowerButton")
	f.Fuzz(func(t *testing.T, once, target, orders, policy, image, power string) {
		m := inheriting(t, earlierVM(map[string]string{
			markers.EarlierOnce: once, markers.EarlierTarget: target, markers.EarlierOrders: orders, markers.EarlierPolicy: policy,
			markers.EarlierEnabled: once, markers.EarlierImage: image, markers.EarlierPower: power,
		}, nil), nil)
		legacy := m.LegacyState()
		if legacy.Boot != nil {
			require.Equal(t, legacy.Boot.String() == "", model.ParseBootState(legacy.Boot.String()) == nil)
		}
		if legacy.CD != nil {
			require.NotNil(t, model.ParseMedium(legacy.CD.String()))
		}
		if legacy.PendingStart != nil {
			require.NotNil(t, model.ParsePendingStart(legacy.PendingStart.String()))
		}
		plan.Template(m, nil, m.DesiredDrives(model.Capabilities{RebootPolicy: true, EmptyTray: true}), model.Capabilities{RebootPolicy: true, EmptyTray: true})
	})
}
