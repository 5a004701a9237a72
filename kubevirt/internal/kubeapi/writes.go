package kubeapi

import (
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// NoteWrites reports each request that may change the cluster with [audit.NoteWrite]. It wraps the transport, so that no
// code path can write unnoticed.
func NoteWrites(next http.RoundTripper) http.RoundTripper { return writeNoter{next} }

type writeNoter struct{ next http.RoundTripper }

func (n writeNoter) RoundTrip(r *http.Request) (*http.Response, error) {
	if mayWrite(r) {
		audit.NoteWrite(r.Context())
	}
	return n.next.RoundTrip(r)
}

func (n writeNoter) WrappedRoundTripper() http.RoundTripper { return n.next }

func mayWrite(r *http.Request) bool {
	isAccessReview := strings.HasSuffix(r.URL.Path, "/apis/authorization.k8s.io/v1/subjectaccessreviews")
	return r.Method != http.MethodGet && !isAccessReview && !r.URL.Query().Has("dryRun")
}
