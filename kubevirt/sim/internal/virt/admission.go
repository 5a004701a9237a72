package virt

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// AdmitCreate defaults and validates a new object, like KubeVirt's webhooks.
func (v *Virt) AdmitCreate(t *resource.Type, d *store.Draft) error {
	switch t {
	case resource.VirtualMachines:
		return v.admitVM(d, func(vm *vmObject) {
			if vm.Spec.Template != nil {
				v.setVMDefaults(&vm.Spec.Template.Spec)
			}
		})
	case resource.Namespaces:
		d.Meta.Finalizers = append(d.Meta.Finalizers, namespaceFinalizer)
	case resource.PersistentVolumeClaims:
		d.Meta.Finalizers = append(d.Meta.Finalizers, pvcFinalizer)
	case resource.KubeVirts:
		return v.installKubeVirt(d)
	case resource.CDIs:
		return v.installCDI(d)
	}
	return nil
}

// AdmitUpdate validates an updated object.
func (v *Virt) AdmitUpdate(t *resource.Type, d *store.Draft, old *store.Object) error {
	switch t {
	case resource.VirtualMachines:
		return v.admitVMUpdate(d, old)
	case resource.VirtualMachineInstances:
		var before vmiObject
		var after kubevirtv1.VirtualMachineInstanceSpec
		if err := errors.Join(old.Into(&before), json.Unmarshal(d.Fields["spec"], &after)); err != nil {
			return apierrors.NewBadRequest(err.Error())
		}
		if !equality.Semantic.DeepEqual(before.Spec, after) {
			return deny(vmiWebhook, cause{metav1.CauseTypeFieldValueNotSupported, "", "update of VMI object is restricted"})
		}
		for _, label := range reservedLabels {
			if old.Meta.Labels[label] != d.Meta.Labels[label] {
				return deny(vmiWebhook, cause{metav1.CauseTypeFieldValueNotSupported, "",
					"modification of the following reserved kubevirt.io/ labels on a VMI object is prohibited"})
			}
		}
	}
	return nil
}

func (v *Virt) admitVMUpdate(d *store.Draft, old *store.Object) error {
	if old.Meta.DeletionTimestamp != nil {
		return nil
	}
	if err := v.admitHarvester(d, old); err != nil {
		return err
	}
	var mutate func(*vmObject)
	if v.Release.kubeVirt.fillsFirmware {
		mutate = func(vm *vmObject) { v.setVMDefaults(&vm.Spec.Template.Spec) }
	}
	if err := v.admitVM(d, mutate); err != nil {
		return err
	}
	return admitClientInProgress(d, old)
}

func (v *Virt) setVMDefaults(s *kubevirtv1.VirtualMachineInstanceSpec) {
	if s.Architecture == "" {
		s.Architecture = architecture
	}
	if s.Domain.Machine == nil {
		s.Domain.Machine = &kubevirtv1.Machine{Type: machineType}
	}
	if s.Domain.Firmware == nil {
		s.Domain.Firmware = &kubevirtv1.Firmware{}
	}
	if s.Domain.Firmware.UUID == "" {
		s.Domain.Firmware.UUID = uuid.NewUUID()
	}
	if s.Domain.Firmware.Serial == "" && v.Release.kubeVirt.fillsFirmware {
		s.Domain.Firmware.Serial = string(uuid.NewUUID())
	}
}

// admitVM applies mutate, if not nil, and validates the VM's spec.
func (v *Virt) admitVM(d *store.Draft, mutate func(*vmObject)) error {
	vm := &vmObject{}
	if raw, ok := d.Fields["spec"]; ok {
		if err := json.Unmarshal(raw, &vm.Spec); err != nil {
			return apierrors.NewBadRequest(err.Error())
		}
		if err := checkSchema(d.Meta.Name, raw, &vm.Spec); err != nil {
			return err
		}
	}
	if mutate != nil {
		mutate(vm)
		b, err := json.Marshal(&vm.Spec)
		if err != nil {
			return fmt.Errorf("failed to encode spec: %w", err)
		}
		d.Fields["spec"] = b
	}
	return deny(vmWebhook, v.checkVM(vm)...)
}

const vmiWebhook = "virtualmachineinstances-update-validator.kubevirt.io"

const vmWebhook = "virtualmachine-validator.kubevirt.io"

type cause struct {
	typ            metav1.CauseType
	field, message string
}

