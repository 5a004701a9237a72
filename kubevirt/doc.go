// Package kubevirt implements [redfish.Backend] for a cluster with KubeVirt.
//
// It handles requests, reconciles VMs in the background and connects the packages under internal/, which
// docs/design/architecture.md describes. It must not import the controllers or the simulator.
//
// Read first: [Backend], then reset.go for a request and reconciler.go for background work.
package kubevirt
