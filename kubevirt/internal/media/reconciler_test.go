package media

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestRejectedDataVolumeFailsTheImport(t *testing.T) {
	rbac := apitest.StatusJSON(403, metav1.StatusReasonForbidden,
		`datavolumes.cdi.kubevirt.io is forbidden: User "system:serviceaccount:a:b" cannot create resource "datavolumes"`)
	quota := apitest.StatusJSON(403, metav1.StatusReasonForbidden,
		`datavolumes "x" is forbidden: exceeded quota: none, requested: count/datavolumes=1, used: 1, limited: 1`)
	tests := map[string]struct {
		code     int
		response string
		reason   string // empty if the step is retried, "-" if it succeeds
		denied   bool
	}{
		"RBAC":           {403, rbac, "has no RBAC permission to create DataVolumes", true},
		"quota":          {403, quota, "exceeded quota: none", false},
		"admission":      {422, apitest.StatusJSON(422, metav1.StatusReasonInvalid, "no storage class fast"), "no storage class fast", false},
		"server error":   {500, apitest.StatusJSON(500, metav1.StatusReasonInternalError, "etcd is unavailable"), "", false},
		"already exists": {409, apitest.StatusJSON(409, metav1.StatusReasonAlreadyExists, "exists"), "-", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"))
			url, patches := apitest.StartPatchRecorder(t, func() (int, any) { return tc.code, tc.response })
			r := newTestReconciler(t, url, m)
			step := nextStep(r, r.Store.Get(m.Key))
			err := r.Execute(t.Context(), r.Store.Get(m.Key), step)
			require.Equal(t, tc.reason == "", err != nil)
			require.Equal(t, tc.denied, !r.Permissions.ShouldTry(kubeapi.CreateDataVolumes, "cp1"))
			if tc.reason == "" || tc.reason == "-" {
				require.Empty(t, *patches)
				return
			}
			require.Len(t, *patches, 1)
			require.Contains(t, (*patches)[0], tc.reason)
			require.Contains(t, (*patches)[0], `\"state\":\"failed\"`)
		})
	}
}

func TestStepFailureIsReportedUntilTheStepSucceeds(t *testing.T) {
	m := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"))
	respond := func() (int, any) {
		return 500, apitest.StatusJSON(500, metav1.StatusReasonInternalError, "webhook unavailable: http://u:p@h.test/?t=s3cret")
	}
	url, _ := apitest.StartPatchRecorder(t, func() (int, any) { return respond() })
	r := newTestReconciler(t, url, m)
	step := func() {
		m := r.Store.Get(m.Key)
		step := nextStep(r, m)
		_ = r.Execute(t.Context(), m, step)
	}
	step()
	version := r.Store.Get(m.Key).Revision
	step()
	require.Equal(t, version, r.Store.Get(m.Key).Revision, "a repeated failure is not a change")
	current := r.Store.Get(m.Key)
	view, task := render.VirtualMedia(current, redfish.MediaCd, false, modeltest.Noon), render.Tasks(current, modeltest.Noon)[0]
	require.Equal(t, []any{redfish.StateStarting, redfish.HealthWarning}, []any{view.Status.State, view.Status.Health})
	require.Contains(t, view.Status.Conditions[0].Message, "webhook unavailable")
	require.Contains(t, task.Message, "webhook unavailable")
	require.NotContains(t, view.Status.Conditions[0].Message+task.Message, "s3cret")
	respond = func() (int, any) { return 409, apitest.StatusJSON(409, metav1.StatusReasonAlreadyExists, "exists") }
	step()
	require.Equal(t, redfish.HealthOK, render.VirtualMedia(r.Store.Get(m.Key), redfish.MediaCd, false, modeltest.Noon.Add(-time.Second)).Status.Health)
}

// With two patches, the VM could start in between.
func TestImportAndPendingStartFailInOnePatch(t *testing.T) {
	m := modeltest.WithCD(modeltest.Machine(model.Halted, "pending"), modeltest.Medium("importing"), modeltest.Volume("404"))
	url, patches := apitest.StartPatchRecorder(t, nil)
	r := newTestReconciler(t, url, m)
	r.Store.SetVolume(m.Media.Volumes[0].Key, m.Media.Volumes[0])
	m = r.Store.Get(m.Key)
	step := nextStep(r, m)
	require.NoError(t, r.Execute(t.Context(), m, step))
	require.Len(t, *patches, 1)
	var ops []struct {
		Op, Path string
		Value    any
	}
	require.NoError(t, json.Unmarshal([]byte((*patches)[0]), &ops))
	old, next := map[string]any{}, map[string]any{}
	for _, op := range ops {
		map[string]map[string]any{"test": old, "add": next}[op.Op][op.Path] = op.Value
	}
	pendingStart, cd := "/metadata/annotations/kubevirt-redfish.io~1power-on", "/metadata/annotations/kubevirt-redfish.io~1media-cd"
	require.Equal(t, []any{m.VM.Annotations.PowerOn, m.VM.Annotations.MediaCd}, []any{old[pendingStart], old[cd]}, "the patch tests both annotations")
	require.Contains(t, next[pendingStart], `"state":"failed"`)
	require.Contains(t, next[pendingStart], "404")
	require.Contains(t, next[cd], `"state":"failed"`)
}

func nextStep(r *Reconciler, m *model.Machine) plan.MediaStep {
	return plan.NextMediaStep(m, r.Input(m, model.Capabilities{}))
}
