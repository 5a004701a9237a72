package e2e

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// oldCDI drops insecureSkipVerify from DataVolumes, as CDI before 1.66 does.
type oldCDI struct{ http.RoundTripper }

func (c oldCDI) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodPost {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
		r.Body = io.NopCloser(bytes.NewReader(bytes.ReplaceAll(body, []byte(`"insecureSkipVerify":true`), []byte(`"insecureSkipVerify":null`))))
	}
	return c.RoundTripper.RoundTrip(r)
}

// importerLab is a server that runs its own importer on node-local storage, under the shipped role and admission policies.
type importerLab struct {
	*Space
	product *Product
	image   string
}

func newImporterLab(t *testing.T) *importerLab {
	t.Helper()
	s := NewSpace(t, ShippedRole)
	binding := strings.Replace(s.withNamespace(simcluster.Manifest("importer")), "metadata:\n", "metadata:\n  namespace: "+s.Name+"\n", 1)
	require.NoError(t, s.apply(t.Context(), sharedNames.Replace(binding)))
	s.waitPermissions(t, authorizationv1.ResourceAttributes{Namespace: s.Name, Verb: "watch", Resource: "pods"})
	source := serveSelfSigned(t, make(harness.Image, 1024).Unshared())
	account := rest.CopyConfig(s.Account)
	account.Wrap(func(next http.RoundTripper) http.RoundTripper { return oldCDI{next} })
	return &importerLab{Space: s, image: source.URL + "/a.iso", product: Start(t, Config{
		Cluster: account, Chassis: []auth.Chassis{{Name: auth.ChassisName(s.Name), Namespace: s.Name}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{StorageClass: "lab-local", Unverified: true, Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish:another-tag"}},
	})}
}

func (l *importerLab) createWithImage(t *testing.T, name string, m vmSpec) string {
	t.Helper()
	id := l.createVM(t, name, m)
	l.product.waitSystem(t, id)
	require.Equal(t, http.StatusAccepted, l.product.insert(t, id, l.image).Status)
	return id
}

// finishImport marks the VM's importer as done, because this lab runs no containers, and returns it.
func (l *importerLab) finishImport(t *testing.T, name string) *corev1.Pod {
	t.Helper()
	pods := l.kube.CoreV1().Pods(l.Name)
	var list *corev1.PodList
	harness.Eventually(t, func() bool {
		var err error
		list, err = pods.List(t.Context(), metav1.ListOptions{LabelSelector: markers.ImportFor + "=" + string(l.vm(name).UID), FieldSelector: "status.phase=Running"})
		require.NoError(t, err)
		return len(list.Items) == 1
	}, "the importer of "+name+" runs")
	pod, err := pods.Patch(t.Context(), list.Items[0].Name, types.MergePatchType, []byte(`{"status":{"phase":"Succeeded"}}`), metav1.PatchOptions{}, "status")
	require.NoError(t, err)
	harness.Eventually(t, func() bool { return strings.Contains(l.vm(name).Annotations[markers.MediaCd], `"ready"`) }, "the medium is attached")
	return pod
}

// ownedClaimPolicy is Harvester's rule for PVCs, limited to one namespace.
const ownedClaimPolicy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [persistentvolumeclaims], operations: [DELETE]}]
  validations:
    - message: "the volume is owned by these VMs: a"
      expression: |-
        request.userInfo.username.endsWith(':generic-garbage-collector') ||
        !oldObject.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'VirtualMachine')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}
`

func TestLabGarbageCollectorDeletesAProtectedMedium(t *testing.T) {
	t.Parallel()
	l := newImporterLab(t)
	require.NoError(t, l.apply(t.Context(), strings.ReplaceAll(ownedClaimPolicy, "NAMESPACE", l.Name)))
	defer func() {
		admission := l.kube.AdmissionregistrationV1()
		require.NoError(t, admission.ValidatingAdmissionPolicyBindings().Delete(t.Context(), l.Name, metav1.DeleteOptions{}))
		require.NoError(t, admission.ValidatingAdmissionPolicies().Delete(t.Context(), l.Name, metav1.DeleteOptions{}))
	}()
	id := l.createWithImage(t, "a", vmSpec{})
	claims, name := l.kube.CoreV1().PersistentVolumeClaims(l.Name), l.finishImport(t, "a").Name
	harness.Eventually(t, func() bool {
		return apierrors.IsInvalid(claims.Delete(t.Context(), name, metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}))
	}, "the PVC is protected")
	ejected := l.product.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.EjectMedia", map[string]any{})
	require.Equal(t, http.StatusNoContent, ejected.Status, ejected.Text)
	harness.Eventually(t, func() bool {
		_, err := claims.Get(t.Context(), name, metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	}, "the PVC is gone")
}

func TestLabImportersSpreadLikeTheirVMs(t *testing.T) {
	t.Parallel()
	l, group := newImporterLab(t), map[string]string{"cluster": "a"}
	member := vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template.ObjectMeta.Labels = group
		vm.Spec.Template.Spec.Affinity = &corev1.Affinity{
			PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{
				{TopologyKey: corev1.LabelHostname, LabelSelector: &metav1.LabelSelector{MatchLabels: group}},
			}},
		}
	}}
	l.createWithImage(t, "a", member)
	nodes := map[string]string{l.finishImport(t, "a").Spec.NodeName: "a"}
	l.createWithImage(t, "b", member)
	l.createWithImage(t, "c", member)
	for _, name := range []string{"b", "c"} {
		nodes[l.finishImport(t, name).Spec.NodeName] = name
	}
	require.Len(t, nodes, 3)
	for node, name := range nodes {
		require.Less(t, l.reset(t, l.product, l.Name+"."+name, "On").Status, http.StatusMultipleChoices)
		require.Equal(t, node, l.waitRunning(t, name).Status.NodeName)
	}
}

func TestLabMediumDoesNotPinAVMToANode(t *testing.T) {
	t.Parallel()
	l := newImporterLab(t)
	for _, name := range []string{"cd", "hdd"} {
		id := l.createWithImage(t, name, vmSpec{})
		elsewhere := `{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[
{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":["` + l.finishImport(t, name).Spec.NodeName + `"]}]}]}}}}}}}`
		_, err := l.virt.KubevirtV1().VirtualMachines(l.Name).Patch(t.Context(), name, types.MergePatchType, []byte(elsewhere), metav1.PatchOptions{})
		require.NoError(t, err)
		if name == "cd" {
			(&testVM{Product: l.product, namespace: l.Name, name: name}).setOverride(t, "Once", "Cd")
		}
		require.Less(t, l.reset(t, l.product, id, "On").Status, http.StatusMultipleChoices)
	}
	moved := l.finishImport(t, "cd")
	require.Equal(t, moved.Name, l.waitRunning(t, "cd").Spec.Volumes[1].DataVolume.Name, "a boot medium is imported again")
	require.Len(t, l.waitRunning(t, "hdd").Spec.Volumes, 1, "any other medium is given up")
	require.Contains(t, l.product.Do(t, Admin, http.MethodGet, cdURI(l.Name+".hdd"), nil).Text, "where the VM cannot run")
}
