package contract

import (
	"fmt"
	"maps"
	"net/http"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// vmSpec describes a VM to create. The zero value has a bootable container disk and runStrategy Always.
type vmSpec struct {
	strategy  string
	disk      string // DataVolume; empty: a container disk
	cd        string // DataVolume in a hotpluggable CD-ROM drive, or emptyTray
	cdFirst   bool   // boot the CD before the disk
	reboot    string // rebootPolicy
	grace     int    // termination grace period in seconds; default 60
	behaviour map[string]string
	labels    map[string]any    // template labels
	extraSpec map[string]any    // overrides fields of the template's spec
	edit      func(spec object) // edits the VM's spec last
}

const emptyTray = "-"

const defaultGraceSeconds = 60

func (s *testNS) newVM(name string, m vmSpec) object {
	if m.strategy == "" {
		m.strategy = "Always"
	}
	if m.grace == 0 {
		m.grace = defaultGraceSeconds
	}
	if m.labels == nil {
		m.labels = object{}
	}
	domain := object{"memory": object{"guest": "64Mi"}, "devices": object{
		"disks": m.disks(), "interfaces": []any{object{"name": "default", "masquerade": object{}}},
	}}
	if m.reboot != "" {
		domain["rebootPolicy"] = m.reboot
	}
	template := object{
		"evictionStrategy": "None", "terminationGracePeriodSeconds": m.grace,
		"domain": domain, "networks": []any{object{"name": "default", "pod": object{}}}, "volumes": m.volumes(),
	}
	maps.Copy(template, m.extraSpec)
	spec := object{"runStrategy": m.strategy, "template": object{
		"metadata": object{"labels": m.labels, "annotations": toObject(m.behaviour)}, "spec": template,
	}}
	o := object{"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachine", "metadata": object{"name": name}, "spec": spec}.deepCopy()
	if m.edit != nil {
		m.edit(o.at("spec").(map[string]any))
	}
	return o
}

func (m vmSpec) disks() []any {
	diskOrder, cdOrder := 1, 2
	if m.cdFirst {
		diskOrder, cdOrder = 2, 1
	}
	disks := []any{object{"name": "root", "bootOrder": diskOrder, "disk": object{"bus": "virtio"}}}
	if m.cd != "" {
		disks = append(disks, object{"name": "cd", "bootOrder": cdOrder, "cdrom": object{"bus": "sata"}})
	}
	return disks
}

func (m vmSpec) volumes() []any {
	root := object{"name": "root", "containerDisk": object{"image": "contract.invalid/disk:1"}}
	if m.disk != "" {
		root = object{"name": "root", "dataVolume": object{"name": m.disk}}
	}
	volumes := []any{root}
	if m.cd != "" && m.cd != emptyTray {
		volumes = append(volumes, object{"name": "cd", "dataVolume": object{"name": m.cd, "hotpluggable": true}})
	}
	return volumes
}

func (s *testNS) createVM(name string, m vmSpec) object {
	s.Helper()
	return s.create(s.path(vms, ""), s.newVM(name, m))
}

func (s *testNS) vm(name string) object  { return s.cached(vms, name) }
func (s *testNS) vmi(name string) object { return s.cached(vmis, name) }

// waitRunning waits for a VMI in phase Running whose guest has booted, and returns that version of it.
func (s *testNS) waitRunning(name string) (vmi object) {
	s.Helper()
	s.eventually(name+" runs", "Running true", func() string {
		vmi = s.vmi(name)
		return vmi.phase() + fmt.Sprintf(" %t", s.annotation(vmi, guest.KeyBoots) != "")
	})
	return vmi
}

// waitSettled waits until no controller has more to write to a new, stopped VM. On the lab, the snapshot controller
// updates the status independently of the VM controller.
func (s *testNS) waitSettled(name string) {
	s.Helper()
	s.eventually(name+" has settled", "False true", func() string {
		vm := s.vm(name)
		return fmt.Sprintf("%s %t", vm.condition("Ready"), s.backend.name != lab || vm.at("status", "volumeSnapshotStatuses") != nil)
	})
}

// waitNoVMI waits until the VMI is deleted, which can be after the VM reports Stopped.
func (s *testNS) waitNoVMI(name string) {
	s.Helper()
	s.eventually("no VMI", "", func() string { return s.vmi(name).uid() })
}

func (s *testNS) waitStatus(name, want string) {
	s.Helper()
	s.eventually(name+"'s printable status", want, func() string { return s.vm(name).text("status", "printableStatus") })
}

// waitStopped waits until the VM is Stopped and has no pending requests.
func (s *testNS) waitStopped(name string) {
	s.Helper()
	s.waitStatus(name, "Stopped")
	s.waitNoStateChanges(name)
}

// waitNoStateChanges waits until virt-controller has cleared stateChangeRequests. Until then, KubeVirt rejects the next
// request with 500, and a Manual VM whose guest exits keeps its start request forever.
func (s *testNS) waitNoStateChanges(name string) {
	s.Helper()
	s.eventually("no request is pending", "", func() string { return s.vm(name).text("status", "stateChangeRequests") })
}

// verb is a request to a power subresource.
type verb struct {
	kind   kind
	action string
	body   any
}

var subresources = kind{"subresources.kubevirt.io", "v1", ""}

var verbs = map[string]verb{
	"start":            {vms, "start", object{}},
	"start paused":     {vms, "start", object{"paused": true}},
	"start dry run":    {vms, "start", object{"dryRun": []any{"All"}}},
	"stop":             {vms, "stop", object{}},
	"stop grace 0":     {vms, "stop", object{"gracePeriod": 0}},
	"stop same grace":  {vms, "stop", object{"gracePeriod": defaultGraceSeconds}},
	"stop dry run":     {vms, "stop", object{"dryRun": []any{"All"}}},
	"restart":          {vms, "restart", object{}},
	"restart grace 0":  {vms, "restart", object{"gracePeriodSeconds": 0}},
	"restart grace 5":  {vms, "restart", object{"gracePeriodSeconds": 5}},
	"restart grace -1": {vms, "restart", object{"gracePeriodSeconds": -1}},
	"restart dry run":  {vms, "restart", object{"dryRun": []any{"All"}}},
	"pause":            {vmis, "pause", object{}},
	"pause dry run":    {vmis, "pause", object{"dryRun": []any{"All"}}},
	"unpause":          {vmis, "unpause", object{}},
	"softreboot":       {vmis, "softreboot", nil},
	"reset":            {vmis, "reset", nil},
}

func (s *testNS) subresourcePath(k kind, name, action string) string {
	return s.path(kind{subresources.group, subresources.version, k.plural}, name) + "/" + action
}

// callVerb sends one of verbs and returns the normalized response.
func (s *testNS) callVerb(name, action string) string {
	s.Helper()
	v, ok := verbs[action]
	require.True(s, ok, action)
	return s.normalize(s.request(http.MethodPut, s.subresourcePath(v.kind, name, v.action), v.body), name)
}
