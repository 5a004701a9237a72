package controlplane

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestOneObjectAndTwoCommandsInstallAControlPlane(t *testing.T) {
	e := newEnv(t)
	const noChassis = "{datavolume: {sources: {networks: [127.0.0.0/8]}}, authentication: {users: [{username: admin, password: correct horse, role: Administrator, chassis: ['*']}]}}"
	b := e.startBMCWith(noChassis)
	p := e.createPlane("cp", "{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '"+b.URL+"'}}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.waitStatus(b.login(m.BMCSecretName), m.Name, http.StatusOK)
	}

	snippet := e.run(0, "snippets", "abi", "cp", "-n", e.namespace)
	boot := []string{"boot", "cp", "-n", e.namespace, "--iso", e.iso()}
	require.Contains(t, e.run(0, boot...), "cp-2: started with the image")
	p.waitHealthy()
	for _, m := range p.object().Status.Members {
		password, _ := b.login(m.BMCSecretName).Password()
		for _, want := range []string{m.BMCAddress, password, e.vmi(m.Name).Status.Interfaces[0].MAC} {
			require.Contains(t, snippet, want)
		}
	}
	require.Contains(t, e.run(1, append(boot, "--insecure", "--accept-risk", "GuestRunning,QuorumLoss")...), "cp-0, cp-1, cp-2: failed: The disks may contain data")

	flags := []string{"cp", "-n", e.namespace, "--insecure"}
	require.Equal(t, 3, strings.Count(e.run(0, append([]string{"eject"}, flags...)...), ": ejected"))
	before := e.vmi("cp-1").UID
	e.run(0, append([]string{"power", "restart", "--member", "cp-1"}, flags...)...)
	require.NotEqual(t, before, e.vmi("cp-1").UID)
	b.waitSystem("cp-2", `"HealthyMembers":3`)
	e.run(0, append([]string{"power", "off", "--member", "cp-2"}, flags...)...)
	require.Regexp(t, `cp-0 +On +-\ncp-1 +On +-\ncp-2 +Off +-\n`, e.run(0, append([]string{"power", "status"}, flags...)...))

	e.kubectl("delete", "datavolume", "cp-0-root", "--wait=false").succeeds()
	b.waitSystem("cp-0", `"Health":"Critical"`)
	refusal := e.run(1, append([]string{"power", "restart", "--member", "cp-0"}, flags...)...)
	require.Contains(t, refusal, "use --accept-risk DiskDeleted,QuorumLoss")
}

func TestSnippetsProtectAMemberThatRanWithoutBeingReportedAsInstalled(t *testing.T) {
	e := newEnv(t)
	const static = "cluster: {staticAddresses: {gateways: [192.0.2.1], nameservers: [192.0.2.2], hosts: [{name: cp-0, addresses: [192.0.2.20]}]}}"
	_, err := e.tryCreate(e.manifest("cp", static))
	require.ErrorContains(t, err, "staticAddresses requires machineNetworks")
	p := e.createPlane("cp", static, "{replicas: 1, cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1, cluster: {machineNetworks: [192.0.2.0/24]}}", guestSpec(guest.KeyAgent, "false"))
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.waitPhase(0, v1alpha1.MemberOff)
	snippet := []string{"snippets", "baremetalhost", "cp", "-n", e.namespace}
	fresh := e.run(0, snippet...)
	require.NotContains(t, fresh, "externallyProvisioned")
	require.Contains(t, fresh, `{ip: "192.0.2.20", prefix-length: 24}`)

	e.patch(e.vm("cp-0"), "{spec: {runStrategy: Always}}")
	p.waitPhase(0, v1alpha1.MemberInstalling)
	e.patch(e.vm("cp-0"), "{spec: {runStrategy: Halted}}")
	require.False(t, p.waitPhase(0, v1alpha1.MemberOff).Installed)
	e.eventually("the VMI is gone", func() bool { return !e.vm("cp-0").Status.Created })
	require.Contains(t, e.run(0, snippet...), "externallyProvisioned: true")
	require.NotContains(t, e.run(0, append(snippet, "--reinstall")...), "externallyProvisioned")
}

