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

// The table of the steps of virtual media, for people to read; its head explains the notation.
//
//go:embed testdata/media.txt
var mediaTable string

var (
	canTray = model.Capabilities{EmptyTray: true}
	allowed = func(string) string { return "" }
	atNoon  = MediaInput{Now: modeltest.Noon, Timeout: 30 * time.Minute, CheckURL: allowed, Caps: canTray, NodeOf: func(string) string { return "" }}
)

func briefStep(step MediaStep) string {
	text := strings.ReplaceAll(string(step.Verb), " ", "-")
	if step.Hotpluggable {
		text += "-hot"
	}
	return text
}

func TestVirtualMediaTakeTheStepOfTheTable(t *testing.T) {
	columns := []string{"off", "on", "on+tray", "off-can", "on-can"}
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
				in := atNoon
				in.Caps.EmptyTray = !strings.HasSuffix(column, "-can")
				m := modeltest.WithCD(modeltest.MachineFor(column), modeltest.Medium(fields[0]))
				if v := modeltest.Volume(fields[1]); v != nil {
					m = modeltest.WithCD(m, modeltest.Medium(fields[0]), v)
				}
				got[n] = briefStep(NextMediaStep(m, in))
			}
			require.Equal(t, fields[2:], got)
		})
	}
	require.Equal(t, 47, rows)
}

func TestStepsThatTimeOrTheConfigurationDecide(t *testing.T) {
	noStorage := func(reason string, since time.Duration) *model.Volume {
		v := modeltest.Volume("pending")
		v.Bound = &model.Condition{Kind: "Bound", Status: "False", Reason: reason, Message: "told by CDI", Since: modeltest.Noon.Add(-since)}
		return v
	}
	namedFor := func(id string, v *model.Volume) *model.Volume {
		v.Name = model.VolumeName("vm-1", redfish.MediaCd, &model.Medium{ID: id, Insertion: v.Insertion})
		return v
	}
	aged := func(v *model.Volume, age time.Duration) *model.Volume { v.Created = modeltest.Noon.Add(-age); return v }
	later := func(change func(in *MediaInput)) MediaInput {
		in := atNoon
		change(&in)
		return in
	}
	tests := map[string]struct {
		medium string
		volume *model.Volume
		at     MediaInput
		want   string
		why    string        // part of the reason
		again  time.Duration // from noon
	}{
		"an import may take its time":          {"importing", modeltest.Volume("run"), atNoon, "wait", "", 29 * time.Minute},
		"an import takes too long":             {"importing", aged(modeltest.Volume("run"), 30*time.Minute), atNoon, "fail", "within 30m", 0},
		"the source never recovers":            {"importing", aged(modeltest.Volume("error"), 30*time.Minute), atNoon, "fail", "connection refused", 0},
		"it says for how long it was tried":    {"importing", aged(modeltest.Volume("error"), 30*time.Minute), atNoon, "fail", "timed out after 30m0s", 0},
		"no storage class, may yet come":       {"importing", noStorage(model.ReasonClaimInvalid, 29*time.Second), atNoon, "wait", "", time.Second},
		"no storage class":                     {"importing", noStorage(model.ReasonClaimInvalid, 30*time.Second), atNoon, "fail", "No storage class can provide a volume", 0},
		"quota, may yet be raised":             {"importing", noStorage(model.ReasonQuotaExceeded, 10*time.Minute), atNoon, "wait", "", 29 * time.Minute},
		"quota, for ever":                      {"importing", aged(noStorage(model.ReasonQuotaExceeded, 10*time.Minute), time.Hour), atNoon, "fail", "told by CDI", 0},
		"the source is no longer allowed":      {"importing", modeltest.Volume("run"), later(func(in *MediaInput) { in.CheckURL = func(string) string { return "not from there" } }), "fail", "not from there", 0},
		"not allowed, but it is in":            {"ready", modeltest.Volume("done"), later(func(in *MediaInput) { in.CheckURL = func(string) string { return "not from there" } }), "wait", "", 0},
		"as many imports as may":               {"importing", nil, later(func(in *MediaInput) { in.AtImportLimit = true }), "wait", "", limitPollInterval},
		"as many imports as may, for too long": {"importing", nil, later(func(in *MediaInput) { in.AtImportLimit, in.Now = true, modeltest.Noon.Add(time.Hour) }), "fail", "could not start", 0},
		"volume that nobody knows, young":      {"none", modeltest.Volume("run"), atNoon, "wait", "", time.Minute},
		"volume that nobody knows, old":        {"none", aged(modeltest.Volume("run"), model.OrphanAge), atNoon, "release", "", 0},
		"volume of another client's insertion": {"importing", namedFor("another", modeltest.Volume("run")), atNoon, "release", "", 0},
		"volume of a later insertion, young":   {"empty", modeltest.Volume("next"), atNoon, "wait", "", time.Minute},
		"volume of a later insertion, old":     {"empty", aged(modeltest.Volume("next"), model.OrphanAge), atNoon, "release", "", 0},
		"credentials, not seen yet":            {"secret", nil, atNoon, "wait", "", time.Minute},
		"credentials are lost":                 {"secret", nil, later(func(in *MediaInput) { in.Now = modeltest.Noon.Add(model.OrphanAge) }), "fail", "credentials", 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var volumes []*model.Volume
			if tc.volume != nil {
				volumes = append(volumes, tc.volume)
			}
			step := NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium(tc.medium), volumes...), tc.at)
			require.Equal(t, tc.want, briefStep(step))
			require.Contains(t, step.Reason, tc.why)
			if tc.again != 0 {
				require.Equal(t, tc.again, step.RequeueAt.Sub(modeltest.Noon))
			}
		})
	}
}

