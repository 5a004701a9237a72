package credentials

import (
	"crypto/sha256"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestPasswordWithALineBreakWorksAndGetsOneEvent(t *testing.T) {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "own", Labels: map[string]string{markers.Credentials: "true"}},
		Data:       map[string][]byte{"username": []byte("admin"), "password": []byte("walnut-42\n")},
	}
	env := newTestEnv(t)
	env.reconciler.HashCost = 0
	s := env.scope()
	entry, err := s.hashEntry("prod-0", secret, nil)
	require.NoError(t, err)
	_, err = s.hashEntry("prod-0", secret, entry)
	require.NoError(t, err)

	var stored markers.BMCCredentials
	require.NoError(t, json.Unmarshal(entry, &stored))
	require.NoError(t, bcrypt.CompareHashAndPassword([]byte(stored.Hash), secret.Data["password"]))
	cost, err := bcrypt.Cost([]byte(stored.Hash))
	require.NoError(t, err)
	require.Equal(t, bcrypt.DefaultCost, cost)
	require.Len(t, env.events, 1)
	require.Contains(t, <-env.events, "Warning SuspiciousPassword The password in Secret own contains a line break")
}

func TestOnlyGeneratedPasswordsAreStoredWithADigest(t *testing.T) {
	const unmarked = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	tests := map[string]struct {
		password           string
		provided, isDigest bool
	}{
		"new member":                       {isDigest: true},
		"member of 0.3.0":                  {password: unmarked, isDigest: true},
		"recreated with a chosen password": {password: "walnut-42"},
		"provided and generated":           {password: auth.GeneratePassword(), provided: true, isDigest: true},
		"provided and only looks random":   {password: unmarked, provided: true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t).scope()
			secret := s.generateSecret("prod-0", "prod-0-bmc")
			if tc.password != "" {
				secret.Data["password"] = []byte(tc.password)
			}
			if tc.provided {
				delete(secret.Labels, markers.ManagedBy)
			}
			entry, err := s.hashEntry("prod-0", secret, nil)
			require.NoError(t, err)
			var stored markers.BMCCredentials
			require.NoError(t, json.Unmarshal(entry, &stored))
			require.NoError(t, bcrypt.CompareHashAndPassword([]byte(stored.Hash), secret.Data["password"]), "released servers need the hash")
			if sum := sha256.Sum256(secret.Data["password"]); tc.isDigest {
				require.Equal(t, sum[:], stored.SHA256)
			} else {
				require.Nil(t, stored.SHA256)
			}
		})
	}
}
