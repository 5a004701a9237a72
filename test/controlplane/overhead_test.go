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

// Guest time runs from a pod's eviction to its exit, and from the uncordon until the new pod has stabilized. Everything
// else between creating the maintenance and its success is controller overhead.
func BenchmarkTimeAddedToAMaintenanceOfThreeHosts(b *testing.B) {
	const stabilization = 5 * time.Second
	e := newEnv(b)
	e.createHealthyPlane("cp", "health: {stabilization: 5s}", guestSpec(guest.KeyShutdownDelay, "3s"), guestSpec(guest.KeyBootDelay, "5s"))
	for b.Loop() {
		changes := make(chan any)
		for _, kind := range []client.ObjectList{&corev1.PodList{}, &corev1.NodeList{}, &v1alpha1.HostMaintenanceList{}} {
			w, err := e.client.Watch(b.Context(), kind, client.InNamespace(e.namespace))
			require.NoError(b, err)
			go func() {
				for event := range w.ResultChan() {
					select {
					case changes <- event.Object:
					case <-b.Context().Done():
					}
				}
			}()
		}
		began := time.Now()
		m := e.maintain("hosts: [node-1, node-2, node-3], " + noHold)
		// Per node: evicted, exited, uncordoned, stable.
		times := map[string][]time.Time{}
		record := func(host string, n int, reached bool, at time.Time) {
			if reached && len(times[host]) == n {
				times[host] = append(times[host], at)
			}
		}
		for finished := false; !finished; {
			switch o := (<-changes).(type) {
			case *corev1.Pod:
				record(o.Spec.NodeName, 0, o.DeletionTimestamp != nil, time.Now())
				record(o.Spec.NodeName, 1, o.Status.Phase == corev1.PodSucceeded, time.Now())
				for _, c := range o.Status.Conditions {
					record(o.Spec.NodeName, 3, c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue, c.LastTransitionTime.Add(stabilization))
				}
			case *corev1.Node:
				record(o.Name, 2, !o.Spec.Unschedulable, time.Now())
			case *v1alpha1.HostMaintenance:
				finished = o.Name == m.name && o.Status.Phase.Ended()
			}
		}
		total := time.Since(began)
		m.waitEnded(v1alpha1.MaintenanceSucceeded)
		var guestTime time.Duration
		for _, host := range hosts {
			at := times[host]
			require.Len(b, at, 4)
			guestTime += at[1].Sub(at[0]) + at[3].Sub(at[2])
		}
		added := (total - guestTime) / time.Duration(len(hosts))
		b.ReportMetric(guestTime.Seconds(), "guests-s")
		b.ReportMetric(added.Seconds(), "added-s/node")
		require.LessOrEqual(b, added, 2*time.Second, "%s total, %s guest time", total, guestTime)
	}
}
