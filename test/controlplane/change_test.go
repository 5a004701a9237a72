package controlplane

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// confirm waits until the rollout is held, runs the command that it prints and returns the message.
func (p plane) confirm(reason string) string {
	p.Helper()
	message := p.waitCondition(v1alpha1.Progressing, "True", reason)
	p.kubectl(strings.Fields(regexp.MustCompile(`annotate .*`).FindString(message))...).succeeds()
	return message
}

// The lab gives every new VMI another address, also on a secondary network.
func TestChangeOfNetworksAndDisksNeedsConfirmation(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "{networks: [{name: machines, networkAttachmentDefinition: machines}], dataDisks: [{name: etcd}]}")
	before, disruptions := e.vm("cp-1").Spec.Template, p.watchDisruptions()
	p.patchSpec("{networks: [{name: vlan20, networkAttachmentDefinition: machines}], dataDisks: [{name: etcd-data}]}")
	require.Contains(t, p.confirm(v1alpha1.ReasonConfirmationRequired), "cp-0, cp-1, cp-2: disk etcd is removed; cp-0, cp-1, cp-2: network machines is removed")

	p.waitCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonAddressesLost)
	e.waitEvents(v1alpha1.ReasonConfirmationRequired, v1alpha1.ReasonAddressesLost)
	require.Equal(t, "cp-0\n", disruptions.String())
	require.Equal(t, before, e.vm("cp-1").Spec.Template)
	require.Contains(t, p.confirm(v1alpha1.ReasonAddressesLost), "cp-0 had ")
	e.eventually("the rollout continues", func() bool { return disruptions.String() == "cp-0\ncp-1\n" })
}

func TestRestartTakesOneMemberAtATime(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	disruptions := p.watchDisruptions()
	p.patchSpec("paused: true")
	require.Contains(t, e.run(0, "rolling-restart", "cp", "-n", e.namespace, "--member", "cp-1", "--timeout", "0"), "spec.paused is set")
	require.Contains(t, p.waitCondition(v1alpha1.Progressing, "True", "Paused"), "evict cp-1")
	p.patchSpec("paused: false")
	e.eventually("cp-1 restarts", func() bool { return disruptions.String() == "cp-1\n" })
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")

	require.Contains(t, e.run(0, "rolling-restart", "cp", "-n", e.namespace), "3/3 restarted and healthy")
	require.Equal(t, "cp-1\ncp-0\ncp-1\ncp-2\n", disruptions.String())
}
