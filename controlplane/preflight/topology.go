package preflight

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// localProvisioners are substrings of node-local provisioner names.
var localProvisioners = []string{"topolvm", "hostpath", "local-path", "openebs.io/local", "local.csi.openebs.io", "zfs.csi.openebs.io"}

func (f *Facts) checkTopology() (r Report) {
	for _, d := range f.volumes() {
		if d.class == nil {
			continue
		}
		name, fix := "Disk "+d.Name, "use shared storage or, if you need local disk speed, add pinned-disk to spec.acceptedRules"
		if d.Name == stateDisk {
			name, fix = d.Name, "set KubeVirt's vmStateStorageClass to shared storage, or add pinned-disk to spec.acceptedRules"
		}
		_, seen := f.cluster.volumeAffinity[d.class.Name]
		switch local := f.cluster.isNodeLocal(d.class); {
		case local && !d.waitsForConsumer() && d.missing > 0 && len(f.members) > 1:
			r = append(r, Failed.Because("%s: class %s binds volumes to nodes before members are scheduled, so two may need the same node.", name, d.class.Name).
				WithFix("use a class with the volumeBindingMode WaitForFirstConsumer"))
		case f.accepts(vmpolicy.RulePinnedDisk):
		case local:
			r = append(r, Warning.Because("%s: class %s pins each member to its node, so it cannot move to a spare node.", name, d.class.Name).WithFix(fix))
		case !seen && d.waitsForConsumer() && !f.cluster.isShared(d):
			r = append(r, Warning.Because("%s: class %s binds where a member first runs, which may pin it to that node.", name, d.class.Name).WithFix(fix))
		default:
			r = append(r, Passed.Because("%s: class %s does not appear to be node-local.", name, d.class.Name))
		}
	}
	return r
}

// isShared reports whether several nodes can mount a volume of the disk's class.
func (c *cluster) isShared(d disk) bool {
	return d.AccessMode == corev1.ReadWriteMany || slices.ContainsFunc(c.profiles[d.class.Name], func(s cdiv1.ClaimPropertySet) bool {
		return slices.Contains(s.AccessModes, corev1.ReadWriteMany)
	})
}

// isNodeLocal decides from an existing PV of the class, or else from the provisioner name.
func (c *cluster) isNodeLocal(class *storagev1.StorageClass) bool {
	affinity := c.volumeAffinity[class.Name]
	if affinity == nil || affinity.Required == nil {
		return slices.ContainsFunc(localProvisioners, func(part string) bool { return strings.Contains(class.Provisioner, part) })
	}
	selector, nodes := nodeaffinity.NewLazyErrorNodeSelector(affinity.Required), 0
	for i := range c.nodes {
		if ok, _ := selector.Match(&c.nodes[i]); ok {
			nodes++
		}
	}
	return nodes <= 1
}

// topologyMismatch describes a class that cannot provision for the node, or returns "".
func topologyMismatch(disks []disk, node *corev1.Node) string {
	unmet := func(r corev1.TopologySelectorLabelRequirement) bool {
		return !slices.Contains(r.Values, node.Labels[r.Key])
	}
	allows := func(t corev1.TopologySelectorTerm) bool { return !slices.ContainsFunc(t.MatchLabelExpressions, unmet) }
	for _, d := range disks {
		if d.class != nil && len(d.class.AllowedTopologies) > 0 && !slices.ContainsFunc(d.class.AllowedTopologies, allows) {
			return "is outside the allowedTopologies of class " + d.class.Name
		}
	}
	return ""
}
