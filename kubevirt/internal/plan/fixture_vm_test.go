package plan

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// fakeVM is a VM as the API server stores it, with its VMI.
type fakeVM struct {
	t *testing.T
	// doc is the VM's JSON. userDoc is the same without the service's changes.
	doc, userDoc []byte
	vmi          *model.VMI
	drives       []model.DesiredDrive
	insertion    int64 // number of the current insertion
	caps         model.Capabilities
	version      int
	reordered    bool // a client has changed the persistent boot order
}

// newFakeVM builds a VM from the words of a "vm" line in testdata/template.txt.
func newFakeVM(t *testing.T, words []string) *fakeVM {
	t.Helper()
	d := &fakeVM{t: t, caps: model.Capabilities{RebootPolicy: true, EmptyTray: true}, version: 100}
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
			d.caps = model.Capabilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			kind, order, _ := strings.Cut(kind, ":")
			entry := map[string]any{"name": name}
			if order != "" {
				entry["bootOrder"] = modeltest.ParseInt(t, order)
			}
			if kind == "nic" {
				nics = append(nics, entry)
				continue
			}
			source, template := newVolumeSource(name, kind)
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
	setList(devices, "disks", disks)
	setList(devices, "interfaces", nics)
	setList(inner, "volumes", volumes)
	setList(spec, "dataVolumeTemplates", templates)
	spec["template"], vm["spec"] = map[string]any{"metadata": map[string]any{}, "spec": inner}, spec // as KubeVirt's webhook writes it
	vm["metadata"] = meta
	text, err := json.Marshal(vm)
	require.NoError(t, err)
	d.doc, d.userDoc = text, text
	return d
}

func setList(m map[string]any, name string, list []any) {
	if list != nil {
		m[name] = list
	}
}

// newVolumeSource returns a disk's volume, and its DataVolume template if it has one.
func newVolumeSource(name, kind string) (volume, template map[string]any) {
	volume = map[string]any{"name": name, "dataVolume": map[string]any{"name": name + "-dv"}}
	created := func(source string) map[string]any {
		return map[string]any{
			"metadata": map[string]any{"name": name + "-dv"}, "spec": map[string]any{"source": map[string]any{source: map[string]any{}}},
		}
	}
	switch kind {
	case "cloudinit":
		return map[string]any{"name": name, "cloudInitNoCloud": map[string]any{}}, nil
	case "blank":
		return volume, created("blank")
	case "image":
		return volume, created("http")
	default:
		return volume, nil
	}
}

func (d *fakeVM) machine() *model.Machine {
	d.t.Helper()
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: "node-0"}}
	m.SetVM(modeltest.Decode[model.WireVM, *model.VM](d.t, string(d.doc)))
	m.VMI, m.Media = d.vmi, &model.MediaSet{}
	for _, v := range d.drives {
		if v.Volume == "" {
			tray := &model.Medium{Version: model.MediumVersion, State: model.MediaEmpty}
			tray.Enabled = true // keeps an existing empty drive
			m = m.WithMedium(v.Device, tray)
			continue
		}
		medium := &model.Medium{Version: model.MediumVersion, State: model.MediaReady, Insertion: d.insertion, Hotpluggable: v.Hotpluggable}
		medium.Enabled = true // these tests are about the order of the devices, and not about when an image may start
		m = m.WithMedium(v.Device, medium)
	}
	m.TrackHistory()
	return m
}

// apply patches the VM as the API server does.
func (d *fakeVM) apply(e Patch) {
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

// write stores doc with a new resourceVersion, and a new generation if the spec has changed.
func (d *fakeVM) write(doc []byte) {
	d.t.Helper()
	var old, next map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &old))
	require.NoError(d.t, json.Unmarshal(doc, &next))
	meta := next["metadata"].(map[string]any)
	d.version++
	meta["resourceVersion"] = strconv.Itoa(d.version)
	if modeltest.ToJSON(d.t, old["spec"]) != modeltest.ToJSON(d.t, next["spec"]) {
		meta["generation"] = meta["generation"].(float64) + 1
	}
	d.doc = []byte(modeltest.ToJSON(d.t, next))
	d.requireUniqueOrders()
}

// requireUniqueOrders checks KubeVirt's rule that no two devices share a boot order.
func (d *fakeVM) requireUniqueOrders() {
	d.t.Helper()
	seen := map[int64]string{}
	for name, order := range d.bootOrders() {
		require.NotContains(d.t, seen, order, "%s: %s", name, d.doc)
		require.Positive(d.t, order)
		seen[order] = name
	}
}

