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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const legacyPVC = "node-0-bootiso-1700000000-123456"

// legacyVM returns a stopped VM that the legacy implementation has set to boot from its CD.
func legacyVM(legacyMarkers map[string]string, change func(vm map[string]any)) map[string]any {
	labels, annotations := map[string]string{}, map[string]string{}
	for name, value := range legacyMarkers {
		if slices.Contains([]string{markers.LegacyOnce, markers.LegacyImport, markers.LegacyPower}, name) {
			labels[name] = value
		} else {
			annotations[name] = value
		}
	}
	vm := map[string]any{
		"metadata": map[string]any{
			"namespace": "cp1", "name": "node-0", "uid": "vm-1", "resourceVersion": "10", "generation": 1, "labels": labels,
			"annotations": annotations,
		},
		"spec": map[string]any{"runStrategy": "Halted", "template": map[string]any{"spec": map[string]any{
			"domain": map[string]any{"rebootPolicy": "Terminate", "devices": map[string]any{"disks": []any{
				map[string]any{"name": "root", "disk": map[string]any{}, "bootOrder": 2},
				map[string]any{"name": "cdrom0", "cdrom": map[string]any{}, "bootOrder": 1},
			}}},
			"volumes": []any{
				map[string]any{"name": "root", "dataVolume": map[string]any{"name": "root"}},
				map[string]any{"name": "cdrom0", "persistentVolumeClaim": map[string]any{"claimName": legacyPVC}},
			},
		}}},
	}
	if change != nil {
		change(vm)
	}
	return vm
}

func cacheVM(t testing.TB, vm map[string]any, vmi *model.VMI) *model.Machine {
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
			words = append(words, "vmi="+b.VMI)
		}
	}
	if medium := l.CD; medium != nil {
		words = append(words, fmt.Sprint(medium.State, " ", medium.Image, " ", medium.LegacyPVC, " #", medium.Insertion))
	}
	if l.PendingStart != nil {
		words = append(words, "pending "+l.PendingStart.Reset)
	}
	for _, marker := range l.Dropped {
		words = append(words, "dropped "+marker)
	}
	return strings.Join(words, ", ")
}

