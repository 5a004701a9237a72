package conformance_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func setPendingStartAndOverride(t *testing.T, p *e2e.Product, _ *sim.Server) {
	t.Helper()
	require.Equal(t, http.StatusAccepted, p.Reset(t, e2e.Admin, "cp2.stubborn", "On").Status)
	boot := map[string]any{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Cd"}
	require.Equal(t, http.StatusOK, p.Do(t, e2e.Admin, http.MethodPatch, "/redfish/v1/Systems/cp1.node-1", map[string]any{"Boot": boot}).Status)
}

func startSlowDeletion(t *testing.T, p *e2e.Product, cluster *sim.Server) {
	t.Helper()
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	require.NoError(t, virt.KubevirtV1().VirtualMachines("cp2").Delete(t.Context(), "stubborn", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool {
		status, _ := p.Get(t, e2e.Admin, "/redfish/v1/Systems/cp2.stubborn")["Status"].(map[string]any)
		return status["State"] == "Disabled"
	})
}

// useService creates what a fresh service lacks: an account, a session, a subscription, a task, and entries in both
// logs of the VMs that the users with the least access see.
func useService(t *testing.T, p *e2e.Product) {
	t.Helper()
	s := &testEnv{Product: p, admin: e2e.BasicHeader(e2e.Admin)}
	created := s.createAccount(t, auth.ReadOnly)
	s.logIn(t, created.name, created.password)
	require.Equal(t, http.StatusCreated, s.Send(t, s.admin, "POST "+subscriptionsURI, subscription(t, "Redfish")).Status)

	images := harness.Serve(t, harness.Image(strings.Repeat("iso", 4096)))
	inserted := s.Send(t, s.admin, "POST "+systemsURI+"/cp1.node-1/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]string{"Image": images.URL + "/a.iso"})
	require.Equal(t, http.StatusAccepted, inserted.Status, inserted.Text)
	harness.Eventually(t, func() bool {
		return s.get(t, inserted.Header.Get("Location")).Status == http.StatusNoContent
	})

	require.Equal(t, http.StatusBadRequest, p.Reset(t, e2e.Admin, "cp1.node-0", "Nonsense").Status)
	harness.Eventually(t, func() bool {
		return len(linksIn(s.get(t, systemsURI+"/cp2.crashing/LogServices/Events/Entries").Body["Members"])) > 0
	})
}

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// stopBeforeHEAD returns a client for the crawl that makes one VM change between its GET and its HEAD, as any VM may.
func stopBeforeHEAD(t *testing.T, p *e2e.Product) *http.Client {
	const id = "cp2.crashing"
	stopped := false
	return &http.Client{Transport: roundTripperFunc(func(r *http.Request) (*http.Response, error) {
		if r.Method == http.MethodHead && r.URL.Path == systemsURI+"/"+id && !stopped {
			stopped = true
			require.Equal(t, http.StatusNoContent, p.Reset(t, e2e.Admin, id, "ForceOff").Status)
		}
		return p.Client().Transport.RoundTrip(r)
	})}
}

// requireKinds guards against a crawl that missed the results of useService.
func requireKinds(t *testing.T, report *conformance.Report, user auth.UserName) {
	t.Helper()
	parts := []string{"/Audit/Entries/"}
	if user == e2e.Admin {
		parts = append(parts, "/Events/Entries/", "/Tasks/", "/Sessions/", "/Subscriptions/", "/Accounts/rfpv")
	}
	uris := strings.Join(slices.Collect(maps.Keys(report.Types)), "\n")
	for _, part := range parts {
		require.Contains(t, uris, part)
	}
}

// Every resource and link is valid, for every VM state and kind of caller.
func TestProductConforms(t *testing.T) {
	schemas := conformance.FromEnv(t)
	cases := map[string]struct {
		user         auth.UserName
		convention   kubevirt.Convention
		minResources int // guards against an incomplete crawl
		setup        func(*testing.T, *e2e.Product, *sim.Server)
	}{
		"administrator, enhanced ids":     {e2e.Admin, kubevirt.Enhanced, 300, nil},
		"administrator, legacy ids":       {e2e.Admin, kubevirt.Legacy, 300, nil},
		"administrator of one chassis":    {"owner", kubevirt.Enhanced, 100, nil},
		"operator":                        {"everywhere", kubevirt.Enhanced, 300, nil},
		"one chassis":                     {e2e.Operator, kubevirt.Enhanced, 30, nil},
		"read-only user":                  {"reader", kubevirt.Enhanced, 300, nil},
		"per-VM user":                     {perVMUser, kubevirt.Enhanced, 30, addVMCredentials},
		"per-VM user, legacy ids":         {perVMUser, kubevirt.Legacy, 30, addVMCredentials},
		"pending start and boot override": {e2e.Admin, kubevirt.Enhanced, 300, setPendingStartAndOverride},
		"VM being deleted":                {e2e.Admin, kubevirt.Enhanced, 300, startSlowDeletion},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if c.minResources >= 100 && name != "pending start and boot override" {
				tier.Full(t, "another crawl of hundreds of resources")
			}
			p, cluster := e2e.Odd(t, func(config *e2e.Config) {
				config.Convention, config.Namespace = c.convention, "cp1"
				config.Users = append(config.Users, e2e.User(t, "reader", auth.ReadOnly, auth.AllChassis),
					e2e.User(t, "everywhere", auth.Operator, auth.AllChassis), e2e.User(t, "owner", auth.Administrator, "cp1"))
			})
			p.SettleOdd(t)
			useService(t, p)
			if c.setup != nil {
				c.setup(t, p, cluster)
			}
			client := conformance.Client{Base: p.URL, HTTP: stopBeforeHEAD(t, p), Header: e2e.BasicHeader(c.user)}
			report, err := conformance.Crawl(t.Context(), client, "/redfish/v1/", conformance.Options{Schemas: schemas})
			require.NoError(t, err)
			require.Greater(t, len(report.Types), c.minResources)
			require.Empty(t, report.Unexpected())
			requireKinds(t, report, c.user)
		})
	}
}

const perVMUser = "ipmi"

// addVMCredentials gives a running VM a credentials Secret and waits until the login works.
func addVMCredentials(t *testing.T, p *e2e.Product, cluster *sim.Server) {
	t.Helper()
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	_, err = client.CoreV1().Secrets("cp1").Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "node-0-bmc", Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte(perVMUser), "password": []byte(e2e.Password)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	patch := []byte(`{"metadata":{"annotations":{"` + markers.Credentials + `":"node-0-bmc"}}}`)
	_, err = virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool {
		return p.Do(t, perVMUser, http.MethodGet, "/redfish/v1/Systems", nil).Status == http.StatusOK
	}, harness.Timeout, 300*time.Millisecond) // poll slowly to avoid a lockout
}
