package redfish

// consoleProperties are the standard console properties of a ComputerSystem.
type consoleProperties struct {
	SerialConsole    serialConsoleBody    `json:"SerialConsole"`
	GraphicalConsole graphicalConsoleBody `json:"GraphicalConsole"`
}

type serialConsoleBody struct {
	MaxSessions int           `json:"MaxConcurrentSessions,omitempty"`
	WebSocket   webSocketBody `json:"WebSocket"`
}

type webSocketBody struct {
	Enabled     bool   `json:"ServiceEnabled"`
	Interactive bool   `json:"Interactive,omitempty"`
	URI         string `json:"ConsoleURI,omitempty"`
}

type graphicalConsoleBody struct {
	Enabled      bool     `json:"ServiceEnabled"`
	MaxSessions  int      `json:"MaxConcurrentSessions,omitempty"`
	ConnectTypes []string `json:"ConnectTypesSupported,omitempty"`
}

// consolesPath follows a system's URI and precedes a [ConsoleKind].
const consolesPath = "/Oem/KubeVirt/"

// consoleURI returns "" while consoles are off.
func (s *Service) consoleURI(id SystemID, kind ConsoleKind) string {
	if !s.consoles.isEnabled() {
		return ""
	}
	return systemURI(id) + consolesPath + string(kind)
}

// newConsoleProperties has only ServiceEnabled while consoles are off.
func (s *Service) newConsoleProperties(id SystemID) consoleProperties {
	uri := s.consoleURI(id, SerialConsole)
	if uri == "" {
		return consoleProperties{}
	}
	return consoleProperties{
		SerialConsole:    serialConsoleBody{MaxSessions: 1, WebSocket: webSocketBody{Enabled: true, Interactive: true, URI: uri}},
		GraphicalConsole: graphicalConsoleBody{Enabled: true, MaxSessions: 1, ConnectTypes: []string{"KVMIP"}},
	}
}
