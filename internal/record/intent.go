package record

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"

// RunStrategy is a VM's run strategy.
type RunStrategy string

// The run strategies of KubeVirt.
const (
	Always         RunStrategy = "Always"
	RerunOnFailure RunStrategy = "RerunOnFailure"
	Manual         RunStrategy = "Manual"
	Once           RunStrategy = "Once"
	Halted         RunStrategy = "Halted"
	WaitAsReceiver RunStrategy = "WaitAsReceiver"
)

// Intent is what a VM is meant to do.
type Intent struct {
	Power Power
	// Strategy is the user's run strategy, which the VM has whenever the server has not halted or held it.
	Strategy RunStrategy
}

// Power says whether a VM is meant to run.
type Power uint8

const (
	// Off means that the VM is off or shutting down, and stays off until someone asks for a start.
	Off Power = iota
	// On means that a guest runs, or that KubeVirt will start one.
	On
	// Later means that the server will start the VM, once the previous VMI has ended and any import has finished.
	Later
	// Held means that an installer has ended under a [Hold]. The VM is off until a client asks for something, or until
	// the hold expires and gives Always back.
	Held
)

// PowerFacts are what an [Intent] follows from.
type PowerFacts struct {
	// RunStrategy is that of the spec. Saved is [markers.StoppedRunStrategy], and Preferred is [markers.RunStrategy].
	RunStrategy, Saved, Preferred RunStrategy
	PendingStart                  *PendingStart
	Hold                          *Hold
	// KubeVirtRuns is true if a guest runs and is not being stopped, or if KubeVirt will start one by itself.
	KubeVirtRuns bool

	// Only the server knows the rest, from its watches.

	// IsRestartDue is true if an installer has rebooted, and the pending start for that has yet to be stored.
	IsRestartDue bool
	// IsStoppedDuringHold is true if someone has asked KubeVirt to stop the held VM.
	IsStoppedDuringHold bool
	// CutOffVMI is the UID of the last VMI that was left no grace period.
	CutOffVMI string
	// HasStopRequest is true while KubeVirt has a request to stop the VM, and none to start it again.
	HasStopRequest bool
	// HasStartRun is true if the pending start has led to a VMI, although its outcome has yet to be stored.
	HasStartRun bool
}

// ReadPowerFacts returns the facts that a VM's UID, run strategy and annotations give.
func ReadPowerFacts(uid string, strategy RunStrategy, annotations map[string]string) PowerFacts {
	return PowerFacts{
		RunStrategy:  strategy,
		Saved:        RunStrategy(annotations[markers.StoppedRunStrategy]),
		Preferred:    RunStrategy(annotations[markers.RunStrategy]),
		PendingStart: ParsePendingStart(annotations[markers.PowerOn], uid),
		Hold:         ParseHold(annotations[HoldAnnotation]),
	}
}

// Intent derives what the VM is meant to do. The planners, the System's state and the controller all ask it.
func (f *PowerFacts) Intent() Intent {
	return Intent{Power: f.power(), Strategy: f.userStrategy()}
}

func (f *PowerFacts) power() Power {
	switch {
	case f.KubeVirtRuns:
		return On
	case f.IsStartWanted(), f.IsRestartDue:
		return Later
	case f.Hold.IsInForce(f.RunStrategy) && !f.IsStoppedDuringHold:
		return Held
	default:
		return Off
	}
}

func (f *PowerFacts) userStrategy() RunStrategy {
	if f.Hold.IsInForce(f.RunStrategy) {
		return Always
	}
	if f.RunStrategy != Halted {
		return f.RunStrategy
	}
	for _, to := range []RunStrategy{f.Saved, f.Preferred} {
		switch to {
		case Always, RerunOnFailure, Manual, Once:
			return to
		}
	}
	return Always
}

// IsStartWanted reports whether a start has yet to happen, and no later stop through Kubernetes has overruled it.
func (f *PowerFacts) IsStartWanted() bool {
	start := f.PendingStart
	if !start.IsWaiting() || f.HasStartRun {
		return false
	}
	return !f.WasStoppedSince(start.Baseline)
}

// Baseline is how the server has left a VM that it is going to start. A later stop through Kubernetes shows as a change.
// Records of 0.3.0 and earlier lack it.
type Baseline struct {
	// Strategy is the VM's run strategy, or "" if that is unknown.
	Strategy RunStrategy `json:"strategy,omitempty"`
	// Graceful is the UID of the VMI that was shutting down with a grace period, if the server leaves it that period.
	Graceful string `json:"graceful,omitempty"`
	// NoStopRequest is true if a VMI was shutting down without a stop request, and the server makes none.
	NoStopRequest bool `json:"noStopRequest,omitempty"`
}

// HidesStop reports whether someone has given a halted VM the run strategy, so that halting it again would not show. The
// baseline must then be stored again.
func (b Baseline) HidesStop(current RunStrategy) bool {
	return b.Strategy == Halted && current != Halted
}

// WasStoppedSince reports whether someone other than the server has halted the VM, asked for a stop or cut off the guest.
func (f *PowerFacts) WasStoppedSince(before Baseline) bool {
	wasHaltable := before.Strategy != "" && before.Strategy != Halted
	wasHalted := wasHaltable && f.RunStrategy == Halted && f.Saved != before.Strategy // the server saves what it replaces
	wasCutOff := before.Graceful != "" && before.Graceful == f.CutOffVMI
	wasAsked := before.NoStopRequest && f.HasStopRequest
	return wasHalted || wasAsked || wasCutOff
}
