package kubevirt

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// reviewServer responds to TokenReviews and SubjectAccessReviews.
type reviewServer struct {
	token         authenticationv1.TokenReviewStatus
	access        func(*authorizationv1.ResourceAttributes) authorizationv1.SubjectAccessReviewStatus
	accessReviews atomic.Int64
}

func (reviews *reviewServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusCreated)
	if strings.HasSuffix(r.URL.Path, "tokenreviews") {
		_ = json.NewEncoder(w).Encode(authenticationv1.TokenReview{Status: reviews.token})
		return
	}
	reviews.accessReviews.Add(1)
	var review authorizationv1.SubjectAccessReview
	if json.NewDecoder(r.Body).Decode(&review) == nil {
		review.Status = reviews.access(review.Spec.ResourceAttributes)
	}
	_ = json.NewEncoder(w).Encode(review)
}

func newTestIdentities(t *testing.T, reviews *reviewServer, s *store.Store, audiences ...string) *Identities {
	t.Helper()
	server := httptest.NewServer(reviews)
	t.Cleanup(server.Close)
	client, err := kubernetes.NewForConfig(&rest.Config{Host: server.URL, ContentConfig: rest.ContentConfig{ContentType: "application/json"}, QPS: -1})
	require.NoError(t, err)
	i := NewIdentities(client, audiences, func() time.Time { return modeltest.Noon }) // cached decisions never expire
	i.store = s
	return i
}

func TestTokenMustMatchTheAudience(t *testing.T) {
	robot := authenticationv1.UserInfo{Username: "robot", Groups: []string{"g"}, Extra: map[string]authenticationv1.ExtraValue{"scope": {"x"}}}
	tests := map[string]struct {
		audiences []string
		status    authenticationv1.TokenReviewStatus
		ok        bool
	}{
		"default audience": {nil, authenticationv1.TokenReviewStatus{Authenticated: true, User: robot}, true},
		"configured audience": {
			[]string{"bmc", "other"}, authenticationv1.TokenReviewStatus{Authenticated: true, User: robot, Audiences: []string{"bmc"}}, true,
		},
		"API server ignores audiences": {[]string{"bmc"}, authenticationv1.TokenReviewStatus{Authenticated: true, User: robot}, false},
		"different audience":           {[]string{"bmc"}, authenticationv1.TokenReviewStatus{Authenticated: true, User: robot, Audiences: []string{"x"}}, false},
		"not authenticated":            {nil, authenticationv1.TokenReviewStatus{User: robot, Error: "expired"}, false},
		"no username":                  {nil, authenticationv1.TokenReviewStatus{Authenticated: true}, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			identity, err := newTestIdentities(t, &reviewServer{token: test.status}, nil, test.audiences...).Review(t.Context(), "token")
			if !test.ok {
				require.ErrorIs(t, err, auth.ErrUnauthenticated)
				return
			}
			require.NoError(t, err)
			require.Equal(t, auth.UserName("robot"), identity.User)
			require.Equal(t, map[string][]string{"scope": {"x"}}, identity.Extra)
			require.NotEmpty(t, identity.Key)
		})
	}
}

// Identities that RBAC may treat differently must not share a cached decision.
func TestDifferentIdentitiesHaveDifferentKeys(t *testing.T) {
	keys := map[string]bool{}
	infos := []authenticationv1.UserInfo{
		{Username: "a"}, {Username: "b"}, {Username: "a", UID: "1"}, {Username: "a", Groups: []string{"x"}}, {Username: "a", Groups: []string{"x", "y"}},
		{Username: "a", Groups: []string{"x,y"}}, {Username: "a", Extra: map[string]authenticationv1.ExtraValue{"k": {"v"}}},
	}
	for _, info := range infos {
		identity, err := newTestIdentities(t,
			&reviewServer{token: authenticationv1.TokenReviewStatus{Authenticated: true, User: info}}, nil).Review(t.Context(), "token")
		require.NoError(t, err)
		keys[identity.Key] = true
	}
	require.Len(t, keys, len(infos))
}

