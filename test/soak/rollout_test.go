package soak

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const (
	requestsPerSecond = 200
	rolloutVMs        = 200
	// ownVM has its own credentials, with the user name ownUser.
	ownVM                e2e.GeneratedVM = 1
	ownUser, createdUser auth.UserName   = "bmc", "created"
)

// Each acknowledged change must also have exactly one Kubernetes Event, whichever replica has handled it.
func TestRollingRestart(t *testing.T) {
	tier.Full(t, "waits for replicas to shut down")
	rollouts := 1
	if *enabled {
		rollouts = 10
	}
	for name, spec := range map[string]rolloutSpec{"shipped Deployment": shippedRollout(t), "legacy Deployment": legacyRollout} {
		t.Run(name, func(t *testing.T) {
			cluster, events := startRolloutCluster(t)
			d := &deployment{rolloutSpec: spec, service: startService(t), flags: e2e.ReplicaFlags(t, cluster.RESTConfig())}
			d.rollOut(t)
			l := newLoad(t, d.service.address)
			cluster.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachines", Latency: 500 * time.Millisecond}) // as in a large cluster
			stop, begin := l.start(t), time.Now()
			for range rollouts {
				d.rollOut(t)
			}
			stop()
			elapsed, sent := time.Since(begin), l.sent.Load()
			rate := float64(sent) / elapsed.Seconds()
			t.Logf("%d rollouts in %.0f s, %d requests (%.0f/s), %d changes, %d lost:%s",
				rollouts, elapsed.Seconds(), sent, rate, l.changes.Load(), l.lost.Load(), &l.counts)
			require.Zero(t, l.lost.Load())
			if *enabled {
				require.Greater(t, rate, 0.95*requestsPerSecond, "the replicas or the machine cannot keep up")
			}
			harness.EventuallyWithin(t, *patience, func() bool { return events.Load() >= l.changes.Load() }, "Events are missing")
			require.Equal(t, l.changes.Load(), events.Load())
		})
	}
}

// startRolloutCluster also returns the number of Events that the replicas have created.
func startRolloutCluster(t *testing.T) (*sim.Server, *atomic.Int64) {
	t.Helper()
	cluster, err := sim.Start(context.WithoutCancel(t.Context()), sim.Options{Fleet: sim.Generate(rolloutVMs), Delays: &sim.Delays{}})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	kube := kubernetes.NewForConfigOrDie(cluster.RESTConfig())
	_, err = kube.CoreV1().Secrets(ownVM.Namespace()).Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "bmc", Labels: map[string]string{markers.Credentials: "true"}},
		Type:       corev1.SecretTypeBasicAuth, Data: map[string][]byte{"username": []byte(ownUser), "password": []byte(e2e.Password)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = kubevirtclient.NewForConfigOrDie(cluster.RESTConfig()).KubevirtV1().VirtualMachines(ownVM.Namespace()).Patch(t.Context(),
		ownVM.Name(), types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+markers.Credentials+`":"bmc"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	watcher, err := kube.CoreV1().Events("").Watch(t.Context(), metav1.ListOptions{FieldSelector: "reportingComponent=" + markers.Product})
	require.NoError(t, err)
	var events atomic.Int64
	go func() {
		for e := range watcher.ResultChan() {
			if e.Type == watch.Added {
				events.Add(1)
			}
		}
	}()
	return cluster, &events
}

// load sends a mix of requests at a fixed rate, however long they take.
type load struct {
	pool                connectionPool
	session             http.Header // opened before the first rollout
	sent, lost, changes atomic.Int64
	counts              counts
}

func newLoad(t *testing.T, address string) *load {
	t.Helper()
	l := &load{pool: newConnectionPool(address), counts: counts{values: map[string]int{}}}
	t.Cleanup(l.pool.close)
	l.session, _ = l.logIn(t.Context())
	account := map[string]any{"UserName": createdUser, "Password": e2e.Password, "RoleId": "Operator"}
	require.NotNil(t, l.send(t.Context(), "account", l.session, "POST /redfish/v1/AccountService/Accounts", account), "%s", &l.counts)
	accepted := 0
	poll.Until(t, func() bool {
		_, response, _ := l.pool.send(t.Context(), e2e.BasicHeader(createdUser), "GET "+ownVM.URI(), nil)
		if accepted++; response.Status != http.StatusOK {
			accepted = 0
		}
		return accepted == 10
	}, *patience, 10*time.Millisecond, "the account does not reach both replicas")
	return l
}

// start runs the load until stop, which waits for the responses.
func (l *load) start(t *testing.T) (stop func()) {
	t.Helper()
	running, cancel := context.WithCancel(t.Context())
	var group sync.WaitGroup
	group.Go(func() {
		for i, begin := 0, time.Now(); running.Err() == nil; i++ {
			time.Sleep(time.Until(begin.Add(time.Duration(i) * time.Second / requestsPerSecond)))
			group.Go(func() { l.step(t.Context(), i) })
		}
	})
	stop = func() { cancel(); group.Wait() }
	t.Cleanup(stop)
	return stop
}

// step sends request i of the mix.
func (l *load) step(ctx context.Context, i int) {
	const cycle = 40
	running := e2e.GeneratedVM(i / cycle * 2 % rolloutVMs)
	switch n := i % cycle; {
	case n == 0:
		l.change(ctx, "reset", "POST "+running.URI()+"/Actions/ComputerSystem.Reset", map[string]any{"ResetType": "ForceRestart"})
	case n == 1:
		l.change(ctx, "PATCH", "PATCH "+(running+1).URI(), map[string]any{"AssetTag": fmt.Sprint(i)})
	case i%requestsPerSecond == 2:
		if session, uri := l.logIn(ctx); session != nil {
			l.send(ctx, "read with a new session", session, "GET "+running.URI(), nil)
			l.send(ctx, "logout", session, "DELETE "+uri, nil)
		}
	case n%4 == 0:
		l.send(ctx, "read with an old session", l.session, "GET "+running.URI(), nil)
	default:
		user := []auth.UserName{e2e.Admin, createdUser, ownUser}[n%4-1]
		l.send(ctx, "read as "+string(user), e2e.BasicHeader(user), "GET "+ownVM.URI(), nil)
	}
}

func (l *load) change(ctx context.Context, name, request string, body any) {
	if l.send(ctx, name, l.session, request, body) != nil {
		l.changes.Add(1)
	}
}

// logIn returns the header and URI of a new session, or nil.
func (l *load) logIn(ctx context.Context) (http.Header, string) {
	header := l.send(ctx, "login", nil, "POST "+sessionsURI, map[string]any{"UserName": e2e.Admin, "Password": e2e.Password})
	if header == nil {
		return nil, ""
	}
	return http.Header{"X-Auth-Token": header["X-Auth-Token"]}, header.Get("Location")
}

// send returns the response's header, or nil if the request is lost: it has no response, or one other than 2xx.
func (l *load) send(ctx context.Context, name string, header http.Header, request string, body any) http.Header {
	l.sent.Add(1)
	kind, response, err := l.pool.send(ctx, header, request, body)
	switch {
	case err != nil:
		l.counts.add(fmt.Sprintf("lost: %s: %v", kind, rootCause(err)))
	case response.Status >= http.StatusMultipleChoices:
		l.counts.add(fmt.Sprintf("lost: %s: status %d", name, response.Status))
	default:
		l.counts.add("succeeded: " + string(kind))
		return response.Header
	}
	l.lost.Add(1)
	return nil
}

// rootCause omits the URL and addresses, so that equal errors are counted together.
func rootCause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}
