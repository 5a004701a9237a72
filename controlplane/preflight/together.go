package preflight

import (
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// together holds the control planes that are checked together, and what is the same for all of them. A file can have many.
// Its functions work their result out at the first call, and need complete facts.
type together struct {
	all  []*Facts
	keys sets.Set[client.ObjectKey]
	// declaredBy and macUsers are by canonical address.
	declaredBy map[string][]client.ObjectKey
	macUsers   map[string][]macUser

	// starting has the result of [Facts.startingPods] for each.
	starting func() map[*Facts]startingPods
	// alone starts those that fit by themselves, and besideOff also the members of other control planes that are off.
	alone, besideOff func() *sharedStart
}

type macUser struct {
	facts  *Facts
	member string
}

type startingPods struct {
	pods         []*capacity.Pod
	isImpossible bool
}

// putTogether takes facts of the same cluster.
func putTogether(all ...*Facts) {
	t := &together{
		all: all, keys: sets.New[client.ObjectKey](), declaredBy: map[string][]client.ObjectKey{}, macUsers: map[string][]macUser{},
	}
	for _, f := range all {
		t.add(f)
	}
	t.starting = sync.OnceValue(t.findStarting)
	t.alone = sync.OnceValue(func() *sharedStart { return newSharedStart(all[0].cluster.capacity, t.fitting()) })
	t.besideOff = sync.OnceValue(func() *sharedStart {
		return newSharedStart(all[0].cluster.capacity, slices.Concat(t.fitting(), all[0].podsOfMembersThatAreOff()))
	})
}

func (t *together) add(f *Facts) {
	f.together = t
	key := client.ObjectKeyFromObject(f.plane)
	t.keys.Insert(key)
	for _, address := range sets.List(sets.New(addressesOf(f.plane)...)) {
		t.declaredBy[address] = append(t.declaredBy[address], key)
	}
	for _, vm := range f.members {
		for _, mac := range vmpolicy.MACAddresses(vm) {
			t.macUsers[mac] = append(t.macUsers[mac], macUser{f, vm.Name})
		}
	}
}

func (t *together) findStarting() map[*Facts]startingPods {
	starting := map[*Facts]startingPods{}
	for _, f := range t.all {
		if pods := f.startingPods(); len(pods) > 0 {
			starting[f] = startingPods{pods, f.cluster.capacity.Start(pods...).IsImpossible()}
		}
	}
	return starting
}

// fitting leaves out a control plane that does not even fit by itself. It fails its own check, and no change of another would help it.
func (t *together) fitting() (pods []*capacity.Pod) {
	for _, f := range t.all {
		if own := t.starting()[f]; !own.isImpossible {
			pods = append(pods, own.pods...)
		}
	}
	return pods
}

// sharedStart is one batch for the checks of all control planes in it.
type sharedStart struct {
	room                     *capacity.Cluster
	pods                     []*capacity.Pod
	batch                    *capacity.Batch
	isImpossible, isAnyShort func() bool
}

func newSharedStart(room *capacity.Cluster, pods []*capacity.Pod) *sharedStart {
	batch := room.Start(pods...)
	isShort := func(p *capacity.Pod) bool { return batch.Shortage(p).Exists() }
	return &sharedStart{
		room: room, pods: pods, batch: batch,
		isImpossible: sync.OnceValue(batch.IsImpossible),
		isAnyShort:   sync.OnceValue(func() bool { return slices.ContainsFunc(pods, isShort) }),
	}
}

// admit is [capacity.Cluster.Admit] for some of the pods beside the rest. It needs a batch of its own only if they are certain to
// start and another is not.
func (s *sharedStart) admit(own []*capacity.Pod) capacity.Shortage {
	for _, p := range own {
		if short := s.batch.Shortage(p); short.Exists() {
			return short
		}
	}
	if !s.isAnyShort() {
		return capacity.Shortage{}
	}
	return s.room.Admit(own, s.without(own))
}

func (s *sharedStart) without(own []*capacity.Pod) []*capacity.Pod {
	return slices.DeleteFunc(slices.Clone(s.pods), func(p *capacity.Pod) bool { return slices.Contains(own, p) })
}
