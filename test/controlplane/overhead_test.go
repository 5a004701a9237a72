package controlplane

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// The guests' own time is from the eviction of a pod to its end, and from the uncordon until the next pod has been ready for
// the stabilization. All the rest, from making the object to its success, counts as ours.
func BenchmarkTimeAddedToAMaintenanceOfThreeHosts(b *testing.B) {
	const stabilization = 5 * time.Second
	s := newSite(b)
	s.running("cp", "health: {stabilization: 5s}", guests(guest.KeyShutdownDelay, "3s"), guests(guest.KeyBootDelay, "5s"))
	for b.Loop() {
		changes := make(chan any)
		for _, kind := range []client.ObjectList{&corev1.PodList{}, &corev1.NodeList{}, &v1alpha1.HostMaintenanceList{}} {
			w, err := s.client.Watch(b.Context(), kind, client.InNamespace(s.namespace))
			require.NoError(b, err)
			go func() {
				for e := range w.ResultChan() {
					select {
					case changes <- e.Object:
					case <-b.Context().Done():
					}
				}
			}()
		}
		began := time.Now()
		m := s.maintain("hosts: [node-1, node-2, node-3], " + noHold)
		// moments are, by host: evicted, ended, uncordoned, stable.
		moments := map[string][]time.Time{}
		note := func(host string, n int, is bool, at time.Time) {
			if is && len(moments[host]) == n {
				moments[host] = append(moments[host], at)
			}
		}
		for over := false; !over; {
			switch o := (<-changes).(type) {
			case *corev1.Pod:
				note(o.Spec.NodeName, 0, o.DeletionTimestamp != nil, time.Now())
				note(o.Spec.NodeName, 1, o.Status.Phase == corev1.PodSucceeded, time.Now())
				for _, c := range o.Status.Conditions {
					note(o.Spec.NodeName, 3, c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue, c.LastTransitionTime.Add(stabilization))
				}
			case *corev1.Node:
				note(o.Name, 2, !o.Spec.Unschedulable, time.Now())
			case *v1alpha1.HostMaintenance:
				over = o.Name == m.name && o.Status.Phase.Ended()
			}
		}
		whole := time.Since(began)
		m.ends(v1alpha1.MaintenanceSucceeded)
		var theirs time.Duration
		for _, host := range hosts {
			at := moments[host]
			require.Len(b, at, 4)
			theirs += at[1].Sub(at[0]) + at[3].Sub(at[2])
		}
		added := 100 * (whole - theirs).Seconds() / theirs.Seconds()
		b.ReportMetric(theirs.Seconds(), "guests-s")
		b.ReportMetric(added, "added-%")
		require.LessOrEqual(b, added, 5.0, "%s in all, %s of the guests", whole, theirs)
	}
}
