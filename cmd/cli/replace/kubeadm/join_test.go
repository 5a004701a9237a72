package kubeadm

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

const tokenSecret = "0123456789abcdef"

func newToken(id, expiration, usage string) client.Object {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "bootstrap-token-" + id, UID: types.UID(id)},
		Type:       corev1.SecretTypeBootstrapToken,
		Data: map[string][]byte{
			"token-id": []byte(id), "token-secret": []byte(tokenSecret), "expiration": []byte(expiration), "usage-bootstrap-authentication": []byte(usage),
		},
	}
}

func TestJoinNeedsTheUserDatasTokenAndTheCertificatesToLast(t *testing.T) {
	const past, soon, later = "2026-01-01T11:00:00Z", "2026-01-01T12:05:00Z", "2026-01-01T14:00:00Z"
	now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	certificates := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: metav1.NamespaceSystem, Name: "kubeadm-certs", OwnerReferences: []metav1.OwnerReference{{UID: "timer1"}},
	}}
	timer, token := newToken("timer1", later, ""), newToken("abcdef", later, "true")
	const userData = "kubeadm join --token abcdef." + tokenSecret + "\n"
	for name, tc := range map[string]struct {
		objects        []client.Object
		userData, want string
	}{
		"all last":                     {[]client.Object{certificates, timer, token}, userData, ""},
		"a token that never expires":   {[]client.Object{certificates, timer, newToken("abcdef", "", "true")}, userData, ""},
		"encoded user data":            {[]client.Object{certificates, timer, token}, "H4sIAAAA", ""},
		"only the certificates' timer": {[]client.Object{certificates, timer}, "", "no bootstrap token"},
		"an expired token":             {[]client.Object{certificates, timer, newToken("abcdef", past, "true")}, userData, "no bootstrap token"},
		"a token that expires soon":    {[]client.Object{certificates, timer, newToken("abcdef", soon, "true")}, userData, "no bootstrap token"},
		"a malformed expiration":       {[]client.Object{certificates, timer, newToken("abcdef", "tomorrow", "true")}, userData, "no bootstrap token"},
		"the old token in the Secret":  {[]client.Object{certificates, timer, newToken("newone", later, "true")}, userData, "token in the user data has expired"},
		"no certificates":              {[]client.Object{token}, userData, "no Secret kubeadm-certs"},
		"certificates that go soon":    {[]client.Object{certificates, newToken("timer1", soon, ""), token}, userData, "kubeadm-certs expires within"},
	} {
		t.Run(name, func(t *testing.T) {
			secretType := func(o client.Object) []string { return []string{string(o.(*corev1.Secret).Type)} }
			c := Cluster{Client: fake.NewClientBuilder().WithIndex(&corev1.Secret{}, "type", secretType).WithObjects(tc.objects...).Build()}
			err := c.CheckJoin(t.Context(), []byte(tc.userData), now)
			if tc.want == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.want)
			require.ErrorContains(t, err, "kubeadm init phase upload-certs")
			require.NotContains(t, err.Error(), tokenSecret)
		})
	}
}
