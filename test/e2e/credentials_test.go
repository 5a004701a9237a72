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
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// tenants is a product on a simulated cluster, with what tenants do there.
type tenants struct {
	*Product
	t       *testing.T
	cluster *sim.Server
	secrets corev1client.SecretInterface // of the machines' namespace
	own     corev1client.SecretInterface
	virt    kubevirtclient.Interface
	config  Config
	// later is added to the clock.
	later atomic.Int64
}

// serviceUser is whom the product is to the cluster where its rights matter.
const serviceUser = "system:serviceaccount:kubevirt-redfish:kubevirt-redfish"

// newTenants lets the product have all rights on the cluster, or those given.
func newTenants(t *testing.T, rights ...sim.Right) *tenants {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet(), Users: []sim.User{{Name: serviceUser, Token: "of the service", Rights: rights}}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	_, err = client.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ownSpace}}, metav1.CreateOptions{})
	require.NoError(t, err)
	n := &tenants{t: t, cluster: cluster, secrets: client.CoreV1().Secrets("cp1"), own: client.CoreV1().Secrets(ownSpace)}
	n.virt, err = kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	n.config = Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "rack", Namespace: "cp1"}}, Namespace: ownSpace,
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis), User(t, Operator, auth.Operator, "rack")},
		Now:   func() time.Time { return time.Now().Add(time.Duration(n.later.Load())) },
	}
	if rights != nil {
		n.config.Cluster = cluster.RESTConfigFor(serviceUser)
	}
	n.Product = Start(t, n.config)
	return n
}

// annotate names a Secret on a machine of cp1.
func (n *tenants) annotate(machine, secret string) {
	n.t.Helper()
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]string{markers.Credentials: secret}}})
	require.NoError(n.t, err)
	_, err = n.virt.KubevirtV1().VirtualMachines("cp1").Patch(n.t.Context(), machine, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(n.t, err)
}

// bmcSecret is one as a user makes it.
func bmcSecret(name, user, password string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte(user), "password": []byte(password)},
	}
}

func (n *tenants) create(s *corev1.Secret) {
	n.t.Helper()
	_, err := n.secrets.Create(n.t.Context(), s, metav1.CreateOptions{})
	require.NoError(n.t, err)
}

// keep writes the controller's Secret: machines of cp1 with their user and password.
func (n *tenants) keep(pairs map[string][2]string) {
	n.t.Helper()
	kept := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: markers.CredentialsSecret}, Data: map[string][]byte{}}
	for machine, pair := range pairs {
		hash, err := bcrypt.GenerateFromPassword([]byte(pair[1]), bcrypt.MinCost)
		require.NoError(n.t, err)
		value, err := json.Marshal(markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: machine, Username: pair[0], Hash: string(hash)})
		require.NoError(n.t, err)
		kept.Data[n.uid(machine)] = value
	}
	_, err := n.own.Update(n.t.Context(), kept, metav1.UpdateOptions{})
	if err != nil {
		_, err = n.own.Create(n.t.Context(), kept, metav1.CreateOptions{})
	}
	require.NoError(n.t, err)
}

func (n *tenants) uid(machine string) string {
	n.t.Helper()
	vm, err := n.virt.KubevirtV1().VirtualMachines("cp1").Get(n.t.Context(), machine, metav1.GetOptions{})
	require.NoError(n.t, err)
	return string(vm.UID)
}

// status is what a GET by Basic is answered with.
func (n *tenants) status(user, password, path string) int {
	n.t.Helper()
	return n.Send(n.t, basic(user, password), "GET /redfish/v1/"+path, nil).Status
}

func basic(user, password string) http.Header {
	r := &http.Request{Header: http.Header{}}
	r.SetBasicAuth(user, password)
	return r.Header
}

// becomes asks seldom, since wrong passwords lock their source out.
func (n *tenants) becomes(status int, user, password, path string) {
	n.t.Helper()
	if n.status(user, password, path) != status {
		poll.Until(n.t, func() bool { return n.status(user, password, path) == status }, patience, 300*time.Millisecond)
	}
}

// pairsOf are the two ways to give machines credentials; both act within moments.
var pairsOf = map[string]func(n *tenants, pairs map[string][2]string){
	"kept by a controller": func(n *tenants, pairs map[string][2]string) { n.keep(pairs) },
	"Secrets of users": func(n *tenants, pairs map[string][2]string) {
		for machine, pair := range pairs {
			n.create(bmcSecret("bmc-"+machine, pair[0], pair[1]))
			n.annotate(machine, "bmc-"+machine)
		}
	},
}

// everything below the root that an administrator can reach.
func (n *tenants) reach(header http.Header) map[string]int {
	found := map[string]int{}
	for next := []string{"/redfish/v1/"}; len(next) > 0; next = next[1:] {
		if _, known := found[next[0]]; known {
			continue
		}
		a := n.Send(n.t, header, "GET "+next[0], nil)
		found[next[0]] = a.Status
		next = append(next, links(a.Body)...)
	}
	return found
}

