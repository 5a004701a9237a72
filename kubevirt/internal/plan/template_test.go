package plan

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// The header of the table explains its notation.
//
//go:embed testdata/template.txt
var templateTable string

// The USB stick is for data. It gets no boot order and is not offered as a target.
func TestUSBStickIsNotABootDevice(t *testing.T) {
	d := newFakeVM(t, strings.Fields("d2=nic"))
	d.drives = []model.DesiredDrive{{Device: redfish.MediaUSB, Volume: modeltest.Volume("done").Name}}
	d.syncTemplate()
	m := d.machine()
	require.NotNil(t, m.Drive(redfish.MediaUSB))
	require.Equal(t, []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe, redfish.BootHTTP}, m.BootTargets())
	require.NotContains(t, deviceNames(m.BootOrder()), model.DiskNames[redfish.MediaUSB])
	require.Empty(t, d.bootOrders())
}

// KubeVirt's default bus for CD-ROMs does not work on arm64 and s390x.
func TestCDBusMatchesTheArchitecture(t *testing.T) {
	for architecture, bus := range map[string]string{"": "sata", "amd64": "sata", "arm64": "scsi", "s390x": "scsi"} {
		for _, volume := range []string{"", modeltest.Volume("done").Name} {
			d := newFakeVM(t, []string{"root=disk:1"})
			d.write([]byte(strings.Replace(string(d.doc), `"spec":{"domain"`, `"spec":{"architecture":"`+architecture+`","domain"`, 1)))
			require.Equal(t, architecture, d.machine().VM.Template.Architecture)
			d.drives = []model.DesiredDrive{{Device: redfish.MediaCd, Volume: volume}}
			d.syncTemplate()
			disks := d.machine().VM.Template.Disks
			require.Len(t, disks, 2)
			require.True(t, disks[1].CDROM)
			require.Equal(t, bus, disks[1].Bus, architecture)
			require.Contains(t, string(d.doc), `"cdrom":{"bus":"`+bus+`"}`, "the bus is explicit")
		}
	}
}

func TestTemplateMatchesTheTable(t *testing.T) {
	for section := range strings.SplitSeq(templateTable, "\n[") {
		title, body, _ := strings.Cut(section, "]\n")
		if strings.HasPrefix(title, "#") {
			continue
		}
		t.Run(title, func(t *testing.T) {
			var d *fakeVM
			for line := range strings.Lines(body) {
				// Two or more spaces separate a step from its expected result.
				step, want, _ := strings.Cut(strings.TrimSpace(line), "  ")
				words := strings.Fields(step)
				switch {
				case len(words) == 0:
					continue
				case words[0] == "vm":
					d = newFakeVM(t, words[1:])
					continue
				}
				d.runStep(words)
				if words[0] != "user" || want != "" {
					require.Equal(t, strings.Join(strings.Fields(want), " "), d.format(), line)
				}
			}
			d.requireRestorable()
		})
	}
}

// A disk entry that the service added is removed only if it is unchanged. Setting any field of KubeVirt's Disk type
// makes it the user's.
func TestAddedDiskEntryStaysAfterAUserEdit(t *testing.T) {
	members := []string{"disk", "lun", "cdrom"}
	for f := range reflect.TypeFor[virtv1.Disk]().Fields() {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "name" && name != "bootOrder" {
			members = append(members, name)
		}
	}
	for _, member := range members {
		t.Run(member, func(t *testing.T) {
			d := newFakeVM(t, strings.Fields("root=implicit"))
			d.attach(redfish.MediaCd)
			d.syncTemplate()
			require.Contains(t, string(d.doc), `{"bootOrder":1,"name":"root"}`)
			var value any = map[string]any{}
			if member == "serial" {
				value = "mine"
			}
			filled := modeltest.ToJSON(t, map[string]any{"bootOrder": 1, member: value, "name": "root"})
			d.write([]byte(strings.Replace(string(d.doc), `{"bootOrder":1,"name":"root"}`, filled, 1)))
			d.detach(redfish.MediaCd)
			d.syncTemplate()
			remaining := modeltest.ToJSON(t, []any{map[string]any{member: value, "name": "root"}})
			require.Contains(t, d.comparableSpec(d.doc), `"disks":`+remaining)
			require.Empty(t, d.machine().VM.Annotations.Boot)
		})
	}
}

