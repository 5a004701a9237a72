package sim_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func (c cluster) watch(t *testing.T, opts metav1.ListOptions) watch.Interface {
	t.Helper()
	w, err := c.kube.CoreV1().ConfigMaps("default").Watch(t.Context(), opts)
	require.NoError(t, err)
	t.Cleanup(w.Stop)
	return w
}

// nextEvent returns the next event as "TYPE name".
func nextEvent(t *testing.T, w watch.Interface) (string, metav1.Object) {
	t.Helper()
	select {
	case e, ok := <-w.ResultChan():
		require.True(t, ok, "the watch has ended")
		if s, isStatus := e.Object.(*metav1.Status); isStatus {
			return string(e.Type) + " " + string(s.Reason), nil
		}
		o := e.Object.(metav1.Object) // everything else has metadata
		return string(e.Type) + " " + o.GetName(), o
	case <-time.After(waitTimeout):
		require.Fail(t, "no event")
	}
	return "", nil
}

func requireNext(t *testing.T, w watch.Interface, want string) metav1.Object {
	t.Helper()
	got, o := nextEvent(t, w)
	require.Equal(t, want, got)
	return o
}

func (c cluster) setOddLabel(t *testing.T, name, odd string) *corev1.ConfigMap {
	t.Helper()
	cm, err := c.kube.CoreV1().ConfigMaps("default").Patch(t.Context(), name, types.MergePatchType, []byte(`{"metadata":{"labels":{"odd":"`+odd+`"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	return cm
}

func TestHistoryIsBounded(t *testing.T) {
	tier.Full(t, "makes 5,000 writes")
	c := startWithConfigMaps(t, 1)
	first := c.setOddLabel(t, "c-000", "first")
	for i := range 5000 {
		c.setOddLabel(t, "c-000", string(rune('a'+i%2)))
	}
	requireNext(t, c.watch(t, metav1.ListOptions{ResourceVersion: first.ResourceVersion}), "ERROR Expired")
}

func TestRemovingAWatchLagDeliversItsEvents(t *testing.T) {
	c := startWithConfigMaps(t, 1)
	w := c.watch(t, metav1.ListOptions{})
	requireNext(t, w, "ADDED c-000")
	remove := c.Faults().Add(sim.Rule{Resource: "configmaps", WatchLag: time.Hour})
	c.setOddLabel(t, "c-000", "10")
	c.setOddLabel(t, "c-000", "11")
	remove()
	requireNext(t, w, "MODIFIED c-000")
	requireNext(t, w, "MODIFIED c-000")
}

func TestWatchFaults(t *testing.T) {
	c := startWithConfigMaps(t, 1)
	list, err := c.kube.CoreV1().ConfigMaps("default").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	w := c.watch(t, metav1.ListOptions{ResourceVersion: list.ResourceVersion})
	const lag, events = 300 * time.Millisecond, 50
	remove := c.Faults().Add(sim.Rule{Resource: "configmaps", WatchLag: lag})
	startTime := time.Now()
	for i := range events {
		c.setOddLabel(t, "c-000", strconv.Itoa(10+i))
	}
	for range events {
		requireNext(t, w, "MODIFIED c-000")
	}
	require.GreaterOrEqual(t, time.Since(startTime), lag)
	remove()

	c.Faults().DropWatches("configmaps")
	waitFor(t, func() bool {
		select {
		case _, ok := <-w.ResultChan():
			return !ok
		default:
			return false
		}
	})
}

func TestInformerSurvivesDropsAndExpiry(t *testing.T) {
	c := startWithConfigMaps(t, 3)
	f := informers.NewSharedInformerFactory(c.kube, 0)
	in := f.Core().V1().ConfigMaps()
	_ = in.Informer()
	f.Start(t.Context().Done())
	t.Cleanup(f.Shutdown)
	require.True(t, cache.WaitForCacheSync(t.Context().Done(), in.Informer().HasSynced))
	for _, value := range []string{"11", "12"} {
		c.Faults().DropWatches("configmaps")
		c.setOddLabel(t, "c-001", value)
		c.Faults().Expire("configmaps")
		waitFor(t, func() bool {
			cm, err := in.Lister().ConfigMaps("default").Get("c-001")
			return err == nil && cm.Labels["odd"] == value
		})
	}
}
