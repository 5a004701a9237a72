package conformance_test

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// patience is for what takes a second or two when nothing else runs.
const patience = 3 * time.Minute

// hold has a power-on wait for the end of a shutdown, and arms an override.
func hold(t *testing.T, p *e2e.Product, _ *sim.Server) {
	t.Helper()
	require.Equal(t, http.StatusAccepted, p.Reset(t, e2e.Admin, "cp2.stubborn", "On").Status)
	boot := map[string]any{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Cd"}
	require.Equal(t, http.StatusOK, p.Do(t, e2e.Admin, http.MethodPatch, "/redfish/v1/Systems/cp1.node-1", map[string]any{"Boot": boot}).Status)
}

// remove begins to delete a machine that takes its time.
func remove(t *testing.T, p *e2e.Product, cluster *sim.Server) {
	t.Helper()
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	require.NoError(t, virt.KubevirtV1().VirtualMachines("cp2").Delete(t.Context(), "stubborn", metav1.DeleteOptions{}))
	poll.Until(t, func() bool {
		status, _ := p.Get(t, e2e.Admin, "/redfish/v1/Systems/cp2.stubborn")["Status"].(map[string]any)
		return status["State"] == "Disabled"
	}, patience, 10*time.Millisecond)
}

// Every resource that the product serves is valid, and every link in it leads to one, whatever state the
// machines are in and whoever asks.
func TestProductConforms(t *testing.T) {
	schemas := conformance.FromEnv(t)
	cases := map[string]struct {
		user       auth.UserName
		convention kubevirt.Convention
		least      int // resources; fewer mean that the crawl did not get far
		bring      func(*testing.T, *e2e.Product, *sim.Server)
	}{
		"administrator, enhanced ids":      {e2e.Admin, kubevirt.Enhanced, 300, nil},
		"administrator, legacy ids":        {e2e.Admin, kubevirt.Legacy, 300, nil},
		"administrator of some machines":   {"owner", kubevirt.Enhanced, 100, nil},
		"operator":                         {"everywhere", kubevirt.Enhanced, 300, nil},
		"one chassis":                      {e2e.Operator, kubevirt.Enhanced, 30, nil},
		"who only reads":                   {"reader", kubevirt.Enhanced, 300, nil},
		"a machine's own user":             {machinesUser, kubevirt.Enhanced, 30, openWithSecret},
		"a machine's own user, legacy ids": {machinesUser, kubevirt.Legacy, 30, openWithSecret},
		"with what is held and armed":      {e2e.Admin, kubevirt.Enhanced, 300, hold},
		"with a machine that is deleted":   {e2e.Admin, kubevirt.Enhanced, 300, remove},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			if c.least >= 100 && name != "with what is held and armed" {
				tier.Full(t, "another crawl of hundreds of resources")
			}
			p, cluster := e2e.Odd(t, func(config *e2e.Config) {
				config.Convention = c.convention
				config.Users = append(config.Users, e2e.User(t, "reader", auth.ReadOnly, auth.AllChassis),
					e2e.User(t, "everywhere", auth.Operator, auth.AllChassis), e2e.User(t, "owner", auth.Administrator, "cp1"))
			})
			p.SettleOdd(t)
			if c.bring != nil {
				c.bring(t, p, cluster)
			}
			credentials := base64.StdEncoding.EncodeToString([]byte(string(c.user) + ":" + e2e.Password))
			client := conformance.Client{Base: p.URL, HTTP: p.Client(), Header: http.Header{"Authorization": {"Basic " + credentials}}}
			report, err := conformance.Crawl(t.Context(), client, "/redfish/v1/", conformance.Options{Schemas: schemas})
			require.NoError(t, err)
			require.Greater(t, len(report.Types), c.least)
			require.Empty(t, without(report, "Manager", "VirtualMedia"))
		})
	}
}

// machinesUser may open one machine.
const machinesUser = "ipmi"

// openWithSecret gives a machine that is on credentials of its own, and waits until they open it.
func openWithSecret(t *testing.T, p *e2e.Product, cluster *sim.Server) {
	t.Helper()
	client, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	_, err = client.CoreV1().Secrets("cp1").Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "node-0-bmc", Labels: map[string]string{markers.Credentials: "true"}}, Type: markers.Credentials,
		Data: map[string][]byte{"username": []byte(machinesUser), "password": []byte(e2e.Password)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	named := []byte(`{"metadata":{"annotations":{"` + markers.Credentials + `":"node-0-bmc"}}}`)
	_, err = virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, named, metav1.PatchOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool {
		return p.Do(t, machinesUser, http.MethodGet, "/redfish/v1/Systems", nil).Status == http.StatusOK
	}, patience, 300*time.Millisecond) // seldom, since wrong passwords lock their source out
}

// without renders the findings except the deprecation of one property: Manager.VirtualMedia is deprecated in
// the schema, and what most installers use.
func without(report *conformance.Report, resource, property string) string {
	var left strings.Builder
	for line := range strings.Lines(report.String()) {
		if strings.Contains(line, "deprecated") && strings.Contains(line, "/"+resource+"s/") && strings.Contains(line, property) {
			continue
		}
		left.WriteString(line)
	}
	return left.String()
}
