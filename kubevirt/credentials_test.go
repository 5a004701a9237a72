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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// credentialsFixture is a Credentials on a simulated cluster, with a fake clock and the last published list.
type credentialsFixture struct {
	*Credentials
	secrets   corev1client.SecretInterface
	reads     *atomic.Int64
	published atomic.Pointer[[]auth.MachineCredential]
	elapsed   atomic.Int64
	machines  map[model.Key]*model.Machine
}

func newCredentialsFixture(t *testing.T) *credentialsFixture {
	t.Helper()
	cluster, secrets := apitest.StartCluster(t)
	client, reads := apitest.NewCountingClient(t, cluster)
	f := &credentialsFixture{secrets: secrets, reads: reads, machines: map[model.Key]*model.Machine{}}
	start := time.Unix(1_700_000_000, 0)
	f.Credentials = NewCredentials(client, "cp1", slog.New(slog.DiscardHandler), func() time.Time { return start.Add(time.Duration(f.elapsed.Load())) })
	f.lookup = func(k model.Key) *model.Machine { return f.machines[k] }
	f.OnChange(func(all []auth.MachineCredential) { f.published.Store(&all) })
	return f
}

// vmNames returns the sorted names of the VMs that have credentials.
func (f *credentialsFixture) vmNames() []string {
	names := []string{}
	for _, c := range *f.published.Load() {
		names = append(names, c.Machine.Name)
	}
	slices.Sort(names)
	return names
}

func (f *credentialsFixture) advance(d time.Duration) { f.elapsed.Add(int64(d)) }

// addVMs adds VMs that reference the given Secret. If secret is empty, each references "of-<name>".
func (f *credentialsFixture) addVMs(t *testing.T, secret string, machines ...string) {
	t.Helper()
	for _, name := range machines {
		vm := modeltest.VM("cp1", name, 1)
		vm.Annotations.Credentials = secret
		if secret == "" {
			vm.Annotations.Credentials = "of-" + name
		}
		m := &model.Machine{Key: vm.Key, VM: vm}
		f.machines[vm.Key] = m
		f.onMachineChange(vm.Key, m)
	}
	f.publish()
}

func (f *credentialsFixture) createSecret(t *testing.T, name, password string) {
	t.Helper()
	_, err := f.secrets.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte("admin"), "password": []byte(password)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func (f *credentialsFixture) pollAndCountReads(t *testing.T) int64 {
	t.Helper()
	before := f.reads.Load()
	f.pollSecrets(t.Context())
	return f.reads.Load() - before
}

// A stream of changes is published a few times per second, and the last change is not lost.
func TestPasswordWithALineBreakWorksAndIsLoggedOnce(t *testing.T) {
	f := newCredentialsFixture(t)
	var log strings.Builder
	f.logger = slog.New(slog.NewTextHandler(&log, nil))
	f.createSecret(t, "bmc", "walnut-42\n")
	f.addVMs(t, "bmc", "a")
	for range 2 {
		require.EqualValues(t, 1, f.pollAndCountReads(t))
		f.advance(pollInterval)
	}
	want, err := auth.PlainPassword("walnut-42\n")
	require.NoError(t, err)
	require.Equal(t, want, (*f.published.Load())[0].Password)
	require.Equal(t, 1, strings.Count(log.String(), "contains a line break"))
	require.NotContains(t, log.String(), "walnut")
}

func TestCredentialChangesArePublishedInBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCredentials(nil, "", slog.New(slog.DiscardHandler), nil)
		var publishes, last atomic.Int64
		c.OnChange(func(all []auth.MachineCredential) { publishes.Add(1); last.Store(int64(len(all))) })
		c.lookup = func(k model.Key) *model.Machine {
			return &model.Machine{Key: k, VM: modeltest.VM(k.Namespace, k.Name, 1)}
		}
		hash, err := auth.HashPassword("pw")
		require.NoError(t, err)
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() { c.Run(ctx); close(done) }()
		data := map[string][]byte{}
		for i := range 100 {
			name := fmt.Sprint("m", i)
			entry, err := json.Marshal(markers.BMCCredentials{Version: markers.CredentialsVersion, Namespace: "cp1", Name: name, Username: "admin", Hash: hash})
			require.NoError(t, err)
			data = maps.Clone(data)
			data["uid-cp1-"+name] = entry
			c.setGenerated(data)
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(publishInterval)
		synctest.Wait()
		require.EqualValues(t, 100, last.Load())
		require.LessOrEqual(t, publishes.Load(), int64(1+2+time.Second/publishInterval))
		cancel()
		<-done
	})
}

