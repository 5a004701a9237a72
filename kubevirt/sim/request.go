package sim

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// request is a parsed API request, like the API server's RequestInfo.
type request struct {
	http  *http.Request
	query url.Values
	user  string

	verb           string // get, list, watch, create, update, patch, delete, deletecollection
	group, version string
	resource       string // plural
	namespace      string
	name           string
	subresource    string

	// typ is nil for reviews and KubeVirt subresources, which are not stored.
	typ *resource.Type
}

// parseRequest returns false for non-resource URLs.
func parseRequest(r *http.Request) (*request, bool) {
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	q := &request{http: r, query: r.URL.Query()}
	switch {
	case len(parts) > 2 && parts[0] == "api":
		q.version, parts = parts[1], parts[2:]
	case len(parts) > 3 && parts[0] == "apis":
		q.group, q.version, parts = parts[1], parts[2], parts[3:]
	default:
		return nil, false
	}
	if parts[0] == "namespaces" && len(parts) > 2 && (q.group != "" || resource.Lookup("", q.version, parts[2]) != nil) {
		q.namespace, parts = parts[1], parts[2:]
	}
	q.resource = parts[0]
	if len(parts) > 1 {
		q.name = parts[1]
	}
	if len(parts) > 2 {
		q.subresource = strings.Join(parts[2:], "/")
	}
	if q.group == "" && q.resource == "namespaces" {
		q.namespace = ""
	}
	q.typ = resource.Lookup(q.group, q.version, q.resource)
	q.verb = requestVerb(q)
	return q, true
}

func requestVerb(q *request) string {
	switch q.http.Method {
	case http.MethodGet, http.MethodHead:
		switch {
		case q.query.Get("watch") == "true" || q.query.Get("watch") == "1":
			return "watch"
		case q.name == "":
			return "list"
		}
		return "get"
	case http.MethodPost:
		return "create"
	case http.MethodPut:
		return "update"
	case http.MethodPatch:
		return "patch"
	case http.MethodDelete:
		if q.name == "" {
			return "deletecollection"
		}
		return "delete"
	}
	return strings.ToLower(q.http.Method)
}

func (q *request) key() store.Key { return store.Key{Namespace: q.namespace, Name: q.name} }

// target returns "resource" or "resource/subresource", as used in RBAC and fault rules.
func (q *request) target() string {
	if q.subresource == "" {
		return q.resource
	}
	return q.resource + "/" + q.subresource
}

func checkOptions(q *request) error {
	kinds := map[string]string{"create": "CreateOptions", "update": "UpdateOptions", "patch": "PatchOptions", "delete": "DeleteOptions"}
	kind, ok := kinds[q.verb]
	if !ok {
		return nil
	}
	var errs field.ErrorList
	if d := q.query["dryRun"]; len(d) > 0 && !slices.Equal(d, []string{metav1.DryRunAll}) {
		errs = append(errs, field.NotSupported(field.NewPath("dryRun"), d, []string{metav1.DryRunAll}))
	}
	validations := []string{"", metav1.FieldValidationIgnore, metav1.FieldValidationStrict, metav1.FieldValidationWarn}
	if v := q.query.Get("fieldValidation"); !slices.Contains(validations, v) {
		errs = append(errs, field.NotSupported(field.NewPath("fieldValidation"), v, validations))
	}
	if len(errs) == 0 {
		return nil
	}
	return apierrors.NewInvalid(schema.GroupKind{Group: "meta.k8s.io", Kind: kind}, "", errs)
}

func (q *request) dryRun() bool { return len(q.query["dryRun"]) > 0 }
