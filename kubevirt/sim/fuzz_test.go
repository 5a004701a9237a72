package sim

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

const fuzzedVM = `{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine","metadata":{"namespace":"a","name":"vm"},` +
	`"spec":{"runStrategy":"Always","template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"d"}]}},` +
	`"volumes":[{"name":"d","containerDisk":{"image":"i"}}]}}}}`

// newIdleAPI has no listener and no running controllers, so it never imports from a URL that the fuzzer makes up.
func newIdleAPI(t *testing.T, manifests string) (*api, error) {
	t.Helper()
	fleet, err := ParseFleet(strings.NewReader(manifests))
	if err != nil {
		return nil, err
	}
	release, err := virt.ParseRelease("", "")
	require.NoError(t, err)
	a := &api{
		store: store.New(clock.RealClock{}), schemas: schemas{release.MissingFields()}, wallClock: clock.RealClock{},
		log: slog.New(slog.DiscardHandler), users: newUsers(User{Name: DefaultUser, Token: "token"}),
	}
	a.faults = newFaults(a.store)
	a.virt = virt.New(virt.Options{Store: a.store, Clock: a.wallClock, Log: a.log, Jitter: jitter, Release: release})
	t.Cleanup(func() { a.virt.Run(t.Context()) }) // the context has ended by then, so this shuts the queue down and dials nothing
	return a, fleet.seed(a.virt, a.schemas)
}

// requireReadable requires that clients can read every object, since one bad object fails a whole list.
func requireReadable(t *testing.T, s *store.Store) {
	t.Helper()
	for _, kind := range resource.All {
		for _, o := range s.List(kind).Objects {
			var object metav1.PartialObjectMetadata
			require.NoError(t, o.Into(&object))
			require.NotEmpty(t, object.Name)
			if kind == resource.VirtualMachines {
				require.NoError(t, o.Into(&kubevirtv1.VirtualMachine{}))
			}
		}
	}
}

// FuzzRequest checks that a refused request changes nothing, and that an accepted one leaves readable objects.
func FuzzRequest(f *testing.F) {
	const vms = "/apis/kubevirt.io/v1/namespaces/a/virtualmachines"
	const actions = "/apis/subresources.kubevirt.io/v1/namespaces/a/virtualmachines/vm/"
	const secrets = "/api/v1/namespaces/a/secrets"
	f.Add("GET", vms+"?labelSelector=!a&fieldSelector=metadata.name%3Dvm&limit=1", "application/json;as=Table", "")
	f.Add("GET", vms+"?continue=e30", "", "")
	f.Add("GET", vms+"?watch=1&resourceVersion=1&timeoutSeconds=1", "", "")
	f.Add("GET", "/apis/kubevirt.io/v1", "", "")
	f.Add("POST", vms, "", strings.Replace(fuzzedVM, `"vm"`, `"new"`, 1))
	f.Add("POST", secrets, "application/yaml", "metadata: {name: s}\ndata:\nstringData: {a: b}")
	f.Add("PATCH", vms+"/vm", "application/json-patch+json", `[{"op":"add","path":"/spec/template","value":null}]`)
	f.Add("PATCH", vms+"/vm/status", "application/merge-patch+json", `{"status":{"ready":false}}`)
	f.Add("PUT", actions+"stop", "", `{"gracePeriod":0}`)
	f.Add("PUT", actions+"addvolume", "", `{"name":"v","disk":{"disk":{"bus":"scsi"}},"volumeSource":{"dataVolume":{"name":"v"}}}`)
	f.Add("DELETE", vms+"/vm?gracePeriodSeconds=1", "", `{"preconditions":{"uid":"a"}}`)
	f.Add("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", "", `{"spec":{"user":"a","resourceAttributes":{"verb":"get"}}}`)
	f.Add("POST", faultsPath, "", "status=500\ndrop-watches resource=pods")
	f.Fuzz(func(t *testing.T, method, target, mediaType, body string) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel() // ends a watch
		r, err := http.NewRequestWithContext(ctx, method, target, strings.NewReader(body))
		if err != nil {
			t.Skip("invalid request")
		}
		r.Header = http.Header{"Authorization": {"Bearer token"}, "Content-Type": {mediaType}, "Accept": {mediaType}}
		a, err := newIdleAPI(t, fuzzedVM)
		require.NoError(t, err)
		before, w := a.store.Revision(), httptest.NewRecorder()
		a.ServeHTTP(w, r)
		if a.store.Revision() != before && r.URL.Path != faultsPath {
			require.NotEqual(t, http.MethodGet, r.Method)
			require.Less(t, w.Code, http.StatusBadRequest, w.Body)
			requireReadable(t, a.store)
		}
	})
}

func FuzzFleet(f *testing.F) {
	f.Add(fuzzedVM)
	f.Add("apiVersion: v1\nkind: NodeList\nitems:\n- metadata: {name: a}\n  spec: {unschedulable: yes}\n")
	f.Add("apiVersion: cdi.kubevirt.io/v1beta1\nkind: DataVolume\nmetadata: {name: a}\nspec: {source: {blank: {}}, storage: {}}\n")
	f.Add("apiVersion: cdi.kubevirt.io/v1beta1\nkind: DataVolume\nmetadata: {name: a}\n")
	f.Fuzz(func(t *testing.T, manifests string) {
		if a, err := newIdleAPI(t, manifests); err == nil {
			requireReadable(t, a.store)
		}
	})
}

func FuzzParseRule(f *testing.F) {
	f.Add("verb=patch resource=virtualmachines status=429 retry-after=1s times=2")
	f.Add("latency=1.5ms drop")
	f.Fuzz(func(t *testing.T, text string) {
		rule, err := ParseRule(text)
		if err != nil {
			return
		}
		again, err := ParseRule(rule.String())
		require.NoError(t, err)
		require.Equal(t, rule, again)
	})
}
