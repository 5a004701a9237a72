package preflight

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) checkKubeVirt() (r Report) {
	k, capabilities := &f.cluster.kubeVirt, f.capabilities()
	if k.Status.ObservedKubeVirtVersion == "" {
		return Report{Failed.Because("KubeVirt is not deployed.").WithFix("install KubeVirt, or wait for its operator")}
	}
	name := "KubeVirt " + k.Status.ObservedKubeVirtVersion
	options := k.Spec.Configuration.VirtualMachineOptions
	if !capabilities.RebootPolicy && options != nil && options.DisableSerialConsoleLog != nil {
		r = append(r, Warning.Because("%s lacks RebootPolicy and logs no serial consoles, so an installer on a used disk runs again at its reboot.", name).
			WithFix("set devices.logSerialConsole in each VM or, if no console shows secrets, turn the log on for all").withCommand(serialLogCommand(k)))
	}
	if !capabilities.EmptyTray {
		r = append(r, Warning.Because("CD-ROM hotplug is off or missing in %s. Installations work, but a running VM sees a new ISO only after a restart.", name).
			WithFix("with KubeVirt 1.7 or later, turn on the feature gate DeclarativeHotplugVolumes, and repeat the other gates so that they stay").withCommand(hotplugCommand(k)))
	}
	if d := k.Spec.Configuration.DeveloperConfiguration; d != nil && d.UseEmulation {
		r = append(r, Warning.Because("%s emulates CPUs on nodes without KVM, which is too slow for etcd.", name).WithFix("turn useEmulation off"))
	}
	return r.orPassed("%s supports one-time boot overrides and CD-ROM hotplug.", name)
}

func (f *Facts) checkEFI() Report {
	switch {
	case f.plane.Spec.Firmware == v1alpha1.FirmwareBIOS:
		return nil
	case f.capabilities().PersistentEFI:
		return Report{Passed.Because("EFI variables can be persisted.")}
	default:
		return Report{Warning.Because("EFI variables cannot be persisted: boot entries are lost on every start, and a disk without a fallback loader does not boot.").
			WithFix("set KubeVirt's vmStateStorageClass, or mark a default storage class")}
	}
}

func (f *Facts) checkMigration() Report {
	switch migratable := f.migratableMembers(); {
	case f.accepts(vmpolicy.RuleLiveMigration):
		return nil
	case !slices.Contains(f.cluster.kubeVirt.Spec.WorkloadUpdateStrategy.WorkloadUpdateMethods, kubevirtv1.WorkloadUpdateMethodLiveMigrate):
		return Report{Passed.Because("KubeVirt updates do not migrate VMs.")}
	case migratable == nil:
		return Report{Passed.Because("Members cannot be migrated: not all their disks are ReadWriteMany.")}
	default:
		return Report{Warning.Because("KubeVirt updates live-migrate members whose disks are all ReadWriteMany, which is unsupported for control planes: %s.", joinTruncated(migratable)).
			WithFix("give the members a ReadWriteOnce disk, or remove LiveMigrate from KubeVirt's workloadUpdateMethods")}
	}
}

// migratableMembers goes by the PVCs that exist, whose access mode can differ from what a new one would get.
func (f *Facts) migratableMembers() (names []string) {
	exclusive := func(volume *cdiv1.DataVolume) bool {
		modes := volume.Spec.Storage.AccessModes
		if pvc := f.findPVC(volume.Name); pvc != nil {
			modes = pvc.Spec.AccessModes
		}
		return !slices.Contains(modes, corev1.ReadWriteMany)
	}
	for _, vm := range f.members {
		if !slices.ContainsFunc(vmpolicy.DataVolumes(f.plane, vmpolicy.IndexOf(f.plane, vm.Name)), exclusive) {
			names = append(names, vm.Name)
		}
	}
	return names
}
