package e2e

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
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
	require.Equal(t, http.StatusNoContent, a.Reset(t, Operator, "cp1.node-1", "On").Status)
	b.setAssetTag(t, Admin, "cp1.node-1", "a")
	sendDeniedResets(t, a)
	sendDeniedResets(t, b)

	harness.Eventually(t, func() bool { return len(acceptedEntries(t, a, Admin)) == 2 }, "a replica has the other's change")
	want := map[auth.UserName][]any{}
	for _, user := range []auth.UserName{Admin, Operator, readOnlyUser} {
		want[user] = acceptedEntries(t, a, user)
	}
	require.Regexp(t, `assetTag="a".* returned 200.*Username:admin.*reset="On" returned 204.*OriginAddress:https://127.0.0.1 .*Username:operator1`, fmt.Sprint(want[Admin]))
	require.NotContains(t, fmt.Sprint(want[Operator]), "Username:admin")
	require.Contains(t, fmt.Sprint(want[Operator]), "Username:operator1")
	require.NotRegexp(t, "Username|OriginAddress", fmt.Sprint(want[readOnlyUser]))

	a.Stop()
	replicas := []*Product{b, Start(t, config)}
	for _, p := range replicas {
		for user, entries := range want {
			harness.Eventually(t, func() bool { return reflect.DeepEqual(entries, acceptedEntries(t, p, user)) }, "the replicas agree")
		}
	}

	events := kubernetes.NewForConfigOrDie(cluster.RESTConfig()).CoreV1().Events("cp1")
	list, err := events.List(t.Context(), metav1.ListOptions{FieldSelector: "reportingComponent=kubevirt-redfish"})
	require.NoError(t, err)
	for _, e := range list.Items {
		require.NoError(t, events.Delete(t.Context(), e.Name, metav1.DeleteOptions{}))
	}
	for _, p := range replicas {
		harness.Eventually(t, func() bool { return len(acceptedEntries(t, p, Admin)) == 0 }, "entries expire with their Events")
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
			require.Equal(t, http.StatusNoContent, p.Reset(t, Operator, "cp1.node-1", "On").Status)
			sendDeniedResets(t, p)
			require.Regexp(t, `reset="On" returned 204.*Username:operator1`, fmt.Sprint(acceptedEntries(t, p, Admin)))
		})
	}
}

