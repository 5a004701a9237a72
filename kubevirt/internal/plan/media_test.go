package plan

import (
	_ "embed"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The header of the table explains its notation.
//
//go:embed testdata/media.txt
var mediaTable string

// firstMediaStep returns a clean-up if there is one, and else the other step.
func firstMediaStep(m *model.Machine, in MediaInput) MediaStep {
	next := NextMediaStep(m, in)
	cleanups, due := CleanupSteps(m, in.Now)
	if len(cleanups) > 0 {
		return cleanups[0]
	}
	next.RequeueAt = earliest(next.RequeueAt, due)
	return next
}

func TestOnlyAVolumeThatCanBeDeletedMakesRoom(t *testing.T) {
	for volume, want := range map[string]bool{"old": true, "deleted": true, "running": false} {
		require.Equal(t, want, IsMakingRoom(stoppedWithCD(modeltest.Medium("importing"), modeltest.Volume(volume)), modeltest.Noon), volume)
	}
	m := stoppedWithCD(modeltest.Medium("importing"), modeltest.Volume("old"))
	m.CleanupFailures = map[string]model.CleanupFailure{modeltest.Volume("old").Name: {Reason: "denied"}}
	require.False(t, IsMakingRoom(m, modeltest.Noon))
}

func TestMediaStepsMatchTheTable(t *testing.T) {
	columns := []string{"off", "on", "on+tray", "off-nogate", "on-nogate"}
	rows := 0
	for line := range strings.Lines(mediaTable) {
		fields := strings.Fields(line)
		if len(fields) == 0 || fields[0] == "#" {
			continue
		}
		rows++
		require.Len(t, fields, 2+len(columns), line)
		t.Run(fields[0]+" "+fields[1], func(t *testing.T) {
			got := make([]string, len(columns))
			for n, column := range columns {
				in := defaultMediaInput
				in.Caps.EmptyTray = !strings.HasSuffix(column, "-nogate")
				m := modeltest.WithCD(modeltest.MediaMachine(column), modeltest.Medium(fields[0]))
				if v := modeltest.Volume(fields[1]); v != nil {
					m = modeltest.WithCD(m, modeltest.Medium(fields[0]), v)
				}
				got[n] = formatStep(firstMediaStep(m, in))
				if other := formatStep(NextMediaStep(m, in)); other != got[n] && other != "wait" {
					got[n] += "+" + other
				}
			}
			require.Equal(t, fields[2:], got)
		})
	}
	require.Equal(t, 47, rows)
}

func TestMediaStepsDependOnTimeAndOptions(t *testing.T) {
	noStorage := func(reason string, since time.Duration) *model.Volume {
		v := modeltest.Volume("pending")
		v.Bound = &model.Condition{Kind: "Bound", Status: "False", Reason: reason, Message: "CDI message", Since: modeltest.Noon.Add(-since)}
		return v
	}
	namedFor := func(id string, v *model.Volume) *model.Volume {
		v.Name = model.VolumeName("vm-1", redfish.MediaCd, &model.Medium{ID: id, Insertion: v.Insertion})
		return v
	}
	aged := func(v *model.Volume, age time.Duration) *model.Volume { v.Created = modeltest.Noon.Add(-age); return v }
	inputWith := func(change func(in *MediaInput)) MediaInput {
		in := defaultMediaInput
		change(&in)
		return in
	}
	urlDenied := inputWith(func(in *MediaInput) { in.CheckURL = func(string) string { return "host denied" } })
	tests := map[string]struct {
		medium      string
		volume      *model.Volume
		input       MediaInput
		want        string
		wantReason  string        // a substring
		wantRequeue time.Duration // relative to noon
	}{
		"within the timeout":       {"importing", modeltest.Volume("running"), defaultMediaInput, "wait", "", 29 * time.Minute},
		"timed out":                {"importing", aged(modeltest.Volume("running"), 30*time.Minute), defaultMediaInput, "fail", "within 30m", 0},
		"source never recovers":    {"importing", aged(modeltest.Volume("error"), 30*time.Minute), defaultMediaInput, "fail", "connection refused", 0},
		"reason names the timeout": {"importing", aged(modeltest.Volume("error"), 30*time.Minute), defaultMediaInput, "fail", "timed out after 30m0s", 0},
		"no storage class yet":     {"importing", noStorage(model.ReasonClaimInvalid, 29*time.Second), defaultMediaInput, "wait", "", time.Second},
		"no storage class": {
			"importing", noStorage(model.ReasonClaimInvalid, 30*time.Second), defaultMediaInput, "fail", "No storage class can provide a volume", 0,
		},
		"quota exceeded": {"importing", noStorage(model.ReasonQuotaExceeded, 10*time.Minute), defaultMediaInput, "wait", "", 29 * time.Minute},
		"quota exceeded, timed out": {
			"importing", aged(noStorage(model.ReasonQuotaExceeded, 10*time.Minute), time.Hour), defaultMediaInput, "fail", "CDI message", 0,
		},
		"URL no longer allowed":     {"importing", modeltest.Volume("running"), urlDenied, "fail", "host denied", 0},
		"URL not allowed, attached": {"ready", modeltest.Volume("done"), urlDenied, "wait", "", 0},
		"at the import limit":       {"importing", nil, inputWith(func(in *MediaInput) { in.AtImportLimit = true }), "wait", "", limitPollInterval},
		"at the limit, timed out": {
			"importing", nil, inputWith(func(in *MediaInput) { in.AtImportLimit, in.Now = true, modeltest.Noon.Add(time.Hour) }), "fail",
			"could not start", 0,
		},
		"recent orphan":                  {"none", modeltest.Volume("running"), defaultMediaInput, "wait", "", time.Minute},
		"old orphan":                     {"none", aged(modeltest.Volume("running"), model.OrphanAge), defaultMediaInput, "release", "", 0},
		"competing insertion":            {"importing", namedFor("another", modeltest.Volume("running")), defaultMediaInput, "release", "", 0},
		"later insertion, recent":        {"empty", modeltest.Volume("next"), defaultMediaInput, "wait", "", time.Minute},
		"later insertion, old":           {"empty", aged(modeltest.Volume("next"), model.OrphanAge), defaultMediaInput, "release", "", 0},
		"credentials, volume not cached": {"secret", nil, defaultMediaInput, "wait", "", time.Minute},
		"credentials lost": {
			"secret", nil, inputWith(func(in *MediaInput) { in.Now = modeltest.Noon.Add(model.OrphanAge) }), "fail", "credentials", 0,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var volumes []*model.Volume
			if tc.volume != nil {
				volumes = append(volumes, tc.volume)
			}
			step := firstMediaStep(stoppedWithCD(modeltest.Medium(tc.medium), volumes...), tc.input)
			require.Equal(t, tc.want, formatStep(step))
			require.Contains(t, step.Failure.String(), tc.wantReason)
			if tc.wantRequeue != 0 {
				require.Equal(t, tc.wantRequeue, step.RequeueAt.Sub(modeltest.Noon))
			}
		})
	}
}

