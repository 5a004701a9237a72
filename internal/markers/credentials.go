package markers

// CredentialsSecret names the Secret in the server's namespace where the controller stores BMC credentials. It maps VM
// UIDs to [BMCCredentials] as JSON.
const CredentialsSecret = "kubevirt-redfish-bmc-credentials" //nolint:gosec // a name, not a secret

// BMCCredentials grant access to one VM. They do not apply to a recreated VM, which has a new UID.
type BMCCredentials struct {
	// Version is CredentialsVersion. Entries of other versions are ignored.
	Version int `json:"v"`
	// Namespace and Name identify the VM.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Username  string `json:"username"`
	// Hash is the bcrypt hash of the password, with a cost of at most 12.
	Hash string `json:"hash"`
	// SHA256 is set only for a generated password. The server then uses it instead of Hash, and applies no lockout.
	SHA256 []byte `json:"sha256,omitempty"`
	// Source identifies the version of the Secret that was hashed. Only the controller reads it.
	Source []byte `json:"source,omitempty"`
}

// CredentialsVersion is the format version of [BMCCredentials].
const CredentialsVersion = 1
