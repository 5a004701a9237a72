package hosting

import (
	"context"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func boundClaim(name string, affinity *corev1.VolumeNodeAffinity) []client.Object {
	return []client.Object{
		&corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: prod.Namespace, Name: name}, Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv-" + name}},
		&corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "pv-" + name}, Spec: corev1.PersistentVolumeSpec{NodeAffinity: affinity}},
	}
}

func TestVolumesAreReadOnlyIfAVMHasAnISOOrLacksANode(t *testing.T) {
	local := &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{}}
	for name, c := range map[string]struct {
		iso       string
		isPending bool
		err       error
		pinned    []string
		gets      int
	}{
		"empty drive":  {},
		"local ISO":    {iso: "local", pinned: []string{"local", "prod-0-root", "prod-1-root"}, gets: 3},
		"shared ISO":   {iso: "shared", pinned: []string{"prod-0-root", "prod-1-root"}, gets: 3},
		"no claim yet": {iso: "absent", pinned: []string{"prod-0-root", "prod-1-root"}, gets: 2},
		"invalid name": {iso: "a/b", pinned: []string{"prod-0-root", "prod-1-root"}, gets: 2},
		"no node":      {isPending: true, pinned: []string{"prod-0-root", "prod-1-root"}, gets: 2},
		"forbidden":    {iso: "local", err: errForbidden},
	} {
		o, gets := fixture.ControlPlane(prod.Namespace), 0
		if spec := &o.VMs[0].Spec.Template.Spec; c.iso != "" {
			spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, kubevirtv1.Disk{Name: "iso", DiskDevice: kubevirtv1.DiskDevice{CDRom: &kubevirtv1.CDRomTarget{}}})
			spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: "iso", VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: c.iso}}})
		}
		if c.isPending {
			o.VMIs[0].Status.NodeName = ""
		}
		o.Claims = nil
		reader := fake.NewClientBuilder().WithScheme(Scheme()).WithObjects(fixture.Namespaced(o)...).
			WithObjects(slices.Concat(boundClaim("local", local), boundClaim("shared", nil), boundClaim("prod-0-root", local), boundClaim("prod-1-root", local))...).
			WithInterceptorFuncs(interceptor.Funcs{Get: func(ctx context.Context, live client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
				if key == prod {
					return live.Get(ctx, key, o)
				}
				if _, isVolume := o.(*corev1.PersistentVolume); isVolume {
					gets++
				}
				if c.err != nil {
					return c.err
				}
				return live.Get(ctx, key, o)
			}}).Build()
		objects, err := Read(t.Context(), reader, prod)
		require.NoError(t, err, name)
		require.Equal(t, c.pinned, slices.Sorted(maps.Keys(objects.PinnedClaims)), name)
		require.Equal(t, c.gets, gets, name)
	}
}
