package store

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestListingIsReusedUntilItChanges(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}}, modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 1))
	var lists Listings
	principal := modeltest.Principal("one")
	list := func() *redfish.Listing { return lists.Get(s, principal, auth.AllChassis, Enhanced) }
	first := list()
	require.Same(t, first, list())
	require.Same(t, first, lists.Get(s, modeltest.Principal("one"), auth.AllChassis, Enhanced), "another user with the same grants")
	require.NotSame(t, first, lists.Get(s, modeltest.Principal("one", "two"), auth.AllChassis, Enhanced))
	require.NotSame(t, first, lists.Get(s, principal, "one", Enhanced))

	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 2))
	s.SetVMI(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VMI(model.PhaseRunning))
	s.SetPVC(model.Key{Namespace: "cp1", Name: "a"}, &model.PVC{Bytes: 1})
	s.SetVM(model.Key{Namespace: "cp2", Name: "b"}, modeltest.VM("cp2", "b", 3))
	require.Same(t, first, list(), "the members are unchanged")

	s.SetVM(model.Key{Namespace: "cp1", Name: "b"}, modeltest.VM("cp1", "b", 4))
	second := list()
	require.Equal(t, []redfish.SystemID{"cp1.a", "cp1.b"}, second.IDs)
	require.NotEqual(t, first.Version, second.Version)
	require.Equal(t, []redfish.SystemID{"cp1.a"}, first.IDs, "a returned listing is immutable")
	s.SetVM(model.Key{Namespace: "cp1", Name: "b"}, nil)
	require.Equal(t, first.IDs, list().IDs)
	require.NotEqual(t, first.Version, list().Version)
}

func TestLegacyIDsDependOnOtherChassis(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}}, modeltest.VM("cp2", "a", 1))
	var lists Listings
	list := func() []redfish.SystemID { return lists.Get(s, modeltest.Principal("one", "two"), "two", Legacy).IDs }
	require.Equal(t, []redfish.SystemID{"a"}, list())
	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 2))
	require.Equal(t, []redfish.SystemID{"cp2.a"}, list(), "an earlier chassis now has a VM of that name")
	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, nil)
	require.Equal(t, []redfish.SystemID{"a"}, list())
}

func TestListingOfSeveralChassisNamesEachMachineOnce(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "z", Namespace: "cp2"}, {Name: "all", Namespace: "cp1"}, {Name: "some", Namespace: "cp1", Names: []string{"b"}}},
		modeltest.VM("cp1", "c", 1), modeltest.VM("cp1", "b", 2), modeltest.VM("cp2", "a", 3), modeltest.VM("cp1", "a", 4))
	var lists Listings
	require.Equal(t, []redfish.SystemID{"cp1.a", "cp1.b", "cp1.c", "cp2.a"}, lists.Get(s, modeltest.Principal("*"), auth.AllChassis, Enhanced).IDs)
	require.Equal(t, []redfish.SystemID{"cp1.b", "cp2.a"}, lists.Get(s, modeltest.Principal("some", "z"), auth.AllChassis, Enhanced).IDs)
}

func TestEmptyListingIsNotNil(t *testing.T) {
	var lists Listings
	require.Equal(t, []redfish.SystemID{}, lists.Get(newStore(nil), modeltest.Principal("*"), auth.AllChassis, Enhanced).IDs)
}

func TestListingAllocationsDoNotDependOnOtherChassis(t *testing.T) {
	allocations := func(others int) float64 {
		s := newStore([]auth.Chassis{{Name: "big", Namespace: "cp1"}, {Name: "small", Namespace: "cp2"}})
		for i := range others {
			s.SetVM(model.Key{Namespace: "cp1", Name: fmt.Sprint(i)}, modeltest.VM("cp1", fmt.Sprint(i), 1))
		}
		for i := range 5 {
			s.SetVM(model.Key{Namespace: "cp2", Name: fmt.Sprint(i)}, modeltest.VM("cp2", fmt.Sprint(i), 1))
		}
		return testing.AllocsPerRun(200, func() {
			var lists Listings // an empty cache
			require.Len(t, lists.Get(s, modeltest.Principal("small"), auth.AllChassis, Enhanced).IDs, 5)
		})
	}
	require.InDelta(t, allocations(10), allocations(10_000), 2)
}

func TestListingCacheIsBounded(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
	var lists Listings
	for i := range 3 * maxListings {
		lists.Get(s, modeltest.Principal("one", auth.ChassisName(fmt.Sprint(i))), auth.AllChassis, Enhanced)
		require.LessOrEqual(t, len(lists.cached), maxListings)
	}
}
