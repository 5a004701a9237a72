package modeltest

import (
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ImageURL is the image of every test medium. Its query must never appear in a message.
const ImageURL = "http://img.example.test/a.iso?token=s3cret"

// Medium returns a medium in a state named in plan/testdata/media.txt. It is the fifth insertion, made a minute ago.
func Medium(state string) *model.Medium {
	medium := &model.Medium{
		Version: model.MediumVersion, ID: "task", Insertion: 5, Image: ImageURL, Size: 700 << 20, Since: Noon.Add(-time.Minute),
		State: model.MediaState(state),
	}
	switch state {
	case "none":
		return nil
	case "unprobed":
		medium.State, medium.Size = model.MediaImporting, 0
	case "secret":
		medium.State, medium.UserName = model.MediaImporting, "me"
	case "ready-hot":
		medium.State, medium.Hotpluggable = model.MediaReady, true
	case "newer":
		medium.State, medium.Version = model.MediaImporting, model.SharedMediumVersion+1
	case "empty":
		medium = medium.AsEjected(Noon)
	case "failed":
		medium = medium.AsFailed(remedy.Without("no such image"), Noon)
	}
	return medium
}

// Volume returns the CD's volume in a state named in plan/testdata/media.txt, or nil for "-".
func Volume(state string) *model.Volume {
	n := map[string]int64{"old": 4, "next": 6}[state]
	if n == 0 {
		n = 5
	}
	v := &model.Volume{
		Meta: model.Meta{
			Key: model.Key{Namespace: "cp1", Name: model.VolumeName("vm-1", redfish.MediaCd, &model.Medium{ID: "task", Insertion: n})},
			UID: "dv-1", ResourceVersion: 20, Created: Noon.Add(-time.Minute),
		},
		Owner: model.Key{Namespace: "cp1", Name: "node-0"}, OwnerUID: "vm-1", Device: redfish.MediaCd, Insertion: n, Phase: "ImportInProgress", Progress: "12.5%",
	}
	setError := func(restarts int, message string) {
		v.Restarts, v.Running = restarts, &model.Condition{
			Kind: "Running", Status: "False", Reason: "Error", Message: message, Since: Noon.Add(-30 * time.Second),
		}
	}
	switch state {
	case "-":
		return nil
	case "pending":
		v.Phase = model.VolumePending
	case "wait":
		v.Phase = model.VolumeWaitsForConsumer
	case "error":
		setError(7, "Unable to connect to http data source: connection refused")
	case "404":
		setError(2, "Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found")
	case "failed":
		v.Phase = model.VolumeFailed
	case "deleted":
		v.Deleted = Noon
	case "done", "old":
		v.Phase = model.VolumeSucceeded
	case "pvc-only", "pod-running", "pod-done", "pod-evicted", "pod-deleted", "pod-fatal", "pvc-deleted":
		return builtInVolume(state, v)
	}
	return v
}

// builtInVolume turns v into a PVC of the built-in importer.
func builtInVolume(state string, v *model.Volume) *model.Volume {
	v.Phase, v.Progress, v.BuiltIn = "", "", true
	pod := &model.Pod{Meta: model.Meta{Key: v.Key, UID: "pod-1"}, PVCUID: v.UID, Phase: model.PhaseRunning}
	switch state {
	case "pvc-only":
		pod = nil
	case "pod-done":
		pod.Phase = model.PodSucceeded
	case "pod-evicted":
		pod.Phase, pod.Problem = model.PodFailed, "Evicted: low on resource"
	case "pod-deleted":
		pod.Deleted = Noon
	case "pod-fatal":
		pod.Problem, pod.Permanent = "The source has no such image: expected HTTP status 200, got 404.", true
	case "pvc-deleted":
		v.Deleted = Noon
	}
	return model.BuiltInImport{PVC: v, Pod: pod}.Volume()
}

// WithCD sets the CD's medium, unless that is nil, and the media volumes of m. It returns m.
func WithCD(m *model.Machine, medium *model.Medium, volumes ...*model.Volume) *model.Machine {
	if medium != nil {
		m.VM.Annotations.MediaCd, m.VM.HasAnnotations = medium.String(), true
	}
	m.Media = model.ParseMedia(m.VM).WithVolumes(volumes)
	return m
}

// MediaMachine returns the machine for a column of plan/testdata/media.txt.
func MediaMachine(column string) *model.Machine {
	name, _, _ := strings.Cut(column, "-nogate")
	m := Machine(model.Always, "running")
	switch name {
	case "off":
		m = Machine(model.Halted, "ended")
	case "on+tray":
		m.VMI.Hardware.Drives = []model.Drive{{Device: redfish.MediaCd}}
	}
	return m
}

// SharedMedium returns a medium that uses a shared volume.
func SharedMedium(state model.MediaState) *model.Medium {
	medium := Medium(string(state))
	medium.Version, medium.Fingerprint, medium.Shared = model.SharedMediumVersion, "f00", 1
	return medium
}

// SharedVolume returns the imported shared volume of a medium.
func SharedVolume(medium *model.Medium, users ...model.VolumeUser) *model.Volume {
	sharing := model.Sharing{Version: model.SharingVersion, Users: users}
	v := &model.Volume{
		Meta:        model.Meta{Key: model.Key{Namespace: "cp1", Name: medium.SharedName()}, UID: "dv-1", ResourceVersion: 20, Created: Noon.Add(-time.Minute)},
		Fingerprint: medium.Fingerprint, Phase: model.VolumeSucceeded,
	}
	v.Share = &model.Share{Sharing: sharing, Annotation: sharing.String()}
	for _, u := range users {
		name := "node-9"
		if u.VM == "vm-1" {
			name = "node-0"
		}
		v.Share.Owners = append(v.Share.Owners, model.VolumeOwner{Key: model.Key{Namespace: "cp1", Name: name}, UID: u.VM})
	}
	return v
}
