// Package powercontract says how KubeVirt answers its power subresources. test/contract checks the table on the lab and
// on the simulator, and kubevirt/internal/checker on its model. Only tests import it.
package powercontract

// Row is virt-api's response to a verb in a given state, and the resulting state.
type Row struct {
	State, Verb  string
	Strategies   string
	WantResponse string
	WantState    string // empty if unchanged
}

// Resulting states, as "run strategy, printable status; VMI". The strategy "same" means unchanged.
const (
	stopped        = "same, Stopped; no VMI"
	unchanged      = "same, Running; same VMI"
	replaced       = "same, Running; new VMI"
	HaltedStopped  = "Halted, Stopped; no VMI"
	HaltedStopping = "Halted, Stopping; same VMI, terminating"
	stopping       = "same, Stopping; same VMI, terminating"
	// KubeVirt shortens the grace period, rejects the request and reverts the change. A node that observes the
	// shortened period kills the guest.
	Nondeterministic = "?"
	rebooted         = "same, Running; same VMI, booted again"
	paused           = "same, Paused; same VMI"
)

// Responses of virt-api.
const (
	VMConflict       = "409 Conflict: virtualmachine.kubevirt.io: "
	vmiConflict      = "409 Conflict: virtualmachineinstance.kubevirt.io: "
	alreadyRunning   = VMConflict + "VM is already running"
	notRunning       = VMConflict + "VM is not running"
	notRunningHalted = notRunning + ": Halted"
	VMNotFound       = `404 NotFound: virtualmachine.kubevirt.io "NAME" not found`
	vmiNotFound      = `404 NotFound: virtualmachineinstance.kubevirt.io "NAME" not found`
	noStart          = " does not support manual start requests"
	noRestart        = " does not support manual restart requests"
	underway         = "500 InternalError: Internal error occurred: unable to complete request: stop/start already underway"
	graceNotShorter  = VMConflict + "Halted only supports manual stop requests with a shorter graceperiod"
	notPaused        = vmiConflict + "VMI is not paused"
	vmiStopped       = vmiConflict + "VMI is not running"
	vmStopped        = vmiConflict + "VM is not running"
)

