package redfish

import "encoding/json"

// PowerState is Resource.PowerState.
type PowerState string

// The values of Resource.PowerState.
const (
	PowerOn          PowerState = "On"
	PowerOff         PowerState = "Off"
	PowerPoweringOn  PowerState = "PoweringOn"
	PowerPoweringOff PowerState = "PoweringOff"
	PowerPaused      PowerState = "Paused"
	// PowerUnknown is sent as null.
	PowerUnknown PowerState = ""
)

// MarshalJSON implements [json.Marshaler].
func (p PowerState) MarshalJSON() ([]byte, error) { return json.Marshal(optional(string(p))) }

// ResetType is Resource.ResetType, the parameter of ComputerSystem.Reset.
type ResetType string

// Supported reset types.
const (
	ResetOn               ResetType = "On"
	ResetForceOn          ResetType = "ForceOn"
	ResetForceOff         ResetType = "ForceOff"
	ResetGracefulShutdown ResetType = "GracefulShutdown"
	ResetGracefulRestart  ResetType = "GracefulRestart"
	ResetForceRestart     ResetType = "ForceRestart"
	ResetPowerCycle       ResetType = "PowerCycle"
	ResetPushPowerButton  ResetType = "PushPowerButton"
	ResetPause            ResetType = "Pause"
	ResetResume           ResetType = "Resume"
)
