package replace

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// createPlatform adds what a member needs from the hosting cluster, apart from nodes and storage.
func (c *cluster) createPlatform() {
	c.create(fixture.KubeVirt())
	c.create(fixture.CDI())
	c.create(fixture.Network(namespace))
}

func (c *cluster) addSpareNode() { c.create(fixture.Node(3)) }

func (c *cluster) remove(o client.Object) { require.NoError(c.t, c.Delete(c.t.Context(), o)) }

// requireRefusal requires that the command and its dry run refuse in the same words, and write nothing.
func (c *cluster) requireRefusal(o Options, want string) {
	c.t.Helper()
	o.DryRun = true
	dryRunErr := c.run(o)
	require.ErrorContains(c.t, dryRunErr, want)
	o.DryRun = false
	require.EqualError(c.t, c.run(o), dryRunErr.Error())
	require.Empty(c.t, c.writes)
}

// dryRunOutput requires that the dry run passes.
func (c *cluster) dryRunOutput(o Options) string {
	c.t.Helper()
	o.DryRun = true
	c.out.Reset()
	require.NoError(c.t, c.run(o))
	return c.out.String()
}

func cordonOldNode(o *quorum.Objects) { o.Nodes["host-0"].Spec.Unschedulable = true }

func memoryRequest(size string) []corev1.Container {
	return []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(size)}}}}
}

func (c *cluster) fillOldNode() {
	c.create(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "large"}, Spec: corev1.PodSpec{NodeName: "host-0", Containers: memoryRequest("120Gi")}})
}

func countQuota(name corev1.ResourceName, hard, used string) *corev1.ResourceQuota {
	q := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "objects"}}
	q.Spec.Hard = corev1.ResourceList{name: resource.MustParse(hard)}
	q.Status.Used = corev1.ResourceList{name: resource.MustParse(used)}
	return q
}

func TestRefusesForWhatKeepsTheNewVMFromStarting(t *testing.T) {
	for want, fault := range map[string]struct {
		edit  func(*quorum.Objects)
		plant func(*cluster)
	}{
		"network machines does not exist":     {plant: func(c *cluster) { c.remove(fixture.Network(namespace)) }},
		"KubeVirt is not deployed":            {plant: func(c *cluster) { c.remove(fixture.KubeVirt()) }},
		"CDI is not deployed":                 {plant: func(c *cluster) { c.remove(fixture.CDI()) }},
		"PriorityClass absent does not exist": {edit: func(o *quorum.Objects) { o.Plane.Spec.PriorityClassName = "absent" }},
		"storage class absent not found":      {edit: func(o *quorum.Objects) { o.Plane.Spec.RootDisk.StorageClassName = "absent" }},
		"Secret site/own does not exist":      {edit: func(o *quorum.Objects) { o.Plane.Spec.BMC.SecretNames = []string{"own"} }},
		"host-0 lacks memory":                 {plant: (*cluster).fillOldNode},
		"host-0 lacks CPU":                    {edit: func(o *quorum.Objects) { o.Plane.Spec.CPU = 400 }},
		"host-0 is cordoned; host-1 is ruled out by the placement of another member": {edit: cordonOldNode},
		"ResourceQuota objects lacks requests.memory":                                {plant: func(c *cluster) { c.create(countQuota(corev1.ResourceRequestsMemory, "40Gi", "34Gi")) }},
		"ResourceQuota objects lacks count/virtualmachines": {
			plant: func(c *cluster) { c.create(countQuota("count/virtualmachines.kubevirt.io", "2", "3")) },
		},
		"PersistentVolumeClaim prod-0-logs already exists": {
			edit: func(o *quorum.Objects) {
				o.Plane.Spec.DataDisks = append(o.Plane.Spec.DataDisks, v1alpha1.DataDisk{Name: "logs", Disk: v1alpha1.Disk{Size: "1Gi"}})
			},
			plant: func(c *cluster) {
				c.remove(&cdiv1.DataVolume{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "prod-0-logs"}})
				var claim corev1.PersistentVolumeClaim
				require.True(c.t, c.exists("prod-0-logs", &claim))
				claim.Labels = nil
				require.NoError(c.t, c.Update(c.t.Context(), &claim))
			},
		},
	} {
		t.Run(want, func(t *testing.T) {
			inCluster(t, fault.edit, func(_ *testing.T, c *cluster) {
				if fault.plant != nil {
					fault.plant(c)
				}
				c.requireRefusal(c.options(), want)
			})
		})
	}
}

func TestOldPodMakesRoomOnItsNodeAndInTheQuota(t *testing.T) {
	large := func(o *quorum.Objects) {
		o.Plane.Spec.Memory = "100Gi"
		o.VMIs[0].Spec.Domain.Memory.Guest = new(o.Plane.Spec.Memory.Quantity())
		o.Launchers[0].Spec.Containers = memoryRequest("101Gi")
	}
	inCluster(t, large, func(t *testing.T, c *cluster) {
		c.create(countQuota(corev1.ResourceRequestsMemory, "303Gi", "303Gi"))
		require.Contains(t, c.dryRunOutput(c.options()), "no check has failed")
	})
}

func TestOldDisksDoNotTieTheNewVMToTheirNode(t *testing.T) {
	inCluster(t, cordonOldNode, func(t *testing.T, c *cluster) {
		c.addSpareNode()
		onOldNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{"host-0"}}
		volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "local"}}
		volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: namespace, Name: "prod-0-root"}
		volume.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
			NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onOldNode}}},
		}}
		volume.Status.Phase = corev1.VolumeBound
		c.create(volume)
		require.Contains(t, c.dryRunOutput(c.options()), "no check has failed")
	})
}