func TestAccessReviewsPerListingAreBounded(t *testing.T) {
	var vms []*model.VM
	for i := range 3 * maxReviewsPerListing {
		vms = append(vms, modeltest.VM("cp1", fmt.Sprintf("m%03d", i), uint64(i+1)))
	}
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}}, append(vms, modeltest.VM("cp2", "a", 1))...)
	tests := map[string]struct {
		allowed                    func(*authorizationv1.ResourceAttributes) bool
		wantReviews                int64
		wantVMs                    int
		wantNamespace, wantVisible bool
	}{
		"all namespaces": {func(a *authorizationv1.ResourceAttributes) bool { return a.Verb == "list" }, 1, 0, true, true},
		"one namespace":  {func(a *authorizationv1.ResourceAttributes) bool { return a.Verb == "list" && a.Namespace == "cp1" }, 4, 0, true, true},
		"individual VMs": {
			func(a *authorizationv1.ResourceAttributes) bool { return a.Verb == "get" }, maxReviewsPerListing, maxReviewsPerListing - 3, false, true,
		},
		"nothing": {func(*authorizationv1.ResourceAttributes) bool { return false }, maxReviewsPerListing, 0, false, false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			reviews := &reviewServer{access: func(a *authorizationv1.ResourceAttributes) authorizationv1.SubjectAccessReviewStatus {
				return authorizationv1.SubjectAccessReviewStatus{Allowed: test.allowed(a)}
			}}
			i := newTestIdentities(t, reviews, s)
			for range 2 {
				grants, err := i.Sees(t.Context(), &auth.Identity{User: "robot", Key: "k"}, "")
				require.NoError(t, err)
				require.Equal(t, test.wantReviews, reviews.accessReviews.Load())
				require.Len(t, grants.Machines(), test.wantVMs)
				require.Equal(t, test.wantNamespace, grants.HasNamespace("cp1"))
				require.Equal(t, test.wantVisible, grants.HasMachine(s.Get(model.Key{Namespace: "cp1", Name: "m000"}).Ref()))
			}
			unlisted, err := i.Sees(t.Context(), &auth.Identity{User: "robot", Key: "k"}, "cp1.m599")
			require.NoError(t, err)
			require.Equal(t, test.wantVisible, unlisted.HasMachine(s.Get(model.Key{Namespace: "cp1", Name: "m599"}).Ref()),
				"a VM beyond the limit can still be read by ID")
		})
	}
}

func TestDeniedOverridesAllowed(t *testing.T) {
	reviews := &reviewServer{access: func(*authorizationv1.ResourceAttributes) authorizationv1.SubjectAccessReviewStatus {
		return authorizationv1.SubjectAccessReviewStatus{Allowed: true, Denied: true}
	}}
	i := newTestIdentities(t, reviews, newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1)))
	grants, err := i.Sees(t.Context(), &auth.Identity{User: "robot", Key: "k"}, "cp1.a")
	require.NoError(t, err)
	require.Equal(t, auth.NewNamespaceGrants(nil), grants)
}

// A reset type without an entry in resetAccess is denied.
func TestEveryResetRequiresAPermission(t *testing.T) {
	for _, resetType := range []redfish.ResetType{
		redfish.ResetOn, redfish.ResetForceOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart, redfish.ResetForceRestart,
		redfish.ResetPowerCycle, redfish.ResetPushPowerButton, redfish.ResetPause, redfish.ResetResume,
	} {
		require.NotEmpty(t, resetAccess[resetType], resetType)
	}
	s := &system{identity: &auth.Identity{}, backend: &Backend{}}
	require.ErrorIs(t, s.authorize(t.Context(), resetAccess["Nmi"]...), redfish.ErrDenied)
	require.ErrorIs(t, s.authorize(t.Context(), updateVM), redfish.ErrDenied, "no reviewer is configured")
	require.NoError(t, (&system{}).authorize(t.Context()), "local accounts are not subject to RBAC")
}
