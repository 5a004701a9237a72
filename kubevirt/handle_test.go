package kubevirt

import (
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// backendOn is a backend that talks to the server, with the machine in its store and no watches.
func backendOn(t *testing.T, url string, m *model.Machine) *Backend {
	t.Helper()
	b, err := New(Options{
		Config: &rest.Config{Host: url, ContentConfig: rest.ContentConfig{ContentType: "application/json"}}, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), NewID: func() string { return "c0ffee" },
	})
	require.NoError(t, err)
	if m != nil {
		b.store.SetVM(m.Key, m.VM)
		b.store.SetVMI(m.Key, m.VMI)
	}
	return b
}

func (b *Backend) handleOf(t *testing.T) *system {
	t.Helper()
	f := b.store.Find(modeltest.Principal("cp1"), "cp1.node-0", Enhanced)
	require.NotNil(t, f.Machine)
	return &system{Snapshot: f, backend: b, now: b.Now()}
}

// A restart that is asked for between two instances is the next one's start. That one may have been made before the
// override was written, and not have been seen yet.
func TestARestartBetweenTwoInstancesBringsTheOverride(t *testing.T) {
	for name, tc := range map[string]struct {
		next *model.Hardware // the instance that comes; none does without
		want []string
	}{
		"the next one has it":     {diskAndNIC(2, 1), nil},
		"the next one is without": {diskAndNIC(1, 0), []string{"PUT virtualmachines/node-0/restart"}},
		"there is no next one":    {nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := modeltest.Machine(model.Always, "never")
			m.VM.Template = *diskAndNIC(2, 1)
			armed := model.BootState{
				Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootPxe,
				Disks: map[string]model.OrderChange{"d0": {Original: 1, Applied: 2}}, NICs: map[string]model.OrderChange{"d2": {Applied: 1}},
			}
			m.VM.HasAnnotations, m.VM.Annotations.Boot = true, armed.String()
			next := func(uid string, hardware *model.Hardware) *model.VMI {
				r := modeltest.VMI("Scheduling")
				r.UID, r.ResourceVersion, r.Hardware = uid, m.VM.ResourceVersion+5, *hardware
				return r
			}
			var b *Backend
			server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
				if r.Method == http.MethodPatch {
					return http.StatusInternalServerError, apitest.Status(500, metav1.StatusReasonInternalError, "what KubeVirt can do is not known")
				}
				b.store.SetVMI(m.Key, next("vmi-2", diskAndNIC(2, 1)))
				return http.StatusAccepted, nil
			})
			b = backendOn(t, server.URL, m)
			if tc.next != nil {
				time.AfterFunc(50*time.Millisecond, func() { b.store.SetVMI(m.Key, next("vmi-1", tc.next)) }) // the watch lags
			}
			_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetForceRestart)
			require.NoError(t, err)
			var got []string
			for _, r := range server.Requests() {
				if !strings.HasPrefix(r, "PATCH") {
					got = append(got, r)
				}
			}
			require.Equal(t, tc.want, got)
		})
	}
}

func TestResetIsOneCall(t *testing.T) {
	again := func(m *model.Machine) { m.VMI, m.VM.Requests = nil, []model.ChangeRequest{{Action: model.ActionStart}} }
	tests := map[string]struct {
		run    model.RunStrategy
		state  string
		how    redfish.ResetType
		want   []string
		shown  func(m *model.Machine) // what the watches bring then
		answer string
	}{
		"start":    {model.Halted, "ended", redfish.ResetOn, []string{"PUT virtualmachines/node-0/start"}, func(m *model.Machine) { m.VM.RunStrategy = model.Always }, ""},
		"stop":     {model.Always, "running", redfish.ResetForceOff, []string{"PUT virtualmachines/node-0/stop"}, func(m *model.Machine) { m.VM.RunStrategy = model.Halted }, `{"gracePeriod":0}`},
		"restart":  {model.Manual, "running", redfish.ResetForceRestart, []string{"PUT virtualmachines/node-0/restart"}, again, `{"gracePeriodSeconds":0}`},
		"graceful": {model.Manual, "running", redfish.ResetGracefulRestart, []string{"PUT virtualmachines/node-0/restart"}, again, `{}`},
		"pause": {model.Always, "running", redfish.ResetPause, []string{"PUT virtualmachineinstances/node-0/pause"}, func(m *model.Machine) {
			m.VMI.Conditions = model.PackConditions(model.Condition{Kind: "Paused", Status: "True"})
		}, `{}`},
		"nothing": {model.Always, "running", redfish.ResetOn, nil, nil, ""},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(tc.run, tc.state)
			var b *Backend
			server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
				if tc.answer != "" {
					require.JSONEq(t, tc.answer, body)
				}
				vm, vmi := *m.VM, m.VMI
				vm.ResourceVersion += 100
				if vmi != nil {
					copied := *vmi
					vmi = &copied
				}
				next := &model.Machine{VM: &vm, VMI: vmi}
				tc.shown(next)
				time.AfterFunc(20*time.Millisecond, func() { // the watches lag
					b.store.SetVM(m.Key, next.VM)
					b.store.SetVMI(m.Key, next.VMI)
				})
				return http.StatusAccepted, nil
			})
			b = backendOn(t, server.URL, m)
			before := b.store.Get(m.Key)
			task, err := b.handleOf(t).Reset(t.Context(), tc.how)
			require.NoError(t, err)
			require.Empty(t, task)
			require.Equal(t, tc.want, server.Requests())
			if tc.want != nil {
				p := plan.Reset(before, tc.how, plan.ResetInput{Allowed: allRights})
				require.True(t, p.IsVisible(b.store.Get(m.Key)), "reads show it when the answer is sent")
			}
		})
	}
}

