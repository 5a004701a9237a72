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

func TestFailedCallsMean(t *testing.T) {
	vms := schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachines"}
	conflict := func(text string) error { return apierrors.NewConflict(vms, "node-0", errors.New(text)) }
	rbac := apierrors.NewForbidden(vms, "node-0", errors.New(`User "system:serviceaccount:a:b" cannot update resource "virtualmachines/stop" in API group "subresources.kubevirt.io" in the namespace "cp1"`))
	testFailed := apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "", schema.GroupResource{}, "", "testing value /metadata/uid failed: test failed", 0, false)
	denied := &apierrors.StatusError{ErrStatus: metav1.Status{
		Code: 422, Reason: metav1.StatusReasonInvalid, Message: `admission webhook "virtualmachine-validator.kubevirt.io" denied the request: the VM cannot be so`,
	}}
	tests := map[string]struct {
		do    plan.Verb
		err   error
		run   model.RunStrategy // default Always
		kind  error             // nil when the purpose is reached all the same
		again bool
		lacks kubeapi.Permission
	}{
		"right to stop":                 {do: plan.Stop, err: rbac, kind: redfish.ErrForbidden, again: true, lacks: kubeapi.StopVMs},
		"right to start":                {do: plan.Start, err: rbac, kind: redfish.ErrForbidden, again: true, lacks: kubeapi.StartVMs},
		"right to restart":              {do: plan.Restart, err: rbac, kind: redfish.ErrForbidden, again: true, lacks: kubeapi.RestartVMs},
		"right to delete pods":          {do: plan.DeleteLauncher, err: rbac, kind: redfish.ErrForbidden, again: true, lacks: kubeapi.DeletePods},
		"right without a fallback":      {do: plan.Pause, err: rbac, kind: redfish.ErrForbidden},
		"right to patch":                {do: plan.SetStrategy, err: rbac, kind: redfish.ErrForbidden},
		"KubeVirt forbids":              {do: plan.Pause, err: apierrors.NewForbidden(vms, "node-0", errors.New("Pausing VMIs with a non-GuestAgentPing LivenessProbe is not supported")), kind: redfish.ErrConflict},
		"a webhook forbids":             {do: plan.Start, err: apierrors.NewForbidden(vms, "node-0", errors.New("this one cannot be started on Sundays")), kind: redfish.ErrConflict},
		"off, but it may be starting":   {do: plan.Stop, run: model.Manual, err: conflict("VM is not running"), kind: redfish.ErrConflict, again: true},
		"going off at once already":     {do: plan.Stop, run: model.Halted, err: conflict("Halted only supports manual stop requests with a shorter graceperiod")},
		"paused already":                {do: plan.Pause, err: conflict("VMI is already paused")},
		"running already":               {do: plan.Unpause, err: conflict("VMI is not paused")},
		"paused too late":               {do: plan.Pause, err: apierrors.NewNotFound(vms, "node-0"), kind: redfish.ErrConflict, again: true},
		"started by another":            {do: plan.Start, err: conflict("VM is already running"), kind: redfish.ErrConflict, again: true},
		"restart of what is off":        {do: plan.Restart, err: conflict("VM is not running: Halted"), kind: redfish.ErrConflict, again: true},
		"another request is served":     {do: plan.Restart, err: apierrors.NewInternalError(errors.New("unable to complete request: stop/start already underway")), kind: redfish.ErrConflict, again: true},
		"a test failed":                 {do: plan.SetStrategy, err: testFailed, kind: redfish.ErrConflict, again: true},
		"a test failed within virt-api": {do: plan.Stop, err: apierrors.NewInternalError(testFailed), kind: redfish.ErrConflict, again: true},
		"pod is another by now":         {do: plan.DeleteLauncher, err: conflict("the UID in the precondition does not match"), kind: redfish.ErrConflict, again: true},
		"a webhook denies":              {do: plan.SetStrategy, err: denied, kind: redfish.ErrConflict},
		"KubeVirt does not like it":     {do: plan.Restart, err: apierrors.NewBadRequest("no"), kind: redfish.ErrConflict},
		"VM is gone":                    {do: plan.Start, err: apierrors.NewNotFound(vms, "node-0"), kind: redfish.ErrNotFound},
		"too many requests":             {do: plan.Start, err: apierrors.NewTooManyRequests("slow down", 1), kind: redfish.ErrUnavailable},
		"internal error":                {do: plan.Start, err: apierrors.NewInternalError(errors.New("x509: certificate signed by unknown authority")), kind: redfish.ErrUnavailable},
		"unavailable":                   {do: plan.Start, err: apierrors.NewServiceUnavailable("virt-api"), kind: redfish.ErrUnavailable},
		"gateway":                       {do: plan.Start, err: apierrors.NewGenericServerResponse(502, "put", vms, "node-0", "bad gateway", 0, true), kind: redfish.ErrUnavailable},
		"no connection":                 {do: plan.Start, err: errors.New("dial tcp 192.0.2.1:6443: connect: connection refused"), kind: redfish.ErrUnavailable},
		"no answer in time":             {do: plan.Start, err: context.DeadlineExceeded, kind: redfish.ErrUnavailable},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			c := clientOn(t, "http://localhost", nil)
			retry, err := c.ClassifyError(modeltest.Machine(cmp.Or(tc.run, model.Always), "running"), plan.Call{Verb: tc.do}, tc.err)
			require.Equal(t, tc.again, retry)
			for _, r := range []kubeapi.Permission{kubeapi.StartVMs, kubeapi.StopVMs, kubeapi.RestartVMs, kubeapi.DeletePods} {
				require.Equal(t, r != tc.lacks, c.Permissions.ShouldTry(r, "cp1"), string(r))
			}
			if tc.kind == nil {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, tc.kind)
			if refusal := (*redfish.Refusal)(nil); errors.As(err, &refusal) {
				require.ErrorIs(t, err, tc.err, "the cause is kept for the log")
				require.NotContains(t, refusal.Reason, "serviceaccount")
				require.NotContains(t, refusal.Reason, "192.0.2.1")
				require.Equal(t, errors.Is(err, redfish.ErrForbidden), strings.Contains(refusal.Reason, "has no RBAC permission to update virtualmachines/stop "))
			}
		})
	}
}

