package controlplane

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	// seededPerConfig makes 210 seeded templates in all.
	seededPerConfig = 70
	networkDevice   = "example.com/bridge"
)

// launcherLab has KubeVirt create the pods of members, and compares them with their predictions.
type launcherLab struct {
	*env
	kubeVirt *kubevirtv1.KubeVirt
	// specs has the VMs that are still to be compared.
	specs   map[string]sampleVM
	created int
	// fields has the paths that the compared templates have set.
	fields sets.Set[string]
}

// sampleVM is a member as the controller sends it, without the defaults of KubeVirt's webhook.
type sampleVM struct {
	vm    *kubevirtv1.VirtualMachine
	parts []string
}

func TestPredictedPodIsTheOneThatKubeVirtCreates(t *testing.T) {
	l := &launcherLab{env: newEnv(t), specs: map[string]sampleVM{}, fields: sets.New[string]()}
	l.create(`{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition,
	  metadata: {name: device, annotations: {k8s.v1.cni.cncf.io/resourceName: %s}}, spec: {config: '{"type": "bridge"}'}}`, networkDevice)
	for i := range 3 {
		l.create(`{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: disk-%d},
		  spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}`, i)
	}
	for seed, name := range slices.Sorted(maps.Keys(kubeVirtConfigs)) {
		restore := l.configure(kubeVirtConfigs[name])
		if name == "defaults" {
			for _, sample := range slices.Concat(predictableSamples...) {
				require.NoError(t, l.start(sample), sample)
			}
		}
		for random, started := rand.New(rand.NewPCG(uint64(seed), 0)), 0; started < seededPerConfig; {
			samples := pickSamples(random)
			// Some samples exclude each other, and before 1.10 there is no prediction for overcommitted hugepages.
			if vm, err := l.build(samples...); err == nil && len(l.launcher(vm).Unknown()) == 0 && l.start(samples...) == nil {
				started++
			}
		}
		require.Zero(t, l.compare(), name)
		restore()
	}
	require.Empty(t, sets.List(sets.New(capacity.KnownFields()...).Difference(l.fields)), "no sample sets these fields")

	l.configure("{}")
	for _, sample := range unpredictableSamples {
		require.NoError(t, l.start(sample), sample)
	}
	for name, pod := range l.waitPods() {
		launcher := l.launcher(l.specs[name].vm)
		require.NotEqual(t, actualShape(pod), predictedShape(launcher), l.specs[name].parts)
		require.NotEmpty(t, launcher.Unknown(), l.specs[name].parts)
	}
}

func pickSamples(random *rand.Rand) (samples []string) {
	for _, group := range predictableSamples {
		if random.IntN(4) == 0 {
			samples = append(samples, group[random.IntN(len(group))])
		}
	}
	return samples
}

// configure returns once virt-api and virt-controller use the configuration.
func (l *launcherLab) configure(patch string) (restore func()) {
	l.kubeVirt = &kubevirtv1.KubeVirt{}
	require.NoError(l, l.client.Get(l.ctx(), client.ObjectKey{Namespace: "kubevirt", Name: "kubevirt"}, l.kubeVirt))
	original, current := l.kubeVirt.DeepCopy(), l.kubeVirt
	restore = sync.OnceFunc(func() {
		require.NoError(l, l.client.Get(l.ctx(), client.ObjectKeyFromObject(current), current))
		original.ResourceVersion = current.ResourceVersion // keeps it out of the patch
		require.NoError(l, l.client.Patch(l.ctx(), original, client.MergeFrom(current)))
	})
	l.Cleanup(restore)
	l.patch(current, "%s", commonKubeVirtConfig)
	l.patch(current, "%s", patch)
	mark := "config-" + current.ResourceVersion
	l.patch(current, "spec: {configuration: {developerConfiguration: {nodeSelectors: {mark: %s}}}}", mark)
	l.eventually("KubeVirt uses the configuration", func() bool {
		defer clear(l.specs)
		if l.start(inDevices("gpus: [{name: a, deviceName: example.com/gpu}]")) != nil {
			return false
		}
		return slices.Collect(maps.Values(l.waitPods()))[0].Spec.NodeSelector["mark"] == mark
	})
	return restore
}

