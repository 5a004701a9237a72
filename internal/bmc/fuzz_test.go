package bmc

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func FuzzErrorResponseIsPrintable(f *testing.F) {
	f.Add(409, `{"error":{"code":"Base.1.22.ResourceInUse","message":"a\u001b[2J\nb"}}`)
	f.Add(400, "<html>")
	f.Fuzz(func(t *testing.T, status int, body string) {
		err := (&Client{}).statusError(&http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(body))})
		require.True(t, HasStatus(err, status))
		require.False(t, strings.ContainsFunc(err.Error(), unicode.IsControl))
	})
}

func FuzzSecretLoginSurvivesBasicAuthentication(f *testing.F) {
	f.Add("admin", "a long password: with a colon")
	f.Add("a:b", "a long enough password")
	f.Fuzz(func(t *testing.T, user, password string) {
		secret := &corev1.Secret{Type: corev1.SecretTypeBasicAuth, Data: map[string][]byte{"username": []byte(user), "password": []byte(password)}}
		secret.Labels = map[string]string{markers.Credentials: "true"}
		for _, read := range []func(*corev1.Secret) (Login, error){MemberLogin, VMLogin} {
			if login, err := read(secret); err == nil {
				r := http.Request{Header: http.Header{"Authorization": {login.Authorization()}}}
				sentUser, sentPassword, _ := r.BasicAuth()
				require.Equal(t, Login{user, password}, Login{sentUser, sentPassword})
			}
		}
	})
}
