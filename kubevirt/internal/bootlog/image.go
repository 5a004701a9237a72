package bootlog

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Image follows what the firmware does with the first CD that it tries. The zero value has seen nothing.
type Image struct {
	// Failure is the firmware's reason for passing over the CD. It is empty if the last attempt has not failed.
	Failure string
	// Ran is true once the CD has loaded a kernel, reset the machine or returned to the firmware. Nothing changes after that.
	Ran bool

	// running is the entry that the firmware has started last and not reported as failed.
	running entryKind
	// otherRan is Ran for any other entry.
	otherRan bool
	// name identifies the CD's entry, and discs counts the CDs that SeaBIOS has tried since the last reset.
	name  string
	discs int
}

type entryKind uint8

const (
	noEntry entryKind = iota
	imageEntry
	otherEntry
)

// IsStarted reports whether the firmware has started the CD. Unless Ran is true, it may yet report a failure.
func (i Image) IsStarted() bool { return i.Ran || i.running == imageEntry }

// HasBootedOther reports whether the firmware has started a disk, the network or another CD.
func (i Image) HasBootedOther() bool { return i.otherRan || i.running == otherEntry }

// refusalMessages tell an image that never got to work from one that ran and then gave up, as iPXE does without a server.
// They come from SeaBIOS, from the prompt of Windows, and from shim.
var refusalMessages = []string{"Boot failed", "): Time out", "): Security Violation", "): Access Denied"}

// add reads the next line, which can both end an entry and begin the next.
func (i *Image) add(line Line) {
	if !i.Ran {
		i.endEntry(line)
	}
	if !i.Ran {
		i.beginEntry(line)
	}
}

func (i *Image) endEntry(line Line) {
	hasFailed := line.has(failureMessages)
	switch {
	case hasFailed && i.running == imageEntry && line.has(refusalMessages):
		i.Failure = reasonOf(line.Text)
	case hasFailed && i.running == otherEntry:
	case hasFailed, line.has(kernelMessages), line.has(resetMessages):
		i.Ran = i.running == imageEntry
		i.otherRan = i.otherRan || i.running == otherEntry
	default:
		return
	}
	i.running = noEntry
}

func (i *Image) beginEntry(line Line) {
	if strings.Contains(line.Text, seaBIOSBanner) {
		i.discs = 0
	}
	_, entry, isRejected := strings.Cut(line.Text, ovmfLoadFailure)
	if isRejected && i.kindOf(find(ovmfEntries, entry).source, entry) == imageEntry {
		i.Failure = reasonOf(entry)
	}
	if source, started := startedEntry(line.Text); started {
		i.running = i.kindOf(source, line.Text)
	}
	if i.running == imageEntry {
		i.Failure = ""
	}
}

var ovmfEntryName = regexp.MustCompile(`Boot[0-9A-F]{4}`)

// kindOf classifies an attempt. OVMF names its entries, and those of SeaBIOS are known by their position.
func (i *Image) kindOf(source redfish.BootSource, text string) entryKind {
	if source == "" { // a program of the firmware
		return noEntry
	}
	if source != redfish.BootCd {
		return otherEntry
	}
	var name string
	if names := ovmfEntryName.FindAllString(text, -1); names != nil {
		name = names[len(names)-1]
	} else {
		i.discs++
		name = strconv.Itoa(i.discs)
	}
	if i.name == "" {
		i.name = name
	}
	if name == i.name {
		return imageEntry
	}
	return otherEntry
}

// reason matches the plain text after OVMF's device path, or after SeaBIOS's announcement. The guest can write anything.
var reason = regexp.MustCompile(`(?:\): |Boot failed: )([\w ()/,-]{1,80})`)

func reasonOf(text string) string {
	if match := reason.FindStringSubmatch(text); match != nil && strings.TrimSpace(match[1]) != "" {
		return strings.TrimSpace(match[1])
	}
	return "no reason given"
}
