package disks

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// DescribeStateClasses names the members whose EFI and TPM state is on another storage class than the user may expect, or
// returns "". No field of a VM selects that class. KubeVirt creates the claim on its vmStateStorageClass, or else on the
// default class (getStorageClass in pkg/storage/backend-storage, 1.9).
func (s Provisioner) DescribeStateClasses(ctx context.Context) (string, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	if err := s.Client.List(ctx, &kubeVirts, client.UnsafeDisableDeepCopy); err != nil {
		return "", fmt.Errorf("failed to read KubeVirt's configuration: %w", err)
	}
	var configured string
	if len(kubeVirts.Items) > 0 {
		configured = kubeVirts.Items[0].Spec.Configuration.VMStateStorageClass
	}
	// An administrator who has chosen a class for the state means it to differ from that of the disks.
	expected := cmp.Or(configured, s.Plane.Spec.RootDisk.StorageClassName)
	if expected == "" {
		return "", nil
	}
	var members text.Groups
	for name := range s.Desired {
		claims, err := s.listState(ctx, s.Client, name)
		if err != nil {
			return "", err
		}
		for i := range claims {
			if class := ptr.Deref(claims[i].Spec.StorageClassName, expected); claims[i].DeletionTimestamp == nil && class != expected {
				members.Add(name, class)
			}
		}
	}
	cause := "because it follows KubeVirt's vmStateStorageClass or the default class, and not rootDisk.storageClassName"
	if configured != "" {
		cause = "and KubeVirt's vmStateStorageClass applies only to new state, as after a replacement"
	}
	var all []string
	for _, class := range slices.Sorted(slices.Values(members.Keys())) {
		names := strings.Join(slices.Sorted(slices.Values(members.Names(class))), ", ")
		all = append(all, names+": the EFI and TPM state is on the storage class "+class+", "+cause)
	}
	return strings.Join(all, "; "), nil
}
