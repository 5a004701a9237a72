package kubevirt

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// What is written into templates, step by step, for people to read; its head explains the notation.
//
//go:embed testdata/layout.txt
var layoutTable string

// definition is a VM with its instance as a cluster has them.
type definition struct {
	t *testing.T
	// doc is the VM, user what it is without anything of ours.
	doc, user []byte
	vmi       *vmiRecord
	drives    []drive
	insert    int64 // of the present media
	can       abilities
	version   int
	reordered bool // by a client, for good
}

// defined makes a VM of the words of a line "vm".
func defined(t *testing.T, words []string) *definition {
	t.Helper()
	d := &definition{t: t, can: abilities{rebootPolicy: true, emptyTray: true}, version: 100}
	var disks, nics, volumes, templates []any
	domain, status := map[string]any{}, map[string]any{}
	vm := map[string]any{"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachine", "status": status}
	spec := map[string]any{"runStrategy": "Halted"}
	meta := map[string]any{"name": "node-0", "namespace": "cp1", "uid": "vm-1", "generation": 1, "resourceVersion": "100"}
	domain["firmware"] = map[string]any{"bootloader": map[string]any{"efi": map[string]any{}}}
	for _, word := range words {
		name, kind, device := strings.Cut(word, "=")
		switch {
		case word == "Terminate", word == "Reboot":
			domain["rebootPolicy"] = word
		case word == "bios":
			domain["firmware"] = map[string]any{"bootloader": map[string]any{"bios": map[string]any{}}}
		case word == "powers-off":
			meta["annotations"] = map[string]any{markers.RunStrategy: manual}
		case word == "started":
			status["observedGeneration"] = 1
		case word == "no-gates":
			d.can = abilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			kind, order, _ := strings.Cut(kind, ":")
			entry := map[string]any{"name": name}
			if order != "" {
				entry["bootOrder"] = numbered(t, order)
			}
			if kind == "nic" {
				nics = append(nics, entry)
				continue
			}
			source, template := sourceOf(name, kind)
			volumes = append(volumes, source)
			if template != nil {
				templates = append(templates, template)
			}
			switch kind {
			case "implicit":
				continue
			case "cd":
				entry["cdrom"] = map[string]any{"bus": "sata"}
			default:
				entry["disk"] = map[string]any{"bus": "virtio"}
			}
			disks = append(disks, entry)
		}
	}
	devices, inner := map[string]any{}, map[string]any{"domain": domain}
	domain["devices"] = devices
	put(devices, "disks", disks)
	put(devices, "interfaces", nics)
	put(inner, "volumes", volumes)
	put(spec, "dataVolumeTemplates", templates)
	spec["template"], vm["spec"] = map[string]any{"spec": inner}, spec
	vm["metadata"] = meta
	text, err := json.Marshal(vm)
	require.NoError(t, err)
	d.doc, d.user = text, text
	return d
}

func put(m map[string]any, name string, list []any) {
	if list != nil {
		m[name] = list
	}
}

func numbered(t *testing.T, text string) int {
	t.Helper()
	n, err := strconv.Atoi(text)
	require.NoError(t, err)
	return n
}

// sourceOf is the volume of a disk and the template of its DataVolume, if it has one.
func sourceOf(name, kind string) (volume, template map[string]any) {
	volume = map[string]any{"name": name, "dataVolume": map[string]any{"name": name + "-dv"}}
	made := func(source string) map[string]any {
		return map[string]any{
			"metadata": map[string]any{"name": name + "-dv"}, "spec": map[string]any{"source": map[string]any{source: map[string]any{}}},
		}
	}
	switch kind {
	case "seed":
		return map[string]any{"name": name, "cloudInitNoCloud": map[string]any{}}, nil
	case "blank":
		return volume, made("blank")
	case "image":
		return volume, made("http")
	default:
		return volume, nil
	}
}

