package administrator

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
)

// storageTimeout is how long the administrator waits for one step of a snapshot, a restore or a migration.
const storageTimeout = 5 * time.Second

// briefly reports whether the condition came true in time. Faults may keep it false.
func (a *administrator) briefly(condition func() bool) bool {
	for began := time.Now(); time.Since(began) < time.Duration(a.slowness)*storageTimeout; time.Sleep(stepPause / 2) {
		if condition() {
			return true
		}
	}
	return false
}

// disks is a VM's UID with its hardware, and the origin of each of its disks.
type disks struct {
	vm       types.UID
	hardware hardware
	origins  map[string]types.UID
}

// disksOf returns false if the member has no VM, or lacks a claim.
func (a *administrator) disksOf(member string) (disks, bool) {
	vm := a.history.latest(memberRef(kindVM, member))
	if vm == nil || vm.terminating {
		return disks{}, false
	}
	d := disks{vm.uid, vm.hardware, map[string]types.UID{}}
	for disk, name := range vm.hardware.claims {
		claim := a.history.latest(ref{kindClaim, vm.plane, name})
		if claim == nil || claim.terminating {
			return disks{}, false
		}
		d.origins[disk] = claim.origin
	}
	return d, true
}

func (a *administrator) setOrigin(plane, claim string, origin types.UID) bool {
	return a.patch(ref{kindClaim, plane, claim}, "metadata: {annotations: {%s: %q}}", originAnnotation, origin)
}

// newName never repeats, like the names that tools generate.
func (a *administrator) newName(prefix string) string {
	a.names++
	return fmt.Sprint(prefix, "-", a.names)
}

type memberSnapshot struct {
	disks
	name string
}

// snapshot has KubeVirt take a snapshot of a member. Its claims get their origins first, so that their copies have them.
func (a *administrator) snapshot(args []string) {
	member, plane := args[0], planeOf(args[0])
	d, found := a.disksOf(member)
	if !found {
		return
	}
	for disk, claim := range d.hardware.claims {
		a.setOrigin(plane, claim, d.origins[disk])
	}
	time.Sleep(stepPause) // KubeVirt reads the claims from its cache
	name := a.newName(member)
	if a.operate(ref{kindSnapshot, plane, name}, "readyToUse", "VirtualMachineSnapshot", "source: "+vmReference(member)) {
		a.snapshots[member] = memberSnapshot{d, name}
	}
}

func vmReference(name string) string {
	return "{apiGroup: kubevirt.io, kind: VirtualMachine, name: " + name + "}"
}

// operate creates a snapshot or a restore and waits for a field of its status. It deletes one that does not finish,
// because KubeVirt refuses changes of the VM meanwhile.
func (a *administrator) operate(r ref, done, kind, spec string) bool {
	o := a.manifest("{apiVersion: snapshot.kubevirt.io/v1beta1, kind: %s, metadata: {name: %s}, spec: {%s}}", kind, r.name, spec)
	if !a.create(r.kind, r.plane, o) {
		return false
	}
	if a.briefly(func() bool { o := a.get(r); return o != nil && field[bool](o.Object, "status."+done) }) {
		return true
	}
	a.logf("  the %s did not finish", kind)
	a.remove(r, metav1.DeleteOptions{})
	return false
}

// revert stops a member, restores its last snapshot and starts it. The snapshot must be of the same installation.
func (a *administrator) revert(args []string) {
	member, saved := args[0], a.snapshots[args[0]]
	now, found := a.disksOf(member)
	if !found || now.vm != saved.vm || !now.hardware.equal(saved.hardware) || !maps.Equal(now.origins, saved.origins) {
		return
	}
	vm := memberRef(kindVM, member)
	a.history.note(func(o *observer) { o.member(member).heldOff = true })
	a.patch(vm, "spec: {runStrategy: Halted}")
	if a.briefly(func() bool { return a.history.latest(memberRef(kindVMI, member)) == nil }) {
		spec := "virtualMachineSnapshotName: " + saved.name + ", target: " + vmReference(member)
		a.operate(ref{kindRestore, vm.plane, a.newName(member)}, "complete", "VirtualMachineRestore", spec)
	}
	a.briefly(func() bool { return a.get(vm) == nil || a.patch(vm, "spec: {runStrategy: Always}") })
	a.history.note(func(o *observer) { o.member(member).heldOff = false })
}

type migration struct {
	disks
	// destinations has the new claim of each disk.
	destinations map[string]string
}

