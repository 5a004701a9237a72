package store

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func storeOf(chassis []auth.Chassis, vms ...*model.VM) *Store {
	s := New(auth.NewExposure(chassis))
	for _, vm := range vms {
		s.SetVM(vm.Key, vm)
	}
	return s
}

// sees reports whether the caller finds the machine.
func (s *Store) sees(principal auth.Principal, id string) bool {
	return s.Find(principal, id, Enhanced).Machine != nil
}

func TestChassisContainWhatTheySelect(t *testing.T) {
	s := storeOf([]auth.Chassis{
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
				require.Equal(t, contains(want, id), s.sees(principal, id), "listed and found are the same: %s", id)
			}
		})
	}
}

func contains(ids []redfish.SystemID, id string) bool {
	for _, i := range ids {
		if string(i) == id {
			return true
		}
	}
	return false
}

func TestMachineMovesWithItsLabels(t *testing.T) {
	s := storeOf([]auth.Chassis{
		{Name: "blue", Namespace: "cp1", Labels: map[string]string{"colour": "blue"}},
		{Name: "red", Namespace: "cp1", Labels: map[string]string{"colour": "red"}},
	}, modeltest.VM("cp1", "a", 1, "colour", "blue"))
	require.True(t, s.sees(modeltest.Principal("blue"), "cp1.a"))

	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 2, "colour", "red"))
	require.False(t, s.sees(modeltest.Principal("blue"), "cp1.a"))
	require.Empty(t, s.list(modeltest.Principal("blue"), "blue", Enhanced).IDs)
	require.True(t, s.sees(modeltest.Principal("red"), "cp1.a"))
	require.Len(t, s.list(modeltest.Principal("red"), "red", Enhanced).IDs, 1)

	s.SetVM(model.Key{Namespace: "cp1", Name: "a"}, modeltest.VM("cp1", "a", 3))
	require.False(t, s.sees(modeltest.Principal("*"), "cp1.a"))
	require.Empty(t, s.list(modeltest.Principal("*"), "*", Enhanced).IDs)
}

func TestHiddenEqualsAbsent(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}, {Name: "cp2", Namespace: "cp2"}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "secret", 2), modeltest.VM("other", "x", 3))
	s.SetVMI(model.Key{Namespace: "cp1", Name: "orphan"}, modeltest.VMI(model.PhaseRunning))
	for _, id := range []string{"cp2.secret", "secret", "other.x", "x", "cp1.orphan", "orphan", "cp1.nope", "nope", "", ".", "cp1.", ".a", "cp1", "cp1.a.b"} {
		for _, convention := range []Convention{Enhanced, Legacy} {
			require.Equal(t, Snapshot{Epoch: s.epoch, SystemID: redfish.SystemID(id)}, s.Find(modeltest.Principal("cp1"), id, convention), "%s %q", convention, id)
		}
	}
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "cp2", "secret", Enhanced))
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "cp1", "nope", Enhanced))
	require.Empty(t, s.Resolve(modeltest.Principal("cp1"), "nope", "a", Enhanced))
	require.EqualValues(t, "cp1.a", s.Resolve(modeltest.Principal("cp1"), "cp1", "a", Enhanced))
	require.False(t, s.sees(modeltest.Principal(), "cp1.a"), "no grant, no machine")
}

func TestVMThatIsGoneIsHiddenAtOnce(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
	k := model.Key{Namespace: "cp1", Name: "a"}
	s.SetVMI(k, modeltest.VMI(model.PhaseRunning))
	s.SetVM(k, nil)
	require.False(t, s.sees(modeltest.Principal("cp1"), "cp1.a"), "its instance is still there")
	require.Empty(t, s.list(modeltest.Principal("cp1"), "cp1", Enhanced).IDs)
	s.SetVMI(k, nil)
	require.Nil(t, s.Get(k))
	require.Empty(t, s.machines)
}

func TestReplacedExposureActsAtOnce(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "one", Namespace: "cp1", Names: []string{"a"}}}, modeltest.VM("cp1", "a", 1), modeltest.VM("cp1", "b", 2))
	principal := modeltest.Principal("one", "two")
	before := s.Find(principal, "cp1.a", Enhanced)
	list := s.list(principal, "*", Enhanced)
	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "two", Namespace: "cp1", Names: []string{"b"}}}))
	require.False(t, s.sees(principal, "cp1.a"))
	require.True(t, s.sees(principal, "cp1.b"))
	require.NotEqual(t, list.Version, s.list(principal, "*", Enhanced).Version)
	require.Equal(t, []redfish.SystemID{"cp1.b"}, s.list(principal, "*", Enhanced).IDs)

	s.Expose(auth.NewExposure([]auth.Chassis{{Name: "one", Namespace: "cp1", Names: []string{"a"}}}))
	again := s.Find(principal, "cp1.a", Enhanced)
	require.NotEqual(t, before.VersionAt(modeltest.Noon), again.VersionAt(modeltest.Noon), "an old page is not taken for the new one")
}

