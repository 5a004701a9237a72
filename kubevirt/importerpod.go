package kubevirt

import (
	"context"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// resolveImage defaults the importer's image to that of the server's container.
func (b *Backend) resolveImage(ctx context.Context, o *ImporterOptions) error {
	if o.Image != "" {
		return nil
	}
	var pod corev1.Pod
	if err := b.actor.getOptional(ctx, podPath(o.ServerPod.Namespace)+"/"+o.ServerPod.Name, &pod); err != nil {
		return err
	}
	containers := pod.Spec.Containers
	if len(containers) == 0 {
		return setupError("The importer's image is unknown. Set datavolume.importer_image, or allow the service to get its own pod.")
	}
	o.Image = containers[max(0, slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == markers.Product }))].Image
	return nil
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
			Name: v.name, Namespace: v.namespace, Annotations: s.networkAnnotations(),
			Labels: map[string]string{
				markers.ManagedBy: markers.Product, markers.Component: markers.Importer, markers.Claim: v.uid, markers.ImportFor: v.ownerUID,
				"sidecar.istio.io/inject": "false", // a pod with a sidecar never completes
			},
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