func TestInsertIsClassifiedByMediumState(t *testing.T) {
	for state, want := range map[string][2]InsertCase{ // for the same URL and for a different one
		"none":      {InsertImport, InsertImport},
		"empty":     {InsertImport, InsertImport},
		"failed":    {InsertImport, InsertImport},
		"importing": {InsertRunning, InsertConflict},
		"unprobed":  {InsertRunning, InsertConflict},
		"ready":     {InsertUnchanged, InsertConflict},
		"ready-hot": {InsertUnchanged, InsertConflict},
	} {
		m := stoppedWithCD(modeltest.Medium(state), modeltest.Volume("done"))
		require.Equal(t, want, [2]InsertCase{
			ClassifyInsert(m, redfish.MediaCd, modeltest.ImageURL), ClassifyInsert(m, redfish.MediaCd, "http://other.example.test/a.iso"),
		}, state)
	}
	gone := stoppedWithCD(modeltest.Medium("ready"))
	require.Equal(t, InsertImport, ClassifyInsert(gone, redfish.MediaCd, modeltest.ImageURL), "its volume is gone")
	require.Equal(t, int64(7), stoppedWithCD(modeltest.Medium("empty"), modeltest.Volume("next")).NextInsertion(redfish.MediaCd), "no number is used twice")
}

