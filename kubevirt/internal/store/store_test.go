package store

import (
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestNewExposureAppliesImmediately(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "one", Namespace: "cp1", Names: []string{"a"}}}, modeltest.VM("cp1", "a", 1), modeltest.VM("cp1", "b", 2))
	principal := modeltest.Principal("one", "two")
	before := s.Find(principal, "cp1.a", Enhanced)
	list := s.list(principal, "*", Enhanced)
	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "two", Namespace: "cp1", Names: []string{"b"}}}))
	require.False(t, s.canFind(principal, "cp1.a"))
	require.True(t, s.canFind(principal, "cp1.b"))
	require.NotEqual(t, list.Version, s.list(principal, "*", Enhanced).Version)
	require.Equal(t, []redfish.SystemID{"cp1.b"}, s.list(principal, "*", Enhanced).IDs)

	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "one", Namespace: "cp1", Names: []string{"a"}}}))
	after := s.Find(principal, "cp1.a", Enhanced)
	require.NotEqual(t, before.VersionAt(modeltest.Noon), after.VersionAt(modeltest.Noon), "cached responses are invalidated")
}

func TestEveryChangeIsANewVersion(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1), modeltest.VM("cp1", "b", 2))
	version := func(id string) redfish.Version {
		return s.Find(modeltest.Principal("cp1"), id, Enhanced).VersionAt(modeltest.Noon)
	}
	other := version("cp1.b")
	last := version("cp1.a")
	for _, change := range []func(){
		func() { s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 3)) },
		func() { s.SetVMI(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VMI(model.PhaseRunning)) },
		func() { s.SetVMI(model.Key{Namespace: "cp1", Name: "a"}, nil) },
	} {
		change()
		require.NotEqual(t, last, version("cp1.a"))
		last = version("cp1.a")
		require.Equal(t, other, version("cp1.b"), "another machine")
	}
	for _, change := range []func(){
		func() { s.SetPVC(model.Key{Namespace: "cp1", Name: "disk"}, &model.PVC{Bytes: modeltest.GiB}) },
		func() { s.SetPVC(model.Key{Namespace: "cp1", Name: "disk"}, nil) },
		func() { s.SetStale("cp1", "virtualmachines", modeltest.Noon) },
	} {
		change()
		require.NotEqual(t, last, version("cp1.a"))
		last = version("cp1.a")
	}
	s.SetPVC(model.Key{Namespace: "cp1", Name: "never"}, nil)
	require.Equal(t, last, version("cp1.a"), "nothing changed")
}

func TestStoreIsSafeForConcurrentUse(t *testing.T) {
	one := auth.NewExposure([]auth.Chassis{{Name: "a", Namespace: "cp1"}, {Name: "b", Namespace: "cp2"}, {Name: "c", Namespace: "cp3"}})
	two := auth.NewExposure([]auth.Chassis{{Name: "c", Namespace: "cp3"}, {Name: "b", Namespace: "cp2"}})
	s := New(one)
	var lists Listings
	var wg sync.WaitGroup
	for worker := range 4 {
		wg.Go(func() {
			for i := range 200 {
				namespace, name := fmt.Sprintf("cp%d", 1+i%3), strconv.Itoa(i%17)
				k := model.Key{Namespace: namespace, Name: name}
				s.SetVM(k, modeltest.VM(namespace, name, uint64(i)))
				s.SetVMI(k, &model.VMI{Meta: model.Meta{Key: k}, Phase: model.PhaseRunning})
				if i%5 == worker {
					s.SetVM(k, nil)
				}
				s.SetVMFromResponse(modeltest.VM(namespace, name, uint64(i+1)))
				s.SetPVC(k, &model.PVC{Bytes: int64(i)})
			}
		})
		wg.Go(func() {
			for i := range 200 {
				s.Expose([]*auth.Exposure{one, two}[i%2])
			}
		})
		wg.Go(func() {
			principal := modeltest.Principal("b")
			for i := range 200 {
				for _, id := range lists.Get(s, principal, auth.AllChassis, Enhanced).IDs {
					require.Contains(t, string(id), "cp2.", "only what is granted")
				}
				id := fmt.Sprintf("cp2.%d", i%17)
				if f := s.Find(principal, id, Legacy); f.Machine != nil {
					render.PowerState(f.Machine, modeltest.Noon)
				}
				s.FindAll(principal, Legacy, (*model.Machine).HasVM)
			}
		})
	}
	wg.Wait()
}

func TestForeignVolumeIsNotCached(t *testing.T) {
	foreign := modeltest.Decode[model.WireDataVolume, *model.Volume](t, `{"metadata":{"name":"v","namespace":"cp1","uid":"dv-1","resourceVersion":"7",
		"annotations":{"kubevirt-redfish.io/medium":"Cd"},"ownerReferences":[{"kind":"VirtualMachine","name":"node-0","uid":"vm-1"}]}}`)
	s := newStore(nil)
	s.SetVolume(foreign.Key, foreign)
	require.Empty(t, s.VolumeKeys("cp1"))
}

func TestListingsShowWhatNoTransitionReports(t *testing.T) {
	s := newStore([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
	s.SetSynced("cp1", true)
	s.Subscribe(make(chan Transition, 1))
	start := func() { s.SetVMI(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VMI(model.PhaseRunning)) }
	isShown := func(change func()) bool {
		before := s.ListVersion(modeltest.Principal("cp1"), auth.AllChassis, Enhanced)
		change()
		return s.ListVersion(modeltest.Principal("cp1"), auth.AllChassis, Enhanced).Service != before.Service
	}
	require.False(t, isShown(start))
	require.True(t, isShown(start), "the subscriber's channel is full")
	require.True(t, isShown(func() { s.SetStale("cp1", "virtualmachines", modeltest.Noon) }))
	require.True(t, isShown(func() { s.SetStale("cp1", "virtualmachines", time.Time{}) }))
	require.True(t, isShown(func() { s.SetSynced("cp2", !s.IsSynced("cp2")) }))
	require.True(t, isShown(s.Invalidate))
}
