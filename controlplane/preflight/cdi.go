package preflight

import (
	"slices"
)

func (f *Facts) checkCDI() (r Report) {
	observed := f.cluster.cdi.Status.ObservedVersion
	if observed == "" {
		return Report{Failed.Because("CDI is not deployed, so disks and media cannot be created.").WithFix("install the Containerized Data Importer, or wait for its operator")}
	}
	if !slices.Contains(f.cluster.cdiConfig.Spec.FeatureGates, "HonorWaitForFirstConsumer") && slices.ContainsFunc(f.disks(), disk.waitsForConsumer) {
		r = append(r, doubtful("CDI %s binds disks where its importer runs, which may put several members' disks on one node.", observed).
			WithFix("enable the CDI feature gate HonorWaitForFirstConsumer"))
	}
	return r.orPassed("CDI %s is deployed.", observed)
}
