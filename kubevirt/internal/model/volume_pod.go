package model

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
)

// Pod is a pod of the built-in importer. It has the name of the PVC that it writes to.
type Pod struct {
	Meta
	PVCUID   string
	Phase    string
	restarts int
	// Problem says why the pod is not running or last failed. It is empty for a healthy pod.
	Problem string
	since   time.Time
	// unschedulable is true if problem comes from the scheduler.
	unschedulable bool
	// Permanent is true if a retry will not fix the problem.
	Permanent bool
}

// Phases of a pod.
const (
	PodSucceeded = "Succeeded"
	PodFailed    = "Failed"
)

func (p *Pod) DeepCopyObject() runtime.Object { return p }

// runningCondition returns the pod's state as CDI would report it in a DataVolume.
func (p *Pod) runningCondition() *Condition {
	c := &Condition{Kind: "Running", Status: "False", Message: p.Problem, Since: p.since}
	switch {
	case p.unschedulable:
		c.Reason = "Unschedulable"
	case p.Problem != "":
		c.Reason = "Error"
	case p.Phase == PhaseRunning:
		c.Status = "True"
	}
	return c
}

type WirePod struct {
	Metadata wireMeta `json:"metadata"`
	Status   struct {
		Phase      string          `json:"phase"`
		Reason     string          `json:"reason"`
		Message    string          `json:"message"`
		Conditions []wireCondition `json:"conditions"`
		Containers []wireContainer `json:"containerStatuses"`
	} `json:"status"`
}

type wireContainer struct {
	Restarts int                `json:"restartCount"`
	State    wireContainerState `json:"state"`
	Last     wireContainerState `json:"lastState"`
}

type wireContainerState struct {
	Waiting *struct {
		Reason  string `json:"reason"`
		Message string `json:"message"`
	} `json:"waiting"`
	Running    *struct{}        `json:"running"`
	Terminated *wireTermination `json:"terminated"`
}

type wireTermination struct {
	Code    int       `json:"exitCode"`
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
	At      time.Time `json:"finishedAt"`
}

func (e *wireTermination) text() string {
	if e.Message != "" {
		return e.Message
	}
	return fmt.Sprintf("the importer terminated: %s (%d)", e.Reason, e.Code)
}

func (w *WirePod) Convert() (*Pod, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	p := &Pod{Meta: id, PVCUID: w.Metadata.Labels[markers.Claim], Phase: intern(w.Status.Phase)}
	for _, c := range w.Status.Conditions {
		if c.Type == "PodScheduled" && c.Status == "False" {
			p.Problem, p.since, p.unschedulable = c.Message, c.LastTransitionTime, true
		}
	}
	for i := range w.Status.Containers {
		p.applyContainerStatus(&w.Status.Containers[i])
	}
	if p.Phase == PodFailed && p.Problem == "" {
		p.Problem = w.Status.Reason + ": " + w.Status.Message // such as Evicted
	}
	p.Problem = TruncateMessage(imagesource.Scrub(p.Problem))
	return p, nil
}

func (p *Pod) applyContainerStatus(c *wireContainer) {
	p.restarts = c.Restarts
	terminated := c.State.Terminated
	if terminated == nil {
		terminated = c.Last.Terminated
	}
	permanent := terminated != nil && terminated.Code == importer.ExitDefinite
	switch {
	case c.State.Running != nil && !permanent: // this retry may succeed
	case terminated != nil && terminated.Code != 0:
		p.Problem, p.since, p.Permanent = terminated.text(), terminated.At, permanent
	case c.State.Waiting != nil && c.State.Waiting.Message != "": // such as a missing image or Secret
		p.Problem = c.State.Waiting.Reason + ": " + c.State.Waiting.Message
	}
}

// BuiltInImport is a PVC and the pod of the built-in importer that writes to it. The VM owns both. Either may be nil.
type BuiltInImport struct {
	PVC *Volume
	Pod *Pod
}

// Volume returns the PVC with the status that a DataVolume would have.
func (o BuiltInImport) Volume() *Volume {
	r := *o.PVC
	r.Pod, r.Phase = o.Pod, VolumePending
	if o.Pod == nil || o.Pod.PVCUID != r.UID {
		return &r
	}
	r.Restarts = o.Pod.restarts
	r.Running = o.Pod.runningCondition()
	switch {
	case o.Pod.Permanent:
		r.Phase = VolumeFailed
	case o.Pod.Phase == PodSucceeded:
		r.Phase = VolumeSucceeded
	}
	return &r
}
