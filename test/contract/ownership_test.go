package contract

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestOwnership(t *testing.T) {
	root := gatesOn(t)
	for name, check := range map[string]func(s *testNS, name string){
		"deleting a VM deletes its VMI and volumes": deletedVM,
		"foreground deletion removes the VM last":   foreground,
		"orphaned dependents remain":                orphans,
		"an orphaned VMI keeps running":             orphanedVMI,
		"missing owner":                             absentOwner,
		"an owner whose UID is replaced":            replacedOwnerUID,
		"a second owner prevents collection":        secondOwner,
		"a finalizer blocks VM deletion":            finalizerBlocksVM,
		"a finalizer blocks Secret deletion":        finalizerBlocksSecret,
		"no new finalizer while terminating":        noNewFinalizer,
		"a terminating object can be updated":       updateWhileTerminating,
		"deleting twice":                            deletedTwice,
		"a recreated VM has a new identity":         sameName,
		"a VM gets the controller finalizer":        vmFinalizer,
		"a PVC in use is protected":                 pvcInUse,
		"adding and removing an owner":              changedOwners,
		"deletion with preconditions":               deleteWithPreconditions,
	} {
		root.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
	root.row("deleting a namespace deletes its contents", func(s *testNS) { deletedNamespace(newNamespace(s.T, s.backend)) })
}

// ownerRefs returns a non-controller owner reference, as the BMC server sets it.
func ownerRefs(o object, kind string) []any {
	return []any{object{"apiVersion": "kubevirt.io/v1", "kind": kind, "name": o.name(), "uid": o.uid()}}
}

func deletedVM(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{})
	s.waitRunning(name)
	dv := dataVolume{}.object(name)
	dv["metadata"].(object)["ownerReferences"] = ownerRefs(vm, "VirtualMachine")
	s.create(s.path(dataVolumes, ""), dv)
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "ownerReferences": ownerRefs(vm, "VirtualMachine")}})
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, "200", s.remove(vms, name, nil).String())
	s.waitDeleted(name, vms, vmis, dataVolumes, pvcs, secrets)
}

func foreground(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 1, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.waitRunning(name)
	resp := s.remove(vms, name, object{"propagationPolicy": "Foreground"})
	require.Equal(s, 200, resp.code, resp)
	require.Contains(s, resp.body.at("metadata", "finalizers"), "foregroundDeletion")
	s.eventually("gone in this order", "", func() string {
		vm, vmi := s.vm(name).uid(), s.vmi(name).uid()
		require.False(s, vm == "" && vmi != "" && s.get(vmis, name) != nil, "the VM was removed before its VMI")
		return vm + vmi
	})
}

func orphans(s *testNS, name string) {
	owner := s.create(s.path(configMaps, ""), object{"metadata": object{"name": name}})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "ownerReferences": []any{
		object{"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": owner.uid()},
	}}})
	// The garbage collector orphans only the dependents that it has seen. Once it has collected a later Secret, it has
	// seen this one.
	absentOwner(s, name+"-later")
	require.Equal(s, 200, s.remove(configMaps, name, object{"propagationPolicy": "Orphan"}).code)
	s.waitDeleted(name, configMaps)
	s.eventually("owner reference removed", "", func() string { return s.cached(secrets, name).text("metadata", "ownerReferences") })
	s.consistently("it stays", "true", func() string { return fmt.Sprint(s.cached(secrets, name) != nil) })
}

func orphanedVMI(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	require.Equal(s, 200, s.remove(vms, name, object{"propagationPolicy": "Orphan"}).code)
	s.waitDeleted(name, vms)
	s.consistently("the VMI keeps running", "Running", func() string { return s.vmi(name).phase() })
}

func absentOwner(s *testNS, name string) {
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "ownerReferences": []any{
		object{"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachine", "name": "none", "uid": "11111111-2222-3333-4444-555555555555"},
	}}})
	s.waitDeleted(name, secrets)
}

func replacedOwnerUID(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{strategy: "Halted"})
	for _, secret := range []string{name, name + "-kept"} {
		s.create(s.path(secrets, ""), object{"metadata": object{"name": secret, "ownerReferences": ownerRefs(vm, "VirtualMachine")}})
	}
	replace := []any{object{"op": "replace", "path": "/metadata/ownerReferences/0/uid", "value": "ejected-" + vm.uid()}}
	require.Equal(s, 200, s.patch(jsonPatch, s.path(secrets, name), replace).code)
	s.waitDeleted(name, secrets)
	require.NotNil(s, s.get(secrets, name+"-kept"))
	require.Equal(s, vm.uid(), s.vm(name).uid())
}

