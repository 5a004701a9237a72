package guard

import (
	admissionv1 "k8s.io/api/admission/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// removal is a request to evict or delete a pod.
type removal struct {
	pod    client.ObjectKey
	way    quorum.Removal
	dryRun bool
}

func removalOf(request admission.Request) removal {
	r := removal{pod: client.ObjectKey{Namespace: request.Namespace, Name: request.Name}, dryRun: isDryRun(request)}
	if request.Operation != admissionv1.Delete {
		return r
	}
	r.way = quorum.Deletion
	var pod deleted
	if json.Unmarshal(request.OldObject.Raw, &pod) == nil {
		r.pod.Name = pod.Metadata.Name
	}
	return r
}

// isDryRun also checks the Eviction body, the only place that kubectl drain --dry-run=server marks.
func isDryRun(request admission.Request) bool {
	var eviction policyv1.Eviction
	_ = json.Unmarshal(request.Object.Raw, &eviction) // a malformed body counts as a real eviction
	return ptr.Deref(request.DryRun, false) || eviction.DeleteOptions != nil && len(eviction.DeleteOptions.DryRun) > 0
}