// LAB_GATES decides whether the installer's reboot replaces the VMI, or only shows in its log.
func TestInstallationThatTheControllerHasMissedStillEnds(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createPlane("cp", "{cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1, health: {stabilization: 2s}, bmc: {url: '"+b.URL+"'}}",
		guestSpec(guest.KeyAgent, "always"))
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.waitStatus(b.login(m.BMCSecretName), m.Name, http.StatusOK)
		b.waitSystem(m.Name, `"MayHoldData":false`)
	}
	boot := func(status int, member, iso string, flags ...string) string {
		return e.run(status, append([]string{"boot", "cp", "-n", e.namespace, "--insecure", "--member", member, "--iso", iso}, flags...)...)
	}
	waitBoot := func(member, device string) {
		e.eventually(member+" has booted "+device, func() bool {
			vmi := e.vmi(member)
			return vmi.Annotations[guest.KeyBootedFrom] == device && !upSince(vmi).IsZero()
		})
	}

	// The controller sees the installer of cp-1 start, and nothing else.
	boot(0, "cp-1", harness.ServeUnsharedImage(e, "installer after=0s then=stay"))
	p.waitPhase(1, v1alpha1.MemberInstalling)
	b.waitSystem("cp-1", `"MayHoldData":false`)
	e.controller.Kill()
	e.eventually("cp-1 has written its disk", func() bool { return e.vmi("cp-1").Annotations[guest.KeyInstalled] != "" })
	e.annotateGuest("cp-1", guest.KeyDo, "reboot")
	boot(0, "cp-0", e.iso())

	// The installer of cp-2 is stopped, so its next guest falls through the blank disk to the ISO.
	boot(0, "cp-2", harness.ServeUnsharedImage(e, "live"))
	waitBoot("cp-2", markers.CdDisk)
	b.reset("cp-2", "ForceOff")
	e.eventually("the server has seen cp-2 off", func() bool {
		installation := record.ParseInstallation(e.vm("cp-2").Annotations[record.InstallationAnnotation])
		return installation.VMI == "" || installation.End != ""
	})
	b.reset("cp-2", "On")
	waitBoot("cp-2", markers.CdDisk)

	for _, member := range []string{"cp-0", "cp-1"} {
		waitBoot(member, "root")
		b.waitSystem(member, `"MayHoldData":true`)
		require.Contains(t, boot(1, member, e.iso(), "--accept-risk", "GuestRunning"), "use --accept-risk DataOverwritten")
	}

	b.waitSystem("cp-2", `"State":"Started"`)
	e.startController()
	for i := range 2 {
		m := p.waitPhase(i, v1alpha1.MemberHealthy)
		require.Equal(t, v1alpha1.DataUsed, m.Data)
		require.Contains(t, boot(1, m.Name, e.iso(), "--accept-risk", "GuestRunning"), "use --accept-risk DataOverwritten")
	}
	stopped := p.waitPhase(2, v1alpha1.MemberInstalling)
	require.Contains(t, stopped.Message, "booted from CD")
	require.Equal(t, v1alpha1.DataUsed, stopped.Data)
	for _, member := range []string{"cp-0", "cp-1", "cp-2"} {
		e.eventually("no record outlives the installer of "+member, func() bool {
			installation := record.ParseInstallation(e.vm(member).Annotations[record.InstallationAnnotation])
			return installation.VMI == "" || installation.Describes(string(e.vmi(member).UID))
		})
	}
}

