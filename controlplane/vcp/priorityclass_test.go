package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestPriorityClassIsCreatedButNeverChanged(t *testing.T) {
	cluster := fake.NewClientBuilder().Build()
	ensure := func() *schedulingv1.PriorityClass {
		require.NoError(t, ensurePriorityClass(t.Context(), &managed.Env{Client: cluster, Live: cluster}))
		class := &schedulingv1.PriorityClass{}
		require.NoError(t, cluster.Get(t.Context(), client.ObjectKey{Name: markers.MemberPriorityClass}, class))
		return class
	}
	class := ensure()
	require.EqualValues(t, memberPriority, class.Value)
	require.Equal(t, corev1.PreemptNever, *class.PreemptionPolicy)

	class.Value = 7
	require.NoError(t, cluster.Update(t.Context(), class))
	require.EqualValues(t, 7, ensure().Value)
}
