package kubevirt

import (
	_ "embed"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The table of the steps of virtual media, for people to read; its head explains the notation.
//
//go:embed testdata/media.txt
var mediaTable string

var (
	canTray = abilities{emptyTray: true}
	allowed = func(string) string { return "" }
	atNoon  = mediaMoment{now: noon, timeout: 30 * time.Minute, refuses: allowed, can: canTray, nodeOf: func(string) string { return "" }}
)

// imageURL is what the media of the tests hold.
const imageURL = "http://img.example.test/a.iso?token=s3cret"

// mediumIn is a medium in a named state of the table, inserted for the fifth time a minute ago.
func mediumIn(state string) *medium {
	i := &medium{Version: mediumVersion, ID: "task", Insert: 5, Image: imageURL, Size: 700 << 20, Since: noon.Add(-time.Minute), State: mediaState(state)}
	switch state {
	case "none":
		return nil
	case "importing?":
		i.State, i.Size = mediaImporting, 0
	case "secret":
		i.State, i.UserName = mediaImporting, "me"
	case "ready-hot":
		i.State, i.Hot = mediaReady, true
	case "newer":
		i.State, i.Version = mediaImporting, sharedMediumVersion+1
	case "empty":
		i = i.ejected(noon)
	case "failed":
		i = i.failed("no such image", noon)
	}
	return i
}

// volumeIn is the CD's DataVolume in a named state of the table; nil without.
func volumeIn(state string) *volumeRecord {
	n := map[string]int64{"old": 4, "next": 6}[state]
	if n == 0 {
		n = 5
	}
	v := &volumeRecord{
		identity: identity{key: key{"cp1", volumeName("vm-1", redfish.MediaCd, &medium{ID: "task", Insert: n})}, uid: "dv-1", version: 20, created: noon.Add(-time.Minute)},
		owner:    key{"cp1", "node-0"}, ownerUID: "vm-1", device: redfish.MediaCd, insert: n, phase: "ImportInProgress", progress: "12.5%",
	}
	broken := func(restarts int, message string) {
		v.restarts, v.running = restarts, &condition{kind: "Running", status: "False", reason: "Error", message: message, since: noon.Add(-30 * time.Second)}
	}
	switch state {
	case "-":
		return nil
	case "pending":
		v.phase = volumePending
	case "wait":
		v.phase = volumeWaitsForConsumer
	case "error":
		broken(7, "Unable to connect to http data source: connection refused")
	case "404":
		broken(2, "Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found")
	case "failed":
		v.phase = volumeFailed
	case "deleted":
		v.deleted = noon
	case "done", "old":
		v.phase = volumeSucceeded
	case "claim", "filling", "filled", "evicted", "going", "hopeless", "held":
		return ownVolumeIn(state, v)
	}
	return v
}

// ownVolumeIn makes of a volume the claim of our own importer.
func ownVolumeIn(state string, v *volumeRecord) *volumeRecord {
	v.phase, v.progress, v.ours = "", "", true
	pod := &podRecord{identity: identity{key: v.key, uid: "pod-1"}, claim: v.uid, phase: phaseRunning}
	switch state {
	case "claim":
		pod = nil
	case "filled":
		pod.phase = podSucceeded
	case "evicted":
		pod.phase, pod.trouble = podFailed, "Evicted: low on resource"
	case "going":
		pod.deleted = noon
	case "hopeless":
		pod.trouble, pod.hopeless = "The source has no such image: it answers 404.", true
	case "held":
		v.deleted = noon
	}
	return ownImport{v, pod}.volume()
}

// withDrive is a machine with something in its CD drive.
func withDrive(m *machine, i *medium, volumes ...*volumeRecord) *machine {
	if i != nil {
		m.vm.annotations.MediaCd, m.vm.annotated = i.String(), true
	}
	m.media = mediaOf(m.vm).with(volumes)
	return m
}

// machineFor is a machine of a column of the table.
func machineFor(column string) *machine {
	name, _, _ := strings.Cut(column, "-can")
	m := machineIn(always, "running")
	switch name {
	case "off":
		m = machineIn(halted, "ended")
	case "on+tray":
		m.vmi.hardware.slots = []slot{{device: redfish.MediaCd}}
	}
	return m
}

func briefStep(a mediaAction) string {
	text := strings.ReplaceAll(string(a.do), " ", "-")
	if a.hot {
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
				at := atNoon
				at.can.emptyTray = !strings.HasSuffix(column, "-can")
				m := withDrive(machineFor(column), mediumIn(fields[0]))
				if v := volumeIn(fields[1]); v != nil {
					m = withDrive(m, mediumIn(fields[0]), v)
				}
				got[n] = briefStep(mediaStep(m, at))
			}
			require.Equal(t, fields[2:], got)
		})
	}
	require.Equal(t, 47, rows)
}