func TestWhatBecomesOfAnInsertion(t *testing.T) {
	for state, want := range map[string][2]InsertCase{ // of the same URL, of another
		"none":       {InsertImport, InsertImport},
		"empty":      {InsertImport, InsertImport},
		"failed":     {InsertImport, InsertImport},
		"importing":  {InsertRunning, InsertConflict},
		"importing?": {InsertRunning, InsertConflict},
		"ready":      {InsertUnchanged, InsertConflict},
		"ready-hot":  {InsertUnchanged, InsertConflict},
	} {
		m := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium(state), modeltest.Volume("done"))
		require.Equal(t, want, [2]InsertCase{ClassifyInsert(m, redfish.MediaCd, modeltest.ImageURL), ClassifyInsert(m, redfish.MediaCd, "http://other.example.test/a.iso")}, state)
	}
	gone := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("ready"))
	require.Equal(t, InsertImport, ClassifyInsert(gone, redfish.MediaCd, modeltest.ImageURL), "its volume is gone")
	require.Equal(t, int64(7), modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("empty"), modeltest.Volume("next")).NextInsertion(redfish.MediaCd), "no number is used twice")
}

func TestDrivesThatMustNotBeThereAreTakenOut(t *testing.T) {
	cd := model.VolumeName("vm-1", redfish.MediaCd, modeltest.Medium("ready"))
	tests := map[string]struct {
		medium string
		slot   model.Drive
		can    model.Capabilities
		want   string
	}{
		"its medium":                         {"ready-hot", model.Drive{Device: redfish.MediaCd, PVC: cd, Hotpluggable: true}, canTray, "wait"},
		"an empty tray":                      {"empty", model.Drive{Device: redfish.MediaCd}, canTray, "release"},
		"an empty tray that is forgotten":    {"none", model.Drive{Device: redfish.MediaCd}, canTray, "sync-drives"},
		"a tray that is not admitted":        {"empty", model.Drive{Device: redfish.MediaCd}, model.Capabilities{}, "sync-drives"},
		"hotplug that is not admitted":       {"ready-hot", model.Drive{Device: redfish.MediaCd, PVC: cd, Hotpluggable: true}, model.Capabilities{}, "sync-drives"},
		"a plain volume is":                  {"ready", model.Drive{Device: redfish.MediaCd, PVC: cd}, model.Capabilities{}, "wait"},
		"the medium is forgotten":            {"none", model.Drive{Device: redfish.MediaCd, PVC: cd}, canTray, "sync-drives"},
		"ejected by hand in the annotation":  {"empty", model.Drive{Device: redfish.MediaCd, PVC: cd}, canTray, "sync-drives"},
		"a volume of another insertion":      {"ready", model.Drive{Device: redfish.MediaCd, PVC: "other"}, canTray, "sync-drives"},
		"a newer version looks after it":     {"newer", model.Drive{Device: redfish.MediaCd, PVC: "other"}, canTray, "wait"},
		"the other device's medium is there": {"ready", model.Drive{Device: redfish.MediaUSB, PVC: cd}, canTray, "sync-drives"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			in := atNoon
			in.Caps = tc.can
			m := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium(tc.medium), modeltest.Volume("done"))
			m.VM.Template.Drives = []model.Drive{tc.slot}
			require.Equal(t, tc.want, briefStep(NextMediaStep(m, in)))
		})
	}
}

