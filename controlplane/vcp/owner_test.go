package vcp

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestControlPlaneIsNeverTheOnlyOwnerOfAVM(t *testing.T) {
	for name, release := range map[string]func(*testEnv){
		"created": func(s *testEnv) { s.deleteVM("prod-0") },
		"reclaimed": func(s *testEnv) {
			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.OwnerReferences = nil })
		},
		"adopted": func(s *testEnv) {
			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) {
				vm.OwnerReferences = nil
				delete(vm.Labels, markers.ManagedBy)
				vm.Annotations[markers.Adopt] = string(s.plane().UID)
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			release(s)
			check := func(o client.Object) {
				if _, isVM := o.(*kubevirtv1.VirtualMachine); isVM && metav1.IsControlledBy(o, s.plane()) {
					require.True(t, managed.IsOwnedByNamespace(o), "the garbage collector could delete %s", o.GetName())
				}
			}
			s.reconciler.Client = interceptor.NewClient(s.client.(client.WithWatch), interceptor.Funcs{
				Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
					check(o)
					return c.Create(ctx, o, options...)
				},
				Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
					check(o)
					return c.Patch(ctx, o, patch, options...)
				},
			})
			s.settle()
			require.Len(t, fetch[kubevirtv1.VirtualMachine](s, "prod-0").OwnerReferences, 2)
		})
	}
}
