package plan

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// What another machine's use of a volume was before is not told.
func TestAMachineSeesASharedVolumeAsItsOwn(t *testing.T) {
	medium := modeltest.SharedMedium(model.MediaImporting)
	m := modeltest.WithCD(modeltest.MachineFor("off"), medium)
	v := modeltest.SharedVolumeOf(t, medium, model.VolumeUser{VM: "vm-9", Device: redfish.MediaCd, Insertion: 1, ID: "other"}, m.VolumeUser(redfish.MediaCd, medium))
	v.Created = modeltest.Noon.Add(-24 * time.Hour)
	m = modeltest.WithCD(m, medium, v)
	require.Equal(t, medium.Since, m.Volume(redfish.MediaCd).Created)
	v.Phase, v.Created = "ImportInProgress", modeltest.Noon.Add(-24*time.Hour)
	require.Equal(t, "wait", briefStep(NextMediaStep(modeltest.WithCD(m, medium, v), atNoon)), "it has its own time")
}

func TestWhenAMachineLeavesASharedVolume(t *testing.T) {
	use := func(n int64, id string) model.VolumeUser {
		return model.VolumeUser{VM: "vm-1", Device: redfish.MediaCd, Insertion: n, ID: id, Since: modeltest.Noon.Add(-time.Minute)}
	}
	now, old := []model.VolumeUser{use(5, "task")}, []model.VolumeUser{use(4, "before")}
	other := []model.VolumeUser{{VM: "vm-9", Device: redfish.MediaCd, Insertion: 5, ID: "task"}}
	tests := map[string]struct {
		medium *model.Medium
		users  []model.VolumeUser
		want   string
	}{
		"it is being imported":              {modeltest.SharedMedium(model.MediaImporting), now, "attach-hot"},
		"it is in":                          {modeltest.SharedMedium(model.MediaReady), now, "wait"},
		"it is in, and was before":          {modeltest.SharedMedium(model.MediaReady), append(old, now...), "wait"},
		"another volume is in":              {modeltest.SharedMedium(model.MediaReady).AsExclusive(), now, "release"},
		"ejected":                           {modeltest.SharedMedium(model.MediaReady).AsEjected(modeltest.Noon), now, "release"},
		"failed":                            {modeltest.SharedMedium(model.MediaImporting).AsFailed("no", modeltest.Noon), now, "release"},
		"an earlier insertion":              {modeltest.Medium("empty"), old, "release"},
		"another client's insertion got in": {modeltest.Medium("empty"), []model.VolumeUser{use(5, "other")}, "release"},
		"inserted again":                    {modeltest.SharedMedium(model.MediaImporting), old, "join"},
		"a later one, not seen yet":         {modeltest.Medium("empty"), []model.VolumeUser{use(6, "next")}, "wait"},
		"nothing is known of the device":    {nil, now, "wait"},
		"a newer version looks after it":    {modeltest.Medium("newer"), now, "wait"},
		"others use it":                     {modeltest.Medium("empty"), other, "wait"},
		"a device that there is not":        {modeltest.Medium("empty"), []model.VolumeUser{{VM: "vm-1", Device: "Floppy"}}, "release"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			v := modeltest.SharedVolumeOf(t, modeltest.SharedMedium(model.MediaReady), tc.users...)
			m := modeltest.WithCD(modeltest.MachineFor("off"), tc.medium, v)
			require.Equal(t, tc.want, briefStep(NextMediaStep(m, shareTold(ShareOpen))))
			v.Share.Version++
			require.NotEqual(t, "release", briefStep(NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), tc.medium, v), shareTold(ShareClosed))), "a newer format")
		})
	}
	late := atNoon
	late.Now = modeltest.Noon.Add(model.OrphanAge)
	require.Equal(t, "release", briefStep(NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), nil, modeltest.SharedVolumeOf(t, modeltest.SharedMedium(model.MediaReady), now...)), late)))
}

func shareTold(state ShareState) MediaInput {
	in := atNoon
	in.ShareState = func(string) ShareState { return state }
	return in
}

func TestHowASharedImportBegins(t *testing.T) {
	for state, want := range map[ShareState]struct {
		step   string
		shared bool
	}{
		ShareAbsent: {"create", true}, SharePending: {"wait", false}, ShareOpen: {"join", false}, ShareClosed: {"create", false}, ShareUnsupported: {"create", false},
	} {
		in := shareTold(state)
		step := NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.SharedMedium(model.MediaImporting)), in)
		require.Equal(t, want.step, briefStep(step), state)
		require.Equal(t, want.shared, step.Shared, state)
		in.AtImportLimit = true
		step = NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.SharedMedium(model.MediaImporting)), in)
		require.Equal(t, state == ShareOpen, step.Verb == MediaJoin, "only a use of what is there needs no room")
		require.False(t, step.RequeueAt.IsZero() && step.Verb != MediaCreate, "no watch tells of a volume that the machine does not use")
	}
}

// The second name is for when the first is that of a volume which goes, or fails.
func TestTheNameOfASharedVolume(t *testing.T) {
	medium := *modeltest.SharedMedium(model.MediaImporting)
	for want, states := range map[int][]ShareState{
		1: {ShareAbsent}, 2: {ShareClosed, ShareOpen}, 3: {ShareClosed, ShareClosed, SharePending}, 0: {ShareClosed, ShareClosed, ShareClosed}, -1: {ShareClosed, ShareUnsupported},
	} {
		asked := 0
		got := ChooseSharedName(medium, func(string) ShareState { asked++; return states[asked-1] })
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

// Machines that share an image cannot change it for each other.
func TestDrivesAreReadOnly(t *testing.T) {
	p := templatePlanner{h: &model.Hardware{}}
	require.Equal(t, map[string]any{"bus": "sata"}, p.diskEntry(redfish.MediaCd)["cdrom"], "KubeVirt's CD-ROMs are read-only unless they say otherwise")
	require.Equal(t, true, p.diskEntry(redfish.MediaUSB)["disk"].(map[string]any)["readonly"])
}