// vmMutator is the first webhook to see a VM.
const vmMutator = "virtualmachines-mutator.kubevirt.io"

// WrongTypeError returns the webhook's error for a mistyped VM field. want and got are JSON type names.
func WrongTypeError(path, want, got string) error {
	return deny(vmMutator, cause{metav1.CauseTypeFieldValueInvalid, path, fmt.Sprintf("%s in body must be of type %s: %q", path, want, got)})
}

// checkSchema runs the checks of the mutating webhook and the CRD schema, which precede the validating webhook.
func checkSchema(name string, raw json.RawMessage, s *kubevirtv1.VirtualMachineSpec) error {
	if s.Template == nil {
		return deny(vmMutator, cause{metav1.CauseTypeFieldValueRequired, "spec.template", "spec.template in body is required"})
	}
	var spec struct {
		Template struct {
			Metadata map[string]json.RawMessage `json:"metadata"`
		} `json:"template"`
	}
	if err := json.Unmarshal(raw, &spec); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	for _, name := range []string{"annotations", "labels"} {
		if string(spec.Template.Metadata[name]) == "null" {
			return WrongTypeError("spec.template.metadata."+name, "object", "null")
		}
	}
	known := []kubevirtv1.RebootPolicy{kubevirtv1.RebootPolicyReboot, kubevirtv1.RebootPolicyTerminate}
	policy := s.Template.Spec.Domain.RebootPolicy
	if policy == nil || slices.Contains(known, *policy) {
		return nil
	}
	return apierrors.NewInvalid(resource.VirtualMachines.GroupKind(), name, field.ErrorList{
		field.NotSupported(field.NewPath("spec", "template", "spec", "domain", "rebootPolicy"), *policy, known),
		field.Invalid(nil, nil, "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"),
	})
}

// Warnings returns KubeVirt's admission warnings for an object, plus one for each invalid guest annotation.
func Warnings(t *resource.Type, d *store.Draft) []string {
	var spec struct {
		Running  *bool `json:"running"`
		Template struct {
			Metadata metav1.ObjectMeta `json:"metadata"`
		} `json:"template"`
	}
	var list []string
	if t == resource.VirtualMachines && json.Unmarshal(d.Fields["spec"], &spec) == nil && spec.Running != nil {
		list = append(list, "spec.running is deprecated, please use spec.runStrategy instead.")
	}
	for _, annotations := range []map[string]string{d.Meta.Annotations, spec.Template.Metadata.Annotations} {
		if err := guest.Check(annotations); err != nil {
			list = append(list, strings.Split(err.Error(), "\n")...)
		}
	}
	return list
}

var reservedLabels = []string{kubevirtv1.CreatedByLabel, kubevirtv1.MigrationJobLabel, kubevirtv1.NodeNameLabel,
	kubevirtv1.MigrationTargetNodeNameLabel, kubevirtv1.NodeSchedulable, kubevirtv1.InstallStrategyLabel}

// deny returns a webhook's rejection, or nil if there are no causes.
func deny(webhook string, causes ...cause) error {
	if len(causes) == 0 {
		return nil
	}
	status := metav1.Status{Status: metav1.StatusFailure, Code: http.StatusUnprocessableEntity, Reason: metav1.StatusReasonInvalid, Details: &metav1.StatusDetails{}}
	texts := make([]string, len(causes))
	for i, c := range causes {
		texts[i] = c.message
		status.Details.Causes = append(status.Details.Causes, metav1.StatusCause{Type: c.typ, Message: c.message, Field: c.field})
	}
	status.Message = fmt.Sprintf("admission webhook %q denied the request: %s", webhook, strings.Join(texts, ", "))
	return &apierrors.StatusError{ErrStatus: status}
}

func (v *Virt) checkVM(vm *vmObject) []cause {
	s := &vm.Spec
	if s.Template == nil {
		return []cause{{metav1.CauseTypeFieldValueRequired, "spec.template", "missing virtual machine template."}}
	}
	causes := checkStrategy(s)
	causes = append(causes, v.checkDevices(&s.Template.Spec)...)
	if s.Template.Spec.Domain.RebootPolicy != nil && !v.isGateEnabled(RebootPolicyGate) {
		causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, domainPath + ".rebootPolicy",
			"RebootPolicy is specified but the " + RebootPolicyGate + " feature gate is not enabled"})
	}
	return append(causes, checkFirmware(&s.Template.Spec)...)
}

