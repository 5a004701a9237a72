package bootlog

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// MinSilentRun is how long a boot without kernel output must last to count as the run of an operating system. Many
// systems write nothing to the serial port, and boot loaders that reset the machine do so within seconds.
const MinSilentRun = time.Minute

// Boot is the boot entry that the firmware has started last.
type Boot struct {
	// Source is Cd, Pxe or Hdd. It is empty while the firmware searches, or shows one of its own programs.
	Source redfish.BootSource
	At     time.Time
	// Failed is the entry that OVMF has failed to boot at that time, if it has announced nothing since. After its last entry it
	// searches all drives for a loader, also those without a bootOrder, and starts what it finds in silence.
	Failed Failure
	// Kernel is true once a kernel has written to the serial port.
	Kernel bool
	// AfterAttempt is true if an earlier boot was from a CD or the network.
	AfterAttempt bool
	// AfterInstaller is true if such a boot also ran an operating system, and AfterRepeat if there were several such
	// boots. Both are false if somebody has chosen this boot in the firmware's menu.
	AfterInstaller, AfterRepeat bool
}

// Failure is a boot entry that has not worked. The zero value is none.
//
// The silence after it may also be a network boot. OVMF announces that without a line end, and KubeVirt logs whole lines only.
type Failure struct {
	Exists bool
	// Source is empty for an entry that is no disk, CD or interface.
	Source redfish.BootSource
	// IsLastProtocol is true for HTTP over IPv6, which is the last entry of an interface.
	IsLastProtocol bool
}

// IsInstaller reports whether the boot is from a CD or the network.
func (b Boot) IsInstaller() bool { return b.Source == redfish.BootCd || b.Source == redfish.BootPxe }

// History follows the boots of one VMI. The zero value has seen none.
type History struct {
	current Boot
	// runningSince is when the current boot started or, if later, when shim last had control.
	runningSince time.Time
	// attempted, repeated and installed describe the finished boots from a CD or the network.
	attempted, repeated, installed bool
	// resumed is the time up to which the lines are accounted for.
	resumed time.Time
	image   Image
}

// Resume returns the history of a VMI that started a CD or the network at that time, and had done so before if repeated
// is true. The log that follows may or may not reach back to that boot.
func Resume(at time.Time, repeated bool) History {
	h := History{attempted: repeated, resumed: at}
	h.start(redfish.BootCd, at) // the network counts the same
	return h
}

// Current returns the boot in progress.
func (h *History) Current() Boot { return h.current }

// Image returns what has become of the first CD that the firmware has tried.
func (h *History) Image() Image { return h.image }

const (
	seaBIOSBanner   = "SeaBIOS (version"
	ovmfLoadFailure = "BdsDxe: failed to load"
)

var (
	// The firmware has control again.
	resetMessages = []string{seaBIOSBanner, "BdsDxe: loading", ovmfLoadFailure, "BdsDxe: No bootable"}
	// The entry that the firmware has announced last does not boot.
	failureMessages = []string{"Boot failed", "No more network devices", "No bootable device", "BdsDxe: failed to start"}
	ovmfFailures    = []string{ovmfLoadFailure, "BdsDxe: failed to start"}
	// OVMF has another entry to try, or its search has found nothing.
	ovmfSequels = []string{"BdsDxe: loading", ">>Start ", "BdsDxe: No bootable"}
	// Linux prints the last of these even with the parameter "quiet".
	kernelMessages = []string{"Linux version", "EFI stub:", "Probing EDD", "reboot: Restarting system"}
	// shim resets the machine after it has restored a boot entry or enrolled a key. The latter waits for a person.
	shimMessages = []string{"Reset System", "Shim UEFI key management", "MOK management", "must now be rebooted"}
)

// Add reads the next line. Screens without line breaks share a line with the message that follows them, so a line can
// match several cases.
func (h *History) Add(line Line) {
	h.image.add(line)
	if line.At.Before(h.resumed) {
		return
	}
	if line.has(kernelMessages) {
		h.current.Kernel = true
	}
	if line.At.Equal(h.resumed) { // lines that are logged together share a timestamp, and these led to the resumed boot
		return
	}
	if line.has(shimMessages) {
		h.runningSince = line.At
	}
	if line.has(failureMessages) && !h.current.Kernel {
		h.current = Boot{}
	}
	if line.has(resetMessages) {
		h.finish(line.At)
	}
	switch {
	case line.has(ovmfSequels) && h.current.Failed.Exists:
		h.current = Boot{}
	case line.has(ovmfFailures) && !line.has(ovmfSequels) && h.current.Source == "":
		h.current = Boot{At: line.At, Failed: failedEntry(line.Text)}
	}
	if source, ok := startedEntry(line.Text); ok {
		h.start(source, line.At)
	}
}

func (h *History) finish(at time.Time) {
	if h.current.IsInstaller() {
		h.repeated = h.attempted
		h.attempted = true
		h.installed = h.installed || h.current.Kernel || at.Sub(h.runningSince) >= MinSilentRun
	}
	h.current = Boot{}
}

func (h *History) start(source redfish.BootSource, at time.Time) {
	if source == "" { // somebody is at the firmware's menu, and may choose the CD on purpose
		h.installed = false
		h.repeated = false
	}
	h.current = Boot{Source: source, At: at, AfterAttempt: h.attempted, AfterInstaller: h.installed, AfterRepeat: h.repeated}
	h.runningSince = at
}
