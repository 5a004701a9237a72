package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Between two VMIs, the start of the next one counts as the restart. But that VMI may have been created before the
// override was written, and not be cached yet.
func TestRestartBetweenVMIsAppliesTheOverride(t *testing.T) {
	for name, tc := range map[string]struct {
		next *model.Hardware // the next VMI, or nil if none is created
		want []string
	}{
		"next VMI has the override":   {diskAndNIC(2, 1), nil},
		"next VMI lacks the override": {diskAndNIC(1, 0), []string{"PUT virtualmachines/node-0/restart"}},
		"no next VMI":                 {nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := modeltest.Machine(model.Always, "never")
				m.VM.Template = *diskAndNIC(2, 1)
				armed := model.BootState{
					Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootPxe,
					Disks: map[string]model.OrderChange{"d0": {Original: 1, Applied: 2}}, NICs: map[string]model.OrderChange{"d2": {Applied: 1}},
				}
				m.VM.HasAnnotations, m.VM.Annotations.Boot = true, armed.String()
				m.VM.Optional = &model.OptionalFields{BootRecord: armed.String()}
				next := func(uid string, hardware *model.Hardware) *model.VMI {
					r := modeltest.VMI("Scheduling")
					r.UID, r.ResourceVersion, r.Hardware = uid, m.VM.ResourceVersion+5, *hardware
					return r
				}
				var b *Backend
				server := apitest.NewInMemoryServer(func(r *http.Request, _ string) (int, any) {
					if r.Method == http.MethodPatch {
						return http.StatusInternalServerError, apitest.StatusJSON(500, metav1.StatusReasonInternalError, "capability detection fails")
					}
					b.store.SetVMI(m.Key, next("vmi-2", diskAndNIC(2, 1)))
					return http.StatusAccepted, nil
				})
				b = newInMemoryBackend(t, server, m)
				if tc.next != nil {
					time.AfterFunc(50*time.Millisecond, func() { b.store.SetVMI(m.Key, next("vmi-1", tc.next)) }) // the watch lags
				}
				_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetForceRestart, nil)
				require.NoError(t, err)
				var got []string
				for _, r := range server.Requests() {
					if !strings.HasPrefix(r, "PATCH") {
						got = append(got, r)
					}
				}
				require.Equal(t, tc.want, got)
			})
		})
	}
}

func TestResetMakesOneWrite(t *testing.T) {
	queueStart := func(m *model.Machine) { m.VMI, m.VM.Requests = nil, []model.ChangeRequest{{Action: model.ActionStart}} }
	tests := map[string]struct {
		run       model.RunStrategy
		state     string
		resetType redfish.ResetType
		want      []string
		effect    func(m *model.Machine) // what the watches deliver afterwards
		wantBody  string
	}{
		"start": {
			model.Halted, "ended", redfish.ResetOn, []string{"PUT virtualmachines/node-0/start"},
			func(m *model.Machine) { m.VM.RunStrategy = model.Always }, "",
		},
		"stop": {
			model.Always, "running", redfish.ResetForceOff, []string{"PUT virtualmachines/node-0/stop"},
			func(m *model.Machine) { m.VM.RunStrategy = model.Halted }, `{"gracePeriod":0}`,
		},
		"restart":  {model.Manual, "running", redfish.ResetForceRestart, []string{"PUT virtualmachines/node-0/restart"}, queueStart, `{"gracePeriodSeconds":0}`},
		"graceful": {model.Manual, "running", redfish.ResetGracefulRestart, []string{"PUT virtualmachines/node-0/restart"}, queueStart, `{}`},
		"pause": {model.Always, "running", redfish.ResetPause, []string{"PUT virtualmachineinstances/node-0/pause"}, func(m *model.Machine) {
			m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Paused", Status: "True"})
		}, `{}`},
		"already on": {model.Always, "running", redfish.ResetOn, nil, nil, ""},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := modeltest.Machine(tc.run, tc.state)
				var b *Backend
				server := apitest.NewInMemoryServer(func(_ *http.Request, body string) (int, any) {
					if tc.wantBody != "" {
						require.JSONEq(t, tc.wantBody, body)
					}
					vm, vmi := *m.VM, m.VMI
					vm.ResourceVersion += 100
					if vmi != nil {
						copied := *vmi
						vmi = &copied
					}
					next := &model.Machine{VM: &vm, VMI: vmi}
					tc.effect(next)
					time.AfterFunc(20*time.Millisecond, func() { // the watches lag
						b.store.SetVM(m.Key, next.VM)
						b.store.SetVMI(m.Key, next.VMI)
					})
					return http.StatusAccepted, nil
				})
				b = newInMemoryBackend(t, server, m)
				before := b.store.Get(m.Key)
				task, _, err := b.node0(t).Reset(t.Context(), tc.resetType, nil)
				require.NoError(t, err)
				require.Empty(t, task)
				require.Equal(t, tc.want, server.Requests())
				if tc.want != nil {
					p := plan.Reset(before, tc.resetType, plan.ResetInput{Allowed: allPermissions})
					require.True(t, p.IsVisible(b.store.Get(m.Key)), "reads reflect the reset when it returns")
				}
			})
		})
	}
}

