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
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// roundRobin sends each write to the next replica once it has caught up. Reads go to the replica of the last write.
type roundRobin struct {
	t        *testing.T
	replicas []*Product
	current  int
	next     http.RoundTripper
	uris     []string // the resources to compare
}

func (r *roundRobin) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method != http.MethodGet {
		before := r.replicas[r.current]
		r.current = (r.current + 1) % len(r.replicas)
		r.waitInSync(before, r.replicas[r.current])
	}
	to, err := url.Parse(r.replicas[r.current].URL)
	if err != nil {
		return nil, err
	}
	request = request.Clone(request.Context())
	request.URL.Host, request.Host = to.Host, ""
	return r.next.RoundTrip(request)
}

func (r *roundRobin) waitInSync(a, b *Product) {
	harness.Eventually(r.t, func() bool {
		for _, uri := range r.uris {
			if r.etag(a, uri) != r.etag(b, uri) {
				return false
			}
		}
		return true
	}, "the replicas are in sync")
}

func (r *roundRobin) etag(p *Product, uri string) string {
	client := p.with(BasicHeader(Admin))
	client.HTTP = &http.Client{Transport: r.next}
	return client.Get(r.t, uri).Header.Get("ETag")
}

// Both replicas reconcile in the background, with or without leader election.
func TestFlowsThroughTwoReplicas(t *testing.T) {
	t.Parallel()
	for name, f := range flows {
		for variant, gates := range map[string]map[string]bool{"with Leases, gates on": nil, "without Leases, gates off": bothGates["gates off"]} {
			t.Run(name+"/"+variant, func(t *testing.T) {
				if name != "agent ISO with BIOS" {
					tier.Full(t, "repeats a flow of TestFlows")
				}
				t.Parallel()
				b, cluster := newTestVM(t, sim.Options{Gates: gates}, f.vm)
				_, err := b.kube.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: serverNamespace}}, metav1.CreateOptions{})
				require.NoError(t, err)
				elected := gates == nil
				if !elected {
					cluster.Faults().Add(sim.Rule{Resource: "leases", Deny: true})
				}
				both := make([]*Product, 2)
				for i := range both {
					both[i] = Start(t, Config{
						Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Namespace: serverNamespace,
						Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
					})
					b.Product = both[i]
					b.waitCapabilities(t)
				}
				newReceiver(t).subscribe(t, b.Product, Admin) // triggers leader election
				b.http = &http.Client{Transport: &roundRobin{
					t: t, replicas: both, next: b.http.Transport, uris: []string{"/redfish/v1/Systems/" + b.id(), cdURI(b.id())},
				}}
				f.run(t, newFlowClient(t, b, elected))
				for _, p := range both {
					denied := p.Log.Records("permission to use Lease denied; every replica delivers events")
					require.Equal(t, elected, len(denied) == 0)
				}
			})
		}
	}
}
