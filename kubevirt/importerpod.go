package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// placement is where an importer may run: where the machine can, since storage may be local to a node.
type placement struct {
	NodeSelector map[string]string   `json:"nodeSelector"`
	Affinity     *corev1.Affinity    `json:"affinity"`
	Tolerations  []corev1.Toleration `json:"tolerations"`
	// claims are those of the machine that have their storage. The pod names them for the scheduler alone.
	claims []string
}

// placement reads what the VM's template says; nil when the device's medium is no longer as it was read, since an importer
// empties a claim that may be filled and attached by now. Lists are all that the service may ask for.
func (b *Backend) placement(ctx context.Context, m *machine, device redfish.MediaID) (*placement, error) {
	text, err := answer(b.actor.raw.Get().AbsPath(vmPath(m.namespace)).Param("fieldSelector", "metadata.name="+m.name).Do(ctx))
	if err != nil {
		return nil, fmt.Errorf("reading the machine's constraints: %w", err)
	}
	var list struct {
		Items []struct {
			Metadata metav1.ObjectMeta `json:"metadata"`
			Spec     struct {
				Template struct {
					Spec struct {
						placement
						Volumes []wireVolume `json:"volumes"`
					} `json:"spec"`
				} `json:"template"`
			} `json:"spec"`
		} `json:"items"`
	}
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, fmt.Errorf("decoding the machine's constraints: %w", err)
	}
	if name := mediaMarkers[device]; len(list.Items) == 0 || list.Items[0].Metadata.Annotations[name] != m.vm.annotations.value(name) {
		return nil, nil // the watch tells
	}
	spec := &list.Items[0].Spec.Template.Spec
	where := spec.placement
	if m.live() && m.vmi.node != "" {
		where.NodeSelector, where.Affinity = nil, onNode(m.vmi.node)
		return &where, nil
	}
	for i := range spec.Volumes {
		if name := spec.Volumes[i].claim(); name != "" && b.store.bound(key{m.namespace, name}) {
			where.claims = append(where.claims, name)
		}
	}
	return &where, nil
}

// claim is the claim of a disk of the user's.
func (w *wireVolume) claim() string {
	switch {
	case w.DataVolume != nil && !volumeNames.MatchString(w.DataVolume.Name):
		return w.DataVolume.Name
	case w.PersistentVolumeClaim != nil:
		return w.PersistentVolumeClaim.ClaimName
	default:
		return ""
	}
}

func onNode(name string) *corev1.Affinity {
	return &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
		NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{
			{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{name}},
		}}},
	}}}
}

// Where the importer finds the claim.
const (
	importVolume = "image"
	importDevice = "/dev/import"
	importFolder = "/disk"
	importFile   = importFolder + "/disk.img" // where KubeVirt looks for the disk of a file system
	messageFile  = "/dev/termination-log"
)

// qemu is the user and group that KubeVirt runs machines as: what it writes has to be theirs.
const qemu = 107

// importerPod is the pod that fills a claim of ours. It has no token, no rights and nothing but its volume.
func (s *mediaSettings) importerPod(v *volumeRecord, i *medium, where *placement) (*corev1.Pod, error) {
	job := importer.Job{URL: i.Image, Sources: s.Sources.Policy, Limit: s.room(v)}
	variables, err := job.Environment()
	if err != nil {
		return nil, err //nolint:wrapcheck // says what it is about
	}
	maps.Copy(variables, s.Importer.Proxy)
	container := corev1.Container{
		Name: "importer", Image: s.Importer.Image, Args: []string{"import", "--to", importFile, "--message-to", messageFile},
		Env: environment(variables), Resources: importerResources(), TerminationMessagePath: messageFile,
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
	if i.UserName != "" {
		container.Env = append(container.Env, fromSecret(importer.EnvUserName, v.name, "accessKeyId"), fromSecret(importer.EnvPassword, v.name, "secretKey"))
	}
	if v.block {
		container.Args[2] = importDevice
		container.VolumeDevices = []corev1.VolumeDevice{{Name: importVolume, DevicePath: importDevice}}
	} else {
		container.VolumeMounts = []corev1.VolumeMount{{Name: importVolume, MountPath: importFolder}}
	}
	pod := &corev1.Pod{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{
			Name: v.name, Namespace: v.namespace, Labels: map[string]string{markers.ManagedBy: markers.Product, markers.Component: markers.Importer, markers.Claim: v.uid},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: v.owner.name, UID: types.UID(v.ownerUID)}},
		},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{container}, RestartPolicy: corev1.RestartPolicyOnFailure, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
			Volumes: []corev1.Volume{fromClaim(importVolume, v.name)}, NodeSelector: where.NodeSelector, Affinity: where.Affinity, Tolerations: where.Tolerations,
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: new(true), RunAsUser: new(int64(qemu)), RunAsGroup: new(int64(qemu)), FSGroup: new(int64(qemu)),
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
		},
	}
	for n, name := range where.claims {
		pod.Spec.Volumes = append(pod.Spec.Volumes, fromClaim("near-"+strconv.Itoa(n), name))
	}
	return pod, nil
}

func environment(variables map[string]string) []corev1.EnvVar {
	var list []corev1.EnvVar
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		list = append(list, corev1.EnvVar{Name: name, Value: variables[name]})
	}
	return list
}

func fromSecret(name, secret, entry string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{
		SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Key: entry},
	}}
}

func fromClaim(name, claim string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}}
}

// importerResources are enough to copy as fast as a network is.
func importerResources() corev1.ResourceRequirements {
	return corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("50m"), corev1.ResourceMemory: resource.MustParse("64Mi")},
		Limits:   corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("256Mi")},
	}
}