// Steps that keep failing end an import as its source does, and do not hold up each other.
func TestStepsThatKeepFailing(t *testing.T) {
	tidy := []model.Drive{{Device: redfish.MediaUSB, PVC: "old"}}
	for name, tc := range map[string]struct {
		medium, volume string
		age            time.Duration // of the import
		stuck          time.Duration // 0: not
		foreign        bool
		slots          []model.Drive
		want           string
	}{
		"attach is tried again":                     {"importing", "done", time.Minute, 10 * time.Second, false, nil, "attach-hot"},
		"attach is given up":                        {"importing", "done", time.Hour, time.Minute, false, nil, "fail"},
		"attach late, but it has just begun to":     {"importing", "done", time.Hour, 10 * time.Second, false, nil, "attach-hot"},
		"attach late, but it has not failed":        {"importing", "done", time.Hour, 0, false, nil, "attach-hot"},
		"a volume waits for its consumer":           {"importing", "wait", time.Hour, time.Minute, false, nil, "fail"},
		"a newer version is in the way":             {"importing", "done", time.Minute, 0, true, nil, "wait"},
		"a newer version is in the way for long":    {"importing", "done", time.Hour, 0, true, nil, "fail"},
		"the volume is being deleted":               {"importing", "deleted", time.Minute, 0, false, nil, "wait"},
		"the volume is being deleted for long":      {"importing", "deleted", time.Hour, 0, false, nil, "fail"},
		"creating fails":                            {"importing", "-", time.Minute, 10 * time.Second, false, nil, "create"},
		"creating fails for long":                   {"importing", "-", time.Hour, time.Minute, false, nil, "fail"},
		"tidying up comes first":                    {"importing", "done", time.Minute, 0, false, tidy, "sync-drives"},
		"tidying up fails: the import goes on":      {"importing", "done", time.Minute, 10 * time.Second, false, tidy, "attach-hot"},
		"tidying up fails: the import may fail":     {"importing", "404", time.Minute, 10 * time.Second, false, tidy, "fail"},
		"tidying up fails: volumes are removed":     {"empty", "done", time.Minute, 10 * time.Second, false, tidy, "release"},
		"tidying up fails: it is tried again, last": {"importing", "run", time.Minute, 10 * time.Second, false, tidy, "sync-drives"},
	} {
		t.Run(name, func(t *testing.T) {
			medium := modeltest.Medium(tc.medium)
			medium.Since = modeltest.Noon.Add(-tc.age)
			m := modeltest.WithCD(modeltest.MachineFor("off"), medium)
			if v := modeltest.Volume(tc.volume); v != nil {
				v.Created = modeltest.Noon.Add(-tc.age)
				m = modeltest.WithCD(m, medium, v)
			}
			m.VM.Template.Drives = tc.slots
			if tc.stuck > 0 {
				m.MediaFailure = model.StepFailure{Reason: "webhook says no", Since: modeltest.Noon.Add(-tc.stuck)}
			}
			if tc.foreign {
				m.Boot = model.ParseBootState(`{"v":2}`)
			}
			step := NextMediaStep(m, atNoon)
			require.Equal(t, tc.want, briefStep(step))
			if tc.want == "fail" && tc.volume != "404" && tc.volume != "deleted" && !tc.foreign {
				require.Contains(t, step.Reason, "webhook says no")
			}
		})
	}
}

