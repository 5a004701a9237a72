package e2e

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

const readOnlyUser auth.UserName = "viewer"

// auditEntries returns the entries of node-1's audit log.
func auditEntries(t *testing.T, p *Product, user auth.UserName) []any {
	t.Helper()
	members, _ := p.Get(t, user, "/redfish/v1/Managers/cp1.node-1/LogServices/Audit/Entries")["Members"].([]any)
	return members
}

// acceptedEntries omits failed requests, which only the replica that handled them shows.
func acceptedEntries(t *testing.T, p *Product, user auth.UserName) []any {
	t.Helper()
	return slices.DeleteFunc(auditEntries(t, p, user), func(e any) bool { return e.(map[string]any)["Severity"] != "OK" })
}

// startAuditedReplica returns a replica with one user of each role, and the configuration for more replicas.
func startAuditedReplica(t *testing.T) (*Product, *sim.Server, Config) {
	t.Helper()
	var config Config
	p, cluster := startFastCluster(t, sim.Options{}, func(c *Config) {
		c.Users = append(c.Users, User(t, Operator, auth.Operator, "cp1"), User(t, readOnlyUser, auth.ReadOnly, "cp1"))
		config = *c
	})
	return p, cluster, config
}

func sendDeniedResets(t *testing.T, p *Product) {
	t.Helper()
	for range 40 {
		require.Equal(t, http.StatusForbidden, p.Reset(t, readOnlyUser, "cp1.node-1", "On").Status)
	}
}

func TestEveryReplicaShowsTheSameAcceptedChanges(t *testing.T) {
	t.Parallel()
	a, cluster, config := startAuditedReplica(t)
	b := Start(t, config)
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "ForceOff").Status)
	b.eject(t, "cp1.node-1")
	sendDeniedResets(t, a)
	sendDeniedResets(t, b)

	eventually(t, "a replica has the other's change", func() bool { return len(acceptedEntries(t, a, Admin)) == 2 })
	want := map[auth.UserName][]any{}
	for _, user := range []auth.UserName{Admin, Operator, readOnlyUser} {
		want[user] = acceptedEntries(t, a, user)
	}
	require.Regexp(t, `EjectMedia returned 204.*Username:admin.*reset="ForceOff" returned 204.*OriginAddress:https://127.0.0.1 .*Username:operator1`, fmt.Sprint(want[Admin]))
	require.NotContains(t, fmt.Sprint(want[Operator]), "Username:admin")
	require.Contains(t, fmt.Sprint(want[Operator]), "Username:operator1")
	require.NotRegexp(t, "Username|OriginAddress", fmt.Sprint(want[readOnlyUser]))

	a.Stop()
	replicas := []*Product{b, Start(t, config)}
	for _, p := range replicas {
		for user, entries := range want {
			eventually(t, "the replicas agree", func() bool { return reflect.DeepEqual(entries, acceptedEntries(t, p, user)) })
		}
	}

	events := kubernetes.NewForConfigOrDie(cluster.RESTConfig()).CoreV1().Events("cp1")
	list, err := events.List(t.Context(), metav1.ListOptions{FieldSelector: "reportingComponent=kubevirt-redfish"})
	require.NoError(t, err)
	for _, e := range list.Items {
		require.NoError(t, events.Delete(t.Context(), e.Name, metav1.DeleteOptions{}))
	}
	for _, p := range replicas {
		eventually(t, "entries expire with their Events", func() bool { return len(acceptedEntries(t, p, Admin)) == 0 })
	}
}

func TestAcceptedChangesAreKeptInMemoryWithoutEvents(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"resource=events deny", "verb=create resource=events deny"} {
		t.Run(fault, func(t *testing.T) {
			first, cluster, config := startAuditedReplica(t)
			first.Stop()
			require.NoError(t, cluster.Faults().Inject(fault))
			p := Start(t, config)
			require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "ForceOff").Status)
			sendDeniedResets(t, p)
			require.Regexp(t, `reset="ForceOff" returned 204.*Username:operator1`, fmt.Sprint(acceptedEntries(t, p, Admin)))
		})
	}
}
