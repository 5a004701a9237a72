package vmpolicy

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// MemberLogin returns the credentials in a Secret that a VirtualizedControlPlane names. An error completes the sentence
// "the Secret NAME".
func MemberLogin(secret *corev1.Secret) (bmc.Login, error) {
	login, err := readLogin(secret)
	if err != nil {
		return bmc.Login{}, err
	}
	if err := auth.CheckLogin(login.Username, login.Password); err != nil {
		return bmc.Login{}, err
	}
	return login, nil
}

// VMLogin returns the credentials in a Secret that a VM's annotation names. Such a Secret must opt in by its type too,
// and its password may be short. An error completes the sentence "the Secret NAME".
func VMLogin(secret *corev1.Secret) (bmc.Login, error) {
	login, err := readLogin(secret)
	if err != nil {
		return bmc.Login{}, err
	}
	if secret.Type != markers.Credentials && secret.Type != corev1.SecretTypeBasicAuth {
		return bmc.Login{}, fmt.Errorf("needs the type %s or %s", markers.Credentials, corev1.SecretTypeBasicAuth)
	}
	if !auth.ValidName(login.Username) {
		return bmc.Login{}, errors.New("needs a username of up to 63 letters, digits, underscores, hyphens and dots, without a line break")
	}
	if _, err := auth.PlainPassword(login.Password); err != nil {
		return bmc.Login{}, fmt.Errorf("is unusable: %w", err)
	}
	return login, nil
}

// readLogin requires the label by which a Secret opts in. Otherwise anyone who can write a spec or annotate a VM could
// have any Secret of the namespace sent to a server of their choice, or guess passwords against it.
func readLogin(secret *corev1.Secret) (bmc.Login, error) {
	if secret.Labels[markers.Credentials] != "true" {
		return bmc.Login{}, fmt.Errorf("has no label %s=true", markers.Credentials)
	}
	login := bmc.Login{
		Username: string(secret.Data[corev1.BasicAuthUsernameKey]),
		Password: string(secret.Data[corev1.BasicAuthPasswordKey]),
	}
	if login.Username == "" || login.Password == "" {
		return bmc.Login{}, errors.New("lacks username or password")
	}
	return login, nil
}
