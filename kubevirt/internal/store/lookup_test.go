package store

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestIDsResolveInBothConventions(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}, {Name: "again", Namespace: "cp1", Names: []string{"a"}}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 2), modeltest.VM("cp2", "b", 3), modeltest.VM("cp1", "with.dots", 4), modeltest.VM("cp1", "cp2.b", 5))
	type query struct {
		convention Convention
		grants     []auth.ChassisName
		id         string
	}
	all := []auth.ChassisName{"one", "two"}
	tests := map[string]struct {
		query
		namespace, name string
		canonical       redfish.SystemID
	}{
		"enhanced":                               {query{Enhanced, all, "cp1.a"}, "cp1", "a", "cp1.a"},
		"enhanced, dots in the name":             {query{Enhanced, all, "cp1.with.dots"}, "cp1", "with.dots", "cp1.with.dots"},
		"enhanced, bare name is an alias":        {query{Enhanced, []auth.ChassisName{"two"}, "b"}, "cp2", "b", "cp2.b"},
		"enhanced, bare name, first is hidden":   {query{Enhanced, []auth.ChassisName{"two"}, "a"}, "cp2", "a", "cp2.a"},
		"enhanced, ID wins over a dotted name":   {query{Enhanced, all, "cp2.b"}, "cp2", "b", "cp2.b"},
		"enhanced, name looks like an ID":        {query{Enhanced, all, "cp1.cp2.b"}, "cp1", "cp2.b", "cp1.cp2.b"},
		"legacy":                                 {query{Legacy, all, "b"}, "cp2", "b", "b"},
		"legacy, enhanced is an alias":           {query{Legacy, all, "cp2.b"}, "cp2", "b", "b"},
		"legacy, first of an ambiguous name":     {query{Legacy, all, "a"}, "cp1", "a", "a"},
		"legacy, first by its alias":             {query{Legacy, all, "cp1.a"}, "cp1", "a", "a"},
		"legacy, second keeps the enhanced id":   {query{Legacy, all, "cp2.a"}, "cp2", "a", "cp2.a"},
		"legacy, the only one for this caller":   {query{Legacy, []auth.ChassisName{"two"}, "a"}, "cp2", "a", "a"},
		"legacy, dots in the name":               {query{Legacy, all, "with.dots"}, "cp1", "with.dots", "with.dots"},
		"legacy, name looks like an ID":          {query{Legacy, all, "cp1.cp2.b"}, "cp1", "cp2.b", "cp1.cp2.b"},
		"legacy, name looks like a hidden ID":    {query{Legacy, []auth.ChassisName{"one"}, "cp1.cp2.b"}, "cp1", "cp2.b", "cp1.cp2.b"},
		"legacy, a later chassis of the same VM": {query{Legacy, []auth.ChassisName{"again"}, "a"}, "cp1", "a", "a"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			principal := modeltest.Principal(tc.grants...)
			f := s.Find(principal, tc.id, tc.convention)
			require.NotNil(t, f.Machine)
			require.Equal(t, model.Key{Namespace: tc.namespace, Name: tc.name}, f.Key)
			require.Equal(t, tc.canonical, f.SystemID)
			resolved := s.Find(principal, string(f.SystemID), tc.convention)
			require.Equal(t, f.Key, resolved.Key, "the canonical ID resolves to the same VM")
		})
	}
}

func TestListedIDsAreUniqueAndResolve(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}, {Name: "half", Namespace: "cp2", Names: []string{"a"}}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 2), modeltest.VM("cp2", "b", 3), modeltest.VM("cp1", "cp2.b", 4), modeltest.VM("cp1", "cp2.a", 5))
	for _, convention := range []Convention{Enhanced, Legacy} {
		for _, grants := range [][]auth.ChassisName{{"one"}, {"two"}, {"half"}, {"one", "half"}, {"*"}} {
			principal := modeltest.Principal(grants...)
			machines := map[model.Key]bool{}
			ids := s.list(principal, auth.AllChassis, convention).IDs
			for _, id := range ids {
				f := s.Find(principal, string(id), convention)
				require.NotNil(t, f.Machine, "%s %v: %s", convention, grants, id)
				require.Equal(t, id, f.SystemID)
				machines[f.Key] = true
			}
			require.Len(t, machines, len(ids), "%s %v: %v", convention, grants, ids)
		}
	}
}

// A grant for a single VM needs a chassis that exposes the VM, and is tied to its UID.
func TestMachineGrantsApplyOnlyToTheExposedVM(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1", Labels: map[string]string{"exposed": "yes"}}, {Name: "two", Namespace: "cp2"}},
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
	for id, visible := range map[string]bool{"cp2.a": true, "a": true, "cp2.b": false, "b": false, "cp1.a": false, "two": false} {
		require.Equal(t, visible, s.Find(principal, id, Enhanced).Machine != nil, id)
		require.Equal(t, visible, s.Find(principal, id, Legacy).Machine != nil, id)
	}
	require.Empty(t, s.GrantedChassis(principal), "no chassis is granted")
	require.Empty(t, s.Resolve(principal, "two", "a", Enhanced), "the VM is not reachable through its chassis")
	require.Empty(t, list(modeltest.MachinePrincipal(refOf("cp1", "a")), Enhanced), "no chassis exposes it")
	require.Nil(t, s.Find(modeltest.MachinePrincipal(refOf("cp1", "a")), "cp1.a", Enhanced).Machine)

	first := lists[Enhanced].Get(s, principal, auth.AllChassis, Enhanced)
	require.Same(t, first, lists[Enhanced].Get(s, principal, auth.AllChassis, Enhanced))
	recreated := modeltest.VM("cp2", "a", 9)
	recreated.UID = "new-uid"
	s.SetVM(recreated.Key, recreated)
	require.Empty(t, list(principal, Enhanced), "the VM was recreated")
	require.Nil(t, s.Find(principal, "cp2.a", Enhanced).Machine)
	s.SetSynced("cp1", false)
	require.True(t, s.IsSyncedFor(principal), "other namespaces do not matter")
	s.SetSynced("cp2", false)
	require.False(t, s.IsSyncedFor(principal))
}

