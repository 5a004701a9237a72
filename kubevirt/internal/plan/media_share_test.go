package plan

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A VM learns nothing about earlier uses of the volume.
func TestSharedVolumeAgeCountsFromTheJoin(t *testing.T) {
	medium := modeltest.SharedMedium(model.MediaImporting)
	m := stoppedWithCD(medium)
	v := modeltest.SharedVolume(medium, model.VolumeUser{VM: "vm-9", Device: redfish.MediaCd, Insertion: 1, ID: "other"}, m.VolumeUser(redfish.MediaCd, medium))
	v.Created = modeltest.Noon.Add(-24 * time.Hour)
	m = modeltest.WithCD(m, medium, v)
	require.Equal(t, medium.Since, m.Volume(redfish.MediaCd).Created)
	v.Phase, v.Created = "ImportInProgress", modeltest.Noon.Add(-24*time.Hour)
	require.Equal(t, "wait", formatStep(firstMediaStep(modeltest.WithCD(m, medium, v), defaultMediaInput)), "each VM has its own timeout")
}

func TestSharedVolumeIsReleasedWhenUnused(t *testing.T) {
	user := func(n int64, id string) model.VolumeUser {
		return model.VolumeUser{VM: "vm-1", Device: redfish.MediaCd, Insertion: n, ID: id, Since: modeltest.Noon.Add(-time.Minute)}
	}
	current, old := []model.VolumeUser{user(5, "task")}, []model.VolumeUser{user(4, "before")}
	other := []model.VolumeUser{{VM: "vm-9", Device: redfish.MediaCd, Insertion: 5, ID: "task"}}
	tests := map[string]struct {
		medium *model.Medium
		users  []model.VolumeUser
		want   string
	}{
		"importing":                   {modeltest.SharedMedium(model.MediaImporting), current, "attach-hot"},
		"attached":                    {modeltest.SharedMedium(model.MediaReady), current, "wait"},
		"attached, also used earlier": {modeltest.SharedMedium(model.MediaReady), append(old, current...), "wait"},
		"another volume attached":     {modeltest.SharedMedium(model.MediaReady).AsExclusive(), current, "release"},
		"ejected":                     {modeltest.SharedMedium(model.MediaReady).AsEjected(modeltest.Noon), current, "release"},
		"failed":                      {modeltest.SharedMedium(model.MediaImporting).AsFailed(remedy.Without("no"), modeltest.Noon), current, "release"},
		"earlier insertion":           {modeltest.Medium("empty"), old, "release"},
		"competing insertion":         {modeltest.Medium("empty"), []model.VolumeUser{user(5, "other")}, "release"},
		"inserted again":              {modeltest.SharedMedium(model.MediaImporting), old, "join"},
		"later insertion not cached":  {modeltest.Medium("empty"), []model.VolumeUser{user(6, "next")}, "wait"},
		"no annotation":               {nil, current, "wait"},
		"newer format":                {modeltest.Medium("newer"), current, "wait"},
		"used by other VMs":           {modeltest.Medium("empty"), other, "wait"},
		"unknown device":              {modeltest.Medium("empty"), []model.VolumeUser{{VM: "vm-1", Device: "Floppy"}}, "release"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			v := modeltest.SharedVolume(modeltest.SharedMedium(model.MediaReady), tc.users...)
			m := stoppedWithCD(tc.medium, v)
			require.Equal(t, tc.want, formatStep(firstMediaStep(m, inputWithShareState(ShareOpen))))
			v.Share.Version++
			require.NotEqual(t, "release", formatStep(firstMediaStep(stoppedWithCD(tc.medium, v), inputWithShareState(ShareClosed))), "a newer format")
		})
	}
	late := defaultMediaInput
	late.Now = modeltest.Noon.Add(model.OrphanAge)
	require.Equal(t, "release", formatStep(firstMediaStep(stoppedWithCD(nil, modeltest.SharedVolume(modeltest.SharedMedium(model.MediaReady), current...)), late)))
}

func inputWithShareState(state ShareState) MediaInput {
	in := defaultMediaInput
	in.ShareState = func(string) ShareState { return state }
	return in
}

func TestFirstStepFollowsTheShareState(t *testing.T) {
	for state, want := range map[ShareState]struct {
		step   string
		shared bool
	}{
		ShareAbsent: {"create", true}, SharePending: {"wait", false}, ShareOpen: {"join", false}, ShareClosed: {"create", false}, ShareUnsupported: {"create", false},
	} {
		in := inputWithShareState(state)
		step := firstMediaStep(stoppedWithCD(modeltest.SharedMedium(model.MediaImporting)), in)
		require.Equal(t, want.step, formatStep(step), state)
		require.Equal(t, want.shared, step.Shared, state)
		in.AtImportLimit = true
		step = firstMediaStep(stoppedWithCD(modeltest.SharedMedium(model.MediaImporting)), in)
		require.Equal(t, state == ShareOpen, step.Verb == MediaJoin, "only a join is exempt from the import limit")
		require.False(t, step.RequeueAt.IsZero() && step.Verb != MediaCreate, "a volume that the VM does not own triggers no reconcile")
	}
}

// Further names are needed while the volume with the first one is terminating or failing.
func TestSharedNameSkipsClosedVolumes(t *testing.T) {
	medium := *modeltest.SharedMedium(model.MediaImporting)
	for want, states := range map[int][]ShareState{
		1: {ShareAbsent}, 2: {ShareClosed, ShareOpen}, 3: {ShareClosed, ShareClosed, SharePending}, 0: {ShareClosed, ShareClosed, ShareClosed}, -1: {ShareClosed, ShareUnsupported},
	} {
		lookups := 0
		got := ChooseSharedName(medium, func(string) ShareState { lookups++; return states[lookups-1] })
		require.Equal(t, max(want, 0), got)
	}
	names := map[string]bool{}
	for _, change := range []func(medium *model.Medium){
		func(*model.Medium) {}, func(medium *model.Medium) { medium.Shared = 2 }, func(medium *model.Medium) { medium.Size++ }, func(medium *model.Medium) { medium.Fingerprint = "other" }, func(medium *model.Medium) { medium.Image += "?" },
	} {
		next := medium
		change(&next)
		require.Regexp(t, model.VolumeNames, next.SharedName())
		names[next.SharedName()] = true
	}
	require.Len(t, names, 5)
	same := medium
	same.ID, same.Insertion, same.Since = "other", 77, modeltest.Noon
	require.Equal(t, medium.SharedName(), same.SharedName())
}

// VMs that share an image must not be able to modify it.
func TestDrivesAreReadOnly(t *testing.T) {
	p := templatePlanner{h: &model.Hardware{}}
	require.Equal(t, map[string]any{"bus": "sata"}, p.diskEntry(redfish.MediaCd)["cdrom"], "KubeVirt's CD-ROMs are read-only by default")
	require.Equal(t, true, p.diskEntry(redfish.MediaUSB)["disk"].(map[string]any)["readonly"])
}
