// Package consent decides which risks of a request its client has not accepted. The rules for the risks themselves are
// in render. It does no I/O: the caller reads the VM, its PVCs and its control plane.
//
// It imports model, plan and render. Read first: [Check].
package consent
