package contract

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/powercontract"
)

// admissionRow is a VM with its expected rejection, which is empty if the VM is admitted.
type admissionRow struct {
	vm      vmSpec
	wantErr string
}

const (
	denied          = `422 Invalid: admission webhook "virtualmachine-validator.kubevirt.io" denied the request: `
	deniedByMutator = `422 Invalid: admission webhook "virtualmachines-mutator.kubevirt.io" denied the request: `
	domain          = "spec.template.spec.domain"
	diskPath        = domain + ".devices.disks"
)

// admissionRows do not depend on the feature gates.
var admissionRows = map[string]admissionRow{
	"default VM":            {vmSpec{}, ""},
	"a hotpluggable cdrom":  {vmSpec{cd: "iso"}, ""},
	"a cdrom without a bus": {vmSpec{cd: "iso", edit: setCDROMField("bus", nil)}, ""},
	"a cdrom on scsi":       {vmSpec{cd: "iso", edit: setCDROMField("bus", "scsi")}, ""},
	"a cdrom on virtio": {vmSpec{cd: "iso", edit: setCDROMField("bus", "virtio")},
		denied + "Bus type virtio is invalid for CD-ROM device"},
	"boot order twice, disk and cdrom": {vmSpec{cd: "iso", edit: setDeviceField("disks", 1, "bootOrder", 1)},
		denied + "Boot order for " + diskPath + "[1].bootOrder already set for a different device."},
	"boot order twice, disk and interface": {vmSpec{edit: setDeviceField("interfaces", 0, "bootOrder", 1)},
		denied + "Boot order for " + domain + ".devices.interfaces[0].bootOrder already set for a different device."},
	"boot order 0": {vmSpec{edit: setDeviceField("disks", 0, "bootOrder", 0)},
		denied + diskPath + "[0] must have a boot order > 0, if supplied"},
	"boot order of an interface": {vmSpec{edit: setDeviceField("interfaces", 0, "bootOrder", 3)}, ""},
	"a disk without a volume": {vmSpec{edit: setDeviceField("disks", 0, "name", "other")},
		denied + diskPath + "[0].Name 'other' not found."},
	"a volume without a disk": {vmSpec{cd: "iso", edit: func(spec object) { devices(spec)["disks"] = devices(spec)["disks"].([]any)[:1] }},
		""},
	"secure boot by default needs SMM": {vmSpec{edit: setBootloader(object{"efi": object{}})},
		denied + "spec.template.spec.domain has EFI SecureBoot enabled. SecureBoot requires SMM, which is currently disabled."},
	"secure boot with SMM": {vmSpec{edit: func(spec object) {
		setBootloader(object{"efi": object{}})(spec)
		spec.at("template", "spec", "domain").(map[string]any)["features"] = object{"smm": object{"enabled": true}}
	}}, ""},
	"EFI without secure boot": {vmSpec{edit: setBootloader(object{"efi": object{"secureBoot": false}})}, ""},
	"BIOS":                    {vmSpec{edit: setBootloader(object{"bios": object{}})}, ""},
	"BIOS and EFI": {vmSpec{edit: setBootloader(object{"bios": object{}, "efi": object{"secureBoot": false}})},
		denied + "spec.template.spec.domain.firmware.bootloader has both EFI and BIOS configured, but they are mutually exclusive."},
	"running and runStrategy": {vmSpec{edit: func(spec object) { spec["running"] = true }},
		denied + "Running and RunStrategy are mutually exclusive. Note that Running is deprecated, please use RunStrategy instead"},
	"neither": {vmSpec{edit: func(spec object) { delete(spec, "runStrategy") }},
		denied + "RunStrategy must be specified"},
	"unknown runStrategy": {vmSpec{strategy: "Sometimes"}, denied + "Invalid RunStrategy (Sometimes)"},
	"WaitAsReceiver without its gate": {vmSpec{strategy: "WaitAsReceiver"},
		denied + "Invalid RunStrategy (WaitAsReceiver), DecentralizedLiveMigration feature gate is not enabled in kubevirt resource"},
	"no template": {vmSpec{edit: func(spec object) { delete(spec, "template") }},
		deniedByMutator + "spec.template in body is required"},
	"CPU without sockets": {vmSpec{edit: func(spec object) {
		spec.at("template", "spec", "domain").(map[string]any)["cpu"] = object{"cores": 2}
	}}, ""},
	"duplicate disk name": {vmSpec{cd: "iso", edit: setDeviceField("disks", 1, "name", "root")},
		denied + diskPath + "[1] and " + diskPath + "[0] must not have the same Name."},
	"an unknown rebootPolicy": {vmSpec{reboot: "Maybe"},
		`422 Invalid: VirtualMachine.kubevirt.io "NAME" is invalid: [spec.template.spec.domain.rebootPolicy: Unsupported value: "Maybe": ` +
			`supported values: "Reboot", "Terminate", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; ` +
			`correct the existing errors to complete validation]`},
	"non-numeric grace period": {vmSpec{edit: func(spec object) {
		spec.at("template", "spec").(map[string]any)["terminationGracePeriodSeconds"] = "soon"
	}}, deniedByMutator + `spec.template.spec.terminationGracePeriodSeconds in body must be of type integer: "string"`},
	"numeric runStrategy": {vmSpec{edit: func(spec object) { spec["runStrategy"] = 7 }},
		deniedByMutator + `spec.runStrategy in body must be of type string: "number"`},
	"null labels": {vmSpec{edit: func(spec object) {
		spec.at("template", "metadata").(map[string]any)["labels"] = nil
	}}, deniedByMutator + `spec.template.metadata.labels in body must be of type object: "null"`},
}

