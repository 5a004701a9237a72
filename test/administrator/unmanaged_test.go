package administrator

import "fmt"

// unmanaged describes a control plane of VMs that the administrator created.
type unmanaged struct {
	// nodes holds the number of the node that each member prefers.
	nodes []string
	// labelled is true once the VMs form a guarded control plane.
	labelled bool
}

var guardedMetadata = fmt.Sprintf("{labels: {%s: %s}, annotations: {%s: 'true', kubevirt-redfish.io/stabilization: %s}}",
	clusterLabel, west, guardAnnotation, stabilization)

// applyUnmanaged creates the missing VMs and disks of west.
func (a *administrator) applyUnmanaged() {
	for i, member := range membersOf(west) {
		a.applyUnmanagedDisk(member + "-root")
		a.applyUnmanagedDisk(member + "-etcd")
		if a.history.latest(memberRef(kindVM, member)) == nil {
			a.create(kindVM, west, a.unmanagedVM(i))
		}
	}
}

func (a *administrator) applyUnmanagedDisk(name string) {
	if a.history.latest(memberRef(kindDataVolume, name)) == nil && a.history.latest(memberRef(kindClaim, name)) == nil {
		a.create(kindDataVolume, west, a.dataVolume(name, "blank: {}"))
	}
}

func (a *administrator) dataVolume(name, source string) *manifest {
	return a.manifest(`{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: %s},
	  spec: {source: {%s}, storage: {resources: {requests: {storage: 1Gi}}}}}`, name, source)
}

func (a *administrator) unmanagedVM(index int) *manifest {
	name, metadata, labels := memberName(west, index), "{}", "{}"
	if a.unmanaged.labelled {
		metadata, labels = guardedMetadata, fmt.Sprintf("{%s: %s}", clusterLabel, west)
	}
	vm := a.manifest(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: %[2]s, spec: {runStrategy: Always, template: {
	  metadata: {labels: %[3]s, annotations: %[4]s},
	  spec: {
	    evictionStrategy: None, readinessProbe: {guestAgentPing: {}},
	    affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
	      {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-%[5]s]}]}}]}},
	    domain: {memory: {guest: 1Gi}, devices: {
	      disks: [{name: root, disk: {}}, {name: etcd, disk: {}}], interfaces: [{name: machines, masquerade: {}, macAddress: '02:00:00:00:01:0%[6]d'}]}},
	    networks: [{name: machines, pod: {}}],
	    volumes: [{name: root, dataVolume: {name: %[1]s-root}}, {name: etcd, dataVolume: {name: %[1]s-etcd}}]}}}}`,
		name, metadata, labels, guestAnnotations, a.unmanaged.nodes[index], index)
	vm.SetName(name)
	return vm
}

// labelInPlace makes the running VMs of west a guarded control plane, without restarting them. With "pods" it also
// labels their VMIs and pods, and adds a PDB.
func (a *administrator) labelInPlace(args []string) {
	if a.unmanaged == nil {
		return
	}
	a.unmanaged.labelled = true
	for _, member := range membersOf(west) {
		a.patch(memberRef(kindVM, member), "{metadata: %s, spec: {template: {metadata: {labels: {%s: %s}}}}}", guardedMetadata, clusterLabel, west)
	}
	if args[0] != "pods" {
		return
	}
	for _, member := range membersOf(west) {
		for _, r := range []ref{memberRef(kindVMI, member), a.podOf(member)} {
			a.patch(r, "metadata: {labels: {%s: %s}}", clusterLabel, west)
		}
	}
	a.create(kindPDB, west, a.manifest(`{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %[1]s},
	  spec: {minAvailable: 2, selector: {matchLabels: {%[2]s: %[1]s, kubevirt.io: virt-launcher}}}}`, west, clusterLabel))
}
