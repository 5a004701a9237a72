package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A machine that is granted by itself is seen where a chassis exposes it, as long as it is that one.
func TestMachinesGrantedByThemselves(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "one", Namespace: "cp1", Labels: map[string]string{"exposed": "yes"}}, {Name: "two", Namespace: "cp2"}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 2), modeltest.VM("cp2", "b", 3))
	s.SetSynced("cp1", true)
	s.SetSynced("cp2", true)
	lists := map[Convention]*Listings{Enhanced: {}, Legacy: {}}
	list := func(principal auth.Principal, convention Convention) []redfish.SystemID {
		return lists[convention].Get(s, principal, auth.AllChassis, convention).IDs
	}
	refOf := func(namespace, name string) auth.MachineRef {
		return s.Get(model.Key{Namespace: namespace, Name: name}).Ref()
	}
	principal := modeltest.MachinePrincipal(refOf("cp2", "a"))
	require.Equal(t, []redfish.SystemID{"cp2.a"}, list(principal, Enhanced))
	require.Equal(t, []redfish.SystemID{"a"}, list(principal, Legacy))
	for id, seen := range map[string]bool{"cp2.a": true, "a": true, "cp2.b": false, "b": false, "cp1.a": false, "two": false} {
		require.Equal(t, seen, s.Find(principal, id, Enhanced).Machine != nil, id)
		require.Equal(t, seen, s.Find(principal, id, Legacy).Machine != nil, id)
	}
	require.Empty(t, s.GrantedChassis(principal), "no configured chassis")
	require.Empty(t, s.Resolve(principal, "two", "a", Enhanced), "nor what is below it")
	require.Empty(t, list(modeltest.MachinePrincipal(refOf("cp1", "a")), Enhanced), "no chassis exposes it")
	require.Nil(t, s.Find(modeltest.MachinePrincipal(refOf("cp1", "a")), "cp1.a", Enhanced).Machine)

	first := lists[Enhanced].Get(s, principal, auth.AllChassis, Enhanced)
	require.Same(t, first, lists[Enhanced].Get(s, principal, auth.AllChassis, Enhanced))
	reborn := modeltest.VM("cp2", "a", 9)
	reborn.UID = "another life"
	s.SetVM(reborn.Key, reborn)
	require.Empty(t, list(principal, Enhanced), "another machine of that name")
	require.Nil(t, s.Find(principal, "cp2.a", Enhanced).Machine)
	s.SetSynced("cp1", false)
	require.True(t, s.IsSyncedFor(principal), "other namespaces do not matter")
	s.SetSynced("cp2", false)
	require.False(t, s.IsSyncedFor(principal))
}
