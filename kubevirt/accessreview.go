package kubevirt

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Identities authenticates Kubernetes tokens with TokenReview, and authorizes access to the VMs of a [Backend] with
// SubjectAccessReview. It implements [auth.Identities].
type Identities struct {
	client      kubernetes.Interface
	audiences   []string
	now         func() time.Time
	store       *store.Store
	permissions *kubeapi.Permissions
	decisions   *lru.Cache[accessRequest, accessDecision]
	grants      *lru.Cache[string, cachedGrants] // everything that is visible, by Identity.Key
	flights     singleflight.Group
	reviewSlots chan struct{} // a semaphore
}

var _ auth.Identities = (*Identities)(nil)

const (
	decisionTTL                         = 20 * time.Second
	maxCachedDecisions, maxCachedGrants = 16384, 4096
	reviewTimeout, maxConcurrentReviews = 5 * time.Second, 16
	// maxReviewsPerListing bounds the cost of a listing. VMs beyond it are not listed, but can be read.
	maxReviewsPerListing = 200
)

// accessRequest is the subject and attributes of a SubjectAccessReview.
type accessRequest struct {
	identity                                            string // Identity.Key
	verb, group, resource, subresource, namespace, name string
}

type accessDecision struct {
	allowed bool
	expires time.Time
}

type cachedGrants struct {
	grants  auth.Grants
	expires time.Time
}

// NewIdentities accepts tokens for one of the audiences, or for the API server if there are none. A nil clock means
// time.Now.
func NewIdentities(client kubernetes.Interface, audiences []string, now func() time.Time) *Identities {
	if now == nil {
		now = time.Now
	}
	decisions, err := lru.New[accessRequest, accessDecision](maxCachedDecisions)
	if err != nil {
		panic(err) // only for a size below one
	}
	grants, err := lru.New[string, cachedGrants](maxCachedGrants)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &Identities{
		client: client, audiences: audiences, now: now, decisions: decisions, grants: grants, reviewSlots: make(chan struct{}, maxConcurrentReviews),
	}
}

// Review implements [auth.Identities].
func (i *Identities) Review(ctx context.Context, token string) (*auth.Identity, error) {
	review, err := i.client.AuthenticationV1().TokenReviews().Create(ctx, &authenticationv1.TokenReview{
		Spec: authenticationv1.TokenReviewSpec{Token: token, Audiences: i.audiences},
	}, metav1.CreateOptions{})
	if err != nil {
		return nil, i.reviewError("create tokenreviews", err)
	}
	status := &review.Status
	// A server that does not support audiences returns none of the requested ones.
	audienceOK := len(i.audiences) == 0 || slices.ContainsFunc(status.Audiences, func(a string) bool { return slices.Contains(i.audiences, a) })
	if !status.Authenticated || status.User.Username == "" || !audienceOK {
		return nil, auth.ErrUnauthenticated
	}
	identity := &auth.Identity{User: auth.UserName(status.User.Username), UID: status.User.UID, Groups: status.User.Groups, Extra: map[string][]string{}}
	for name, values := range status.User.Extra {
		identity.Extra[name] = values
	}
	text, err := json.Marshal(identity)
	if err != nil {
		return nil, fmt.Errorf("failed to encode user info: %w", err)
	}
	sum := sha256.Sum256(text)
	identity.Key = string(sum[:])
	return identity, nil
}

// reviewError does not reveal to the client whether the review failed or was denied.
func (i *Identities) reviewError(permission kubeapi.Permission, err error) error {
	if kubeapi.IsRBACDenied(err) {
		i.permissions.RecordDenied(permission, "")
	}
	return kubeapi.Unavailable("The Kubernetes API server could not verify the client's identity or permissions.", err)
}

// authorize returns a cached or new decision. Concurrent equal requests share one review.
func (i *Identities) authorize(ctx context.Context, identity *auth.Identity, request accessRequest) (accessDecision, error) {
	request.identity = identity.Key
	if cached, ok := i.cachedDecision(request); ok {
		return cached, nil
	}
	shared := i.flights.DoChan(fmt.Sprintf("%q", request), func() (any, error) { return i.reviewAccess(ctx, identity, request) })
	select {
	case <-ctx.Done():
		return accessDecision{}, fmt.Errorf("failed to review access: %w", ctx.Err())
	case result := <-shared:
		decision, _ := result.Val.(accessDecision)
		return decision, result.Err
	}
}

func (i *Identities) cachedDecision(request accessRequest) (accessDecision, bool) {
	cached, ok := i.decisions.Get(request)
	return cached, ok && i.now().Before(cached.expires)
}

// reviewAccess outlives the request that started it, since others may be waiting for the result.
func (i *Identities) reviewAccess(ctx context.Context, identity *auth.Identity, request accessRequest) (accessDecision, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), reviewTimeout)
	defer cancel()
	select {
	case i.reviewSlots <- struct{}{}:
		defer func() { <-i.reviewSlots }()
	case <-ctx.Done():
		return accessDecision{}, fmt.Errorf("failed to review access: %w", ctx.Err())
	}
	if cached, ok := i.cachedDecision(request); ok { // cached while this call waited
		return cached, nil
	}
	started := i.now()
	extra := make(map[string]authorizationv1.ExtraValue, len(identity.Extra))
	for name, values := range identity.Extra {
		extra[name] = values
	}
	review, err := i.client.AuthorizationV1().SubjectAccessReviews().Create(ctx, &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{
			User: string(identity.User), UID: identity.UID, Groups: identity.Groups, Extra: extra,
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Verb: request.verb, Group: request.group, Version: "v1", Resource: request.resource,
				Subresource: request.subresource, Namespace: request.namespace, Name: request.name,
			},
		},
	}, metav1.CreateOptions{})
	if err != nil {
		return accessDecision{}, i.reviewError("create subjectaccessreviews", err)
	}
	decision := accessDecision{review.Status.Allowed && !review.Status.Denied, started.Add(decisionTTL)}
	i.decisions.Add(request, decision)
	return decision, nil
}

