package controlplane

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/platform"
)

var printedPatch = regexp.MustCompile(`(?m)kubectl (patch .* -p) '(.*)'$`)

func TestPreflightsCommandsFixWhatItReports(t *testing.T) {
	s := newSite(t, platform.Named("harvester-1.9"))
	s.kubectl("patch", "kubevirt", "kubevirt", "-n", "kubevirt", "--type", "merge", "-p", string(s.json(`spec: {configuration: {
	  virtualMachineOptions: {disableSerialConsoleLog: {}},
	  developerConfiguration: {featureGates: [HotplugVolumes, Sidecar], disabledFeatureGates: [RebootPolicy, DeclarativeHotplugVolumes]}}}`))).succeeds()
	s.createPlane("cp", "{cpu: 2, memory: 4Gi, bmc: {url: '"+s.URL+"'}, placement: {nodeSelector: {kubevirt.io/schedulable: 'true'}}}")
	preflight := func() string {
		manifest := harness.File(s, s.manifest("cp", s.kubectl("get", "vcp", "cp", "-o", "jsonpath={.spec}").succeeds()))
		p := s.start("preflight", "-f", manifest, "-n", s.namespace)
		p.Exit(t)
		return p.Out.String()
	}
	commands := printedPatch.FindAllStringSubmatch(preflight(), -1)
	require.Len(t, commands, 3, "serial console log, hotplug and node selector")
	for _, command := range commands {
		s.kubectl(append(strings.Fields(command[1]), command[2], "--warnings-as-errors")...).succeeds()
	}
	require.Regexp(t, `(?s)Passed +kubevirt:.*Passed +harvester:`, preflight())
	require.Contains(t, s.kubectl("get", "kubevirt", "-A", "-o", "yaml").succeeds(), "Sidecar")
	s.eventually("node affinity has replaced the selector", func() bool {
		template := s.vm("cp-0").Spec.Template
		return template != nil && template.Spec.NodeSelector == nil && template.Spec.Affinity.NodeAffinity != nil
	})
}
