package e2e

import (
	"bufio"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

const (
	imageKey   = "hunter2"
	imageQuery = "?api_key=" + imageKey
)

// newImageQueryEnv has users of every kind, who can and who cannot insert media.
func newImageQueryEnv(t *testing.T) *tenantEnv {
	t.Helper()
	list := allowVerb("list", "virtualmachines")
	users := []sim.User{serviceAccount("reader", list), serviceAccount("writer", list, allowVerb("update", "virtualmachines"))}
	p, cluster := startFastCluster(t, sim.Options{Users: users}, func(c *Config) {
		c.Namespace, c.Audiences = ReplicaNamespace, []string{"bmc"}
		c.Users = append(c.Users, User(t, Operator, auth.Operator, "cp1"), User(t, readOnlyUser, auth.ReadOnly, "cp1"))
	})
	kube := kubernetes.NewForConfigOrDie(cluster.RESTConfig())
	env := &tenantEnv{Product: p, t: t, kube: kube, virt: simcluster.Virt(t, cluster), serverSecrets: kube.CoreV1().Secrets(ReplicaNamespace)}
	env.storeHashes(map[string][2]string{"node-1": {"bmc", Password}})
	return env
}

// recordStream returns a function that reads the user's event stream up to a line that contains last.
func recordStream(t *testing.T, p *Product, header http.Header) (readUntil func(last string) string) {
	t.Helper()
	response, err := harness.Client{URL: p.URL, Header: header}.With(acceptEvents).Open(t.Context(), "GET "+eventServiceURI+"/SSE", nil)
	require.NoError(t, err)
	t.Cleanup(func() { _ = response.Body.Close() })
	return func(last string) string {
		var all strings.Builder
		for lines := bufio.NewScanner(response.Body); !strings.Contains(lines.Text(), last); all.WriteString(lines.Text()) {
			require.True(t, lines.Scan(), "the stream has ended: %v", lines.Err())
		}
		return all.String()
	}
}

// useSignedImages leaves node-1 with a CD, an HttpBootUri and a failed USB stick, after rejected requests.
func (env *tenantEnv) useSignedImages(server string) {
	t := env.t
	t.Helper()
	const system = "/redfish/v1/Systems/cp1.node-1"
	for _, image := range []string{server + "/missing.iso" + imageQuery, server + "/a.iso#" + imageKey, "ftp://127.0.0.1/a.iso" + imageQuery} {
		require.Equal(t, http.StatusBadRequest, env.insert(t, "cp1.node-1", image).Status)
	}
	boot := env.Do(t, Admin, http.MethodPatch, system, map[string]any{"Boot": httpBoot("Once", server+"/a.iso"+imageQuery)})
	require.Equal(t, http.StatusOK, boot.Status, boot.Text)
	env.waitCd(t, "cp1.node-1", "Enabled")
	insert := env.Do(t, Admin, http.MethodPost, system+"/VirtualMedia/USBStick/Actions/VirtualMedia.InsertMedia",
		map[string]any{"Image": server + "/vanishing.iso" + imageQuery})
	require.Equal(t, http.StatusAccepted, insert.Status, insert.Text)
	harness.Eventually(t, func() bool { return env.Get(t, Admin, system+"/VirtualMedia/USBStick")["Inserted"] == false }, "the import fails")

	_, err := env.kube.CoreV1().Events("cp1").Create(t.Context(), &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Name: "quote"}, InvolvedObject: corev1.ObjectReference{Kind: "VirtualMachine", Namespace: "cp1", Name: "node-1"},
		Reason: "Quoted", Message: "failed to fetch " + server + "/a.iso" + imageQuery,
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return strings.Contains(fmt.Sprint(env.Get(t, Admin, system+"/LogServices/Events/Entries")), "Quoted")
	}, "the log has the Event")
}

