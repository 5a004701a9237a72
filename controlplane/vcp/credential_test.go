package vcp

import (
	"crypto/sha256"
	"encoding/json"
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestPasswordWithALineBreakWorksAndGetsOneEvent(t *testing.T) {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "own", Labels: map[string]string{markers.Credentials: "true"}},
		Data:       map[string][]byte{"username": []byte("admin"), "password": []byte("walnut-42\n")},
	}
	recorder := events.NewFakeRecorder(2)
	s := &scope{Reconciler: &Reconciler{Logger: slog.New(slog.DiscardHandler)}, Objects: &quorum.Objects{}}
	s.Live, s.Recorder = fake.NewClientBuilder().WithObjects(secret).Build(), recorder
	s.Plane = &v1alpha1.VirtualizedControlPlane{}
	s.Plane.Spec.BMC.SecretNames = []string{secret.Name}
	entry, err := s.hashEntry(t.Context(), "cp-0", nil)
	require.NoError(t, err)
	_, err = s.hashEntry(t.Context(), "cp-0", entry)
	require.NoError(t, err)

	var stored markers.BMCCredentials
	require.NoError(t, json.Unmarshal(entry, &stored))
	require.NoError(t, bcrypt.CompareHashAndPassword([]byte(stored.Hash), secret.Data["password"]))
	cost, err := bcrypt.Cost([]byte(stored.Hash))
	require.NoError(t, err)
	require.Equal(t, bcrypt.DefaultCost, cost)
	require.Len(t, recorder.Events, 1)
	require.Contains(t, <-recorder.Events, "Warning SuspiciousPassword The password in Secret own contains a line break")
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
			s := &scope{Reconciler: &Reconciler{}, Objects: &quorum.Objects{Plane: &v1alpha1.VirtualizedControlPlane{}}}
			s.hashCost = bcrypt.MinCost
			s.Plane.Name = "cp"
			secret := s.generateSecret("cp-0", "cp-0-bmc")
			if tc.password != "" {
				secret.Data["password"] = []byte(tc.password)
			}
			if tc.provided {
				delete(secret.Labels, markers.ManagedBy)
				s.Plane.Spec.BMC.SecretNames = []string{secret.Name}
			}
			s.Live = fake.NewClientBuilder().WithObjects(secret).Build()
			entry, err := s.hashEntry(t.Context(), "cp-0", nil)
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

func TestRunningCloneOfAMemberGetsNoLogin(t *testing.T) {
	s := newVMCluster(t, func(o *quorum.Objects) {
		const name = "copy" // it keeps the label and the owner reference
		o.VMs[2].Name, o.VMIs[2].Name, o.Plane.Status.Members[2].Name = name, name, name
		o.Launchers[2].OwnerReferences[0].Name = name
	}).scope()
	s.readLogins(t.Context(), nil)
	require.NotEmpty(t, s.logins.entries[string(s.group.Member("prod-0").VM.UID)])
	require.NotContains(t, s.logins.entries, string(s.group.Member("copy").VM.UID))
}

func TestMemberThatIsTakenBackGetsItsLoginAgain(t *testing.T) {
	for name, losesOwnerFirst := range map[string]bool{"found without an owner": true, "loses its owner": false} {
		t.Run(name, func(t *testing.T) {
			s := newVMCluster(t, func(*quorum.Objects) {}).scope()
			vm := s.group.Member("prod-0").VM
			owners, uid := vm.OwnerReferences, string(vm.UID)
			s.readLogins(t.Context(), nil)
			stored := map[string][]byte{uid: s.logins.entries[uid]}
			require.NotEmpty(t, stored[uid])

			vm.OwnerReferences = nil
			if losesOwnerFirst {
				s.readLogins(t.Context(), stored)
			}
			require.True(t, s.hasFreshLogins())
			require.Nil(t, s.logins.entries[uid])

			vm.OwnerReferences = owners
			require.False(t, s.hasFreshLogins(), "its Secret must be read")
		})
	}
}
