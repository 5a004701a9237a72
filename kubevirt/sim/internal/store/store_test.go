package store_test

import (
	"encoding/json"
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testingclock "k8s.io/utils/clock/testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

func TestSecondDeletionMayOnlyShortenTheGracePeriod(t *testing.T) {
	c := testingclock.NewFakePassiveClock(time.Unix(1_800_000_000, 0))
	s := store.New(c)
	key := store.Key{Namespace: "n", Name: "p"}
	_, err := s.Create(resource.Pods, &store.Draft{Meta: metav1.ObjectMeta{Namespace: "n", Name: "p"}}, store.Options{})
	require.NoError(t, err)
	for _, step := range []struct {
		grace, want int64
	}{{60, 60}, {90, 60}, {10, 10}, {30, 10}} {
		o, gone, err := s.Delete(resource.Pods, key, metav1.DeleteOptions{GracePeriodSeconds: &step.grace})
		require.NoError(t, err)
		require.False(t, gone)
		require.Equal(t, step.want, *o.Meta.DeletionGracePeriodSeconds)
		require.WithinDuration(t, c.Now().Add(time.Duration(step.want)*time.Second), o.Meta.DeletionTimestamp.Time, 0)
	}
	_, gone, err := s.Delete(resource.Pods, key, metav1.DeleteOptions{GracePeriodSeconds: new(int64)})
	require.NoError(t, err)
	require.True(t, gone)
}

func TestConcurrentUpdatesAreNeverLost(t *testing.T) {
	s := store.New(testingclock.NewFakePassiveClock(time.Unix(1_800_000_000, 0)))
	key := store.Key{Namespace: "n", Name: "counter"}
	_, err := s.Create(resource.ConfigMaps, &store.Draft{Meta: metav1.ObjectMeta{Namespace: "n", Name: "counter"}, Fields: map[string]json.RawMessage{"data": []byte("0")}}, store.Options{})
	require.NoError(t, err)
	const each = 300
	var wg sync.WaitGroup
	for range writers {
		wg.Go(func() {
			for done := 0; done < each; {
				if increment(t, s, key) {
					done++
				}
			}
		})
	}
	wg.Wait()
	o, err := s.Get(resource.ConfigMaps, key)
	require.NoError(t, err)
	require.Equal(t, fmt.Sprint(writers*each), string(o.Draft().Fields["data"]))
}

// increment returns false on a conflict.
func increment(t *testing.T, s *store.Store, key store.Key) bool {
	t.Helper()
	o, err := s.Get(resource.ConfigMaps, key)
	if err != nil {
		t.Error(err)
		return true
	}
	d := o.Draft()
	var n int
	_ = json.Unmarshal(d.Fields["data"], &n) // always a number
	d.Fields["data"] = fmt.Append(nil, n+1)
	runtime.Gosched()
	_, err = s.Update(o, d, store.Options{})
	if err != nil && !apierrors.IsConflict(err) {
		t.Error(err)
		return true
	}
	return err == nil
}
