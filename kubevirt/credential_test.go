package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// wallet is the credentials of a cluster, with a clock and all that they report.
type wallet struct {
	*Credentials
	secrets  corev1client.SecretInterface
	reads    *atomic.Int64
	reported atomic.Pointer[[]auth.MachineCredential]
	passed   atomic.Int64
	machines map[model.Key]*model.Machine
}

func walletOf(t *testing.T) *wallet {
	t.Helper()
	cluster, secrets := apitest.StartCluster(t)
	client, reads := apitest.CountingClient(t, cluster)
	w := &wallet{secrets: secrets, reads: reads, machines: map[model.Key]*model.Machine{}}
	start := time.Unix(1_700_000_000, 0)
	w.Credentials = NewCredentials(client, "cp1", slog.New(slog.DiscardHandler), func() time.Time { return start.Add(time.Duration(w.passed.Load())) })
	w.lookup = func(k model.Key) *model.Machine { return w.machines[k] }
	w.OnChange(func(all []auth.MachineCredential) { w.reported.Store(&all) })
	return w
}

// names are the machines that have credentials.
func (w *wallet) names() []string {
	names := []string{}
	for _, c := range *w.reported.Load() {
		names = append(names, c.Machine.Name)
	}
	slices.Sort(names)
	return names
}

func (w *wallet) pass(d time.Duration) { w.passed.Add(int64(d)) }

// put makes machines that name a Secret each, or all the same one.
func (w *wallet) put(t *testing.T, secret string, machines ...string) {
	t.Helper()
	for _, name := range machines {
		vm := modeltest.VM("cp1", name, 1)
		vm.Annotations.Credentials = secret
		if secret == "" {
			vm.Annotations.Credentials = "of-" + name
		}
		m := &model.Machine{Key: vm.Key, VM: vm}
		w.machines[vm.Key] = m
		w.onMachineChange(vm.Key, m)
	}
	w.publish()
}

func (w *wallet) make(t *testing.T, name, password string) {
	t.Helper()
	_, err := w.secrets.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte("admin"), "password": []byte(password)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func (w *wallet) tick(t *testing.T) int64 {
	t.Helper()
	before := w.reads.Load()
	w.pollSecrets(t.Context())
	return w.reads.Load() - before
}

// While credentials change all the time they are reported a few times in a second, the last ones as well.
func TestManyChangesAreReportedTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCredentials(nil, "", slog.New(slog.DiscardHandler), nil)
		var reports, last atomic.Int64
		c.OnChange(func(all []auth.MachineCredential) { reports.Add(1); last.Store(int64(len(all))) })
		c.lookup = func(k model.Key) *model.Machine {
			return &model.Machine{Key: k, VM: modeltest.VM(k.Namespace, k.Name, 1)}
		}
		hash, err := auth.HashPassword("pw")
		require.NoError(t, err)
		ctx, end := context.WithCancel(t.Context())
		over := make(chan struct{})
		go func() { c.Run(ctx); close(over) }()
		data := map[string][]byte{}
		for i := range 100 {
			name := fmt.Sprint("m", i)
			record, err := json.Marshal(markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: name, Username: "admin", Hash: hash})
			require.NoError(t, err)
			data = maps.Clone(data)
			data["uid-cp1-"+name] = record
			c.setGenerated(data)
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(publishInterval)
		synctest.Wait()
		require.EqualValues(t, 100, last.Load())
		require.LessOrEqual(t, reports.Load(), int64(1+2+time.Second/publishInterval))
		end()
		<-over
	})
}

// A Secret is read once for all machines that name it, again every 15 s, and no more once none names it.
func TestSecretsAreReadAgainAndAgain(t *testing.T) {
	w := walletOf(t)
	w.make(t, "shared", "pw")
	w.put(t, "shared", "a", "b")
	require.EqualValues(t, 1, w.tick(t))
	require.Equal(t, []string{"a", "b"}, w.names())
	require.Zero(t, w.tick(t))
	w.pass(pollInterval - 1)
	require.Zero(t, w.tick(t))
	w.pass(1)
	require.EqualValues(t, 1, w.tick(t))
	for k := range w.machines {
		w.onMachineChange(k, &model.Machine{Key: k})
	}
	w.publish()
	require.Empty(t, w.names())
	w.pass(time.Hour)
	require.Zero(t, w.tick(t))
}

// Those that are used are read in time however many there are that are not.
func TestUsedSecretsComeBeforeIdleOnes(t *testing.T) {
	w := walletOf(t)
	var machines []string
	for i := range 3 * maxIdleReads {
		machines = append(machines, fmt.Sprintf("m%02d", i))
		w.make(t, "of-"+machines[i], "pw")
	}
	w.put(t, "", machines...)
	require.EqualValues(t, len(machines), w.tick(t), "new ones are read at once")
	used := w.Credentials.secrets[model.Key{Namespace: "cp1", Name: "of-m29"}]
	for range 10 {
		require.True(t, used.Use())
		w.pass(pollInterval)
		require.EqualValues(t, maxIdleReads+1, w.tick(t))
		require.True(t, used.Use(), "it is never too old")
	}
}

