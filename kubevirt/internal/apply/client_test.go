package apply

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestFailedCallsAreClassified(t *testing.T) {
	vms := schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachines"}
	conflict := func(text string) error { // as virt-api words it
		return apierrors.NewConflict(schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachine"}, "node-0", errors.New(text))
	}
	modified := apierrors.NewConflict(vms, "node-0", errors.New("the object has been modified"))
	rbac := apierrors.NewForbidden(vms, "node-0",
		errors.New(`User "system:serviceaccount:a:b" cannot update resource "virtualmachines/stop" in API group "subresources.kubevirt.io" in the namespace "cp1"`))
	testFailed := apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "", schema.GroupResource{}, "",
		"testing value /metadata/uid failed: test failed", 0, false)
	rejected := &apierrors.StatusError{ErrStatus: metav1.Status{
		Code: 422, Reason: metav1.StatusReasonInvalid, Message: `admission webhook "virtualmachine-validator.kubevirt.io" denied the request: the VM cannot be so`,
	}}
	tests := map[string]struct {
		verb   plan.Verb
		err    error
		run    model.RunStrategy // default Always
		want   error             // nil if the goal is reached anyway
		retry  bool
		denied kubeapi.Permission
	}{
		"stop denied":               {verb: plan.Stop, err: rbac, want: redfish.ErrForbidden, retry: true, denied: kubeapi.StopVMs},
		"start denied":              {verb: plan.Start, err: rbac, want: redfish.ErrForbidden, retry: true, denied: kubeapi.StartVMs},
		"restart denied":            {verb: plan.Restart, err: rbac, want: redfish.ErrForbidden, retry: true, denied: kubeapi.RestartVMs},
		"pod deletion denied":       {verb: plan.DeleteLauncher, err: rbac, want: redfish.ErrForbidden, retry: true, denied: kubeapi.DeletePods},
		"denied without a fallback": {verb: plan.Pause, err: rbac, want: redfish.ErrForbidden},
		"patch denied":              {verb: plan.SetStrategy, err: rbac, want: redfish.ErrForbidden},
		"KubeVirt forbids": {
			verb: plan.Pause,
			err:  apierrors.NewForbidden(vms, "node-0", errors.New("Pausing VMIs with a non-GuestAgentPing LivenessProbe is not supported")),
			want: redfish.ErrConflict,
		},
		"a webhook forbids": {
			verb: plan.Start, err: apierrors.NewForbidden(vms, "node-0", errors.New("this one cannot be started on Sundays")),
			want: redfish.ErrConflict,
		},
		"off but may be starting": {verb: plan.Stop, run: model.Manual, err: conflict("VM is not running"), want: redfish.ErrConflict, retry: true},
		"already forced off": {
			verb: plan.Stop, run: model.Halted, err: conflict("Halted only supports manual stop requests with a shorter graceperiod"),
		},
		"already paused":            {verb: plan.Pause, err: conflict("VMI is already paused")},
		"already unpaused":          {verb: plan.Unpause, err: conflict("VMI is not paused")},
		"VMI deleted before pause":  {verb: plan.Pause, err: apierrors.NewNotFound(vms, "node-0"), want: redfish.ErrConflict, retry: true},
		"started by another client": {verb: plan.Start, err: conflict("VM is already running"), want: redfish.ErrConflict, retry: true},
		"restart of a stopped VM":   {verb: plan.Restart, err: conflict("VM is not running: Halted"), want: redfish.ErrConflict, retry: true},
		"another request in progress": {
			verb: plan.Restart, err: apierrors.NewInternalError(errors.New("unable to complete request: stop/start already underway")),
			want: redfish.ErrConflict, retry: true,
		},
		"patch test failed":             {verb: plan.SetStrategy, err: testFailed, want: redfish.ErrUnavailable, retry: true},
		"patch test failed in virt-api": {verb: plan.Stop, err: apierrors.NewInternalError(testFailed), want: redfish.ErrUnavailable, retry: true},
		"pod recreated": {
			verb: plan.DeleteLauncher, want: redfish.ErrUnavailable, retry: true,
			err: apierrors.NewConflict(schema.GroupResource{Resource: "pods"}, "launcher", errors.New("the UID in the precondition does not match")),
		},
		"another writer":             {verb: plan.Stop, err: modified, want: redfish.ErrUnavailable, retry: true},
		"another writer in virt-api": {verb: plan.Stop, err: apierrors.NewInternalError(modified), want: redfish.ErrUnavailable, retry: true},
		"a webhook denies":           {verb: plan.SetStrategy, err: rejected, want: redfish.ErrConflict},
		"bad request":                {verb: plan.Restart, err: apierrors.NewBadRequest("no"), want: redfish.ErrConflict},
		"VM deleted":                 {verb: plan.Start, err: apierrors.NewNotFound(vms, "node-0"), want: redfish.ErrNotFound},
		"too many requests":          {verb: plan.Start, err: apierrors.NewTooManyRequests("slow down", 1), want: redfish.ErrUnavailable},
		"internal error": {
			verb: plan.Start, err: apierrors.NewInternalError(errors.New("x509: certificate signed by unknown authority")),
			want: redfish.ErrUnavailable,
		},
		"unavailable": {verb: plan.Start, err: apierrors.NewServiceUnavailable("virt-api"), want: redfish.ErrUnavailable},
		"gateway": {
			verb: plan.Start, err: apierrors.NewGenericServerResponse(502, "put", vms, "node-0", "bad gateway", 0, true),
			want: redfish.ErrUnavailable,
		},
		"no connection": {
			verb: plan.Start, err: errors.New("dial tcp 192.0.2.1:6443: connect: connection refused"), want: redfish.ErrUnavailable,
		},
		"timeout": {verb: plan.Start, err: context.DeadlineExceeded, want: redfish.ErrUnavailable},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			c := newTestClient(t, "http://localhost", nil)
			m, call := modeltest.Machine(cmp.Or(tc.run, model.Always), "running"), plan.Call{Verb: tc.verb}
			err := c.ClassifyError(call, c.observeResult(m, call, tc.err))
			require.Equal(t, tc.retry, IsRetryable(err))
			for _, r := range []kubeapi.Permission{kubeapi.StartVMs, kubeapi.StopVMs, kubeapi.RestartVMs, kubeapi.DeletePods} {
				require.Equal(t, r != tc.denied, c.Permissions.ShouldTry(r, "cp1"), string(r))
			}
			if tc.want == nil {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, tc.want)
			if rejection := (*redfish.Refusal)(nil); errors.As(err, &rejection) {
				require.ErrorIs(t, err, tc.err, "the cause is kept for the log")
				require.NotContains(t, rejection.Reason, "serviceaccount")
				require.NotContains(t, rejection.Reason, "192.0.2.1")
				require.Equal(t, errors.Is(err, redfish.ErrForbidden),
					strings.Contains(rejection.Reason, "has no RBAC permission to update virtualmachines/stop "))
			}
		})
	}
}

