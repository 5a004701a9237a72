package plan

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// What is written into templates, step by step, for people to read; its head explains the notation.
//
//go:embed testdata/template.txt
var layoutTable string

// definition is a VM with its instance as a cluster has them.
type definition struct {
	t *testing.T
	// doc is the VM, user what it is without anything of ours.
	doc, user []byte
	vmi       *model.VMI
	drives    []model.DesiredDrive
	insert    int64 // of the present media
	can       model.Capabilities
	version   int
	reordered bool // by a client, for good
}

// defined makes a VM of the words of a line "vm".
func defined(t *testing.T, words []string) *definition {
	t.Helper()
	d := &definition{t: t, can: model.Capabilities{RebootPolicy: true, EmptyTray: true}, version: 100}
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
			meta["annotations"] = map[string]any{markers.RunStrategy: model.Manual}
		case word == "started":
			status["observedGeneration"] = 1
		case word == "no-gates":
			d.can = model.Capabilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			kind, order, _ := strings.Cut(kind, ":")
			entry := map[string]any{"name": name}
			if order != "" {
				entry["bootOrder"] = modeltest.Numbered(t, order)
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

// sourceOf is the volume of a disk and the template of its DataVolume, if it has one.
func sourceOf(name, kind string) (volume, template map[string]any) {
	volume = map[string]any{"name": name, "dataVolume": map[string]any{"name": name + "-dv"}}
	created := func(source string) map[string]any {
		return map[string]any{
			"metadata": map[string]any{"name": name + "-dv"}, "spec": map[string]any{"source": map[string]any{source: map[string]any{}}},
		}
	}
	switch kind {
	case "seed":
		return map[string]any{"name": name, "cloudInitNoCloud": map[string]any{}}, nil
	case "blank":
		return volume, created("blank")
	case "image":
		return volume, created("http")
	default:
		return volume, nil
	}
}

func (d *definition) machine() *model.Machine {
	d.t.Helper()
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: "node-0"}}
	m.SetVM(modeltest.Decode[model.WireVM, *model.VM](d.t, string(d.doc)))
	m.VMI, m.Media = d.vmi, &model.MediaSet{}
	for _, v := range d.drives {
		if v.Volume == "" {
			m = m.WithMedium(v.Device, &model.Medium{Version: model.MediumVersion, State: model.MediaEmpty}) // a tray that is there stays
			continue
		}
		medium := &model.Medium{Version: model.MediumVersion, State: model.MediaReady, Insertion: d.insert, Hotpluggable: v.Hotpluggable}
		m = m.WithMedium(v.Device, medium)
	}
	m.TrackHistory()
	return m
}

