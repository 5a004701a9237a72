package render

import (
	"maps"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// plainVM is a VM without a VirtualizedControlPlane, and the claim of its one disk.
type plainVM struct {
	*kubevirtv1.VirtualMachine
	template *kubevirtv1.DataVolumeTemplateSpec
	claim    *corev1.PersistentVolumeClaim
}

// newPlainVM has just been applied with a blank dataVolumeTemplate, in the same second as its claim.
func newPlainVM() *plainVM {
	created := metav1.NewTime(modeltest.Noon)
	vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{
		Namespace: "cp1", Name: "prod-0", UID: "vm-1", CreationTimestamp: created,
		Labels: map[string]string{markers.Cluster: "prod"}, Annotations: map[string]string{},
	}}
	vm.Spec.Template = &kubevirtv1.VirtualMachineInstanceTemplateSpec{}
	setDevices(&vm.Spec.Template.Spec, "root")
	vm.Spec.DataVolumeTemplates = []kubevirtv1.DataVolumeTemplateSpec{{
		ObjectMeta: metav1.ObjectMeta{Name: "prod-0-root", Annotations: map[string]string{}},
		Spec:       cdiv1.DataVolumeSpec{Source: &cdiv1.DataVolumeSource{Blank: &cdiv1.DataVolumeBlankImage{}}, Storage: &cdiv1.StorageSpec{}},
	}}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "cp1", Name: "prod-0-root", UID: "claim-1", ResourceVersion: "1", CreationTimestamp: created,
		Labels: map[string]string{kubevirtv1.CreatedByLabel: "vm-1"}, Annotations: map[string]string{},
	}}
	return &plainVM{vm, &vm.Spec.DataVolumeTemplates[0], claim}
}

// diskFacts are the alternatives for one fact. A disk is blank if each of its facts allows that.
type diskFacts map[string]struct {
	allowsBlank bool
	apply       func(*plainVM)
}

func boundWith(sourceKind string, annotations map[string]string) func(*plainVM) {
	return func(p *plainVM) {
		p.claim.Spec.VolumeName = "volume"
		p.claim.Spec.DataSource = &corev1.TypedLocalObjectReference{Kind: sourceKind}
		maps.Copy(p.claim.Annotations, annotations)
	}
}

func bootedNothing(vm string, observedGeneration int64) func(*plainVM) {
	return func(p *plainVM) {
		p.Status.ObservedGeneration = observedGeneration
		p.Annotations[record.InstallationAnnotation] = `{"v":1,"vm":"` + vm + `","vmi":"vmi-0","image":"PassedOver","blankAt":3}`
	}
}

const cdiPrefix = "cdi.kubevirt.io/storage."

var specFacts = diskFacts{
	"blank template":           {true, func(*plainVM) {}},
	"hotpluggable":             {true, func(p *plainVM) { p.Spec.Template.Spec.Volumes[0].PersistentVolumeClaim.Hotpluggable = true }},
	"with a CD and cloud-init": {true, func(p *plainVM) { setDevices(&p.Spec.Template.Spec, "root old image seed") }},
	"no template":              {false, func(p *plainVM) { p.Spec.DataVolumeTemplates = nil }},
	"template imports": {false, func(p *plainVM) {
		p.template.Spec.Source = &cdiv1.DataVolumeSource{HTTP: &cdiv1.DataVolumeSourceHTTP{}}
	}},
	"template names a volume": {false, func(p *plainVM) { p.template.Spec.Storage.VolumeName = "retained" }},
	"template selects a volume": {false, func(p *plainVM) {
		p.template.Spec.PVC = &corev1.PersistentVolumeClaimSpec{Selector: &metav1.LabelSelector{}}
	}},
	"template looks for volumes": {false, func(p *plainVM) { p.template.Annotations[cdiPrefix+"checkStaticVolume"] = "" }},
	"host disk": {false, func(p *plainVM) {
		p.Spec.Template.Spec.Volumes[0].VolumeSource = kubevirtv1.VolumeSource{HostDisk: &kubevirtv1.HostDisk{}}
	}},
}