// bootLiveISO boots a single member from an image whose system has a guest agent, so that it passes every check.
// LAB_GATES decides whether there is rebootPolicy.
func (e *env) bootLiveISO(overlay string) (plane, bmc) {
	b := e.startBMC()
	p := e.createPlane("cp", "{replicas: 1, cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 30, health: {stabilization: 1s}, bmc: {url: '"+b.URL+"'}}",
		guestSpec(guest.KeyAgent, "always"), overlay)
	b.waitStatus(b.login(p.waitPhase(0, v1alpha1.MemberOff).BMCSecretName), "cp-0", http.StatusOK)
	b.waitSystem("cp-0", `"MayHoldData":false`)
	e.run(0, "boot", "cp", "-n", e.namespace, "--insecure", "--iso", harness.ServeUnsharedImage(e, "live"))
	return p, b
}

// Without the log, the server takes the image away once a VMI has run that may have rebooted unseen. That proves no installation.
func TestMemberThatLosesItsLiveISOForLackOfALogIsNotInstalled(t *testing.T) {
	e := newEnv(t)
	p, _ := e.bootLiveISO("{template: {spec: {domain: {devices: {logSerialConsole: false}}}}}")

	for range 2 { // the first VMI may have rebootPolicy Terminate
		p.waitPhase(0, v1alpha1.MemberInstalling)
		previous := e.vmi("cp-0").UID
		e.annotateGuest("cp-0", guest.KeyDo, "crash")
		e.eventually("another VMI runs", func() bool {
			vmi := e.vmi("cp-0")
			return vmi.UID != previous && vmi.IsRunning()
		})
		harness.Consistently(e, 4*time.Second, func() bool { return !p.waitPhase(0, v1alpha1.MemberInstalling).Installed }, "the member is not installed")
	}
	require.NotEqual(t, markers.CdDisk, e.vmi("cp-0").Annotations[guest.KeyBootedFrom])
}

func TestMemberThatIsRestartedInItsLiveISOStaysInstalling(t *testing.T) {
	e := newEnv(t)
	p, b := e.bootLiveISO("{}")

	for _, interrupt := range []func(){
		func() {
			e.kubectl("delete", "pod", "-l", "kubevirt.io=virt-launcher", "--wait=false").succeeds()
		},
		func() { e.annotateGuest("cp-0", guest.KeyDo, "crash") },
		func() { b.reset("cp-0", "ForceRestart") },
	} {
		p.waitPhase(0, v1alpha1.MemberInstalling)
		previous := e.vmi("cp-0").UID
		interrupt()
		e.eventually("the live system is ready again", func() bool {
			vmi := e.vmi("cp-0")
			return vmi.UID != previous && vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk && !upSince(vmi).IsZero()
		})
		harness.Consistently(e, 4*time.Second, func() bool { return !p.waitPhase(0, v1alpha1.MemberInstalling).Installed }, "the member is not installed")
	}
}

// Ironic before version 38 ejects the ISO of an agent that has yet to deploy anything.
func TestMemberInAnEjectedLiveISOStaysInstalling(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createPlane("cp", "{cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1, health: {stabilization: 1s}, bmc: {url: '"+b.URL+"'}}",
		guestSpec(guest.KeyAgent, "always"))
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.waitStatus(b.login(m.BMCSecretName), m.Name, http.StatusOK)
		b.waitSystem(m.Name, `"MayHoldData":false`)
	}
	e.run(0, "boot", "cp", "-n", e.namespace, "--insecure", "--iso", harness.ServeUnsharedImage(e, "live"))
	b.waitSystem("cp-0", `"State":"Started"`)
	e.eventually("the live system is ready", func() bool { return !upSince(e.vmi("cp-0")).IsZero() })
	e.run(0, "eject", "cp", "-n", e.namespace, "--insecure", "--accept-risk", "InstallerNeedsImage")

	harness.Consistently(e, 5*time.Second, func() bool { return e.evict("cp-0", "All") != nil }, "the guard refuses the eviction")
	require.Equal(t, v1alpha1.DataFirstInstallation, p.waitPhase(0, v1alpha1.MemberInstalling).Data)
}
