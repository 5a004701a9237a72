package preflight

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// localProvisioners are parts of the names of those whose volumes lie on one host.
var localProvisioners = []string{"topolvm", "hostpath", "local-path", "openebs.io/local", "local.csi.openebs.io", "zfs.csi.openebs.io"}

func (f *Facts) storageTopology() (r Report) {
	const fix = "use storage that several hosts reach; or, where the speed of a local disk is worth it, add pinned-disk to spec.acceptedRules"
	for _, d := range f.disks() {
		if d.class == nil {
			continue
		}
		_, seen := f.cluster.reach[d.class.Name]
		switch local := f.cluster.local(d.class); {
		case local && !d.waits() && d.missing > 0 && len(f.members) > 1:
			r = append(r, Failed.Because("Disk %s: class %s binds volumes to a host before members are placed, so that two may need the same one.", d.Name, d.class.Name).
				WithFix("use a class with the volumeBindingMode WaitForFirstConsumer"))
		case f.accepts(vmpolicy.RulePinnedDisk):
		case local:
			r = append(r, Warning.Because("Disk %s: class %s pins each member to its host; while that is away no spare one helps.", d.Name, d.class.Name).WithFix(fix))
		case !seen && d.waits() && d.AccessMode != corev1.ReadWriteMany:
			r = append(r, Warning.Because("Disk %s: class %s binds where a member first runs, which may pin it to that host.", d.Name, d.class.Name).WithFix(fix))
		default:
			r = append(r, Passed.Because("Disk %s: class %s shows no sign of being local to a host.", d.Name, d.class.Name))
		}
	}
	return r
}

// local reports whether one host alone can use a volume of the class: by one that exists, else by the provisioner.
func (c *cluster) local(class *storagev1.StorageClass) bool {
	reach := c.reach[class.Name]
	if reach == nil || reach.Required == nil {
		return slices.ContainsFunc(localProvisioners, func(part string) bool { return strings.Contains(class.Provisioner, part) })
	}
	selector, hosts := nodeaffinity.NewLazyErrorNodeSelector(reach.Required), 0
	for i := range c.nodes {
		if ok, _ := selector.Match(&c.nodes[i]); ok {
			hosts++
		}
	}
	return hosts <= 1
}

// outOfReach says which class makes no volumes for a node; empty when all do.
func outOfReach(disks []disk, node *corev1.Node) string {
	unmet := func(r corev1.TopologySelectorLabelRequirement) bool {
		return !slices.Contains(r.Values, node.Labels[r.Key])
	}
	allows := func(t corev1.TopologySelectorTerm) bool { return !slices.ContainsFunc(t.MatchLabelExpressions, unmet) }
	for _, d := range disks {
		if d.class != nil && len(d.class.AllowedTopologies) > 0 && !slices.ContainsFunc(d.class.AllowedTopologies, allows) {
			return "is outside the topologies of class " + d.class.Name
		}
	}
	return ""
}