func secondOwner(s *testNS, name string) {
	one, two := s.createVM(name+"-1", vmSpec{strategy: "Halted"}), s.createVM(name+"-2", vmSpec{strategy: "Halted"})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "ownerReferences": append(ownerRefs(one, "VirtualMachine"), ownerRefs(two, "VirtualMachine")...)}})
	require.Equal(s, 200, s.remove(vms, one.name(), nil).code)
	s.eventually("one owner is left", two.uid(), func() string {
		refs := s.cached(secrets, name).list("metadata", "ownerReferences")
		if len(refs) != 1 {
			return fmt.Sprint(len(refs))
		}
		return refs[0].text("uid")
	})
	require.Equal(s, 200, s.remove(vms, two.name(), nil).code)
	s.waitDeleted(name, secrets)
}

const testFinalizer = "contract.invalid/held"

func finalizerBlocksVM(s *testNS, name string) {
	o := s.newVM(name, vmSpec{})
	o["metadata"].(map[string]any)["finalizers"] = []any{testFinalizer}
	s.create(s.path(vms, ""), o)
	s.waitRunning(name)
	require.Equal(s, 200, s.remove(vms, name, nil).code)
	s.waitNoVMI(name)
	s.waitStatus(name, "Terminating")
	s.eventually("KubeVirt removes its finalizer", fmt.Sprintf("[%q]", testFinalizer), func() string { return s.vm(name).text("metadata", "finalizers") })
	s.consistently("the VM remains", "true", func() string { return fmt.Sprint(s.vm(name).isTerminating()) })
	require.Equal(s, "200", s.patch(jsonPatch, s.path(vms, name), []any{
		object{"op": "test", "path": "/metadata/finalizers", "value": []any{testFinalizer}}, object{"op": "remove", "path": "/metadata/finalizers"},
	}).String())
	s.waitDeleted(name, vms)
}

func finalizerBlocksSecret(s *testNS, name string) {
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "finalizers": []any{testFinalizer}}})
	resp := s.remove(secrets, name, nil)
	require.Equal(s, 200, resp.code)
	require.True(s, resp.body.isTerminating())
	require.Equal(s, "0", resp.body.text("metadata", "deletionGracePeriodSeconds"))
	s.eventually("terminating", "true", func() string { return fmt.Sprint(s.cached(secrets, name).isTerminating()) })
	s.consistently("it stays", "true", func() string { return fmt.Sprint(s.cached(secrets, name).isTerminating()) })
	s.merge(secrets, name, object{"metadata": object{"finalizers": nil}})
	require.Nil(s, s.get(secrets, name))
}

func noNewFinalizer(s *testNS, name string) {
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "finalizers": []any{testFinalizer}}})
	require.Equal(s, 200, s.remove(secrets, name, nil).code)
	resp := s.patch(mergePatch, s.path(secrets, name), object{"metadata": object{"finalizers": []any{testFinalizer, "contract.invalid/more"}}})
	require.Equal(s, `422 Invalid: Secret "NAME" is invalid: metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"contract.invalid/more"}`, s.normalize(resp, name))
	s.merge(secrets, name, object{"metadata": object{"finalizers": nil}})
}

func updateWhileTerminating(s *testNS, name string) {
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "finalizers": []any{testFinalizer}}})
	require.Equal(s, 200, s.remove(secrets, name, nil).code)
	secret := s.merge(secrets, name, object{"metadata": object{"labels": object{"a": "b"}}})
	require.Equal(s, "b", secret.text("metadata", "labels", "a"))
	delete(meta(secret), "finalizers")
	require.Equal(s, "200", s.request(http.MethodPut, s.path(secrets, name), secret).String())
	require.Nil(s, s.get(secrets, name))
}

func deletedTwice(s *testNS, name string) {
	s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "finalizers": []any{testFinalizer}}})
	first := s.remove(secrets, name, nil).body
	second := s.remove(secrets, name, nil).body
	require.Equal(s, first.text("metadata", "deletionTimestamp"), second.text("metadata", "deletionTimestamp"))
	require.Equal(s, first.version(), second.version())
	s.merge(secrets, name, object{"metadata": object{"finalizers": nil}})
}

func sameName(s *testNS, name string) {
	first := s.createVM(name, vmSpec{strategy: "Halted"})
	require.Equal(s, 200, s.remove(vms, name, nil).code)
	s.waitDeleted(name, vms)
	second := s.createVM(name, vmSpec{strategy: "Halted"})
	require.NotEqual(s, first.uid(), second.uid())
	require.NotEqual(s, first.text("spec", "template", "spec", "domain", "firmware", "uuid"), second.text("spec", "template", "spec", "domain", "firmware", "uuid"))
	require.Equal(s, "1", second.text("metadata", "generation"))
}