func checkStrategy(s *kubevirtv1.VirtualMachineSpec) []cause {
	valid := strategies{always, halted, manual, rerun, once}
	switch {
	case s.Running != nil && s.RunStrategy != nil:
		return []cause{{metav1.CauseTypeFieldValueInvalid, "spec.running", "Running and RunStrategy are mutually exclusive. Note that Running is deprecated, please use RunStrategy instead"}}
	case s.Running == nil && s.RunStrategy == nil:
		return []cause{{metav1.CauseTypeFieldValueInvalid, "spec.running", "RunStrategy must be specified"}}
	case s.RunStrategy != nil && *s.RunStrategy == kubevirtv1.RunStrategyWaitAsReceiver:
		return []cause{{metav1.CauseTypeFieldValueInvalid, "spec.runStrategy", "Invalid RunStrategy (WaitAsReceiver), DecentralizedLiveMigration feature gate is not enabled in kubevirt resource"}}
	case s.RunStrategy != nil && !slices.Contains(valid, *s.RunStrategy):
		return []cause{{metav1.CauseTypeFieldValueInvalid, "spec.runStrategy", fmt.Sprintf("Invalid RunStrategy (%s)", *s.RunStrategy)}}
	}
	return nil
}

const domainPath = "spec.template.spec.domain"

func (v *Virt) checkDevices(s *kubevirtv1.VirtualMachineInstanceSpec) []cause {
	var causes []cause
	seen := map[uint]bool{}
	check := func(o *uint, path string) {
		switch {
		case o == nil:
		case *o == 0:
			causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, path + ".bootOrder", path + " must have a boot order > 0, if supplied"})
		case seen[*o]:
			causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, path + ".bootOrder", "Boot order for " + path + ".bootOrder already set for a different device."})
		default:
			seen[*o] = true
		}
	}
	names := map[string]string{}
	for i, disk := range s.Domain.Devices.Disks {
		path := fmt.Sprintf("%s.devices.disks[%d]", domainPath, i)
		check(disk.BootOrder, path)
		if first, ok := names[disk.Name]; ok {
			causes = append(causes, cause{metav1.CauseTypeFieldValueDuplicate, path + ".name", path + " and " + first + " must not have the same Name."})
		} else {
			names[disk.Name] = path
		}
		if disk.CDRom != nil && disk.CDRom.Bus == kubevirtv1.DiskBusVirtio {
			causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, path + ".cdrom.bus", "Bus type virtio is invalid for CD-ROM device"})
		}
		switch {
		case volumeNamed(s.Volumes, disk.Name) != nil:
		case disk.CDRom == nil:
			causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, path + ".name", fmt.Sprintf("%s.Name '%s' not found.", path, disk.Name)})
		case !v.isGateEnabled(DeclarativeHotplugGate):
			causes = append(causes, cause{metav1.CauseTypeFieldValueInvalid, path + ".name",
				DeclarativeHotplugGate + " feature gate not enabled, cannot define an empty CD-ROM disk"})
		}
	}
	for i, nic := range s.Domain.Devices.Interfaces {
		check(nic.BootOrder, fmt.Sprintf("%s.devices.interfaces[%d]", domainPath, i))
	}
	return causes
}

func checkFirmware(s *kubevirtv1.VirtualMachineInstanceSpec) []cause {
	f := s.Domain.Firmware
	if f == nil || f.Bootloader == nil || f.Bootloader.EFI == nil {
		return nil
	}
	if f.Bootloader.BIOS != nil {
		path := domainPath + ".firmware.bootloader"
		return []cause{{metav1.CauseTypeFieldValueInvalid, path, path + " has both EFI and BIOS configured, but they are mutually exclusive."}}
	}
	if secure := f.Bootloader.EFI.SecureBoot; secure != nil && !*secure {
		return nil
	}
	if features := s.Domain.Features; features != nil && features.SMM != nil && (features.SMM.Enabled == nil || *features.SMM.Enabled) {
		return nil
	}
	if s.Domain.LaunchSecurity != nil && s.Domain.LaunchSecurity.TDX != nil {
		return nil
	}
	return []cause{{metav1.CauseTypeFieldValueInvalid, domainPath,
		domainPath + " has EFI SecureBoot enabled. SecureBoot requires SMM, which is currently disabled."}}
}