func TestStepsThatTimeOrTheConfigurationDecide(t *testing.T) {
	noStorage := func(reason string, since time.Duration) *volumeRecord {
		v := volumeIn("pending")
		v.bound = &condition{kind: "Bound", status: "False", reason: reason, message: "told by CDI", since: noon.Add(-since)}
		return v
	}
	namedFor := func(id string, v *volumeRecord) *volumeRecord {
		v.name = volumeName("vm-1", redfish.MediaCd, &medium{ID: id, Insert: v.insert})
		return v
	}
	aged := func(v *volumeRecord, age time.Duration) *volumeRecord { v.created = noon.Add(-age); return v }
	later := func(change func(at *mediaMoment)) mediaMoment {
		at := atNoon
		change(&at)
		return at
	}
	tests := map[string]struct {
		medium string
		volume *volumeRecord
		at     mediaMoment
		want   string
		why    string        // part of the reason
		again  time.Duration // from noon
	}{
		"an import may take its time":          {"importing", volumeIn("run"), atNoon, "wait", "", 29 * time.Minute},
		"an import takes too long":             {"importing", aged(volumeIn("run"), 30*time.Minute), atNoon, "give-up", "within 30m", 0},
		"the source never recovers":            {"importing", aged(volumeIn("error"), 30*time.Minute), atNoon, "give-up", "connection refused", 0},
		"it says for how long it was tried":    {"importing", aged(volumeIn("error"), 30*time.Minute), atNoon, "give-up", "given up after 30m0s", 0},
		"no storage class, may yet come":       {"importing", noStorage(claimInvalid, 29*time.Second), atNoon, "wait", "", time.Second},
		"no storage class":                     {"importing", noStorage(claimInvalid, 30*time.Second), atNoon, "give-up", "No storage class gives a volume", 0},
		"quota, may yet be raised":             {"importing", noStorage(quotaExceeded, 10*time.Minute), atNoon, "wait", "", 29 * time.Minute},
		"quota, for ever":                      {"importing", aged(noStorage(quotaExceeded, 10*time.Minute), time.Hour), atNoon, "give-up", "told by CDI", 0},
		"the source is no longer allowed":      {"importing", volumeIn("run"), later(func(at *mediaMoment) { at.refuses = func(string) string { return "not from there" } }), "give-up", "not from there", 0},
		"not allowed, but it is in":            {"ready", volumeIn("done"), later(func(at *mediaMoment) { at.refuses = func(string) string { return "not from there" } }), "wait", "", 0},
		"as many imports as may":               {"importing", nil, later(func(at *mediaMoment) { at.full = true }), "wait", "", fullAgain},
		"as many imports as may, for too long": {"importing", nil, later(func(at *mediaMoment) { at.full, at.now = true, noon.Add(time.Hour) }), "give-up", "could not begin", 0},
		"volume that nobody knows, young":      {"none", volumeIn("run"), atNoon, "wait", "", time.Minute},
		"volume that nobody knows, old":        {"none", aged(volumeIn("run"), orphanAge), atNoon, "remove", "", 0},
		"volume of another client's insertion": {"importing", namedFor("another", volumeIn("run")), atNoon, "remove", "", 0},
		"volume of a later insertion, young":   {"empty", volumeIn("next"), atNoon, "wait", "", time.Minute},
		"volume of a later insertion, old":     {"empty", aged(volumeIn("next"), orphanAge), atNoon, "remove", "", 0},
		"credentials, not seen yet":            {"secret", nil, atNoon, "wait", "", time.Minute},
		"credentials are lost":                 {"secret", nil, later(func(at *mediaMoment) { at.now = noon.Add(orphanAge) }), "give-up", "credentials", 0},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var volumes []*volumeRecord
			if tc.volume != nil {
				volumes = append(volumes, tc.volume)
			}
			a := mediaStep(withDrive(machineFor("off"), mediumIn(tc.medium), volumes...), tc.at)
			require.Equal(t, tc.want, briefStep(a))
			require.Contains(t, a.why, tc.why)
			if tc.again != 0 {
				require.Equal(t, tc.again, a.again.Sub(noon))
			}
		})
	}
}

