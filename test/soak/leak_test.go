package soak

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// countObjects counts the objects that flows create or replace. A launcher pod counts under its VMI's name.
func (e *environment) countObjects(t *testing.T) map[string]int {
	t.Helper()
	found := map[string]int{}
	for resource, group := range map[string]string{
		"datavolumes": "/apis/cdi.kubevirt.io/v1beta1/", "virtualmachineinstances": "/apis/kubevirt.io/v1/",
		"persistentvolumeclaims": "/api/v1/", "pods": "/api/v1/", "secrets": "/api/v1/",
	} {
		text, err := e.kube.CoreV1().RESTClient().Get().AbsPath(group + resource).DoRaw(t.Context())
		require.NoError(t, err)
		var list metav1.PartialObjectMetadataList
		require.NoError(t, json.Unmarshal(text, &list))
		for _, o := range list.Items {
			if owner := metav1.GetControllerOf(&o); owner != nil && owner.Kind == "VirtualMachineInstance" {
				o.Name = owner.Name
			}
			if o.Namespace != e2e.ReplicaNamespace || o.Name != sessionSecret {
				found[resource+" "+o.Namespace+"/"+o.Name]++
			}
		}
	}
	return found
}

// requireOriginalCluster waits until the cluster has the original objects, and every VM is idle.
func (e *environment) requireOriginalCluster(t *testing.T, original map[string]int) {
	t.Helper()
	var differences []string
	poll.Until(t, func() bool {
		change := e.countObjects(t)
		for name, n := range original {
			change[name] -= n
		}
		differences = e.listBusyVMs(t)
		for _, name := range slices.Sorted(maps.Keys(change)) {
			if change[name] != 0 {
				differences = append(differences, fmt.Sprintf("%+d %s", change[name], name))
			}
		}
		if len(differences) > 20 {
			differences = append(differences[:20], fmt.Sprint("and ", len(differences)-20, " more"))
		}
		return len(differences) == 0
	}, *patience, 5*time.Second, "the cluster differs from the original: %q", &differences)
}

func (e *environment) listBusyVMs(t *testing.T) (busy []string) {
	t.Helper()
	list, err := e.virt.KubevirtV1().VirtualMachines("").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	require.Len(t, list.Items, *vms)
	for i := range list.Items {
		vm, err := e2e.DecodeStoredVM(&list.Items[i])
		require.NoError(t, err)
		var index e2e.GeneratedVM
		_, err = fmt.Sscanf(vm.Name, "vm-%d", &index)
		require.NoError(t, err)
		if !isIdle(vm, index.StartsRunning()) {
			busy = append(busy, vm.Name+": "+vm.String())
		}
	}
	return busy
}

const sessionSecret = "kubevirt-redfish-sessions"

// requireNoSessions allows one session per login whose response was lost, and closes these.
func (e *environment) requireNoSessions(t *testing.T, admin *client) {
	t.Helper()
	stored := func() []string {
		secret, err := e.kube.CoreV1().Secrets(e2e.ReplicaNamespace).Get(t.Context(), sessionSecret, metav1.GetOptions{})
		require.NoError(t, err)
		return slices.Collect(maps.Keys(secret.Data))
	}
	for _, id := range stored() {
		_, isClosed := e.closedSessions.Load(id)
		require.False(t, isClosed, "session %s outlives its logout", id)
		e.counts.add(orphanedSessions)
		require.NoError(t, retry("a replica knows session "+id, func() (bool, error) {
			response, err := admin.send(t.Context(), "DELETE "+sessionsURI+"/"+id, nil, http.StatusNoContent, http.StatusNotFound)
			return response.Status == http.StatusNoContent, err
		}))
	}
	require.LessOrEqual(t, e.counts.get(orphanedSessions), e.counts.get(unknownLogins), "there are more sessions than logins")
	require.Empty(t, stored())
}

const orphanedSessions = "sessions: left by a login with unknown outcome"

// requireCurrentCache waits until the replica reports the right power state of every VM. This also fills its response
// cache equally before each measurement.
func requireCurrentCache(t *testing.T, replica *e2e.Replica) {
	t.Helper()
	for vm := range e2e.GeneratedVM(*vms) {
		want := map[bool]string{true: "On", false: "Off"}[vm.StartsRunning()]
		require.NoError(t, retry(vm.String()+" is reported as "+want, func() (bool, error) {
			system, err := replica.Send(t.Context(), e2e.BasicHeader(e2e.Admin), "GET "+vm.URI(), nil)
			return system.Body["PowerState"] == want, err
		}))
	}
}

// usage is what an idle replica holds.
type usage struct{ goroutines, files, heapKiB int }

// measure closes the clients' connections, and waits until the replica has reconnected and its goroutines are steady.
// It saves the profiles under the label.
func measure(t *testing.T, replica *e2e.Replica, label string) usage {
	t.Helper()
	replica.HTTP.CloseIdleConnections()
	// New connections would make the counts unsteady.
	monitor := harness.Client{URL: replica.Metrics}.KeepAlive(t)
	defer monitor.HTTP.CloseIdleConnections()
	var u usage
	steady := 0
	poll.Until(t, func() bool {
		metrics, before := monitor.Get(t, "/metrics").Text, u
		u.goroutines, u.files = findNumber(t, metrics, "go_goroutines"), findNumber(t, metrics, "process_open_fds")
		if steady++; u != before || findNumber(t, metrics, "kubevirt_redfish_api_up") != 1 {
			steady = 0
		}
		return steady == 5
	}, *patience, time.Second, "the replica does not become idle")
	profiles := harness.Client{URL: replica.Profiles + "/debug/pprof/"}
	profiles.Get(t, "heap?gc=1") // a sync.Pool takes two collections to empty
	u.heapKiB = findNumber(t, profiles.Get(t, "heap?gc=1&debug=1").Text, "# HeapAlloc =") >> 10
	for _, profile := range []string{"heap", "goroutine"} {
		path := filepath.Join(t.ArtifactDir(), profile+"-"+label+".pprof")
		require.NoError(t, os.WriteFile(path, []byte(profiles.Get(t, profile).Text), 0o600))
	}
	return u
}

// findNumber returns the number that follows name at the start of a line.
func findNumber(t *testing.T, text, name string) int {
	t.Helper()
	match := regexp.MustCompile(`(?m)^` + name + ` (\S+)$`).FindStringSubmatch(text)
	require.NotNil(t, match, name)
	value, err := strconv.ParseFloat(match[1], 64)
	require.NoError(t, err)
	return int(value)
}