// build returns the VM of a member with these samples in its spec, unless the CRD or the controller would refuse that.
func (l *launcherLab) build(samples ...string) (*kubevirtv1.VirtualMachine, error) {
	l.created++
	object, err := l.tryCreate(l.manifest(fmt.Sprint("cp", l.created), append([]string{"{replicas: 1, start: true}"}, samples...)...), client.DryRunAll)
	if err != nil {
		return nil, err
	}
	var plane v1alpha1.VirtualizedControlPlane
	require.NoError(l, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &plane))
	vm, err := vmpolicy.Machine(&plane, 0, vmpolicy.Capabilities{EmptyTray: true})
	if err != nil {
		return nil, err
	}
	vm.Labels, vm.OwnerReferences, vm.Spec.Template.ObjectMeta.Labels = nil, nil, nil // so that the controller ignores it
	disks := 0
	for _, volume := range vm.Spec.Template.Spec.Volumes {
		if volume.DataVolume != nil {
			volume.DataVolume.Name = fmt.Sprint("disk-", disks)
			disks++
		}
	}
	return vm, nil
}

// start creates that VM, unless KubeVirt refuses it.
func (l *launcherLab) start(samples ...string) error {
	vm, err := l.build(samples...)
	if err != nil {
		return err
	}
	template := vm.Spec.Template.DeepCopy()
	vmi := &kubevirtv1.VirtualMachineInstance{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	vmi.Namespace, vmi.Name = vm.Namespace, vm.Name
	if err := l.client.Create(l.ctx(), vmi, client.DryRunAll); err != nil { // KubeVirt checks more of a VMI than of a VM
		return err
	}
	if err := l.client.Create(l.ctx(), vm.DeepCopy()); err != nil {
		return err
	}
	l.specs[vm.Name] = sampleVM{vm, samples}
	return nil
}

func (l *launcherLab) launcher(vm *kubevirtv1.VirtualMachine) capacity.Launcher {
	launcher := capacity.LauncherOfVM(vm, l.kubeVirt)
	for _, network := range vm.Spec.Template.Spec.Networks {
		hasDevice := network.Multus != nil && network.Multus.NetworkName == "device"
		if hasDevice && capacity.NewCluster().RequestsNetworkDevices(l.kubeVirt) {
			launcher.NetworkDevices = append(launcher.NetworkDevices, networkDevice)
		}
	}
	return launcher
}

// waitPods returns the pod of each VM that is still to be compared.
func (l *launcherLab) waitPods() map[string]*corev1.Pod {
	byVM := map[string]*corev1.Pod{}
	l.eventually("each VM has a pod", func() bool {
		var pods corev1.PodList
		l.list(&pods)
		for i := range pods.Items {
			if owner := metav1.GetControllerOf(&pods.Items[i]); owner != nil && l.specs[owner.Name].vm != nil {
				byVM[owner.Name] = &pods.Items[i]
			}
		}
		return len(byVM) == len(l.specs)
	})
	return byVM
}

// shapeOf describes what decides where a pod fits, and what it takes of a quota.
func shapeOf(r capacity.Resources, selector map[string]string, affinity *corev1.Affinity) string {
	maps.DeleteFunc(r.Requests, func(_ corev1.ResourceName, amount int64) bool { return amount == 0 })
	limits := []int64{r.Limits[corev1.ResourceCPU], r.Limits[corev1.ResourceMemory]}
	return fmt.Sprint(r.Requests, limits, selector, cmp.Or(affinity, &corev1.Affinity{}).NodeAffinity)
}

func predictedShape(l capacity.Launcher) string {
	return shapeOf(l.Resources(), l.NodeSelector(), l.Affinity())
}

func actualShape(pod *corev1.Pod) string {
	return shapeOf(capacity.ResourcesOf(pod), pod.Spec.NodeSelector, pod.Spec.Affinity)
}

// compare logs and counts the wrong predictions, and deletes the VMs.
func (l *launcherLab) compare() (differences int) {
	for name, pod := range l.waitPods() {
		sample := l.specs[name]
		launcher := l.launcher(sample.vm)
		require.Empty(l, launcher.Unknown(), sample.parts)
		if predicted, actual := predictedShape(launcher), actualShape(pod); predicted != actual {
			l.Logf("%s\npredicted %s\nactual    %s", strings.Join(sample.parts, "; "), predicted, actual)
			differences++
		}
		spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&sample.vm.Spec.Template.Spec)
		require.NoError(l, err)
		addPaths(l.fields, "spec", spec)
	}
	clear(l.specs)
	require.NoError(l, l.client.DeleteAllOf(l.ctx(), &kubevirtv1.VirtualMachine{}, client.InNamespace(l.namespace)))
	return differences
}

func addPaths(paths sets.Set[string], path string, value any) {
	paths.Insert(path)
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			addPaths(paths, path, item)
		}
	case map[string]any:
		for field, child := range value {
			addPaths(paths, path+"."+field, child)
		}
	}
}
