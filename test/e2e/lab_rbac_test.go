package e2e

import (
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

const (
	missingPermissionsMetric = "kubevirt_redfish_missing_rights"
	permissionDeniedMessage  = "RBAC permission denied; grant it to the service account"
)

// useAllPermissions reads a VM with an instance type and sends every kind of reset.
func (s *Space) useAllPermissions(t *testing.T, p *Product) {
	t.Helper()
	createInstancetype(t, s.virt, s.Name)
	id := s.createVM(t, "node-0", vmSpec{strategy: runManual, mutate: withInstancetype})
	s.waitStatus(t, p, id, "Off Enabled OK")
	for _, step := range []struct{ resetType, end string }{
		{"On", "On"}, {"Pause", "Paused"}, {"Resume", "On"}, {"ForceRestart", "On"}, {"GracefulRestart", "On"}, {"GracefulShutdown", "Off"}, {"On", "On"}, {"ForceOff", "Off"},
	} {
		previous := s.vmiUID("node-0")
		s.mustReset(t, p, id, step.resetType)
		if strings.HasSuffix(step.resetType, "Restart") { // the previous guest also reads as On
			harness.Eventually(t, func() bool { return s.vmiUID("node-0") != previous }, "the VMI is replaced")
			s.waitRunning(t, "node-0")
		}
		s.waitStatus(t, p, id, step.end+" Enabled OK")
		s.waitSettled(t, "node-0")
	}
}

func TestLabShippedRoleIsSufficient(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	s.useAllPermissions(t, p)
	require.Empty(t, p.Log.Records(permissionDeniedMessage))
	require.Zero(t, testutil.CollectAndCount(p.Metrics, missingPermissionsMetric))
}

// Everything still works with the legacy role. Each missing permission gets one log entry and a metric.
func TestLabMissingPermissionsAreReportedOnce(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, LegacyRole)
	p := s.Serve(t)
	s.useAllPermissions(t, p)
	var lines []string
	for _, permission := range []string{"create events", "get virtualmachines/expand-spec", "list and watch events", "list pods, get pods/log", "update virtualmachines/restart", "update virtualmachines/start", "update virtualmachines/stop"} {
		lines = append(lines, missingPermissionsMetric+`{namespace="`+s.Name+`",right="`+permission+`"} 1`)
		var logged int
		for _, record := range p.Log.Records(permissionDeniedMessage) {
			if record["right"] == permission {
				logged++
			}
		}
		require.Equal(t, 1, logged, permission)
	}
	require.Len(t, p.Log.Records(permissionDeniedMessage), len(lines))
	want := "# HELP " + missingPermissionsMetric + " 1 for each RBAC permission that the Kubernetes API server has denied to the service.\n# TYPE " + missingPermissionsMetric + " gauge\n" + strings.Join(lines, "\n") + "\n"
	require.NoError(t, testutil.GatherAndCompare(p.Metrics, strings.NewReader(want), missingPermissionsMetric))
}

// Other namespaces are still served.
func TestLabUnreadableNamespaceIsEmpty(t *testing.T) {
	t.Parallel()
	s, other := NewSpace(t, ShippedRole), NewSpace(t, ShippedRole)
	id, hidden := s.createVM(t, "node-0", vmSpec{}), other.createVM(t, "node-0", vmSpec{})
	p := Start(t, Config{
		Cluster: s.Account,
		Chassis: []auth.Chassis{{Name: "ours", Namespace: s.Name}, {Name: "theirs", Namespace: other.Name}},
		Users:   []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	})
	s.waitStatus(t, p, id, "Off Enabled OK")
	require.Equal(t, []string{id}, memberIDs(t, p, Admin, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+hidden, nil).Status)
	require.NotEmpty(t, p.Log.Records(permissionDeniedMessage))
	s.mustReset(t, p, id, "On")
	s.waitStatus(t, p, id, "On Enabled OK")
}