// A Secret is read once per interval, however many VMs reference it.
func TestSecretsArePolledWhileReferenced(t *testing.T) {
	f := newCredentialsFixture(t)
	f.createSecret(t, "shared", "pw")
	f.addVMs(t, "shared", "a", "b")
	require.EqualValues(t, 1, f.pollAndCountReads(t))
	require.Equal(t, []string{"a", "b"}, f.vmNames())
	require.Zero(t, f.pollAndCountReads(t))
	f.advance(pollInterval - 1)
	require.Zero(t, f.pollAndCountReads(t))
	f.advance(1)
	require.EqualValues(t, 1, f.pollAndCountReads(t))
	for k := range f.machines {
		f.onMachineChange(k, &model.Machine{Key: k})
	}
	f.publish()
	require.Empty(t, f.vmNames())
	f.advance(time.Hour)
	require.Zero(t, f.pollAndCountReads(t))
}

func TestActiveSecretsArePolledBeforeIdleOnes(t *testing.T) {
	f := newCredentialsFixture(t)
	var machines []string
	for i := range 3 * maxIdleReads {
		machines = append(machines, fmt.Sprintf("m%02d", i))
		f.createSecret(t, "of-"+machines[i], "pw")
	}
	f.addVMs(t, "", machines...)
	require.EqualValues(t, len(machines), f.pollAndCountReads(t), "new Secrets are read immediately")
	used := f.Credentials.secrets[model.Key{Namespace: "cp1", Name: "of-m29"}]
	for range 10 {
		require.True(t, used.Use())
		f.advance(pollInterval)
		require.EqualValues(t, maxIdleReads+1, f.pollAndCountReads(t))
		require.True(t, used.Use(), "an active Secret never expires")
	}
}

func TestSecretReadsPerPollAreBounded(t *testing.T) {
	f := newCredentialsFixture(t)
	for i := range 2 * maxActiveReads {
		f.addVMs(t, "", fmt.Sprint("m", i))
	}
	require.EqualValues(t, maxActiveReads, f.pollAndCountReads(t))
	require.EqualValues(t, maxActiveReads, f.pollAndCountReads(t))
	require.Zero(t, f.pollAndCountReads(t))
}

// Publishing is linear in the number of VMs, so it must not happen per Secret.
func TestOnePollPublishesOnce(t *testing.T) {
	f := newCredentialsFixture(t)
	for i := range maxIdleReads {
		name := fmt.Sprint("m", i)
		f.createSecret(t, "of-"+name, "pw")
		f.addVMs(t, "", name)
	}
	publishes := 0
	f.OnChange(func(all []auth.MachineCredential) { publishes++; f.published.Store(&all) })
	publishes = 0
	f.pollAndCountReads(t)
	require.Equal(t, 1, publishes)
	require.Len(t, f.vmNames(), maxIdleReads)
	f.advance(pollInterval)
	f.pollAndCountReads(t)
	require.Equal(t, 1, publishes, "nothing has changed")
}