// Rows holds one row for each state and verb, with the run strategies that it applies to.
var Rows = []Row{
	{"no VM", "start", "Halted", VMNotFound, ""},
	{"no VM", "stop", "Halted", VMNotFound, ""},
	{"no VM", "restart", "Halted", VMNotFound, ""},
	{"no VM", "pause", "Halted", vmiNotFound, ""},

	{"no VMI", "start", "Halted", "202", "Always, Running; new VMI"},
	{"no VMI", "start", "Manual RerunOnFailure", "202", replaced},
	{"no VMI", "start paused", "Halted", "202", "Always, Paused; new VMI"},
	{"no VMI", "start paused", "Manual RerunOnFailure", "202", "same, Paused; new VMI"},
	{"no VMI", "start dry run", "Halted Manual RerunOnFailure", "202", ""},
	{"no VMI", "stop", "Halted Manual RerunOnFailure", notRunning, ""},
	{"no VMI", "stop grace 0", "Halted Manual RerunOnFailure", notRunning, ""},
	{"no VMI", "restart", "Halted", VMConflict + "RunStategy Halted" + noRestart, ""},
	{"no VMI", "restart", "Manual RerunOnFailure", notRunningHalted, ""},
	{"no VMI", "restart grace 0", "Manual RerunOnFailure", notRunningHalted, ""},
	{"no VMI", "restart grace 5", "Halted Manual", "400 BadRequest: For force restart, only gracePeriod=0 is supported for now", ""},
	{"no VMI", "restart grace -1", "Halted", "400 BadRequest: gracePeriod has to be greater or equal to 0", ""},
	{"no VMI", "pause", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "unpause", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "softreboot", "Halted Manual RerunOnFailure", vmiNotFound, ""},
	{"no VMI", "reset", "Halted Manual RerunOnFailure", vmiNotFound, ""},

	{"scheduling", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"scheduling", "stop", "Always Once", "202", HaltedStopped},
	{"scheduling", "stop", "Manual", "202", stopped},
	{"scheduling", "stop grace 0", "Always Once", "202", HaltedStopped},
	{"scheduling", "restart", "Always Manual RerunOnFailure", "202", "same, ErrorUnschedulable; new VMI"},
	{"scheduling", "restart", "Once", VMConflict + "RunStategy Once" + noRestart, ""},
	{"scheduling", "pause", "Always", vmStopped, ""},
	{"scheduling", "unpause", "Always", vmiStopped, ""},
	{"scheduling", "softreboot", "Always", vmStopped, ""},

	{"running", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"running", "stop", "Always Once", "202", HaltedStopped},
	{"running", "stop", "Manual RerunOnFailure", "202", stopped},
	{"running", "stop dry run", "Always Manual", "202", ""},
	{"running", "stop grace 0", "Always Once", "202", HaltedStopped},
	{"running", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"running", "restart", "Always Manual RerunOnFailure", "202", replaced},
	{"running", "restart", "Once", VMConflict + "RunStategy Once" + noRestart, ""},
	{"running", "restart dry run", "Always", "202", ""},
	{"running", "restart grace 0", "Always Manual RerunOnFailure", "202", replaced},
	{"running", "restart grace 0", "Once", VMConflict + "RunStategy Once" + noRestart, ""},
	{"running", "restart grace 5", "Always Manual Once RerunOnFailure", "400 BadRequest: For force restart, only gracePeriod=0 is supported for now", ""},
	{"running", "pause", "Always Manual Once RerunOnFailure", "200", paused},
	{"running", "pause dry run", "Always", "200", ""},
	{"running", "unpause", "Always Manual Once RerunOnFailure", notPaused, ""},
	{"running", "softreboot", "Always Manual Once RerunOnFailure", "200", rebooted},
	{"running", "reset", "Always Manual Once RerunOnFailure", "200", rebooted},

	{"paused", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"paused", "stop", "Always Once", "202", HaltedStopping},
	{"paused", "stop", "Manual RerunOnFailure", "202", stopping},
	{"paused", "stop grace 0", "Always Once", "202", HaltedStopped},
	{"paused", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"paused", "restart", "Always Manual RerunOnFailure", "202", stopping},
	{"paused", "restart", "Once", VMConflict + "RunStategy Once" + noRestart, ""},
	{"paused", "restart grace 0", "Always Manual", "202", replaced},
	{"paused", "pause", "Always Manual Once RerunOnFailure", vmiConflict + "VMI is already paused", ""},
	{"paused", "unpause", "Always Manual Once RerunOnFailure", "200", unchanged},
	{"paused", "softreboot", "Always Manual Once RerunOnFailure", vmiConflict + "VMI is paused", ""},
	{"paused", "reset", "Always", "200", paused},

	{"stopping", "start", "Always Manual Once RerunOnFailure", alreadyRunning, ""},
	{"stopping", "stop", "Always Once", graceNotShorter, ""},
	{"stopping", "stop", "Manual RerunOnFailure", "202", stopping},
	{"stopping", "stop grace 0", "Always Once", "202", "same, Stopped; no VMI"},
	{"stopping", "stop grace 0", "Manual RerunOnFailure", "202", stopped},
	{"stopping", "restart", "Always Once", VMConflict + "RunStategy Halted" + noRestart, ""},
	{"stopping", "restart", "Manual RerunOnFailure", underway, ""},
	{"stopping", "restart grace 0", "Manual RerunOnFailure", underway, Nondeterministic},
	{"stopping", "stop same grace", "Always Once", graceNotShorter, ""},
	{"stopping", "pause", "Always", "200", stopping},

	{"guest powered off", "start", "Always", alreadyRunning, ""},
	{"guest powered off", "start", "Manual RerunOnFailure", "202", replaced},
	{"guest powered off", "start", "Once", VMConflict + "Once" + noStart, ""},
	{"guest powered off", "stop", "Always Once", "202", HaltedStopped},
	{"guest powered off", "stop", "Manual RerunOnFailure", notRunning, ""},
	{"guest powered off", "restart", "Always Manual", "202", replaced},
	{"guest powered off", "restart", "RerunOnFailure", notRunningHalted, ""},
	{"guest powered off", "restart", "Once", VMConflict + "RunStategy Once" + noRestart, ""},
	{"guest powered off", "pause", "Manual Once", vmStopped, ""},
	{"guest powered off", "unpause", "Manual Once", vmiStopped, ""},
	{"guest powered off", "softreboot", "Manual Once", vmStopped, ""},

	{"crashed", "start", "Always RerunOnFailure", alreadyRunning, ""},
	{"crashed", "start", "Manual", "202", replaced},
	{"crashed", "start", "Once", VMConflict + "Once" + noStart, ""},
	{"crashed", "stop", "Manual", notRunning, ""},
	{"crashed", "stop", "Always Once", "202", HaltedStopped},
	{"crashed", "restart", "Manual", "202", replaced},
	{"crashed", "restart", "Once", VMConflict + "RunStategy Once" + noRestart, ""},

	{"failing to start", "stop", "Always", "202", HaltedStopped},

	{"deleting", "start", "Always Manual", alreadyRunning, ""},
	{"deleting", "restart", "Manual", "202", ""},
	{"deleting", "stop grace 0", "Manual", "202", "no VM"},
}