// gatedRows are rejected with the gates off.
var gatedRows = map[string]admissionRow{
	"rebootPolicy Terminate": {vmSpec{reboot: "Terminate"}, denied + "RebootPolicy is specified but the RebootPolicy feature gate is not enabled"},
	"rebootPolicy Reboot":    {vmSpec{reboot: "Reboot"}, denied + "RebootPolicy is specified but the RebootPolicy feature gate is not enabled"},
	"an empty tray":          {vmSpec{cd: emptyTray}, denied + "DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk"},
}

func devices(spec object) map[string]any {
	return spec.at("template", "spec", "domain", "devices").(map[string]any)
}

// setDeviceField sets a field of the i-th disk or interface.
func setDeviceField(list string, i int, field string, value any) func(object) {
	return func(spec object) { devices(spec)[list].([]any)[i].(map[string]any)[field] = value }
}

// setCDROMField sets a field of the CD-ROM. A nil value removes it.
func setCDROMField(field string, value any) func(object) {
	return func(spec object) {
		cd := devices(spec)["disks"].([]any)[1].(map[string]any)["cdrom"].(map[string]any)
		if cd[field] = value; value == nil {
			delete(cd, field)
		}
	}
}

func setBootloader(b object) func(object) {
	return func(spec object) {
		spec.at("template", "spec", "domain").(map[string]any)["firmware"] = object{"bootloader": b}
	}
}

func TestAdmissionGatesOn(t *testing.T) {
	s := gatesOn(t)
	runAdmissionRows(s)
	for name, row := range gatedRows {
		s.row(name, func(s *testNS) { admissionRow{row.vm, ""}.check(s, rowName(name)) })
	}
}

func TestAdmissionGatesOff(t *testing.T) {
	s := gatesOff(t)
	runAdmissionRows(s)
	for name, row := range gatedRows {
		s.row(name, func(s *testNS) { row.check(s, rowName(name)) })
	}
}

func runAdmissionRows(s *testNS) {
	for name, row := range admissionRows {
		s.row(name, func(s *testNS) { row.check(s, rowName(name)) })
	}
}

// check dry-runs the spec both as a create and as an update of a stopped VM.
func (row admissionRow) check(s *testNS, name string) {
	resp := s.request(http.MethodPost, s.path(vms, "")+"?dryRun=All", s.newVM(name, row.vm))
	got := s.normalize(resp, name)
	if resp.code == http.StatusCreated {
		got = ""
	}
	require.Equal(s, row.wantErr, got)
	s.createVM(name, vmSpec{strategy: "Halted", cd: "iso"})
	change := []any{object{"op": "replace", "path": "/spec", "value": s.newVM(name, row.vm)["spec"]}}
	resp = s.patch(jsonPatch, s.path(vms, name)+"?dryRun=All", change)
	got = s.normalize(resp, name)
	if resp.code == http.StatusOK {
		got = ""
	}
	require.Equal(s, row.wantErr, got, "on update")
}

