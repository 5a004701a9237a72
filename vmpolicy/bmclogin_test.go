package vmpolicy

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func FuzzSecretLoginSurvivesBasicAuthentication(f *testing.F) {
	f.Add("admin", "a long password: with a colon")
	f.Add("a:b", "a long enough password")
	f.Fuzz(func(t *testing.T, user, password string) {
		secret := &corev1.Secret{Type: corev1.SecretTypeBasicAuth, Data: map[string][]byte{"username": []byte(user), "password": []byte(password)}}
		secret.Labels = map[string]string{markers.Credentials: "true"}
		for _, read := range []func(*corev1.Secret) (bmc.Login, error){MemberLogin, VMLogin} {
			if login, err := read(secret); err == nil {
				r := http.Request{Header: http.Header{"Authorization": {login.Authorization()}}}
				sentUser, sentPassword, _ := r.BasicAuth()
				require.Equal(t, bmc.Login{Username: user, Password: password}, bmc.Login{Username: sentUser, Password: sentPassword})
			}
		}
	})
}
