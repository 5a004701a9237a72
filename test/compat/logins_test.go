package compat

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const (
	loginSystem = "/redfish/v1/Systems/cp1.node-0"
	accountsURI = "/redfish/v1/AccountService/Accounts"
)

func TestReleasedAndNewReplicasShareLogins(t *testing.T) {
	tier.Full(t, "builds the baseline from the Git history")
	t.Parallel()
	_, program := harness.Release(t, harness.Baseline)
	u := startRollingUpdate(t, program, "--namespace", "cp1")
	u.logInEverywhere("admin", "admin-password")
	u.checkCreatedAccounts()
	u.checkMember()
}

func (u *rollingUpdate) checkCreatedAccounts() {
	create := func(replica harness.Client, user, password string) {
		created := replica.With(admin).Do(u.T, "POST "+accountsURI, map[string]string{"UserName": user, "Password": password, "RoleId": "Operator"})
		require.Equal(u.T, http.StatusCreated, created.Status, created.Text)
	}
	released, current, generated := u.replicas[0], u.replicas[1], auth.GeneratePassword()
	create(current, "fence", generated)
	sessions := u.logInEverywhere("fence", generated)

	create(released, "old", "chosen-password") // rewrites all accounts
	u.logInEverywhere("old", "chosen-password")
	u.requireStatus(http.StatusOK, append(sessions, harness.Basic("fence", generated))...)

	create(current, "rotated", generated)
	sessions = u.logInEverywhere("rotated", generated)
	u.requireNoLockout("rotated", generated)
	changed := released.With(admin).Do(u.T, "PATCH "+accountsURI+"/rotated", map[string]string{"Password": "another-password"})
	require.Equal(u.T, http.StatusOK, changed.Status, changed.Text)
	u.requireStatus(http.StatusUnauthorized, append(sessions, harness.Basic("rotated", generated))...)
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
	sessions := u.logInEverywhere("member", password)

	sum := sha256.Sum256([]byte(password))
	_, err = u.kube.CoreV1().Secrets("cp1").Update(u.Context(), secretWith(sum[:]), metav1.UpdateOptions{})
	require.NoError(u.T, err)
	u.requireNoLockout("member", password)
	u.requireStatus(http.StatusOK, sessions...)
	u.logInEverywhere("member", password)
}

// logInEverywhere opens a session on each replica, and requires that both accept it and the password.
func (u *rollingUpdate) logInEverywhere(user, password string) (sessions []http.Header) {
	u.Helper()
	u.requireStatus(http.StatusOK, harness.Basic(user, password))
	for _, replica := range u.replicas {
		opened := replica.Do(u.T, "POST /redfish/v1/SessionService/Sessions", map[string]string{"UserName": user, "Password": password})
		require.Equal(u.T, http.StatusCreated, opened.Status, opened.Text)
		sessions = append(sessions, http.Header{"X-Auth-Token": opened.Header["X-Auth-Token"]})
	}
	u.requireStatus(http.StatusOK, sessions...)
	return sessions
}

// requireStatus waits until both replicas answer each login with the status.
func (u *rollingUpdate) requireStatus(status int, logins ...http.Header) {
	u.Helper()
	for _, replica := range u.replicas {
		for _, login := range logins {
			requireEventually(u.T, status, func() any { return replica.With(login).Do(u.T, "GET "+loginSystem, nil).Status }, replica.URL)
		}
	}
}

// requireNoLockout waits until the new replica accepts the password right after enough guesses for a lockout.
func (u *rollingUpdate) requireNoLockout(user, password string) {
	u.Helper()
	requireEventually(u.T, http.StatusOK, func() any {
		for range auth.LockoutThreshold {
			u.replicas[1].As(user, rand.Text()).Do(u.T, "GET "+loginSystem, nil)
		}
		return u.replicas[1].As(user, password).Do(u.T, "GET "+loginSystem, nil).Status
	}, "the generated password is locked out")
}
