package compat

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"net/http"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	loginSystem = "/redfish/v1/Systems/cp1.node-0"
	accountsURI = "/redfish/v1/AccountService/Accounts"
)

// checkCreatedAccounts requires that the new replica accepts what the release has stored, and that the release's writes neither
// lose an account of the new replica nor leave a changed password valid.
func (u *rollingUpdate) checkCreatedAccounts() {
	create := func(replica harness.Client, user, password string) {
		created := replica.With(admin).Do(u.T, "POST "+accountsURI, map[string]string{"UserName": user, "Password": password, "RoleId": "Operator"})
		require.Equal(u.T, http.StatusCreated, created.Status, created.Text)
	}
	generated := auth.GeneratePassword()
	create(u.current, "fence", generated)
	session := u.logIn(u.current, "fence", generated)

	// These rewrite all accounts and all sessions.
	create(u.released, "old", "chosen-password")
	u.logIn(u.released, "old", "chosen-password")
	u.logIn(u.released, "admin", "admin-password")
	u.requireStatus(u.current, http.StatusOK, session, harness.Basic("fence", generated))
	u.requireNoLockout("fence", generated)

	changed := u.released.With(admin).Do(u.T, "PATCH "+accountsURI+"/fence", map[string]string{"Password": "another-password"})
	require.Equal(u.T, http.StatusOK, changed.Status, changed.Text)
	for _, replica := range []harness.Client{u.released, u.current} {
		u.requireStatus(replica, http.StatusUnauthorized, session, harness.Basic("fence", generated))
	}
}

// checkMember writes a member's entry as controllers up to 0.3.0 have stored it, and then with its digest.
func (u *rollingUpdate) checkMember() {
	password := rand.Text()
	hash, err := auth.HashPassword(password)
	require.NoError(u.T, err)
	secretWith := func(sum []byte) *corev1.Secret {
		entry, err := json.Marshal(markers.BMCCredentials{Version: 1, Namespace: "cp1", Name: "node-0", Username: "member", Hash: hash, SHA256: sum})
		require.NoError(u.T, err)
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: markers.CredentialsSecret}, Data: map[string][]byte{string(u.vm().UID): entry}}
	}
	_, err = u.kube.CoreV1().Secrets("cp1").Create(u.Context(), secretWith(nil), metav1.CreateOptions{})
	require.NoError(u.T, err)
	session := u.logIn(u.released, "member", password)

	sum := sha256.Sum256([]byte(password))
	_, err = u.kube.CoreV1().Secrets("cp1").Update(u.Context(), secretWith(sum[:]), metav1.UpdateOptions{})
	require.NoError(u.T, err)
	u.requireNoLockout("member", password)
	u.requireStatus(u.current, http.StatusOK, session)
	u.logIn(u.current, "member", password)
}

// logIn opens a session on a replica, and requires that the new replica accepts it and the password.
func (u *rollingUpdate) logIn(replica harness.Client, user, password string) (session http.Header) {
	u.Helper()
	u.requireStatus(replica, http.StatusOK, harness.Basic(user, password))
	opened := replica.Do(u.T, "POST /redfish/v1/SessionService/Sessions", map[string]string{"UserName": user, "Password": password})
	require.Equal(u.T, http.StatusCreated, opened.Status, opened.Text)
	session = http.Header{"X-Auth-Token": opened.Header["X-Auth-Token"]}
	u.requireStatus(u.current, http.StatusOK, session, harness.Basic(user, password))
	return session
}

// requireStatus waits until the replica answers each login with the status.
func (u *rollingUpdate) requireStatus(replica harness.Client, status int, logins ...http.Header) {
	u.Helper()
	for _, login := range logins {
		requireEventually(u.T, status, func() any { return replica.With(login).Do(u.T, "GET "+loginSystem, nil).Status }, replica.URL)
	}
}

// requireNoLockout waits until the new replica accepts the password right after enough guesses for a lockout.
func (u *rollingUpdate) requireNoLockout(user, password string) {
	u.Helper()
	requireEventually(u.T, http.StatusOK, func() any {
		for range auth.LockoutThreshold {
			u.current.As(user, rand.Text()).Do(u.T, "GET "+loginSystem, nil)
		}
		return u.current.As(user, password).Do(u.T, "GET "+loginSystem, nil).Status
	}, "the generated password is locked out")
}
