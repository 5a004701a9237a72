package vcp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// wanted are the declared members. What a cluster is able to do matters when they are written, not to their drift.
func wanted(plane *v1alpha1.VirtualizedControlPlane) (map[string]*kubevirtv1.VirtualMachine, error) {
	all := map[string]*kubevirtv1.VirtualMachine{}
	taken := map[string]bool{}
	for i := range int(plane.Spec.Replicas) {
		vm, err := vmpolicy.Machine(plane, i, vmpolicy.Abilities{})
		if err != nil {
			return nil, problem{"InvalidTemplate", err.Error()}
		}
		for _, mac := range macsOf(vm) {
			if taken[mac] {
				return nil, problem{"MACAddressTaken", "two interfaces have the MAC address " + mac}
			}
			taken[mac] = true
		}
		all[vm.Name] = vm
	}
	return all, nil
}

// indexOf is that of a member that was made for the control plane: there are five at the most.
func indexOf(member string) int { return int(member[len(member)-1] - '0') }

func (p *pass) rollout() *rollout {
	r := &rollout{group: p.group, budget: p.budget()}
	for _, m := range p.group.Members {
		c := candidate{Member: m, surplus: p.Surplus(m), deleting: m.VM != nil && m.VM.DeletionTimestamp != nil}
		switch want := p.wanted[m.Name]; {
		case want == nil && !c.surplus:
			continue
		case c.surplus, c.deleting:
		case !p.Controls(m):
			c.absent = true
		default:
			revision := vmpolicy.Revision(want)
			c.oldTemplate = vmpolicy.Revision(m.VM) != revision
			c.oldInstance = m.Instance != "" && m.VMI.Annotations[markers.Revision] != revision
			c.hindrance = p.hindrance(m)
		}
		r.members = append(r.members, c)
	}
	return r
}

func (p *pass) hindrance(m *quorum.Member) string {
	switch {
	case p.Hosts.Cordoned(m.Host):
		return "its host is cordoned"
	case m.Pod == nil:
		return "its pod is not known"
	default:
		return m.Hindrance
	}
}

// take makes the write of a step. An eviction that is refused is no failure: the step then says why it waits.
func (p *pass) take(ctx context.Context, s *step) (err error) {
	switch s.verb {
	case setBudget:
		return p.setBudget(ctx, s.budget)
	case create:
		err = p.create(ctx, s.member.Name)
	case update:
		err = p.update(ctx, s.member)
	case discard:
		err = hosting.Delete(ctx, p.Client, s.member.VMI)
	case evict:
		if err = hosting.Evict(ctx, p.Core, s.member.Pod); apierrors.IsTooManyRequests(err) {
			s.message = s.member.Name + " waits: its eviction is refused"
			p.wake(retryAfter / 5)
			return nil
		}
	case remove:
		if err = p.confirm(ctx); err == nil {
			err = hosting.Delete(ctx, p.Client, s.member.VM)
		}
	default:
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", s.member.Name, err)
	}
	p.tell(p.Plane, corev1.EventTypeNormal, string(s.verb)+"Member", s.message)
	return nil
}

// prepare is the member for this cluster, once its MAC addresses are known to be free and its disks to be its own.
func (p *pass) prepare(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	var classes storagev1.StorageClassList
	if err := cmp.Or(p.Client.List(ctx, &kubeVirts), p.Client.List(ctx, &classes), p.checkMACs(ctx, p.wanted[name])); err != nil {
		return nil, err
	}
	if err := p.makeVolumes(ctx, name); err != nil {
		return nil, err
	}
	var can vmpolicy.Abilities
	if len(kubeVirts.Items) > 0 {
		can = vmpolicy.AbilitiesOf(&kubeVirts.Items[0], classes.Items)
	}
	return vmpolicy.Machine(p.Plane, indexOf(name), can)
}