func (d *definition) machine() *machine {
	d.t.Helper()
	m := &machine{key: key{"cp1", "node-0"}}
	m.take(decoded[wireVM, *vmRecord](d.t, string(d.doc)))
	m.vmi, m.media = d.vmi, &media{}
	for _, v := range d.drives {
		if v.volume == "" {
			m = m.withMedium(v.device, &medium{Version: mediumVersion, State: mediaEmpty}) // a tray that is there stays
			continue
		}
		i := &medium{Version: mediumVersion, State: mediaReady, Insert: d.insert, Hot: v.hotpluggable}
		m = m.withMedium(v.device, i)
	}
	m.remember()
	return m
}

// apply makes a change of the VM as the API server does.
func (d *definition) apply(e edit) {
	d.t.Helper()
	if e.empty() {
		return
	}
	ops, err := json.Marshal(e.operations(d.machine()))
	require.NoError(d.t, err)
	patch, err := jsonpatch.DecodePatch(ops)
	require.NoError(d.t, err)
	doc, err := patch.Apply(d.doc)
	require.NoError(d.t, err, string(ops))
	d.write(doc)
}

// write is a new state of the VM.
func (d *definition) write(doc []byte) {
	d.t.Helper()
	var was, is map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &was))
	require.NoError(d.t, json.Unmarshal(doc, &is))
	meta := is["metadata"].(map[string]any)
	d.version++
	meta["resourceVersion"] = strconv.Itoa(d.version)
	if text(d.t, was["spec"]) != text(d.t, is["spec"]) {
		meta["generation"] = meta["generation"].(float64) + 1
	}
	d.doc = []byte(text(d.t, is))
	d.unique()
}

func text(t *testing.T, value any) string {
	t.Helper()
	b, err := json.Marshal(value)
	require.NoError(t, err)
	return string(b)
}

// unique holds what KubeVirt demands: no two devices with one number.
func (d *definition) unique() {
	d.t.Helper()
	seen := map[int64]string{}
	for name, order := range d.orders() {
		require.NotContains(d.t, seen, order, "%s: %s", name, d.doc)
		require.Positive(d.t, order)
		seen[order] = name
	}
}

// orders are the numbers that stand in the template; our devices have short names.
func (d *definition) orders() map[string]int64 {
	found := map[string]int64{}
	h := &d.machine().vm.template
	for i := range h.disks {
		name := map[string]string{"kubevirt-redfish-cd": "CD", "kubevirt-redfish-usb": "USB"}[h.disks[i].name]
		if name == "" {
			name = h.disks[i].name
		}
		if h.disks[i].bootOrder > 0 {
			found[name] = h.disks[i].bootOrder
		}
	}
	for _, n := range h.nics {
		if n.bootOrder > 0 {
			found[n.name] = n.bootOrder
		}
	}
	return found
}

// brief is the template in the notation of the table.
func (d *definition) brief() string {
	orders := d.orders()
	names := slices.SortedFunc(maps.Keys(orders), func(a, b string) int { return int(orders[a] - orders[b]) })
	words := make([]string, 0, len(names)+1)
	for _, name := range names {
		words = append(words, fmt.Sprintf("%s:%d", name, orders[name]))
	}
	if policy := d.machine().vm.template.rebootPolicy; policy != "" {
		words = append(words, policy)
	}
	return strings.Join(words, " ")
}

// lay brings the template to what is wanted.
func (d *definition) lay() { d.apply(layout(d.machine(), nil, d.drives, d.can)) }

// change is a PATCH, which finds our drives where they should be.
func (d *definition) change(c redfish.Change) {
	d.t.Helper()
	e, err := configure(d.machine(), c, d.can)
	require.NoError(d.t, err)
	d.apply(e)
	m := d.machine()
	require.True(d.t, c.Enabled == nil || m.override().Enabled == *c.Enabled)
	require.True(d.t, c.Target == nil || m.override().Target == *c.Target)
	e, err = configure(m, c, d.can)
	require.NoError(d.t, err)
	require.True(d.t, e.empty(), "the same change again takes nothing, but: %+v", e)
}

