package sim

import (
	"crypto/subtle"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// DefaultUser has all permissions.
const DefaultUser = "admin"

// User is a user of the simulated API server.
type User struct {
	Name  string
	Token string
	// UID and Groups are returned by TokenReviews.
	UID    string
	Groups []string
	// Audiences are the token's audiences. The default is the API server's.
	Audiences []string
	// Permissions are the user's RBAC permissions. Nil allows everything.
	Permissions []Permission
}

// Permission is an RBAC rule. "*" matches everything.
type Permission struct {
	Groups    []string
	Resources []string // with the subresource after a slash
	Verbs     []string
	// Namespaces limits the rule. Empty matches all namespaces and cluster-scoped objects.
	Namespaces []string
	// Names limits the rule to the named objects. Empty matches all.
	Names []string
}

const apiAudience = "https://kubernetes.default.svc"

// users is the user list, which can be replaced at runtime.
type users struct {
	current atomic.Pointer[[]User]
}

func newUsers(all ...User) *users {
	u := &users{}
	u.current.Store(&all)
	return u
}

func (u *users) all() []User { return *u.current.Load() }

func (u *users) authenticate(r *http.Request) (string, error) {
	if user, ok := u.byToken(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")); ok {
		return user.Name, nil
	}
	return "", apierrors.NewUnauthorized("Unauthorized")
}

func (u *users) byToken(token string) (User, bool) {
	for _, user := range u.all() {
		if token != "" && subtle.ConstantTimeCompare([]byte(token), []byte(user.Token)) == 1 {
			return user, true
		}
	}
	return User{}, false
}

type attributes struct {
	user, verb, group, resource, namespace, name string
}

func (u *users) isAllowed(a attributes) bool {
	for _, user := range u.all() {
		if user.Name == a.user {
			return user.Permissions == nil || slices.ContainsFunc(user.Permissions, func(r Permission) bool { return r.allows(a) })
		}
	}
	return false
}

func (r Permission) allows(a attributes) bool {
	has := func(list []string, v string) bool { return slices.Contains(list, "*") || slices.Contains(list, v) }
	return has(r.Groups, a.group) && has(r.Resources, a.resource) && has(r.Verbs, a.verb) &&
		(len(r.Namespaces) == 0 || has(r.Namespaces, a.namespace)) && (len(r.Names) == 0 || has(r.Names, a.name))
}

// authorize checks RBAC for a request. As on a real cluster, any authenticated user may read the KubeVirt version.
func (u *users) authorize(q *request) error {
	if reviews[q.resource] != nil && strings.HasPrefix(q.resource, "self") {
		return nil
	}
	outer := *q
	outer.subresource, _, _ = strings.Cut(q.subresource, "/") // only virt-api checks the rest, see serveConsole
	if q.isVersion() || u.isAllowed(outer.attributes()) {
		return nil
	}
	return forbidden(&outer)
}

func (q *request) attributes() attributes {
	return attributes{q.user, q.verb, q.group, q.target(), q.namespace, q.name}
}

// forbidden returns the API server's error for an RBAC denial.
func forbidden(q *request) error {
	scope := "at the cluster scope"
	if q.namespace != "" {
		scope = fmt.Sprintf("in the namespace %q", q.namespace)
	}
	gr := schema.GroupResource{Group: q.group, Resource: q.resource}
	subject := gr.String()
	if q.name != "" {
		subject += fmt.Sprintf(" %q", q.name)
	}
	return &apierrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden,
		Details: &metav1.StatusDetails{Group: q.group, Kind: q.resource, Name: q.name},
		Message: fmt.Sprintf("%s is forbidden: User %q cannot %s resource %q in API group %q %s", subject, q.user, q.verb, q.target(), q.group, scope),
	}}
}
