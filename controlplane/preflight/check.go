package preflight

import (
	"cmp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// The checks that other code refers to.
const (
	// CheckHosts says whether the members fit on the nodes.
	CheckHosts Check = "hosts"
	// CheckNamespace says whether the controller manages the namespace.
	CheckNamespace Check = "namespace"

	checkImage Check = "image"
	checkQuota Check = "quota"
)

// topic says what a failure of a check means.
type topic int

const (
	// aboutStart means that a member does not start, unless the result says otherwise.
	aboutStart topic = iota
	// aboutOperation means that the members start, but that their cluster may not work.
	aboutOperation
)

// checks need only [Facts]. Each runs only if its kinds could be read, and returns nothing if it does not apply to the
// spec.
var checks = []struct {
	name  Check
	topic topic
	run   func(*Facts) Report
	needs []kind
}{
	{"members", aboutStart, (*Facts).checkMembers, []kind{kindVMs, kindPVCs}},
	{"identity", aboutOperation, (*Facts).checkIdentity, []kind{kindVMs}},
	{"privileges", aboutStart, (*Facts).checkPrivileges, []kind{kindNamespace}},
	{"kubevirt", aboutStart, (*Facts).checkKubeVirt, []kind{kindKubeVirts}},
	{"cdi", aboutStart, (*Facts).checkCDI, []kind{kindCDIs, kindCDIConfigs}},
	{"harvester", aboutOperation, (*Facts).checkHarvester, []kind{kindClasses, kindVMs}},
	{CheckHosts, aboutStart, (*Facts).checkNodes, []kind{kindNodes, kindKubeVirts, kindClasses}},
	{"storage", aboutStart, (*Facts).checkStorage, []kind{kindClasses, kindProfiles, kindPVCs}},
	{"storage-topology", aboutStart, (*Facts).checkTopology, []kind{kindClasses, kindProfiles, kindPVCs, kindPVs, kindNodes, kindKubeVirts}},
	{"persistent-efi", aboutOperation, (*Facts).checkEFI, []kind{kindKubeVirts, kindClasses}},
	{checkQuota, aboutStart, (*Facts).checkQuota, []kind{kindQuotas, kindPods, kindPVCs, kindVMs}},
	{"limit-range", aboutStart, (*Facts).checkLimitRanges, []kind{kindLimitRanges, kindQuotas, kindPVCs}},
	{"network", aboutStart, (*Facts).checkNetworks, nil},
	{"mac-address", aboutOperation, (*Facts).checkMACs, []kind{kindAllVMs, kindVMIs}},
	{"vip", aboutOperation, (*Facts).checkVIPs, nil},
	{"subnet", aboutOperation, (*Facts).checkSubnets, nil},
	{"static-address", aboutOperation, (*Facts).checkStaticAddresses, nil},
	{"address-pool", aboutOperation, (*Facts).checkPools, nil},
	{"dns", aboutOperation, (*Facts).checkDNS, nil},
	{"live-migration", aboutOperation, (*Facts).checkMigration, []kind{kindKubeVirts, kindPVCs}},
	{"readiness-probe", aboutOperation, (*Facts).checkProbe, nil},
	{"guest-agent", aboutOperation, (*Facts).checkGuestAgent, nil},
	{"priority-class", aboutStart, (*Facts).checkPriority, []kind{kindPriorityClass}},
	{"cpu-overcommit", aboutOperation, (*Facts).checkCPURequest, []kind{kindKubeVirts}},
	{"downtime", aboutOperation, (*Facts).checkDowntime, nil},
}

// Check runs all checks. It does no I/O.
func (f *Facts) Check() (report Report) {
	if f.invalid != nil {
		report.Add("template", Failed.Because("Cannot build the VMs: %v.", f.invalid).WithFix("correct the template; the other checks were skipped"))
		return report
	}
	report = slices.Clone(f.references)
	for _, c := range checks {
		results := f.reportUnread(c.needs...)
		if results == nil {
			results = c.run(f)
		}
		for _, result := range results {
			if c.topic != aboutStart {
				result = result.unrelatedToStart()
			}
			report.Add(c.name, result)
		}
	}
	return report
}

const fixPermissions = "grant the permissions of ClusterRole kubevirt-redfish-preflight"

// reportUnread returns nil if all the kinds were read.
func (f *Facts) reportUnread(needs ...kind) Report {
	var reasons []string
	areAllDenied := true
	for _, k := range needs {
		if reason := cmp.Or(f.unread[k], f.cluster.unread[k]); reason != "" {
			reasons = append(reasons, string(k)+" "+reason)
			areAllDenied = areAllDenied && (reason == listDenied || reason == getDenied)
		}
	}
	if reasons == nil {
		return nil
	}
	result := denied("%s.", joinTruncated(reasons))
	result.isLeftToController = areAllDenied // what is too long or broken is so for the controller too
	return Report{result}
}

func (f *Facts) accepts(rule vmpolicy.Rule) bool {
	return vmpolicy.IsAccepted(f.plane, rule)
}