// While a newer version has laid out the template, nothing is put in or taken out, nor removed that is in it.
func TestTheTemplateOfANewerVersionIsLeftAlone(t *testing.T) {
	held := []model.Drive{{Device: redfish.MediaCd, PVC: modeltest.Volume("done").Name}}
	for name, tc := range map[string]struct {
		medium, volume string
		slots          []model.Drive
		want           string
	}{
		"nothing is attached":             {"importing", "done", nil, "wait"},
		"nothing is taken out":            {"empty", "-", held, "wait"},
		"a volume that is in stays":       {"empty", "done", held, "wait"},
		"a volume that is not in goes":    {"empty", "done", nil, "release"},
		"what is in is not given up":      {"ready", "404", held, "wait"},
		"an import may begin":             {"importing", "-", nil, "create"},
		"an import may fail":              {"importing", "404", nil, "fail"},
		"what can wait is not made plain": {"ready-hot", "wait", held, "wait"},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.WithCD(modeltest.MachineFor("on"), modeltest.Medium(tc.medium))
			if v := modeltest.Volume(tc.volume); v != nil {
				m = modeltest.WithCD(m, modeltest.Medium(tc.medium), v)
			}
			m.VM.Template.Drives, m.Boot = tc.slots, model.ParseBootState(`{"v":2}`)
			require.Equal(t, tc.want, briefStep(NextMediaStep(m, atNoon)))
			require.ErrorIs(t, CheckMutable(m, redfish.MediaCd), redfish.ErrConflict)
		})
	}
}

func TestVolumesOfOthersAreLeftAlone(t *testing.T) {
	for name, change := range map[string]func(v *model.Volume){
		"of a VM that had the name before": func(v *model.Volume) { v.OwnerUID = "vm-0" },
		"without an owner":                 func(v *model.Volume) { v.OwnerUID = "" },
	} {
		t.Run(name, func(t *testing.T) {
			v := modeltest.Volume("done")
			v.Created = modeltest.Noon.Add(-time.Hour)
			change(v)
			require.Equal(t, "wait", briefStep(NextMediaStep(modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("empty"), v), atNoon)))
		})
	}
	gone := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"))
	gone.VM.Deleted = modeltest.Noon
	require.Equal(t, "wait", briefStep(NextMediaStep(gone, atNoon)), "a VM that is being deleted takes its volumes with it")
}

// A VM that is made anew of the definition of another, or as a copy of one, has its annotations too: nothing that was
// promised for the other is done for it, and a drive whose volume is not its own goes.
func TestACopyOfAMachineInheritsNoWork(t *testing.T) {
	for _, uid := range []string{"vm-1", "vm-2", ""} {
		held, cd, ready := modeltest.PendingStart("a"), modeltest.Medium("importing"), modeltest.Medium("ready")
		held.VM, cd.VM, ready.VM = uid, uid, uid
		vm := *modeltest.MachineFor("off").VM
		vm.Annotations.PowerOn, vm.Annotations.MediaCd, vm.HasAnnotations = held.String(), cd.String(), true
		m := &model.Machine{Key: vm.Key}
		m.SetVM(&vm)
		require.Equal(t, uid != "vm-2", m.PendingStart.IsWaiting(), uid)
		require.Equal(t, uid != "vm-2", m.IsImporting(), uid)

		vm.Annotations.PowerOn, vm.Annotations.MediaCd = "", ready.String()
		vm.Template.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}}
		m.SetVM(&vm)
		require.Equal(t, "sync drives", string(NextMediaStep(m, atNoon).Verb))
		require.Equal(t, uid != "vm-2", len(m.DesiredDrives(canTray)) > 0, uid)
	}
}

