// Package virt simulates KubeVirt, CDI and the parts of the kubelet and scheduler that they need: admission, power
// subresources, run strategies, the lifecycle of a VMI and its launcher pod, status conditions, and DataVolumes.
//
// The controllers are level-triggered. Store events and timers add keys to a work queue, and each reconcile performs
// the next step. The package may import the simulator's other internal packages, the guest model and API types.
//
// Read first: Virt, rules in subresource_table.go, reconcileVM in vm.go, reconcileVMI in vmi.go.
package virt
