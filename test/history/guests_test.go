package history

import (
	"context"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
)

// guest is a VMI that has reached Running.
type guest struct {
	uid    types.UID
	booted string // the kind of its first boot device
}

// guestLog records every guest, including those that are stopped before any read sees them.
type guestLog struct {
	mu     sync.Mutex
	guests map[string][]guest // by the VM's name, oldest first
	taken  map[string]int     // how many of them takeEarlierBoots has covered
}

// watchGuests records guests until the test ends.
func watchGuests(t *testing.T, virt kubevirtclient.Interface) *guestLog {
	t.Helper()
	vmis := virt.KubevirtV1().VirtualMachineInstances(metav1.NamespaceAll)
	existing, err := vmis.List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	log := &guestLog{guests: map[string][]guest{}, taken: map[string]int{}}
	for i := range existing.Items {
		log.add(&existing.Items[i])
	}
	watcher, err := watchtools.NewRetryWatcherWithContext(context.WithoutCancel(t.Context()), existing.ResourceVersion,
		&cache.ListWatch{WatchFuncWithContext: vmis.Watch})
	require.NoError(t, err)
	t.Cleanup(watcher.Stop)
	go func() {
		for event := range watcher.ResultChan() {
			if vmi, ok := event.Object.(*virtv1.VirtualMachineInstance); ok {
				log.add(vmi)
			}
		}
	}()
	return log
}

func (l *guestLog) add(vmi *virtv1.VirtualMachineInstance) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if vmi.IsRunning() && l.index(vmi) < 0 {
		l.guests[vmi.Name] = append(l.guests[vmi.Name], guest{vmi.UID, firstBootDevice(vmi)})
	}
}

// index returns the VMI's position among its VM's guests, or -1. The caller holds the lock.
func (l *guestLog) index(vmi *virtv1.VirtualMachineInstance) int {
	return slices.IndexFunc(l.guests[vmi.Name], func(g guest) bool { return g.uid == vmi.UID })
}

// takeEarlierBoots returns the boot devices of the guests that came before a running VMI, except those that an earlier
// call has covered. It returns false if the watch has yet to deliver that VMI.
func (l *guestLog) takeEarlierBoots(vmi *virtv1.VirtualMachineInstance) ([]string, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	current := l.index(vmi)
	if current < 0 {
		return nil, false
	}
	var devices []string
	for i := l.taken[vmi.Name]; i < current; i++ {
		devices = append(devices, l.guests[vmi.Name][i].booted)
	}
	l.taken[vmi.Name] = current + 1
	return devices, true
}
