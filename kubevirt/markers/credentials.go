package markers

// CredentialsSecret is the Secret of the service's namespace in which a controller keeps credentials of machines. Its keys
// are the UIDs of VirtualMachines, its values JSON objects as [BMCCredentials].
const CredentialsSecret = "kubevirt-redfish-bmc-credentials" //nolint:gosec // a name, not a secret

// BMCCredentials are what opens one machine. They end with it: a later VirtualMachine of its name has another UID.
type BMCCredentials struct {
	// Version of the format: CredentialsVersion. Others are left alone.
	Version int `json:"v"`
	// Namespace and Name are those of the VirtualMachine.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Username  string `json:"username"`
	// Hash is the bcrypt hash of the password, of a cost of 12 at the most.
	Hash string `json:"hash"`
	// Source stands for the version of the Secret that they were taken from. It is the controller's own.
	Source []byte `json:"source,omitempty"`
}

// CredentialsVersion is the one version of [BMCCredentials].
const CredentialsVersion = 1