func TestWrongPasswordTriggersAnEarlyPoll(t *testing.T) {
	for _, id := range []string{"cp1.a", "a"} {
		f := newCredentialsFixture(t)
		f.createSecret(t, "of-a", "pw")
		f.addVMs(t, "", "a", "b")
		f.pollAndCountReads(t)
		f.Suspect(id)
		require.Zero(t, f.pollAndCountReads(t), "the Secret was just read")
		f.advance(suspectPollInterval)
		require.EqualValues(t, 1, f.pollAndCountReads(t))
		f.advance(suspectPollInterval)
		require.Zero(t, f.pollAndCountReads(t))
		f.Suspect("cp1.nothing")
		f.Suspect("")
		require.Zero(t, f.pollAndCountReads(t))
	}
}

func TestConcurrentRenewalsShareOneRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var reads atomic.Int64
		respond := make(chan struct{})
		client, err := kubernetes.NewForConfig(&rest.Config{Host: "http://api.example.test", QPS: -1, Transport: apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			reads.Add(1)
			<-respond
			text := `{"kind":"Secret","apiVersion":"v1","metadata":{"namespace":"cp1","name":"of-a"}}`
			return &http.Response{
				StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(text)),
				Request: r,
			}, nil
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
		respond <- struct{}{}
		group.Wait()
		require.EqualValues(t, 1, reads.Load())

		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		require.ErrorIs(t, secret.Renew(ctx), context.Canceled, "the wait ends with the client's request")
		respond <- struct{}{}
	})
}

// An entry in the controller's Secret applies only to the VM with its UID. Invalid entries are ignored.
func TestGeneratedCredentialsMustMatchTheVM(t *testing.T) {
	f := newCredentialsFixture(t)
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
	f.machines[vm.Key] = &model.Machine{Key: vm.Key, VM: vm}
	tests := map[string]struct {
		data map[string][]byte
		want []string
	}{
		"valid":         {map[string][]byte{vm.UID: value(func(*markers.BMCCredentials) {})}, []string{"a"}},
		"different UID": {map[string][]byte{"old": value(func(*markers.BMCCredentials) {})}, []string{}},
		"old and current UID": {
			map[string][]byte{"old": value(func(*markers.BMCCredentials) {}), vm.UID: value(func(*markers.BMCCredentials) {})}, []string{"a"},
		},
		"different VM name":         {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Name = "b" })}, []string{}},
		"newer format":              {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Version = 2 })}, []string{}},
		"invalid hash":              {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Hash = "pw" })}, []string{}},
		"username names another VM": {map[string][]byte{vm.UID: value(func(c *markers.BMCCredentials) { c.Username = "admin@cp1.b" })}, []string{}},
		"invalid JSON":              {map[string][]byte{vm.UID: []byte("{")}, []string{}},
		"empty Secret":              {nil, []string{}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			f.setGenerated(test.data)
			f.publish()
			require.Equal(t, test.want, f.vmNames())
		})
	}
	f.setGenerated(tests["valid"].data)
	f.publish()
	f.onMachineChange(vm.Key, &model.Machine{Key: vm.Key})
	f.publish()
	require.Empty(t, f.vmNames(), "the VM is deleted")
	f.onMachineChange(vm.Key, f.machines[vm.Key])
	f.publish()
	require.Equal(t, []string{"a"}, f.vmNames())
}

// The fixture also checks that the admission policy allows the write.
func TestOwnerOfALoginIsRecordedOnceTheVMIsExposed(t *testing.T) {
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.patchVM(t, `{"metadata":{"annotations":{"`+markers.Credentials+`":"bmc"}}}`)
	recorded := b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Annotations.LoginOwner != "" })
	require.False(t, plan.HasWork(recorded))

	b.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"another"}}}))
	b.patchVM(t, `{"metadata":{"annotations":{"`+record.LoginOwnerAnnotation+`":null}}}`)
	hidden := b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Annotations.LoginOwner == "" })
	require.True(t, b.nextStep(t, plan.LoginOwnerRule, hidden).IsEmpty())

	b.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Annotations.LoginOwner != "" })
}
