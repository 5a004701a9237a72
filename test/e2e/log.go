package e2e

import "github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"

// Log collects output. It is safe for concurrent use.
type Log = harness.Log
