package media

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

func (r *Reconciler) getCABundle(ctx context.Context, namespace, name string) (*corev1.ConfigMap, error) {
	bundle, err := r.Kube.CoreV1().ConfigMaps(namespace).Get(ctx, name, metav1.GetOptions{})
	r.Permissions.Observe(kubeapi.GetConfigMaps, namespace, err)
	return bundle, err
}

// trustedRoots returns the certificates that the importer trusts besides the system's.
func (r *Reconciler) trustedRoots(ctx context.Context, namespace string, s *Settings) (pem []byte, err error) {
	if s.CertConfigMap == "" {
		return nil, nil
	}
	bundle, err := r.getCABundle(ctx, namespace, s.CertConfigMap)
	if err != nil {
		return nil, err
	}
	for _, text := range bundle.Data {
		pem = append(append(pem, text...), '\n')
	}
	for _, data := range bundle.BinaryData {
		pem = append(append(pem, data...), '\n')
	}
	return pem, nil
}

// checkCABundle keeps CDI's importer from waiting for a ConfigMap that does not exist. An HTTP source does without it.
func (r *Reconciler) checkCABundle(ctx context.Context, namespace string, source *cdiv1beta1.DataVolumeSourceHTTP) error {
	if source.CertConfigMap == "" {
		return nil
	}
	if _, err := r.getCABundle(ctx, namespace, source.CertConfigMap); !apierrors.IsNotFound(err) {
		return nil
	}
	if model.IsHTTPS(source.URL) {
		return setupError("ConfigMap " + source.CertConfigMap + " (datavolume.cert_config_map) does not exist in namespace " + namespace + ".")
	}
	source.CertConfigMap = ""
	return nil
}