func TestChassisContainWhatTheySelect(t *testing.T) {
	s := newStore([]auth.Chassis{
		{Name: "everything", Namespace: "cp1"},
		{Name: "labelled", Namespace: "cp1", Labels: map[string]string{"role": "master", "tier": "1"}},
		{Name: "named", Namespace: "cp1", Names: []string{"a", "z"}},
		{Name: "both", Namespace: "cp1", Labels: map[string]string{"role": "master"}, Names: []string{"b"}},
		{Name: "elsewhere", Namespace: "cp2"},
	},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp1", "b", 2, "role", "master", "tier", "1", "more", "x"),
		modeltest.VM("cp1", "c", 3, "role", "master"), modeltest.VM("cp2", "a", 4, "role", "master", "tier", "1"),
	)
	tests := map[auth.ChassisName][]redfish.SystemID{
		"everything": {"cp1.a", "cp1.b", "cp1.c"},
		"labelled":   {"cp1.b"},
		"named":      {"cp1.a"},
		"both":       {"cp1.b"},
		"elsewhere":  {"cp2.a"},
		"unknown":    {},
		"*":          {"cp1.a", "cp1.b", "cp1.c", "cp2.a"},
	}
	for name, want := range tests {
		t.Run(string(name), func(t *testing.T) {
			principal := modeltest.Principal(name)
			require.Equal(t, want, s.list(principal, auth.AllChassis, Enhanced).IDs)
			for _, id := range []string{"cp1.a", "cp1.b", "cp1.c", "cp2.a"} {
				require.Equal(t, slices.Contains(want, redfish.SystemID(id)), s.canFind(principal, id), "list and lookup agree: %s", id)
			}
		})
	}
}

func TestMachineMovesWithItsLabels(t *testing.T) {
	s := newStore([]auth.Chassis{
		{Name: "blue", Namespace: "cp1", Labels: map[string]string{"colour": "blue"}},
		{Name: "red", Namespace: "cp1", Labels: map[string]string{"colour": "red"}},
	}, modeltest.VM("cp1", "a", 1, "colour", "blue"))
	require.True(t, s.canFind(modeltest.Principal("blue"), "cp1.a"))

	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 2, "colour", "red"))
	require.False(t, s.canFind(modeltest.Principal("blue"), "cp1.a"))
	require.Empty(t, s.list(modeltest.Principal("blue"), "blue", Enhanced).IDs)
	require.True(t, s.canFind(modeltest.Principal("red"), "cp1.a"))
	require.Len(t, s.list(modeltest.Principal("red"), "red", Enhanced).IDs, 1)

	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 3))
	require.False(t, s.canFind(modeltest.Principal("*"), "cp1.a"))
	require.Empty(t, s.list(modeltest.Principal("*"), "*", Enhanced).IDs)
}

func TestHiddenEqualsAbsent(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}, {Name: "cp2", Namespace: "cp2"}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "secret", 2), modeltest.VM("other", "x", 3))
	s.SetVMI(model.Key{Namespace: "cp1", Name: "orphan"}, modeltest.VMI(model.PhaseRunning))
	for _, id := range []string{"cp2.secret", "secret", "other.x", "x", "cp1.orphan", "orphan", "cp1.nope", "nope", "", ".", "cp1.", ".a", "cp1", "cp1.a.b"} {
		for _, convention := range []Convention{Enhanced, Legacy} {
			require.Equal(t, Snapshot{Epoch: s.epoch, SystemID: redfish.SystemID(id)},
				s.Find(modeltest.Principal("cp1"), id, convention), "%s %q", convention, id)
		}
	}
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "cp2", "secret", Enhanced))
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "cp1", "nope", Enhanced))
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "nope", "a", Enhanced))
	require.EqualValues(t, "cp1.a", s.Resolve(modeltest.Principal("cp1"), "cp1", "a", Enhanced))
	require.False(t, s.canFind(modeltest.Principal(), "cp1.a"), "no grant, no machine")
}

func TestDeletedVMIsHiddenImmediately(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
	k := model.Key{Namespace: "cp1", Name: "a"}
	s.SetVMI(k, modeltest.VMI(model.PhaseRunning))
	s.SetVM(k, nil)
	require.False(t, s.canFind(modeltest.Principal("cp1"), "cp1.a"), "only the VMI is left")
	require.Empty(t, s.list(modeltest.Principal("cp1"), "cp1", Enhanced).IDs)
	s.SetVMI(k, nil)
	require.Nil(t, s.Get(k))
	require.Empty(t, s.machines)
}
