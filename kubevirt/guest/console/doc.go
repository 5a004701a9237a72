// Package console serves a simulated guest's terminal as KubeVirt's virt-handler serves a VMI's: as a serial console and
// a VNC display over WebSocket, and as a PNG screenshot. All three show the same text, except that a reboot clears
// the screen.
//
// The simulator and the lab's fake node share this package. The lab compiles it under another import path, so it must
// not import Kubernetes or any other package of this module.
//
// Read first: Terminal.
package console