func TestInvalidDrivesAreRemoved(t *testing.T) {
	cd := model.VolumeName("vm-1", redfish.MediaCd, modeltest.Medium("ready"))
	tests := map[string]struct {
		medium string
		drive  model.Drive
		caps   model.Capabilities
		want   string
	}{
		"current medium":                 {"ready-hot", model.Drive{Device: redfish.MediaCd, PVC: cd, Hotpluggable: true}, emptyTrayCaps, "wait"},
		"empty drive of a stopped VM":    {"empty", model.Drive{Device: redfish.MediaCd}, emptyTrayCaps, "sync-drives"},
		"empty drive without annotation": {"none", model.Drive{Device: redfish.MediaCd}, emptyTrayCaps, "sync-drives"},
		"empty drive unsupported":        {"empty", model.Drive{Device: redfish.MediaCd}, model.Capabilities{}, "sync-drives"},
		"hotplug unsupported":            {"ready-hot", model.Drive{Device: redfish.MediaCd, PVC: cd, Hotpluggable: true}, model.Capabilities{}, "sync-drives"},
		"cold-plugged volume":            {"ready", model.Drive{Device: redfish.MediaCd, PVC: cd}, model.Capabilities{}, "wait"},
		"volume without annotation":      {"none", model.Drive{Device: redfish.MediaCd, PVC: cd}, emptyTrayCaps, "sync-drives"},
		"annotation edited to empty":     {"empty", model.Drive{Device: redfish.MediaCd, PVC: cd}, emptyTrayCaps, "sync-drives"},
		"volume of another insertion":    {"ready", model.Drive{Device: redfish.MediaCd, PVC: "other"}, emptyTrayCaps, "sync-drives"},
		"newer format":                   {"newer", model.Drive{Device: redfish.MediaCd, PVC: "other"}, emptyTrayCaps, "wait"},
		"volume of the other device":     {"ready", model.Drive{Device: redfish.MediaUSB, PVC: cd}, emptyTrayCaps, "sync-drives"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			in := defaultMediaInput
			in.Caps = tc.caps
			m := stoppedWithCD(modeltest.Medium(tc.medium), modeltest.Volume("done"))
			m.VM.Template.Drives = []model.Drive{tc.drive}
			require.Equal(t, tc.want, formatStep(NextMediaStep(m, in)))
		})
	}
}

// A failing step is subject to the import timeout, and does not block other steps.
func TestRepeatedStepFailuresEndTheImport(t *testing.T) {
	stale := []model.Drive{{Device: redfish.MediaUSB, PVC: "old"}}
	for name, tc := range map[string]struct {
		medium, volume string
		age            time.Duration // of the import
		failingFor     time.Duration // 0 if no step fails
		newerFormat    bool
		drives         []model.Drive
		want           string
	}{
		"attach is retried":                     {"importing", "done", time.Minute, 10 * time.Second, false, nil, "attach-hot"},
		"attach times out":                      {"importing", "done", time.Hour, time.Minute, false, nil, "fail"},
		"late attach, recent failure":           {"importing", "done", time.Hour, 10 * time.Second, false, nil, "attach-hot"},
		"late attach, no failure":               {"importing", "done", time.Hour, 0, false, nil, "attach-hot"},
		"a volume waits for its consumer":       {"importing", "wait", time.Hour, time.Minute, false, nil, "fail"},
		"blocked by a newer version":            {"importing", "done", time.Minute, 0, true, nil, "wait"},
		"blocked by a newer version, timed out": {"importing", "done", time.Hour, 0, true, nil, "fail"},
		"volume terminating":                    {"importing", "deleted", time.Minute, 0, false, nil, "wait"},
		"volume terminating, timed out":         {"importing", "deleted", time.Hour, 0, false, nil, "fail"},
		"create is retried":                     {"importing", "-", time.Minute, 10 * time.Second, false, nil, "create"},
		"create times out":                      {"importing", "-", time.Hour, time.Minute, false, nil, "fail"},
		"drive sync comes first":                {"importing", "done", time.Minute, 0, false, stale, "sync-drives"},
		"failing sync does not block attach":    {"importing", "done", time.Minute, 10 * time.Second, false, stale, "attach-hot"},
		"failing sync does not block fail":      {"importing", "404", time.Minute, 10 * time.Second, false, stale, "fail"},
		"failing sync does not block release":   {"empty", "done", time.Minute, 10 * time.Second, false, stale, "release"},
		"failing sync is retried last":          {"importing", "running", time.Minute, 10 * time.Second, false, stale, "sync-drives"},
	} {
		t.Run(name, func(t *testing.T) {
			medium := modeltest.Medium(tc.medium)
			medium.Since = modeltest.Noon.Add(-tc.age)
			m := stoppedWithCD(medium)
			if v := modeltest.Volume(tc.volume); v != nil {
				v.Created = modeltest.Noon.Add(-tc.age)
				m = modeltest.WithCD(m, medium, v)
			}
			m.VM.Template.Drives = tc.drives
			if tc.failingFor > 0 {
				m.MediaFailure = model.StepFailure{Reason: "denied by webhook", Since: modeltest.Noon.Add(-tc.failingFor)}
			}
			if tc.newerFormat {
				m.Boot = model.ParseBootState(`{"v":2}`)
			}
			step := firstMediaStep(m, defaultMediaInput)
			require.Equal(t, tc.want, formatStep(step))
			if tc.want == "fail" && tc.volume != "404" && tc.volume != "deleted" && !tc.newerFormat {
				require.Contains(t, step.Failure.String(), "denied by webhook")
			}
		})
	}
}

