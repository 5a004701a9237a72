package e2e

import (
	"encoding/json"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// tenantEnv is a server on the simulator, with clients for managing per-VM credentials.
type tenantEnv struct {
	*Product
	t             *testing.T
	cluster       *sim.Server
	secrets       corev1client.SecretInterface // in the VMs' namespace
	serverSecrets corev1client.SecretInterface
	kube          kubernetes.Interface
	virt          kubevirtclient.Interface
	config        Config
	clockOffset   atomic.Int64
}

// serviceUser is the server's identity in tests that restrict its RBAC permissions.
const serviceUser = "system:serviceaccount:kubevirt-redfish:kubevirt-redfish"

// newTenantEnv gives the server the listed permissions, or all if there are none.
func newTenantEnv(t *testing.T, permissions ...sim.Permission) *tenantEnv {
	t.Helper()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet(), Users: []sim.User{{Name: serviceUser, Token: "of the service", Permissions: permissions}}})
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	_, err = client.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: serverNamespace}}, metav1.CreateOptions{})
	require.NoError(t, err)
	env := &tenantEnv{t: t, cluster: cluster, kube: client, secrets: client.CoreV1().Secrets("cp1"), serverSecrets: client.CoreV1().Secrets(serverNamespace)}
	env.virt, err = kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	env.config = Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "rack", Namespace: "cp1"}}, Namespace: serverNamespace,
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis), User(t, Operator, auth.Operator, "rack")},
		Now:   func() time.Time { return time.Now().Add(time.Duration(env.clockOffset.Load())) },
	}
	if permissions != nil {
		env.config.Cluster = cluster.RESTConfigFor(serviceUser)
	}
	env.Product = Start(t, env.config)
	return env
}

// annotate points a VM in cp1 at a credentials Secret.
func (env *tenantEnv) annotate(vmName, secret string) {
	env.t.Helper()
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]string{markers.Credentials: secret}}})
	require.NoError(env.t, err)
	_, err = env.virt.KubevirtV1().VirtualMachines("cp1").Patch(env.t.Context(), vmName, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(env.t, err)
}

func bmcSecret(name, user, password string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte(user), "password": []byte(password)},
	}
}

func (env *tenantEnv) createSecret(s *corev1.Secret) {
	env.t.Helper()
	_, err := env.secrets.Create(env.t.Context(), s, metav1.CreateOptions{})
	require.NoError(env.t, err)
}

// storeHashes writes the controller's Secret. logins maps VM names to user and password.
func (env *tenantEnv) storeHashes(logins map[string][2]string) {
	env.t.Helper()
	stored := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: markers.CredentialsSecret}, Data: map[string][]byte{}}
	for vmName, login := range logins {
		hash, err := bcrypt.GenerateFromPassword([]byte(login[1]), bcrypt.MinCost)
		require.NoError(env.t, err)
		value, err := json.Marshal(markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: vmName, Username: login[0], Hash: string(hash)})
		require.NoError(env.t, err)
		stored.Data[env.uid(vmName)] = value
	}
	_, err := env.serverSecrets.Update(env.t.Context(), stored, metav1.UpdateOptions{})
	if err != nil {
		_, err = env.serverSecrets.Create(env.t.Context(), stored, metav1.CreateOptions{})
	}
	require.NoError(env.t, err)
}

func (env *tenantEnv) uid(vmName string) string {
	env.t.Helper()
	vm, err := env.virt.KubevirtV1().VirtualMachines("cp1").Get(env.t.Context(), vmName, metav1.GetOptions{})
	require.NoError(env.t, err)
	return string(vm.UID)
}

// status returns the status of a GET with Basic authentication.
func (env *tenantEnv) status(user, password, path string) int {
	env.t.Helper()
	return env.Send(env.t, harness.Basic(user, password), "GET /redfish/v1/"+path, nil).Status
}

// waitStatus polls slowly, because wrong passwords lock out the client address.
func (env *tenantEnv) waitStatus(status int, user, password, path string) {
	env.t.Helper()
	if env.status(user, password, path) != status {
		poll.Until(env.t, func() bool { return env.status(user, password, path) == status }, harness.Timeout, 300*time.Millisecond)
	}
}

// credentialSources lists the ways to give VMs credentials.
var credentialSources = map[string]func(env *tenantEnv, logins map[string][2]string){
	"controller hashes": func(env *tenantEnv, logins map[string][2]string) { env.storeHashes(logins) },
	"user Secrets": func(env *tenantEnv, logins map[string][2]string) {
		for vmName, login := range logins {
			env.createSecret(bmcSecret("bmc-"+vmName, login[0], login[1]))
			env.annotate(vmName, "bmc-"+vmName)
		}
	},
}

