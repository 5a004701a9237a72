package replace

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func storage(size string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}
}

func storageQuota(hard, used string) *corev1.ResourceQuota {
	q := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "storage"}}
	q.Spec.Hard = corev1.ResourceList{corev1.ResourceRequestsStorage: resource.MustParse(hard)}
	q.Status.Used = corev1.ResourceList{corev1.ResourceRequestsStorage: resource.MustParse(used)}
	return q
}

func fromClaim(name string) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		o.Plane.Spec.RootDisk.Source = &v1alpha1.DiskSource{PVC: &v1alpha1.SourceObject{Name: name}}
	}
}

// bootsFrom lets a template name the boot disk of a member that runs on the DataVolume "own".
func bootsFrom(name string) func(*quorum.Objects) {
	return func(o *quorum.Objects) {
		template := `{"spec": {"volumes": [{"name": "root", "dataVolume": {"name": "` + name + `"}}]}}`
		o.Plane.Spec.Members = []v1alpha1.Member{{Name: replaced, Template: &runtime.RawExtension{Raw: []byte(template)}}}
		o.VMs[0].Spec.Template.Spec.Volumes[0].DataVolume.Name = "own"
	}
}

func TestNothingIsDeletedThatCannotBeCreatedAgain(t *testing.T) {
	limits := &corev1.LimitRange{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "limits"}}
	limits.Spec.Limits = []corev1.LimitRangeItem{{Type: corev1.LimitTypePersistentVolumeClaim, Max: storage("100Gi")}}
	large := newClaim("golden", nil)
	large.Spec.Resources.Requests = storage("400Gi")
	for want, c := range map[string]struct {
		edit  func(*quorum.Objects)
		extra client.Object
	}{
		"ResourceQuota storage lacks":            {extra: storageQuota("400Gi", "300Gi")},
		"LimitRange limits rejects":              {extra: limits},
		"site/golden does not exist":             {edit: fromClaim("golden")},
		"one of the disks that would be deleted": {edit: fromClaim("prod-0-root")},
		"DataSource site/golden does not exist": {edit: func(o *quorum.Objects) {
			o.Plane.Spec.RootDisk.SourceRef = &v1alpha1.DiskSourceRef{SourceObject: v1alpha1.SourceObject{Name: "golden"}}
		}},
		"user data Secret data does not exist": {edit: func(o *quorum.Objects) { o.Plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"data"}} }},
		"would keep its boot disk own":         {edit: bootsFrom("own")},
		"mistyped, which a template names":     {edit: bootsFrom("mistyped")},
		"needs more than the 120Gi of":         {edit: fromClaim("golden"), extra: large},
	} {
		t.Run(want, func(t *testing.T) {
			inCluster(t, c.edit, func(t *testing.T, cluster *cluster) {
				if c.extra != nil {
					cluster.create(c.extra)
				}
				require.ErrorContains(t, cluster.run(cluster.options()), want)
				require.Empty(t, cluster.writes)
			})
		})
	}
}

func (c *cluster) setRootSize(size string) {
	var claim corev1.PersistentVolumeClaim
	require.True(c.t, c.exists("prod-0-root", &claim))
	claim.Spec.Resources.Requests = storage(size)
	require.NoError(c.t, c.Update(c.t.Context(), &claim))
}

func TestOldDisksMakeRoomInTheQuota(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.create(storageQuota("400Gi", "300Gi"))
		c.setRootSize("100Gi")
		require.NoError(t, c.run(c.options()))
		require.NotContains(t, c.out.String(), "ResourceQuota")
	})
}

func TestQuotaMustHaveRoomForTheSecondClaimOnCSIStorage(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.useCSI()
		c.create(storageQuota("400Gi", "300Gi"))
		c.setRootSize("100Gi")
		require.ErrorContains(t, c.run(c.options()), "not for the temporary claims")
		require.Empty(t, c.writes)
	})
}

func TestNothingIsDeletedOutsideTheControllersNamespaces(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: markers.Product, Name: markers.TargetHealthLease}}
		hosting.Freshness{Renewed: time.Now(), Duration: time.Hour, Namespaces: "other"}.StoreIn(lease)
		c.create(lease)
		require.ErrorContains(t, c.run(c.options()), "add site to the chart value managedNamespaces")
		require.Empty(t, c.writes)
	})
}

func TestBootDiskWithoutTheImageIsPointedOut(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) {
		fromClaim("golden")(o)
		disks := `[{"name": "root", "bootOrder": 9}, {"name": "etcd", "bootOrder": 1}]`
		o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": {"devices": {"disks": ` + disks + `}}}}`)}
	}, func(t *testing.T, c *cluster) {
		c.create(newClaim("golden", nil))
		o := c.options()
		o.DryRun = true
		require.NoError(t, c.run(o))
		require.Contains(t, c.out.String(), "boots from prod-0-etcd first, which does not get the image")
	})
}

func TestSmallerDiskIsPointedOut(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.setRootSize("1200Gi")
		require.NoError(t, c.run(c.options()))
		require.Contains(t, c.out.String(), "prod-0-root has 120Gi, which is less than the old one")
	})
}

func TestDiskIsNotCalledSmallerThanAnExpansionThatNeverHappened(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.setRootSize("1200Gi")
		var claim corev1.PersistentVolumeClaim
		require.True(t, c.exists("prod-0-root", &claim))
		claim.Status.Capacity = storage("128Gi")
		require.NoError(t, c.Status().Update(t.Context(), &claim))
		require.NoError(t, c.run(c.options()))
		require.NotContains(t, c.out.String(), "less than the old one")
	})
}

func TestSourceThatCannotBeCheckedIsNotReportedAsPassed(t *testing.T) {
	fromRegistry := func(o *quorum.Objects) {
		o.Plane.Spec.RootDisk.Source = &v1alpha1.DiskSource{Registry: &cdiv1.DataVolumeSourceRegistry{URL: new("docker://registry.example.com/os")}}
	}
	inCluster(t, fromRegistry, func(t *testing.T, c *cluster) {
		o := c.options()
		o.DryRun = true
		require.NoError(t, c.run(o))
		require.Regexp(t, "(?s)could not be made for the new VM: image.*not every check could be made", c.out.String())
	})
}

func TestUnreadableUserDataIsJudgedByTheControllersStatus(t *testing.T) {
	for problem, want := range map[string]string{
		"": "could not be made for the new VM: user-data",
		"its user data Secret data does not exist": "user data Secret data does not exist",
	} {
		withUserData := func(o *quorum.Objects) {
			o.Plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"data"}}
			o.Plane.Status.Members[0].UserDataProblem = problem
			source := kubevirtv1.VolumeSource{CloudInitNoCloud: &kubevirtv1.CloudInitNoCloudSource{UserDataSecretRef: &corev1.LocalObjectReference{Name: "data"}}}
			spec := &o.VMs[0].Spec.Template.Spec
			spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: vmpolicy.UserDataDisk, VolumeSource: source})
		}
		inCluster(t, withUserData, func(t *testing.T, c *cluster) {
			c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
				Get: func(ctx context.Context, api client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
					if _, isSecret := o.(*corev1.Secret); isSecret {
						return apierrors.NewForbidden(corev1.Resource("secrets"), key.Name, errors.New("denied"))
					}
					return api.Get(ctx, key, o, options...)
				},
			})
			o := c.options()
			o.DryRun = true
			err := c.run(o)
			require.Equal(t, problem != "", err != nil, err)
			require.Contains(t, fmt.Sprint(c.out.String(), err), want)
		})
	}
}
