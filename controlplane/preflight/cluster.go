package preflight

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// cluster is what is the same for all control planes. Nobody changes it once it is read.
type cluster struct {
	unread map[kind]string
	// These three have no name where the cluster has none.
	kubeVirt  kubevirtv1.KubeVirt
	cdi       cdiv1.CDI
	cdiConfig cdiv1.CDIConfig

	nodes []corev1.Node
	// requested is what pods ask of each node, by the control plane whose members they run; under the empty key for all others.
	requested map[string]map[client.ObjectKey]amounts
	classes   []storagev1.StorageClass
	profiles  map[string][]cdiv1.ClaimPropertySet
	// reach is, for each class that has volumes, where one of them can be used.
	reach map[string]*corev1.VolumeNodeAffinity
	// holders are those who have a MAC or an IP address, by its canonical text.
	holders map[string][]holder
}

// holder is an object that has an address; plane is the control plane that it belongs to, if any.
type holder struct {
	what  string
	plane client.ObjectKey
}

func readCluster(ctx context.Context, reader client.Reader) (*cluster, error) {
	c := &cluster{
		unread: map[kind]string{}, requested: map[string]map[client.ObjectKey]amounts{}, profiles: map[string][]cdiv1.ClaimPropertySet{},
		reach: map[string]*corev1.VolumeNodeAffinity{}, holders: map[string][]holder{},
	}
	l := &lister{reader: reader, unread: c.unread}
	each(ctx, l, all(kindKubeVirts, &kubevirtv1.KubeVirtList{}), func(o *kubevirtv1.KubeVirt) { c.kubeVirt = *o })
	each(ctx, l, all(kindCDIs, &cdiv1.CDIList{}), func(o *cdiv1.CDI) { c.cdi = *o })
	each(ctx, l, all(kindCDIConfigs, &cdiv1.CDIConfigList{}), func(o *cdiv1.CDIConfig) { c.cdiConfig = *o })
	each(ctx, l, all(kindClasses, &storagev1.StorageClassList{}), into(&c.classes))
	each(ctx, l, all(kindProfiles, &cdiv1.StorageProfileList{}), func(o *cdiv1.StorageProfile) { c.profiles[o.Name] = o.Status.ClaimPropertySets })
	each(ctx, l, all(kindVolumes, &corev1.PersistentVolumeList{}), func(o *corev1.PersistentVolume) { c.reach[o.Spec.StorageClassName] = o.Spec.NodeAffinity })
	each(ctx, l, all(kindNodes, &corev1.NodeList{}), c.addNode)
	each(ctx, l, all(kindAllPods, &corev1.PodList{}), c.addPod)
	each(ctx, l, all(kindServices, &corev1.ServiceList{}), c.addService)
	each(ctx, l, all(kindAllMachines, &kubevirtv1.VirtualMachineList{}), func(o *kubevirtv1.VirtualMachine) { c.hold("VM", o, macsOf(o)...) })
	each(ctx, l, all(kindInstances, &kubevirtv1.VirtualMachineInstanceList{}), c.addInstance)
	return c, l.err
}

func (c *cluster) addNode(n *corev1.Node) {
	n.ManagedFields, n.Annotations, n.Status.Images = nil, nil, nil
	c.nodes = append(c.nodes, *n)
	c.requested[n.Name] = map[client.ObjectKey]amounts{}
	for _, a := range n.Status.Addresses {
		c.hold("Node", n, a.Address)
	}
}

func (c *cluster) addPod(p *corev1.Pod) {
	node := c.requested[p.Spec.NodeName]
	if node == nil || finished(p) {
		return
	}
	var plane client.ObjectKey
	if labels.SelectorFromSet(vmpolicy.LauncherLabels(p.Labels[vmpolicy.ClusterLabel])).Matches(labels.Set(p.Labels)) {
		plane = hosting.KeyOf(p)
	}
	node[plane] = node[plane].plus(1, needsOf(p).requests).plus(1, amounts{corev1.ResourcePods: 1})
}

func finished(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed
}

func (c *cluster) addService(s *corev1.Service) {
	if plane := s.Spec.Selector[vmpolicy.ClusterLabel]; plane != "" { // the load balancer of its members
		metav1.SetMetaDataLabel(&s.ObjectMeta, vmpolicy.ClusterLabel, plane)
	}
	c.hold("Service", s, s.Spec.ExternalIPs...)
	for _, ingress := range s.Status.LoadBalancer.Ingress {
		c.hold("Service", s, ingress.IP)
	}
}

func (c *cluster) addInstance(vmi *kubevirtv1.VirtualMachineInstance) {
	for _, nic := range vmi.Status.Interfaces {
		exposed := func(i kubevirtv1.Interface) bool { return i.Name == nic.Name && i.Masquerade == nil }
		if !vmi.IsFinal() && slices.ContainsFunc(vmi.Spec.Domain.Devices.Interfaces, exposed) {
			c.hold("VM", vmi, nic.MAC)
		}
	}
}

func (c *cluster) hold(kind string, o client.Object, addresses ...string) {
	h := holder{kind + " " + strings.TrimPrefix(client.ObjectKeyFromObject(o).String(), "/"), hosting.KeyOf(o)}
	for _, address := range addresses {
		if key := canonical(address); key != "" && !slices.Contains(c.holders[key], h) {
			c.holders[key] = append(c.holders[key], h)
		}
	}
}

// canonical is one spelling of an IP or MAC address; empty for what is neither.
func canonical(address string) string {
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.Unmap().String()
	}
	mac, _ := net.ParseMAC(address)
	return mac.String()
}
