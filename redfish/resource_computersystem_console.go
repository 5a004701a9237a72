package redfish

// consoleProperties are the standard console properties of a ComputerSystem.
type consoleProperties struct {
	SerialConsole    serialConsoleBody    `json:"SerialConsole"`
	GraphicalConsole graphicalConsoleBody `json:"GraphicalConsole"`
}

type serialConsoleBody struct {
	MaxSessions int           `json:"MaxConcurrentSessions"`
	WebSocket   webSocketBody `json:"WebSocket"`
}

type webSocketBody struct {
	Enabled     bool   `json:"ServiceEnabled"`
	Interactive bool   `json:"Interactive"`
	URI         string `json:"ConsoleURI,omitempty"`
}

type graphicalConsoleBody struct {
	Enabled      bool     `json:"ServiceEnabled"`
	MaxSessions  int      `json:"MaxConcurrentSessions"`
	ConnectTypes []string `json:"ConnectTypesSupported"`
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

func (s *Service) newConsoleProperties(id SystemID) consoleProperties {
	uri := s.consoleURI(id, SerialConsole)
	return consoleProperties{
		SerialConsole:    serialConsoleBody{MaxSessions: 1, WebSocket: webSocketBody{Enabled: uri != "", Interactive: true, URI: uri}},
		GraphicalConsole: graphicalConsoleBody{Enabled: uri != "", MaxSessions: 1, ConnectTypes: []string{"KVMIP"}},
	}
}
