package serve

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const adminSecret = "admin"

// adminFixture is a simulated cluster for the Secret with the admin's password.
type adminFixture struct {
	*sim.Server
	client  kubernetes.Interface
	secrets corev1client.SecretInterface
}

func newAdminFixture(t *testing.T) *adminFixture {
	t.Helper()
	cluster, err := sim.Start(t.Context(), sim.Options{})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	require.NoError(t, ensureNamespace(t.Context(), cluster.RESTConfig()))
	client, err := kubernetes.NewForConfig(withAuthRateLimit(cluster.RESTConfig()))
	require.NoError(t, err)
	return &adminFixture{cluster, client, client.CoreV1().Secrets(simulatedNamespace)}
}

// renderedSecret is the chart's Secret, with the password if one is given.
func renderedSecret(password ...string) *corev1.Secret {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: adminSecret}, Type: corev1.SecretTypeBasicAuth, Data: map[string][]byte{"username": []byte("admin")},
	}
	for _, text := range password {
		secret.Data["password"] = []byte(text)
	}
	return secret
}

func (f *adminFixture) create(t *testing.T, secret *corev1.Secret) *corev1.Secret {
	t.Helper()
	secret, err := f.secrets.Create(t.Context(), secret, metav1.CreateOptions{})
	require.NoError(t, err)
	return secret
}

func (f *adminFixture) read(t *testing.T) *corev1.Secret {
	t.Helper()
	secret, err := f.secrets.Get(t.Context(), adminSecret, metav1.GetOptions{})
	require.NoError(t, err)
	return secret
}

func (f *adminFixture) replace(t *testing.T, with *corev1.Secret) {
	t.Helper()
	secret := f.read(t)
	secret.Data = with.Data
	_, err := f.secrets.Update(t.Context(), secret, metav1.UpdateOptions{})
	require.NoError(t, err)
}

func (f *adminFixture) replica(log *strings.Builder) *adminPassword {
	return &adminPassword{client: f.client, namespace: simulatedNamespace, name: adminSecret, logger: slog.New(slog.NewTextHandler(log, nil))}
}

func TestReplicasAgreeOnOneGeneratedPasswordAndDoNotLogIt(t *testing.T) {
	f := newAdminFixture(t)
	f.create(t, renderedSecret())
	logs := make([]strings.Builder, 4)
	var replicas []*adminPassword
	var group errgroup.Group
	for i := range logs {
		replica := f.replica(&logs[i])
		replicas = append(replicas, replica)
		group.Go(func() error { return replica.load(t.Context()) })
	}
	require.NoError(t, group.Wait())

	stored := f.read(t).Data
	require.Equal(t, "admin", string(stored["username"]))
	require.True(t, auth.IsGeneratedPassword(string(stored["password"])))
	var log string
	for i, replica := range replicas {
		require.Equal(t, stored["password"], replica.current())
		log += logs[i].String()
	}
	require.Equal(t, 1, strings.Count(log, "generated the admin password"))
	require.NotContains(t, log, string(stored["password"]))
}

func TestExistingAdminPasswordIsNotWritten(t *testing.T) {
	f := newAdminFixture(t)
	before := f.create(t, renderedSecret("mine"))
	replica := f.replica(&strings.Builder{})
	require.NoError(t, replica.load(t.Context()))
	require.Equal(t, "mine", string(replica.current()))
	require.Equal(t, before.ResourceVersion, f.read(t).ResourceVersion)
}

func TestAdminPasswordThatIsNotStoredIsNotUsed(t *testing.T) {
	f := newAdminFixture(t)
	replica := f.replica(&strings.Builder{})
	require.True(t, apierrors.IsNotFound(replica.load(t.Context())), "the server does not create the Secret")

	f.create(t, renderedSecret())
	require.NoError(t, f.Faults().Inject("verb=update resource=secrets deny"))
	require.True(t, apierrors.IsForbidden(replica.load(t.Context())))
	require.Empty(t, replica.current())
}

func TestRemovedAdminPasswordIsRestoredAndAnEmptyOneIsGenerated(t *testing.T) {
	f := newAdminFixture(t)
	f.create(t, renderedSecret("first"))
	s := process{}.newServer(slog.New(slog.DiscardHandler))
	s.options.AdminPasswordSecret = adminSecret
	stop, err := s.startAdminPassword(t.Context(), &hostingCluster{config: f.RESTConfig(), namespace: simulatedNamespace})
	require.NoError(t, err)
	defer stop()
	settled := func() (password string) {
		require.Eventually(t, func() bool {
			password = string(f.read(t).Data["password"])
			return strings.TrimSpace(password) != "" && password == string(s.storedPassword())
		}, poll.Timeout, 5*time.Millisecond)
		return password
	}

	f.replace(t, renderedSecret("edited"))
	require.Equal(t, "edited", settled())
	f.replace(t, renderedSecret())
	require.Equal(t, "edited", settled())

	f.replace(t, renderedSecret("\n"))
	generated := settled()
	require.NotEqual(t, "edited", generated)

	require.NoError(t, f.secrets.Delete(t.Context(), adminSecret, metav1.DeleteOptions{}))
	f.create(t, renderedSecret())
	require.NotEqual(t, generated, settled())
}