func TestAdmissionOfVMIs(t *testing.T) {
	s := gatesOn(t)
	const restricted = `422 Invalid: admission webhook "virtualmachineinstances-update-validator.kubevirt.io" denied the request: update of VMI object is restricted`
	for name, row := range map[string]struct {
		patch object
		want  string
	}{
		"spec is immutable":       {object{"spec": object{"terminationGracePeriodSeconds": 5}}, restricted},
		"boot order is immutable": {object{"spec": object{"domain": object{"devices": object{"disks": []any{object{"name": "root", "bootOrder": 2, "disk": object{"bus": "virtio"}}}}}}}, restricted},
		"annotations are mutable": {object{"metadata": object{"annotations": object{"mine": "1"}}}, "200"},
		"labels are mutable":      {object{"metadata": object{"labels": object{"mine": "1"}}}, "200"},
		"reserved labels are immutable": {object{"metadata": object{"labels": object{"kubevirt.io/nodeName": "x"}}},
			`422 Invalid: admission webhook "virtualmachineinstances-update-validator.kubevirt.io" denied the request: modification of the following reserved kubevirt.io/ labels on a VMI object is prohibited`},
		"finalizers are mutable":      {object{"metadata": object{"finalizers": []any{"contract.invalid/held"}}}, "200"},
		"status is not a subresource": {object{"status": object{"machine": object{"type": "q36"}}}, "200"},
		"no-op spec patch is allowed": {object{"spec": object{"terminationGracePeriodSeconds": 60}}, "200"},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{})
			s.waitRunning(vm)
			require.Equal(s, row.want, s.normalize(s.patch(mergePatch, s.path(vmis, vm), row.patch), vm))
		})
	}
	s.row("an update with the same spec is allowed", func(s *testNS) {
		require.Equal(s, "200", updateVMIStatus(s, "updated").String(), "the order of the spec's fields must not matter")
		require.Equal(s, http.StatusNotFound, s.request(http.MethodPut, s.path(vmis, "updated")+"/status", s.get(vmis, "updated")).code)
	})
	s.row("only KubeVirt can change the status", func(s *testNS) {
		resp := updateVMIStatus(s, "ignored")
		require.Equal(s, "200", resp.String())
		require.Empty(s, resp.body.text("status", "fsFreezeStatus"))
	})
}

// updateVMIStatus starts a VM, and sends its VMI back with a changed status.
func updateVMIStatus(s *testNS, name string) (resp response) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	harness.Eventually(s, func() bool { // the controllers write too
		vmi := s.get(vmis, name)
		vmi.at("status").(map[string]any)["fsFreezeStatus"] = "frozen"
		resp = s.request(http.MethodPut, s.path(vmis, name), vmi)
		return resp.code != http.StatusConflict
	})
	return resp
}

func TestAdmissionOfHotplug(t *testing.T) {
	s := gatesOn(t)
	for name, row := range map[string]struct {
		verb string
		body object
		want string
	}{
		"a cdrom by addvolume":             {"addvolume", object{"name": "new", "disk": object{"name": "new", "cdrom": object{"bus": "sata"}}, "volumeSource": object{"dataVolume": object{"name": "iso"}}}, "202"},
		"a disk by addvolume":              {"addvolume", object{"name": "new", "disk": object{"name": "new", "disk": object{"bus": "scsi"}}, "volumeSource": object{"dataVolume": object{"name": "iso"}}}, "202"},
		"removevolume of a missing volume": {"removevolume", object{"name": "new"}, powercontract.VMConflict + "Unable to remove volume [new] because it does not exist"},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{})
			s.waitRunning(vm)
			require.Equal(s, row.want, s.normalize(s.request(http.MethodPut, s.subresourcePath(vms, vm, row.verb), row.body), vm))
		})
	}
}