func TestFailuresThatLetTheNewVMStartAreWarnings(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) {
		o.Plane.Spec.Cluster = v1alpha1.Cluster{APIVIPs: []v1alpha1.IP{"192.0.2.1"}, MachineNetworks: []v1alpha1.CIDR{"198.51.100.0/24"}}
		o.Plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"own", "peers", "peers"}}
		o.Nodes["host-1"].Spec.Unschedulable = true
	}, func(t *testing.T, c *cluster) {
		c.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "own"}, Data: map[string][]byte{"userdata": []byte("#cloud-config")}})
		out := c.dryRunOutput(c.options())
		require.Contains(t, out, "The check subnet fails, but does not keep the new VM from starting: API VIP")
		require.Contains(t, out, "The check user-data fails, but does not keep the new VM from starting: Member prod-1")
		require.NotRegexp(t, "spare node|PriorityClass|vCPU|hosts", out, "advice says nothing about the replacement")
	})
}

func TestSecretThatMembersShareCountsForTheOneThatIsReplaced(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) { o.Plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"shared"}} }, func(_ *testing.T, c *cluster) {
		o := c.options()
		o.Members = []string{"prod-2"}
		c.requireRefusal(o, "Member prod-2 cannot start")
	})
}

// hideOtherNamespaces denies the lists that a team may not make.
func (c *cluster) hideOtherNamespaces() {
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			switch list.(type) {
			case *corev1.PodList, *corev1.ServiceList, *corev1.PersistentVolumeList, *kubevirtv1.VirtualMachineList, *kubevirtv1.VirtualMachineInstanceList:
				if new(client.ListOptions).ApplyOptions(options).Namespace == "" {
					return apierrors.NewForbidden(corev1.Resource("any"), "", errors.New("no role"))
				}
			}
			return api.List(ctx, list, options...)
		},
	})
}

func TestATeamIsToldThatTheRoomOnTheNodesIsUnknown(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.fillOldNode()
		c.hideOtherNamespaces()
		require.Regexp(t, `(?s)could not be made for the new VM: hosts, storage-topology\..*not every check could be made`, c.dryRunOutput(c.options()))
	})
}

func TestATeamIsRefusedIfEvenEmptyNodesWouldNotDo(t *testing.T) {
	inCluster(t, cordonOldNode, func(_ *testing.T, c *cluster) {
		c.hideOtherNamespaces()
		c.requireRefusal(c.options(), "host-0 is cordoned")
	})
}

// withISO returns the options for an ISO of that size.
func (c *cluster) withISO(size string) Options {
	o := c.options()
	o.ISOSize = func(context.Context) (int64, error) { return new(resource.MustParse(size)).Value(), nil }
	return o
}

func TestQuotaMustHaveRoomForTheISO(t *testing.T) {
	for name, c := range map[string]struct {
		hard    string
		isOnCSI bool
		// holders are the members that own a volume with an earlier ISO.
		holders []int
		fits    bool
	}{
		"only the disks":           {hard: "9"},
		"no scratch space":         {hard: "10"},
		"with scratch space":       {hard: "11", fits: true},
		"no second claim on CSI":   {hard: "11", isOnCSI: true},
		"three claims on CSI":      {hard: "12", isOnCSI: true, fits: true},
		"in place of the old ISO":  {hard: "10", holders: []int{0}, fits: true},
		"beside an ISO that stays": {hard: "10", holders: []int{0, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			inCluster(t, nil, func(t *testing.T, cluster *cluster) {
				cluster.create(countQuota(corev1.ResourcePersistentVolumeClaims, c.hard, "9"))
				cluster.createISO(c.holders)
				if c.isOnCSI {
					cluster.useCSI()
				}
				cluster.dryRunOutput(cluster.options())
				if c.fits {
					cluster.dryRunOutput(cluster.withISO("1Gi"))
				} else {
					cluster.requireRefusal(cluster.withISO("1Gi"), "not for the ISO and its temporary claims: it lacks persistentvolumeclaims")
				}
			})
		})
	}
}

func (c *cluster) createISO(holders []int) {
	if holders == nil {
		return
	}
	volume := &cdiv1.DataVolume{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "iso"}}
	for _, i := range holders {
		volume.OwnerReferences = append(volume.OwnerReferences, metav1.OwnerReference{UID: c.original.VMs[i].UID})
	}
	c.create(volume)
	claim := newClaim(volume.Name, nil)
	claim.OwnerReferences = []metav1.OwnerReference{{UID: volume.UID}}
	c.create(claim)
}

func (c *cluster) useCSI() {
	var class storagev1.StorageClass
	require.NoError(c.t, c.Get(c.t.Context(), client.ObjectKey{Name: "standard"}, &class))
	class.Provisioner = "csi.test"
	require.NoError(c.t, c.Update(c.t.Context(), &class))
	c.create(&storagev1.CSIDriver{ObjectMeta: metav1.ObjectMeta{Name: class.Provisioner}})
}

func TestISOCountsWithItsSize(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.create(storageQuota("145Gi", "0"))
		require.NotContains(t, c.dryRunOutput(c.withISO("1Gi")), "quota")
		require.Contains(t, c.dryRunOutput(c.withISO("0")), "The size of the ISO is unknown")
		c.requireRefusal(c.withISO("8Gi"), "not for the ISO")
	})
}

func TestLimitRangeMustAdmitTheISO(t *testing.T) {
	inCluster(t, nil, func(_ *testing.T, c *cluster) {
		limits := &corev1.LimitRange{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "limits"}}
		limits.Spec.Limits = []corev1.LimitRangeItem{{Type: corev1.LimitTypePersistentVolumeClaim, Min: storage("5Gi")}}
		c.create(limits)
		c.dryRunOutput(c.withISO("6Gi"))
		c.requireRefusal(c.withISO("1Gi"), "LimitRange limits rejects the volume for the ISO")
	})
}
