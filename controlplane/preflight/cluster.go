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
	"k8s.io/apimachinery/pkg/util/sets"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// cluster is an immutable snapshot shared by all control planes.
type cluster struct {
	unread map[kind]string
	// These three are zero if absent.
	kubeVirt  kubevirtv1.KubeVirt
	cdi       cdiv1.CDI
	cdiConfig cdiv1.CDIConfig

	nodes    []corev1.Node
	capacity *capacity.Cluster
	// created has the control planes that have a VM, and offMembers the pods of those VMs that have none on a node.
	created    sets.Set[client.ObjectKey]
	offMembers []*capacity.Pod
	// uncreatedMembers has the pods of the stored control planes that have no VM yet.
	uncreatedMembers []*capacity.Pod
	// declaredBy maps a canonical IP address to the stored control planes that declare it.
	declaredBy map[string][]client.ObjectKey
	// memberVMIs has the VMIs of all control planes.
	memberVMIs map[client.ObjectKey]*kubevirtv1.VirtualMachineInstance

	classes  []storagev1.StorageClass
	profiles map[string][]cdiv1.ClaimPropertySet
	// drivers names the CSIDrivers.
	drivers []string
	// volumeAffinity samples one PV's node affinity per storage class.
	volumeAffinity map[string]*corev1.VolumeNodeAffinity
	// owners is keyed by canonical MAC or IP address.
	owners map[string]addressOwners
	pools  []addressPool
}

// addressOwner is an object that uses an address, and its control plane, if any.
type addressOwner struct {
	kind       string
	key, plane client.ObjectKey
}

func (o addressOwner) isService() bool { return o.kind == "Service" }

type addressOwners []addressOwner

func (all addressOwners) names() (names []string) {
	for _, o := range all {
		names = append(names, o.kind+" "+strings.TrimPrefix(o.key.String(), "/"))
	}
	return names
}

// readPlatform reads only KubeVirt, CDI and the storage classes. The lister holds the error.
func readPlatform(ctx context.Context, reader client.Reader) (*cluster, *lister) {
	c := &cluster{
		unread: map[kind]string{}, capacity: capacity.NewCluster(), created: sets.New[client.ObjectKey](), profiles: map[string][]cdiv1.ClaimPropertySet{},
		volumeAffinity: map[string]*corev1.VolumeNodeAffinity{}, owners: map[string]addressOwners{},
		memberVMIs: map[client.ObjectKey]*kubevirtv1.VirtualMachineInstance{},
	}
	l := &lister{reader: reader, unread: c.unread}
	forEach(ctx, l, listOf(kindKubeVirts, &kubevirtv1.KubeVirtList{}), func(o *kubevirtv1.KubeVirt) { c.kubeVirt = *o })
	forEach(ctx, l, listOf(kindCDIs, &cdiv1.CDIList{}), func(o *cdiv1.CDI) { c.cdi = *o })
	forEach(ctx, l, listOf(kindCDIConfigs, &cdiv1.CDIConfigList{}), func(o *cdiv1.CDIConfig) { c.cdiConfig = *o })
	forEach(ctx, l, listOf(kindClasses, &storagev1.StorageClassList{}), appendTo(&c.classes))
	forEach(ctx, l, listOf(kindProfiles, &cdiv1.StorageProfileList{}), func(o *cdiv1.StorageProfile) { c.profiles[o.Name] = o.Status.ClaimPropertySets })
	return c, l
}

func readCluster(ctx context.Context, reader client.Reader) (*cluster, error) {
	c, l := readPlatform(ctx, reader)
	forEach(ctx, l, listOf(kindPVs, &corev1.PersistentVolumeList{}), c.addVolume)
	forEach(ctx, l, listOf(kindDrivers, &storagev1.CSIDriverList{}), func(o *storagev1.CSIDriver) { c.drivers = append(c.drivers, o.Name) })
	forEach(ctx, l, listOf(kindNodes, &corev1.NodeList{}), c.addNode)
	forEach(ctx, l, listOf(kindAllPods, &corev1.PodList{}), c.capacity.AddPod)
	forEach(ctx, l, listOf(kindServices, &corev1.ServiceList{}), c.addService)
	forEach(ctx, l, listOf(kindAllVMs, &kubevirtv1.VirtualMachineList{}), c.addVM)
	forEach(ctx, l, listOf(kindVMIs, &kubevirtv1.VirtualMachineInstanceList{}), c.addVMI)
	c.readPools(ctx, reader)
	return c, l.err
}

func (c *cluster) addNode(n *corev1.Node) {
	n.ManagedFields, n.Annotations, n.Status.Images = nil, nil, nil
	c.nodes = append(c.nodes, *n)
	c.capacity.AddNode(n)
	for _, a := range n.Status.Addresses {
		c.addAddresses("Node", n, a.Address)
	}
}

func (c *cluster) addVolume(v *corev1.PersistentVolume) {
	c.volumeAffinity[v.Spec.StorageClassName] = v.Spec.NodeAffinity
	c.capacity.AddVolume(v)
}

func (c *cluster) addVM(vm *kubevirtv1.VirtualMachine) {
	c.addAddresses("VM", vm, vmpolicy.MACAddresses(vm)...)
	c.addMember(vm)
}

func (c *cluster) addService(s *corev1.Service) {
	if plane := s.Spec.Selector[vmpolicy.ClusterLabel]; plane != "" { // the members' own load balancer
		metav1.SetMetaDataLabel(&s.ObjectMeta, vmpolicy.ClusterLabel, plane)
	}
	c.addAddresses("Service", s, s.Spec.ExternalIPs...)
	for _, ingress := range s.Status.LoadBalancer.Ingress {
		c.addAddresses("Service", s, ingress.IP)
	}
}

func (c *cluster) addVMI(vmi *kubevirtv1.VirtualMachineInstance) {
	if hosting.KeyOf(vmi).Name != "" {
		kept := &kubevirtv1.VirtualMachineInstance{ObjectMeta: metav1.ObjectMeta{Annotations: vmi.Annotations}, Spec: vmi.Spec}
		c.memberVMIs[client.ObjectKeyFromObject(vmi)] = kept
	}
	for _, nic := range vmi.Status.Interfaces {
		exposed := func(i kubevirtv1.Interface) bool { return i.Name == nic.Name && i.Masquerade == nil }
		if !vmi.IsFinal() && slices.ContainsFunc(vmi.Spec.Domain.Devices.Interfaces, exposed) {
			c.addAddresses("VM", vmi, nic.MAC)
		}
	}
}

func (c *cluster) addAddresses(kind string, o client.Object, addresses ...string) {
	owner := addressOwner{kind, client.ObjectKeyFromObject(o), hosting.KeyOf(o)}
	for _, address := range addresses {
		if key := canonical(address); key != "" && !slices.Contains(c.owners[key], owner) {
			c.owners[key] = append(c.owners[key], owner)
		}
	}
}

// canonical normalizes an IP or MAC address. It returns "" for anything else.
func canonical(address string) string {
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.Unmap().String()
	}
	mac, _ := net.ParseMAC(address)
	return mac.String()
}
