package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func useUserData(name string) func(*v1alpha1.VirtualizedControlPlaneSpec) {
	return func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.UserData = &v1alpha1.UserData{SecretNames: []string{name}}
	}
}

func (s *testEnv) createUserData(name, key string) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: name}, Data: map[string][]byte{key: []byte("#cloud-config")}}
	require.NoError(s, s.client.Create(s.Context(), secret))
	s.pass(userDataInterval)
}

func TestRolloutWaitsForTheUserDataInTheSpec(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(useUserData("data"))
	require.Empty(t, s.updated())
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "False", "UserDataUnusable"), "Secret data does not exist")
	s.requireCondition(v1alpha1.Drainable, "True", "NoMemberBlocked") // the VMs do not need it yet

	s.createUserData("data", "value")
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "False", "UserDataUnusable"), "nothing under the key userdata")

	modify(s, "data", func(secret *corev1.Secret) { secret.Data["userdata"] = secret.Data["value"] })
	s.pass(userDataInterval)
	require.Equal(t, "prod-0", s.evicted)
}

func TestEveryUnusableSecretIsNamed(t *testing.T) {
	s := newTestEnv(t)
	s.createUserData("second", "userdata")
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.UserData = &v1alpha1.UserData{SecretNames: []string{"first", "second", "third"}}
	})
	require.Equal(t, "prod-0 cannot start: its user data Secret first does not exist; prod-2 cannot start: its user data Secret third does not exist",
		s.requireCondition(v1alpha1.Provisioned, "False", "UserDataUnusable"))
}

// A generator of Secrets gives each version another name, and the old one is pruned.
func TestMemberWhoseOldUserDataIsGoneIsUpdatedButNotDrained(t *testing.T) {
	s := newTestEnv(t, withOldUserData)
	s.createUserData("new", "userdata")
	require.Contains(t, s.requireCondition(v1alpha1.Drainable, "False", "MemberCannotRestart"), "Secret old does not exist")

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = false })
	require.Equal(t, "prod-0", s.evicted)
	require.Equal(t, "new", vmpolicy.UserDataSecretOf(fetch[kubevirtv1.VirtualMachine](s, "prod-0")))
	require.Equal(t, "old", vmpolicy.UserDataSecretOf(fetch[kubevirtv1.VirtualMachine](s, "prod-1")))
}

// The two members have the same problem in the same words, and only the hung one may go.
func TestMissingUserDataOfAHungPeerDoesNotLetAHealthyMemberGo(t *testing.T) {
	s := newTestEnv(t, withOldUserData, hangs(1), func(o *quorum.Objects) { o.VMIs[0].Status.NodeName = "host-1" })
	s.createUserData("new", "userdata")
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused = false })
	require.Equal(t, "prod-1", s.evicted)
}

// withOldUserData pauses the change from the Secret old, which does not exist, to the Secret new.
func withOldUserData(o *quorum.Objects) {
	for i := range o.VMs {
		old := &kubevirtv1.CloudInitNoCloudSource{UserDataSecretRef: &corev1.LocalObjectReference{Name: "old"}}
		spec := &o.VMs[i].Spec.Template.Spec
		spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: vmpolicy.UserDataDisk, VolumeSource: kubevirtv1.VolumeSource{CloudInitNoCloud: old}})
	}
	o.Plane.Spec.Paused = true
	useUserData("new")(&o.Plane.Spec)
}