func vmFinalizer(s *testNS, name string) {
	s.createVM(name, vmSpec{strategy: "Halted"})
	s.eventually("finalizer", `["kubevirt.io/virtualMachineControllerFinalize"]`, func() string { return s.vm(name).text("metadata", "finalizers") })
	require.Equal(s, "1", s.vm(name).text("metadata", "generation"))
}

func pvcInUse(s *testNS, name string) {
	s.createDV(name, dataVolume{})
	s.createVM(name, vmSpec{disk: name})
	s.waitRunning(name)
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.eventually("the PVC is terminating", "true", func() string { return fmt.Sprint(s.cached(pvcs, name).isTerminating()) })
	s.consistently("and in use", "true Running", func() string { return fmt.Sprint(s.cached(pvcs, name).isTerminating()) + " " + s.vmi(name).phase() })
	require.Equal(s, "202", s.callVerb(name, "stop grace 0"))
	s.waitNoVMI(name)
	s.waitDeleted(name, pvcs)
}

func deletedNamespace(s *testNS) {
	s.createVM("vm", vmSpec{})
	// The namespace stays until the test removes this finalizer.
	s.create(s.path(secrets, ""), object{"metadata": object{"name": "held", "finalizers": []any{testFinalizer}}})
	s.waitRunning("vm")
	s.createDV("data", dataVolume{})
	s.waitDVPhase("data", "Succeeded")
	w := s.watchPath(namespaces.clusterPath(""), byName(s.name))
	resp := s.request(http.MethodDelete, namespaces.clusterPath(s.name), nil)
	require.Equal(s, "200 Terminating", fmt.Sprintf("%d %s", resp.code, resp.body.phase()))
	rejected := s.request(http.MethodPost, s.path(secrets, ""), object{"metadata": object{"name": "late"}})
	require.Equal(s, `403 Forbidden: secrets "NAME" is forbidden: unable to create new content in namespace NAMESPACE because it is being terminated`, s.normalize(rejected, "late"))
	s.merge(secrets, "held", object{"metadata": object{"finalizers": nil}})
	s.waitDeleted("vm", vms, vmis)
	s.waitDeleted("data", dataVolumes, pvcs)
	w.collect("DELETED", func(e event) string { return e.Type })
}

// changedOwners uses the patches with which VMs acquire and release a shared DataVolume.
func changedOwners(s *testNS, name string) {
	one, two := s.createVM(name+"-1", vmSpec{strategy: "Halted"}), s.createVM(name+"-2", vmSpec{strategy: "Halted"})
	o := dataVolume{annotations: object{"contract.invalid/users": "1"}}.object(name)
	o["metadata"].(object)["ownerReferences"] = ownerRefs(one, "VirtualMachine")
	s.create(s.path(dataVolumes, ""), o)
	const users, owners = "/metadata/annotations/contract.invalid~1users", "/metadata/ownerReferences"
	join := []any{
		object{"op": "test", "path": "/metadata/deletionTimestamp", "value": nil}, object{"op": "test", "path": users, "value": "1"},
		object{"op": "replace", "path": users, "value": "2"}, object{"op": "add", "path": owners + "/-", "value": ownerRefs(two, "VirtualMachine")[0]},
	}
	require.Equal(s, 200, s.patch(jsonPatch, s.path(dataVolumes, name), join).code)
	require.Equal(s, 422, s.patch(jsonPatch, s.path(dataVolumes, name), join).code, "the test operation must fail the second time")
	leave := []any{object{"op": "test", "path": owners + "/0/uid", "value": one.uid()}, object{"op": "test", "path": owners + "/1/uid", "value": two.uid()}, object{"op": "remove", "path": owners + "/0"}}
	require.Equal(s, 200, s.patch(jsonPatch, s.path(dataVolumes, name), leave).code)
	require.Equal(s, 200, s.remove(vms, one.name(), nil).code)
	s.waitDeleted(one.name(), vms)
	s.consistently("the volume stays", two.uid(), func() string {
		return s.dv(name).find("kind", "VirtualMachine", "metadata", "ownerReferences").text("uid")
	})
	require.Equal(s, 200, s.remove(vms, two.name(), nil).code)
	s.waitDeleted(name, dataVolumes, pvcs)
}

func deleteWithPreconditions(s *testNS, name string) {
	read := s.createDV(name, dataVolume{})
	s.waitDVPhase(name, "Succeeded")
	atVersion := func(version string) object {
		return object{"preconditions": object{"uid": read.uid(), "resourceVersion": version}}
	}
	require.Equal(s, 409, s.remove(dataVolumes, name, atVersion(read.version())).code)
	s.eventually("deleted", "200", func() string {
		return fmt.Sprint(s.remove(dataVolumes, name, atVersion(s.get(dataVolumes, name).version())).code)
	})
	s.waitDeleted(name, dataVolumes, pvcs)
}