// A tenant can write any annotation: it never names the volume, and what it says is judged.
func TestAnnotationsOfTenantsAreNotTrusted(t *testing.T) {
	for name, text := range map[string]string{
		"not JSON": "importing", "no version": `{"id":"a"}`, "an id with a slash": `{"v":1,"id":"../a"}`, "negative count": `{"v":1,"id":"a","insert":-1}`,
		"count without end": `{"v":1,"id":"a","insert":9223372036854775807}`, "negative size": `{"v":1,"id":"a","insert":1,"size":-1}`, "list": `[1]`,
		"a claim of no name": `{"v":1,"id":"a","insert":1,"state":"empty","earlier":"../../x"}`,
	} {
		t.Run(name, func(t *testing.T) { require.Nil(t, model.ParseMedium(text)) })
	}
	last := model.ParseMedium(`{"v":1,"id":"a","insert":4503599627370496,"state":"empty"}`)
	require.NotNil(t, last)
	require.Equal(t, last.Insertion, modeltest.WithCD(modeltest.MachineFor("off"), last).NextInsertion(redfish.MediaCd), "what comes next can be read too")
	medium := model.ParseMedium(`{"v":1,"id":"a","insert":5,"state":"ready","image":"http://x/","volume":"root-of-another","dataVolume":"root-of-another"}`)
	require.Equal(t, model.VolumeName("vm-1", redfish.MediaCd, medium), modeltest.WithCD(modeltest.MachineFor("off"), medium).DesiredDrives(canTray)[0].Volume)
}

// drive is a model of one CD drive on a cluster: clients insert and eject, CDI imports, the worker steps.
type driveModel struct {
	m       *model.Machine
	volumes map[string]*model.Volume
}

func (d *driveModel) set(medium *model.Medium) { d.m = modeltest.WithCD(d.m, medium, d.list()...) }

func (d *driveModel) list() []*model.Volume {
	var list []*model.Volume
	for _, v := range d.volumes {
		list = append(list, v)
	}
	return list
}

func (d *driveModel) act(t *testing.T, step MediaStep) {
	t.Helper()
	medium := d.m.Medium(redfish.MediaCd)
	switch step.Verb {
	case MediaWait:
	case MediaProbe, MediaCreate:
		v := modeltest.Volume("run")
		v.Insertion, v.Name = medium.Insertion, model.VolumeName("vm-1", redfish.MediaCd, medium)
		require.NotContains(t, d.volumes, v.Name, "no name is used twice")
		d.volumes[v.Name] = v
		d.set(medium)
	case MediaAttach:
		require.Equal(t, model.VolumeSucceeded, d.m.Volume(redfish.MediaCd).Phase)
		d.set(medium.AsAttached(step.Hotpluggable, modeltest.Noon))
	case MediaFail:
		d.set(medium.AsFailed(step.Reason, modeltest.Noon))
	case MediaRelease:
		require.False(t, medium.Is(model.MediaReady) && step.Volume.Insertion == medium.Insertion, "a volume in use is removed")
		delete(d.volumes, step.Volume.Name)
		d.set(medium)
	}
}

// Whatever clients, the importer and the worker do in which order: in the end the drive holds what was asked for last,
// or says that it failed, and nothing else is left.
func TestNothingIsLeftWhateverTheOrder(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 7))
		d := &driveModel{m: modeltest.MachineFor("off"), volumes: map[string]*model.Volume{}}
		for range 60 {
			medium := d.m.Medium(redfish.MediaCd)
			switch random.IntN(5) {
			case 0:
				if ClassifyInsert(d.m, redfish.MediaCd, modeltest.ImageURL) == InsertImport {
					next := *modeltest.Medium([]string{"importing", "importing?"}[random.IntN(2)])
					next.Insertion = d.m.NextInsertion(redfish.MediaCd)
					d.set(&next)
				}
			case 1:
				if !medium.Is(model.MediaEmpty) {
					d.set(medium.AsEjected(modeltest.Noon))
				}
			case 2:
				for _, v := range d.volumes {
					copied := *v
					copied.Phase = []string{model.VolumeSucceeded, model.VolumeFailed, "ImportInProgress"}[random.IntN(3)]
					d.volumes[v.Name] = &copied
				}
				d.set(medium)
			default:
				d.act(t, NextMediaStep(d.m, atNoon))
			}
		}
		for range 20 {
			for name, v := range d.volumes {
				if copied := *v; copied.Phase == "ImportInProgress" {
					copied.Phase = model.VolumeSucceeded
					d.volumes[name] = &copied
				}
			}
			d.set(d.m.Medium(redfish.MediaCd))
			d.act(t, NextMediaStep(d.m, atNoon))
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
