package administrator

import (
	"net/http"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	usualSize = "10Gi"
	// mistypedSize exceeds storageQuota, which everything else stays far below.
	mistypedSize = "900Ti"
	storageQuota = "100Ti"
)

// serveImages serves two systems that differ in their digests, and answers 404 for a third.
func (a *administrator) serveImages() {
	a.images = map[string]string{
		"first":   harness.Serve(a, harness.GuestImage("os")).URL,
		"second":  harness.Serve(a, harness.GuestImage("os").Padded(1)).URL,
		"missing": harness.Serve(a, http.NotFoundHandler()).URL,
	}
}

func (a *administrator) limitStorage() {
	for _, namespace := range a.namespaces {
		quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "storage"}}
		quota.Spec.Hard = corev1.ResourceList{corev1.ResourceRequestsStorage: resource.MustParse(storageQuota)}
		_, err := a.kube.CoreV1().ResourceQuotas(namespace).Create(a.ctx(), quota, metav1.CreateOptions{})
		require.NoError(a, err)
	}
}

func (a *administrator) setSource(args []string) {
	a.specs[args[0]].image = args[1]
	a.applyVCP(args)
}

func (a *administrator) setSize(args []string) {
	a.specs[args[0]].size = args[1]
	a.applyVCP(args)
}

// correctDisks takes back the source and the size that cannot work.
func (a *administrator) correctDisks(args []string) {
	s := a.specs[args[0]]
	if s == nil || s.image != "missing" && s.size != mistypedSize {
		return
	}
	if s.image == "missing" {
		s.image = "second"
	}
	s.size = usualSize
	a.applyVCP(args)
}
