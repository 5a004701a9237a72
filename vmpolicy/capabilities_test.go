package vmpolicy_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestTheNewestDefaultClassWins(t *testing.T) {
	class := func(name string, created int64) storagev1.StorageClass {
		return storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{
			Name: name, CreationTimestamp: metav1.Unix(created, 0), Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"},
		}}
	}
	require.Equal(t, "longhorn", vmpolicy.StorageClass([]storagev1.StorageClass{class("local-path", 1), class("nfs", 2), class("longhorn", 2)}, "").Name)
}