// listVMs is cluster-wide for an empty namespace.
func listVMs(namespace string) accessRequest {
	return accessRequest{verb: "list", group: "kubevirt.io", resource: "virtualmachines", namespace: namespace}
}

func getVM(m auth.MachineRef) accessRequest {
	return accessRequest{verb: "get", group: "kubevirt.io", resource: "virtualmachines", namespace: m.Namespace, name: m.Name}
}

// Sees implements [auth.Identities]. A user sees the exposed VMs that RBAC allows them to list or get.
func (i *Identities) Sees(ctx context.Context, identity *auth.Identity, machine string) (auth.Grants, error) {
	check := &visibilityCheck{Identities: i, identity: identity, reviewsLeft: maxReviewsPerListing, expires: i.now().Add(decisionTTL)}
	if machine != "" {
		check.checkMachines(ctx, i.store.Candidates(machine))
		return auth.NewNamespaceGrants(check.namespaces, check.machines...), check.err
	}
	if cached, ok := i.grants.Get(identity.Key); ok && i.now().Before(cached.expires) {
		return cached.grants, nil
	}
	check.checkAll(ctx)
	if check.err != nil {
		return auth.Grants{}, check.err
	}
	grants := auth.NewNamespaceGrants(check.namespaces, check.machines...)
	i.grants.Add(identity.Key, cachedGrants{grants, check.expires})
	return grants, nil
}

// visibilityCheck collects the namespaces and VMs that an identity may see.
type visibilityCheck struct {
	*Identities
	identity    *auth.Identity
	reviewsLeft int
	expires     time.Time
	namespaces  []string
	machines    []auth.MachineRef
	err         error
}

// isAllowed returns false after an error or when no reviews are left.
func (l *visibilityCheck) isAllowed(ctx context.Context, request accessRequest) bool {
	if l.err != nil || l.reviewsLeft == 0 {
		return false
	}
	l.reviewsLeft--
	decision, err := l.Identities.authorize(ctx, l.identity, request)
	if err != nil {
		l.err = err
		return false
	}
	if decision.expires.Before(l.expires) {
		l.expires = decision.expires
	}
	return decision.allowed
}

func (l *visibilityCheck) checkMachines(ctx context.Context, machines []auth.MachineRef) {
	for _, m := range machines {
		if l.isAllowed(ctx, listVMs(m.Namespace)) {
			l.namespaces = append(l.namespaces, m.Namespace)
		} else if l.isAllowed(ctx, getVM(m)) {
			l.machines = append(l.machines, m)
		}
	}
}

// checkAll checks namespaces before individual VMs, because that is enough for most users.
func (l *visibilityCheck) checkAll(ctx context.Context) {
	exposed := l.store.ExposedByNamespace()
	all := l.isAllowed(ctx, listVMs(""))
	var others []string
	for _, namespace := range slices.Sorted(maps.Keys(exposed)) {
		if all || l.isAllowed(ctx, listVMs(namespace)) {
			l.namespaces = append(l.namespaces, namespace)
		} else {
			others = append(others, namespace)
		}
	}
	for _, namespace := range others {
		for _, k := range exposed[namespace] {
			if m := l.store.Get(k); m.HasVM() && l.isAllowed(ctx, getVM(m.Ref())) {
				l.machines = append(l.machines, m.Ref())
			}
		}
	}
}

// resetAccess holds the permissions that a user needs for each reset type, however the service performs it.
var resetAccess = map[redfish.ResetType][]accessRequest{
	redfish.ResetOn:               {vmSubresource("start")},
	redfish.ResetForceOn:          {vmSubresource("start")},
	redfish.ResetForceOff:         {vmSubresource("stop")},
	redfish.ResetGracefulShutdown: {vmSubresource("stop")},
	redfish.ResetGracefulRestart:  {vmSubresource("restart")},
	redfish.ResetForceRestart:     {vmSubresource("restart")},
	redfish.ResetPowerCycle:       {vmSubresource("restart")},
	redfish.ResetPushPowerButton:  {vmSubresource("start"), vmSubresource("stop")},
	redfish.ResetPause:            {vmiSubresource("pause")},
	redfish.ResetResume:           {vmiSubresource("unpause")},
}

func vmSubresource(subresource string) accessRequest {
	return accessRequest{verb: "update", group: "subresources.kubevirt.io", resource: "virtualmachines", subresource: subresource}
}

func vmiSubresource(subresource string) accessRequest {
	return accessRequest{verb: "update", group: "subresources.kubevirt.io", resource: "virtualmachineinstances", subresource: subresource}
}

// updateVM is needed to change boot settings, firmware and virtual media.
var updateVM = accessRequest{verb: "update", group: "kubevirt.io", resource: "virtualmachines"}

// authorize returns redfish.ErrDenied if RBAC denies a Kubernetes user the change. Other clients are authorized by
// role.
func (s *system) authorize(ctx context.Context, needed ...accessRequest) error {
	if s.identity == nil {
		return nil
	}
	if len(needed) == 0 || s.backend.Identities == nil {
		return redfish.ErrDenied
	}
	for _, request := range needed {
		request.namespace, request.name = s.Namespace, s.Name
		decision, err := s.backend.Identities.authorize(ctx, s.identity, request)
		if err != nil {
			return err
		}
		if !decision.allowed {
			return redfish.ErrDenied
		}
	}
	return nil
}
