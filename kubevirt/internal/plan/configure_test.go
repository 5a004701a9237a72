package plan

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// What a change leaves out stays as it is, also where it arms nothing (BOOT-03, BOOT-06).
func TestOverrideKeepsWhatAChangeLeavesOut(t *testing.T) {
	d := defined(t, strings.Fields("root=disk net=nic iso=cd"))
	reads := func(enabled redfish.BootOverrideEnabled, target redfish.BootSource, efi bool) {
		t.Helper()
		boot := render.Boot(d.machine())
		next, _ := d.machine().Firmware()
		require.Equal(t, []any{enabled, target, efi}, []any{boot.Enabled, boot.Target, next})
	}
	reads(redfish.BootDisabled, redfish.BootNone, true)
	for _, enabled := range []redfish.BootOverrideEnabled{redfish.BootOnce, redfish.BootContinuous, redfish.BootDisabled} {
		for _, target := range []redfish.BootSource{redfish.BootPxe, redfish.BootHdd, redfish.BootCd, redfish.BootNone} {
			d.change(modeltest.Override(enabled, target))
			reads(enabled, target, true)
		}
	}
	d.change(modeltest.Override(redfish.BootContinuous, redfish.BootPxe))
	cd, once, efi := redfish.BootCd, redfish.BootOnce, false
	d.change(redfish.Change{Target: &cd})
	reads(redfish.BootContinuous, redfish.BootCd, true)
	d.change(redfish.Change{Enabled: &once})
	reads(redfish.BootOnce, redfish.BootCd, true)
	d.change(redfish.Change{UEFI: &efi})
	reads(redfish.BootOnce, redfish.BootCd, false)
	require.Equal(t, "iso:1 root:2 Terminate", d.brief())
}

func bootNext(enabled redfish.BootOverrideEnabled, kind redfish.BootSource, name string) redfish.Change {
	change := modeltest.Override(enabled, redfish.BootNext)
	change.Next = &redfish.BootDevice{ID: name, Source: kind}
	return change
}

// BootNext reaches what no kind of device does: the second NIC, the second disk.
func TestBootNextPutsItsDeviceFirst(t *testing.T) {
	d := defined(t, strings.Fields("root=disk:1 data=disk:2 net=nic:3 other=nic:4"))
	own := d.brief()
	d.change(redfish.Change{Next: &redfish.BootDevice{ID: "other", Source: redfish.BootPxe}})
	require.Equal(t, own, d.brief(), "it counts with its target only")
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootNext))
	require.Equal(t, "other:1 root:2 data:3 net:4 Terminate", d.brief())
	d.change(redfish.Change{Next: &redfish.BootDevice{ID: "data", Source: redfish.BootHdd}})
	require.Equal(t, "data:1 root:2 net:3 other:4 Terminate", d.brief())
	d.change(modeltest.Override(redfish.BootDisabled, redfish.BootNone))
	require.Equal(t, own, d.brief())
	require.Equal(t, "data", render.Boot(d.machine()).Next.ID)
	d.change(redfish.Change{Next: &redfish.BootDevice{}})
	require.Empty(t, d.machine().VM.Annotations.Boot)
}

func TestChangesThatAreRefused(t *testing.T) {
	yes, no := true, false
	once := redfish.BootOnce
	target := func(s redfish.BootSource) redfish.Change { return redfish.Change{Target: &s, Enabled: &once} }
	tests := map[string]struct {
		vm     string
		change redfish.Change
		kind   error
	}{
		"network without a NIC":        {"root=disk", target(redfish.BootPxe), redfish.ErrInvalid},
		"disk without a disk":          {"init=seed iso=cd", target(redfish.BootHdd), redfish.ErrInvalid},
		"a target that is none":        {"root=disk", target("Floppy"), redfish.ErrInvalid},
		"BootNext without a device":    {"root=disk", target(redfish.BootNext), redfish.ErrInvalid},
		"BootNext of no boot option":   {"root=disk net=nic", bootNext(once, redfish.BootPxe, "net"), redfish.ErrInvalid},
		"BootNext for every boot":      {"root=disk", bootNext(redfish.BootContinuous, redfish.BootHdd, "root"), redfish.ErrInvalid},
		"secure boot with BIOS":        {"root=disk bios", redfish.Change{SecureBoot: &yes}, redfish.ErrInvalid},
		"both at once, against":        {"root=disk", redfish.Change{SecureBoot: &yes, UEFI: &no}, redfish.ErrInvalid},
		"an order of others":           {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"root", "data"}}, redfish.ErrInvalid},
		"an order with one twice":      {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"root", "root"}}, redfish.ErrInvalid},
		"an order that leaves one out": {"root=disk:1 net=nic:2", redfish.Change{Order: []string{"net"}}, redfish.ErrInvalid},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			d := defined(t, strings.Fields(tc.vm))
			patch, err := Configure(d.machine(), tc.change, d.can)
			require.ErrorIs(t, err, tc.kind)
			require.True(t, patch.IsEmpty())
		})
	}
}

