package kubevirt

import (
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// virtualMedia describes the machine's devices.
func (h *handle) virtualMedia() []redfish.VirtualMedia {
	list := make([]redfish.VirtualMedia, 0, len(mediaDevices))
	for _, device := range mediaDevices {
		list = append(list, mediaView(h.machine, device, h.backend.media.Load().Unverified, h.now))
	}
	return list
}

// mediaView is the device as clients see it; unverified is what the configuration says for an empty one.
func mediaView(m *machine, device redfish.MediaID, unverified bool, now time.Time) redfish.VirtualMedia {
	i := m.medium(device)
	d := redfish.VirtualMedia{ID: device, Verify: i.verifiesNext(!unverified), Status: mediaStatus(m, device, now)}
	if i.is(mediaEmpty) {
		return d
	}
	d.Image, d.UserName, d.Inserted = i.Image, i.UserName, !i.is(mediaFailed)
	if d.Inserted || i.told() == nil {
		d.Verify = !i.Unverified
	}
	return d
}

func mediaStatus(m *machine, device redfish.MediaID, now time.Time) redfish.Status {
	i, s := m.medium(device), enabled(redfish.HealthOK)
	add := func(c redfish.Condition) {
		if c.Message != "" {
			s.Health, s.Conditions = s.Health.Worst(c.Severity), append(s.Conditions, c)
		}
	}
	switch {
	case i.is(mediaEmpty):
		s.State = redfish.StateDisabled
	case i.is(mediaFailed):
		s.State, s.Health = redfish.StateDisabled, redfish.HealthCritical
		add(because(redfish.HealthCritical, i.Message, i.Ended))
	case i.is(mediaImporting):
		s.State = redfish.StateStarting
	case !m.holds(device):
		add(because(redfish.HealthWarning, "The volume of the medium is gone; insert it again.", time.Time{}))
		return s
	}
	if s.State != redfish.StateDisabled {
		why, since := m.hindered(device, now)
		add(because(redfish.HealthWarning, why, since))
	}
	add(m.guestCondition(device, now))
	return s
}

// failedMedia is why the last import into one of the machine's devices failed; nil when none did.
func (m *machine) failedMedia() *medium {
	for _, device := range mediaDevices {
		if i := m.medium(device); i.is(mediaFailed) {
			return i
		}
	}
	return nil
}

func isHTTPS(image string) bool {
	scheme, _, _ := strings.Cut(image, ":")
	return strings.EqualFold(scheme, "https")
}
