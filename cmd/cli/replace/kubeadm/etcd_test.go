package kubeadm

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

const oneVoter = `{"members": [{"ID": 18364758544493064720, "name": "prod-0", "clientURLs": ["https://192.0.2.20:2379"]}]}`

// answering returns a cluster whose etcdctl prints these outputs.
func answering(list, health string) *Cluster {
	return &Cluster{Exec: func(_ context.Context, _ *corev1.Pod, command []string) ([]byte, error) {
		if slices.Contains(command, "list") {
			return []byte(list), nil
		}
		return []byte(health), errors.New("command terminated with exit code 1")
	}}
}

func TestALostOutputIsNeitherAnEmptyListNorGoodHealth(t *testing.T) {
	for _, c := range []*Cluster{answering("", "[]"), answering("{}", "[]"), answering(oneVoter[:40], "[]"), answering(oneVoter, "")} {
		_, err := c.EtcdMembers(t.Context(), &corev1.Pod{})
		require.ErrorContains(t, err, "failed in the target cluster's pod")
	}
	members, err := answering(oneVoter, "[]").EtcdMembers(t.Context(), &corev1.Pod{})
	require.NoError(t, err)
	require.Equal(t, "fedcba9876543210", members[0].ID)
	require.False(t, members[0].IsHealthyVoter())
}

func TestEtcdctlUsesThePodsOwnCertificates(t *testing.T) {
	pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "etcd", Command: []string{
		"etcd", "--peer-trusted-ca-file=/pki/peer-ca.crt", "--trusted-ca-file=/pki/ca.crt", "--peer-cert-file=/pki/peer.crt", "--peer-key-file=/pki/peer.key",
	}}}}}
	var got []string
	c := &Cluster{Exec: func(_ context.Context, _ *corev1.Pod, command []string) ([]byte, error) {
		got = command
		return nil, nil
	}}
	require.NoError(t, c.RemoveEtcdMember(t.Context(), pod, "abc"))
	require.Subset(t, got, []string{"--cacert=/pki/ca.crt", "--cert=/pki/peer.crt", "--key=/pki/peer.key"})
}

func FuzzEtcdctlOutput(f *testing.F) {
	f.Add(oneVoter, `[{"endpoint": "https://192.0.2.20:2379", "health": true}]`)
	f.Fuzz(func(t *testing.T, list, health string) {
		members, err := answering(list, health).EtcdMembers(t.Context(), &corev1.Pod{})
		require.Equal(t, err == nil, len(members) > 0)
	})
}
