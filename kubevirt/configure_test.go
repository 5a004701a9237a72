package kubevirt

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func override(enabled redfish.BootOverrideEnabled, target redfish.BootSource) redfish.Change {
	return redfish.Change{Enabled: &enabled, Target: &target}
}

// What a change leaves out stays as it is, also where it arms nothing (BOOT-03, BOOT-06).
func TestOverrideKeepsWhatAChangeLeavesOut(t *testing.T) {
	d := defined(t, strings.Fields("root=disk net=nic iso=cd"))
	reads := func(enabled redfish.BootOverrideEnabled, target redfish.BootSource, efi bool) {
		t.Helper()
		boot := bootOf(d.machine())
		is, _ := d.machine().firmware()
		require.Equal(t, []any{enabled, target, efi}, []any{boot.Enabled, boot.Target, is})
	}
	reads(redfish.BootDisabled, redfish.BootNone, true)
	for _, enabled := range []redfish.BootOverrideEnabled{redfish.BootOnce, redfish.BootContinuous, redfish.BootDisabled} {
		for _, target := range []redfish.BootSource{redfish.BootPxe, redfish.BootHdd, redfish.BootCd, redfish.BootNone} {
			d.change(override(enabled, target))
			reads(enabled, target, true)
		}
	}
	d.change(override(redfish.BootContinuous, redfish.BootPxe))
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
	change := override(enabled, redfish.BootNext)
	change.Next = &redfish.BootDevice{ID: name, Source: kind}
	return change
}

// BootNext reaches what no kind of device does: the second NIC, the second disk.
func TestBootNextPutsItsDeviceFirst(t *testing.T) {
	d := defined(t, strings.Fields("root=disk:1 data=disk:2 net=nic:3 other=nic:4"))
	own := d.brief()
	d.change(redfish.Change{Next: &redfish.BootDevice{ID: "other", Source: redfish.BootPxe}})
	require.Equal(t, own, d.brief(), "it counts with its target only")
	d.change(override(redfish.BootOnce, redfish.BootNext))
	require.Equal(t, "other:1 root:2 data:3 net:4 Terminate", d.brief())
	d.change(redfish.Change{Next: &redfish.BootDevice{ID: "data", Source: redfish.BootHdd}})
	require.Equal(t, "data:1 root:2 net:3 other:4 Terminate", d.brief())
	d.change(override(redfish.BootDisabled, redfish.BootNone))
	require.Equal(t, own, d.brief())
	require.Equal(t, "data", bootOf(d.machine()).Next.ID)
	d.change(redfish.Change{Next: &redfish.BootDevice{}})
	require.Empty(t, d.machine().vm.annotations.Boot)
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
			e, err := configure(d.machine(), tc.change, d.can)
			require.ErrorIs(t, err, tc.kind)
			require.True(t, e.empty())
		})
	}
}

func TestMachinesThatAreNotConfigured(t *testing.T) {
	d := defined(t, strings.Fields("root=disk net=nic"))
	deleted := d.machine()
	deleted.vm.deleted = noon
	newer := d.machine()
	newer.vm.annotations.Boot, newer.boot = `{"v":2}`, parseBootIntent(`{"v":2}`)
	for name, m := range map[string]*machine{"deleted": deleted, "newer": newer} {
		_, err := configure(m, override(redfish.BootOnce, redfish.BootPxe), d.can)
		require.ErrorIs(t, err, redfish.ErrConflict, name)
	}
	require.True(t, layout(newer, nil, []drive{{device: redfish.MediaCd, volume: "x"}}, d.can).empty())
}

