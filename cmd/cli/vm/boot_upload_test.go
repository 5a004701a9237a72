package vm

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func liveFile(t *testing.T) string { return iso.File(t, "agent.iso", "GUEST-CONTENT live") }

// storageKinds change the default storage class.
var storageKinds = map[string]struct {
	access  corev1.PersistentVolumeAccessMode
	binding storagev1.VolumeBindingMode
}{
	"ReadWriteMany":        {corev1.ReadWriteMany, storagev1.VolumeBindingImmediate},
	"ReadWriteOnce":        {corev1.ReadWriteOnce, storagev1.VolumeBindingImmediate},
	"WaitForFirstConsumer": {corev1.ReadWriteOnce, storagev1.VolumeBindingWaitForFirstConsumer},
}

func newStorageEnv(t *testing.T, kind string) *testEnv {
	t.Helper()
	s := newTestEnv(t, passThrough)
	standard := metav1.ObjectMeta{Name: "standard"}
	binding := fmt.Appendf(nil, `{"volumeBindingMode": %q}`, storageKinds[kind].binding)
	require.NoError(t, s.cluster.Patch(t.Context(), &storagev1.StorageClass{ObjectMeta: standard}, client.RawPatch(types.MergePatchType, binding)))
	access := fmt.Appendf(nil, `{"status": {"claimPropertySets": [{"accessModes": [%q], "volumeMode": "Filesystem"}]}}`, storageKinds[kind].access)
	require.NoError(t, s.cluster.Status().Patch(t.Context(), &cdiv1.StorageProfile{ObjectMeta: standard}, client.RawPatch(types.MergePatchType, access)))
	return s
}

// bootThroughProxy returns a command line whose uploads pass intercept. A nonzero status becomes the response.
func (s *testEnv) bootThroughProxy(t *testing.T, intercept func(*http.Request) int) string {
	t.Helper()
	cdi, err := url.Parse(s.simulator.URL())
	require.NoError(t, err)
	relay := httputil.NewSingleHostReverseProxy(cdi)
	relay.Transport, err = rest.TransportFor(rest.AnonymousClientConfig(s.simulator.RESTConfig()))
	require.NoError(t, err)
	proxy := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength > 0 {
			if status := intercept(r); status != 0 {
				_, _ = io.Copy(io.Discard, r.Body)
				w.WriteHeader(status)
				return
			}
		}
		relay.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	return "boot prod --iso " + liveFile(t) + " --uploadproxy-url " + proxy.URL + " --uploadproxy-ca-file " + writeFile(t, certificateOf(proxy))
}

// requireUntouched waits until the members are off with empty drives, and their root disks are the only volumes.
func (s *testEnv) requireUntouched(t *testing.T) {
	t.Helper()
	poll.Until(t, func() bool {
		var volumes cdiv1.DataVolumeList
		var vmis kubevirtv1.VirtualMachineInstanceList
		require.NoError(t, s.cluster.List(t.Context(), &volumes))
		require.NoError(t, s.cluster.List(t.Context(), &vmis))
		return len(volumes.Items) == len(s.VMs) && len(vmis.Items) == 0 && strings.Count(s.run(t, "power status prod"), "Off     -\n") == len(s.VMs)
	}, poll.Timeout, pollInterval)
	for i := range s.VMs {
		require.False(t, s.hasOverride(t, i))
	}
}

// ReadWriteMany does not prove that three nodes can attach one volume.
func TestAFileIsUploadedToEachVMSideBySide(t *testing.T) {
	t.Parallel()
	for kind := range storageKinds {
		t.Run(kind, func(t *testing.T) {
			s := newStorageEnv(t, kind)
			var count atomic.Int64
			allBegun, release := context.WithTimeout(t.Context(), poll.Timeout)
			defer release()
			out := s.run(t, s.bootThroughProxy(t, func(*http.Request) int {
				if count.Add(1) == 3 {
					release()
				}
				<-allBegun.Done()
				return 0
			}))
			require.Equal(t, 3, strings.Count(out, ": started"))
			require.Equal(t, 1, strings.Count(out, "uploading agent.iso: 100%"))
			require.EqualValues(t, 3, count.Load())
			require.ErrorIs(t, allBegun.Err(), context.Canceled, "an upload has waited for another")
			for i := range s.VMs {
				s.waitForCDBoot(t, i)
			}
		})
	}
}

func TestAFileIsUploadedOnceWithSharedImports(t *testing.T) {
	s := newStorageEnv(t, "ReadWriteMany")
	options := loopbackMedia
	options.Share = true
	s.backend.SetMedia(options)
	var count atomic.Int64
	out := s.run(t, s.bootThroughProxy(t, func(*http.Request) int {
		count.Add(1)
		return 0
	}))
	require.Equal(t, 3, strings.Count(out, ": started"))
	require.EqualValues(t, 1, count.Load())
}

func TestAnUnfinishedUploadLeavesNothing(t *testing.T) {
	t.Parallel()
	for kind := range storageKinds {
		t.Run(kind, func(t *testing.T) {
			s := newStorageEnv(t, kind)
			bootUntil := func(ctx context.Context, stop func(), status int) string {
				out := s.runWith(ctx, t, s.bootThroughProxy(t, func(*http.Request) int {
					stop()
					return status
				}))
				require.Contains(t, out, "the boot was cancelled")
				s.requireUntouched(t)
				return out
			}
			ctx, interrupt := context.WithCancel(t.Context())
			bootUntil(ctx, interrupt, http.StatusBadGateway)
			timeout := make(expiry)
			bootUntil(timeout, sync.OnceFunc(func() { close(timeout) }), http.StatusBadGateway)
			require.Contains(t, bootUntil(t.Context(), func() {}, http.StatusRequestEntityTooLarge), "413")
		})
	}
}