// migrate starts a storage migration of a running member to blank DataVolumes. The lab copies nothing by itself.
func (a *administrator) migrate(args []string) {
	member, plane := args[0], planeOf(args[0])
	d, found := a.disksOf(member)
	vmi := a.history.latest(memberRef(kindVMI, member))
	if !found || vmi == nil || !vmi.ready || !vmi.hardware.isIdentical(d.hardware) {
		return
	}
	m := migration{d, map[string]string{}}
	for _, disk := range slices.Sorted(maps.Keys(d.origins)) {
		m.destinations[disk] = a.newName(member + "-" + disk)
		volume := a.dataVolume(m.destinations[disk], "blank: {}")
		if claim := a.get(ref{kindClaim, plane, d.hardware.claims[disk]}); claim != nil { // a destination must not be smaller
			field[map[string]any](volume.Object, "spec.storage")["resources"] = field[any](claim.Object, "spec.resources")
		}
		a.create(kindDataVolume, plane, volume)
	}
	a.briefly(func() bool {
		return !slices.ContainsFunc(slices.Collect(maps.Values(m.destinations)), func(name string) bool {
			volume := a.get(ref{kindDataVolume, plane, name})
			return volume != nil && field[string](volume.Object, "status.phase") != "Succeeded"
		})
	})
	if a.setClaims(member, d.vm, m.destinations) {
		a.migrations[member] = m
		a.wait(nil) // KubeVirt takes it up, or asks for a restart
	}
}

// setClaims points a VM's disks at other claims, and asks KubeVirt to migrate them.
func (a *administrator) setClaims(member string, uid types.UID, claims map[string]string) (changed bool) {
	r := memberRef(kindVM, member)
	return a.accepted(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		vm := a.get(r)
		if vm == nil || vm.GetUID() != uid {
			return nil
		}
		field[map[string]any](vm.Object, "spec")["updateVolumesStrategy"] = "Migration"
		for _, volume := range items(vm.Object, "spec.template.spec.volumes") {
			if claim := claims[field[string](volume, "name")]; claim != "" && claim != claimOf(volume) {
				delete(volume, "dataVolume")
				volume["persistentVolumeClaim"], changed = map[string]any{"claimName": claim}, true
			}
		}
		_, err := a.api(r.kind, r.plane).Update(a.ctx(), vm, metav1.UpdateOptions{})
		return err
	})) && changed
}

// endMigration cancels a member's migration, or does what virt-handler does once it has copied the disks.
func (a *administrator) endMigration(args []string) {
	member := args[0]
	m, found := a.migrations[member]
	if !found {
		return
	}
	if args[1] == "cancel" {
		a.cancelMigration(member)
		return
	}
	vmi := a.get(memberRef(kindVMI, member))
	if vmi == nil || len(items(vmi.Object, "status.migratedVolumes")) == 0 || condition(vmi, "VolumesChange") == nil {
		return
	}
	for disk, claim := range m.destinations {
		a.setOrigin(planeOf(member), claim, m.origins[disk])
	}
	status := field[map[string]any](vmi.Object, "status")
	delete(status, "migratedVolumes")
	for _, volume := range items(status, "volumeStatus") {
		if claim := m.destinations[field[string](volume, "name")]; claim != "" {
			_ = unstructured.SetNestedField(volume, claim, "persistentVolumeClaimInfo", "claimName") // fails only if that is no map
		}
	}
	status["conditions"] = slices.DeleteFunc(field[[]any](status, "conditions"), func(c any) bool { return c.(map[string]any)["type"] == "VolumesChange" })
	if _, err := a.asKubeVirt.Resource(resources[kindVMI]).Namespace(vmi.GetNamespace()).Update(a.ctx(), vmi, metav1.UpdateOptions{}); a.accepted(err) {
		delete(a.migrations, member)
		return
	}
	for _, claim := range m.destinations { // nothing was copied after all
		a.patch(ref{kindClaim, planeOf(member), claim}, "metadata: {annotations: {%s: null}}", originAnnotation)
	}
}

// cancelMigration puts the sources back, also after a restore of the namespace. It reports whether that changed the VM.
func (a *administrator) cancelMigration(member string) bool {
	m, vm := a.migrations[member], a.history.latest(memberRef(kindVM, member))
	if vm == nil || len(m.destinations) == 0 || !maps.Equal(vm.hardware.claims, m.destinations) {
		return false
	}
	a.history.note(func(o *observer) { o.member(member).undoesMigration(m.hardware) })
	return a.setClaims(member, vm.uid, m.hardware.claims)
}

// undoesMigration gives up an installation on the destinations, which the member has only after a confirmation.
func (m *member) undoesMigration(sources hardware) {
	if m.installation != nil && !maps.Equal(m.installation.hardware.claims, sources.claims) {
		m.giveUp()
	}
}

func claimOf(volume map[string]any) string {
	return cmp.Or(field[string](volume, "dataVolume.name"), field[string](volume, "persistentVolumeClaim.claimName"))
}