// create makes a VM, or takes back one of ours that has lost its owner, as in a restore, or its label.
func (p *pass) create(ctx context.Context, name string) error {
	if err := p.confirm(ctx); err != nil {
		return err
	}
	vm := &kubevirtv1.VirtualMachine{}
	switch err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.Plane.Namespace, Name: name}, vm); {
	case apierrors.IsNotFound(err):
		if vm, err = p.prepare(ctx, name); err != nil {
			return err
		}
		return p.Client.Create(ctx, vm)
	case err != nil:
		return err
	case metav1.IsControlledBy(vm, p.Plane) && p.mine(vm):
		return errOvertaken
	case metav1.IsControlledBy(vm, p.Plane):
		return hosting.Change(ctx, p.Client, vm, func(vm *kubevirtv1.VirtualMachine) {
			vm.Labels = labels.Merge(vm.Labels, vmpolicy.Labels(p.Plane.Name))
		})
	case p.mine(vm) && metav1.GetControllerOf(vm) == nil:
		return hosting.Change(ctx, p.Client, vm, func(vm *kubevirtv1.VirtualMachine) {
			vm.OwnerReferences = append(vm.OwnerReferences, vmpolicy.Owner(p.Plane))
		})
	default:
		return nameTaken("VirtualMachine", name)
	}
}

func (p *pass) update(ctx context.Context, m *quorum.Member) error {
	want, err := p.prepare(ctx, m.Name)
	if err != nil {
		return err
	}
	drift := vmpolicy.Drift(want, m.VM)
	if len(drift) == 0 {
		return problem{"NewerVersion", "a newer version of the controller has written it"}
	}
	return p.patch(ctx, m.VM, drift)
}

// patch takes the answer for settled, whatever it is: with a webhook that writes otherwise there is no fight.
func (p *pass) patch(ctx context.Context, vm *kubevirtv1.VirtualMachine, drift []vmpolicy.Operation) error {
	if len(drift) > 0 {
		text, err := json.Marshal(drift)
		if err != nil {
			return fmt.Errorf("encoding a patch: %w", err)
		}
		vm = vm.DeepCopy()
		err = p.Client.Patch(ctx, vm, client.RawPatch(types.JSONPatchType, text))
		if apierrors.IsInvalid(err) && strings.Contains(err.Error(), "due to an error in our request") { // all that is said of a failed test
			return errOvertaken
		}
		if err != nil {
			return err
		}
	}
	p.settled[vm.Name] = vm.ResourceVersion
	return nil
}

// keepMachines takes back what others have changed of ours, and tells the BMC server what it cannot see by itself.
func (p *pass) keepMachines(ctx context.Context) (err error) {
	for _, m := range p.group.Members {
		if !p.Controls(m) || m.VM.DeletionTimestamp != nil {
			continue
		}
		if want := p.wanted[m.Name]; want != nil && p.settled[m.Name] != m.VM.ResourceVersion && vmpolicy.Revision(want) == vmpolicy.Revision(m.VM) {
			err = cmp.Or(err, p.patch(ctx, m.VM, vmpolicy.Drift(want, m.VM)))
		}
		notes := map[string]string{markers.ResetProtection: "", markers.AwaitsHost: ""}
		if protection := p.Plane.Spec.BMC.ResetProtection; protection != "Off" && m.Phase != v1alpha1.MemberLeaving &&
			(m.Installed || m.VM.Annotations[markers.ResetProtection] != "") { // one that is installed anew is missed meanwhile
			notes[markers.ResetProtection] = protection
		}
		if p.Hosts.Awaited(p.group, m) {
			notes[markers.AwaitsHost] = "true"
		}
		err = cmp.Or(err, hosting.Annotate(ctx, p.Client, m.VM, notes))
	}
	return err
}

// macsOf are the addresses of a VM that meet others: not those behind a NAT of their own.
func macsOf(vm *kubevirtv1.VirtualMachine) (all []string) {
	if template := vm.Spec.Template; template != nil {
		for _, nic := range template.Spec.Domain.Devices.Interfaces {
			if mac, err := net.ParseMAC(nic.MacAddress); err == nil && nic.Masquerade == nil {
				all = append(all, mac.String())
			}
		}
	}
	return all
}

// checkMACs looks for a member's new addresses among the control planes of its namespace. Another tenant must not be able to
// keep it from being made: of all other VMs preflight tells.
func (p *pass) checkMACs(ctx context.Context, want *kubevirtv1.VirtualMachine) error {
	var all kubevirtv1.VirtualMachineList
	err := p.Client.List(ctx, &all, client.InNamespace(want.Namespace), client.UnsafeDisableDeepCopy)
	users := map[string][]string{}
	for i := range all.Items {
		for _, mac := range macsOf(&all.Items[i]) {
			users[mac] = append(users[mac], all.Items[i].Name)
		}
	}
	for _, mac := range macsOf(want) {
		if len(users[mac]) > 0 && !slices.Contains(users[mac], want.Name) {
			return problem{"MACAddressTaken", slices.Min(users[mac]) + " has the MAC address " + mac}
		}
	}
	return err
}