func TestStopByPodDeletionFailsWithoutAPod(t *testing.T) {
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		return http.StatusOK, `{"apiVersion":"v1","kind":"PodList","items":[]}`
	})
	m := modeltest.Machine(model.Once, "running")
	c := newTestClient(t, server.URL, m)
	failed, err := c.Execute(t.Context(), m, []plan.Call{{Verb: plan.DeleteLauncher}})
	require.ErrorContains(t, err, "the VMI has no pod")
	require.True(t, IsRetryable(c.ClassifyError(failed, err)))
	_, err = c.Execute(t.Context(), m, []plan.Call{{Verb: plan.DeleteLauncher, Optional: true}})
	require.NoError(t, err)
}

func TestCallsSendTheExpectedPatch(t *testing.T) {
	withSpecRunning := func(run model.RunStrategy) *model.Machine {
		m := modeltest.Machine(run, "ended")
		m.VM.UsesSpecRunning = true
		return m
	}
	annotated := func() *model.Machine {
		m := modeltest.Machine(model.Halted, "ended")
		m.VM.HasAnnotations, m.VM.Annotations.StoppedRunStrategy, m.VM.Annotations.PowerOn = true, model.Once, "old"
		return m
	}
	pending := modeltest.PendingStart("c0ffee")
	tests := map[string]struct {
		m    *model.Machine
		call plan.Call
		want string
	}{
		"run strategy": {
			modeltest.Machine(model.Halted, "ended"), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Always},
			`{"op":"test","path":"/spec/runStrategy","value":"Halted"},
			{"op":"replace","path":"/spec/runStrategy","value":"Always"}`,
		},
		"spec.running, stop": {
			withSpecRunning(model.Always), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Halted},
			`{"op":"test","path":"/spec/running","value":true},
			{"op":"replace","path":"/spec/running","value":false}`,
		},
		"spec.running, start": {
			withSpecRunning(model.Halted), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Always},
			`{"op":"test","path":"/spec/running","value":false},
			{"op":"replace","path":"/spec/running","value":true}`,
		},
		"spec.running cannot express Manual": {
			withSpecRunning(model.Halted), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Manual},
			`{"op":"test","path":"/spec/running","value":false},
			{"op":"remove","path":"/spec/running"},
			{"op":"add","path":"/spec/runStrategy","value":"Manual"}`,
		},
		"start restores the saved strategy": {
			annotated(), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Once},
			`{"op":"test","path":"/spec/runStrategy","value":"Halted"},
			{"op":"replace","path":"/spec/runStrategy","value":"Once"},
			{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":"Once"},
			{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy"}`,
		},
		"pending start, no annotations": {
			modeltest.Machine(model.Halted, "ended"), plan.Call{Verb: plan.Annotate, PendingStart: pending},
			`{"op":"test","path":"/metadata/annotations","value":null},
			{"op":"add","path":"/metadata/annotations","value":{}},
			{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":null},
			{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":` + apitest.QuoteJSON(pending.String()) + `}`,
		},
		"pending start replaces an old one": {
			annotated(), plan.Call{Verb: plan.Annotate, PendingStart: pending},
			`{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":"old"},
			{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":` + apitest.QuoteJSON(pending.String()) + `}`,
		},
		"stop saves the strategy": {
			modeltest.Machine(model.Once, "ended", func(m *model.Machine) { m.VM.HasAnnotations = true }),
			plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Halted, SavedStrategy: model.Once},
			`{"op":"test","path":"/spec/runStrategy","value":"Once"},
			{"op":"replace","path":"/spec/runStrategy","value":"Halted"},
			{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":null},
			{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":"Once"}`,
		},
		"clear requests": {
			modeltest.Machine(model.Always, "restarting"), plan.Call{Verb: plan.ClearRequests},
			`{"op":"test","path":"/metadata/resourceVersion","value":"10"},
			{"op":"remove","path":"/status/stateChangeRequests"}`,
		},
		"request a start": {
			modeltest.Machine(model.Manual, "ended"), plan.Call{Verb: plan.RequestStart},
			`{"op":"test","path":"/metadata/resourceVersion","value":"10"},
			{"op":"add","path":"/status/stateChangeRequests","value":[{"action":"Start"}]}`,
		},
		"request a start with a finished VMI": {
			modeltest.Machine(model.Manual, "succeeded"), plan.Call{Verb: plan.RequestStart},
			`{"op":"test","path":"/metadata/resourceVersion","value":"10"},
			{"op":"add","path":"/status/stateChangeRequests","value":[{"action":"Stop","uid":"vmi-1"},{"action":"Start"}]}`,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var sent string
			server := apitest.NewServer(t, func(r *http.Request, body string) (int, any) {
				require.Equal(t, "application/json-patch+json", r.Header.Get("Content-Type"))
				sent = body
				return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"runStrategy":"Manual"}}`
			})
			c := newTestClient(t, server.URL, tc.m)
			_, err := c.Execute(t.Context(), tc.m, []plan.Call{tc.call})
			require.NoError(t, err)
			require.JSONEq(t, `[{"op":"test","path":"/metadata/uid","value":"vm-1"},`+tc.want+`]`, sent)
			require.EqualValues(t, 11, c.Store.Get(tc.m.Key).VM.ResourceVersion, "the response is cached")
		})
	}
}

// newTestClient returns a client for the server, with m in its store unless that is nil.
func newTestClient(t *testing.T, url string, m *model.Machine) *Client {
	t.Helper()
	clients, err := kubeapi.NewClients(&rest.Config{Host: url, QPS: -1})
	require.NoError(t, err)
	logger, now := slog.New(slog.DiscardHandler), func() time.Time { return modeltest.Noon }
	c := &Client{
		Clients: clients, Store: store.New(auth.NewExposure(nil)), Permissions: kubeapi.NewPermissions(logger, prometheus.NewRegistry(), now),
		Backoff: NewBackoff(now, logger), Logger: logger, Now: now, OnCapabilityLoss: func() {},
	}
	if m != nil {
		c.Store.SetVM(m.Key, m.VM)
		c.Store.SetVMI(m.Key, m.VMI)
	}
	return c
}
