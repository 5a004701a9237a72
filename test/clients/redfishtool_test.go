package clients

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func (r replica) redfishtool(t *testing.T, args ...string) *harness.Process {
	t.Helper()
	return harness.Start(t, python(t, append([]string{installed(t, "usr/bin/redfishtool"), "-r", r.address(), "-S", "Always", "-T", "60"}, args...)...))
}

// redfishtoolAsAdmin requires success and returns the standard output.
func (r replica) redfishtoolAsAdmin(t *testing.T, args ...string) string {
	t.Helper()
	return stdout(t, r.redfishtool(t, append([]string{"-u", username, "-p", password}, args...)...))
}

func (r replica) redfishtoolSystem(t *testing.T, args ...string) string {
	t.Helper()
	return r.redfishtoolAsAdmin(t, append([]string{"Systems", "-I", systemID}, args...)...)
}

func TestRedfishtoolReadsSystems(t *testing.T) {
	m := newMachine(t)
	list := parse(t, m.redfishtoolAsAdmin(t, "Systems", "list"))
	require.Equal(t, []any{systemID, "lab.other"}, []any{list.at("Members", 0, "Id"), list.at("Members", 1, "Id")})
	system := parse(t, m.redfishtoolSystem(t, "get"))
	require.Equal(t, "SN-0001", system.at("SerialNumber"))
	require.Equal(t, "Off", system.at("PowerState"))
	require.Contains(t, m.redfishtoolSystem(t, "EthernetInterfaces", "-a"), "02:00:00:00:00:01")
}

func TestRedfishtoolBootsOnceFromTheNetwork(t *testing.T) {
	m := newMachine(t)
	m.redfishtoolSystem(t, "setBootOverride", "Once", "Pxe")
	m.redfishtoolSystem(t, "reset", "On")
	m.waitBoots(t, "nic")
	m.redfishtoolSystem(t, "reset", "ForceRestart")
	m.waitBoots(t, "nic", "root")
	m.redfishtoolSystem(t, "reset", "GracefulShutdown")
	m.waitOff(t)
	m.requireCleanShutdown(t)
}

func TestRedfishtoolSetsTheAssetTag(t *testing.T) {
	m := newMachine(t)
	m.redfishtoolSystem(t, "setAssetTag", "rack 7")
	m.requireStored(t, "AssetTag", "rack 7")
}

func TestRedfishtoolSetsTheIndicator(t *testing.T) {
	m := newMachine(t)
	m.redfishtoolSystem(t, "setIndicatorLed", "Blinking")
	m.requireStored(t, "IndicatorLED", "Blinking")
}

func TestRedfishtoolReadsLogs(t *testing.T) {
	m := newMachine(t)
	m.reset(t, "On")
	require.Equal(t, "Events", parse(t, m.redfishtoolSystem(t, "Logs", "list")).at("Members", 0, "Id"))
	entries := m.redfishtoolAsAdmin(t, "Managers", "-I", systemID, "Logs", "-i", "Audit", "-E")
	require.Contains(t, parse(t, entries).at("Members", 0, "Message"), "Reset", entries)
}

func TestRedfishtoolUsesSessions(t *testing.T) {
	m := newMachine(t)
	session := parse(t, m.redfishtoolAsAdmin(t, "SessionService", "login"))
	withToken := func(args ...string) *harness.Process {
		return m.redfishtool(t, append([]string{"-A", "Session", "-t", session.at("X-Auth-Token").(string)}, args...)...)
	}
	withToken("Systems", "-I", systemID, "reset", "On").Finish(t, 0)
	m.waitBoots(t, "root")
	require.Contains(t, stdout(t, withToken("SessionService", "Sessions", "list")), session.at("SessionId"))
	withToken("SessionService", "logout", "-l", session.at("SessionLocation").(string)).Finish(t, 0)
	refused := withToken("Systems", "-I", systemID, "reset", "ForceOff")
	refused.Exit(t)
	require.Contains(t, refused.Log.String(), "401")
	m.requireRunning(t)

	m.redfishtoolAsAdmin(t, "-A", "Session", "Systems", "list")
	require.Empty(t, m.get(t, "/SessionService/Sessions").at("Members"), "an implicit session is deleted")
}
