package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type (
	report = preflight.Report
	result = preflight.Result
)

const (
	passed  = preflight.Passed
	warning = preflight.Warning
	failed  = preflight.Failed
)

// runChecks makes a check [preflight.NotChecked] if its request is denied. Any other failed request is an error.
func (in *installation) runChecks(ctx context.Context) (report, error) {
	var all report
	for _, check := range in.checks() {
		if check.missingInput != nil {
			all.Add(check.name, in.notChecked(check.missingInput)...)
		} else {
			all.Add(check.name, check.run(ctx)...)
		}
		if in.err != nil {
			return nil, fmt.Errorf("failed to check %s: %w", check.name, in.err)
		}
	}
	for i := range all {
		all[i].Reason = text.Printable(all[i].Reason)
		all[i].Fix = text.Printable(all[i].Fix)
		all[i].Detail = text.Printable(all[i].Detail)
	}
	return all, nil
}

type check struct {
	name preflight.Check
	// run returns nothing if the check does not apply to the installation.
	run func(context.Context) report
	// missingInput, if set, is why the check cannot run.
	missingInput error
}

func (in *installation) checks() []check {
	kubeVirt := check{"kubevirt", func(context.Context) report { return in.platform.CheckKubeVirt() }, nil}
	cdi := check{"cdi", func(context.Context) report { return in.platform.CheckCDI() }, nil}
	if in.isSimulated {
		return []check{{"simulator", checkSimulator, nil}, kubeVirt, cdi}
	}
	return []check{
		{"server", in.checkServer, nil},
		{"controller", in.checkController, in.controllerErr},
		{"version", in.checkVersions, cmp.Or(in.serverErr, in.controllerErr)},
		{"crds", in.checkCRDs, in.controllerErr},
		{"configuration", in.checkConfiguration, in.serverErr},
		{"chassis", in.checkChassis, in.configErr},
		{"system-ids", in.checkBareNames, in.configErr},
		{"mac-address", in.checkMACs, in.configErr},
		{"server-rbac", in.checkServerRBAC, in.configErr},
		{"controller-rbac", in.checkControllerRBAC, in.controllerErr},
		{"server-scope", in.checkServerScope, cmp.Or(in.configErr, in.controllerErr, in.planesErr, in.bindingsErr)},
		{"controller-scope", in.checkControllerScope, cmp.Or(in.controllerErr, in.planesErr, in.bindingsErr)},
		{"policies", in.checkPolicies, cmp.Or(in.serverErr, in.controllerErr)},
		kubeVirt,
		cdi,
		{"storage", in.checkStorage, in.configErr},
		{"exposure", in.checkExposure, cmp.Or(in.configErr, in.exposureErr)},
		{"bmc-url", in.checkBMCURL, cmp.Or(in.configErr, in.exposureErr, in.controllerErr)},
		{"certificate", in.checkCertificate, in.configErr},
		{"guard", in.checkGuard, in.controllerErr},
		{"connections", in.checkConnections, cmp.Or(in.controllerErr, in.planesErr)},
		{"reset-protection", in.checkResetProtection, in.planesErr},
		{fencingCheck, in.checkFencing, in.controllerErr},
		{"ca-bundles", in.checkCABundles, in.configErr},
		{"iso-verification", in.checkImageVerification, in.configErr},
		{"unverified-https", in.checkUnverifiedImports, in.configErr},
	}
}

// blockedBy is the error of an input that is missing because the named check did not pass.
type blockedBy preflight.Check

func (b blockedBy) Error() string { return "it depends on the check " + string(b) }

// notChecked reports why a check has no input. It records an error that is neither a denial nor a [blockedBy].
func (in *installation) notChecked(err error) report {
	if check, ok := errors.AsType[blockedBy](err); ok {
		return report{preflight.NotChecked.Because("It depends on the result of %q.", string(check)).WithFix("resolve that result, and run doctor again")}
	}
	if !apierrors.IsForbidden(err) {
		in.err = err
	}
	return report{preflight.NotChecked.Because("Permission denied: %v.", err).WithFix("have that permission granted, or run doctor as an administrator")}
}

// orPassed returns r, or a passed result if r is empty.
func orPassed(r report, format string, args ...any) report {
	if len(r) > 0 {
		return r
	}
	return report{passed.Because(format, args...)}
}

func isAbsent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }

func checkSimulator(context.Context) report {
	return report{passed.Because("This is the simulator. It runs no installation, so only its KubeVirt and CDI are checked.")}
}