func links(value any) (uris []string) {
	switch v := value.(type) {
	case map[string]any:
		for name, member := range v {
			if uri, ok := member.(string); ok && name == "@odata.id" {
				uris = append(uris, uri)
			}
			uris = append(uris, links(member)...)
		}
	case []any:
		for _, member := range v {
			uris = append(uris, links(member)...)
		}
	}
	return uris
}

// The credential of a machine shows that machine, its manager and its chassis, as System and Manager and Chassis have
// them; all else is absent, also the configured chassis.
func TestCredentialsOfAMachineShowThatMachineAlone(t *testing.T) {
	t.Parallel()
	for name, give := range pairsOf {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newTenants(t)
			give(n, map[string][2]string{"node-0": {"admin", "password of 0"}, "node-1": {"admin", "password of 1"}})
			for machine, password := range map[string]string{"cp1.node-0": "password of 0", "cp1.node-1": "password of 1"} {
				n.becomes(http.StatusOK, "admin", password, "Systems/"+machine)
				for _, collection := range []string{"Systems", "Managers", "Chassis"} {
					a := n.Send(t, basic("admin", password), "GET /redfish/v1/"+collection, nil)
					require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/" + collection + "/" + machine}}, a.Body["Members"])
				}
				seen := n.reach(basic("admin", password))
				require.Contains(t, seen, "/redfish/v1/Systems/"+machine+"/VirtualMedia/Cd")
				for uri, status := range seen {
					require.Equal(t, http.StatusOK, status, uri)
				}
				for uri := range n.reach(basic(string(Admin), Password)) {
					want := http.StatusOK
					if _, ok := seen[uri]; !ok {
						want = http.StatusNotFound
					}
					require.Equal(t, want, n.Send(t, basic("admin", password), "GET "+uri, nil).Status, uri)
				}
			}
			require.Equal(t, http.StatusUnauthorized, n.status("admin", "wrong", "Systems/cp1.node-0"))
			require.Equal(t, http.StatusUnauthorized, n.status("admin", "wrong", "Systems"))
			require.Equal(t, http.StatusUnauthorized, n.status("admin", "wrong", "Systems/cp1.nothing"))
		})
	}
}