// A Once is spent by another instance that has come to run and boots from the target, and by nothing else: neither
// by what the other watch has yet to bring, nor by an instance that did not take the override (BOOT-02, BOOT-12).
func TestOnceIsSpentByTheInstanceThatCarriesIt(t *testing.T) {
	running := func(uid string, version uint64) *vmiRecord {
		return &vmiRecord{identity: identity{uid: uid, version: version}, phase: phaseRunning, hardware: hardware{
			disks: []disk{{name: "root", bootOrder: 2, volume: "dataVolume"}, {name: "iso", cdrom: true, bootOrder: 1}},
		}}
	}
	with := func(change func(v *vmiRecord)) *vmiRecord {
		v := running("new", 60)
		change(v)
		return v
	}
	once := bootIntent{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, Instance: "old", Since: 50}
	next := func(name string) bootIntent {
		b := once
		b.Target, b.Next = redfish.BootNext, bootChoice{name, redfish.BootCd}
		return b
	}
	foreign := once
	foreign.Since = 1 << 50
	continuous, yields, disarmed := once, once, once
	continuous.Enabled, yields.Yields, disarmed.Target = redfish.BootContinuous, true, redfish.BootNone
	tests := map[string]struct {
		boot bootIntent
		vmi  *vmiRecord
		want bool
	}{
		"no instance":                      {once, nil, false},
		"the instance of then":             {once, running("old", 60), false},
		"another one runs":                 {once, running("new", 60), true},
		"another one that is an old state": {once, running("new", 50), false},
		"it has yet to run":                {once, with(func(v *vmiRecord) { v.phase = "Scheduled" }), false},
		"it ran and has ended":             {once, with(func(v *vmiRecord) { v.phase, v.running = phaseSucceeded, noon }), true},
		"it failed before it ran":          {once, with(func(v *vmiRecord) { v.phase = phaseFailed }), false},
		"it boots from the disk":           {once, with(func(v *vmiRecord) { v.hardware.disks[0].bootOrder, v.hardware.disks[1].bootOrder = 1, 2 }), false},
		"it has no orders":                 {once, with(func(v *vmiRecord) { v.hardware.disks[0].bootOrder, v.hardware.disks[1].bootOrder = 0, 0 }), false},
		"its other numbers are different":  {once, with(func(v *vmiRecord) { v.hardware.disks[0].bootOrder = 7 }), true},
		"the disk is blank and first": {yields, with(func(v *vmiRecord) {
			v.hardware.disks[0].bootOrder, v.hardware.disks[1].bootOrder = 1, 2
		}), true},
		"it boots from BootNext":             {next("iso"), running("new", 60), true},
		"it boots from another of that kind": {next("tools"), running("new", 60), false},
		"it was armed in another cluster":    {foreign, running("new", 60), true},
		"continuous":                         {continuous, running("new", 60), false},
		"not armed":                          {disarmed, running("new", 60), false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := machineIn(always, "ended")
			m.boot, m.vmi, m.vm.version = &tc.boot, tc.vmi, 70
			require.Equal(t, tc.want, m.spent())
			if tc.want {
				require.Equal(t, redfish.BootDisabled, bootOf(m).Enabled, "reads say so before anything is written")
				require.Equal(t, redfish.BootNone, bootOf(m).Target)
			} else {
				require.Equal(t, tc.boot.Enabled, bootOf(m).Enabled)
			}
		})
	}
}

