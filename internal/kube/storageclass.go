package kube

import (
	"cmp"
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/utils/ptr"
)

// FindStorageClass returns the class of that name, or the default one for "". It returns nil if there is none.
func FindStorageClass(classes []storagev1.StorageClass, name string) *storagev1.StorageClass {
	if name == "" {
		name = ptr.Deref(DefaultStorageClass(classes), "")
	}
	if i := slices.IndexFunc(classes, func(c storagev1.StorageClass) bool { return c.Name == name }); i >= 0 {
		return &classes[i]
	}
	return nil
}

// DefaultStorageClass returns the name of the class that CDI chooses, or nil. Of several defaults, as on k3s with a second
// provisioner, that is the newest.
func DefaultStorageClass(classes []storagev1.StorageClass) *string {
	classes = slices.SortedFunc(slices.Values(classes), func(a, b storagev1.StorageClass) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	for _, annotation := range []string{"storageclass.kubevirt.io/is-default-virt-class", "storageclass.kubernetes.io/is-default-class"} {
		if i := slices.IndexFunc(classes, func(c storagev1.StorageClass) bool { return c.Annotations[annotation] == "true" }); i >= 0 {
			return &classes[i].Name
		}
	}
	return nil
}
