package preflight

import (
	"slices"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkSharedRoom returns the zero Result if the members start in any order, also beside those of other control planes.
func (f *Facts) checkSharedRoom() Result {
	starting := f.together.starting()[f]
	own := starting.pods
	if len(own) == 0 {
		return Result{}
	}
	if starting.isImpossible {
		return Failed.Because("The members do not fit on the nodes that their disks and spec.placement allow.").WithFix(fixRoom)
	}
	checked := f.together.alone()
	if len(checked.pods) > len(own) && checked.isImpossible() {
		return Failed.Because("The members fit by themselves, but not together with those of the other control planes that are checked.").
			WithFix(fixRoom).withDetail(planesOf(checked.without(own)))
	}
	if short := checked.admit(own); short.Exists() {
		return Warning.Because("The members may fit only in some orders of starting, because they compete for %s.", short.Lacking()).
			WithFix(fixRoom).withDetail(planesOf(checked.without(own)))
	}
	if unread := f.reportUnread(kindAllVMs, kindPlanes); unread != nil {
		return unread[0]
	}
	if short := f.together.besideOff().admit(own); short.Exists() {
		result := Warning.Because("The members are certain to fit only while members of other control planes stay off, because they compete for %s.", short.Lacking()).
			WithFix(fixRoom).withDetail(planesOf(f.podsOfMembersThatAreOff()))
		result.isProvisional = true
		return result
	}
	return Result{}
}

// startingPods leaves out the members that run as the spec says, because they stay where they are.
func (f *Facts) startingPods() (pods []*capacity.Pod) {
	if f.invalid != nil {
		return nil
	}
	for _, vm := range f.members {
		pod, existing := f.podOf(vm), f.existingVM(vm.Name)
		if existing != nil {
			if vmpolicy.Revision(existing) == vmpolicy.Revision(vm) && f.cluster.capacity.PodOf(pod.Member) != nil {
				continue
			}
			pod.Claims = capacity.NextClaims(existing, nil)
		}
		for _, claim := range f.namespace.claimsWith(record.PersistentStateLabel, vm.Name) {
			pod.Claims = append(pod.Claims, claim.Name)
		}
		pods = append(pods, pod)
	}
	return pods
}

// podsOfMembersThatAreOff covers the control planes that are not being checked, and includes members that wait for a node.
func (f *Facts) podsOfMembersThatAreOff() []*capacity.Pod {
	off := slices.Concat(f.cluster.offMembers, f.cluster.uncreatedMembers)
	return slices.DeleteFunc(off, func(p *capacity.Pod) bool { return f.isChecked(p.Plane) })
}

// isChecked reports whether the spec of a control plane is being checked, so that its stored one does not count.
func (f *Facts) isChecked(plane client.ObjectKey) bool {
	return f.together.keys.Has(plane)
}

// addMember must be called after the pods have been added.
func (c *cluster) addMember(vm *kubevirtv1.VirtualMachine) {
	plane := hosting.KeyOf(vm)
	if plane.Name == "" || vm.Spec.Template == nil || vm.DeletionTimestamp != nil {
		return
	}
	c.created.Insert(plane)
	if c.capacity.PodOf(capacity.Member{Plane: plane, VM: vm.Name}) == nil {
		c.offMembers = append(c.offMembers, capacity.LauncherOfVM(vm, &c.kubeVirt).Pod())
	}
}

func planesOf(pods []*capacity.Pod) string {
	var names []string
	for _, p := range pods {
		names = append(names, "members of "+p.Plane.String())
	}
	return joinTruncated(slices.Compact(names))
}