// Who watches a task sees at once that it does not get on, and who waits for a power-on why.
func TestATaskThatDoesNotGetOnSaysSo(t *testing.T) {
	again := func(times int) *volumeRecord { v := volumeIn("run"); v.restarts = times; return v }
	for name, tc := range map[string]struct {
		volume *volumeRecord
		tells  string // empty when all is well
	}{
		"it runs":                {volumeIn("run"), ""},
		"after one failure":      {again(1), ""},
		"after several failures": {again(4), "failed 4 times"},
		"between two tries":      {volumeIn("error"), "connection refused"},
		"without hope":           {volumeIn("404"), "404 Not Found"},
	} {
		t.Run(name, func(t *testing.T) {
			m := withDrive(machineIn(halted, "ended"), mediumIn("importing"), tc.volume)
			m.hold = waiting("c0ffee")
			tasks := tasksOf(m, noon)
			require.Len(t, tasks, 2)
			for _, task := range tasks {
				require.Equal(t, redfish.TaskRunning, task.State)
				require.Equal(t, tc.tells != "", task.Hindered, task.Name)
				require.Contains(t, task.Message, tc.tells)
			}
		})
	}
}

func TestWhatBecomesOfAnInsertion(t *testing.T) {
	for state, want := range map[string][2]insertVerdict{ // of the same URL, of another
		"none":       {insertImport, insertImport},
		"empty":      {insertImport, insertImport},
		"failed":     {insertImport, insertImport},
		"importing":  {insertRunning, insertConflict},
		"importing?": {insertRunning, insertConflict},
		"ready":      {insertUnchanged, insertConflict},
		"ready-hot":  {insertUnchanged, insertConflict},
	} {
		m := withDrive(machineFor("off"), mediumIn(state), volumeIn("done"))
		require.Equal(t, want, [2]insertVerdict{insertInto(m, redfish.MediaCd, imageURL), insertInto(m, redfish.MediaCd, "http://other.example.test/a.iso")}, state)
	}
	gone := withDrive(machineFor("off"), mediumIn("ready"))
	require.Equal(t, insertImport, insertInto(gone, redfish.MediaCd, imageURL), "its volume is gone")
	require.Equal(t, int64(7), withDrive(machineFor("off"), mediumIn("empty"), volumeIn("next")).nextInsert(redfish.MediaCd), "no number is used twice")
}

func TestWhatAFailedDeviceSaysOfCertificates(t *testing.T) {
	for name, tc := range map[string]struct {
		told *bool
		want bool
	}{
		"as the failed image had it": {nil, false},
		"as it was told since":       {new(true), true},
	} {
		i := mediumIn("failed")
		i.Unverified, i.Verify = true, tc.told
		require.Equal(t, tc.want, mediaView(withDrive(machineFor("off"), i), redfish.MediaCd, false, noon).Verify, name)
	}
}

func TestAnEjectedMediumThatStaysInTheGuestIsToldWithTheTimeOfTheEject(t *testing.T) {
	i := mediumIn("ready")
	i.Ended = noon.Add(-time.Hour)
	m := withDrive(machineFor("on"), i.ejected(noon), volumeIn("done"))
	m.vmi.hardware.slots = []slot{{device: redfish.MediaCd, claim: volumeIn("done").name}}
	require.Equal(t, []redfish.Condition{because(redfish.HealthWarning, "The running guest has the ejected medium until its next start.", noon)},
		mediaView(m, redfish.MediaCd, false, noon).Status.Conditions)
	require.Nil(t, mediaTask(m, redfish.MediaCd, noon.Add(time.Second)), "its task ended with the import")
}