func TestLegacyMarkersAreTranslated(t *testing.T) {
	const wantImport = "importing http://img.example.test/a.iso " + legacyPVC + " #1"
	once := map[string]string{
		markers.LegacyOnce: "enabled", markers.LegacyEnabled: "Once", markers.LegacyTarget: "Cd", markers.LegacyMode: "UEFI",
		markers.LegacyOrders: `[{"diskName":"root","bootOrder":1}]`, markers.LegacyVMI: "vmi-0", markers.LegacyPolicy: "Reboot",
	}
	image := map[string]string{markers.LegacyImage: "http://img.example.test/a.iso"}
	importing := map[string]string{markers.LegacyImage: "http://img.example.test/a.iso", markers.LegacyImport: "copy-iso-1", markers.LegacyPower: "On"}
	with := func(base map[string]string, words ...string) map[string]string {
		changed := maps.Clone(base)
		for i := 0; i < len(words); i += 2 {
			if changed[words[i]] = words[i+1]; words[i+1] == "absent" {
				delete(changed, words[i])
			}
		}
		return changed
	}
	withAnnotation := func(name, value string) func(map[string]any) {
		return func(vm map[string]any) {
			vm["metadata"].(map[string]any)["annotations"].(map[string]string)[name] = value
		}
	}
	spec := func(vm map[string]any) map[string]any {
		return vm["spec"].(map[string]any)["template"].(map[string]any)["spec"].(map[string]any)
	}
	withPVC := func(pvc string) func(map[string]any) {
		return func(vm map[string]any) {
			spec(vm)["volumes"].([]any)[1].(map[string]any)["persistentVolumeClaim"] = map[string]any{"claimName": pvc}
		}
	}
	running := &model.VMI{Meta: model.Meta{Key: modeltest.Node0, UID: "vmi-1", ResourceVersion: 5}, Phase: model.PhaseRunning}
	tests := map[string]struct {
		markers map[string]string
		vm      func(map[string]any)
		vmi     *model.VMI
		want    string
	}{
		"once":                     {markers: once, want: "Once Cd, cdrom0:0, root:1, policy=Reboot, vmi=vmi-0"},
		"once, no original policy": {markers: with(once, markers.LegacyPolicy, ""), want: "Once Cd, cdrom0:0, root:1, policy=, vmi=vmi-0"},
		"once, user's Terminate":   {markers: with(once, markers.LegacyPolicy, "Terminate"), want: "Once Cd, cdrom0:0, root:1, vmi=vmi-0"},
		"once, no policy marker":   {markers: with(once, markers.LegacyPolicy, "absent"), want: "Once Cd, cdrom0:0, root:1, vmi=vmi-0"},
		"once, no original orders": {
			markers: with(once, markers.LegacyOrders, "null", markers.LegacyVMI, ""), want: "Once Cd, cdrom0:0, root:0, policy=Reboot",
		},
		"once, a disk without an order": {
			markers: with(once, markers.LegacyOrders, `[{"diskName":"root","bootOrder":null},{"diskName":"gone","bootOrder":3}]`),
			want:    "Once Cd, cdrom0:0, root:0, policy=Reboot, vmi=vmi-0",
		},
		"once, broken JSON": {
			markers: with(once, markers.LegacyOrders, `[{"diskName":`),
			want:    "Once Cd, cdrom0:0, root:0, policy=Reboot, vmi=vmi-0, dropped " + markers.LegacyOrders,
		},
		"once, negative order": {
			markers: with(once, markers.LegacyOrders, `[{"diskName":"root","bootOrder":-1}]`),
			want:    "Once Cd, cdrom0:0, root:0, policy=Reboot, vmi=vmi-0, dropped " + markers.LegacyOrders,
		},
		"once, target has no device": {
			markers: with(once, markers.LegacyTarget, "Pxe"),
			want:    "Disabled None, cdrom0:0, root:1, policy=Reboot, dropped " + markers.LegacyTarget,
		},
		"once, invalid label": {markers: with(once, markers.LegacyOnce, "perhaps"), want: "dropped " + markers.LegacyOnce},
		"once, override already armed": {
			markers: once, vm: withAnnotation(markers.Boot, `{"v":1,"enabled":"Continuous","target":"Hdd"}`),
			want: "dropped " + markers.LegacyOnce,
		},
		"once, orders already changed": {
			markers: with(once, markers.LegacyOrders, `[{"diskName":"root","bootOrder":7}]`),
			vm:      withAnnotation(markers.Boot, `{"v":1,"enabled":"Disabled","target":"None","disks":{"root":{"was":3,"is":7}}}`),
			want:    "Once Cd, cdrom0:0, root:3, policy=Reboot, vmi=vmi-0",
		},
		"once, consumed":          {markers: with(once, markers.LegacyOnce, "absent")},
		"continuous":              {markers: map[string]string{markers.LegacyEnabled: "Continuous", markers.LegacyTarget: "Cd"}, want: "Continuous Cd"},
		"continuous, not applied": {markers: map[string]string{markers.LegacyEnabled: "Continuous", markers.LegacyTarget: "Hdd"}},
		"inserted":                {markers: image, want: "ready http://img.example.test/a.iso " + legacyPVC + " #1"},
		"inserted after an eject": {
			markers: image, vm: withAnnotation(markers.MediaCd, modeltest.Medium("empty").String()),
			want: "ready http://img.example.test/a.iso " + legacyPVC + " #6",
		},
		"inserted, drive occupied": {
			markers: image, vm: withAnnotation(markers.MediaCd, modeltest.Medium("ready").String()), want: "dropped " + markers.LegacyImage,
		},
		"inserted, truncated PVC name": {markers: image, vm: func(vm map[string]any) {
			setName(vm, strings.Repeat("n", 60))
			withPVC(strings.Repeat("n", 52) + "-0a1b2c3d")(vm)
		}, want: "ready http://img.example.test/a.iso " + strings.Repeat("n", 52) + "-0a1b2c3d #1"},
		"inserted, user's PVC":     {markers: image, vm: withPVC("my-own-iso"), want: "dropped " + markers.LegacyImage},
		"inserted, the CD is gone": {markers: image, vm: func(vm map[string]any) { delete(spec(vm), "volumes") }, want: "dropped " + markers.LegacyImage},
		"inserted, invalid URL":    {markers: map[string]string{markers.LegacyImage: "file:///etc/passwd"}, want: "dropped " + markers.LegacyImage},
		"inserted, a huge URL": {
			markers: map[string]string{markers.LegacyImage: "http://a/" + strings.Repeat("x", 1<<17)}, want: "dropped " + markers.LegacyImage,
		},
		"importing, on":                {markers: importing, want: wantImport + ", pending On"},
		"importing, restart while off": {markers: with(importing, markers.LegacyPower, "ForceRestart"), want: wantImport + ", pending ForceRestart"},
		"importing, restart while on": {markers: with(importing, markers.LegacyPower, "ForceRestart"), vmi: running,
			vm: func(vm map[string]any) { vm["spec"].(map[string]any)["runStrategy"] = "Always" }, want: wantImport + ", dropped " + markers.LegacyPower},
		"importing, off": {markers: with(importing, markers.LegacyPower, "ForceOff"), want: wantImport + ", dropped " + markers.LegacyPower},
		"importing, the CD is gone": {
			markers: importing, vm: func(vm map[string]any) { delete(spec(vm), "volumes") },
			want: "importing http://img.example.test/a.iso  #1, pending On",
		},
		"importing without a URL": {
			markers: with(importing, markers.LegacyImage, "absent"),
			want:    "dropped " + markers.LegacyImport + ", dropped " + markers.LegacyPower,
		},
		"on, start already pending": {
			markers: map[string]string{markers.LegacyPower: "On"},
			vm:      withAnnotation(markers.PowerOn, `{"v":1,"id":"a","reset":"On","state":"waiting"}`), want: "dropped " + markers.LegacyPower,
		},
		"unknown device": {markers: map[string]string{"virtual-media.redfish/floppy": "http://img.example.test/a.img"}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := cacheVM(t, legacyVM(tc.markers, tc.vm), tc.vmi)
			require.Equal(t, tc.want, formatLegacyState(m.LegacyState()))
		})
	}
}