// An instance that has come and gone while nobody was there to see it has spent the override, if the VM tells that it was
// made of the template with the override, and that it ran.
func TestInstanceThatRanUnseenSpendsTheOverride(t *testing.T) {
	once := bootIntent{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, Instance: "old", Since: 5, Generation: 3}
	tests := map[string]struct {
		change func(m *machine)
		want   bool
	}{
		"it ran and ended":                       {nil, true},
		"of before that was written down":        {func(m *machine) { m.boot.Generation = 0 }, false},
		"none was made since":                    {func(m *machine) { m.vm.observed = 3 }, false},
		"the spec has changed since":             {func(m *machine) { m.vm.generation = 5 }, false},
		"it never ran":                           {func(m *machine) { m.vm.startFailures = 1 }, false},
		"it is on its way":                       {func(m *machine) { m.vm.hasInstance = true }, false},
		"the next one is on its way":             {func(m *machine) { m.vm.requests = []changeRequest{{actionStart, ""}} }, false},
		"KubeVirt has yet to see the strategy":   {func(m *machine) { m.vm.statusStrategy = halted }, false},
		"somebody has made it Halted":            {func(m *machine) { m.vm.strategy, m.vm.statusStrategy = halted, halted }, false},
		"it was to boot from somewhere else":     {func(m *machine) { m.boot.Target = redfish.BootPxe }, false},
		"it is to boot so each time":             {func(m *machine) { m.boot.Enabled = redfish.BootContinuous }, false},
		"with Always the next one comes at once": {func(m *machine) { m.vm.strategy, m.vm.statusStrategy = always, always }, false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m, boot := machineIn(rerunOnFailure, "ended"), once
			m.boot, m.vm.generation, m.vm.observed = &boot, 4, 4
			m.vm.template = hardware{disks: []disk{{name: "root", bootOrder: 2, volume: "dataVolume"}, {name: "iso", cdrom: true, bootOrder: 1}}}
			if tc.change != nil {
				tc.change(m)
			}
			require.Equal(t, tc.want, m.spent())
		})
	}
}

// Two watches bring the machine's two parts in any order: an instance of before the override never spends it.
func TestOldInstanceThatIsSeenLateSpendsNothing(t *testing.T) {
	d := defined(t, strings.Fields("root=disk:1 iso=cd Always"))
	d.change(override(redfish.BootOnce, redfish.BootCd))
	d.boot()
	first := d.vmi // booted from the CD
	d.lay()
	d.boot()
	d.change(override(redfish.BootOnce, redfish.BootCd)) // a second one, on the second instance
	late := d.machine()
	late.vmi = first
	require.False(t, late.spent(), "as a replica sees it whose watch of instances is behind")
	d.boot()
	require.True(t, d.machine().spent())
}

func TestBootAnnotation(t *testing.T) {
	rank := 1
	full := bootIntent{
		Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, Instance: "vmi-1", Since: 1<<60 + 1, Generation: 7, Yields: true, Rank: &rank,
		Disks: map[string]rewritten{"root": {Was: 1, Is: 2}}, NICs: map[string]rewritten{"net": {Is: 3}},
	}
	disabled := bootIntent{Version: 1, Enabled: redfish.BootDisabled, Target: redfish.BootCd}
	tests := map[string]struct {
		text string
		want *bootIntent
	}{
		"none":           {"", nil},
		"not JSON":       {"Cd", nil},
		"no version":     {`{"enabled":"Once","target":"Cd"}`, nil},
		"full":           {full.String(), &full},
		"not armed":      {disabled.String(), &disabled},
		"foreign target": {`{"v":1,"enabled":"Once","target":"Tape"}`, nil},
		"foreign value":  {`{"v":1,"enabled":"Twice","target":"Cd"}`, nil},
		"negative order": {`{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":-1}}}`, nil},
		"foreign policy": {`{"v":1,"enabled":"Once","target":"Cd","policy":"feature gate"}`, nil},
		"newer format":   {`{"v":9,"enabled":["Once"],"target":"Cd"}`, &bootIntent{Version: 9, Enabled: redfish.BootDisabled, Target: redfish.BootNone}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, parseBootIntent(tc.text))
		})
	}
	require.Empty(t, noOverride.String(), "a machine without an override carries no annotation")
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
			e, err := configure(d.machine(), tc.change, abilities{})
			if tc.refused {
				require.ErrorIs(t, err, redfish.ErrInvalid)
				return
			}
			require.NoError(t, err)
			d.apply(e)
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
			efi, secure := d.machine().firmware()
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
	return &definition{t: t, doc: []byte(doc), user: []byte(doc), version: 100, can: abilities{rebootPolicy: true, emptyTray: true}}
}

