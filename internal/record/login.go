package record

import (
	"encoding/json"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// LoginOwnerAnnotation holds a [LoginOwner]. The server writes it on each exposed VM that has [markers.Credentials].
const LoginOwnerAnnotation = markers.Prefix + "bmc-credentials-owner"

// LoginOwner says for which VM a BMC Secret was named. A clone copies it together with [markers.Credentials], and so
// gives itself away. It has neither a UID nor a namespace, because a restore changes those and must keep the login.
type LoginOwner struct {
	Version int    `json:"v"`
	VM      string `json:"vm"`
	Secret  string `json:"secret"`
}

const loginOwnerVersion = 1

// parseLoginOwner returns the zero value if the annotation is absent or invalid, and only the version of a newer one.
func parseLoginOwner(text string) LoginOwner {
	if text == "" {
		return LoginOwner{}
	}
	var owner LoginOwner
	err := json.Unmarshal([]byte(text), &owner)
	if owner.Version > loginOwnerVersion {
		return LoginOwner{Version: owner.Version}
	}
	if err != nil || owner.Version != loginOwnerVersion {
		return LoginOwner{}
	}
	return owner
}

// VMLogin is what a VM's metadata says about its own BMC login.
type VMLogin struct {
	Namespace, Name string
	// Secret is the value of [markers.Credentials], and Owner that of [LoginOwnerAnnotation].
	Secret, Owner string
}

// LoginOf reads the annotations of a VM.
func LoginOf(namespace, name string, annotations map[string]string) VMLogin {
	return VMLogin{Namespace: namespace, Name: name, Secret: annotations[markers.Credentials], Owner: annotations[LoginOwnerAnnotation]}
}

// Original returns the VM from which the reference to the Secret was copied. It returns "" if nothing shows that: the
// record is absent or unreadable, or it is about another Secret, so that somebody has chosen this one since.
func (l VMLogin) Original() string {
	owner := parseLoginOwner(l.Owner)
	if l.Secret == "" || owner.Secret != l.Secret || owner.VM == l.Name {
		return ""
	}
	return owner.VM
}

// Check returns an error if the VM must not accept the login in its Secret. The error says how to change that.
func (l VMLogin) Check() error {
	original := l.Original()
	if original == "" {
		return nil
	}
	// Anybody who may edit the VM can write these values, so they are quoted and limited to the length of a name.
	return fmt.Errorf("the VM is a copy of %.253q, so it does not accept the login in Secret %.253q; name another Secret in its "+
		`annotation %s, or run "kubectl annotate vm %s -n %s %s-" to share the login`,
		original, l.Secret, markers.Credentials, l.Name, l.Namespace, LoginOwnerAnnotation)
}

// NextOwner returns the value that [LoginOwnerAnnotation] should have, or "" for none.
func (l VMLogin) NextOwner() string {
	isNewer := parseLoginOwner(l.Owner).Version > loginOwnerVersion
	if isNewer || l.Original() != "" {
		return l.Owner
	}
	if l.Secret == "" { // a record that stayed would refuse a Secret that is shared on purpose later
		return ""
	}
	return Encode(LoginOwner{Version: loginOwnerVersion, VM: l.Name, Secret: l.Secret})
}