func TestConflictsAreDecidedAnewAFewTimes(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		return http.StatusConflict, apitest.Status(409, metav1.StatusReasonConflict, "the object has been modified")
	})
	b := backendOn(t, server.URL, m)
	stop := make(chan struct{})
	var changing sync.WaitGroup
	changing.Go(func() { // somebody changes the VM all the time
		for i := m.VM.ResourceVersion; ; i++ {
			select {
			case <-stop:
				return
			case <-time.After(2 * time.Millisecond):
				b.store.SetVM(m.Key, modeltest.VM("cp1", "node-0", i))
			}
		}
	})
	b.store.SetVM(m.Key, modeltest.VM("cp1", "node-0", 1))
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetOn)
	close(stop)
	changing.Wait()
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.Len(t, server.Requests(), apply.MaxAttempts)
}

func TestConflictIsOverWhenSomebodyElseDidTheSame(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	var b *Backend
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		started := *m.VM
		started.ResourceVersion, started.RunStrategy = 11, model.Always
		b.store.SetVM(m.Key, &started)
		return http.StatusConflict, apitest.Status(409, metav1.StatusReasonConflict, "VM is already running")
	})
	b = backendOn(t, server.URL, m)
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetOn)
	require.NoError(t, err)
	require.Len(t, server.Requests(), 1)
}

func TestResetOfAVMThatWasMadeAnewTouchesNothing(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	var b *Backend
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		b.store.SetVM(m.Key, nil)
		b.store.SetVM(m.Key, modeltest.VM("cp1", "node-0", 99))
		return http.StatusConflict, apitest.Status(409, metav1.StatusReasonConflict, "conflict")
	})
	b = backendOn(t, server.URL, m)
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetOn)
	require.ErrorIs(t, err, redfish.ErrNotFound)
	require.Len(t, server.Requests(), 1)
}

func TestMissingRightIsFallenBackFromAndNoted(t *testing.T) {
	m := modeltest.Machine(model.Always, "running")
	var patches []string
	server := apitest.NewServer(t, func(r *http.Request, body string) (int, any) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/stop"):
			return http.StatusForbidden, apitest.Status(403, metav1.StatusReasonForbidden, `virtualmachines.subresources.kubevirt.io "node-0" is forbidden: User "a" cannot update resource`)
		case strings.HasSuffix(r.URL.Path, "/pods"):
			return http.StatusOK, `{"kind":"PodList","apiVersion":"v1","metadata":{},"items":[{"metadata":{"name":"virt-launcher-1","namespace":"cp1","uid":"pod-1"}}]}`
		case r.Method == http.MethodDelete:
			require.JSONEq(t, `{"kind":"DeleteOptions","apiVersion":"v1","gracePeriodSeconds":1,"preconditions":{"uid":"pod-1"}}`, body, "never without grace")
			return http.StatusOK, `{"kind":"Pod","apiVersion":"v1"}`
		}
		patches = append(patches, body)
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"runStrategy":"Halted"}}`
	})
	b := backendOn(t, server.URL, m)
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetForceOff)
	require.NoError(t, err)
	require.Equal(t, []string{"PUT virtualmachines/node-0/stop", "PATCH virtualmachines/node-0", "GET pods", "DELETE pods/virt-launcher-1"}, server.Requests())
	require.Len(t, patches, 1)
	require.JSONEq(t, `[
		{"op":"test","path":"/metadata/uid","value":"vm-1"},
		{"op":"test","path":"/spec/runStrategy","value":"Always"},
		{"op":"replace","path":"/spec/runStrategy","value":"Halted"}]`, patches[0])
	require.Equal(t, redfish.PowerPoweringOff, b.handleOf(t).Describe().Power)
	require.True(t, b.permissions.IsDenied(kubeapi.StopVMs, "cp1"))
}

// A machine that KubeVirt calls off may be about to start, unseen by watches that lag: the cluster is asked before a client
// is told that it is off.
func TestARefusedStopIsNoProofThatTheMachineStaysOff(t *testing.T) {
	const vm = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"%d"},"spec":{"runStrategy":%q},"status":{"runStrategy":"Manual","stateChangeRequests":[%s]}}`
	server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/stop"):
			return http.StatusConflict, apitest.Status(409, metav1.StatusReasonConflict, "VM is not running")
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
	b := backendOn(t, server.URL, modeltest.Machine(model.Manual, "running"))
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetForceOff)
	require.NoError(t, err)
	require.Equal(t, []string{
		"PUT virtualmachines/node-0/stop", "GET virtualmachineinstances", "GET virtualmachines",
		"PATCH virtualmachines/node-0/status", "PATCH virtualmachines/node-0",
	}, server.Requests())
	require.Equal(t, redfish.PowerOff, b.handleOf(t).Describe().Power)
}

// diskAndNIC returns hardware with the disk d0 and the interface d2 in these boot orders.
func diskAndNIC(diskOrder, nicOrder int64) *model.Hardware {
	return &model.Hardware{Disks: []model.Disk{{Name: "d0", VolumeKind: "dataVolume", BootOrder: diskOrder}}, NICs: []model.NIC{{Name: "d2", BootOrder: nicOrder}}}
}