func TestAnswersAreShownAndNeverResurrect(t *testing.T) {
	k := model.Key{Namespace: "cp1", Name: "a"}
	chassis := []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}
	withUID := func(vm *model.VM, uid string) *model.VM { vm.UID = uid; return vm }
	tests := map[string]struct {
		happens func(s *Store)
		want    uint64 // version of the VM afterwards; 0 for none
	}{
		"a newer state":  {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)) }, 12},
		"an older state": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 8)) }, 10},
		"the same state": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 10)) }, 10},
		"the watch comes after": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 11))
		}, 12},
		"the watch goes on": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 13))
		}, 13},
		"seen to go before": {func(s *Store) { s.SetVM(k, nil); s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)) }, 0},
		"gone, an instance is left": {func(s *Store) {
			s.SetVMI(k, modeltest.VMI("Running"))
			s.SetVM(k, nil)
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
		}, 0},
		"gone and made anew": {func(s *Store) {
			s.SetVM(k, nil)
			s.SetVM(k, withUID(modeltest.VM("cp1", "a", 11), "new"))
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
		}, 11},
		"goes after":                 {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "a", 12)); s.SetVM(k, nil) }, 0},
		"another one of an old name": {func(s *Store) { s.SetVM(k, withUID(modeltest.VM("cp1", "a", 3), "restored")) }, 3},
		"the cluster is set back":    {func(s *Store) { s.SetVM(k, modeltest.VM("cp1", "a", 3)) }, 3},
		"set back after a write": {func(s *Store) {
			s.SetVMFromResponse(modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 12))
			s.SetVM(k, modeltest.VM("cp1", "a", 3))
		}, 3},
		"one that was never there": {func(s *Store) { s.SetVMFromResponse(modeltest.VM("cp1", "b", 99)) }, 10},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := storeOf(chassis, modeltest.VM("cp1", "a", 10))
			tc.happens(s)
			var version uint64
			if m := s.Get(k); m != nil && m.VM != nil {
				version = m.VM.ResourceVersion
			}
			require.Equal(t, tc.want, version)
			require.Nil(t, s.Get(model.Key{Namespace: "cp1", Name: "b"}))
		})
	}
}

func TestEveryChangeIsANewVersion(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1), modeltest.VM("cp1", "b", 2))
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
		func() { s.SetUnreachable(modeltest.Noon) },
	} {
		change()
		require.NotEqual(t, last, version("cp1.a"))
		last = version("cp1.a")
	}
	s.SetPVC(model.Key{Namespace: "cp1", Name: "never"}, nil)
	require.Equal(t, last, version("cp1.a"), "nothing changed")
}

func TestAwaitSeesEveryChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, modeltest.VM("cp1", "a", 1))
		k := model.Key{Namespace: "cp1", Name: "a"}
		atLeast := func(version uint64) func(*model.Machine) bool {
			return func(m *model.Machine) bool { return m != nil && m.VM.ResourceVersion >= version }
		}
		require.True(t, s.Await(t.Context(), k, atLeast(1)), "it is so already")

		var waiting sync.WaitGroup
		for i := range uint64(50) {
			waiting.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				require.True(t, s.Await(ctx, k, atLeast(2+i)))
			})
		}
		for i := range uint64(60) {
			if i%7 == 0 {
				synctest.Wait() // let some of them block first
			}
			s.SetVM(k, modeltest.VM("cp1", "a", 2+i))
			s.SetVM(model.Key{Namespace: "cp1", Name: "b"}, modeltest.VM("cp1", "b", 100+i))
		}
		waiting.Wait()
		require.Empty(t, s.waiters, "nobody is left")
	})
}

func TestAwaitEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := storeOf(nil)
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		began := time.Now()
		require.False(t, s.Await(ctx, model.Key{Namespace: "cp1", Name: "a"}, func(m *model.Machine) bool { return m != nil }))
		require.Equal(t, 2*time.Second, time.Since(began))
		require.Empty(t, s.waiters)
	})
}

func TestAwaitLosesNoWakeUp(t *testing.T) {
	// The change comes between the look at the machine and the wait for the next one.
	s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
	k := model.Key{Namespace: "cp1", Name: "a"}
	looked := 0
	require.True(t, s.Await(t.Context(), k, func(m *model.Machine) bool {
		if looked++; looked == 1 {
			s.SetVM(k, modeltest.VM("cp1", "a", 1))
			return false
		}
		return m != nil
	}))
	require.Equal(t, 2, looked)
}

// What has come by the end of the wait counts, though nobody has looked yet.
func TestAwaitLooksOnceMoreAtItsEnd(t *testing.T) {
	for range 50 {
		s := storeOf([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}})
		k := model.Key{Namespace: "cp1", Name: "a"}
		ctx, cancel := context.WithCancel(t.Context())
		require.True(t, s.Await(ctx, k, func(m *model.Machine) bool {
			if ctx.Err() != nil {
				return m != nil
			}
			s.SetVM(k, modeltest.VM("cp1", "a", 1))
			cancel()
			return false
		}))
	}
}

func TestStoreIsSafeForManyAtOnce(t *testing.T) {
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
