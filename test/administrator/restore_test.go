package administrator

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// veleroOrder is Velero's default: the kinds that it knows, then the others alphabetically.
var veleroOrder = []string{kindClaim, kindSecret, kindDataVolume, kindPDB, kindVCP, kindVM}

// KubeVirt's Velero plugin sets these, so that CDI joins a DataVolume and its claim instead of importing again.
const (
	prePopulated = "cdi.kubevirt.io/storage.prePopulated"
	populatedFor = "cdi.kubevirt.io/storage.populatedFor"
)

// restorePause separates the kinds of a restore, so that the controller meets each intermediate state.
const restorePause = 200 * time.Millisecond

// backUpAndRestore loses everything in a namespace and restores it. The namespace itself stays, because Kubernetes takes
// longer to delete one than the rest of this takes.
func (a *administrator) backUpAndRestore(args []string) {
	plane := args[0]
	a.finishBoot(plane)
	a.history.note(func(o *observer) { o.planes[plane].wiping = true })
	backup := a.backUp(plane)
	a.wipe([]string{plane}, kindDataVolume, kindClaim, kindSecret, kindPDB)
	a.history.note(func(o *observer) { o.planes[plane].wiping = false; o.planes[plane].acceptRestores() })
	for kind := range strings.SplitSeq(args[1], ",") {
		for _, o := range backup[kind] {
			a.create(kind, plane, o) // like Velero, it skips an object that exists
		}
		time.Sleep(restorePause)
	}
}

// backUp returns the objects by kind. Like Velero, it leaves out those that are being deleted.
func (a *administrator) backUp(plane string) map[string][]*manifest {
	backup := map[string][]*manifest{}
	for _, kind := range veleroOrder {
		for _, o := range a.list(kind, plane) {
			if o.GetDeletionTimestamp() != nil {
				continue
			}
			kept := withoutState(&o)
			if kind == kindClaim || kind == kindVCP {
				annotate(kept, originAnnotation, cmp.Or(o.GetAnnotations()[originAnnotation], string(o.GetUID())))
			}
			backup[kind] = append(backup[kind], kept)
		}
	}
	for _, claim := range backup[kindClaim] {
		unbind(claim)
		_ = unstructured.SetNestedField(claim.Object, "backup", "metadata", "labels", "velero.io/restore-name") // fails only if metadata is no map
		if i := slices.IndexFunc(backup[kindDataVolume], func(dv *manifest) bool { return dv.GetName() == claim.GetName() }); i >= 0 {
			annotate(backup[kindDataVolume][i], prePopulated, claim.GetName())
			annotate(claim, populatedFor, claim.GetName())
		}
	}
	return backup
}

// unbind lets a claim get a new volume. Its content is in its annotations.
func unbind(claim *manifest) {
	for _, source := range []string{"volumeName", "dataSource", "dataSourceRef"} {
		unstructured.RemoveNestedField(claim.Object, "spec", source)
	}
	for key := range claim.GetAnnotations() {
		if strings.Contains(key, "kubernetes.io/") {
			unstructured.RemoveNestedField(claim.Object, "metadata", "annotations", key)
		}
	}
}

// wipe deletes the vcp, the VMs and the given kinds, whatever the state of the controller and the nodes. The vcp
// goes first, so that the controller creates nothing again.
func (a *administrator) wipe(planes []string, kinds ...string) {
	for _, plane := range planes {
		a.patch(memberRef(kindVCP, plane), "spec: {deletionProtection: false}")
		harness.Eventually(a, func() bool { return !a.removeByForce(memberRef(kindVCP, plane)) }, "the vcp is deleted")
	}
	harness.Eventually(a, func() bool {
		left := 0
		for _, kind := range slices.Concat([]string{kindRestore, kindSnapshot, kindVM, kindVMI, kindPod}, kinds) {
			for _, plane := range planes {
				left += a.removeAll(kind, plane)
			}
		}
		return left == 0
	}, "the objects are deleted")
}

// removeByForce reports whether the object existed.
func (a *administrator) removeByForce(r ref) bool {
	a.remove(r, metav1.DeleteOptions{})
	return a.patch(r, "metadata: {finalizers: null}")
}

// removeAll returns how many objects there were. It deletes pods at once, because their node may be lost.
func (a *administrator) removeAll(kind, plane string) int {
	all := a.list(kind, plane)
	if slices.ContainsFunc(all, func(o manifest) bool { return o.GetDeletionTimestamp() == nil || kind == kindPod }) {
		a.accepted(a.api(kind, plane).DeleteCollection(a.ctx(), *metav1.NewDeleteOptions(0), metav1.ListOptions{}))
	}
	return len(all)
}