// The caller may do to the machine what an Operator may, and nothing to the service or to the account of its name.
func TestCredentialsOfAMachineOperateIt(t *testing.T) {
	t.Parallel()
	n := newTenants(t)
	n.keep(map[string][2]string{"node-0": {"admin", "pw-0"}, "node-1": {"admin", "pw-1"}})
	n.becomes(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
	send := func(what string, body any) int { return n.Send(t, basic("admin", "pw-0"), what, body).Status }
	require.Equal(t, http.StatusNoContent, send("POST /redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "ForceOff"}))
	require.Equal(t, http.StatusNotFound, send("POST /redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "ForceOff"}))
	require.Equal(t, http.StatusOK, send("PATCH /redfish/v1/Systems/cp1.node-0", map[string]any{"Boot": map[string]string{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}))
	require.Equal(t, http.StatusNotFound, send("GET "+accountsURI+"/admin", nil), "the account of that name is another one's")
	require.Equal(t, http.StatusNotFound, send("PATCH "+accountsURI+"/admin", map[string]string{"Password": "taken over"}))
	require.Equal(t, http.StatusForbidden, send("POST "+accountsURI, map[string]string{"UserName": "x", "Password": "long enough", "RoleId": "Operator"}))
	require.Equal(t, http.StatusForbidden, send("PATCH /redfish/v1/SessionService", map[string]int{"SessionTimeout": 60}))
	admins := logIn(t, n.Product, Admin, Password)
	require.Equal(t, http.StatusNotFound, send("DELETE "+admins.uri, nil))
	require.Equal(t, http.StatusOK, admins.status(t, n.Product, "/redfish/v1/Systems"))
	require.Equal(t, http.StatusOK, n.status(string(Admin), Password, "Systems/cp1.node-1"), "the account works as ever")
}

// A session shows all machines that its pair is valid for, on every replica, and reads in it cost the cluster nothing.
func TestASessionOfOnePairShowsAllItsMachines(t *testing.T) {
	t.Parallel()
	n := newTenants(t)
	n.keep(map[string][2]string{"node-0": {"bmc", "the same"}, "node-1": {"bmc", "another"}})
	n.create(bmcSecret("shared", "bmc", "the same"))
	n.annotate("node-2", "shared")
	other := Start(t, n.config)
	n.becomes(http.StatusOK, "bmc", "the same", "Systems/cp1.node-2")
	n.becomes(http.StatusOK, "bmc", "the same", "Systems/cp1.node-0")
	s := logIn(t, n.Product, "bmc", "the same")
	for _, p := range []*Product{n.Product, other} {
		poll.Until(t, func() bool {
			a := p.Send(t, s.header(), "GET /redfish/v1/Systems", nil)
			members, _ := a.Body["Members"].([]any)
			return a.Status == http.StatusOK && len(members) == 2
		}, patience, 5*time.Millisecond)
		require.Equal(t, http.StatusNotFound, s.status(t, p, "/redfish/v1/Systems/cp1.node-1"))
	}
	before := n.Calls.Load()
	for range 100 {
		require.Equal(t, http.StatusOK, s.status(t, n.Product, "/redfish/v1/Systems/cp1.node-2"))
	}
	require.Equal(t, before, n.Calls.Load())
	require.Equal(t, http.StatusOK, n.Send(t, s.header(), "GET "+s.uri, nil).Status)
	require.Equal(t, http.StatusNoContent, n.Send(t, s.header(), "DELETE "+s.uri, nil).Status)
	require.Equal(t, http.StatusUnauthorized, s.status(t, n.Product, "/redfish/v1/Systems"))
}

// What a user takes back is over within 30 s, by Basic and in sessions, and a new password works as fast.
func TestRevocationActsWithinThirtySeconds(t *testing.T) {
	t.Parallel()
	change := func(f func(*corev1.Secret)) func(*tenants) {
		return func(n *tenants) {
			secret, err := n.secrets.Get(n.t.Context(), "bmc", metav1.GetOptions{})
			require.NoError(n.t, err)
			f(secret)
			_, err = n.secrets.Update(n.t.Context(), secret, metav1.UpdateOptions{})
			require.NoError(n.t, err)
		}
	}
	remake := func(n *tenants, f func(*corev1.Secret)) {
		require.NoError(n.t, n.secrets.Delete(n.t.Context(), "bmc", metav1.DeleteOptions{}))
		again := bmcSecret("bmc", "admin", "pw-A")
		f(again)
		n.create(again)
	}
	tests := map[string]func(n *tenants){
		"another password":  change(func(s *corev1.Secret) { s.Data["password"] = []byte("pw-B") }),
		"another user":      change(func(s *corev1.Secret) { s.Data["username"] = []byte("root") }),
		"no label":          change(func(s *corev1.Secret) { s.Labels = nil }),
		"no password":       change(func(s *corev1.Secret) { delete(s.Data, "password") }),
		"grown huge":        change(func(s *corev1.Secret) { s.Data["more"] = []byte(strings.Repeat("x", 200_000)) }),
		"made of no type":   func(n *tenants) { remake(n, func(s *corev1.Secret) { s.Type = corev1.SecretTypeOpaque }) },
		"deleted":           func(n *tenants) { require.NoError(n.t, n.secrets.Delete(n.t.Context(), "bmc", metav1.DeleteOptions{})) },
		"the right is gone": func(n *tenants) { n.cluster.Faults().Add(sim.Rule{Verb: "get", Resource: "secrets", Deny: true}) },
	}
	for name, revoke := range tests {
		t.Run(name, func(t *testing.T) {
			n := newTenants(t)
			n.create(bmcSecret("bmc", "admin", "pw-A"))
			n.annotate("node-0", "bmc")
			n.becomes(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
			s := logIn(t, n.Product, "admin", "pw-A")
			n.Quiet(t)
			revoke(n)
			n.later.Add(int64(30*time.Second + time.Millisecond))
			require.Equal(t, http.StatusUnauthorized, n.status("admin", "pw-A", "Systems/cp1.node-0"), "the first request after 30 s")
			require.Equal(t, http.StatusUnauthorized, s.status(t, n.Product, "/redfish/v1/Systems/cp1.node-0"))
			if name == "another password" {
				require.Equal(t, http.StatusOK, n.status("admin", "pw-B", "Systems/cp1.node-0"))
			}
		})
	}
}

// What is no Secret for this is no key, whatever is in it: those who may write machines cannot try out others' Secrets.
func TestOnlySecretsThatSayThatTheyAreForItAreUsed(t *testing.T) {
	t.Parallel()
	secret := func(f func(*corev1.Secret)) *corev1.Secret {
		s := bmcSecret("bmc", "admin", "pw-A")
		f(s)
		return s
	}
	tests := map[string]struct {
		secret *corev1.Secret
		named  string
		want   int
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
		"another kind by its path": {secret(func(*corev1.Secret) {}), "../secrets/bmc", http.StatusUnauthorized},
		"another namespace":        {secret(func(*corev1.Secret) {}), "cp1/bmc", http.StatusUnauthorized},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			n := newTenants(t)
			n.create(test.secret)
			n.annotate("node-0", test.named)
			n.create(bmcSecret("right", "second", "pw-2"))
			n.annotate("node-1", "right")
			n.becomes(http.StatusOK, "second", "pw-2", "Systems/cp1.node-1") // so that the other one has been looked at, too
			if test.want == http.StatusOK {
				n.becomes(test.want, "admin", "pw-A", "Systems/cp1.node-0")
				return
			}
			poll.Until(t, func() bool { return strings.Contains(n.Log.String(), "cannot be used") }, patience, 5*time.Millisecond)
			require.Equal(t, test.want, n.status("admin", "pw-A", "Systems/cp1.node-0"))
			require.Equal(t, test.want, n.status("admin", "", "Systems/cp1.node-0"))
			require.NotContains(t, n.Log.String(), "pw-A")
		})
	}
}

// A machine that is made again under its name is another machine: the controller's hash was for the old one.
func TestAMachineMadeAgainIsNotOpenedByTheOldHash(t *testing.T) {
	t.Parallel()
	n := newTenants(t)
	n.keep(map[string][2]string{"node-0": {"admin", "pw-0"}})
	n.becomes(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
	s := logIn(t, n.Product, "admin", "pw-0")
	vms := n.virt.KubevirtV1().VirtualMachines("cp1")
	vm, err := vms.Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	require.NoError(t, vms.Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	gone := func(path string) func() bool {
		return func() bool { return n.Do(t, Admin, http.MethodGet, path, nil).Status == http.StatusNotFound }
	}
	poll.Until(t, gone("/redfish/v1/Systems/cp1.node-0"), patience, 5*time.Millisecond)
	n.becomes(http.StatusUnauthorized, "admin", "pw-0", "Systems")
	vm.ResourceVersion, vm.UID = "", ""
	_, err = vms.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool { return !gone("/redfish/v1/Systems/cp1.node-0")() }, patience, 5*time.Millisecond)
	require.Equal(t, http.StatusUnauthorized, n.status("admin", "pw-0", "Systems/cp1.node-0"))
	require.Equal(t, http.StatusUnauthorized, s.status(t, n.Product, "/redfish/v1/Systems/cp1.node-0"))
	n.keep(map[string][2]string{"node-0": {"admin", "pw-0"}})
	n.becomes(http.StatusOK, "admin", "pw-0", "Systems/cp1.node-0")
}

// While the cluster's API is away, those whom it knows go on reading from memory.
func TestCredentialsGoOnWhileTheClusterIsAway(t *testing.T) {
	t.Parallel()
	n := newTenants(t)
	n.create(bmcSecret("bmc", "admin", "pw-A"))
	n.annotate("node-0", "bmc")
	n.becomes(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
	n.cluster.Faults().Add(sim.Rule{Resource: "secrets", Status: http.StatusInternalServerError})
	for range 3 {
		n.later.Add(int64(time.Minute))
		require.Equal(t, http.StatusOK, n.status("admin", "pw-A", "Systems/cp1.node-0"))
	}
}

// rightsOf are those that a manifest gives in the namespaces; none are all.
func rightsOf(t *testing.T, name string, namespaces ...string) (rights []sim.Right) {
	t.Helper()
	text := []byte(manifest(name))
	first, _, _ := strings.Cut(string(text), "\n---\n")
	var role rbacv1.ClusterRole
	require.NoError(t, yaml.Unmarshal([]byte(first), &role))
	for _, rule := range role.Rules {
		rights = append(rights, sim.Right{Groups: rule.APIGroups, Resources: rule.Resources, Verbs: rule.Verbs, Namespaces: namespaces})
	}
	return rights
}

// Nothing but to get Secrets in the machines' namespace is needed, and without that the others go on.
func TestMachinesSecretsAreReadByNameAlone(t *testing.T) {
	t.Parallel()
	for name, granted := range map[string]bool{"with the right": true, "without": false} {
		t.Run(name, func(t *testing.T) {
			rights := append(rightsOf(t, "machines", "cp1"), rightsOf(t, "own", ownSpace)...)
			if granted {
				rights = append(rights, rightsOf(t, "bmc-credentials", "cp1")...)
			}
			n := newTenants(t, rights...)
			n.keep(map[string][2]string{"node-1": {"second", "pw-1"}})
			n.create(bmcSecret("bmc", "admin", "pw-A"))
			n.annotate("node-0", "bmc")
			n.becomes(http.StatusOK, "second", "pw-1", "Systems/cp1.node-1")
			if granted {
				n.becomes(http.StatusOK, "admin", "pw-A", "Systems/cp1.node-0")
				return
			}
			poll.Until(t, func() bool { return strings.Contains(n.Log.String(), "get secrets") }, patience, 5*time.Millisecond)
			require.Equal(t, http.StatusUnauthorized, n.status("admin", "pw-A", "Systems/cp1.node-0"))
		})
	}
}
