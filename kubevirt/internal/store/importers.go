package store

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// updateBuiltIn requires the lock.
func (s *Store) updateBuiltIn(k model.Key, change func(*model.BuiltInImport)) {
	o := s.volumes.builtIn[k]
	old := o
	change(&o)
	if o == old {
		return
	}
	if s.volumes.builtIn[k] = o; o == (model.BuiltInImport{}) {
		delete(s.volumes.builtIn, k)
	}
	if o.PVC != nil {
		s.putVolume(k, o.Volume())
	} else if old.PVC != nil {
		s.putVolume(k, nil)
	}
}

// SetPod stores an importer pod, or deletes it for nil.
func (s *Store) SetPod(k model.Key, pod *model.Pod) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.updateBuiltIn(k, func(o *model.BuiltInImport) {
		if pod == nil || o.Pod == nil || o.Pod.UID != pod.UID || pod.ResourceVersion >= o.Pod.ResourceVersion {
			o.Pod = pod // otherwise a write's response arrived before the watch
		}
	})
}

// MarkPodDeleted keeps a pod from being deleted again before the watch reports it. The zero time removes it.
func (s *Store) MarkPodDeleted(pod *model.Pod, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.updateBuiltIn(pod.Key, func(o *model.BuiltInImport) {
		switch {
		case o.Pod == nil || o.Pod.UID != pod.UID:
		case at.IsZero():
			o.Pod = nil
		default:
			terminating := *o.Pod
			terminating.Deleted = at
			o.Pod = &terminating
		}
	})
}

func (s *Store) PodKeys(namespace string) []model.Key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return keysIn(s.volumes.builtIn, namespace, func(o model.BuiltInImport) bool { return o.Pod != nil })
}

// OrphanedPods returns the old importer pods that have no PVC.
func (s *Store) OrphanedPods() []*model.Pod {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []*model.Pod
	for _, o := range s.volumes.builtIn {
		if o.PVC == nil && o.Pod != nil && o.Pod.Deleted.IsZero() && !s.Now().Before(o.Pod.Created.Add(model.OrphanAge)) {
			found = append(found, o.Pod)
		}
	}
	return found
}

// SetPodsSynced records whether a namespace's importer pods have been listed. No importer starts before that.
func (s *Store) SetPodsSynced(namespace string, synced bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.volumes.podsSynced[namespace] = synced
}

func (s *Store) PodsSynced(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.volumes.podsSynced[namespace]
}
