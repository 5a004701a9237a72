package e2e

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// redfishEvents returns the server's Events on a VM, oldest first. It selects them as kubectl describe does.
func redfishEvents(t *testing.T, kube kubernetes.Interface, virt kubevirtclient.Interface, namespace, name string) (found []string) {
	t.Helper()
	vm, err := virt.KubevirtV1().VirtualMachines(namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	list, err := kube.CoreV1().Events(namespace).List(t.Context(), metav1.ListOptions{FieldSelector: fmt.Sprintf(
		"involvedObject.kind=VirtualMachine,involvedObject.namespace=%s,involvedObject.name=%s,involvedObject.uid=%s", namespace, name, vm.UID)})
	require.NoError(t, err)
	for _, e := range list.Items {
		if e.Source.Component == "kubevirt-redfish" {
			found = append(found, e.Reason+": "+e.Message)
		}
	}
	return found
}

// requireLogNamesNoUser waits for KubeVirt's Events of a start, which follow those of earlier changes.
func requireLogNamesNoUser(t *testing.T, p *Product, id string) {
	t.Helper()
	log := "/redfish/v1/Systems/" + id + "/LogServices/Events"
	harness.Eventually(t, func() bool { return slices.Contains(messageIDs(logEntries(t, p, Admin, log)), "SuccessfulCreate") }, "the log has the start")
	require.NotContains(t, fmt.Sprint(logEntries(t, p, Admin, log)), `User "`)
}

// The burst exceeds the limits at which client-go's recorder merges and drops Events.
func TestEachChangeCreatesAnEventWithItsUser(t *testing.T) {
	t.Parallel()
	p, cluster := startFastCluster(t, sim.Options{}, func(c *Config) { c.Users = append(c.Users, User(t, Operator, auth.Operator, "cp1")) })
	const id = "cp1.node-1"
	var want []string
	for i := range 30 {
		user := []auth.UserName{Admin, Operator}[i%2]
		p.setAssetTag(t, user, id, fmt.Sprint(i))
		want = append(want, fmt.Sprintf(`RedfishSettingsChanged: User %q set assetTag="%d"`, user, i))
	}
	require.Equal(t, http.StatusBadRequest, p.Reset(t, Operator, id, "Off").Status)
	p.insert(t, id, serveImages(t).URL+"/a.iso?token=hunter2")
	p.eject(t, id)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, id, "On").Status)
	requireLogNamesNoUser(t, p, id)
	recorded := func() []string {
		return redfishEvents(t, kubernetes.NewForConfigOrDie(cluster.RESTConfig()), simcluster.Virt(t, cluster), "cp1", "node-1")
	}
	harness.Eventually(t, func() bool { return len(recorded()) >= len(want)+3 }, "the Events are created") // a shutdown waits only briefly
	p.Stop()
	got := recorded()
	require.Len(t, got, len(want)+3)
	require.Equal(t, want, got[:len(want)])
	require.Regexp(t, `^RedfishMediaInserted: User "admin" inserted an image from "http://127.0.0.1:\d+" into Cd$`, got[len(want)])
	require.Equal(t, []string{`RedfishMediaEjected: User "admin" ejected Cd`, `RedfishReset: User "operator1" requested reset On`}, got[len(want)+1:])
}

func TestSlowEventsDelayNoRequestAndAreFlushedAtShutdown(t *testing.T) {
	t.Parallel()
	p, cluster := startFastCluster(t, sim.Options{})
	release := cluster.Faults().Add(sim.Rule{Verb: "create", Resource: "events", Latency: time.Hour})
	const changes = 20
	for i := range changes {
		p.setAssetTag(t, Admin, "cp1.node-1", fmt.Sprint(i))
	}
	time.AfterFunc(100*time.Millisecond, release)
	p.Stop()
	require.Len(t, redfishEvents(t, kubernetes.NewForConfigOrDie(cluster.RESTConfig()), simcluster.Virt(t, cluster), "cp1", "node-1"), changes)
}
