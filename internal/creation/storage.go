package creation

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Besides is what the members need of a quota apart from their disks.
type Besides struct {
	// Steady is needed for good, and Passing only for a while.
	Steady, Passing quota.Amounts
}

// demand is what the members need of a quota, beyond what they use now.
type demand struct {
	// steady has the disks' own claims. They are all created before CDI has finished one.
	steady quota.Amounts
	// oneAtATime adds the temporary claims of the largest disk, and allAtOnce everything that may be needed for a while.
	oneAtATime, allAtOnce quota.Amounts
	freed                 quota.Amounts
}

// CheckQuotas returns a result for each quota that lacks something.
func (r *Request) CheckQuotas(s *quota.Storage, quotas []corev1.ResourceQuota, besides Besides) (all Results) {
	d := r.demand(s, besides)
	for i := range quotas {
		if result := d.check(&quotas[i]); result.Severity != Fine {
			all = append(all, result)
		}
	}
	return all.of(CheckQuota)
}

func (r *Request) demand(s *quota.Storage, besides Besides) demand {
	disks := r.NewDisks()
	largest := quota.Amounts{}
	for _, disk := range disks {
		certain, _ := s.Temporary(disk)
		for name, amount := range certain {
			largest[name] = max(largest[name], amount)
		}
	}
	all := r.AddTo(besides, s)
	return demand{steady: all.Steady, oneAtATime: all.Steady.Plus(1, largest), allAtOnce: all.Steady.Plus(1, all.Passing), freed: r.freed(disks)}
}

// AddTo adds the claims of the new disks to what is needed besides.
func (r *Request) AddTo(besides Besides, s *quota.Storage) Besides {
	for _, disk := range r.NewDisks() {
		_, possible := s.Temporary(disk)
		besides.Steady = besides.Steady.Plus(1, s.Resolve(disk.Spec.Storage).Usage())
		besides.Passing = besides.Passing.Plus(1, possible)
	}
	return besides
}

// freed returns the usage of the claims that are deleted first, and of those that exist of unfinished disks, which the
// demand counts again. It leaves out the EFI state, which a new VM needs as well.
func (r *Request) freed(disks []*cdiv1.DataVolume) (usage quota.Amounts) {
	for i := range r.Claims {
		claim := &r.Claims[i]
		isDeleted := slices.Contains(r.Deleted, claim.Name) && !strings.HasPrefix(claim.Name, record.PersistentStateLabel)
		isOfNewDisk := slices.ContainsFunc(disks, func(disk *cdiv1.DataVolume) bool {
			unfinished := r.findClaim(disk.Name)
			return unfinished != nil && (claim == unfinished || quota.IsTemporaryOf(claim, unfinished))
		})
		if isDeleted || isOfNewDisk {
			usage = usage.Plus(1, quota.Claim(ptr.Deref(claim.Spec.StorageClassName, ""), claim.Spec.Resources.Requests.Storage().Value()))
		}
	}
	return usage
}

func (d demand) check(q *corev1.ResourceQuota) Result {
	const fix = "raise the quota, or make the members smaller"
	lacks := func(needed quota.Amounts) string { return text.Join(quota.Lacks(q, needed, d.freed), "; ", 6) }
	switch {
	case lacks(d.allAtOnce) == "":
		return Result{}
	case quota.IsScoped(q):
		return Doubtful.because("if its scopes include the members, ResourceQuota %s lacks %s", q.Name, lacks(d.allAtOnce)).withFix(fix)
	case lacks(d.steady) != "":
		return Fatal.because("ResourceQuota %s lacks %s", q.Name, lacks(d.steady)).withFix(fix)
	case lacks(d.oneAtATime) != "":
		return Fatal.because("ResourceQuota %s has room for the disks, but not for the temporary claims that CDI needs to finish even one: it lacks %s",
			q.Name, lacks(d.oneAtATime)).withFix(fix)
	default:
		return Doubtful.because("ResourceQuota %s is tight, so imports may be slow or block each other: for all importers, temporary claims and scratch space at once, it lacks %s",
			q.Name, lacks(d.allAtOnce)).withFix(fix)
	}
}

// CheckLimitRanges returns a result for each LimitRange that rejects a new disk.
func (r *Request) CheckLimitRanges(s *quota.Storage, ranges []corev1.LimitRange) (all Results) {
	disks := r.NewDisks()
	for i := range ranges {
		for _, disk := range disks {
			if violation := sizeViolation(&ranges[i], s.Resolve(disk.Spec.Storage).Request); violation != "" {
				all = append(all, Fatal.because("LimitRange %s rejects the disk %s: %s", ranges[i].Name, disk.Name, violation).
					withFix("widen the LimitRange, or change the sizes in the spec"))
				break // the other members have the same disks
			}
		}
	}
	return all.of(CheckLimitRange)
}

// sizeViolation returns "" if the LimitRange admits a claim of that many bytes.
func sizeViolation(l *corev1.LimitRange, bytes int64) string {
	size := quota.Amounts{corev1.ResourceStorage: bytes}.Format(corev1.ResourceStorage)
	for _, item := range l.Spec.Limits {
		minimum, maximum := item.Min.Storage(), item.Max.Storage()
		switch {
		case item.Type != corev1.LimitTypePersistentVolumeClaim:
		case bytes < minimum.Value():
			return size + " is below the minimum " + minimum.String()
		case !maximum.IsZero() && bytes > maximum.Value():
			return size + " is above the maximum " + maximum.String()
		}
	}
	return ""
}