// apply makes a change of the VM as the API server does.
func (d *definition) apply(e Patch) {
	d.t.Helper()
	if e.IsEmpty() {
		return
	}
	ops, err := json.Marshal(e.Operations(d.machine()))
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
	var old, next map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &old))
	require.NoError(d.t, json.Unmarshal(doc, &next))
	meta := next["metadata"].(map[string]any)
	d.version++
	meta["resourceVersion"] = strconv.Itoa(d.version)
	if modeltest.Text(d.t, old["spec"]) != modeltest.Text(d.t, next["spec"]) {
		meta["generation"] = meta["generation"].(float64) + 1
	}
	d.doc = []byte(modeltest.Text(d.t, next))
	d.unique()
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
	h := &d.machine().VM.Template
	for i := range h.Disks {
		name := map[string]string{"kubevirt-redfish-cd": "CD", "kubevirt-redfish-usb": "USB"}[h.Disks[i].Name]
		if name == "" {
			name = h.Disks[i].Name
		}
		if h.Disks[i].BootOrder > 0 {
			found[name] = h.Disks[i].BootOrder
		}
	}
	for _, n := range h.NICs {
		if n.BootOrder > 0 {
			found[n.Name] = n.BootOrder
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
	if policy := d.machine().VM.Template.RebootPolicy; policy != "" {
		words = append(words, policy)
	}
	return strings.Join(words, " ")
}

// lay brings the template to what is wanted.
func (d *definition) lay() { d.apply(Template(d.machine(), nil, d.drives, d.can)) }

// change is a PATCH, which finds our drives where they should be.
func (d *definition) change(c redfish.Change) {
	d.t.Helper()
	patch, err := Configure(d.machine(), c, d.can)
	require.NoError(d.t, err)
	d.apply(patch)
	m := d.machine()
	require.True(d.t, c.Enabled == nil || m.Override().Enabled == *c.Enabled)
	require.True(d.t, c.Target == nil || m.Override().Target == *c.Target)
	patch, err = Configure(m, c, d.can)
	require.NoError(d.t, err)
	require.True(d.t, patch.IsEmpty(), "the same change again takes nothing, but: %+v", patch)
}

// The stick is for data: firmware does not try it, and clients are not told that it does.
func TestTheUSBStickIsNoBootDevice(t *testing.T) {
	d := defined(t, strings.Fields("d2=nic"))
	d.drives = []model.DesiredDrive{{Device: redfish.MediaUSB, Volume: modeltest.Volume("done").Name}}
	d.lay()
	m := d.machine()
	require.NotNil(t, m.Drive(redfish.MediaUSB))
	require.Equal(t, []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe}, m.BootTargets())
	require.NotContains(t, names(m.BootOrder()), model.DiskNames[redfish.MediaUSB])
	require.Empty(t, d.orders())
}

// The CD is on a bus that the machine's architecture has; KubeVirt's default for CD-ROMs is one that two of them lack.
func TestTheBusOfTheCDIsOneOfTheArchitecture(t *testing.T) {
	for architecture, bus := range map[string]string{"": "sata", "amd64": "sata", "arm64": "scsi", "s390x": "scsi"} {
		for _, volume := range []string{"", modeltest.Volume("done").Name} {
			d := defined(t, []string{"root=disk:1"})
			d.write([]byte(strings.Replace(string(d.doc), `"spec":{"domain"`, `"spec":{"architecture":"`+architecture+`","domain"`, 1)))
			require.Equal(t, architecture, d.machine().VM.Template.Architecture)
			d.drives = []model.DesiredDrive{{Device: redfish.MediaCd, Volume: volume}}
			d.lay()
			disks := d.machine().VM.Template.Disks
			require.Len(t, disks, 2)
			require.True(t, disks[1].CDROM)
			require.Equal(t, bus, disks[1].Bus, architecture)
			require.Contains(t, string(d.doc), `"cdrom":{"bus":"`+bus+`"}`, "it is named")
		}
	}
}

// A disk of the user's that has the name of one of our devices is booted from, and numbered, as any other.
func TestADiskOfTheUserWithOurNameIsTheUsers(t *testing.T) {
	for _, device := range model.MediaDevices {
		name := model.DiskNames[device]
		d := defined(t, []string{name + "=disk:1", "d1=disk:2", "d2=nic:3"})
		require.Equal(t, []string{name, "d1", "d2"}, names(d.machine().BootOrder()))
		d.change(modeltest.Override(redfish.BootOnce, redfish.BootPxe))
		require.Equal(t, []string{"d2", name, "d1"}, d.tried())
		d.change(modeltest.Override(redfish.BootDisabled, redfish.BootNone))
		require.Equal(t, []string{name, "d1", "d2"}, d.tried())
		d.change(redfish.Change{Order: []string{"d1", name, "d2"}})
		require.Equal(t, []string{"d1", name, "d2"}, d.tried())

		d = defined(t, []string{name + "=disk:1", "d1=disk:2"})
		m := d.machine().WithMedium(device, modeltest.Medium("ready"))
		require.Equal(t, []string{name, "d1"}, names(m.BootOrder()), "a medium that cannot be put in")
	}
}

