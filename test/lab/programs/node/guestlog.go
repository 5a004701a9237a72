package node

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

// appendGuestLog writes events to the guest log ConfigMap. It drops them if the namespace is terminating.
func (f *Fleet) appendGuestLog(ctx context.Context, vmi *v1.VirtualMachineInstance, events []guest.Event) error {
	name, api := guest.Log(vmi.Name), f.kube.CoreV1().ConfigMaps(vmi.Namespace)
	raced := func(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }
	err := retry.OnError(retry.DefaultBackoff, raced, func() error {
		cm, err := api.Get(ctx, name, metav1.GetOptions{})
		missing := apierrors.IsNotFound(err)
		if err != nil && !missing {
			return err
		}
		if missing {
			cm = &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}}
		}
		text := cm.Data[guest.LogField]
		for _, e := range events {
			text = guest.AppendLog(text, e.At, string(vmi.UID), e.Text)
		}
		if cm.Data = map[string]string{guest.LogField: text}; missing {
			_, err = api.Create(ctx, cm, metav1.CreateOptions{})
			return err
		}
		_, err = api.Update(ctx, cm, metav1.UpdateOptions{})
		return err
	})
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) || apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