// bootOrders returns the template's boot orders by device name. The virtual drives are named CD and USB.
func (d *fakeVM) bootOrders() map[string]int64 {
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

// format returns the template in the notation of the table.
func (d *fakeVM) format() string {
	orders := d.bootOrders()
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

// syncTemplate applies the patch that [Template] plans.
func (d *fakeVM) syncTemplate() { d.apply(Template(d.machine(), nil, d.drives, d.caps)) }

// configure applies a Redfish PATCH and checks that it is idempotent.
func (d *fakeVM) configure(c redfish.Change) {
	d.t.Helper()
	patch, err := Configure(d.machine(), c, d.caps)
	require.NoError(d.t, err)
	d.apply(patch)
	m := d.machine()
	require.True(d.t, c.Enabled == nil || m.Override().Enabled == *c.Enabled)
	require.True(d.t, c.Target == nil || m.Override().ReportedTarget() == *c.Target)
	patch, err = Configure(m, c, d.caps)
	require.NoError(d.t, err)
	require.True(d.t, patch.IsEmpty(), "repeating the change is not a no-op: %+v", patch)
}

// bootSequence returns the names of the devices that have a boot order, in that order.
func (d *fakeVM) bootSequence() []string {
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

// boot starts a VMI from the current template.
func (d *fakeVM) boot() {
	d.t.Helper()
	h := d.machine().VM.Template
	d.version += 10
	d.vmi = &model.VMI{Meta: model.Meta{UID: "vmi-" + strconv.Itoa(d.version), ResourceVersion: uint64(d.version)}, Phase: model.PhaseRunning, Hardware: h}
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	vm["status"] = map[string]any{"created": true, "observedGeneration": 1, "runStrategy": d.machine().VM.RunStrategy}
	d.write([]byte(modeltest.ToJSON(d.t, vm)))
}

// editAsUser applies the words of a "user" line.
func (d *fakeVM) editAsUser(words []string) {
	d.userDoc = d.applyEdits(d.userDoc, words)
	d.write(d.applyEdits(d.doc, words))
}

func (d *fakeVM) applyEdits(doc []byte, words []string) []byte {
	var vm map[string]any
	require.NoError(d.t, json.Unmarshal(doc, &vm))
	spec := vm["spec"].(map[string]any)
	devices := spec["template"].(map[string]any)["spec"].(map[string]any)["domain"].(map[string]any)["devices"].(map[string]any)
	for _, word := range words {
		name, order, device := strings.Cut(word, ":")
		switch {
		case word == "no-gates":
			d.caps = model.Capabilities{}
		case !device:
			spec["runStrategy"] = word
		default:
			setBootOrder(d.t, devices, name, modeltest.ParseInt(d.t, order))
		}
	}
	return []byte(modeltest.ToJSON(d.t, vm))
}

func setBootOrder(t *testing.T, devices map[string]any, name string, order int) {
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

// revert restores the user's template and keeps the annotations, as a GitOps tool does.
func (d *fakeVM) revert() {
	var vm, user map[string]any
	require.NoError(d.t, json.Unmarshal(d.doc, &vm))
	require.NoError(d.t, json.Unmarshal(d.userDoc, &user))
	vm["spec"].(map[string]any)["template"] = user["spec"].(map[string]any)["template"]
	d.write([]byte(modeltest.ToJSON(d.t, vm)))
	d.drives = nil
}

func (d *fakeVM) attach(device redfish.MediaID) {
	d.detach(device)
	d.insertion++
	d.drives = append(d.drives, model.DesiredDrive{
		Device: device, Volume: model.VolumeName("vm-1", device, &model.Medium{Insertion: d.insertion}),
		Hotpluggable: device == redfish.MediaCd,
	})
}

func (d *fakeVM) detach(device redfish.MediaID) {
	d.drives = slices.DeleteFunc(d.drives, func(v model.DesiredDrive) bool { return v.Device == device })
}

// runStep executes a step of the table and returns the number of words that it consumed.
func (d *fakeVM) runStep(words []string) (used int) {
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
		d.configure(bootNext(redfish.BootOnce, device.Kind, device.Name))
		return 2
	case "user":
		d.editAsUser(words[1:])
		return len(words)
	default:
		return d.runPatchStep(words)
	}
	d.syncTemplate()
	return 1
}

func (d *fakeVM) runPatchStep(words []string) int {
	var c redfish.Change
	if words[0] == "order" {
		d.reordered = true
		for _, name := range words[1:] {
			if name == "CD" {
				name = "kubevirt-redfish-cd"
			}
			c.Order = append(c.Order, name)
		}
		d.configure(c)
		require.Equal(d.t, c.Order, deviceNames(d.machine().BootOrder()), "the order reads back")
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
	d.configure(c)
	return len(words)
}

func deviceNames(l model.BootDevices) []string {
	var list []string
	for _, d := range l {
		list = append(list, d.Name)
	}
	return list
}

// requireRestorable removes the override and the drives, and checks that the user's spec is back.
func (d *fakeVM) requireRestorable() {
	d.t.Helper()
	m := d.machine()
	d.apply(Template(m, m.Override().WithoutOverride(), nil, d.caps))
	require.True(d.t, Template(d.machine(), nil, nil, d.caps).IsEmpty(), "the template is in sync")
	require.Empty(d.t, d.machine().VM.Annotations.Boot)
	require.JSONEq(d.t, d.comparableSpec(d.userDoc), d.comparableSpec(d.doc))
}

// comparableSpec returns the VM's spec, without boot orders if a client has changed the persistent order.
func (d *fakeVM) comparableSpec(doc []byte) string {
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
	return modeltest.ToJSON(d.t, spec)
}
