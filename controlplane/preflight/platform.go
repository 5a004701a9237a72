package preflight

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/version"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Platform is a cluster's KubeVirt, CDI and storage classes: the input of the checks that need no control plane.
type Platform struct{ facts *Facts }

// ReadPlatform makes five list calls. As with [Read], a denied permission is not an error.
func ReadPlatform(ctx context.Context, reader client.Reader) (*Platform, error) {
	c, l := readPlatform(ctx, reader)
	if l.err != nil {
		return nil, l.err
	}
	return &Platform{&Facts{cluster: c}}, nil
}

// CheckKubeVirt checks KubeVirt's version and feature gates.
func (p *Platform) CheckKubeVirt() Report {
	if r := p.facts.reportUnread(kindKubeVirts); r != nil {
		return r
	}
	observed := p.facts.cluster.kubeVirt.Status.ObservedKubeVirtVersion
	return slices.Concat(checkRelease("KubeVirt", observed, oldestKubeVirt), checkTested(observed), p.facts.checkKubeVirt())
}

// The minor versions of KubeVirt 1 that are supported. The lab runs the newest.
const oldestKubeVirt, newestKubeVirt = 7, 10

func checkTested(observed string) Report {
	if v, err := version.ParseGeneric(observed); err != nil || v.Major() != 1 || v.Minor() <= newestKubeVirt {
		return nil
	}
	return Report{Warning.Because("KubeVirt %s is untested: this release was tested with versions up to 1.%d.", observed, newestKubeVirt).
		WithFix("upgrade kubevirt-redfish, or try an installation and a drain before you rely on them")}
}

// LacksRebootPolicy reports whether KubeVirt is known not to end a VMI at its guest's reboot.
func (p *Platform) LacksRebootPolicy() bool {
	isDeployed := p.facts.cluster.kubeVirt.Status.ObservedKubeVirtVersion != ""
	return isDeployed && !p.facts.capabilities().RebootPolicy
}

// CheckCDI checks that a supported version of CDI is deployed.
func (p *Platform) CheckCDI() Report {
	if r := p.facts.reportUnread(kindCDIs); r != nil {
		return r
	}
	if r := checkRelease("CDI", p.facts.cluster.cdi.Status.ObservedVersion, 64); r != nil {
		return r
	}
	return p.facts.checkCDI()
}

// checkRelease warns of a release 1.x before the oldest supported one. Distributions may number theirs differently.
func checkRelease(product, observed string, oldestMinor uint) Report {
	if v, err := version.ParseGeneric(observed); err != nil || v.Major() != 1 || v.Minor() >= oldestMinor {
		return nil
	}
	return Report{Warning.Because("%s %s is not supported.", product, observed).WithFix(fmt.Sprintf("upgrade it to 1.%d or later", oldestMinor))}
}

// CheckMediaStorage checks that CDI can create volumes for virtual media. Empty arguments select the cluster's defaults.
func (p *Platform) CheckMediaStorage(class string, access corev1.PersistentVolumeAccessMode, volume corev1.PersistentVolumeMode) Result {
	if r := p.facts.reportUnread(kindClasses, kindProfiles); r != nil {
		return r[0]
	}
	d := p.facts.resolveDisk("", &cdiv1.StorageSpec{StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{access}, VolumeMode: &volume})
	switch listsModes := len(p.facts.cluster.profiles[d.StorageClassName]) > 0; {
	case d.class == nil && class == "":
		return Failed.Because("There is no default storage class for virtual media.").WithFix("set datavolume.storage_class to one of: " + p.classNames())
	case d.class == nil:
		return Failed.Because("Storage class %q does not exist.", class).WithFix("set datavolume.storage_class, or the chassis' override, to one of: " + p.classNames())
	case d.offered || !listsModes: // without a list, the server takes the modes of the VM's disks
		return Passed.Because("Virtual media can use storage class %s.", d.class.Name)
	case access == "":
		return Failed.Because("CDI finds no access mode for virtual media in StorageProfile %s.", d.class.Name).
			WithFix("set datavolume.access_mode and datavolume.volume_mode to modes that the storage supports")
	default:
		return Warning.Because("StorageProfile %s does not list the configured modes, so volumes for virtual media may never bind.", d.class.Name).
			WithFix("remove datavolume.access_mode and datavolume.volume_mode")
	}
}

func (p *Platform) classNames() string {
	var names []string
	for _, class := range p.facts.cluster.classes {
		names = append(names, class.Name)
	}
	return cmp.Or(joinTruncated(names), "(none; install a storage provisioner first)")
}
