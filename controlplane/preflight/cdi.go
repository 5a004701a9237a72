package preflight

import (
	"slices"
)

func (f *Facts) cdiVersion() (r Report) {
	observed := f.cluster.cdi.Status.ObservedVersion
	if observed == "" {
		return Report{Failed.Because("CDI is not deployed: nothing makes disks or imports media.").WithFix("install the Containerized Data Importer, or wait for its operator")}
	}
	if !slices.Contains(f.cluster.cdiConfig.Spec.FeatureGates, "HonorWaitForFirstConsumer") && slices.ContainsFunc(f.disks(), disk.waits) {
		r = append(r, Warning.Because("CDI %s binds disks where its importer runs, which may be one host for several members.", observed).
			WithFix("turn on the feature gate HonorWaitForFirstConsumer of CDI"))
	}
	return r.orPassed("CDI %s is deployed.", observed)
}