// The stick is for data: firmware does not try it, and clients are not told that it does.
func TestTheUSBStickIsNoBootDevice(t *testing.T) {
	d := defined(t, strings.Fields("d2=nic"))
	d.drives = []drive{{device: redfish.MediaUSB, volume: volumeIn("done").name}}
	d.lay()
	m := d.machine()
	require.NotNil(t, m.slot(redfish.MediaUSB))
	require.Equal(t, []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe}, m.targets())
	require.NotContains(t, names(m.bootOrder()), diskNames[redfish.MediaUSB])
	require.Empty(t, d.orders())
}

// The CD is on a bus that the machine's architecture has; KubeVirt's default for CD-ROMs is one that two of them lack.
func TestTheBusOfTheCDIsOneOfTheArchitecture(t *testing.T) {
	for architecture, bus := range map[string]string{"": "sata", "amd64": "sata", "arm64": "scsi", "s390x": "scsi"} {
		for _, volume := range []string{"", volumeIn("done").name} {
			d := defined(t, []string{"root=disk:1"})
			d.write([]byte(strings.Replace(string(d.doc), `"spec":{"domain"`, `"spec":{"architecture":"`+architecture+`","domain"`, 1)))
			require.Equal(t, architecture, d.machine().vm.template.architecture)
			d.drives = []drive{{device: redfish.MediaCd, volume: volume}}
			d.lay()
			disks := d.machine().vm.template.disks
			require.Len(t, disks, 2)
			require.True(t, disks[1].cdrom)
			require.Equal(t, bus, disks[1].bus, architecture)
			require.Contains(t, string(d.doc), `"cdrom":{"bus":"`+bus+`"}`, "it is named")
		}
	}
}

// A disk of the user's that has the name of one of our devices is booted from, and numbered, as any other.
func TestADiskOfTheUserWithOurNameIsTheUsers(t *testing.T) {
	for _, device := range mediaDevices {
		name := diskNames[device]
		d := defined(t, []string{name + "=disk:1", "d1=disk:2", "d2=nic:3"})
		require.Equal(t, []string{name, "d1", "d2"}, names(d.machine().bootOrder()))
		d.change(override(redfish.BootOnce, redfish.BootPxe))
		require.Equal(t, []string{"d2", name, "d1"}, d.tried())
		d.change(override(redfish.BootDisabled, redfish.BootNone))
		require.Equal(t, []string{name, "d1", "d2"}, d.tried())
		d.change(redfish.Change{Order: []string{"d1", name, "d2"}})
		require.Equal(t, []string{"d1", name, "d2"}, d.tried())

		d = defined(t, []string{name + "=disk:1", "d1=disk:2"})
		m := d.machine().withMedium(device, mediumIn("ready"))
		require.Equal(t, []string{name, "d1"}, names(m.bootOrder()), "a medium that cannot be put in")
	}
}

// tried are the devices that stand in the template with a number, in their order.
func (d *definition) tried() []string {
	h := &d.machine().vm.template
	found := map[int64]string{}
	for i := range h.disks {
		found[h.disks[i].bootOrder] = h.disks[i].name
	}
	for _, n := range h.nics {
		found[n.bootOrder] = n.name
	}
	delete(found, 0)
	var list []string
	for _, order := range slices.Sorted(maps.Keys(found)) {
		list = append(list, found[order])
	}
	return list
}

// boot lets an instance that is made of the present template run.
func (d *definition) boot() {
	d.t.Helper()
	h := d.machine().vm.template
	d.version += 10
	d.vmi = &vmiRecord{identity: identity{uid: "vmi-" + strconv.Itoa(d.version), version: uint64(d.version)}, phase: phaseRunning, hardware: h}
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	vm["status"] = map[string]any{"created": true, "observedGeneration": 1}
	d.write([]byte(text(d.t, vm)))
}

// edited is somebody's change of the template.
func (d *definition) edited(words []string) {
	d.user = d.rewritten(d.user, words)
	d.write(d.rewritten(d.doc, words))
}

