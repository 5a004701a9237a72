// Package reboot ends a one-time boot override at the guest's reboot where KubeVirt has no rebootPolicy. It follows the
// serial console log of the VMI that has consumed the override, records on the VM what the firmware boots, and restarts
// the VM if that is a finished installer.
//
// It imports apply and the packages below it, bootlog and recorder. Read [Watcher] first.
package reboot
