// Package reboot follows the serial console log of the VMI that has consumed a one-time boot override, and records on the
// VM what the firmware boots. Where KubeVirt has no rebootPolicy, it restarts the VM if that is a finished installer.
//
// It imports apply and the packages below it, and bootlog. Read [Watcher] first.
package reboot
