package real

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRedfishReportsWhatTheGuestHas(t *testing.T) {
	c := newCluster(t, gatesOn)
	for name, test := range map[string]func(*testing.T, *cluster){
		"persistent EFI refuses a Secure Boot change": testSecureBootChange,
		"exceeded quota is shown":                     testExceededQuota,
		"blocked eject is a warning":                  testBlockedEject,
		"live swap and shutdown while paused":         testSwapAndPausedShutdown,
		"libvirt error is shown":                      testLibvirtError,
		"untrusted certificate is refused":            testUntrustedCertificate,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, c)
		})
	}
}

// KubeVirt copies the EFI variables from their template only at the first start, so a later change would not reach the guest.
func testSecureBootChange(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{domain: "firmware: {bootloader: {efi: {secureBoot: false, persistent: true}}}"})
	v.resetUntil("On", "On")
	v.resetUntil("ForceOff", "Off")

	refusal := v.request(http.MethodPatch, "SecureBoot", object{"SecureBootEnable": true})
	require.Equal(t, http.StatusConflict, refusal.Status, refusal.Text)
	require.Contains(t, refusal.Text, "persistent-state-for")
	require.False(t, v.call(http.MethodGet, "SecureBoot", nil).SecureBootEnable)

	kubectl(t, "-n", v.namespace, "delete", "pvc", "-l", "persistent-state-for="+v.name, "--timeout", timeout.String())
	v.call(http.MethodPatch, "SecureBoot", object{"SecureBootEnable": true})
}

// The quota admits the root disk and the import's target and prime PVCs, but not its scratch space.
func testExceededQuota(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{namespace: c.quotaNamespace})
	kubectl(t, "-n", v.namespace, "create", "quota", "pvcs", "--hard=persistentvolumeclaims=3")
	kubectl(t, "-n", v.namespace, "wait", "quota/pvcs", "--for=jsonpath={.status.used.persistentvolumeclaims}=1", "--timeout", timeout.String())

	task := v.insert(object{"Image": c.httpISO})
	await(t, "the cause in the task", task, func(r resource) bool { return r.TaskStatus != "OK" && r.Messages.mention("exceeded quota") })
	await(t, "the cause in Status", v.cd, unhealthyBecause("exceeded quota"))
}

func testBlockedEject(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{domain: "firmware: {serial: stay-lock}"})
	v.bootOnce(object{"Image": c.httpISO})
	v.awaitGuest("disc INSTALLER")

	v.eject()
	await(t, "a warning", v.cd, func(cd resource) bool {
		require.NotEmpty(t, cd.Status.Conditions, "the eject is reported as done")
		return cd.Status.Health == "Warning"
	})
	require.NotContains(t, v.guestLog(), "disc none")
}

// The two share a guest, whose boot is the expensive part.
func testSwapAndPausedShutdown(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{domain: "firmware: {serial: stay}"})
	v.bootOnce(object{"Image": c.httpISO})
	v.awaitAgent("installer")

	v.eject()
	v.awaitGuest("disc none")
	await(t, "the eject to be reported as done", v.cd, func(cd resource) bool { return len(cd.Status.Conditions) == 0 })
	v.insert(object{"Image": c.iso("system")})
	v.awaitGuest("disc SYSTEM")

	v.resetUntil("Pause", "Paused")
	v.resetUntil("GracefulShutdown", "Off")
	require.Contains(t, v.guestLog(), "shutdown")
}

// libvirt refuses host-passthrough under emulation.
func testLibvirtError(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{domain: "cpu: {model: host-passthrough}"})
	v.reset("On")
	system := await(t, "the cause in Status", v.system, unhealthyBecause("host-passthrough"))
	require.Equal(t, "PoweringOn", system.PowerState)
}

func testUntrustedCertificate(t *testing.T, c *cluster) {
	v := c.newVM(t, vmOptions{})
	v.call(http.MethodPatch, "VirtualMedia/Cd", object{"VerifyCertificate": true})
	refusal := v.request(http.MethodPost, "VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", object{"Image": c.httpsISO})
	require.Equal(t, http.StatusBadRequest, refusal.Status, refusal.Text)
	require.Contains(t, refusal.Text, "not signed by a trusted CA")
}

func unhealthyBecause(cause string) func(resource) bool {
	return func(r resource) bool { return r.Status.Health != "OK" && r.Status.Conditions.mention(cause) }
}

// With a blank disk the guest stays in its firmware, which ignores the power button.
func TestPowerCutAtTheEndOfTheGracePeriodIsReported(t *testing.T) {
	v := newCluster(t, gatesOn).newVM(t, vmOptions{})
	kubectl(t, "-n", v.namespace, "patch", "vm", v.name, "--type=merge", "-p", `{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":5}}}}`)
	v.resetUntil("On", "On")
	v.resetUntil("GracefulShutdown", "Off")
	await(t, "the condition", v.system, func(s resource) bool { return s.Status.Conditions.mention("its power was cut") })
}