func TestDrivesThatMustNotBeThereAreTakenOut(t *testing.T) {
	cd := volumeName("vm-1", redfish.MediaCd, mediumIn("ready"))
	tests := map[string]struct {
		medium string
		slot   slot
		can    abilities
		want   string
	}{
		"its medium":                         {"ready-hot", slot{device: redfish.MediaCd, claim: cd, hotpluggable: true}, canTray, "wait"},
		"an empty tray":                      {"empty", slot{device: redfish.MediaCd}, canTray, "remove"},
		"an empty tray that is forgotten":    {"none", slot{device: redfish.MediaCd}, canTray, "tidy"},
		"a tray that is not admitted":        {"empty", slot{device: redfish.MediaCd}, abilities{}, "tidy"},
		"hotplug that is not admitted":       {"ready-hot", slot{device: redfish.MediaCd, claim: cd, hotpluggable: true}, abilities{}, "tidy"},
		"a plain volume is":                  {"ready", slot{device: redfish.MediaCd, claim: cd}, abilities{}, "wait"},
		"the medium is forgotten":            {"none", slot{device: redfish.MediaCd, claim: cd}, canTray, "tidy"},
		"ejected by hand in the annotation":  {"empty", slot{device: redfish.MediaCd, claim: cd}, canTray, "tidy"},
		"a volume of another insertion":      {"ready", slot{device: redfish.MediaCd, claim: "other"}, canTray, "tidy"},
		"a newer version looks after it":     {"newer", slot{device: redfish.MediaCd, claim: "other"}, canTray, "wait"},
		"the other device's medium is there": {"ready", slot{device: redfish.MediaUSB, claim: cd}, canTray, "tidy"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			at := atNoon
			at.can = tc.can
			m := withDrive(machineFor("off"), mediumIn(tc.medium), volumeIn("done"))
			m.vm.template.slots = []slot{tc.slot}
			require.Equal(t, tc.want, briefStep(mediaStep(m, at)))
		})
	}
}

// Steps that keep failing end an import as its source does, and do not hold up each other.
func TestStepsThatKeepFailing(t *testing.T) {
	tidy := []slot{{device: redfish.MediaUSB, claim: "old"}}
	for name, tc := range map[string]struct {
		medium, volume string
		age            time.Duration // of the import
		stuck          time.Duration // 0: not
		foreign        bool
		slots          []slot
		want           string
	}{
		"attach is tried again":                     {"importing", "done", time.Minute, 10 * time.Second, false, nil, "attach-hot"},
		"attach is given up":                        {"importing", "done", time.Hour, time.Minute, false, nil, "give-up"},
		"attach late, but it has just begun to":     {"importing", "done", time.Hour, 10 * time.Second, false, nil, "attach-hot"},
		"attach late, but it has not failed":        {"importing", "done", time.Hour, 0, false, nil, "attach-hot"},
		"a volume waits for its consumer":           {"importing", "wait", time.Hour, time.Minute, false, nil, "give-up"},
		"a newer version is in the way":             {"importing", "done", time.Minute, 0, true, nil, "wait"},
		"a newer version is in the way for long":    {"importing", "done", time.Hour, 0, true, nil, "give-up"},
		"the volume is being deleted":               {"importing", "deleted", time.Minute, 0, false, nil, "wait"},
		"the volume is being deleted for long":      {"importing", "deleted", time.Hour, 0, false, nil, "give-up"},
		"creating fails":                            {"importing", "-", time.Minute, 10 * time.Second, false, nil, "create"},
		"creating fails for long":                   {"importing", "-", time.Hour, time.Minute, false, nil, "give-up"},
		"tidying up comes first":                    {"importing", "done", time.Minute, 0, false, tidy, "tidy"},
		"tidying up fails: the import goes on":      {"importing", "done", time.Minute, 10 * time.Second, false, tidy, "attach-hot"},
		"tidying up fails: the import may fail":     {"importing", "404", time.Minute, 10 * time.Second, false, tidy, "give-up"},
		"tidying up fails: volumes are removed":     {"empty", "done", time.Minute, 10 * time.Second, false, tidy, "remove"},
		"tidying up fails: it is tried again, last": {"importing", "run", time.Minute, 10 * time.Second, false, tidy, "tidy"},
	} {
		t.Run(name, func(t *testing.T) {
			i := mediumIn(tc.medium)
			i.Since = noon.Add(-tc.age)
			m := withDrive(machineFor("off"), i)
			if v := volumeIn(tc.volume); v != nil {
				v.created = noon.Add(-tc.age)
				m = withDrive(m, i, v)
			}
			m.vm.template.slots = tc.slots
			if tc.stuck > 0 {
				m.stuck = stuck{"webhook says no", noon.Add(-tc.stuck)}
			}
			if tc.foreign {
				m.boot = parseBootIntent(`{"v":2}`)
			}
			a := mediaStep(m, atNoon)
			require.Equal(t, tc.want, briefStep(a))
			if tc.want == "give-up" && tc.volume != "404" && tc.volume != "deleted" && !tc.foreign {
				require.Contains(t, a.why, "webhook says no")
			}
		})
	}
}