var claimFacts = diskFacts{
	"yet to be created":      {true, func(p *plainVM) { p.claim = nil }},
	"pending":                {true, func(*plainVM) {}},
	"from a clock that lags": {true, func(p *plainVM) { p.claim.CreationTimestamp.Time = modeltest.Noon.Add(-time.Minute) }},
	"provisioned":            {true, boundWith("", map[string]string{"volume.kubernetes.io/storage-provisioner": "csi", cdiPrefix + "import.source": "none"})},
	"populated":              {true, boundWith("VolumeImportSource", map[string]string{cdiPrefix + "pod.phase": "Succeeded"})},
	"on a static volume":     {false, boundWith("", map[string]string{cdiPrefix + "pod.phase": "Succeeded"})},
	"on a reserved volume":   {false, boundWith("VolumeImportSource", nil)},
	"from a snapshot":        {false, boundWith("VolumeSnapshot", map[string]string{"volume.kubernetes.io/storage-provisioner": "csi"})},
	"made by hand":           {false, func(p *plainVM) { p.claim.Labels = nil }},
	"of an earlier VM":       {false, func(p *plainVM) { p.claim.Labels[kubevirtv1.CreatedByLabel] = "vm-0" }},
	"of an earlier template": {false, func(p *plainVM) { p.claim.Annotations[cdiPrefix+"import.source"] = "http" }},
	"from a backup":          {false, func(p *plainVM) { p.claim.Labels[record.VeleroRestoreLabel] = "restore" }},
}

var historyFacts = diskFacts{
	"never started":          {true, func(*plainVM) {}},
	"booted nothing":         {true, bootedNothing("vm-1", 3)},
	"and was started again":  {false, bootedNothing("vm-1", 4)},
	"copy of such a VM":      {false, bootedNothing("vm-0", 3)},
	"has run":                {false, func(p *plainVM) { p.Status.ObservedGeneration = 1 }},
	"is being restored":      {false, func(p *plainVM) { p.Status.RestoreInProgress = new("restore") }},
	"restored by KubeVirt":   {false, func(p *plainVM) { p.Annotations["restore.kubevirt.io/lastRestoreUID"] = "restore" }},
	"restored from a backup": {false, func(p *plainVM) { p.Labels[record.VeleroRestoreLabel] = "restore" }},
}

func TestAllAgreeWhetherADiskMayHoldData(t *testing.T) {
	for specName, spec := range specFacts {
		for claimName, claim := range claimFacts {
			for historyName, history := range historyFacts {
				t.Run(specName+", "+claimName+", "+historyName, func(t *testing.T) {
					p := newPlainVM()
					spec.apply(p)
					claim.apply(p)
					history.apply(p)
					p.requireMayHoldData(t, !spec.allowsBlank || !claim.allowsBlank || !history.allowsBlank)
				})
			}
		}
	}
}

func (p *plainVM) requireMayHoldData(t *testing.T, want bool) {
	t.Helper()
	m := asServerSees(t, p.VirtualMachine, nil)
	cache := store.New(&auth.Exposure{})
	objects := &member.Objects{Name: p.Name, VM: p.VirtualMachine, Claims: map[string]*corev1.PersistentVolumeClaim{}}
	if p.claim != nil {
		cache.SetPVC(m.Sibling(p.claim.Name), modeltest.Decode[model.WirePVC, *model.PVC](t, modeltest.ToJSON(t, p.claim)))
		for _, name := range objects.ClaimNames() {
			objects.Claims[name] = p.claim
		}
	}
	s := renderSystem(m, nil, func(in *Input) { in.Claims = cache.Claim })
	require.Equal(t, want, overwritesData(s, risk.BootImage), "the server's risk")
	evidence := member.Assess(objects, modeltest.Noon)
	require.Equal(t, want, evidence.Data != v1alpha1.DataBlank, "the controller and the commands")
	require.Equal(t, m.DataReason(cache.Claim, modeltest.Noon), evidence.DataReason)
	require.Equal(t, want, s.KubeVirt.Member.MayHoldData, "the server's member")
	if want && !m.IsRestoring() { // a restore postpones all overrides
		require.False(t, cache.WithDiskHistory(m).ShouldBootAfterDisk(model.OnceFromCD, model.Capabilities{}, false), "only a blank disk goes first")
	}
}