func TestMachinesThatAreNotConfigured(t *testing.T) {
	d := defined(t, strings.Fields("root=disk net=nic"))
	deleted := d.machine()
	deleted.VM.Deleted = modeltest.Noon
	newer := d.machine()
	newer.VM.Annotations.Boot, newer.Boot = `{"v":2}`, model.ParseBootState(`{"v":2}`)
	for name, m := range map[string]*model.Machine{"deleted": deleted, "newer": newer} {
		_, err := Configure(m, modeltest.Override(redfish.BootOnce, redfish.BootPxe), d.can)
		require.ErrorIs(t, err, redfish.ErrConflict, name)
	}
	require.True(t, Template(newer, nil, []model.DesiredDrive{{Device: redfish.MediaCd, Volume: "x"}}, d.can).IsEmpty())
}

// Two watches bring the machine's two parts in any order: an instance of before the override never spends it.
func TestOldInstanceThatIsSeenLateSpendsNothing(t *testing.T) {
	d := defined(t, strings.Fields("root=disk:1 iso=cd Always"))
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	d.boot()
	first := d.vmi // booted from the CD
	d.lay()
	d.boot()
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootCd)) // a second one, on the second instance
	late := d.machine()
	late.VMI = first
	require.False(t, late.IsOverrideConsumed(), "as a replica sees it whose watch of instances is behind")
	d.boot()
	require.True(t, d.machine().IsOverrideConsumed())
}

