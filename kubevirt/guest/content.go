package guest

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"time"
)

// ContentKind classifies the content of a device.
type ContentKind string

// Content kinds.
const (
	Empty     ContentKind = "empty"     // no media in the drive, or no PXE server
	Blank     ContentKind = "blank"     // zeroes
	Labelled  ContentKind = "labelled"  // a partition table without boot code
	Data      ContentKind = "data"      // a file system that cannot be booted
	OS        ContentKind = "os"        // an installed operating system with the fallback loader
	Live      ContentKind = "live"      // bootable media that keeps running
	Installer ContentKind = "installer" // bootable media that installs to a disk
)

// Then is an installer's final action.
type Then string

// Final actions of an installer. The default is to reboot.
const (
	ThenReboot   Then = "reboot"
	ThenPowerOff Then = "poweroff"
	ThenStay     Then = "stay"
)

const defaultInstallTime = 5 * time.Second

// Content describes the content of a device. Its text form is empty, blank, labelled, data, os, live, or
//
//	installer [after=5s] [then=reboot|poweroff|stay] [disk=NAME]
//
// For a NIC, it describes the image served over PXE.
type Content struct {
	Kind ContentKind
	// After is how long the installation takes once the installer is up.
	After time.Duration
	Then  Then
	// Disk names the target disk. The default is the VM's first disk.
	Disk string
}

// Of returns content of the given kind with default options.
func Of(kind ContentKind) Content {
	if kind == Installer {
		return Content{Kind: kind, After: defaultInstallTime, Then: ThenReboot}
	}
	return Content{Kind: kind}
}

// ParseContent parses the value of a content annotation.
func ParseContent(text string) (Content, error) {
	fields := strings.Fields(text)
	if len(fields) == 0 {
		return Content{}, errors.New("content must not be empty")
	}
	c := Of(ContentKind(fields[0]))
	switch c.Kind {
	case Empty, Blank, Labelled, Data, OS, Live, Installer:
	default:
		return Content{}, fmt.Errorf("unknown content %q: must be empty, blank, labelled, data, os, live or installer", fields[0])
	}
	if len(fields) > 1 && c.Kind != Installer {
		return Content{}, fmt.Errorf("content %s takes no options, got %q", c.Kind, fields[1])
	}
	for _, option := range fields[1:] {
		if err := c.setOption(option); err != nil {
			return Content{}, err
		}
	}
	return c, nil
}

func (c *Content) setOption(option string) error {
	key, value, _ := strings.Cut(option, "=")
	switch key {
	case "after":
		d, err := time.ParseDuration(value)
		if err != nil || d < 0 {
			return fmt.Errorf("installer option %q: invalid duration", option)
		}
		c.After = d
	case "then":
		c.Then = Then(value)
		if c.Then != ThenReboot && c.Then != ThenPowerOff && c.Then != ThenStay {
			return fmt.Errorf("installer option %q: must be reboot, poweroff or stay", option)
		}
	case "disk":
		if value == "" {
			return fmt.Errorf("installer option %q: missing disk name", option)
		}
		c.Disk = value
	default:
		return fmt.Errorf("unknown installer option %q: use after=, then= or disk=", option)
	}
	return nil
}

// String returns the form that ParseContent accepts.
func (c Content) String() string {
	if c.Kind != Installer {
		return string(c.Kind)
	}
	text := fmt.Sprintf("%s after=%s then=%s", c.Kind, c.After, c.Then)
	if c.Disk != "" {
		text += " disk=" + c.Disk
	}
	return text
}

// isBootable reports whether the content boots from such a device. An installed OS does not boot from CD-ROM.
func (c Content) isBootable(kind DeviceKind) bool {
	return c.Kind == Live || c.Kind == Installer || (c.Kind == OS && kind != CDROM)
}

// ImageHead is the number of leading bytes that ImageContent searches.
const ImageHead = 1024

const imageMarker = "GUEST-CONTENT "

// ImageContent parses the line "GUEST-CONTENT content" at the start of an image. It returns false if there is no such
// line.
func ImageContent(head []byte) (Content, bool, error) {
	_, after, ok := bytes.Cut(head[:min(len(head), ImageHead)], []byte(imageMarker))
	if !ok {
		return Content{}, false, nil
	}
	if end := bytes.IndexAny(after, "\r\n\x00"); end >= 0 {
		after = after[:end]
	}
	c, err := ParseContent(string(after))
	return c, err == nil, err
}