// crawl follows all links from the service root and returns the status of each URI.
func (env *tenantEnv) crawl(header http.Header) map[string]int {
	found := map[string]int{}
	for next := []string{"/redfish/v1/"}; len(next) > 0; next = next[1:] {
		if _, known := found[next[0]]; known {
			continue
		}
		a := env.Send(env.t, header, "GET "+next[0], nil)
		found[next[0]] = a.Status
		next = append(next, collectLinks(a.Body)...)
	}
	return found
}

func collectLinks(value any) (uris []string) {
	switch v := value.(type) {
	case map[string]any:
		for name, member := range v {
			if uri, ok := member.(string); ok && name == "@odata.id" {
				uris = append(uris, uri)
			}
			uris = append(uris, collectLinks(member)...)
		}
	case []any:
		for _, member := range v {
			uris = append(uris, collectLinks(member)...)
		}
	}
	return uris
}

// Only the VM's system, manager and chassis are visible. Even the configured chassis returns 404.
func TestVMCredentialsExposeOnlyThatVM(t *testing.T) {
	t.Parallel()
	for name, provide := range credentialSources {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newTenantEnv(t)
			provide(env, map[string][2]string{"node-0": {"admin", "password of 0"}, "node-1": {"admin", "password of 1"}})
			for vmName, password := range map[string]string{"cp1.node-0": "password of 0", "cp1.node-1": "password of 1"} {
				env.waitStatus(http.StatusOK, "admin", password, "Systems/"+vmName)
				for _, collection := range []string{"Systems", "Managers", "Chassis"} {
					a := env.Send(t, harness.Basic("admin", password), "GET /redfish/v1/"+collection, nil)
					require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/" + collection + "/" + vmName}}, a.Body["Members"])
				}
				seen := env.crawl(harness.Basic("admin", password))
				require.Contains(t, seen, "/redfish/v1/Systems/"+vmName+"/VirtualMedia/Cd")
				for uri, status := range seen {
					require.Equal(t, http.StatusOK, status, uri)
				}
				for uri := range env.crawl(BasicHeader(Admin)) {
					want := http.StatusOK
					if _, ok := seen[uri]; !ok {
						want = http.StatusNotFound
					}
					require.Equal(t, want, env.Send(t, harness.Basic("admin", password), "GET "+uri, nil).Status, uri)
				}
			}
			require.Equal(t, http.StatusUnauthorized, env.status("admin", "wrong", "Systems/cp1.node-0"))
			require.Equal(t, http.StatusUnauthorized, env.status("admin", "wrong", "Systems"))
			require.Equal(t, http.StatusUnauthorized, env.status("admin", "wrong", "Systems/cp1.nothing"))
		})
	}
}