func TestMostReadsOfATickAreBounded(t *testing.T) {
	w := walletOf(t)
	for i := range 2 * maxActiveReads {
		w.put(t, "", fmt.Sprint("m", i))
	}
	require.EqualValues(t, maxActiveReads, w.tick(t))
	require.EqualValues(t, maxActiveReads, w.tick(t))
	require.Zero(t, w.tick(t))
}

// Many changes at once are one report, which costs as much as there are machines.
func TestWhatATickFindsIsReportedOnce(t *testing.T) {
	w := walletOf(t)
	for i := range maxIdleReads {
		name := fmt.Sprint("m", i)
		w.make(t, "of-"+name, "pw")
		w.put(t, "", name)
	}
	reports := 0
	w.OnChange(func(all []auth.MachineCredential) { reports++; w.reported.Store(&all) })
	reports = 0
	w.tick(t)
	require.Equal(t, 1, reports)
	require.Len(t, w.names(), maxIdleReads)
	w.pass(pollInterval)
	w.tick(t)
	require.Equal(t, 1, reports, "nothing has changed")
}

func TestAWrongPasswordMakesTheSecretDue(t *testing.T) {
	for _, id := range []string{"cp1.a", "a"} {
		w := walletOf(t)
		w.make(t, "of-a", "pw")
		w.put(t, "", "a", "b")
		w.tick(t)
		w.Suspect(id)
		require.Zero(t, w.tick(t), "it was read just now")
		w.pass(suspectPollInterval)
		require.EqualValues(t, 1, w.tick(t))
		w.pass(suspectPollInterval)
		require.Zero(t, w.tick(t))
		w.Suspect("cp1.nothing")
		w.Suspect("")
		require.Zero(t, w.tick(t))
	}
}

func TestThoseWhoRenewTogetherReadOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var reads atomic.Int64
		answer := make(chan struct{})
		client, err := kubernetes.NewForConfig(&rest.Config{Host: "http://api.example.test", QPS: -1, Transport: apitest.RoundTripper(func(r *http.Request) (*http.Response, error) {
			reads.Add(1)
			<-answer
			text := `{"kind":"Secret","apiVersion":"v1","metadata":{"namespace":"cp1","name":"of-a"}}`
			return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(text)), Request: r}, nil
		})})
		require.NoError(t, err)
		vm := modeltest.VM("cp1", "a", 1)
		vm.Annotations.Credentials = "of-a"
		c := NewCredentials(client, "", slog.New(slog.DiscardHandler), nil)
		c.onMachineChange(vm.Key, &model.Machine{Key: vm.Key, VM: vm})
		c.publish()
		secret := c.secrets[model.Key{Namespace: "cp1", Name: "of-a"}]
		var group sync.WaitGroup
		for range 64 {
			group.Go(func() {
				if err := secret.Renew(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		synctest.Wait()
		answer <- struct{}{}
		group.Wait()
		require.EqualValues(t, 1, reads.Load())

		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		require.ErrorIs(t, secret.Renew(ctx), context.Canceled, "nobody waits for longer than the client does")
		answer <- struct{}{}
	})
}

// What the controller keeps counts for the machine with the UID, and what is not understood for nobody.
func TestTheControllersSecret(t *testing.T) {
	w := walletOf(t)
	hash, err := auth.HashPassword("pw")
	require.NoError(t, err)
	value := func(change func(*markers.BMCCredentials)) []byte {
		c := markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: "a", Username: "admin", Hash: hash}
		change(&c)
		text, err := json.Marshal(c)
		require.NoError(t, err)
		return text
	}
	vm := modeltest.VM("cp1", "a", 1)
	w.machines[vm.Key] = &model.Machine{Key: vm.Key, VM: vm}
	tests := map[string]struct {
		data map[string][]byte
		want []string
	}{
		"right":            {map[string][]byte{vm.UID: value(func(*markers.BMCCredentials) {})}, []string{"a"}},
		"another UID":      {map[string][]byte{"old": value(func(*markers.BMCCredentials) {})}, []string{}},
		"old and new":      {map[string][]byte{"old": value(func(*markers.BMCCredentials) {}), vm.UID: value(func(*markers.BMCCredentials) {})}, []string{"a"}},
		"another machine":  {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Name = "b" })}, []string{}},
		"a later version":  {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Version = 2 })}, []string{}},
		"no hash":          {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Hash = "pw" })}, []string{}},
		"a name that lies": {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Username = "admin@cp1.b" })}, []string{}},
		"nonsense":         {map[string][]byte{vm.UID: []byte("{")}, []string{}},
		"nothing":          {nil, []string{}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			w.setGenerated(test.data)
			w.publish()
			require.Equal(t, test.want, w.names())
		})
	}
	w.setGenerated(tests["right"].data)
	w.publish()
	w.onMachineChange(vm.Key, &model.Machine{Key: vm.Key})
	w.publish()
	require.Empty(t, w.names(), "the machine is gone")
	w.onMachineChange(vm.Key, w.machines[vm.Key])
	w.publish()
	require.Equal(t, []string{"a"}, w.names())
}