func (d *definition) rewritten(doc []byte, words []string) []byte {
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(doc, &vm))
	spec := vm["spec"].(map[string]any)
	devices := spec["template"].(map[string]any)["spec"].(map[string]any)["domain"].(map[string]any)["devices"].(map[string]any)
	for _, word := range words {
		name, order, device := strings.Cut(word, ":")
		switch {
		case word == "no-gates":
			d.can = abilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			set(d.t, devices, name, numbered(d.t, order))
		}
	}
	return []byte(text(d.t, vm))
}

func set(t *testing.T, devices map[string]any, name string, order int) {
	t.Helper()
	for _, list := range []string{"disks", "interfaces"} {
		members, _ := devices[list].([]any)
		for _, member := range members {
			switch m := member.(map[string]any); {
			case m["name"] != name:
			case order == 0:
				delete(m, "bootOrder")
				return
			default:
				m["bootOrder"] = order
				return
			}
		}
	}
	t.Fatalf("no device %s", name)
}

// revert puts the user's template in the place of the present one; the annotations stay.
func (d *definition) revert() {
	var vm, user map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	require.NoError(d.t, json.Unmarshal(d.user, &user))
	vm["spec"].(map[string]any)["template"] = user["spec"].(map[string]any)["template"]
	d.write([]byte(text(d.t, vm)))
	d.drives = nil
}

func (d *definition) attach(device redfish.MediaID) {
	d.detach(device)
	d.insert++
	d.drives = append(d.drives, drive{device: device, volume: volumeName("vm-1", device, &medium{Insert: d.insert}), hotpluggable: device == redfish.MediaCd})
}

func (d *definition) detach(device redfish.MediaID) {
	d.drives = slices.DeleteFunc(d.drives, func(v drive) bool { return v.device == device })
}

// step does what a line says and tells how many of its words were the step.
func (d *definition) step(words []string) (used int) {
	switch words[0] {
	case "+cd":
		d.attach(redfish.MediaCd)
	case "+tray":
		d.detach(redfish.MediaCd)
		d.drives = append(d.drives, drive{device: redfish.MediaCd})
	case "+usb":
		d.attach(redfish.MediaUSB)
	case "-cd":
		d.detach(redfish.MediaCd)
	case "-usb":
		d.detach(redfish.MediaUSB)
	case "booted":
		d.boot()
	case "start":
	case "revert":
		d.revert()
		return 1
	case "next":
		device := d.machine().bootOrder().having(func(d *bootDevice) bool { return d.name == words[1] })[0]
		d.change(bootNext(redfish.BootOnce, device.kind, device.name))
		return 2
	case "user":
		d.edited(words[1:])
		return len(words)
	default:
		return d.patch(words)
	}
	d.lay()
	return 1
}

func (d *definition) patch(words []string) int {
	var c redfish.Change
	if words[0] == "order" {
		d.reordered = true
		for _, name := range words[1:] {
			if name == "CD" {
				name = "kubevirt-redfish-cd"
			}
			c.Order = append(c.Order, name)
		}
		d.change(c)
		require.Equal(d.t, c.Order, names(d.machine().bootOrder()), "it reads back")
		return len(words)
	}
	for _, word := range words {
		switch enabled, target := redfish.BootOverrideEnabled(word), redfish.BootSource(word); word {
		case "Once", "Continuous", "Disabled":
			c.Enabled = &enabled
		default:
			c.Target = &target
		}
	}
	d.change(c)
	return len(words)
}

func names(l bootDevices) []string {
	var list []string
	for _, d := range l {
		list = append(list, d.name)
	}
	return list
}

func TestTemplateBecomesWhatTheTableSays(t *testing.T) {
	for section := range strings.SplitSeq(layoutTable, "\n[") {
		title, body, _ := strings.Cut(section, "]\n")
		if strings.HasPrefix(title, "#") {
			continue
		}
		t.Run(title, func(t *testing.T) {
			var d *definition
			for line := range strings.Lines(body) {
				// Two blanks and more part a step from what it leads to.
				step, want, _ := strings.Cut(strings.TrimSpace(line), "  ")
				words := strings.Fields(step)
				switch {
				case len(words) == 0:
					continue
				case words[0] == "vm":
					d = defined(t, words[1:])
					continue
				}
				d.step(words)
				if words[0] != "user" || want != "" {
					require.Equal(t, strings.Join(strings.Fields(want), " "), d.brief(), line)
				}
			}
			d.end()
		})
	}
}