// They grant nothing on the service or on an account with the same name.
func TestVMCredentialsGrantOperatorPrivileges(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.storeHashes(map[string][2]string{"node-0": {"admin", "pw-0"}, "node-1": {"admin", "pw-1"}})
	env.waitStatus(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
	send := func(request string, body any) int {
		return env.Send(t, harness.Basic("admin", "pw-0"), request, body).Status
	}
	require.Equal(t, http.StatusNoContent, send("POST /redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "ForceOff"}))
	require.Equal(t, http.StatusNotFound, send("POST /redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "ForceOff"}))
	require.Equal(t, http.StatusOK, send("PATCH /redfish/v1/Systems/cp1.node-0", map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}))
	require.Equal(t, http.StatusNotFound, send("GET "+accountsURI+"/admin", nil), "the account with that name is a different principal")
	require.Equal(t, http.StatusNotFound, send("PATCH "+accountsURI+"/admin", map[string]string{"Password": "taken over"}))
	require.Equal(t, http.StatusForbidden, send("POST "+accountsURI, map[string]string{"UserName": "x", "Password": "long enough", "RoleId": "Operator"}))
	require.Equal(t, http.StatusForbidden, send("PATCH /redfish/v1/SessionService", map[string]int{"SessionTimeout": 60}))
	adminSession := logIn(t, env.Product, Admin, Password)
	require.Equal(t, http.StatusNotFound, send("DELETE "+adminSession.uri, nil))
	require.Equal(t, http.StatusOK, adminSession.status(t, env.Product, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, env.status(string(Admin), Password, "Systems/cp1.node-1"), "the account is unaffected")
}

// The session works on every replica, and its reads make no API requests.
func TestSessionCoversAllVMsWithTheSameCredentials(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.storeHashes(map[string][2]string{"node-0": {"bmc", "the same"}, "node-1": {"bmc", "another"}})
	env.createSecret(bmcSecret("shared", "bmc", "the same"))
	env.annotate("node-2", "shared")
	other := Start(t, env.config)
	env.waitStatus(http.StatusOK, "bmc", "the same", "Systems/cp1.node-2")
	env.waitStatus(http.StatusOK, "bmc", "the same", "Systems/cp1.node-0")
	s := logIn(t, env.Product, "bmc", "the same")
	for _, p := range []*Product{env.Product, other} {
		harness.Eventually(t, func() bool {
			a := p.Send(t, s.header(), "GET /redfish/v1/Systems", nil)
			members, _ := a.Body["Members"].([]any)
			return a.Status == http.StatusOK && len(members) == 2
		})
		require.Equal(t, http.StatusNotFound, s.status(t, p, "/redfish/v1/Systems/cp1.node-1"))
	}
	before := env.Calls.Load()
	for range 100 {
		require.Equal(t, http.StatusOK, s.status(t, env.Product, "/redfish/v1/Systems/cp1.node-2/Bios"))
	}
	require.Equal(t, before, env.Calls.Load())
	require.Equal(t, http.StatusOK, env.Send(t, s.header(), "GET "+s.uri, nil).Status)
	require.Equal(t, http.StatusNoContent, env.Send(t, s.header(), "DELETE "+s.uri, nil).Status)
	require.Equal(t, http.StatusUnauthorized, s.status(t, env.Product, "/redfish/v1/Systems"))
}

// This covers Basic authentication and sessions. A new password takes effect just as fast.
func TestCredentialsAreRevokedWithinThirtySeconds(t *testing.T) {
	t.Parallel()
	change := func(f func(*corev1.Secret)) func(*tenantEnv) {
		return func(env *tenantEnv) {
			secret, err := env.secrets.Get(env.t.Context(), "bmc", metav1.GetOptions{})
			require.NoError(env.t, err)
			f(secret)
			_, err = env.secrets.Update(env.t.Context(), secret, metav1.UpdateOptions{})
			require.NoError(env.t, err)
		}
	}
	recreate := func(env *tenantEnv, f func(*corev1.Secret)) {
		require.NoError(env.t, env.secrets.Delete(env.t.Context(), "bmc", metav1.DeleteOptions{}))
		secret := bmcSecret("bmc", "admin", "pw-A")
		f(secret)
		env.createSecret(secret)
	}
	tests := map[string]func(env *tenantEnv){
		"another password":    change(func(s *corev1.Secret) { s.Data["password"] = []byte("pw-B") }),
		"another user":        change(func(s *corev1.Secret) { s.Data["username"] = []byte("root") }),
		"no label":            change(func(s *corev1.Secret) { s.Labels = nil }),
		"no password":         change(func(s *corev1.Secret) { delete(s.Data, "password") }),
		"oversized":           change(func(s *corev1.Secret) { s.Data["more"] = []byte(strings.Repeat("x", 200_000)) }),
		"recreated as Opaque": func(env *tenantEnv) { recreate(env, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque }) },
		"deleted": func(env *tenantEnv) {
			require.NoError(env.t, env.secrets.Delete(env.t.Context(), "bmc", metav1.DeleteOptions{}))
		},
		"permission revoked": func(env *tenantEnv) { env.cluster.Faults().Add(sim.Rule{Verb: "get", Resource: "secrets", Deny: true}) },
	}
	for name, revoke := range tests {
		t.Run(name, func(t *testing.T) {
			env := newTenantEnv(t)
			env.createSecret(bmcSecret("bmc", "admin", "pw-A"))
			env.annotate("node-0", "bmc")
			env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
			s := logIn(t, env.Product, "admin", "pw-A")
			env.Quiet(t)
			revoke(env)
			env.clockOffset.Add(int64(30*time.Second + time.Millisecond))
			require.Equal(t, http.StatusUnauthorized, env.status("admin", "pw-A", "Systems/cp1.node-0"), "the first request after 30 s")
			require.Equal(t, http.StatusUnauthorized, s.status(t, env.Product, "/redfish/v1/Systems/cp1.node-0"))
			if name == "another password" {
				require.Equal(t, http.StatusOK, env.status("admin", "pw-B", "Systems/cp1.node-0"))
			}
		})
	}
}

// Otherwise, anyone who can edit a VM could guess the contents of unrelated Secrets.
func TestOnlyLabeledCredentialSecretsAreUsed(t *testing.T) {
	t.Parallel()
	secret := func(f func(*corev1.Secret)) *corev1.Secret {
		s := bmcSecret("bmc", "admin", "pw-A")
		f(s)
		return s
	}
	tests := map[string]struct {
		secret     *corev1.Secret
		annotation string
		want       int
	}{
		"our type":                 {secret(func(*corev1.Secret) {}), "bmc", http.StatusOK},
		"basic-auth":               {secret(func(s *corev1.Secret) { s.Type = corev1.SecretTypeBasicAuth }), "bmc", http.StatusOK},
		"no type":                  {secret(func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque }), "bmc", http.StatusUnauthorized},
		"no label":                 {secret(func(s *corev1.Secret) { s.Labels = nil }), "bmc", http.StatusUnauthorized},
		"basic-auth without label": {secret(func(s *corev1.Secret) { s.Type, s.Labels = corev1.SecretTypeBasicAuth, nil }), "bmc", http.StatusUnauthorized},
		"label false":              {secret(func(s *corev1.Secret) { s.Labels[markers.Credentials] = "false" }), "bmc", http.StatusUnauthorized},
		"no user":                  {secret(func(s *corev1.Secret) { s.Data["username"] = nil }), "bmc", http.StatusUnauthorized},
		"empty password":           {secret(func(s *corev1.Secret) { s.Data["password"] = nil }), "bmc", http.StatusUnauthorized},
		"huge":                     {secret(func(s *corev1.Secret) { s.Data["x"] = []byte(strings.Repeat("x", 700_000)) }), "bmc", http.StatusUnauthorized},
		"path traversal":           {secret(func(*corev1.Secret) {}), "../secrets/bmc", http.StatusUnauthorized},
		"another namespace":        {secret(func(*corev1.Secret) {}), "cp1/bmc", http.StatusUnauthorized},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			env := newTenantEnv(t)
			env.createSecret(test.secret)
			env.annotate("node-0", test.annotation)
			env.createSecret(bmcSecret("right", "second", "pw-2"))
			env.annotate("node-1", "right")
			env.waitStatus(http.StatusOK, "second", "pw-2", "Systems/cp1.node-1") // by now node-0's Secret has been read too
			if test.want == http.StatusOK {
				env.waitStatus(test.want, "admin", "pw-A", "Systems/cp1.node-0")
				return
			}
			harness.Eventually(t, func() bool { return strings.Contains(env.Log.String(), "cannot use BMC credentials Secret") })
			require.Equal(t, test.want, env.status("admin", "pw-A", "Systems/cp1.node-0"))
			require.Equal(t, test.want, env.status("admin", "", "Systems/cp1.node-0"))
			require.NotContains(t, env.Log.String(), "pw-A")
		})
	}
}

func TestOldHashIsInvalidForARecreatedVM(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.storeHashes(map[string][2]string{"node-0": {"admin", "pw-0"}})
	env.waitStatus(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
	s := logIn(t, env.Product, "admin", "pw-0")
	vms := env.virt.KubevirtV1().VirtualMachines("cp1")
	vm, err := vms.Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	require.NoError(t, vms.Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	gone := func(path string) func() bool {
		return func() bool { return env.Do(t, Admin, http.MethodGet, path, nil).Status == http.StatusNotFound }
	}
	harness.Eventually(t, gone("/redfish/v1/Systems/cp1.node-0"))
	env.waitStatus(http.StatusUnauthorized, "admin", "pw-0", "Systems")
	vm.ResourceVersion, vm.UID = "", ""
	_, err = vms.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool { return !gone("/redfish/v1/Systems/cp1.node-0")() })
	require.Equal(t, http.StatusUnauthorized, env.status("admin", "pw-0", "Systems/cp1.node-0"))
	require.Equal(t, http.StatusUnauthorized, s.status(t, env.Product, "/redfish/v1/Systems/cp1.node-0"))
	env.storeHashes(map[string][2]string{"node-0": {"admin", "pw-0"}})
	env.waitStatus(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
}

func TestCachedCredentialsWorkDuringAnAPIOutage(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	env.createSecret(bmcSecret("bmc", "admin", "pw-A"))
	env.annotate("node-0", "bmc")
	env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
	env.cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	for range 3 {
		env.clockOffset.Add(int64(time.Minute))
		require.Equal(t, http.StatusOK, env.status("admin", "pw-A", "Systems/cp1.node-0"))
	}
}

// Without the permission, the controller's hashes still work.
func TestCredentialSecretsNeedOnlyGetPermission(t *testing.T) {
	t.Parallel()
	for name, granted := range map[string]bool{"with permission": true, "without": false} {
		t.Run(name, func(t *testing.T) {
			permissions := append(simcluster.Permissions(t, "machines", "cp1"), simcluster.Permissions(t, "own", serverNamespace)...)
			if granted {
				permissions = append(permissions, simcluster.Permissions(t, "bmc-credentials", "cp1")...)
			}
			env := newTenantEnv(t, permissions...)
			env.storeHashes(map[string][2]string{"node-1": {"second", "pw-1"}})
			env.createSecret(bmcSecret("bmc", "admin", "pw-A"))
			env.annotate("node-0", "bmc")
			env.waitStatus(http.StatusOK, "second", "pw-1", "Systems/cp1.node-1")
			if granted {
				env.waitStatus(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
				return
			}
			harness.Eventually(t, func() bool { return strings.Contains(env.Log.String(), "get secrets") })
			require.Equal(t, http.StatusUnauthorized, env.status("admin", "pw-A", "Systems/cp1.node-0"))
		})
	}
}
