// Package helm finds the Helm program for tests.
package helm

import "github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"

// Path returns $HELM, or else builds the version that tools/helm pins.
var Path = harness.Helm
