package kubevirt

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// podRecord is the pod of an importer of ours. It has the name of the claim that it fills.
type podRecord struct {
	identity
	claim    string // its UID
	phase    string
	restarts int
	// trouble is why it does not run, or failed the last time; empty when it gets on.
	trouble string
	since   time.Time
	// unschedulable says that trouble is the scheduler's message.
	unschedulable bool
	// hopeless says that trouble stays, however often it is tried.
	hopeless bool
}

// Phases of a pod.
const (
	podSucceeded = "Succeeded"
	podFailed    = "Failed"
)

func (r *podRecord) DeepCopyObject() runtime.Object { return r }

// runningCondition returns the pod's state as CDI would report it in a DataVolume.
func (r *podRecord) runningCondition() *condition {
	c := &condition{kind: "Running", status: "False", message: r.trouble, since: r.since}
	switch {
	case r.unschedulable:
		c.reason = "Unschedulable"
	case r.trouble != "":
		c.reason = "Error"
	case r.phase == phaseRunning:
		c.status = "True"
	}
	return c
}

type wirePod struct {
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

// wireContainerState is a state of a container; at most one member is set.
type wireContainerState struct {
	Waiting *struct {
		Reason  string `json:"reason"`
		Message string `json:"message"`
	} `json:"waiting"`
	Running    *struct{} `json:"running"`
	Terminated *wireEnd  `json:"terminated"`
}

// wireEnd is how a container ended. Its message is what the importer said last.
type wireEnd struct {
	Code    int       `json:"exitCode"`
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
	At      time.Time `json:"finishedAt"`
}

func (e *wireEnd) text() string {
	if e.Message != "" {
		return e.Message
	}
	return fmt.Sprintf("the importer ended: %s (%d)", e.Reason, e.Code)
}

func (w *wirePod) record() (*podRecord, error) {
	id, err := w.Metadata.identity()
	if err != nil {
		return nil, err
	}
	r := &podRecord{identity: id, claim: w.Metadata.Labels[markers.Claim], phase: shared(w.Status.Phase)}
	for _, c := range w.Status.Conditions {
		if c.Type == "PodScheduled" && c.Status == "False" {
			r.trouble, r.since, r.unschedulable = c.Message, c.LastTransitionTime, true
		}
	}
	for i := range w.Status.Containers {
		r.follow(&w.Status.Containers[i])
	}
	if r.phase == podFailed && r.trouble == "" {
		r.trouble = w.Status.Reason + ": " + w.Status.Message // as Evicted
	}
	r.trouble = shortened(imagesource.Scrub(r.trouble))
	return r, nil
}

// follow takes over what the importer's container tells.
func (r *podRecord) follow(c *wireContainer) {
	r.restarts = c.Restarts
	end := c.State.Terminated
	if end == nil {
		end = c.Last.Terminated
	}
	definite := end != nil && end.Code == importer.ExitDefinite
	switch {
	case c.State.Running != nil && !definite: // another try may be the good one
	case end != nil && end.Code != 0:
		r.trouble, r.since, r.hopeless = end.text(), end.At, definite
	case c.State.Waiting != nil && c.State.Waiting.Message != "": // its image or Secret
		r.trouble = c.State.Waiting.Reason + ": " + c.State.Waiting.Message
	}
}