func TestLabShippedRoleIsMinimal(t *testing.T) {
	t.Parallel()
	s, other := NewSpace(t, ShippedRole), NewSpace(t, ShippedRole)
	require.NoError(t, s.apply(t.Context(), s.withNamespace(simcluster.Manifest("identity"))))
	client, err := kubernetes.NewForConfig(s.Account)
	require.NoError(t, err)
	isAllowed := func(a authorizationv1.ResourceAttributes) bool {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &a}}
		resp, err := client.AuthorizationV1().SelfSubjectAccessReviews().Create(t.Context(), review, metav1.CreateOptions{})
		require.NoError(t, err)
		return resp.Status.Allowed
	}
	harness.Eventually(t, func() bool {
		return isAllowed(authorizationv1.ResourceAttributes{Verb: "get", Resource: "namespaces", Namespace: metav1.NamespaceSystem, Name: metav1.NamespaceSystem})
	}, "the cluster's identity can be read")
	require.True(t, isAllowed(authorizationv1.ResourceAttributes{Verb: "get", Resource: "secrets", Namespace: s.Name, Name: "kubevirt-redfish-tls"}))
	require.True(t, isAllowed(authorizationv1.ResourceAttributes{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Namespace: s.Name}))
	for name, a := range map[string]authorizationv1.ResourceAttributes{
		"other Secrets":         {Verb: "get", Resource: "secrets", Namespace: s.Name, Name: "other"},
		"all Secrets":           {Verb: "list", Resource: "secrets", Namespace: s.Name},
		"Secrets elsewhere":     {Verb: "create", Resource: "secrets", Namespace: other.Name},
		"VMs elsewhere":         {Verb: "list", Group: "kubevirt.io", Resource: "virtualmachines", Namespace: other.Name},
		"deleting VMs":          {Verb: "delete", Group: "kubevirt.io", Resource: "virtualmachines", Namespace: s.Name},
		"creating VMs":          {Verb: "create", Group: "kubevirt.io", Resource: "virtualmachines", Namespace: s.Name},
		"patching VMIs":         {Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachineinstances", Namespace: s.Name},
		"deleting pods":         {Verb: "delete", Resource: "pods", Namespace: s.Name},
		"logs elsewhere":        {Verb: "get", Resource: "pods", Subresource: "log", Namespace: other.Name},
		"running commands":      {Verb: "create", Resource: "pods", Subresource: "exec", Namespace: s.Name},
		"other namespaces":      {Verb: "get", Resource: "namespaces", Namespace: "default", Name: "default"},
		"the guest's console":   {Verb: "get", Group: "subresources.kubevirt.io", Resource: "virtualmachineinstances", Subresource: "vnc", Namespace: s.Name},
		"its own RoleBindings":  {Verb: "update", Group: "rbac.authorization.k8s.io", Resource: "rolebindings", Namespace: s.Name},
		"tokens of its account": {Verb: "create", Resource: "serviceaccounts", Subresource: "token", Namespace: s.Name},
	} {
		require.False(t, isAllowed(a), name)
	}
}

func TestLabKeyPairIsStoredInASecret(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		client, err := kubernetes.NewForConfig(s.Account)
		require.NoError(t, err)
		log := &harness.Log{}
		store := func() *kubevirt.PairSecret {
			return kubevirt.NewPairSecret(client, s.Name, slog.New(slog.NewJSONHandler(log, nil)))
		}
		_, err = store().Load(t.Context())
		require.ErrorIs(t, err, tlscert.ErrNoPair)
		first := tlscert.Material{Pair: tlscert.Pair{Certificate: []byte("certificate 1"), Key: []byte("key 1")}}
		second := tlscert.Material{Pair: tlscert.Pair{Certificate: []byte("certificate 2"), Key: []byte("key 2")}, Pending: []byte("key 3")}
		require.NoError(t, store().Change(t.Context(), func(m *tlscert.Material) error { *m = first; return nil }))
		require.NoError(t, store().Change(t.Context(), func(m *tlscert.Material) error {
			if m.Key == nil {
				*m = second
			}
			return nil
		}))
		stored, err := store().Load(t.Context())
		require.NoError(t, err)
		require.Equal(t, first, stored, "the first replica's pair wins")
		replacing := store()
		_, err = replacing.Load(t.Context())
		require.NoError(t, err)
		require.NoError(t, replacing.Change(t.Context(), func(m *tlscert.Material) error { *m = second; return nil }))
		stored, err = store().Load(t.Context())
		require.NoError(t, err)
		require.Equal(t, second, stored)
		require.Empty(t, log.String())
	})
}
