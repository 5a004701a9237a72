package controlplane

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Without a guest agent or a target cluster, no member ever counts as installed.
func TestMemberWithoutAnAgentHoldsDataOnceItsDiskHasBooted(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createPlane("cp", "{cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1, bmc: {url: '"+b.URL+"'}}", guestSpec(guest.KeyAgent, "false"))
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.waitStatus(b.login(m.BMCSecretName), m.Name, http.StatusOK)
		b.waitSystem(m.Name, `"MayHoldData":false`)
	}
	waitDiskBoot := func(member string) {
		e.eventually(member+" has booted its disk", func() bool { return e.vmi(member).Annotations[guest.KeyBootedFrom] == "root" })
	}
	powerOff := func(member string) {
		b.reset(member, "ForceOff")
		e.eventually(member+" is off", func() bool { return !e.vm(member).Status.Created })
	}
	flags := []string{"cp", "-n", e.namespace, "--insecure", "--member"}
	boot := func(status int, members, iso string) string {
		return e.run(status, append([]string{"boot", "--iso", iso}, append(flags, members)...)...)
	}

	// The installer of cp-0 reboots into its disk. The others wait, and are stopped as by Ironic.
	boot(0, "cp-0", e.iso())
	boot(0, "cp-1,cp-2", harness.ServeUnsharedImage(e, "installer after=0s then=stay"))
	for _, member := range []string{"cp-1", "cp-2"} {
		b.waitSystem(member, `"State":"Started"`)
		e.eventually(member+" has written its disk", func() bool { return e.vmi(member).Annotations[guest.KeyInstalled] != "" })
		powerOff(member)
		e.run(0, append([]string{"eject", "--accept-risk", "InstallerNeedsImage"}, append(flags, member)...)...)
		b.waitSystem(member, `"MayHoldData":false`)
	}
	b.reset("cp-1", "On")
	for i, member := range []string{"cp-0", "cp-1"} {
		waitDiskBoot(member)
		b.waitSystem(member, `"MayHoldData":true`)
		require.Contains(t, boot(1, member, e.iso()), "use --accept-risk DataOverwritten,QuorumLoss")
		e.eventually("the status of "+member+" says Used", func() bool { return p.object().Status.Members[i].Data == v1alpha1.DataUsed })
		powerOff(member)
		require.Contains(t, boot(1, member, e.iso()), "use --accept-risk DataOverwritten")
	}

	// The controller misses the whole VMI that boots the disk of cp-2.
	require.Equal(t, v1alpha1.DataFirstInstallation, p.waitPhase(2, v1alpha1.MemberOff).Data)
	e.controller.Kill()
	b.reset("cp-2", "On")
	waitDiskBoot("cp-2")
	b.waitSystem("cp-2", `"MayHoldData":true`)
	powerOff("cp-2")
	require.Contains(t, boot(1, "cp-2", e.iso()), "use --accept-risk DataOverwritten")
	e.startController()
	e.eventually("the status of cp-2 says Used", func() bool { return p.object().Status.Members[2].Data == v1alpha1.DataUsed })
}