func TestFirmwareOfTheNextStart(t *testing.T) {
	yes, no := true, false
	const bios, efi = `"firmware":{"bootloader":{"bios":{}}}`, `"firmware":{"bootloader":{"efi":{"persistent":true}}}`
	tests := map[string]struct {
		domain, arch string
		change       redfish.Change
		want         string // the domain then; empty when nothing is to be done
		refused      bool
	}{
		"BIOS is what there is":       {domain: ``, change: redfish.Change{UEFI: &no}},
		"UEFI is what there is":       {domain: efi, change: redfish.Change{UEFI: &yes}},
		"to UEFI, nothing written":    {domain: ``, change: redfish.Change{UEFI: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":false}}}`},
		"to UEFI, a UUID alone":       {domain: `"firmware":{"uuid":"a"}`, change: redfish.Change{UEFI: &yes}, want: `"firmware":{"uuid":"a","bootloader":{"efi":{"secureBoot":false}}}`},
		"to UEFI":                     {domain: bios, change: redfish.Change{UEFI: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":false}}}`},
		"to BIOS":                     {domain: efi, change: redfish.Change{UEFI: &no}, want: bios},
		"to secure UEFI":              {domain: bios, change: redfish.Change{UEFI: &yes, SecureBoot: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":true}}},"features":{"smm":{"enabled":true}}`},
		"secure boot off":             {domain: efi, change: redfish.Change{SecureBoot: &no}, want: `"firmware":{"bootloader":{"efi":{"persistent":true,"secureBoot":false}}}`},
		"secure boot is on":           {domain: efi, change: redfish.Change{SecureBoot: &yes}},
		"secure boot on":              {domain: `"firmware":{"bootloader":{"efi":{"secureBoot":false}}},"features":{"acpi":{}}`, change: redfish.Change{SecureBoot: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":true}}},"features":{"acpi":{},"smm":{"enabled":true}}`},
		"secure boot on, SMM off":     {domain: `"firmware":{"bootloader":{"efi":{"secureBoot":false}}},"features":{"smm":{"enabled":false}}`, change: redfish.Change{SecureBoot: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":true}}},"features":{"smm":{"enabled":true}}`},
		"secure boot on, SMM there":   {domain: `"firmware":{"bootloader":{"efi":{"secureBoot":false}}},"features":{"smm":{}}`, change: redfish.Change{SecureBoot: &yes}, want: `"firmware":{"bootloader":{"efi":{"secureBoot":true}}},"features":{"smm":{}}`},
		"arm64 has UEFI":              {arch: "arm64", change: redfish.Change{UEFI: &yes}},
		"arm64 has nothing else":      {arch: "arm64", change: redfish.Change{UEFI: &no}, refused: true},
		"arm64 is not secure":         {arch: "arm64", change: redfish.Change{SecureBoot: &yes}, refused: true},
		"s390x has its own":           {arch: "s390x", change: redfish.Change{UEFI: &yes}, refused: true},
		"secure boot off, there none": {domain: bios, change: redfish.Change{SecureBoot: &no}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			d := definedBy(t, `{"architecture":"`+tc.arch+`","domain":{"devices":{}`+comma(tc.domain)+`}}`)
			before := d.doc
			patch, err := Configure(d.machine(), tc.change, model.Capabilities{})
			if tc.refused {
				require.ErrorIs(t, err, redfish.ErrInvalid)
				return
			}
			require.NoError(t, err)
			d.apply(patch)
			if tc.want == "" {
				require.Equal(t, string(before), string(d.doc))
				return
			}
			var vm struct {
				Spec struct {
					Template struct {
						Spec struct{ Domain json.RawMessage }
					}
				}
			}
			require.NoError(t, json.Unmarshal(d.doc, &vm))
			require.JSONEq(t, `{"devices":{},`+tc.want+`}`, string(vm.Spec.Template.Spec.Domain))
			efi, secure := d.machine().Firmware()
			require.True(t, tc.change.UEFI == nil || *tc.change.UEFI == efi, "it reads back at once")
			require.True(t, tc.change.SecureBoot == nil || *tc.change.SecureBoot == secure)
		})
	}
}

func comma(member string) string {
	if member == "" {
		return ""
	}
	return "," + member
}

// definedBy is a VM with this template spec.
func definedBy(t *testing.T, spec string) *definition {
	t.Helper()
	doc := `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","generation":1,"resourceVersion":"100"},` +
		`"spec":{"runStrategy":"Halted","template":{"spec":` + spec + `}}}`
	return &definition{t: t, doc: []byte(doc), user: []byte(doc), version: 100, can: model.Capabilities{RebootPolicy: true, EmptyTray: true}}
}

// A preference chooses the firmware of a VM that does not choose; what is written wins over it.
func TestFirmwareOfAPreference(t *testing.T) {
	d := definedBy(t, `{"domain":{"devices":{}}}`)
	m := d.machine()
	m.VM.Preference = "fedora"
	m.Expanded = &model.Hardware{EFI: true, SecureBoot: true, Present: model.SpecFields{Persistent: true}}
	efi, secure := m.Firmware()
	require.Equal(t, []bool{true, true}, []bool{efi, secure})
	no := false
	patch, err := Configure(m, redfish.Change{SecureBoot: &no}, model.Capabilities{})
	require.NoError(t, err)
	d.apply(patch)
	require.Contains(t, string(d.doc), `"efi":{"persistent":true,"secureBoot":false}`)

	m = d.machine()
	m.VM.Preference, m.Expanded = "fedora", &model.Hardware{EFI: true, SecureBoot: true}
	_, secure = m.Firmware()
	require.False(t, secure)
}

// What cannot be done as a physical machine does it is said, and never as a fault (the fallback, KV-02).
func TestConditionsTellOfTheFallback(t *testing.T) {
	conditions := func(d *definition) string {
		m := d.machine()
		require.Equal(t, redfish.HealthOK, described(m, nil).Status.Health)
		var texts []string
		for _, c := range described(m, nil).Status.Conditions {
			texts = append(texts, c.Message)
		}
		return strings.Join(texts, " ")
	}
	d := defined(t, strings.Fields("root=disk:1 iso=cd no-gates started"))
	require.Empty(t, conditions(d))
	d.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(d), "holds for the next start")
	d.boot()
	require.Contains(t, conditions(d), "boots from Cd again", "before the template is restored")
	d.lay()
	require.Contains(t, conditions(d), "boots from Cd again", "the template has the user's order, the guest has not")
	d.boot()
	require.Empty(t, conditions(d))

	manual := defined(t, strings.Fields("root=disk:1 iso=cd Manual powers-off"))
	manual.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(manual), "holds for the next start")

	ended := defined(t, strings.Fields("root=disk:1 iso=cd"))
	ended.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	require.Empty(t, conditions(ended), "Terminate ends it")
	ended.boot()
	ended.lay()
	require.Empty(t, conditions(ended))

	blank := defined(t, strings.Fields("root=blank:1 iso=cd no-gates"))
	blank.change(modeltest.Override(redfish.BootOnce, redfish.BootCd))
	require.Empty(t, conditions(blank), "the disk comes first once something is on it")
}

// Whatever machines look like and whatever happens to them: numbers are unique, the override is what boots, the
// others keep their order, and in the end the definition is the user's again.
func TestRandomMachinesKeepWhatIsTheirs(t *testing.T) {
	for seed := range tier.Size[uint64](20, 150) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 4))
			d := defined(t, randomMachine(random))
			for range 12 {
				step := d.randomStep(random)
				d.step(strings.Fields(step))
				t.Log(step, "->", d.brief(), d.machine().VM.Annotations.Boot)
				d.check(step)
			}
			d.end()
		})
	}
}

func randomMachine(random *rand.Rand) []string {
	kinds := []string{"disk", "disk", "blank", "seed", "implicit", "cd", "nic", "nic"}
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

// randomStep is a line of the table: a change by a client, an event, or somebody's edit.
func (d *definition) randomStep(random *rand.Rand) string {
	targets := slices.DeleteFunc(d.machine().BootTargets(), func(s redfish.BootSource) bool { return s == redfish.BootNext })
	enabled := []string{"Once", "Once", "Continuous", "Disabled"}[random.IntN(4)]
	steps := []string{"+cd", "-cd", "+usb", "-usb", "booted", "start", "revert"}
	if d.machine().Override().Target != redfish.BootNext { // which goes with Once alone
		steps = append(steps, enabled)
	}
	if order := names(d.machine().BootOrder()); len(order) > 0 {
		steps = append(steps, "next "+order[random.IntN(len(order))])
	}
	if d.can.EmptyTray {
		steps = append(steps, "+tray")
	}
	for range 4 {
		steps = append(steps, enabled+" "+string(targets[random.IntN(len(targets))]))
	}
	if order := names(d.machine().BootOrder()); len(order) > 1 {
		random.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
		steps = append(steps, strings.ReplaceAll("order "+strings.Join(order, " "), "kubevirt-redfish-cd", "CD"))
	}
	return steps[random.IntN(len(steps))]
}

// check holds what must be true of the template after a step.
func (d *definition) check(step string) {
	d.t.Helper()
	m := d.machine()
	if step == "revert" { // until the next start
		return
	}
	present := d.machine().VM.Template.BootSequence()
	b, devices := m.Override(), m.BootDevices()
	targets := devices.SelectedBy(b)
	if len(targets) > 0 {
		require.True(d.t, b.IsAppliedTo(&m.VM.Template), "%s: %v does not boot %s: %s", step, present, b.Target, d.doc)
	}
	var base, now []string
	for _, v := range devices.UserSequence() {
		if !slices.Contains(targets, v) && v.Kind != redfish.BootHdd {
			base = append(base, v.Name)
		}
	}
	for _, v := range slices.SortedFunc(slices.Values(devices), func(a, b *model.BootDevice) int { return int(a.Order - b.Order) }) {
		if slices.Contains(base, v.Name) {
			now = append(now, v.Name)
		}
	}
	require.Equal(d.t, base, now, "%s: the others keep their order: %s", step, d.doc)
}
