package kubevirt

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Another replica has stopped the VM, so KubeVirt rejects the stop. Meanwhile the lagging watch delivers versions of the
// VM that are newer than the planned one, but still from before that stop.
func TestRetryIsPlannedOnALiveRead(t *testing.T) {
	m := modeltest.Machine(model.Always, "running")
	var b *Backend
	var rejections atomic.Uint64
	server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/stop"):
			b.store.SetVM(m.Key, atVersion(m.VM, m.VM.ResourceVersion+rejections.Add(1)))
			return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, "VM is not running")
		case strings.HasSuffix(r.URL.Path, "/virtualmachineinstances"):
			return http.StatusOK, `{"metadata":{"resourceVersion":"50"},"items":[]}`
		default:
			return http.StatusOK, `{"items":[{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"40"},"spec":{"runStrategy":"Halted"}}]}`
		}
	})
	b = newBackendWithTransport(t, server.URL, m, func(next http.RoundTripper) http.RoundTripper {
		return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			if rejections.Load() > 0 {
				return next.RoundTrip(r)
			}
			return confirmCache(next).RoundTrip(r)
		})
	})

	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetForceOff, nil)

	require.NoError(t, err)
	require.Equal(t, []string{"PUT virtualmachines/node-0/stop", "GET virtualmachines", "GET virtualmachineinstances"}, server.Requests())
	require.Equal(t, redfish.PowerOff, b.node0(t).Describe().Power)
}

// A conflict is the client's to resolve only if it holds for the VM's current state. One that other writers have caused
// is temporary.
func TestLastConflictIsReturnedOnlyForAnUnchangedVM(t *testing.T) {
	requests := map[string]func(*testing.T, redfish.Machine) error{
		"reset": func(t *testing.T, system redfish.Machine) error {
			t.Helper()
			_, _, err := system.Reset(t.Context(), redfish.ResetForceOff, nil)
			return err
		},
		"asset tag": func(t *testing.T, system redfish.Machine) error {
			t.Helper()
			return system.Configure(t.Context(), redfish.Change{AssetTag: new("rack-1")})
		},
	}
	writers := map[string]struct {
		write         func(*Backend, *model.Machine)
		want, notWant error
	}{
		"no other writer": {func(*Backend, *model.Machine) {}, redfish.ErrConflict, redfish.ErrUnavailable},
		"the VM changes": {func(b *Backend, m *model.Machine) {
			b.store.SetVM(m.Key, atVersion(m.VM, m.VM.ResourceVersion+1))
		}, redfish.ErrUnavailable, redfish.ErrConflict},
		"the VMI changes": {func(b *Backend, m *model.Machine) {
			vmi := *m.VMI
			vmi.ResourceVersion++
			b.store.SetVMI(m.Key, &vmi)
		}, redfish.ErrUnavailable, redfish.ErrConflict},
	}
	for requestName, request := range requests {
		for writerName, writer := range writers {
			t.Run(requestName+"/"+writerName, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					var b *Backend
					server := apitest.NewInMemoryServer(func(*http.Request, string) (int, any) {
						writer.write(b, b.store.Get(modeltest.Node0))
						return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, `virtualmachine.kubevirt.io "node-0": injected conflict`)
					})
					b = newInMemoryBackend(t, server, modeltest.Machine(model.Always, "running"))

					err := request(t, b.node0(t))

					require.ErrorIs(t, err, writer.want)
					require.NotErrorIs(t, err, writer.notWant)
					require.ErrorContains(t, err, "injected conflict")
					require.Len(t, server.Requests(), apply.MaxAttempts)
				})
			})
		}
	}
}

// The request is not at fault, and a client that retries may succeed.
func TestForceOffIsUnavailableWhileEveryWriteConflicts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := apitest.NewInMemoryServer(func(*http.Request, string) (int, any) {
			return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict,
				`Operation cannot be fulfilled on virtualmachines.kubevirt.io "node-0": the object has been modified`)
		})
		b := newInMemoryBackend(t, server, modeltest.Machine(model.Always, "running"))

		_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetForceOff, nil)

		require.ErrorIs(t, err, redfish.ErrUnavailable)
		require.NotErrorIs(t, err, redfish.ErrConflict)
	})
}

func atVersion(vm *model.VM, version uint64) *model.VM {
	next := *vm
	next.ResourceVersion = version
	return &next
}