// readEverything returns all that the client can read. The administrator reads each resource first, to fill the cache.
func (env *tenantEnv) readEverything(header http.Header) string {
	var all strings.Builder
	seen := map[string]bool{}
	for next := []string{"/redfish/v1/"}; len(next) > 0; next = next[1:] {
		if seen[next[0]] {
			continue
		}
		seen[next[0]] = true
		env.Do(env.t, Admin, http.MethodHead, next[0], nil)
		response := env.Send(env.t, header, "GET "+next[0], nil)
		all.WriteString(response.Text)
		next = append(next, collectLinks(response.Body)...)
		if monitor, ok := response.Body["TaskMonitor"].(string); ok {
			next = append(next, monitor)
		}
	}
	require.Contains(env.t, all.String(), "TaskAborted")
	for _, uri := range []string{"Systems?$expand=.($levels=3)", "Managers/cp1.node-1?$expand=*($levels=2)", "Systems/cp1.node-1?$select=Boot/HttpBootUri"} {
		response := env.Send(env.t, header, "GET /redfish/v1/"+uri, nil)
		require.Contains(env.t, response.Text, `"http://127.0.0.1:`, uri)
		all.WriteString(response.Text)
	}
	return all.String()
}

func (env *tenantEnv) countWithImage(header http.Header, image string) any {
	filter := url.QueryEscape("Image eq '" + image + "'")
	return env.Send(env.t, header, "GET /redfish/v1/Systems/cp1.node-1/VirtualMedia?$filter="+filter, nil).Body["Members@odata.count"]
}

func TestOnlyUsersWhoCanInsertMediaSeeThePathAndTheQuery(t *testing.T) {
	t.Parallel()
	env, server := newImageQueryEnv(t), serveImages(t).URL
	readStream := recordStream(t, env.Product, BasicHeader(readOnlyUser))
	env.useSignedImages(server)
	require.NotContains(t, readStream("TaskAborted"), imageKey)
	image, cd := server+"/a.iso", "GET "+cdURI("cp1.node-1")
	etag := env.Send(t, BasicHeader(Admin), cd, nil).Header.Get("ETag")

	for name, header := range map[string]http.Header{"ReadOnly": BasicHeader(readOnlyUser), "token": bearer(fakeToken("reader"))} {
		everything := env.readEverything(header)
		require.Zero(t, strings.Count(everything, imageKey), name)
		require.Zero(t, strings.Count(everything, "a.iso")+strings.Count(everything, "vanishing"), name)
		response := env.Send(t, header, cd, nil)
		require.Equal(t, server, response.Body["Image"], name)
		require.NotEqual(t, etag, response.Header.Get("ETag"), "%s: the ETag would confirm a guess", name)
		require.EqualValues(t, 0, env.countWithImage(header, image+imageQuery), name)
		require.EqualValues(t, 0, env.countWithImage(header, image), name)
		for _, guess := range []string{imageQuery, "?api_key=wrong"} {
			patch := env.Send(t, header, "PATCH "+cdURI("cp1.node-1"), map[string]any{"Image": image + guess, "Inserted": false})
			require.Equal(t, http.StatusForbidden, patch.Status, "%s: %s", name, guess)
		}
	}

	env.waitStatus(http.StatusOK, "bmc", Password, "Systems/cp1.node-1")
	for name, header := range map[string]http.Header{"Operator": BasicHeader(Operator), "token": bearer(fakeToken("writer")), "per-VM": harness.Basic("bmc", Password)} {
		require.Equal(t, image+imageQuery, env.Send(t, header, cd, nil).Body["Image"], name)
		require.Contains(t, env.Send(t, header, "GET /redfish/v1/Systems/cp1.node-1", nil).Text, `"HttpBootUri":"`+image+imageQuery, name)
		require.EqualValues(t, 1, env.countWithImage(header, image+imageQuery), name)
	}
	env.requireKeyIsNotRecorded()
}

// requireKeyIsNotRecorded checks the server's Kubernetes Events, its log and its metrics.
func (env *tenantEnv) requireKeyIsNotRecorded() {
	t := env.t
	t.Helper()
	env.Stop()
	events, err := env.kube.CoreV1().Events("cp1").List(t.Context(), metav1.ListOptions{FieldSelector: "reportingComponent=kubevirt-redfish"})
	require.NoError(t, err)
	require.NotEmpty(t, events.Items)
	metrics, err := env.Metrics.Gather()
	require.NoError(t, err)
	require.NotContains(t, fmt.Sprint(events, metrics, env.Log), imageKey)
}
