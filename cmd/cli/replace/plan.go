package replace

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// plan sets r.record and, if anything is left to delete, runs the checks and sets r.warning. It writes nothing. isNext is
// false if other members come first, whose replacement will change how much etcd can spare.
func (r *replacement) plan(ctx context.Context, s *state, isNext bool) error {
	r.warning, r.notes, r.isUnchecked = "", nil, false
	if isNext {
		if err := r.checkTurn(s); err != nil {
			return err
		}
	}
	want, err := vmpolicy.Machine(s.Plane, vmpolicy.IndexOf(s.Plane, r.Member.Name), vmpolicy.Capabilities{})
	if err != nil {
		return fmt.Errorf("the controller cannot create the new VM: %w", err)
	}
	if err := r.chooseRecord(s, want); err != nil || !s.hasOldObjects(r.record) {
		return err
	}
	if err := r.check(ctx, s, want); err != nil {
		return err
	}
	if isNext {
		if err := r.checkDispensable(s); err != nil {
			return err
		}
	}
	r.warning = r.describeDeletions(s, want)
	return r.checkBoot(ctx, s)
}

// planAgain fails if it would delete anything that the user was not told of.
func (r *replacement) planAgain(ctx context.Context, confirmed member.Replacement) error {
	s, err := r.readBoth(ctx)
	if err != nil {
		return err
	}
	// The user has agreed to resume or start over a replacement that was unfinished. If that has ended since, the member is
	// healthy or somebody has abandoned it, although a new plan would look the same.
	if r.unfinishedVM != "" && r.unfinishedVM != s.storedVM() {
		return errRecordChanged
	}
	if err := r.plan(ctx, s, true); err != nil {
		return err
	}
	planned := r.record
	planned.Since = confirmed.Since
	if !reflect.DeepEqual(planned, confirmed) {
		return errors.New("its VM, disks, etcd member or Node have changed since you were shown them")
	}
	return nil
}

// checkTurn fails while another member's replacement is not finished.
func (r *replacement) checkTurn(s *state) error {
	if s.stored == nil || s.stored.Member == r.Member.Name {
		return nil
	}
	if r.Target != nil && s.stored.Stage == member.StageJoined {
		return nil
	}
	return fmt.Errorf("member %q is being replaced; run replace for it to finish that first, or abandon it: %s", s.stored.Member, member.AbandonCommand(s.Plane))
}

// chooseRecord resumes the member's stored replacement, or prepares a new one.
func (r *replacement) chooseRecord(s *state, want *kubevirtv1.VirtualMachine) (err error) {
	isUnfinished := s.stored != nil && s.stored.Member == r.Member.Name
	r.unfinishedVM = ""
	if isUnfinished {
		r.unfinishedVM = s.stored.VM
	}
	r.saved = isUnfinished && !r.startsOver(s)
	if !r.saved {
		r.supersededVM = s.storedVM()
		r.record, err = r.newRecord(s, want)
		return err
	}
	if err := r.adopt(s.stored); err != nil {
		return err
	}
	r.report("resuming the replacement that began at " + r.record.Since.Format(time.RFC3339))
	return nil
}

// adopt makes the stored record that of this run.
func (r *replacement) adopt(stored *member.Replacement) error {
	if r.Target != nil && stored.Target == nil { // it does not say which etcd member and Node are the old ones
		return errors.New("its replacement began without --target-kubeconfig, so finish it in the same way")
	}
	r.record, r.saved = *stored, true
	return nil
}

// startsOver reports whether --again asks to delete the new member of the stored replacement.
func (r *replacement) startsOver(s *state) bool {
	isSameCommand := s.stored.Again
	hasJoined := s.stored.Stage == member.StageJoined || s.target != nil && s.target.etcdMemberOf(r.Member.Name).IsHealthyVoter()
	return r.Again && s.awaitsNewMember() && !isSameCommand && !hasJoined
}

// check fails if the replacement could not be finished.
func (r *replacement) check(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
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
	return r.checkTarget(ctx, s, want)
}

// checkDispensable fails if the cluster may still need the member.
func (r *replacement) checkDispensable(s *state) error {
	if risk := r.risk(s); risk != "" {
		// Our own last step may have caused an election.
		if r.Target != nil && s.stored != nil {
			return cmdutil.Transient(errors.New(risk))
		}
		return errors.New(risk)
	}
	if err := r.checkControllerCanAnswer(s); err != nil {
		return err
	}
	if r.Target == nil && r.needsControllerProof(s) {
		r.noteUnchecked("It was not checked that the controller is running: permission to list Leases is denied. " +
			"Nothing is deleted until the controller has answered.")
	}
	return nil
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
	unchecked, err := r.CheckBoot(ctx, r.key())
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
	planned := member.Replacement{
		Version: member.ReplacementVersion, Member: vm.Name, Since: r.Now().UTC().Truncate(time.Second), Stage: member.StageDeleting, VM: vm.UID, Again: r.Again,
	}
	for _, v := range s.memberVolumes(want) {
		planned.Volumes = append(planned.Volumes, v.GetUID())
	}
	if r.Target != nil {
		planned.Version = member.ReplacementWithTargetVersion
		planned.Target, planned.Finished = s.target.objectsOf(s.member), r.finished
	}
	return planned, nil
}

func (r *replacement) describeDeletions(s *state, want *kubevirtv1.VirtualMachine) string {
	lines := []string{fmt.Sprintf("This permanently destroys the data of member %s of %s. It deletes:", r.Member.Name, s.group)}
	if old := s.oldEtcdMember(r.record); old != nil {
		lines = append(lines, "  "+describeEtcdMember(old)+", in the target cluster")
	}
	for _, node := range s.oldNodes(r.record) {
		lines = append(lines, "  Node "+node.Name+", in the target cluster")
	}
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
