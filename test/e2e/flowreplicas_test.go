package e2e

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// rotation leads the client of one machine to several replicas: each change goes to the next one, as soon as that shows
// the machine as the one before does, and reads go where the last change went.
type rotation struct {
	t        *testing.T
	replicas []*Product
	asked    int
	next     http.RoundTripper
	machine  []string // its resources that clients look at
}

func (r *rotation) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method != http.MethodGet {
		before := r.replicas[r.asked]
		r.asked = (r.asked + 1) % len(r.replicas)
		r.agree(before, r.replicas[r.asked])
	}
	to, err := url.Parse(r.replicas[r.asked].URL)
	if err != nil {
		return nil, err //nolint:wrapcheck // never happens: the server's own
	}
	request = request.Clone(request.Context())
	request.URL.Host, request.Host = to.Host, ""
	return r.next.RoundTrip(request) //nolint:wrapcheck // a transport passes errors on as they are
}

// agree waits until two replicas show the machine alike.
func (r *rotation) agree(a, b *Product) {
	eventually(r.t, "both replicas show the same", func() bool {
		for _, uri := range r.machine {
			if r.etag(a, uri) != r.etag(b, uri) {
				return false
			}
		}
		return true
	})
}

// etag is that of a resource at one replica.
func (r *rotation) etag(p *Product, uri string) string {
	read, err := http.NewRequestWithContext(r.t.Context(), http.MethodGet, p.URL+uri, nil)
	require.NoError(r.t, err)
	read.SetBasicAuth(string(Admin), Password)
	answer, err := r.next.RoundTrip(read)
	require.NoError(r.t, err)
	require.NoError(r.t, answer.Body.Close())
	require.Equal(r.t, http.StatusOK, answer.StatusCode)
	return answer.Header.Get("ETag")
}

// The flows go through two replicas, which both do what remains to be done in the background, whether or not one of
// them can be elected.
func TestFlowsThroughTwoReplicas(t *testing.T) {
	t.Parallel()
	for name, f := range flows {
		for rights, gates := range map[string]map[string]bool{"with Leases, gates on": nil, "without Leases, gates off": bothGates["gates off"]} {
			t.Run(name+"/"+rights, func(t *testing.T) {
				if name != "agent ISO with BIOS" {
					tier.Full(t, "repeats a flow of TestFlows")
				}
				t.Parallel()
				b, cluster := installable(t, sim.Options{Gates: gates}, f.machine)
				_, err := b.kube.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ownSpace}}, metav1.CreateOptions{})
				require.NoError(t, err)
				elected := gates == nil
				if !elected {
					cluster.Faults().Add(sim.Rule{Resource: "leases", Deny: true})
				}
				both := make([]*Product, 2)
				for i := range both {
					both[i] = Start(t, Config{
						Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Namespace: ownSpace,
						Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
					})
					b.Product = both[i]
					b.learned(t)
				}
				newReceiver(t).subscribe(t, b.Product, Admin) // somebody has to be elected to tell it
				b.http = &http.Client{Transport: &rotation{
					t: t, replicas: both, next: b.http.Transport, machine: []string{"/redfish/v1/Systems/" + b.id(), cdOf(b.id())},
				}}
				f.play(t, newClient(t, b, elected))
				for _, p := range both {
					denied := p.Log.Records("every replica delivers events: the service may not use Leases of its own namespace")
					require.Equal(t, elected, len(denied) == 0)
				}
			})
		}
	}
}