// A preference chooses the firmware of a VM that does not choose; what is written wins over it.
func TestFirmwareOfAPreference(t *testing.T) {
	d := definedBy(t, `{"domain":{"devices":{}}}`)
	m := d.machine()
	m.vm.preference = "fedora"
	m.expanded = &hardware{efi: true, secureBoot: true, written: written{persistent: true}}
	efi, secure := m.firmware()
	require.Equal(t, []bool{true, true}, []bool{efi, secure})
	no := false
	e, err := configure(m, redfish.Change{SecureBoot: &no}, abilities{})
	require.NoError(t, err)
	d.apply(e)
	require.Contains(t, string(d.doc), `"efi":{"persistent":true,"secureBoot":false}`)

	m = d.machine()
	m.vm.preference, m.expanded = "fedora", &hardware{efi: true, secureBoot: true}
	_, secure = m.firmware()
	require.False(t, secure)
}

// What cannot be done as a physical machine does it is said, and never as a fault (the fallback, KV-02).
func TestConditionsTellOfTheFallback(t *testing.T) {
	conditions := func(d *definition) string {
		m := d.machine()
		require.Equal(t, redfish.HealthOK, described(m, nil).Status.Health)
		var texts []string
		for _, c := range m.bootConditions() {
			texts = append(texts, c.Message)
		}
		return strings.Join(texts, " ")
	}
	d := defined(t, strings.Fields("root=disk:1 iso=cd no-gates started"))
	require.Empty(t, conditions(d))
	d.change(override(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(d), "holds for the next start")
	d.boot()
	require.Contains(t, conditions(d), "boots from Cd again", "before the template is restored")
	d.lay()
	require.Contains(t, conditions(d), "boots from Cd again", "the template has the user's order, the guest has not")
	d.boot()
	require.Empty(t, conditions(d))

	manual := defined(t, strings.Fields("root=disk:1 iso=cd Manual powers-off"))
	manual.change(override(redfish.BootOnce, redfish.BootCd))
	require.Contains(t, conditions(manual), "holds for the next start")

	ended := defined(t, strings.Fields("root=disk:1 iso=cd"))
	ended.change(override(redfish.BootOnce, redfish.BootCd))
	require.Empty(t, conditions(ended), "Terminate ends it")
	ended.boot()
	ended.lay()
	require.Empty(t, conditions(ended))

	blank := defined(t, strings.Fields("root=blank:1 iso=cd no-gates"))
	blank.change(override(redfish.BootOnce, redfish.BootCd))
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
				t.Log(step, "->", d.brief(), d.machine().vm.annotations.Boot)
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
	targets := slices.DeleteFunc(d.machine().targets(), func(s redfish.BootSource) bool { return s == redfish.BootNext })
	enabled := []string{"Once", "Once", "Continuous", "Disabled"}[random.IntN(4)]
	steps := []string{"+cd", "-cd", "+usb", "-usb", "booted", "start", "revert"}
	if d.machine().override().Target != redfish.BootNext { // which goes with Once alone
		steps = append(steps, enabled)
	}
	if order := names(d.machine().bootOrder()); len(order) > 0 {
		steps = append(steps, "next "+order[random.IntN(len(order))])
	}
	if d.can.emptyTray {
		steps = append(steps, "+tray")
	}
	for range 4 {
		steps = append(steps, enabled+" "+string(targets[random.IntN(len(targets))]))
	}
	if order := names(d.machine().bootOrder()); len(order) > 1 {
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
	present := d.machine().vm.template.tries()
	b, devices := m.override(), m.bootDevices()
	targets := devices.firstBy(b)
	if len(targets) > 0 {
		require.True(d.t, b.carriedBy(&m.vm.template), "%s: %v does not boot %s: %s", step, present, b.Target, d.doc)
	}
	var base, now []string
	for _, v := range devices.candidates() {
		if !slices.Contains(targets, v) && v.kind != redfish.BootHdd {
			base = append(base, v.name)
		}
	}
	for _, v := range slices.SortedFunc(slices.Values(devices), func(a, b *bootDevice) int { return int(a.order - b.order) }) {
		if slices.Contains(base, v.name) {
			now = append(now, v.name)
		}
	}
	require.Equal(d.t, base, now, "%s: the others keep their order: %s", step, d.doc)
}
