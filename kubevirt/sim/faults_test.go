package sim_test

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestFaultSyntaxRoundTrips(t *testing.T) {
	for text, want := range map[string]sim.Rule{
		"verb=list resource=virtualmachines status=500 times=3":      {Verb: "list", Resource: "virtualmachines", Status: 500, Times: 3},
		"status=429 retry-after=2s":                                  {Status: 429, RetryAfter: 2 * time.Second},
		"group=subresources.kubevirt.io latency=1m0s":                {Group: "subresources.kubevirt.io", Latency: time.Minute},
		"drop-answer resource=virtualmachines/start user=someone":    {Resource: "virtualmachines/start", User: "someone", DropAnswer: true},
		"resource=virtualmachineinstances verb=watch watch-lag=30ms": {Resource: "virtualmachineinstances", Verb: "watch", WatchLag: 30 * time.Millisecond},
		"deny":                      {Deny: true},
		"hang":                      {Hang: true},
		"drop":                      {Drop: true},
		"drop verb=get latency=5ms": {Drop: true, Verb: "get", Latency: 5 * time.Millisecond},
	} {
		t.Run(text, func(t *testing.T) {
			rule, err := sim.ParseRule(text)
			require.NoError(t, err)
			require.Equal(t, want, rule)
			reparsed, err := sim.ParseRule(rule.String())
			require.NoError(t, err)
			require.Equal(t, want, reparsed)
		})
	}
}

func TestInvalidFaultsAreRejected(t *testing.T) {
	for text, want := range map[string]string{
		"":                          "fault: no effect specified (see kubevirt-redfish simulate --help)",
		"verb=list times=3":         "fault: no effect specified (see kubevirt-redfish simulate --help)",
		"stauts=500":                `fault: unknown option "stauts=500" (see kubevirt-redfish simulate --help)`,
		"deny=true":                 `fault: unknown option "deny=true" (see kubevirt-redfish simulate --help)`,
		"status":                    `fault: unknown option "status" (see kubevirt-redfish simulate --help)`,
		"status=often":              `fault: invalid option "status=often": strconv.Atoi: parsing "often": invalid syntax`,
		"latency=5":                 `fault: invalid option "latency=5": time: missing unit in duration "5"`,
		"status=200":                "fault: status 200 must be between 400 and 599",
		"status=500 hang":           "fault: status, deny, hang, drop and drop-answer are mutually exclusive",
		"verb=put drop":             `fault: unknown verb "put": must be one of get, list, watch, create, update, patch, delete, deletecollection`,
		"resource=vms drop":         `fault: unknown resource "vms"`,
		"drop times=-1":             "fault: counts and durations must not be negative",
		"expire":                    "fault: expire takes exactly one option, resource=PLURAL",
		"drop-watches resource=pos": `fault: unknown resource "pos"`,
	} {
		require.EqualError(t, (&sim.Faults{}).Inject(text), want)
	}
}

// requestFaults sends a request to /faults as the given user.
func requestFaults(t *testing.T, c cluster, user, method, body string) (int, string) {
	t.Helper()
	client, err := rest.HTTPClientFor(c.RESTConfigFor(user))
	require.NoError(t, err)
	r, err := http.NewRequestWithContext(t.Context(), method, c.URL()+"/faults", strings.NewReader(body))
	require.NoError(t, err)
	response, err := client.Do(r)
	require.NoError(t, err)
	b, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	return response.StatusCode, string(b)
}

func TestFaultsOverHTTP(t *testing.T) {
	c := startCluster(t, sim.Options{Users: []sim.User{{Name: "guest", Token: "t"}}})
	list := func() error {
		_, err := c.virt.KubevirtV1().VirtualMachines("").List(t.Context(), metav1.ListOptions{})
		return err
	}
	code, _ := requestFaults(t, c, "guest", http.MethodPost, "drop")
	require.Equal(t, http.StatusForbidden, code)
	code, text := requestFaults(t, c, sim.DefaultUser, http.MethodPost, "resource=virtualmachines status=404\n\nresource=pods deny\n")
	require.Equal(t, http.StatusOK, code, text)
	require.Equal(t, "resource=virtualmachines status=404\ndeny resource=pods\n", text)
	require.True(t, apierrors.IsNotFound(list()))
	code, text = requestFaults(t, c, sim.DefaultUser, http.MethodPost, "nonsense")
	require.Equal(t, http.StatusBadRequest, code)
	require.Contains(t, text, "unknown option")
	code, text = requestFaults(t, c, sim.DefaultUser, http.MethodDelete, "")
	require.Equal(t, http.StatusOK, code)
	require.Empty(t, text)
	require.NoError(t, list())
}

func TestHangFaultNeverResponds(t *testing.T) {
	c := startCluster(t, sim.Options{})
	require.NoError(t, c.Faults().Inject("verb=list resource=pods hang"))
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_, err := c.kube.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
	require.ErrorIs(t, err, context.DeadlineExceeded)
	c.Faults().Clear() // times=1 would be racy: the first request may time out before it arrives
	_, err = c.kube.CoreV1().Pods("").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
}

func TestRemovingRuleReleasesDelayedRequests(t *testing.T) {
	c := startCluster(t, sim.Options{})
	for name, remove := range map[string]func(removeRule func()){
		"remove one": func(removeRule func()) { removeRule() },
		"clear all":  func(func()) { requestFaults(t, c, sim.DefaultUser, http.MethodDelete, "") },
	} {
		t.Run(name, func(t *testing.T) {
			result := make(chan error, 1)
			removeRule := c.Faults().Add(sim.Rule{Verb: "list", Resource: "pods", Latency: time.Hour, Status: http.StatusInternalServerError})
			go func() { _, err := c.kube.CoreV1().Pods("").List(t.Context(), metav1.ListOptions{}); result <- err }()
			require.Never(t, func() bool { return len(result) > 0 }, 100*time.Millisecond, 10*time.Millisecond)
			remove(removeRule)
			require.NoError(t, <-result)
		})
	}
}

func TestRejectedListOfFaultsAddsNone(t *testing.T) {
	c := startCluster(t, sim.Options{})
	code, _ := requestFaults(t, c, sim.DefaultUser, http.MethodPost, "verb=patch status=409\nnonsense=1\n")
	require.Equal(t, http.StatusBadRequest, code)

	_, active := requestFaults(t, c, sim.DefaultUser, http.MethodGet, "")
	require.Empty(t, active)
}