func setName(vm map[string]any, name string) { vm["metadata"].(map[string]any)["name"] = name }

func TestReadsReflectLegacyStateBeforeAdoption(t *testing.T) {
	m := cacheVM(t, legacyVM(map[string]string{
		markers.LegacyOnce: "enabled", markers.LegacyTarget: "Cd", markers.LegacyImage: modeltest.ImageURL, markers.LegacyImport: "cdi-claim", markers.LegacyPower: "On",
	}, nil), nil)
	boot, cd := render.Boot(m), render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon)
	power, _ := render.PowerState(m, modeltest.Noon)
	require.Equal(t, redfish.BootOnce, boot.Enabled)
	require.Equal(t, redfish.BootCd, boot.Target)
	require.Equal(t, redfish.PowerPoweringOn, power)
	require.Equal(t, []any{modeltest.ImageURL, true, redfish.StateStarting}, []any{cd.Image, cd.Inserted, cd.Status.State})
	require.Equal(t, redfish.TaskRunning, render.Tasks(m, modeltest.Noon)[1].State)
}

// The legacy image counts as inserted only while the VM has the legacy CD drive.
func TestAdoptedMediumIsInTheGuest(t *testing.T) {
	vmi := &model.VMI{Meta: model.Meta{Key: modeltest.Node0, UID: "vmi-1", ResourceVersion: 5}, Phase: model.PhaseRunning}
	vm := func(vm map[string]any) { vm["spec"].(map[string]any)["runStrategy"] = "Always" }
	image := map[string]string{markers.LegacyImage: modeltest.ImageURL}
	m := cacheVM(t, legacyVM(image, vm), vmi)
	require.Len(t, render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions, 1, "the guest gets it at the next start")
	withCD := *vmi
	withCD.Hardware = m.VM.Template
	m = cacheVM(t, legacyVM(image, vm), &withCD)
	require.Empty(t, render.VirtualMedia(m, redfish.MediaCd, false, modeltest.Noon).Status.Conditions)
	without := *m.VM
	without.Template.LegacyCD = nil
	gone := *m
	gone.VM = &without
	require.Equal(t, redfish.HealthWarning, render.VirtualMedia(&gone, redfish.MediaCd, false, modeltest.Noon).Status.Health)
	require.Equal(t, plan.InsertImport, plan.ClassifyInsert(&gone, redfish.MediaCd, modeltest.ImageURL))
	require.Equal(t, plan.InsertUnchanged, plan.ClassifyInsert(m, redfish.MediaCd, modeltest.ImageURL))
}