func TestResetSucceedsIfAnotherWriterStartedTheVM(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	var b *Backend
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		started := *m.VM
		started.ResourceVersion, started.RunStrategy = 11, model.Always
		b.store.SetVM(m.Key, &started)
		return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, "VM is already running")
	})
	b = newUnstartedBackend(t, server.URL, m)
	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetOn, nil)
	require.NoError(t, err)
	require.Len(t, server.Requests(), 1)
}

func TestResetDoesNotTouchARecreatedVM(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	var b *Backend
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		b.store.SetVM(m.Key, nil)
		b.store.SetVM(m.Key, modeltest.VM("cp1", "node-0", 99))
		return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, "conflict")
	})
	b = newUnstartedBackend(t, server.URL, m)
	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetOn, nil)
	require.ErrorIs(t, err, redfish.ErrNotFound)
	require.Len(t, server.Requests(), 1)
}

func TestForceOffFallsBackWhenStopIsDenied(t *testing.T) {
	m := modeltest.Machine(model.Always, "running")
	var patches []string
	server := apitest.NewServer(t, func(r *http.Request, body string) (int, any) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/stop"):
			return http.StatusForbidden, apitest.StatusJSON(403, metav1.StatusReasonForbidden,
				`virtualmachines.subresources.kubevirt.io "node-0" is forbidden: User "a" cannot update resource`)
		case strings.HasSuffix(r.URL.Path, "/pods"):
			return http.StatusOK, `{"kind":"PodList","apiVersion":"v1","metadata":{},"items":[{"metadata":{"name":"virt-launcher-1","namespace":"cp1","uid":"pod-1"}}]}`
		case r.Method == http.MethodDelete:
			require.JSONEq(t, `{"kind":"DeleteOptions","apiVersion":"v1","gracePeriodSeconds":1,"preconditions":{"uid":"pod-1"}}`,
				body, "the pod is never force-deleted")
			return http.StatusOK, `{"kind":"Pod","apiVersion":"v1"}`
		}
		patches = append(patches, body)
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"runStrategy":"Halted"}}`
	})
	b := newUnstartedBackend(t, server.URL, m)
	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetForceOff, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"PUT virtualmachines/node-0/stop", "PATCH virtualmachines/node-0", "GET pods", "DELETE pods/virt-launcher-1"}, server.Requests())
	require.Len(t, patches, 1)
	require.JSONEq(t, `[
		{"op":"test","path":"/metadata/uid","value":"vm-1"},
		{"op":"test","path":"/spec/runStrategy","value":"Always"},
		{"op":"replace","path":"/spec/runStrategy","value":"Halted"}]`, patches[0])
	require.True(t, b.node0(t).IsStopping())
	require.True(t, b.permissions.IsDenied(kubeapi.StopVMs, "cp1"))
}

// A VM that KubeVirt reports as not running may have a start request that the cache does not show yet.
func TestRejectedStopIsVerifiedByALiveRead(t *testing.T) {
	const vm = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"%d"},"spec":{"runStrategy":%q},"status":{"runStrategy":"Manual","stateChangeRequests":[%s]}}`
	var rejected atomic.Bool
	server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/stop"):
			rejected.Store(true)
			return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, "VM is not running")
		case strings.HasSuffix(r.URL.Path, "/virtualmachineinstances"):
			return http.StatusOK, `{"metadata":{"resourceVersion":"50"},"items":[]}`
		case r.Method == http.MethodGet:
			return http.StatusOK, `{"metadata":{"resourceVersion":"50"},"items":[` + fmt.Sprintf(vm, 40, "Manual", `{"action":"Start"}`) + `]}`
		case strings.HasSuffix(r.URL.Path, "/status"):
			return http.StatusOK, fmt.Sprintf(vm, 51, "Manual", "")
		default:
			return http.StatusOK, fmt.Sprintf(vm, 52, "Halted", "")
		}
	})
	b := newBackendWithTransport(t, server.URL, modeltest.Machine(model.Manual, "running"), func(next http.RoundTripper) http.RoundTripper {
		return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			if rejected.Load() {
				return next.RoundTrip(r)
			}
			return confirmCache(next).RoundTrip(r)
		})
	})
	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetForceOff, nil)
	require.NoError(t, err)
	require.Equal(t, []string{
		"PUT virtualmachines/node-0/stop", "GET virtualmachines", "GET virtualmachineinstances",
		"PATCH virtualmachines/node-0", // a dry run of the last
		"PATCH virtualmachines/node-0/status", "PATCH virtualmachines/node-0",
	}, server.Requests())
	require.Equal(t, redfish.PowerOff, b.node0(t).Describe().Power)
}