func TestPatchesOfTheVM(t *testing.T) {
	legacy := func(run model.RunStrategy) *model.Machine {
		m := modeltest.Machine(run, "ended")
		m.VM.UsesSpecRunning = true
		return m
	}
	annotated := func() *model.Machine {
		m := modeltest.Machine(model.Halted, "ended")
		m.VM.HasAnnotations, m.VM.Annotations.StoppedRunStrategy, m.VM.Annotations.PowerOn = true, model.Once, "old"
		return m
	}
	hold := modeltest.PendingStart("c0ffee")
	tests := map[string]struct {
		m    *model.Machine
		call plan.Call
		want string
	}{
		"run strategy":                         {modeltest.Machine(model.Halted, "ended"), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Always}, `{"op":"test","path":"/spec/runStrategy","value":"Halted"},{"op":"replace","path":"/spec/runStrategy","value":"Always"}`},
		"running, off":                         {legacy(model.Always), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Halted}, `{"op":"test","path":"/spec/running","value":true},{"op":"replace","path":"/spec/running","value":false}`},
		"running, on":                          {legacy(model.Halted), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Always}, `{"op":"test","path":"/spec/running","value":false},{"op":"replace","path":"/spec/running","value":true}`},
		"running, what it cannot say":          {legacy(model.Halted), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Manual}, `{"op":"test","path":"/spec/running","value":false},{"op":"remove","path":"/spec/running"},{"op":"add","path":"/spec/runStrategy","value":"Manual"}`},
		"a start gives back what was kept":     {annotated(), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Once}, `{"op":"test","path":"/spec/runStrategy","value":"Halted"},{"op":"replace","path":"/spec/runStrategy","value":"Once"},{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":"Once"},{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy"}`},
		"what was kept is out of date":         {modeltest.MachineWith(model.Always, "running", func(m *model.Machine) { m.VM.HasAnnotations, m.VM.Annotations.StoppedRunStrategy = true, model.Once }), plan.Call{Verb: plan.DropSavedStrategy}, `{"op":"test","path":"/spec/runStrategy","value":"Always"},{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":"Once"},{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy"}`},
		"hold, no annotations yet":             {modeltest.Machine(model.Halted, "ended"), plan.Call{Verb: plan.Annotate, PendingStart: hold}, `{"op":"test","path":"/metadata/annotations","value":null},{"op":"add","path":"/metadata/annotations","value":{}},{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":null},{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":` + apitest.Quote(hold.String()) + `}`},
		"hold, over an old one":                {annotated(), plan.Call{Verb: plan.Annotate, PendingStart: hold}, `{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":"old"},{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1power-on","value":` + apitest.Quote(hold.String()) + `}`},
		"what it was is kept":                  {modeltest.MachineWith(model.Once, "ended", func(m *model.Machine) { m.VM.HasAnnotations = true }), plan.Call{Verb: plan.SetStrategy, RunStrategy: model.Halted, SavedStrategy: model.Once}, `{"op":"test","path":"/spec/runStrategy","value":"Once"},{"op":"replace","path":"/spec/runStrategy","value":"Halted"},{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":null},{"op":"add","path":"/metadata/annotations/kubevirt-redfish.io~1stopped-run-strategy","value":"Once"}`},
		"requests are withdrawn":               {modeltest.Machine(model.Always, "restarting"), plan.Call{Verb: plan.ClearRequests}, `{"op":"test","path":"/metadata/resourceVersion","value":"10"},{"op":"remove","path":"/status/stateChangeRequests"}`},
		"a start is requested":                 {modeltest.Machine(model.Manual, "ended"), plan.Call{Verb: plan.RequestStart}, `{"op":"test","path":"/metadata/resourceVersion","value":"10"},{"op":"add","path":"/status/stateChangeRequests","value":[{"action":"Start"}]}`},
		"a start over what ended is requested": {modeltest.Machine(model.Manual, "succeeded"), plan.Call{Verb: plan.RequestStart}, `{"op":"test","path":"/metadata/resourceVersion","value":"10"},{"op":"add","path":"/status/stateChangeRequests","value":[{"action":"Stop","uid":"vmi-1"},{"action":"Start"}]}`},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var sent string
			server := apitest.NewServer(t, func(r *http.Request, body string) (int, any) {
				require.Equal(t, "application/json-patch+json", r.Header.Get("Content-Type"))
				sent = body
				return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"runStrategy":"Manual"}}`
			})
			c := clientOn(t, server.URL, tc.m)
			require.NoError(t, c.Do(t.Context(), tc.m, tc.call))
			require.JSONEq(t, `[{"op":"test","path":"/metadata/uid","value":"vm-1"},`+tc.want+`]`, sent)
			require.EqualValues(t, 11, c.Store.Get(tc.m.Key).VM.ResourceVersion, "the answer is shown at once")
		})
	}
}

// clientOn returns a client for the server, with m in its store unless that is nil.
func clientOn(t *testing.T, url string, m *model.Machine) *Client {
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