// While a newer version owns the template, no drive is added or removed, and no attached volume is released.
func TestTemplateOfANewerVersionIsNotModified(t *testing.T) {
	attached := []model.Drive{{Device: redfish.MediaCd, PVC: modeltest.Volume("done").Name}}
	for name, tc := range map[string]struct {
		medium, volume string
		drives         []model.Drive
		want           string
	}{
		"nothing is attached":                {"importing", "done", nil, "wait"},
		"nothing is detached":                {"empty", "-", attached, "wait"},
		"attached volume stays":              {"empty", "done", attached, "wait"},
		"detached volume is released":        {"empty", "done", nil, "release"},
		"attached medium does not fail":      {"ready", "404", attached, "wait"},
		"an import may begin":                {"importing", "-", nil, "create"},
		"an import may fail":                 {"importing", "404", nil, "fail"},
		"hotplugged volume is not converted": {"ready-hot", "wait", attached, "wait"},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.WithCD(modeltest.MediaMachine("on"), modeltest.Medium(tc.medium))
			if v := modeltest.Volume(tc.volume); v != nil {
				m = modeltest.WithCD(m, modeltest.Medium(tc.medium), v)
			}
			m.VM.Template.Drives, m.Boot = tc.drives, model.ParseBootState(`{"v":2}`)
			require.Equal(t, tc.want, formatStep(firstMediaStep(m, defaultMediaInput)))
			require.ErrorIs(t, CheckMutable(m, redfish.MediaCd), redfish.ErrConflict)
		})
	}
}

func TestForeignVolumesAreNotReleased(t *testing.T) {
	for name, change := range map[string]func(v *model.Volume){
		"previous VM of the same name": func(v *model.Volume) { v.OwnerUID = "vm-0" },
		"without an owner":             func(v *model.Volume) { v.OwnerUID = "" },
	} {
		t.Run(name, func(t *testing.T) {
			v := modeltest.Volume("done")
			v.Created = modeltest.Noon.Add(-time.Hour)
			change(v)
			require.Equal(t, "wait", formatStep(firstMediaStep(stoppedWithCD(modeltest.Medium("empty"), v), defaultMediaInput)))
		})
	}
	gone := stoppedWithCD(modeltest.Medium("importing"))
	gone.VM.Deleted = modeltest.Noon
	require.Equal(t, "wait", formatStep(firstMediaStep(gone, defaultMediaInput)), "the garbage collector deletes the volumes")
}

