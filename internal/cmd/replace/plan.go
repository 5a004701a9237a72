package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// plan sets r.record and, if anything is left to delete, runs the checks and asks for confirmation. It writes nothing.
func (r *replacement) plan(ctx context.Context) error {
	s, err := r.read(ctx)
	if err != nil {
		return err
	}
	want, err := vmpolicy.Machine(s.Plane, vmpolicy.IndexOf(s.Plane, r.Member.Name), vmpolicy.Capabilities{})
	if err != nil {
		return fmt.Errorf("the controller cannot create the new VM: %w", err)
	}
	startsOver := r.Again && s.awaitsNewMember()
	if startsOver {
		r.abandonedVM = s.stored.VM
	}
	r.saved = s.stored != nil && !startsOver
	if r.saved {
		r.record = *s.stored
		r.report("resuming the replacement that began at " + r.record.Since.Format(time.RFC3339))
	} else if r.record, err = r.newRecord(s, want); err != nil {
		return err
	}
	if !s.hasOldObjects(r.record) {
		return nil
	}
	return r.checkAndConfirm(ctx, s, want)
}

// checkAndConfirm asks the user only once nothing else stands in the way.
func (r *replacement) checkAndConfirm(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
	if err := s.checkPossible(); err != nil {
		return err
	}
	if err := r.checkRecreation(ctx, s, want); err != nil {
		return err
	}
	if err := checkUnshared(ctx, r.client, r.Member, s.oldVolumes(r.record)); err != nil {
		return err
	}
	if err := r.checkDeletions(ctx, s); err != nil {
		return err
	}
	if risk := s.risk(r.LeftEtcd); risk != "" {
		return errors.New(risk)
	}
	if err := r.checkControllerCanAnswer(s); err != nil {
		return err
	}
	if r.needsControllerProof(s) {
		r.noteUnchecked("It was not checked that the controller is running: permission to list Leases is denied. " +
			"Nothing is deleted until the controller has answered.")
	}
	if err := r.checkBoot(ctx, s); err != nil {
		return err
	}
	return r.Confirm(ctx, strings.Join(append([]string{r.warning(s, want)}, r.notes...), "\n"))
}

// checkRecreation fails if the controller could not create what the command deletes.
func (r *replacement) checkRecreation(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
	if err := r.checkBootDisk(s, want); err != nil {
		return err
	}
	return r.checkCreation(ctx, s, want)
}

// noteUnchecked tells the user of a check that could not be made.
func (r *replacement) noteUnchecked(note string) {
	r.notes, r.isUnchecked = append(r.notes, note), true
}

// checkBoot also runs for a resumed replacement, which may have another image, as long as the old VM's BMC can be asked.
func (r *replacement) checkBoot(ctx context.Context, s *state) error {
	vm := s.oldVM(r.record)
	hasDeletedVM := r.saved && (vm == nil || vm.DeletionTimestamp != nil)
	if r.CheckBoot == nil || hasDeletedVM {
		return nil
	}
	unchecked, err := r.CheckBoot(ctx, r.plane)
	if unchecked != "" {
		r.noteUnchecked(unchecked)
	}
	return err
}

func (r *replacement) newRecord(s *state, want *kubevirtv1.VirtualMachine) (member.Replacement, error) {
	vm := s.member.VM
	if vm == nil {
		return member.Replacement{}, fmt.Errorf("it has no VM; see the condition %s of %s", v1alpha1.Provisioned, s.Name)
	}
	if at, found := vm.Annotations[markers.Replaced]; found && !r.Again {
		return member.Replacement{}, fmt.Errorf("it was already replaced at %q; to destroy its new disks too, add --again", at)
	}
	planned := member.Replacement{Version: member.ReplacementVersion, Member: vm.Name, Since: r.Now().UTC().Truncate(time.Second), Stage: member.StageDeleting, VM: vm.UID}
	for _, v := range s.memberVolumes(want) {
		planned.Volumes = append(planned.Volumes, v.GetUID())
	}
	return planned, nil
}

// warning lists what will be deleted.
func (r *replacement) warning(s *state, want *kubevirtv1.VirtualMachine) string {
	lines := []string{fmt.Sprintf("This permanently destroys the data of member %s of %s. It deletes:", r.Member.Name, s.group)}
	for _, v := range s.oldVolumes(r.record) {
		lines = append(lines, "  "+describe(v))
	}
	if vm := s.oldVM(r.record); vm != nil {
		lines = append(lines, "  "+describe(vm)+", with the objects that it owns")
		if before, after := identity(vm), identity(want); before != after {
			lines = append(lines, fmt.Sprintf("The new VM follows the spec, so its identity changes from %q to %q.", before, after))
		}
	}
	return strings.Join(lines, "\n")
}

// identity returns the UUID and MAC addresses, by which installers and DHCP recognize a VM.
func identity(vm *kubevirtv1.VirtualMachine) string {
	domain := &vm.Spec.Template.Spec.Domain
	var parts []string
	for _, nic := range domain.Devices.Interfaces {
		parts = append(parts, strings.ReplaceAll(nic.MacAddress, "-", ":"))
	}
	if domain.Firmware != nil {
		parts = slices.Insert(parts, 0, string(domain.Firmware.UUID))
	}
	return strings.ToLower(strings.Join(parts, " "))
}
