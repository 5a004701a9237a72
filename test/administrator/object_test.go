package administrator

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// podOf names a pod that does not exist if the member has none.
func (a *administrator) podOf(member string) ref {
	if vmi := a.history.latest(memberRef(kindVMI, member)); vmi != nil {
		for _, pod := range a.history.all(kindPod, vmi.plane) {
			if pod.owner == vmi.uid {
				return pod.ref
			}
		}
	}
	return memberRef(kindPod, member)
}

func diskRef(args []string) ref { return memberRef(kindDataVolume, args[0]+"-"+args[1]) }

func secretRef(args []string) ref { return memberRef(kindSecret, args[0]+"-bmc") }

func (a *administrator) deleteVM(args []string) {
	a.remove(memberRef(kindVM, args[0]), metav1.DeleteOptions{})
}

func (a *administrator) applyVM(args []string) { a.reapply(memberRef(kindVM, args[0])) }

func (a *administrator) deleteDisk(args []string) { a.remove(diskRef(args), metav1.DeleteOptions{}) }

// applyDisk yields a blank disk, so it drops the mark of an earlier restore.
func (a *administrator) applyDisk(args []string) {
	if saved := a.saved[diskRef(args)]; saved != nil {
		unstructured.RemoveNestedField(saved.Object, "metadata", "annotations", prePopulated)
	}
	a.reapply(diskRef(args))
}

func (a *administrator) deletePod(args []string) { a.remove(a.podOf(args[0]), metav1.DeleteOptions{}) }

func (a *administrator) deleteSecret(args []string) {
	a.remove(secretRef(args), metav1.DeleteOptions{})
}

func (a *administrator) applySecret(args []string) { a.reapply(secretRef(args)) }

func (a *administrator) deletePDB(args []string) {
	a.remove(memberRef(kindPDB, args[0]), metav1.DeleteOptions{})
}

func (a *administrator) applyPDB(args []string) { a.reapply(memberRef(kindPDB, args[0])) }

// setRunStrategy is a tenant's way to block drains.
func (a *administrator) setRunStrategy(args []string) {
	if vm := a.history.latest(memberRef(kindVM, args[0])); vm != nil && !vm.halted {
		a.patch(vm.ref, "spec: {runStrategy: %s}", args[1])
	}
}

func (a *administrator) crash(args []string) {
	a.patch(memberRef(kindVMI, args[0]), "metadata: {annotations: {%s: crash}}", guest.KeyDo)
}

func (a *administrator) hang(args []string) {
	a.patch(memberRef(kindVMI, args[0]), "metadata: {annotations: {%s: hang}}", guest.KeyDo)
}

// stopAgents leaves the guests running. It spares a member that is not installed, which would wait for its agent for hours.
func (a *administrator) stopAgents(args []string) {
	vcp := a.history.latest(memberRef(kindVCP, planeOf(args[0])))
	for _, member := range membersOf(args[0]) {
		vmi := a.history.latest(memberRef(kindVMI, member))
		if vcp != nil && vmi != nil && slices.Contains(vcp.installed, vmi.uid) {
			a.patch(vmi.ref, "metadata: {annotations: {%s: 'false'}}", guest.KeyAgent)
		}
	}
}

func (a *administrator) startAgents(args []string) {
	for _, member := range membersOf(args[0]) {
		a.startAgent(member)
	}
}

// startAgent reports whether the agent was stopped.
func (a *administrator) startAgent(member string) bool {
	r := memberRef(kindVMI, member)
	vmi := a.get(r)
	return vmi != nil && vmi.GetAnnotations()[guest.KeyAgent] == "false" && a.patch(r, "metadata: {annotations: {%s: null}}", guest.KeyAgent)
}

// stallPod restarts a member, whose next pod cannot attach its root disk.
func (a *administrator) stallPod(args []string) {
	if vm := a.history.latest(memberRef(kindVM, args[0])); vm != nil {
		a.patch(ref{kindClaim, vm.plane, vm.hardware.claims["root"]}, "metadata: {annotations: {%s: 'true'}}", noAttachAnnotation)
		a.deletePod(args)
	}
}

// attachVolumes looks at all claims, because copies inherit the annotation.
func (a *administrator) attachVolumes(args []string) {
	for _, claim := range a.list(kindClaim, args[0]) {
		if claim.GetAnnotations()[noAttachAnnotation] != "" {
			a.patch(ref{kindClaim, args[0], claim.GetName()}, "metadata: {annotations: {%s: null}}", noAttachAnnotation)
		}
	}
}

// skipBackoffs stands in for the minutes that KubeVirt waits after a VMI has repeatedly been stopped before it ran.
func (a *administrator) skipBackoffs() {
	for _, plane := range planeNames {
		for _, vm := range a.history.all(kindVM, plane) {
			if vm.backsOff {
				_, err := a.api(kindVM, plane).Patch(a.ctx(), vm.name, types.MergePatchType, a.json("status: {startFailure: null}"), metav1.PatchOptions{}, "status")
				a.accepted(err)
			}
		}
	}
}

var labelKeys = map[string]string{"cluster": clusterLabel, "member": "kubevirt-redfish.io/member", "managed-by": "app.kubernetes.io/managed-by"}

// removedLabel is a label that [administrator.relabel] can put back.
type removedLabel struct {
	ref
	key, value string
}

func (a *administrator) unlabel(args []string) {
	member, key := args[0], labelKeys[args[2]]
	r := memberRef(args[1], member)
	switch r.kind {
	case kindPod:
		r = a.podOf(member)
	case kindDataVolume, kindClaim:
		r.name += "-etcd"
	}
	if o := a.get(r); o != nil && o.GetLabels()[key] != "" && a.patch(r, "metadata: {labels: {%s: null}}", key) {
		a.removedLabels[member] = append(a.removedLabels[member], removedLabel{r, key, o.GetLabels()[key]})
	}
}

func (a *administrator) relabel(args []string) {
	for _, l := range a.removedLabels[args[0]] {
		a.patch(l.ref, "metadata: {labels: {%s: %q}}", l.key, l.value)
	}
	delete(a.removedLabels, args[0])
}

const cloneSuffix = "-clone"

// clone copies a member as KubeVirt's clone API does: with its labels, annotations and the content of its disks, but
// without its MAC addresses and UUID.
func (a *administrator) clone(args []string) {
	source := a.get(memberRef(kindVM, args[0]))
	if source == nil {
		return
	}
	vm, plane := withoutState(source), planeOf(args[0])
	vm.SetName(args[0] + cloneSuffix)
	field[map[string]any](vm.Object, "spec")["runStrategy"] = args[1]
	template := field[map[string]any](vm.Object, "spec.template.spec")
	unstructured.RemoveNestedField(template, "domain", "firmware", "uuid")
	for _, nic := range items(template, "domain.devices.interfaces") {
		delete(nic, "macAddress")
	}
	for _, volume := range items(template, "volumes") {
		if claim := claimOf(volume); claim != "" {
			a.create(kindDataVolume, plane, a.dataVolume(claim+cloneSuffix, fmt.Sprintf("pvc: {name: %s}", claim)))
			delete(volume, "persistentVolumeClaim")
			volume["dataVolume"] = map[string]any{"name": claim + cloneSuffix}
		}
	}
	a.create(kindVM, plane, vm)
}

func (a *administrator) deleteClone(args []string) { a.deleteVM([]string{args[0] + cloneSuffix}) }