func TestRequestsThatChangeNothingDisplaceNoChange(t *testing.T) {
	t.Parallel()
	type body = map[string]any
	const (
		id    = "cp1.node-1"
		reset = "/Actions/ComputerSystem.Reset"
		cd    = "/VirtualMedia/Cd"
	)
	image := serveImages(t).URL + "/a.iso"
	upload := body{"Image": "upload:a.iso", "UploadSizeBytes": 2048, "UploadId": strings.Repeat("A", 26), "OverwriteData": true}
	for name, c := range map[string]struct {
		method, path string
		body         body
		// changes is 1 if the first of the equal requests changes the VM.
		changes int
	}{
		"On":                      {http.MethodPost, reset, body{"ResetType": "On"}, 1},
		"ForceOff":                {http.MethodPost, reset, body{"ResetType": "ForceOff"}, 0},
		"GracefulShutdown":        {http.MethodPost, reset, body{"ResetType": "GracefulShutdown"}, 0},
		"InsertMedia":             {http.MethodPost, cd + "/Actions/VirtualMedia.InsertMedia", body{"Image": image}, 1},
		"EjectMedia":              {http.MethodPost, cd + "/Actions/VirtualMedia.EjectMedia", body{}, 0},
		"BootImage":               {http.MethodPost, "/Actions/Oem/KubeVirt.BootImage", upload, 1},
		"Image":                   {http.MethodPatch, cd, body{"Image": image}, 1},
		"Inserted":                {http.MethodPatch, cd, body{"Inserted": false}, 0},
		"VerifyCertificate":       {http.MethodPatch, cd, body{"Image": nil, "VerifyCertificate": false}, 1},
		"AssetTag":                {http.MethodPatch, "", body{"AssetTag": "first"}, 0},
		"IndicatorLED":            {http.MethodPatch, "", body{"IndicatorLED": "Lit"}, 1},
		"SecureBootEnable":        {http.MethodPatch, "/SecureBoot", body{"SecureBootEnable": false}, 1},
		"an override":             {http.MethodPatch, "", body{"Boot": body{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Pxe"}}, 1},
		"an override that is off": {http.MethodPatch, "", body{"Boot": body{"BootSourceOverrideEnabled": "Disabled"}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			p, cluster, _ := startAuditedReplica(t)
			p.setAssetTag(t, Admin, id, "first")
			for range audit.MaxEntries + 1 {
				answer := p.Do(t, Operator, c.method, "/redfish/v1/Systems/"+id+c.path, c.body)
				require.Less(t, answer.Status, http.StatusMultipleChoices, answer.Text)
			}
			entries := auditEntries(t, p, Admin)
			require.Equal(t, string(Admin), entries[len(entries)-1].(map[string]any)["Username"], "the oldest entry")
			require.Len(t, entries, 1+c.changes+audit.MaxEntries)
			for i, message := range auditMessages(t, p) {
				require.Equal(t, i < audit.MaxEntries, strings.Contains(message, ` changed="false" returned`), message)
			}
			p.Stop()
			require.Len(t, redfishEvents(t, kubernetes.NewForConfigOrDie(cluster.RESTConfig()), simcluster.Virt(t, cluster), "cp1", "node-1"), 1+c.changes)
		})
	}
}

func (p *Product) setAssetTag(t *testing.T, user auth.UserName, id, tag string) {
	t.Helper()
	require.Equal(t, http.StatusOK, p.Do(t, user, http.MethodPatch, "/redfish/v1/Systems/"+id, map[string]any{"AssetTag": tag}).Status)
}

// auditMessages returns the messages of node-1's audit log, newest first.
func auditMessages(t *testing.T, p *Product) (messages []string) {
	t.Helper()
	for _, entry := range auditEntries(t, p, Admin) {
		messages = append(messages, entry.(map[string]any)["Message"].(string))
	}
	return messages
}

// visitConsole opens a console of node-1 and closes it again. It returns once the audit log has both entries.
func visitConsole(t *testing.T, p *Product, user auth.UserName, kind redfish.ConsoleKind) {
	t.Helper()
	before := len(auditEntries(t, p, Admin))
	conn, status := console.Dial(t, p.URL, "cp1.node-1", kind, BasicHeader(user))
	require.Equal(t, http.StatusSwitchingProtocols, status)
	require.NoError(t, conn.Close())
	harness.Eventually(t, func() bool { return len(auditEntries(t, p, Admin)) == before+2 }, "two more entries")
}

func readSerialHistory(t *testing.T, p *Product, user auth.UserName) {
	t.Helper()
	before := len(auditEntries(t, p, Admin))
	require.Equal(t, http.StatusOK, p.Do(t, user, http.MethodGet, "/redfish/v1/Systems/cp1.node-1/Oem/KubeVirt/SerialConsole/History", nil).Status)
	harness.Eventually(t, func() bool { return len(auditEntries(t, p, Admin)) == before+1 }, "one more entry")
}

func startReplicaWithConsoles(t *testing.T) (*Product, Config) {
	t.Helper()
	first, _, config := startAuditedReplica(t)
	first.Stop()
	config.Consoles.Enabled = true
	return Start(t, config), config
}

func TestLogOfConsolesSurvivesARestart(t *testing.T) {
	t.Parallel()
	p, config := startReplicaWithConsoles(t)
	for _, kind := range []redfish.ConsoleKind{redfish.SerialConsole, redfish.GraphicalConsole, redfish.ScreenshotConsole} {
		visitConsole(t, p, Operator, kind)
	}
	readSerialHistory(t, p, Operator)
	want := map[auth.UserName][]any{Admin: auditEntries(t, p, Admin), readOnlyUser: auditEntries(t, p, readOnlyUser)}
	require.NotRegexp(t, "Username|OriginAddress", fmt.Sprint(want[readOnlyUser]))
	p.Stop()

	restarted := Start(t, config)
	for user, entries := range want {
		harness.Eventually(t, func() bool { return reflect.DeepEqual(entries, auditEntries(t, restarted, user)) }, "the same entries as before")
	}
}

func TestSwitchingBetweenConsolesDisplacesNoEntry(t *testing.T) {
	t.Parallel()
	p, _ := startReplicaWithConsoles(t)
	p.setAssetTag(t, Admin, "cp1.node-1", "first")
	visitConsole(t, p, Admin, redfish.GraphicalConsole)
	older := auditMessages(t, p)
	for range 20 {
		readSerialHistory(t, p, Admin)
		visitConsole(t, p, Admin, redfish.SerialConsole)
		visitConsole(t, p, Admin, redfish.GraphicalConsole)
	}
	require.Equal(t, older, auditMessages(t, p)[100:])
}
