package node

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/reconcile"
)

// timers holds named stopwatches per object, for delays that the API does not record.
type timers struct {
	mu      sync.Mutex
	started map[types.UID]map[string]time.Time
}

// elapsed returns the time since the first call for this object and name.
func (m *timers) elapsed(uid types.UID, name string) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.started == nil {
		m.started = map[types.UID]map[string]time.Time{}
	}
	if m.started[uid] == nil {
		m.started[uid] = map[string]time.Time{}
	}
	since, ok := m.started[uid][name]
	if !ok {
		m.started[uid][name] = time.Now()
		return 0
	}
	return time.Since(since)
}

func (m *timers) reset(uid types.UID, name string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.started[uid], name)
}

func (m *timers) forget(uid types.UID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.started, uid)
}

// sooner returns the shorter delay, where 0 means never.
func sooner(a, b time.Duration) time.Duration { return reconcile.Sooner(a, b) }
