package oem

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"

// Parameters is Oem.KubeVirt of a request.
type Parameters struct {
	AcceptedRisks risk.Accepted
}

// Accepting returns the parameter Oem that accepts these risks and no others. Its list is never null, which the server
// would take for a standard client's request.
func Accepting(accepted risk.Accepted) Object[Parameters] {
	return Object[Parameters]{KubeVirt: Parameters{AcceptedRisks: append(risk.Accepted{}, accepted...)}}
}
