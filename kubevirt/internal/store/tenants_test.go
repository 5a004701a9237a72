package store

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// tenantVMs are the VMs that the tenants may create. Most are named after another one's ID. The namespace green has
// no chassis, so it is served only while it has a member of a control plane.
func tenantVMs() []model.Key {
	keys := []model.Key{{Namespace: "green", Name: "db"}}
	for _, namespace := range []string{"red", "blue"} {
		for _, name := range []string{"db", "red.db", "blue.db", "green.db", "red.blue.db", "blue.red.db", "green.example.com"} {
			keys = append(keys, model.Key{Namespace: namespace, Name: name})
		}
	}
	return keys
}

// tenants changes a store at random, and remembers which VMs are exposed.
type tenants struct {
	*Store
	configured *auth.Exposure
	exposed    map[model.Key]bool
}

func (ts *tenants) change(random *rand.Rand, version uint64) {
	keys := tenantVMs()
	k := keys[random.IntN(len(keys))]
	exists := random.IntN(3) > 0
	ts.exposed[k] = exists && random.IntN(3) > 0
	if exists {
		ts.SetVM(k, modeltest.VM(k.Namespace, k.Name, version, "exposed", fmt.Sprint(ts.exposed[k])))
	} else {
		ts.SetVM(k, nil)
	}
	if k.Namespace != "green" {
		return
	}
	var members []auth.MachineRef
	if ts.exposed[k] {
		members = append(members, auth.MachineRef{Namespace: k.Namespace, Name: k.Name, UID: modeltest.VM(k.Namespace, k.Name, version).UID})
	}
	ts.Expose(ts.configured.With(members))
}

// principals returns one user of each kind who sees every exposed VM.
func (ts *tenants) principals() map[string]auth.Principal {
	var machines []auth.MachineRef
	for _, m := range ts.Exposed(func(*model.Machine) bool { return true }) {
		machines = append(machines, m.Ref())
	}
	return map[string]auth.Principal{
		"all chassis": modeltest.Principal(auth.AllChassis),
		"namespaces":  {Grants: auth.NewNamespaceGrants([]string{"blue", "green", "red"})},
		"single VMs":  modeltest.MachinePrincipal(machines...),
	}
}

func (ts *tenants) requireMeaning(t *testing.T, principal auth.Principal, k model.Key, convention Convention, context string) {
	t.Helper()
	found := ts.Find(principal, k.EnhancedID(), convention)
	if found.Machine != nil {
		require.Equal(t, k, found.Key, context)
		require.Equal(t, k, ts.Find(principal, string(found.SystemID), convention).Key, "%s: the canonical ID", context)
	}
	require.Equal(t, ts.exposed[k], found.Machine != nil, "%s: %v", context, k)
}

func TestNoTenantChangesWhatAnotherNamespacesIDMeans(t *testing.T) {
	labels := map[string]string{"exposed": "true"}
	configured := auth.NewExposure([]auth.Chassis{{Name: "b", Namespace: "blue", Labels: labels}, {Name: "r", Namespace: "red", Labels: labels}})
	for _, convention := range []Convention{Enhanced, Legacy} {
		t.Run(string(convention), func(t *testing.T) {
			for seed := range uint64(20) {
				random := rand.New(rand.NewPCG(seed, 0))
				ts := &tenants{Store: New(configured), configured: configured, exposed: map[model.Key]bool{}}
				for step := range uint64(100) {
					ts.change(random, step+1)
					context := fmt.Sprintf("seed %d, step %d, ", seed, step)
					for _, k := range tenantVMs() {
						for kind, principal := range ts.principals() {
							ts.requireMeaning(t, principal, k, convention, context+kind)
						}
						if k.Namespace != "green" {
							ts.requireMeaning(t, modeltest.Principal("b", "r"), k, convention, context+"named chassis")
						}
					}
				}
			}
		})
	}
}

func TestControlPlaneDoesNotTakeALegacyID(t *testing.T) {
	chassis := []auth.Chassis{{Name: "r", Namespace: "red"}}
	member := modeltest.VM("green", "db", 3)
	s := newStore(chassis, modeltest.VM("red", "green.db", 1), modeltest.VM("red", "green.example.com", 2))
	s.Expose(auth.NewExposure(chassis).With([]auth.MachineRef{{Namespace: "green", Name: "db", UID: member.UID}}))
	s.SetVM(member.Key, member)
	require.Equal(t, []redfish.SystemID{"green.db", "green.example.com"}, s.list(modeltest.Principal("r"), "r", Legacy).IDs)
	require.Equal(t, []redfish.SystemID{"red.green.db", "green.example.com"}, s.list(modeltest.Principal("*"), "r", Legacy).IDs)
}

func TestNewChassisChangesLegacyIDsThatBeginWithItsNamespace(t *testing.T) {
	chassis := []auth.Chassis{{Name: "r", Namespace: "red"}, {Name: "b", Namespace: "blue"}}
	s, listings := newStore(chassis[:1], modeltest.VM("red", "blue.db", 1)), &Listings{}
	require.Equal(t, []redfish.SystemID{"blue.db"}, listings.Get(s, modeltest.Principal("r"), "r", Legacy).IDs)
	s.Expose(auth.NewExposure(chassis))
	require.Equal(t, []redfish.SystemID{"red.blue.db"}, listings.Get(s, modeltest.Principal("r"), "r", Legacy).IDs)
}

func TestRemovedVMIsNotReportedUnderAnotherNamespacesID(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "r", Namespace: "red"}, {Name: "b", Namespace: "blue"}})
	for name, want := range map[string]redfish.SystemID{"red.db": "blue.red.db", "db": "db", "db.example.com": "db.example.com"} {
		require.Equal(t, want, s.FormerID(modeltest.Principal("*"), model.Key{Namespace: "blue", Name: name}, Legacy))
	}
}
