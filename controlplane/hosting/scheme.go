package hosting

import (
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Scheme returns a scheme with the Kubernetes, KubeVirt, CDI and v1alpha1 types.
func Scheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	all := runtime.NewSchemeBuilder(clientscheme.AddToScheme, kubevirtv1.AddToScheme, cdiv1.AddToScheme, v1alpha1.AddToScheme)
	utilruntime.Must(all.AddToScheme(scheme))
	return scheme
}
