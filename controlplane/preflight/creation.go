package preflight

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/creation"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
)

// request describes all members to package creation.
func (f *Facts) request() *creation.Request {
	return &creation.Request{Plane: f.plane, Desired: f.members, Existing: f.vms, Claims: f.pvcs}
}

func (c *cluster) storage() *quota.Storage {
	return &quota.Storage{
		Classes: c.classes, Profiles: c.profiles, Config: c.cdiConfig.Status,
		Drivers: c.drivers, AreDriversUnknown: c.unread[kindDrivers] != "",
	}
}

// readReferences checks the objects and addresses that the spec names.
func (f *Facts) readReferences(ctx context.Context, reader client.Reader) error {
	request := f.request()
	references, err := request.CheckReferences(ctx, reader)
	if err != nil {
		return err
	}
	secrets, err := request.CheckBMCSecrets(ctx, reader)
	f.references = append(references, secrets...)
	return err
}

func (f *Facts) checkReferences() (report Report) {
	// Without the claims and VMs, every disk looks new and every claim missing.
	unread := f.reportUnread(kindPVCs, kindVMs)
	for _, result := range f.references {
		needsClaims := result.Check == creation.CheckImage || result.Check == creation.CheckVolumes
		if !needsClaims || unread == nil {
			report.Add(Check(result.Check), resultOf(result))
		} else if !slices.ContainsFunc(report, func(r Result) bool { return r.Check == Check(result.Check) }) {
			report.Add(Check(result.Check), unread...)
		}
	}
	return report
}

// isProvisional reports whether the report has a result that may end by itself, as when an object arrives or the disks are created.
func (f *Facts) isProvisional(report Report) bool {
	isMissing := func(r creation.Result) bool { return r.Severity == creation.Missing }
	isAboutNewDisks := func(r Result) bool {
		return r.Check == Check(creation.CheckImage) || r.Check == Check(creation.CheckQuota)
	}
	if slices.ContainsFunc(f.references, isMissing) || slices.ContainsFunc(report, func(r Result) bool { return r.isProvisional }) {
		return true
	}
	return slices.ContainsFunc(report.With(Warning, NotChecked), isAboutNewDisks) && len(f.request().NewDisks()) > 0
}

// statuses fails whatever keeps the members from starting as things stand.
var statuses = map[creation.Severity]Status{
	creation.Fine: Passed, creation.Unchecked: NotChecked, creation.Doubtful: Warning, creation.Missing: Failed, creation.Fatal: Failed,
}

func resultOf(r creation.Result) Result {
	return Result{Status: statuses[r.Severity], Reason: r.Sentence(), Fix: r.Fix, isAwaited: r.Severity == creation.Missing}
}

func reportFrom(results creation.Results) (report Report) {
	for _, r := range results {
		report = append(report, resultOf(r))
	}
	return report
}
