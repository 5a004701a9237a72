package console

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// setStatus opens or closes the gate for input, and then tells the user, who may type as soon as the notice appears.
func (s *session) setStatus(status oem.ConsoleStatus) {
	wasConnected := s.status.State == oem.ConsoleConnected
	if status.State == oem.ConsoleConnecting {
		if !wasConnected {
			return // an attempt is no news, and the last notice still says why it is needed
		}
		// The server has found another VMI before the old console has closed.
		status = oem.ConsoleStatus{State: oem.ConsoleReconnecting, Detail: "the system has restarted or moved to another node"}
	}
	if status == s.status {
		return
	}
	s.status = status
	s.setGate(status.State)

	var howToDetach string
	if s.Interactive {
		howToDetach = "; press Ctrl-] to detach"
	}
	switch status.State {
	case oem.ConsoleConnected:
		s.Notify("connected to " + s.address.SystemID + howToDetach)
	case oem.ConsoleWaiting:
		s.Notify("no guest is running; the console starts when the system is powered on")
	case oem.ConsoleReconnecting:
		s.Notify("reconnecting: " + text.Printable(status.Detail))
	}
}
