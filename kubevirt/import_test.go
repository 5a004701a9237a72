package kubevirt

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// scripted is a backend with the machine in its store on an API server that notes patches and answers creations.
func scripted(t *testing.T, m *machine, created func() (int, any)) (b *Backend, patches *[]string) {
	t.Helper()
	patches = new([]string)
	server := newAPI(t, func(r *http.Request, body string) (int, any) {
		if r.Method == http.MethodPost {
			return created()
		}
		if r.Method != http.MethodGet && r.URL.Query().Get("dryRun") == "" {
			*patches = append(*patches, body)
		}
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12"},"spec":{"runStrategy":"Halted"}}`
	})
	b = backendOn(t, server.URL, m)
	b.Now = func() time.Time { return noon }
	b.store.setReadable("cp1", true)
	return b, patches
}

func TestRefusedVolumesFailTheImport(t *testing.T) {
	rbac := statusText(403, metav1.StatusReasonForbidden, `datavolumes.cdi.kubevirt.io is forbidden: User "system:serviceaccount:a:b" cannot create resource "datavolumes"`)
	quota := statusText(403, metav1.StatusReasonForbidden, `datavolumes "x" is forbidden: exceeded quota: none, requested: count/datavolumes=1, used: 1, limited: 1`)
	tests := map[string]struct {
		code   int
		answer string
		reason string // empty: it is tried again
		lacks  bool
	}{
		"right":          {403, rbac, "lacks the right to create DataVolumes", true},
		"quota":          {403, quota, "exceeded quota: none", false},
		"admission":      {422, statusText(422, metav1.StatusReasonInvalid, "no storage class fast"), "no storage class fast", false},
		"ailing":         {500, statusText(500, metav1.StatusReasonInternalError, "etcd is away"), "", false},
		"made by others": {409, statusText(409, metav1.StatusReasonAlreadyExists, "exists"), "-", false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := withDrive(machineFor("off"), mediumIn("importing"))
			b, patches := scripted(t, m, func() (int, any) { return tc.code, tc.answer })
			a, err := b.nextMediaStep(t.Context(), b.store.get(m.key))
			require.NoError(t, err)
			err = b.stepMedia(t.Context(), b.store.get(m.key), a)
			require.Equal(t, tc.reason == "", err != nil)
			require.Equal(t, tc.lacks, !b.rights.has(rightCreateVolumes, "cp1"))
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

// What keeps a step from being done is told, once, and forgotten when it is done.
func TestWhyAStepFailsIsShown(t *testing.T) {
	m := withDrive(machineFor("off"), mediumIn("importing"))
	answer := func() (int, any) {
		return 500, statusText(500, metav1.StatusReasonInternalError, "webhook away: http://u:p@h.test/?t=s3cret")
	}
	b, _ := scripted(t, m, func() (int, any) { return answer() })
	step := func() {
		m := b.store.get(m.key)
		a, err := b.nextMediaStep(t.Context(), m)
		require.NoError(t, err)
		_ = b.stepMedia(t.Context(), m, a)
	}
	step()
	version := b.store.get(m.key).version
	step()
	require.Equal(t, version, b.store.get(m.key).version, "the same reason is no news")
	now := b.store.get(m.key)
	view, task := mediaView(now, redfish.MediaCd, false, noon), mediaTask(now, redfish.MediaCd, noon)
	require.Equal(t, []any{redfish.StateStarting, redfish.HealthWarning}, []any{view.Status.State, view.Status.Health})
	require.Contains(t, view.Status.Conditions[0].Message, "webhook away")
	require.Contains(t, task.Message, "webhook away")
	require.NotContains(t, view.Status.Conditions[0].Message+task.Message, "s3cret")
	answer = func() (int, any) { return 409, statusText(409, metav1.StatusReasonAlreadyExists, "exists") }
	step()
	require.Equal(t, redfish.HealthOK, mediaView(b.store.get(m.key), redfish.MediaCd, false, noon.Add(-time.Second)).Status.Health)
}

// The import and the power-on that waits for it fail in one call, so that nothing starts in between.
func TestAFailedImportEndsTheHeldPowerOnInTheSameCall(t *testing.T) {
	m := withDrive(with(halted, "hold"), mediumIn("importing"), volumeIn("404"))
	b, patches := scripted(t, m, nil)
	b.store.setVolume(m.media.volumes[0].key, m.media.volumes[0])
	m = b.store.get(m.key)
	a, err := b.nextMediaStep(t.Context(), m)
	require.NoError(t, err)
	require.NoError(t, b.stepMedia(t.Context(), m, a))
	require.Len(t, *patches, 1)
	var ops []struct {
		Op, Path string
		Value    any
	}
	require.NoError(t, json.Unmarshal([]byte((*patches)[0]), &ops))
	was, is := map[string]any{}, map[string]any{}
	for _, op := range ops {
		map[string]map[string]any{"test": was, "add": is}[op.Op][op.Path] = op.Value
	}
	hold, cd := "/metadata/annotations/kubevirt-redfish.io~1power-on", "/metadata/annotations/kubevirt-redfish.io~1media-cd"
	require.Equal(t, []any{m.vm.annotations.PowerOn, m.vm.annotations.MediaCd}, []any{was[hold], was[cd]}, "both are as they were read")
	require.Contains(t, is[hold], `"state":"failed"`)
	require.Contains(t, is[hold], "404")
	require.Contains(t, is[cd], `"state":"failed"`)
}

// A power-on must not begin to wait for an import that has failed meanwhile: nothing would end the waiting but a start.
func TestAPowerOnThatWaitsForAnImportTestsTheMedium(t *testing.T) {
	m := withDrive(machineFor("off"), mediumIn("importing"))
	b, patches := scripted(t, m, nil)
	p := decide(m, redfish.ResetOn, moment{may: allRights, now: noon, id: "new"})
	require.True(t, p.held)
	require.Len(t, p.calls, 1)
	require.NoError(t, b.actor.act(t.Context(), m, p.calls[0]))
	require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1media-cd","value":`+quote(m.vm.annotations.MediaCd)+`}`)
}

func TestWithoutVolumesNothingIsInserted(t *testing.T) {
	b := backendOn(t, "http://localhost:1", machineFor("off"))
	insert := func() error {
		_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://192.0.2.1/a.iso"})
		return err
	}
	require.ErrorIs(t, insert(), redfish.ErrUnavailable, "no CDI")
	b.rights.lacks(rightVolumes, "cp1")
	require.ErrorIs(t, insert(), redfish.ErrForbidden)
}

func TestMediaOfANewerFormatAreLeftAlone(t *testing.T) {
	m := withDrive(machineFor("off"), mediumIn("newer"))
	b, patches := scripted(t, m, nil)
	require.ErrorIs(t, b.handleOf(t).EjectMedia(t.Context(), redfish.MediaCd), redfish.ErrConflict)
	a, err := b.nextMediaStep(t.Context(), b.store.get(m.key))
	require.NoError(t, err)
	require.Equal(t, mediaWait, a.do)
	require.Empty(t, *patches)
}

func TestVolumesAreReadAsTheyAre(t *testing.T) {
	const text = `{"metadata":{"name":"v","namespace":"cp1","uid":"dv-1","resourceVersion":"7","labels":{"a":"b"},
		"annotations":{"kubevirt-redfish.io/medium":"Cd/5","kubevirt-redfish.io/source":"f00","other":"x"},
		"ownerReferences":[{"kind":"Other","name":"o","uid":"1"},{"kind":"VirtualMachine","name":"node-0","uid":"vm-1"}]},
		"status":{"phase":"ImportInProgress","progress":"12.34%","restartCount":3,"conditions":[
			{"type":"Running","status":"False","reason":"Error","message":"Get \"http://u:p@h.test/a?t=s3cret\": EOF","lastTransitionTime":"2026-07-01T12:00:00Z"},
			{"type":"Bound","status":"True","reason":"Bound","message":"bound"},{"type":"Ready","status":"False"}]}}`
	r := decoded[wireDataVolume, *volumeRecord](t, text)
	require.Equal(t, &volumeRecord{
		identity: identity{key: key{"cp1", "v"}, uid: "dv-1", version: 7}, owner: key{"cp1", "node-0"}, ownerUID: "vm-1", device: redfish.MediaCd, insert: 5,
		source: "f00", phase: "ImportInProgress", progress: "12.34%", restarts: 3,
		running: &condition{"Running", "False", "Error", `Get "http://h.test": EOF`, time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)},
		bound:   &condition{kind: "Bound", status: "True", reason: "Bound", message: "bound"},
	}, r)
	why, _ := r.trouble()
	require.Contains(t, why, "EOF")
	foreign := decoded[wireDataVolume, *volumeRecord](t, strings.Replace(text, "Cd/5", "Cd", 1))
	require.Empty(t, foreign.ownerUID, "it is not taken for ours")
	require.Empty(t, decoded[wireDataVolume, *volumeRecord](t, strings.Replace(text, "Cd/5", "Cd/9223372036854775807", 1)).ownerUID)
	s := newStore(auth.NewExposure(nil))
	s.setVolume(foreign.key, foreign)
	require.Empty(t, s.volumesOf("cp1"))
}

func TestWhatTheImporterSaysIsShownWithoutSecrets(t *testing.T) {
	i := mediumIn("importing").failed(imagesource.Scrub(strings.Repeat("x", 2000)+"http://u:p@h.test/?t=s3cret"), noon)
	require.LessOrEqual(t, len(i.Message), longestMessage+3)
	require.NotContains(t, i.String(), "u:p@")
}

// Where volumes may not be made the first image fails in its task, and later ones at once, until they may.
func TestARefusedRightIsToldAtOnceFromThenOn(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	s := simulatedWith(t, sim.Options{Delays: quick()})
	allow := s.Faults().Add(sim.Rule{Verb: "create", Resource: "datavolumes", Deny: true})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(mediaFailed))
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	require.ErrorIs(t, err, redfish.ErrForbidden)
	require.ErrorContains(t, err, "The service lacks the right to create datavolumes in the machine's namespace.")
	require.True(t, b.rights.has(rightCreateVolumes, "cp2"), "of another namespace nothing is known")
	allow()
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(mediaReady))
	require.True(t, b.rights.has(rightCreateVolumes, "cp1"))
}
