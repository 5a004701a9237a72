package media

import (
	"context"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// resolveImage defaults the importer's image to that of the server's container.
func (r *Reconciler) resolveImage(ctx context.Context, o *ImporterOptions) error {
	if o.Image != "" {
		return nil
	}
	var pod corev1.Pod
	if err := r.GetOptional(ctx, kubeapi.PodPath(o.ServerPod.Namespace)+"/"+o.ServerPod.Name, &pod); err != nil {
		return err
	}
	containers := pod.Spec.Containers
	if len(containers) == 0 {
		return setupError("The importer's image is unknown. Set datavolume.importer_image, or allow the service to get its own pod.")
	}
	o.Image = containers[max(0, slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == markers.Product }))].Image
	return nil
}

// Names and paths in the importer's container.
const (
	importVolume = "image"
	importDevice = "/dev/import"
	importDir    = "/disk"
	importFile   = importDir + "/disk.img" // where KubeVirt expects the disk in a Filesystem volume
	messageFile  = "/dev/termination-log"
)

// qemuUID is the user and group of virt-launcher, which must own the image file.
const qemuUID = 107

// importerPod returns the pod that writes the image to a PVC. It has no service account token and no privileges.
func (s *Settings) importerPod(v *model.Volume, medium *model.Medium, where *placement, mustBoot bool) (*corev1.Pod, error) {
	job := importer.Job{URL: medium.Image, Sources: s.Sources.Policy, Limit: s.imageSizeLimit(v), Size: v.SourceSize, MustBoot: mustBoot}
	variables, err := job.Environment()
	if err != nil {
		return nil, err
	}
	maps.Copy(variables, s.Importer.Proxy)
	container := corev1.Container{
		Name: "importer", Image: s.Importer.Image, Args: []string{"import", "--to", importFile, "--message-to", messageFile},
		Env: envVars(variables), Resources: importerResources(), TerminationMessagePath: messageFile,
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
	}
	if medium.UserName != "" {
		container.Env = append(container.Env, secretEnvVar(importer.EnvUserName, v.Name, "accessKeyId"), secretEnvVar(importer.EnvPassword, v.Name, "secretKey"))
	}
	if v.Block {
		container.Args[2] = importDevice
		container.VolumeDevices = []corev1.VolumeDevice{{Name: importVolume, DevicePath: importDevice}}
	} else {
		container.VolumeMounts = []corev1.VolumeMount{{Name: importVolume, MountPath: importDir}}
	}
	pod := &corev1.Pod{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{
			Name: v.Name, Namespace: v.Namespace, Annotations: s.importerAnnotations(),
			Labels: map[string]string{
				markers.ManagedBy: markers.Product, markers.Component: markers.Importer, markers.Claim: v.UID, markers.ImportFor: v.OwnerUID,
				istioInject: "false",
			},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: v.Owner.Name, UID: types.UID(v.OwnerUID)}},
		},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{container}, RestartPolicy: corev1.RestartPolicyOnFailure, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
			Volumes: []corev1.Volume{pvcVolume(importVolume, v.Name)}, NodeSelector: where.NodeSelector, Affinity: where.Affinity, Tolerations: where.Tolerations,
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: new(true), RunAsUser: new(int64(qemuUID)), RunAsGroup: new(int64(qemuUID)), FSGroup: new(int64(qemuUID)),
				SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
		},
	}
	for n, name := range where.pvcs {
		pod.Spec.Volumes = append(pod.Spec.Volumes, pvcVolume("near-"+strconv.Itoa(n), name))
	}
	return pod, nil
}

// istioInject is both a label and, for older versions of Istio and for OpenShift Service Mesh 2, an annotation.
const istioInject = "sidecar.istio.io/inject"

// importerAnnotations opt out of service meshes as CDI's importer does, because a pod with a sidecar never completes.
func (s *Settings) importerAnnotations() map[string]string {
	annotations := map[string]string{istioInject: "false", "linkerd.io/inject": "disabled"}
	maps.Copy(annotations, s.networkAnnotations())
	return annotations
}

func envVars(variables map[string]string) []corev1.EnvVar {
	var list []corev1.EnvVar
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		list = append(list, corev1.EnvVar{Name: name, Value: variables[name]})
	}
	return list
}

func secretEnvVar(name, secret, entry string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{
		SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Key: entry},
	}}
}

func pvcVolume(name, pvc string) corev1.Volume {
	return corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvc}}}
}

// importerResources is enough to copy at network speed.
func importerResources() corev1.ResourceRequirements {
	return corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("50m"), corev1.ResourceMemory: resource.MustParse("64Mi")},
		Limits:   corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1"), corev1.ResourceMemory: resource.MustParse("256Mi")},
	}
}