// end takes all of ours away.
func (d *definition) end() {
	d.t.Helper()
	m := d.machine()
	d.apply(layout(m, m.override().disarmed(), nil, d.can))
	require.True(d.t, layout(d.machine(), nil, nil, d.can).empty(), "nothing is left to be done")
	require.Empty(d.t, d.machine().vm.annotations.Boot)
	require.JSONEq(d.t, d.spec(d.user), d.spec(d.doc))
}

// spec is the VM's spec; without boot orders when a client has changed them for good.
func (d *definition) spec(doc []byte) string {
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(doc, &vm))
	spec := vm["spec"].(map[string]any)
	domain := spec["template"].(map[string]any)["spec"].(map[string]any)["domain"].(map[string]any)
	for _, list := range domain["devices"].(map[string]any) {
		for _, member := range list.([]any) {
			if d.reordered {
				delete(member.(map[string]any), "bootOrder")
			}
		}
	}
	return text(d.t, spec)
}

// The user's numbers stay, and none is made that does not exist.
func TestBootOrdersGrow(t *testing.T) {
	const last = math.MaxInt64
	for name, tc := range map[string]struct{ base, want []int64 }{
		"the user's":            {[]int64{3, 1 << 40}, []int64{3, 1 << 40}},
		"ours behind":           {[]int64{3, 7, 0}, []int64{3, 7, 8}},
		"ours in front":         {[]int64{0, 1, 7}, []int64{1, 2, 7}},
		"the last there is":     {[]int64{3, last}, []int64{3, last}},
		"ours behind the last":  {[]int64{3, last, 0}, []int64{1, 2, 3}},
		"two that are the last": {[]int64{last, last}, []int64{1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			var l bootDevices
			for _, base := range tc.base {
				l = append(l, &bootDevice{base: base})
			}
			require.Equal(t, tc.want, l.numbers())
		})
	}
}

// An entry that we have added for a disk goes only as long as it is as we have written it: one that somebody has
// filled in is his, whatever KubeVirt knows of disks.
func TestAddedEntriesThatAreFilledInStay(t *testing.T) {
	members := []string{"disk", "lun", "cdrom"}
	for f := range reflect.TypeFor[virtv1.Disk]().Fields() {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "name" && name != "bootOrder" {
			members = append(members, name)
		}
	}
	for _, member := range members {
		t.Run(member, func(t *testing.T) {
			d := defined(t, strings.Fields("root=implicit"))
			d.attach(redfish.MediaCd)
			d.lay()
			require.Contains(t, string(d.doc), `{"bootOrder":1,"name":"root"}`)
			var value any = map[string]any{}
			if member == "serial" {
				value = "mine"
			}
			filled := text(t, map[string]any{"bootOrder": 1, member: value, "name": "root"})
			d.write([]byte(strings.Replace(string(d.doc), `{"bootOrder":1,"name":"root"}`, filled, 1)))
			d.detach(redfish.MediaCd)
			d.lay()
			left := text(t, []any{map[string]any{member: value, "name": "root"}})
			require.Contains(t, d.spec(d.doc), `"disks":`+left)
			require.Empty(t, d.machine().vm.annotations.Boot)
		})
	}
}

// An instance can be seen before the change of the VM that it was made of: what was ours in the template is given back
// for the spec that was read alone, also when there is nothing to change in that.
func TestTheBootIntentIsForTheSpecThatWasRead(t *testing.T) {
	m := &machine{vm: &vmRecord{generation: 7, annotated: true, annotations: wireAnnotations{Boot: "{}", PowerOn: "{}"}}}
	var spent, other edit
	spent.note(m, markers.Boot, "")
	other.note(m, markers.PowerOn, "")
	same := operation{Op: "test", Path: "/metadata/generation", Value: int64(7)}
	require.Contains(t, spent.operations(m), same)
	require.NotContains(t, other.operations(m), same)
}