// A legacy server may still be managing those VMs.
func TestLegacyMarkersOfUnexposedVMsAreIgnored(t *testing.T) {
	m := cacheVM(t, legacyVM(map[string]string{markers.LegacyPower: "On"}, nil), nil)
	s := New(auth.NewExposure(nil))
	s.SetVM(modeltest.Node0, m.VM)
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
	require.True(t, s.Get(modeltest.Node0).LegacySince.IsZero())
	var notified []model.Key
	s.OnChange = func(k model.Key, _ *model.Machine) { notified = append(notified, k) }
	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	require.True(t, s.Get(modeltest.Node0).PendingStart.IsWaiting())
	require.Equal(t, []model.Key{modeltest.Node0}, notified)
	s.Expose(auth.NewExposure(nil))
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
}

func TestLegacySinceRestartsWhenMarkersChange(t *testing.T) {
	s, now := New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})), modeltest.Noon
	s.Now = func() time.Time { now = now.Add(time.Second); return now }
	version := uint64(10)
	observe := func(legacyMarkers model.LegacyMarkers) time.Time {
		vm := *cacheVM(t, legacyVM(nil, nil), nil).VM
		version++
		vm.ResourceVersion, vm.LegacyMarkers = version, legacyMarkers
		s.SetVM(modeltest.Node0, &vm)
		return s.Get(modeltest.Node0).LegacySince
	}
	first := observe(model.LegacyMarkers{{IsLabel: true, Name: markers.LegacyOnce, Value: "enabled"}})
	require.Equal(t, modeltest.Noon.Add(time.Second), first)
	require.Equal(t, first, observe(model.LegacyMarkers{{IsLabel: true, Name: markers.LegacyOnce, Value: "enabled"}}))
	require.Equal(t, modeltest.Noon.Add(2*time.Second), observe(model.LegacyMarkers{{IsLabel: true, Name: markers.LegacyPower, Value: "On"}}))
	require.True(t, s.Get(modeltest.Node0).PendingStart.IsWaiting())
	require.Zero(t, observe(nil))
	require.Nil(t, s.Get(modeltest.Node0).PendingStart)
}

// Any markers must translate to state that can be parsed again and applied to the template.
func FuzzLegacyMarkers(f *testing.F) {
	f.Add("enabled", "Cd", `[{"diskName":"root","bootOrder":1}]`, "Reboot", "http://img.example.test/a.iso", "On")
	f.Add("enabled", "Hdd", `[{"diskName":"root","bootOrder":9223372036854775807}]`, "", "https://u:p@h/%2e", "ForceOff")
	f.Add("", "None", "[null,{}]", "Terminate", "http://\x00", "PushPowerButton")
	f.Fuzz(func(t *testing.T, once, target, orders, policy, image, power string) {
		m := cacheVM(t, legacyVM(map[string]string{
			markers.LegacyOnce: once, markers.LegacyTarget: target, markers.LegacyOrders: orders, markers.LegacyPolicy: policy,
			markers.LegacyEnabled: once, markers.LegacyImage: image, markers.LegacyPower: power,
		}, nil), nil)
		legacy := m.LegacyState()
		if legacy.Boot != nil {
			require.Equal(t, legacy.Boot.String() == "", model.ParseBootState(legacy.Boot.String()) == nil)
		}
		if legacy.CD != nil {
			require.NotNil(t, model.ParseMedium(legacy.CD.String()))
		}
		if legacy.PendingStart != nil {
			require.NotNil(t, record.ParsePendingStart(legacy.PendingStart.String(), m.VM.UID))
		}
		plan.Template(m, nil, m.DesiredDrives(model.Capabilities{RebootPolicy: true, EmptyTray: true}), model.Capabilities{RebootPolicy: true, EmptyTray: true})
	})
}
