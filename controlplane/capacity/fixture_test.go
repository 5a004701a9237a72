package capacity

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const zone = corev1.LabelTopologyZone

func amounts(cpus, gibibytes int) corev1.ResourceList {
	return corev1.ResourceList{cpu: resource.MustParse(fmt.Sprint(cpus)), memory: resource.MustParse(fmt.Sprint(gibibytes, "Gi"))}
}

func testNode(name string, cpus, gibibytes int) *corev1.Node {
	n := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{corev1.LabelHostname: name, zone: name[:1]}}}
	n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	n.Status.Allocatable = amounts(cpus, gibibytes)
	n.Status.Allocatable[corev1.ResourcePods] = resource.MustParse("250")
	return n
}

// clusterOf returns nodes with 64 CPUs and the given memory. A node's zone is the first letter of its name.
func clusterOf(gibibytes int, names ...string) *Cluster {
	c := NewCluster()
	for _, name := range names {
		c.AddNode(testNode(name, 64, gibibytes))
	}
	return c
}

func ownedPod(kind, name, node string, cpus, gibibytes int) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "site", OwnerReferences: []metav1.OwnerReference{{Kind: kind, Name: name, Controller: new(true)}}},
		Spec:       corev1.PodSpec{NodeName: node, Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: amounts(cpus, gibibytes)}}}},
	}
}

// memberPod has a required anti-affinity unless key is "".
func memberPod(m Member, node, key string, cpus, gibibytes int) *corev1.Pod {
	p := ownedPod("VirtualMachineInstance", m.VM, node, cpus, gibibytes)
	p.Labels = vmpolicy.LauncherLabels(m.Plane.Name)
	p.Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: m.VM}}}}
	if key != "" {
		term := vmpolicy.AntiAffinity(p.Labels)
		term.TopologyKey = key
		p.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{term}}}
	}
	return p
}

func memberOf(plane string, index int) Member {
	return Member{types.NamespacedName{Namespace: "site", Name: plane}, fmt.Sprint(plane, "-", index)}
}

// planes returns the pods of control planes with three members, which need a node each.
func planes(count, gibibytes int) (pods []*Pod) {
	for i := range 3 * count {
		pods = append(pods, newPod(memberPod(memberOf(fmt.Sprint("cp", gibibytes, "-", i/3), i%3), "", corev1.LabelHostname, 1, gibibytes)))
	}
	return pods
}

func localVolume(claim, node string) *corev1.PersistentVolume {
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
	return &corev1.PersistentVolume{
		Spec: corev1.PersistentVolumeSpec{
			ClaimRef: &corev1.ObjectReference{Namespace: "site", Name: claim},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
			}},
		},
		Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeBound},
	}
}
