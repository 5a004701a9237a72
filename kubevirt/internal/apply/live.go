package apply

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ReadLive reads m's VM and VMI from the API server, with two requests, and caches them. The result reflects every write
// that any replica has acknowledged. It returns ErrNotFound if the VM has been deleted.
func (c *Client) ReadLive(ctx context.Context, m *model.Machine) (*model.Machine, error) {
	live, err := c.readSelected(ctx, m.Namespace, byName(m.Name))
	switch {
	case err != nil:
		return nil, err
	case len(live.vms) == 0:
		return nil, redfish.ErrNotFound
	case live.vms[0].UID != m.VM.UID:
		return nil, kubeapi.Unavailable("The VM has been recreated. Retry the request.", nil)
	}
	current := c.Store.SetLive(live.vms[0].VM, live.vmis[m.Name], live.version)
	if !current.IsVM(m.VM.UID) {
		return nil, redfish.ErrNotFound
	}
	return current, nil
}

// Member is a VM of a control plane.
type Member struct {
	*model.Machine
	// Claim is the value of [markers.ResetClaim] at ClaimVersion, the VM's resourceVersion when it was read.
	Claim        string
	ClaimVersion uint64
}

// ReadMembers is ReadLive for all VMs of a control plane, in the order of their names. It makes two requests, and two
// more for each VM that has no VMI with the control plane's label.
func (c *Client) ReadMembers(ctx context.Context, namespace, cluster string) ([]Member, error) {
	live, err := c.readSelected(ctx, namespace, byControlPlane(cluster))
	if err != nil {
		return nil, err
	}
	members := make([]Member, 0, len(live.vms))
	for _, vm := range live.vms {
		m := &model.Machine{Key: vm.Key, VM: vm.VM, VMI: live.vmis[vm.Name]}
		switch {
		case !c.Store.Get(vm.Key).IsVM(vm.UID): // too new for the cache
		case m.VMI != nil:
			m = c.Store.SetLive(m.VM, m.VMI, live.version)
		default:
			if m, err = c.ReadLive(ctx, m); err != nil {
				return nil, kubeapi.Unavailable(kubeapi.ReadFailedReason, err)
			}
		}
		members = append(members, Member{m, vm.claim, vm.ResourceVersion})
	}
	members = slices.DeleteFunc(members, func(m Member) bool { return !m.HasVM() })
	slices.SortFunc(members, func(a, b Member) int { return a.Compare(b.Key) })
	return members, nil
}

// ReadVolume reads a virtual media volume from the API server: a DataVolume, or the PVC of the built-in importer. It
// returns nil if there is neither.
func (c *Client) ReadVolume(ctx context.Context, k model.Key) (*model.Volume, error) {
	var dataVolumes struct{ Items []model.WireDataVolume }
	var pvcs struct{ Items []model.WirePVC }
	if err := c.list(ctx, kubeapi.DataVolumePath(k.Namespace), byName(k.Name), &dataVolumes); err != nil {
		return nil, err
	}
	if len(dataVolumes.Items) > 0 {
		return dataVolumes.Items[0].Convert()
	}
	if c.Permissions.IsDenied(kubeapi.WatchPVCs, k.Namespace) {
		return nil, nil
	}
	if err := c.list(ctx, kubeapi.PVCPath(k.Namespace), byName(k.Name), &pvcs); err != nil || len(pvcs.Items) == 0 {
		return nil, err
	}
	pvc, err := pvcs.Items[0].Convert()
	if err != nil {
		return nil, err
	}
	return pvc.MediaVolume, nil
}

// selector is a query parameter of a list.
type selector struct{ parameter, value string }

func byName(name string) selector { return selector{"fieldSelector", "metadata.name=" + name} }

func byControlPlane(name string) selector {
	return selector{"labelSelector", markers.Cluster + "=" + name}
}

// list makes a consistent read. The service has no permission to get single objects.
func (c *Client) list(ctx context.Context, path string, by selector, into any) error {
	if err := kubeapi.Send(ctx, c.Raw.Get().AbsPath(path).Param(by.parameter, by.value), nil, into); err != nil {
		return kubeapi.Unavailable(kubeapi.ReadFailedReason, err)
	}
	return nil
}

// selection is the result of a live read.
type selection struct {
	vms  []liveVM
	vmis map[string]*model.VMI // by name
	// version is the resourceVersion of the list of VMIs.
	version uint64
}

// readSelected reads the VMs before their VMIs. KubeVirt removes a start request from a VM only after it has created the
// VMI, so one of the two lists shows the start.
func (c *Client) readSelected(ctx context.Context, namespace string, by selector) (*selection, error) {
	var vms struct{ Items []liveVM }
	var vmis struct {
		Metadata metav1.ListMeta
		Items    []model.WireVMI
	}
	if err := c.list(ctx, kubeapi.VMPath(namespace), by, &vms); err != nil {
		return nil, err
	}
	if err := c.list(ctx, kubeapi.VMIPath(namespace), by, &vmis); err != nil {
		return nil, err
	}
	live := &selection{vms: vms.Items, vmis: map[string]*model.VMI{}}
	live.version, _ = strconv.ParseUint(vmis.Metadata.ResourceVersion, 10, 64) // always a number
	for i := range vmis.Items {
		vmi, err := vmis.Items[i].Convert()
		if err != nil {
			return nil, kubeapi.Unavailable(kubeapi.ReadFailedReason, err)
		}
		live.vmis[vmi.Name] = vmi
	}
	return live, nil
}

// liveVM is a VM with its reset claim, which is never cached.
type liveVM struct {
	*model.VM
	claim string
}

func (v *liveVM) UnmarshalJSON(data []byte) (err error) {
	var wire model.WireVM
	if err := json.Unmarshal(data, &wire); err != nil {
		return err
	}
	if v.VM, err = wire.Convert(); err != nil || v.Labels[markers.Cluster] == "" {
		return err
	}
	var object metav1.PartialObjectMetadata
	err = json.Unmarshal(data, &object)
	v.claim = object.Annotations[markers.ResetClaim]
	return err
}