// A VMI can be cached before the VM update that it was created from. A restore is therefore valid only for the spec
// that was read, even if it changes nothing in that spec.
func TestBootAnnotationPatchTestsTheGeneration(t *testing.T) {
	m := &model.Machine{VM: &model.VM{Generation: 7, HasAnnotations: true, Annotations: model.Annotations{Boot: "{}", PowerOn: "{}"}}}
	var bootPatch, other Patch
	bootPatch.SetAnnotation(m, markers.Boot, "")
	other.SetAnnotation(m, markers.PowerOn, "")
	testGeneration := Operation{Op: "test", Path: "/metadata/generation", Value: int64(7)}
	require.Contains(t, bootPatch.Operations(m), testGeneration)
	require.NotContains(t, other.Operations(m), testGeneration)
}

// For any VM and any steps: boot orders are unique, the override boots first, other devices keep their relative order,
// and the user's spec is restored at the end.
func TestRandomStepsPreserveTheUserTemplate(t *testing.T) {
	for seed := range tier.Size[uint64](20, 150) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 4))
			d := newFakeVM(t, randomVMWords(random))
			for range 12 {
				step := d.randomStep(random)
				d.runStep(strings.Fields(step))
				t.Log(step, "->", d.format(), d.machine().VM.Annotations.Boot)
				d.requireInvariants(step)
			}
			d.requireRestorable()
		})
	}
}

func randomVMWords(random *rand.Rand) []string {
	kinds := []string{"disk", "disk", "blank", "cloudinit", "implicit", "cd", "nic", "nic"}
	numbers := random.Perm(12)
	var words []string
	for i := range random.IntN(7) {
		word := fmt.Sprintf("d%d=%s", i, kinds[random.IntN(len(kinds))])
		if random.IntN(2) == 0 && !strings.HasSuffix(word, "implicit") {
			word += fmt.Sprintf(":%d", numbers[i]+1)
		}
		words = append(words, word)
	}
	for _, extra := range []string{"bios", "started", "no-gates", "Always", "Manual", "Terminate"} {
		if random.IntN(4) == 0 {
			words = append(words, extra)
		}
	}
	return words
}

// randomStep returns a step in the notation of testdata/template.txt.
func (d *fakeVM) randomStep(random *rand.Rand) string {
	targets := slices.DeleteFunc(d.machine().BootTargets(), func(s redfish.BootSource) bool { return s == redfish.BootNext })
	enabled := []string{"Once", "Once", "Continuous", "Disabled"}[random.IntN(4)]
	steps := []string{"+cd", "-cd", "+usb", "-usb", "booted", "start", "revert"}
	if d.machine().Override().Target != redfish.BootNext { // BootNext is valid only with Once
		steps = append(steps, enabled)
	}
	if order := deviceNames(d.machine().BootOrder()); len(order) > 0 {
		steps = append(steps, "next "+order[random.IntN(len(order))])
	}
	if d.caps.EmptyTray {
		steps = append(steps, "+tray")
	}
	for range 4 {
		steps = append(steps, enabled+" "+string(targets[random.IntN(len(targets))]))
	}
	if order := deviceNames(d.machine().BootOrder()); len(order) > 1 {
		random.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
		steps = append(steps, strings.ReplaceAll("order "+strings.Join(order, " "), "kubevirt-redfish-cd", "CD"))
	}
	return steps[random.IntN(len(steps))]
}

// requireInvariants checks the template after a step.
func (d *fakeVM) requireInvariants(step string) {
	d.t.Helper()
	m := d.machine()
	if step == "revert" { // the next start corrects it
		return
	}
	present := d.machine().VM.Template.BootSequence()
	b, devices := m.Override(), m.BootDevices()
	targets := devices.SelectedBy(b)
	if len(targets) > 0 {
		require.True(d.t, b.IsAppliedTo(&m.VM.Template), "%s: %v does not boot %s: %s", step, present, b.Target, d.doc)
	}
	var want, got []string
	for _, v := range devices.UserSequence() {
		if !slices.Contains(targets, v) && v.Kind != redfish.BootHdd {
			want = append(want, v.Name)
		}
	}
	for _, v := range slices.SortedFunc(slices.Values(devices), func(a, b *model.BootDevice) int { return int(a.Order - b.Order) }) {
		if slices.Contains(want, v.Name) {
			got = append(got, v.Name)
		}
	}
	require.Equal(d.t, want, got, "%s: the others keep their order: %s", step, d.doc)
}
