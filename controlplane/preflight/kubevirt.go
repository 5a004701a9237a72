package preflight

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) kubeVirtVersion() (r Report) {
	k, can := &f.cluster.kubeVirt, f.abilities()
	if k.Status.ObservedKubeVirtVersion == "" {
		return Report{Failed.Because("KubeVirt is not deployed.").WithFix("install KubeVirt, or wait for its operator")}
	}
	name := "KubeVirt " + k.Status.ObservedKubeVirtVersion
	if !can.RebootPolicy {
		r = append(r, Warning.Because("%s lacks the gate RebootPolicy: a boot override for one boot outlasts the guest's reboot.", name).
			WithFix("use KubeVirt 1.8 or later with the feature gate RebootPolicy"))
	}
	if !can.EmptyTray {
		r = append(r, Warning.Because("%s has no empty CD-ROM drives: media reach a running member with its next start.", name).
			WithFix("use KubeVirt 1.6 or later with the feature gate DeclarativeHotplugVolumes, and without HotplugVolumes"))
	}
	if d := k.Spec.Configuration.DeveloperConfiguration; d != nil && d.UseEmulation {
		r = append(r, Warning.Because("%s emulates CPUs on hosts without KVM, which is too slow for etcd.", name).WithFix("turn useEmulation off"))
	}
	return r.orPassed("%s has RebootPolicy and DeclarativeHotplugVolumes.", name)
}

func (f *Facts) persistentEFI() Report {
	switch {
	case f.plane.Spec.Firmware == v1alpha1.FirmwareBIOS:
		return nil
	case f.abilities().PersistentEFI:
		return Report{Passed.Because("EFI variables can be stored.")}
	default:
		return Report{Warning.Because("EFI variables cannot be stored: boot entries are lost with each start, and a disk without the fallback loader does not boot.").
			WithFix("name a storage class as vmStateStorageClass of KubeVirt, or make one the default")}
	}
}

func (f *Facts) liveMigration() Report {
	switch {
	case f.accepts(vmpolicy.RuleLiveMigration):
		return nil
	case !slices.Contains(f.cluster.kubeVirt.Spec.WorkloadUpdateStrategy.WorkloadUpdateMethods, kubevirtv1.WorkloadUpdateMethodLiveMigrate):
		return Report{Passed.Because("Updates of KubeVirt migrate no VMs.")}
	case slices.ContainsFunc(f.disks(), func(d disk) bool { return d.AccessMode != corev1.ReadWriteMany }):
		return Report{Passed.Because("Members cannot be migrated: not all their disks are ReadWriteMany.")}
	default:
		return Report{Warning.Because("All disks are ReadWriteMany, and updates of KubeVirt migrate such VMs while they run, which is not supported for control planes.").
			WithFix("give a disk the accessMode ReadWriteOnce, or remove LiveMigrate from workloadUpdateMethods of KubeVirt")}
	}
}
