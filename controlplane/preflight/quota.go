package preflight

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
)

const mebibyte, gibibyte = 1 << 20, 1 << 30

// sizingKinds determine the size of pods and PVCs.
var sizingKinds = []kind{kindKubeVirts, kindCDIConfigs, kindClasses, kindProfiles}

func (f *Facts) checkQuota() (r Report) {
	if len(f.quotas) == 0 {
		return r.orPassed("The namespace has no ResourceQuota.")
	}
	r = f.reportUnread(append([]kind{kindDrivers}, sizingKinds...)...)
	d := f.demand()
	for i := range f.quotas {
		r = append(r, d.check(&f.quotas[i])...)
	}
	if f.needsISO() && f.ISO.Size == 0 {
		r = append(r, doubtful("The size of the ISO is unknown, so the quota was checked for one of %dGi.", assumedISOSize/gibibyte).
			WithFix("leave room for three PVCs of the size datavolume.storage_size of the BMC server"))
	}
	return r.orPassed("Each ResourceQuota has room for the members and their installation.")
}

// check returns nothing if the quota has room for everything at once.
func (d demand) check(q *corev1.ResourceQuota) Report {
	const fix = "raise the quota, or make the members smaller"
	lacks := func(needed capacity.Amounts) string { return joinTruncated(capacity.QuotaLacks(q, needed, d.freed)) }
	switch {
	case lacks(d.allAtOnce) == "":
		return nil
	case capacity.IsScopedQuota(q):
		return Report{doubtful("If its scopes include the members, ResourceQuota %s lacks %s.", q.Name, lacks(d.allAtOnce)).WithFix(fix)}
	case lacks(d.steady) != "":
		return Report{Failed.Because("ResourceQuota %s lacks %s.", q.Name, lacks(d.steady)).WithFix(fix)}
	case lacks(d.oneAtATime) != "":
		return Report{Failed.Because("ResourceQuota %s has room for the disks, but not for the temporary claims that CDI needs to finish even one: it lacks %s.",
			q.Name, lacks(d.oneAtATime)).WithFix(fix)}
	case lacks(d.withISO) != "":
		return Report{Failed.Because("ResourceQuota %s has room for the disks, but not for the ISO and its temporary claims: it lacks %s.", q.Name, lacks(d.withISO)).
			WithFix("raise the quota, or eject the ISOs of other VMs")}
	default:
		return Report{doubtful("ResourceQuota %s is tight, so imports may be slow or block each other: for all importers, temporary claims and scratch space at once, it lacks %s.",
			q.Name, lacks(d.allAtOnce)).WithFix(fix)}
	}
}
