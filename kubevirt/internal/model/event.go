package model

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// WireEvent is a Kubernetes Event. Old and new clients put its times in different fields.
type WireEvent struct {
	Metadata wireMeta `json:"metadata"`
	Involved struct {
		Kind string `json:"kind"`
		Name string `json:"name"`
		UID  string `json:"uid"`
	} `json:"involvedObject"`
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
	Type    string    `json:"type"`
	Count   int       `json:"count"`
	First   time.Time `json:"firstTimestamp"`
	Last    time.Time `json:"lastTimestamp"`
	At      time.Time `json:"eventTime"`
	Series  *struct {
		Count int       `json:"count"`
		Last  time.Time `json:"lastObservedTime"`
	} `json:"series"`
	Source struct {
		Component string `json:"component"`
	} `json:"source"`
	Reporter string `json:"reportingComponent"`
}

// Event is a Kubernetes Event about a VM or its VMI, which has the same name.
type Event struct {
	Meta
	Kind      string // of the involved object
	Involved  Key
	Reason    string
	message   string
	component string
	warning   bool
	// Own is true for the server's Events. Of these, only Change is kept, which is nil unless the Event has an audit entry.
	Own         bool
	Change      *AcceptedChange
	First, Last time.Time
	Count       int
}

// AcceptedChange is the audit entry of a request that has changed a VM, or has had access to its console.
type AcceptedChange struct {
	VMUID string
	audit.Entry
}

func (r *Event) DeepCopyObject() runtime.Object { return r }

func (w *WireEvent) Convert() (*Event, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	if w.Reporter == markers.Product {
		return &Event{Meta: id, Own: true, Change: w.acceptedChange()}, nil
	}
	r := &Event{
		Meta: id, Kind: intern(w.Involved.Kind), Involved: Key{id.Namespace, intern(w.Involved.Name)}, Reason: intern(w.Reason),
		message:   intern(imagesource.Scrub(w.Message)),
		component: intern(cmp.Or(w.Source.Component, w.Reporter)), warning: w.Type == "Warning", Count: max(w.Count, 1),
	}
	r.First = firstNonZero(w.First, w.At, w.Metadata.CreationTimestamp)
	r.Last = firstNonZero(w.Last, r.First)
	if w.Series != nil {
		r.Count, r.Last = max(w.Series.Count, r.Count), firstNonZero(w.Series.Last, r.Last)
	}
	return r, nil
}

// maxUID is generous: a UID has 36 characters, but an Event can name anything.
const maxUID = 64

func (w *WireEvent) acceptedChange() *AcceptedChange {
	if w.Involved.Kind != "VirtualMachine" || w.Metadata.Annotations == nil || len(w.Involved.UID) > maxUID {
		return nil
	}
	entry, ok := audit.Parse(w.Metadata.Annotations.Audit)
	if !ok {
		return nil
	}
	return &AcceptedChange{VMUID: w.Involved.UID, Entry: entry}
}

func firstNonZero(times ...time.Time) time.Time {
	for _, t := range times {
		if !t.IsZero() {
			return t
		}
	}
	return time.Time{}
}

// PlatformEvent converts the Event for the Redfish log.
func (r *Event) PlatformEvent() redfish.PlatformEvent {
	return redfish.PlatformEvent{
		ID: r.UID, Reason: r.Reason, Message: r.message, Component: r.component, Warning: r.warning,
		First: r.First, Last: r.Last, Count: r.Count,
	}
}