// While a newer version has laid out the template, nothing is put in or taken out, nor removed that is in it.
func TestTheTemplateOfANewerVersionIsLeftAlone(t *testing.T) {
	held := []slot{{device: redfish.MediaCd, claim: volumeIn("done").name}}
	for name, tc := range map[string]struct {
		medium, volume string
		slots          []slot
		want           string
	}{
		"nothing is attached":             {"importing", "done", nil, "wait"},
		"nothing is taken out":            {"empty", "-", held, "wait"},
		"a volume that is in stays":       {"empty", "done", held, "wait"},
		"a volume that is not in goes":    {"empty", "done", nil, "remove"},
		"what is in is not given up":      {"ready", "404", held, "wait"},
		"an import may begin":             {"importing", "-", nil, "create"},
		"an import may fail":              {"importing", "404", nil, "give-up"},
		"what can wait is not made plain": {"ready-hot", "wait", held, "wait"},
	} {
		t.Run(name, func(t *testing.T) {
			m := withDrive(machineFor("on"), mediumIn(tc.medium))
			if v := volumeIn(tc.volume); v != nil {
				m = withDrive(m, mediumIn(tc.medium), v)
			}
			m.vm.template.slots, m.boot = tc.slots, parseBootIntent(`{"v":2}`)
			require.Equal(t, tc.want, briefStep(mediaStep(m, atNoon)))
			require.ErrorIs(t, mayChange(m, redfish.MediaCd), redfish.ErrConflict)
		})
	}
}

func TestVolumesOfOthersAreLeftAlone(t *testing.T) {
	for name, change := range map[string]func(v *volumeRecord){
		"of a VM that had the name before": func(v *volumeRecord) { v.ownerUID = "vm-0" },
		"without an owner":                 func(v *volumeRecord) { v.ownerUID = "" },
	} {
		t.Run(name, func(t *testing.T) {
			v := volumeIn("done")
			v.created = noon.Add(-time.Hour)
			change(v)
			require.Equal(t, "wait", briefStep(mediaStep(withDrive(machineFor("off"), mediumIn("empty"), v), atNoon)))
		})
	}
	gone := withDrive(machineFor("off"), mediumIn("importing"))
	gone.vm.deleted = noon
	require.Equal(t, "wait", briefStep(mediaStep(gone, atNoon)), "a VM that is being deleted takes its volumes with it")
}

// A VM that is made anew of the definition of another, or as a copy of one, has its annotations too: nothing that was
// promised for the other is done for it, and a drive whose volume is not its own goes.
func TestACopyOfAMachineInheritsNoWork(t *testing.T) {
	for _, uid := range []string{"vm-1", "vm-2", ""} {
		held, cd, ready := waiting("a"), mediumIn("importing"), mediumIn("ready")
		held.VM, cd.VM, ready.VM = uid, uid, uid
		vm := *machineFor("off").vm
		vm.annotations.PowerOn, vm.annotations.MediaCd, vm.annotated = held.String(), cd.String(), true
		m := &machine{key: vm.key}
		m.take(&vm)
		require.Equal(t, uid != "vm-2", m.hold.waiting(), uid)
		require.Equal(t, uid != "vm-2", m.importing(), uid)

		vm.annotations.PowerOn, vm.annotations.MediaCd = "", ready.String()
		vm.template.slots = []slot{{device: redfish.MediaCd, claim: "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"}}
		m.take(&vm)
		require.Equal(t, "tidy", string(mediaStep(m, atNoon).do))
		require.Equal(t, uid != "vm-2", len(m.wantedDrives(canTray)) > 0, uid)
	}
}

