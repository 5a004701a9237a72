package preflight

import (
	"cmp"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// CheckHosts says whether the members fit on the nodes.
const CheckHosts Check = "hosts"

// checks need only [Facts]. Each runs only if its kinds could be read, and returns nothing if it does not apply to the
// spec.
var checks = []struct {
	name  Check
	run   func(*Facts) Report
	needs []kind
}{
	{"members", (*Facts).checkMembers, []kind{kindVMs, kindPVCs}},
	{"identity", (*Facts).checkIdentity, []kind{kindVMs}},
	{"kubevirt", (*Facts).checkKubeVirt, []kind{kindKubeVirts}},
	{"cdi", (*Facts).checkCDI, []kind{kindCDIs, kindCDIConfigs}},
	{"harvester", (*Facts).checkHarvester, []kind{kindClasses, kindVMs}},
	{CheckHosts, (*Facts).checkNodes, []kind{kindNodes, kindAllPods, kindKubeVirts, kindClasses}},
	{"storage", (*Facts).checkStorage, []kind{kindClasses, kindProfiles, kindPVCs}},
	{"storage-topology", (*Facts).checkTopology, []kind{kindClasses, kindProfiles, kindPVCs, kindPVs, kindNodes, kindKubeVirts}},
	{"persistent-efi", (*Facts).checkEFI, []kind{kindKubeVirts, kindClasses}},
	{"quota", (*Facts).checkQuota, []kind{kindQuotas, kindPods, kindPVCs, kindVMs}},
	{"limit-range", (*Facts).checkLimitRanges, []kind{kindLimitRanges, kindQuotas, kindPVCs}},
	{"network", (*Facts).checkNetworks, nil},
	{"mac-address", (*Facts).checkMACs, []kind{kindAllVMs, kindVMIs}},
	{"vip", (*Facts).checkVIPs, nil},
	{"subnet", (*Facts).checkSubnets, nil},
	{"static-address", (*Facts).checkStaticAddresses, nil},
	{"address-pool", (*Facts).checkPools, nil},
	{"dns", (*Facts).checkDNS, nil},
	{"live-migration", (*Facts).checkMigration, []kind{kindKubeVirts, kindPVCs}},
	{"readiness-probe", (*Facts).checkProbe, nil},
	{"guest-agent", (*Facts).checkGuestAgent, nil},
	{"priority-class", (*Facts).checkPriority, []kind{kindPriorityClass}},
	{"cpu-overcommit", (*Facts).checkCPURequest, []kind{kindKubeVirts}},
	{"downtime", (*Facts).checkDowntime, nil},
}

// Check runs all checks. It does no I/O.
func (f *Facts) Check() (report Report) {
	if f.invalid != nil {
		report.Add("template", Failed.Because("Cannot build the VMs: %v.", f.invalid).WithFix("correct the template; the other checks were skipped"))
		return report
	}
	report = f.checkReferences()
	for _, c := range checks {
		results := f.reportUnread(c.needs...)
		if results == nil {
			results = c.run(f)
		}
		report.Add(c.name, results...)
	}
	return report
}

const fixPermissions = "grant the permissions of ClusterRole kubevirt-redfish-preflight"

// reportUnread returns nil if all the kinds were read.
func (f *Facts) reportUnread(needs ...kind) Report {
	var reasons []string
	for _, k := range needs {
		if reason := cmp.Or(f.unread[k], f.cluster.unread[k]); reason != "" {
			reasons = append(reasons, string(k)+" "+reason)
		}
	}
	if reasons == nil {
		return nil
	}
	return Report{NotChecked.Because("%s.", joinTruncated(reasons)).WithFix(fixPermissions)}
}

func (f *Facts) accepts(rule vmpolicy.Rule) bool {
	return vmpolicy.IsAccepted(f.plane, rule)
}