// A clone or a recreated VM carries the original's annotations. Its pending start and import are ignored, but it keeps
// the volume in its drive.
func TestClonedVMInheritsNoPendingWork(t *testing.T) {
	for _, uid := range []string{"vm-1", "vm-2", ""} {
		pending, cd, ready := modeltest.PendingStart("a"), modeltest.Medium("importing"), modeltest.Medium("ready")
		pending.VM, cd.VM, ready.VM = uid, uid, uid
		vm := *modeltest.MediaMachine("off").VM
		vm.Annotations.PowerOn, vm.Annotations.MediaCd, vm.HasAnnotations = pending.String(), cd.String(), true
		m := &model.Machine{Key: vm.Key}
		m.SetVM(&vm)
		require.Equal(t, uid != "vm-2", m.PendingStart.IsWaiting(), uid)
		require.Equal(t, uid != "vm-2", m.IsImporting(), uid)

		vm.Annotations.PowerOn, vm.Annotations.MediaCd = "", ready.String()
		vm.Template.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}}
		m.SetVM(&vm)
		require.Equal(t, uid == "vm-2", m.Medium(redfish.MediaCd).IsCopied(), uid)
		require.Equal(t, uid != "vm-2", firstMediaStep(m, defaultMediaInput).Verb == MediaSyncDrives, uid)
	}
}

// driveModel models one CD drive: clients insert and eject, CDI imports, and the reconciler takes steps.
type driveModel struct {
	m       *model.Machine
	volumes map[string]*model.Volume
}

func (d *driveModel) setMedium(medium *model.Medium) {
	d.m = modeltest.WithCD(d.m, medium, d.volumeList()...)
}

func (d *driveModel) volumeList() []*model.Volume {
	var list []*model.Volume
	for _, v := range d.volumes {
		list = append(list, v)
	}
	return list
}

func (d *driveModel) execute(t *testing.T, step MediaStep) {
	t.Helper()
	medium := d.m.Medium(redfish.MediaCd)
	switch step.Verb {
	case MediaWait:
	case MediaProbe, MediaCreate:
		v := modeltest.Volume("running")
		v.Insertion, v.Name = medium.Insertion, model.VolumeName("vm-1", redfish.MediaCd, medium)
		require.NotContains(t, d.volumes, v.Name, "no name is used twice")
		d.volumes[v.Name] = v
		d.setMedium(medium)
	case MediaAttach:
		require.Equal(t, model.VolumeSucceeded, d.m.Volume(redfish.MediaCd).Phase)
		d.setMedium(medium.AsAttached(step.Hotpluggable, modeltest.Noon))
	case MediaFail:
		d.setMedium(medium.AsFailed(step.Failure, modeltest.Noon))
	case MediaRelease:
		require.False(t, medium.Is(model.MediaReady) && step.Volume.Insertion == medium.Insertion, "a volume in use is removed")
		delete(d.volumes, step.Volume.Name)
		d.setMedium(medium)
	}
}

// In any interleaving, the drive ends up with the last requested medium or a failure, and no other volume is left.
func TestRandomMediaStepsLeakNoVolumes(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 7))
		d := &driveModel{m: modeltest.MediaMachine("off"), volumes: map[string]*model.Volume{}}
		for range 60 {
			medium := d.m.Medium(redfish.MediaCd)
			switch random.IntN(5) {
			case 0:
				if ClassifyInsert(d.m, redfish.MediaCd, modeltest.ImageURL) == InsertImport {
					next := *modeltest.Medium([]string{"importing", "unprobed"}[random.IntN(2)])
					next.Insertion = d.m.NextInsertion(redfish.MediaCd)
					d.setMedium(&next)
				}
			case 1:
				if !medium.Is(model.MediaEmpty) {
					d.setMedium(medium.AsEjected(modeltest.Noon))
				}
			case 2:
				for _, v := range d.volumes {
					copied := *v
					copied.Phase = []string{model.VolumeSucceeded, model.VolumeFailed, "ImportInProgress"}[random.IntN(3)]
					d.volumes[v.Name] = &copied
				}
				d.setMedium(medium)
			default:
				d.execute(t, firstMediaStep(d.m, defaultMediaInput))
			}
		}
		for range 20 {
			for name, v := range d.volumes {
				if copied := *v; copied.Phase == "ImportInProgress" {
					copied.Phase = model.VolumeSucceeded
					d.volumes[name] = &copied
				}
			}
			d.setMedium(d.m.Medium(redfish.MediaCd))
			d.execute(t, firstMediaStep(d.m, defaultMediaInput))
		}
		medium := d.m.Medium(redfish.MediaCd)
		want := 0
		if medium.Is(model.MediaReady) {
			want = 1
		}
		require.False(t, medium.Is(model.MediaImporting))
		require.Len(t, d.volumes, want, "seed %d: %+v", seed, medium)
	}
}