// tried are the devices that stand in the template with a number, in their order.
func (d *definition) tried() []string {
	h := &d.machine().VM.Template
	found := map[int64]string{}
	for i := range h.Disks {
		found[h.Disks[i].BootOrder] = h.Disks[i].Name
	}
	for _, n := range h.NICs {
		found[n.BootOrder] = n.Name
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
	h := d.machine().VM.Template
	d.version += 10
	d.vmi = &model.VMI{Meta: model.Meta{UID: "vmi-" + strconv.Itoa(d.version), ResourceVersion: uint64(d.version)}, Phase: model.PhaseRunning, Hardware: h}
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	vm["status"] = map[string]any{"created": true, "observedGeneration": 1}
	d.write([]byte(modeltest.Text(d.t, vm)))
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
			d.can = model.Capabilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			set(d.t, devices, name, modeltest.Numbered(d.t, order))
		}
	}
	return []byte(modeltest.Text(d.t, vm))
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
	d.write([]byte(modeltest.Text(d.t, vm)))
	d.drives = nil
}

func (d *definition) attach(device redfish.MediaID) {
	d.detach(device)
	d.insert++
	d.drives = append(d.drives, model.DesiredDrive{Device: device, Volume: model.VolumeName("vm-1", device, &model.Medium{Insertion: d.insert}), Hotpluggable: device == redfish.MediaCd})
}

func (d *definition) detach(device redfish.MediaID) {
	d.drives = slices.DeleteFunc(d.drives, func(v model.DesiredDrive) bool { return v.Device == device })
}

// step does what a line says and tells how many of its words were the step.
func (d *definition) step(words []string) (used int) {
	switch words[0] {
	case "+cd":
		d.attach(redfish.MediaCd)
	case "+tray":
		d.detach(redfish.MediaCd)
		d.drives = append(d.drives, model.DesiredDrive{Device: redfish.MediaCd})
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
		device := d.machine().BootOrder().Filter(func(d *model.BootDevice) bool { return d.Name == words[1] })[0]
		d.change(bootNext(redfish.BootOnce, device.Kind, device.Name))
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
		require.Equal(d.t, c.Order, names(d.machine().BootOrder()), "it reads back")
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

func names(l model.BootDevices) []string {
	var list []string
	for _, d := range l {
		list = append(list, d.Name)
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
	d.apply(Template(m, m.Override().WithoutOverride(), nil, d.can))
	require.True(d.t, Template(d.machine(), nil, nil, d.can).IsEmpty(), "nothing is left to be done")
	require.Empty(d.t, d.machine().VM.Annotations.Boot)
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
	return modeltest.Text(d.t, spec)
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
			filled := modeltest.Text(t, map[string]any{"bootOrder": 1, member: value, "name": "root"})
			d.write([]byte(strings.Replace(string(d.doc), `{"bootOrder":1,"name":"root"}`, filled, 1)))
			d.detach(redfish.MediaCd)
			d.lay()
			left := modeltest.Text(t, []any{map[string]any{member: value, "name": "root"}})
			require.Contains(t, d.spec(d.doc), `"disks":`+left)
			require.Empty(t, d.machine().VM.Annotations.Boot)
		})
	}
}

// An instance can be seen before the change of the VM that it was made of: what was ours in the template is given back
// for the spec that was read alone, also when there is nothing to change in that.
func TestTheBootIntentIsForTheSpecThatWasRead(t *testing.T) {
	m := &model.Machine{VM: &model.VM{Generation: 7, HasAnnotations: true, Annotations: model.Annotations{Boot: "{}", PowerOn: "{}"}}}
	var spent, other Patch
	spent.SetAnnotation(m, markers.Boot, "")
	other.SetAnnotation(m, markers.PowerOn, "")
	same := Operation{Op: "test", Path: "/metadata/generation", Value: int64(7)}
	require.Contains(t, spent.Operations(m), same)
	require.NotContains(t, other.Operations(m), same)
}
