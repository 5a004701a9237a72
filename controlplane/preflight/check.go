package preflight

import (
	"cmp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const checkHosts Check = "hosts"

// checks are all that need no more than [Facts]. Each runs only when all that it needs was read, and gives no result when the
// spec has nothing for it.
var checks = []struct {
	name  Check
	run   func(*Facts) Report
	needs []kind
}{
	{"kubevirt", (*Facts).kubeVirtVersion, []kind{kindKubeVirts}},
	{"cdi", (*Facts).cdiVersion, []kind{kindCDIs, kindCDIConfigs}},
	{checkHosts, (*Facts).hosts, []kind{kindNodes, kindAllPods, kindKubeVirts, kindClasses}},
	{"storage", (*Facts).storage, []kind{kindClasses, kindProfiles, kindClaims}},
	{"storage-topology", (*Facts).storageTopology, []kind{kindClasses, kindProfiles, kindClaims, kindVolumes, kindNodes}},
	{"persistent-efi", (*Facts).persistentEFI, []kind{kindKubeVirts, kindClasses}},
	{"quota", (*Facts).quota, []kind{kindQuotas, kindPods, kindClaims, kindMachines}},
	{"limit-range", (*Facts).limitRange, []kind{kindLimitRanges, kindQuotas, kindClaims}},
	{"network", (*Facts).networks, nil},
	{"mac-address", (*Facts).macAddresses, []kind{kindAllMachines, kindInstances}},
	{"vip", (*Facts).vipConflicts, nil},
	{"dns", (*Facts).dns, nil},
	{"live-migration", (*Facts).liveMigration, []kind{kindKubeVirts, kindClasses, kindProfiles}},
	{"readiness-probe", (*Facts).readinessProbe, nil},
}

// Check runs all checks. It does no I/O.
func (f *Facts) Check() (report Report) {
	if f.invalid != nil {
		report.Add("template", Failed.Because("No VM can be made: %v.", f.invalid).WithFix("correct spec.template; the other checks wait for that"))
		return report
	}
	for _, c := range checks {
		results := f.lacks(c.needs...)
		if results == nil {
			results = c.run(f)
		}
		report.Add(c.name, results...)
	}
	return report
}

const fixRights = "run it with the rights of the ClusterRole kubevirt-redfish-preflight"

// lacks is nil when all of these kinds were read.
func (f *Facts) lacks(needs ...kind) Report {
	var reasons []string
	for _, k := range needs {
		if why := cmp.Or(f.unread[k], f.cluster.unread[k]); why != "" {
			reasons = append(reasons, string(k)+" "+why)
		}
	}
	if reasons == nil {
		return nil
	}
	return Report{NotChecked.Because("%s.", few(reasons)).WithFix(fixRights)}
}

func (f *Facts) accepts(rule vmpolicy.Rule) bool {
	return slices.Contains(f.plane.Spec.AcceptedRules, string(rule))
}
