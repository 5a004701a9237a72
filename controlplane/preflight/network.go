package preflight

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// attachment is the result of reading a NetworkAttachmentDefinition.
type attachment struct {
	hosting.Attachment
	// err is set if it is absent or forbidden.
	err error
}

// plugin is a CNI configuration or configuration list.
type plugin struct {
	Type, Topology, Subnets string
	MTU                     int
	IPAM                    struct{ Type string }
	Plugins                 []plugin
}

func (f *Facts) readAttachments(ctx context.Context, reader client.Reader) error {
	for _, n := range f.member().Networks {
		if n.Multus == nil {
			continue
		}
		a, err := hosting.ReadAttachment(ctx, reader, f.plane.Namespace, n.Multus.NetworkName)
		if err != nil && !isAbsent(err) && !apierrors.IsForbidden(err) {
			return fmt.Errorf("failed to get NetworkAttachmentDefinition %s: %w", a.Key, err)
		}
		f.attachments[n.Name] = attachment{a, err}
	}
	return nil
}

func (f *Facts) checkNetworks() (r Report) {
	r = f.checkBindings()
	nics := f.member().Domain.Devices.Interfaces
	if !slices.ContainsFunc(nics, func(i kubevirtv1.Interface) bool { return i.Masquerade == nil }) {
		return append(r, Warning.Because("Members use only the pod network with masquerade: all guests have the same address and share no L2 segment for VIPs.").
			WithFix("put a network with a networkAttachmentDefinition first in spec.networks"))
	}
	for _, nic := range nics {
		if a, ok := f.attachments[nic.Name]; ok {
			result := a.check(nic)
			if result.Status != Failed {
				result = cmp.Or(f.checkIsolation(a), f.checkInjector(a), result)
			}
			result.Reason = "The NetworkAttachmentDefinition of network " + nic.Name + " " + result.Reason
			r = append(r, result)
		}
	}
	return r.orPassed("Members are on the pod network without masquerade.")
}

// checkBindings returns nothing unless an interface names a binding plugin that KubeVirt does not have.
func (f *Facts) checkBindings() (r Report) {
	registered := ptr.Deref(f.cluster.kubeVirt.Spec.Configuration.NetworkConfiguration, kubevirtv1.NetworkConfiguration{}).Binding
	for _, nic := range f.member().Domain.Devices.Interfaces {
		if nic.Binding == nil {
			continue
		}
		if unread := f.reportUnread(kindKubeVirts); unread != nil {
			return unread
		}
		if _, isRegistered := registered[nic.Binding.Name]; !isRegistered {
			r = append(r, Failed.Because("KubeVirt has no binding plugin %s, which network %s uses.", nic.Binding.Name, nic.Name).
				WithFix("register the plugin in KubeVirt's configuration, or correct the binding in spec.networks"))
		}
	}
	return r
}

// globalNamespaces are exempt from the namespace isolation of OpenShift's Multus.
var globalNamespaces = []string{"default", "openshift-multus", "openshift-sriov-network-operator", "openshift-cnv"}

// checkIsolation returns the end of a sentence, or the zero Result if Multus lets the members use the definition.
func (f *Facts) checkIsolation(a attachment) Result {
	isOpenShift := func(n corev1.Node) bool { return n.Labels["node.openshift.io/os_id"] != "" }
	switch {
	case a.Key.Namespace == f.plane.Namespace || slices.Contains(globalNamespaces, a.Key.Namespace):
		return Result{}
	case slices.ContainsFunc(f.cluster.nodes, isOpenShift):
		return Failed.Because("is in another namespace, which Multus refuses on OpenShift.").WithFix("create it in this namespace, or in default")
	case f.reportUnread(kindNodes) != nil:
		return denied("is in another namespace, which Multus refuses if this is OpenShift. Nodes cannot be listed to tell.")
	default:
		return Result{}
	}
}

// checkInjector returns the end of a sentence, or the zero Result if the members' pods get the device that the definition names.
func (f *Facts) checkInjector(a attachment) Result {
	switch {
	case a.Device == "" || f.cluster.capacity.RequestsNetworkDevices(&f.cluster.kubeVirt):
		return Result{}
	case f.reportUnread(kindNodes, kindAllPods) != nil:
		return denied("names a device, which needs the %s. Pods cannot be listed to look for it.", capacity.InjectorName)
	default:
		return doubtful("names a device, which this KubeVirt leaves to the %s. None runs, so a member may get a node without "+
			"the device, and gets no SR-IOV function.", capacity.InjectorName).WithFix("install the " + capacity.InjectorName)
	}
}

// check returns the end of a sentence. The definition may be in another namespace, so its content goes in Detail.
func (a attachment) check(nic kubevirtv1.Interface) Result {
	var p plugin
	switch {
	case apierrors.IsForbidden(a.err):
		return denied("cannot be read: permission denied.")
	case a.err != nil:
		return Failed.Because("does not exist.").WithFix("create " + a.Key.String() + " (requires Multus), or correct spec.networks")
	case a.Config == "":
		return NotChecked.Because("is configured by a file on the nodes.").WithFix("put the configuration into its spec.config").unrelatedToStart()
	case json.Unmarshal([]byte(a.Config), &p) != nil:
		return Failed.Because("has an invalid CNI configuration.").WithFix("correct the JSON in its spec.config")
	case len(p.Plugins) > 0:
		p = p.Plugins[0]
	}
	return p.check(nic).withDetail(strings.TrimSpace("type " + p.Type + " " + p.Topology))
}

func (p plugin) check(nic kubevirtv1.Interface) Result {
	const fix = "use a Linux bridge, or OVN-Kubernetes with the topology localnet or layer2"
	switch {
	case p.Type == "macvlan", p.Type == "ipvlan", p.Topology == "layer3":
		return Failed.Because("has a type that gives VMs no shared L2 segment.").WithFix(fix).unrelatedToStart()
	case nic.Binding == nil && (p.Type == "sriov") != (nic.SRIOV != nil):
		return Failed.Because("does not match the binding.").WithFix("use binding sriov with CNI type sriov, and only with it")
	case !slices.Contains([]string{"bridge", "cnv-bridge", "ovn-k8s-cni-overlay", "ovs", "sriov"}, p.Type):
		return Warning.Because("has a type not known to give VMs a shared L2 segment.").WithFix(fix)
	case p.IPAM.Type != "", p.Subnets != "":
		return Warning.Because("uses IPAM: member addresses may change on restart, and VIPs may be filtered.").
			WithFix("remove ipam and subnets from it, and use the segment's DHCP or static addresses")
	case p.Topology == "localnet" && p.MTU == 0:
		return Warning.Because("sets no MTU, so members get that of the overlay, usually 1400, and lose larger UDP packets from the VLAN.").
			WithFix(`add the VLAN's MTU to its spec.config, such as "mtu": 1500`)
	default:
		return Passed.Because("provides a shared L2 segment.")
	}
}