// A tenant can write any annotation: it never names the volume, and what it says is judged.
func TestAnnotationsOfTenantsAreNotTrusted(t *testing.T) {
	for name, text := range map[string]string{
		"not JSON": "importing", "no version": `{"id":"a"}`, "an id with a slash": `{"v":1,"id":"../a"}`, "negative count": `{"v":1,"id":"a","insert":-1}`,
		"count without end": `{"v":1,"id":"a","insert":9223372036854775807}`, "negative size": `{"v":1,"id":"a","insert":1,"size":-1}`, "list": `[1]`,
		"a claim of no name": `{"v":1,"id":"a","insert":1,"state":"empty","earlier":"../../x"}`,
	} {
		t.Run(name, func(t *testing.T) { require.Nil(t, parseMedium(text)) })
	}
	last := parseMedium(`{"v":1,"id":"a","insert":4503599627370496,"state":"empty"}`)
	require.NotNil(t, last)
	require.Equal(t, last.Insert, withDrive(machineFor("off"), last).nextInsert(redfish.MediaCd), "what comes next can be read too")
	i := parseMedium(`{"v":1,"id":"a","insert":5,"state":"ready","image":"http://x/","volume":"root-of-another","dataVolume":"root-of-another"}`)
	require.Equal(t, volumeName("vm-1", redfish.MediaCd, i), withDrive(machineFor("off"), i).wantedDrives(canTray)[0].volume)
}

func TestNamesOfVolumesAreBoundedAndUnique(t *testing.T) {
	seen := map[string]bool{}
	for _, uid := range []string{"vm-1", "vm-2", strings.Repeat("x", 300)} {
		for _, device := range mediaDevices {
			for n := range int64(100) {
				for _, id := range []string{"c0ffee", "decaf"} {
					name := volumeName(uid, device, &medium{ID: id, Insert: n})
					require.Regexp(t, `^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$`, name)
					require.False(t, seen[name])
					seen[name] = true
				}
			}
		}
	}
}

// drive is a model of one CD drive on a cluster: clients insert and eject, CDI imports, the worker steps.
type driveModel struct {
	m       *machine
	volumes map[string]*volumeRecord
}

func (d *driveModel) set(i *medium) { d.m = withDrive(d.m, i, d.list()...) }

func (d *driveModel) list() []*volumeRecord {
	var list []*volumeRecord
	for _, v := range d.volumes {
		list = append(list, v)
	}
	return list
}

func (d *driveModel) act(t *testing.T, a mediaAction) {
	t.Helper()
	i := d.m.medium(redfish.MediaCd)
	switch a.do {
	case mediaWait:
	case mediaMeasure, mediaCreate:
		v := volumeIn("run")
		v.insert, v.name = i.Insert, volumeName("vm-1", redfish.MediaCd, i)
		require.NotContains(t, d.volumes, v.name, "no name is used twice")
		d.volumes[v.name] = v
		d.set(i)
	case mediaAttach:
		require.Equal(t, volumeSucceeded, d.m.volume(redfish.MediaCd).phase)
		d.set(i.attached(a.hot, noon))
	case mediaGiveUp:
		d.set(i.failed(a.why, noon))
	case mediaRemove:
		require.False(t, i.is(mediaReady) && a.volume.insert == i.Insert, "a volume in use is removed")
		delete(d.volumes, a.volume.name)
		d.set(i)
	}
}

// Whatever clients, the importer and the worker do in which order: in the end the drive holds what was asked for last,
// or says that it failed, and nothing else is left.
func TestNothingIsLeftWhateverTheOrder(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 7))
		d := &driveModel{m: machineFor("off"), volumes: map[string]*volumeRecord{}}
		for range 60 {
			i := d.m.medium(redfish.MediaCd)
			switch random.IntN(5) {
			case 0:
				if insertInto(d.m, redfish.MediaCd, imageURL) == insertImport {
					next := *mediumIn([]string{"importing", "importing?"}[random.IntN(2)])
					next.Insert = d.m.nextInsert(redfish.MediaCd)
					d.set(&next)
				}
			case 1:
				if !i.is(mediaEmpty) {
					d.set(i.ejected(noon))
				}
			case 2:
				for _, v := range d.volumes {
					copied := *v
					copied.phase = []string{volumeSucceeded, volumeFailed, "ImportInProgress"}[random.IntN(3)]
					d.volumes[v.name] = &copied
				}
				d.set(i)
			default:
				d.act(t, mediaStep(d.m, atNoon))
			}
		}
		for range 20 {
			for name, v := range d.volumes {
				if copied := *v; copied.phase == "ImportInProgress" {
					copied.phase = volumeSucceeded
					d.volumes[name] = &copied
				}
			}
			d.set(d.m.medium(redfish.MediaCd))
			d.act(t, mediaStep(d.m, atNoon))
		}
		i := d.m.medium(redfish.MediaCd)
		want := 0
		if i.is(mediaReady) {
			want = 1
		}
		require.False(t, i.is(mediaImporting))
		require.Len(t, d.volumes, want, "seed %d: %+v", seed, i)
	}
}
