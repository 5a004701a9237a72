// Package bootlog tells from a guest's serial console log what its firmware has booted. KubeVirt reports no reboot of a
// guest, but SeaBIOS and OVMF announce each boot on the serial port.
//
// It imports only redfish. Read [Line], [History] and [Boot] first.
package bootlog
