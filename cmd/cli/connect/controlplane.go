package connect

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/target"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// controlPlane is a control plane in the hosting cluster. It needs permissions in its namespace only.
type controlPlane struct {
	client client.Client
	key    client.ObjectKey
	// vcp is nil if the control plane is unmanaged.
	vcp *v1alpha1.VirtualizedControlPlane
	// group is the state before any change. It knows only the VMs and the spec.
	group *quorum.Group
	// stabilization is as of the last read of the VMs.
	stabilization time.Duration
	// secret has no resourceVersion until it exists.
	secret *corev1.Secret
	// undo reverts the writes so far, in the order they were made.
	undo []func(context.Context) error
}

func readControlPlane(ctx context.Context, c client.Client, key client.ObjectKey) (*controlPlane, error) {
	p := &controlPlane{client: c, key: key, vcp: &v1alpha1.VirtualizedControlPlane{}}
	if err := c.Get(ctx, key, p.vcp); apierrors.IsNotFound(err) {
		p.vcp = nil
	} else if err != nil {
		return nil, fmt.Errorf("failed to read control plane %s: %w", key, err)
	}
	var err error
	if p.group, err = p.readGroup(ctx); err != nil {
		return nil, err
	}
	return p, p.readSecret(ctx)
}

// readGroup fails unless a member has a VM.
func (p *controlPlane) readGroup(ctx context.Context) (*quorum.Group, error) {
	var vms kubevirtv1.VirtualMachineList
	if err := p.client.List(ctx, &vms, client.InNamespace(p.key.Namespace), client.MatchingLabels{markers.Cluster: p.key.Name}); err != nil {
		return nil, fmt.Errorf("failed to list the VMs of %s: %w", p.key, err)
	}
	objects := &quorum.Objects{Namespace: p.key.Namespace, Name: p.key.Name, Plane: p.vcp, VMs: vms.Items}
	p.stabilization = objects.Stabilization()
	group := quorum.Observe(objects, time.Now())
	if group.First(func(m *quorum.Member) bool { return m.VM != nil }) == nil {
		return nil, fmt.Errorf("namespace %s has no VMs of a control plane named %s", p.key.Namespace, p.key.Name)
	}
	return group, nil
}

// readSecret fails if the Secret exists and connect did not create it for this control plane.
func (p *controlPlane) readSecret(ctx context.Context) error {
	name := strings.ToLower(strings.ReplaceAll(p.key.Name, "_", "-")) + "-target" // an unmanaged name is any label value
	if p.group.Target != nil {
		name = p.group.Target.SecretName
	}
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return fmt.Errorf("%.300q cannot be the name of the target kubeconfig Secret", name)
	}
	ours := labels.Merge(vmpolicy.Labels(p.key.Name), labels.Set{markers.Component: "target-kubeconfig"})
	var existing corev1.Secret
	switch err := p.client.Get(ctx, client.ObjectKey{Namespace: p.key.Namespace, Name: name}, &existing); {
	case apierrors.IsNotFound(err):
		p.secret = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: p.key.Namespace, Name: name, Labels: ours}}
	case err != nil:
		return fmt.Errorf("failed to read Secret %s: %w", name, err)
	case !ours.AsSelector().Matches(labels.Set(existing.Labels)):
		return fmt.Errorf("the Secret %s exists and was not created by connect for %s; delete it, or configure another name", name, p.key)
	default:
		p.secret = &existing
	}
	return nil
}

// storeKubeconfig gives the Secret no owner: like the disks, it must outlive a deleted and recreated control plane.
func (p *controlPlane) storeKubeconfig(ctx context.Context, kubeconfig []byte) (err error) {
	switch previous := p.secret.Data[target.KubeconfigKey]; {
	case p.secret.ResourceVersion == "":
		p.secret.Data = map[string][]byte{target.KubeconfigKey: kubeconfig}
		err = p.client.Create(ctx, p.secret)
		p.undo = append(p.undo, func(ctx context.Context) error { return hosting.Delete(ctx, p.client, p.secret) })
	case !bytes.Equal(previous, kubeconfig):
		err = p.updateSecret(ctx, kubeconfig)
		p.undo = append(p.undo, func(ctx context.Context) error { return p.updateSecret(ctx, previous) })
	}
	if err != nil {
		return fmt.Errorf("failed to write Secret %s: %w", p.secret.Name, err)
	}
	return nil
}

func (p *controlPlane) updateSecret(ctx context.Context, kubeconfig []byte) error {
	if p.secret.Data == nil {
		p.secret.Data = map[string][]byte{}
	}
	p.secret.Data[target.KubeconfigKey] = kubeconfig
	return p.client.Update(ctx, p.secret)
}

// enableChecks points the control plane at the Secret, unless it already is.
func (p *controlPlane) enableChecks(ctx context.Context) error {
	if p.group.Target != nil {
		return nil
	}
	p.undo = append(p.undo, func(ctx context.Context) error { return p.setSecretName(ctx, "") })
	if err := p.setSecretName(ctx, p.secret.Name); err != nil {
		return fmt.Errorf("failed to enable target health checks: %w", err)
	}
	return nil
}

// setSecretName disables the checks if name is empty.
func (p *controlPlane) setSecretName(ctx context.Context, name string) error {
	if p.vcp == nil {
		group, err := p.readGroup(ctx)
		for i := 0; err == nil && i < len(group.Members); i++ {
			err = hosting.Annotate(ctx, p.client, group.Members[i].VM, map[string]string{markers.TargetSecret: name})
		}
		return err
	}
	value := "null"
	if name != "" {
		value = fmt.Sprintf(`{"secretName": %q}`, name)
	}
	patch := fmt.Appendf(nil, `{"metadata": {"uid": %q}, "spec": {"health": {"target": %s}}}`, p.vcp.UID, value)
	return p.client.Patch(ctx, p.vcp, client.RawPatch(types.MergePatchType, patch))
}

// restore reverts the writes and says how that went.
func (p *controlPlane) restore(ctx context.Context) string {
	if len(p.undo) == 0 {
		return "drains wait until it can query the target cluster"
	}
	for _, undo := range slices.Backward(p.undo) {
		if err := undo(ctx); err != nil {
			return "drains wait, because the previous settings could not be restored (" + err.Error() + ")"
		}
	}
	return "the previous settings were restored"
}