// The error claims that the reset was not performed only if that is certain.
func TestFailedResetReportsWhetherTheOutcomeIsKnown(t *testing.T) {
	const definite, unknown = "did not perform the action", "not known whether the change was applied"
	respondWith := func(code int, reason metav1.StatusReason) func() (int, any) {
		return func() (int, any) { return code, apitest.StatusJSON(code, reason, "injected failure") }
	}
	tests := map[string]struct {
		respond func() (int, any) // nil: there is no server
		want    string
	}{
		"connection dropped": {func() (int, any) { panic(http.ErrAbortHandler) }, unknown},
		"internal error":     {respondWith(500, metav1.StatusReasonInternalError), unknown},
		"gateway timeout":    {respondWith(504, metav1.StatusReasonTimeout), unknown},
		"rate limited":       {respondWith(429, metav1.StatusReasonTooManyRequests), definite},
		"not authenticated":  {respondWith(401, metav1.StatusReasonUnauthorized), definite},
		"connection refused": {nil, definite},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return tc.respond() })
			url := server.URL
			if tc.respond == nil {
				url = "http://127.0.0.1:1" // another test could get the port of a closed server
			}
			_, _, err := newUnstartedBackend(t, url, modeltest.Machine(model.Halted, "ended")).node0(t).Reset(t.Context(), redfish.ResetOn, nil)
			require.ErrorIs(t, err, redfish.ErrUnavailable)
			var rejection *redfish.Refusal
			require.ErrorAs(t, err, &rejection)
			require.Contains(t, rejection.Reason, tc.want)
		})
	}
}

func TestDeniedForcedStopIsReported(t *testing.T) {
	describeWithout := func(state string, denied ...kubeapi.Permission) *redfish.System {
		b := newUnstartedBackend(t, "http://localhost", modeltest.Machine(model.Halted, state))
		for _, permission := range denied {
			b.permissions.RecordDenied(permission, "cp1")
		}
		return b.node0(t).Describe()
	}
	description := describeWithout("stopping", kubeapi.StopVMs, kubeapi.DeletePods)
	require.Equal(t, redfish.HealthOK, description.Status.Health)
	require.Len(t, description.Status.Conditions, 2)
	require.Contains(t, description.Status.Conditions[1].Message, "grace period")
	require.Len(t, describeWithout("stopping", kubeapi.StopVMs).Status.Conditions, 1, "only the shutdown is reported")
	require.Empty(t, describeWithout("ended", kubeapi.StopVMs, kubeapi.DeletePods).Status.Conditions)
}

// A stop saves the run strategy for the next start only. If the user starts the VM with another one, that one stays.
func TestUserRunStrategyReplacesTheSavedOne(t *testing.T) {
	t.Parallel()
	s := startClusterWithDelays(t)
	b, _ := s.startReplica(t)
	vms := b.client.Virt.KubevirtV1().VirtualMachines("cp1")
	setStrategy := func(run model.RunStrategy) {
		patch := `{"spec":{"runStrategy":"` + string(run) + `"}}`
		_, err := vms.Patch(t.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
		require.NoError(t, err)
		b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.RunStrategy == run })
	}
	b.waitForNode0(t, isOn)
	setStrategy(model.Once)
	b.reset(t, redfish.ResetForceOff)
	stopped := b.waitForNode0(t, isOff)
	require.Equal(t, model.Once, stopped.VM.Annotations.StoppedRunStrategy)

	setStrategy(model.Always)
	b.waitForNode0(t, func(m *model.Machine) bool { return isOn(m) && !m.HasStaleStrategy() })
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isOff)
	b.reset(t, redfish.ResetOn)
	require.Equal(t, model.Always, b.waitForNode0(t, isOn).VM.RunStrategy)
}
