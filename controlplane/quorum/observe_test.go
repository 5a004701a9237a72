package quorum_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const afterInstallation = "after the installation, eject the ISO"

type edit = func(*quorum.Objects)

func TestObserveDerivesMemberPhase(t *testing.T) {
	now := fixture.Started.Add(5 * time.Minute)
	recently := metav1.NewTime(now.Add(-40 * time.Second))
	noAgent := func(o *quorum.Objects) { o.VMIs[0].Status.Conditions = nil }
	fresh := func(o *quorum.Objects) { o.Plane.Status.Members = nil }
	halted := func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) }
	ended := func(o *quorum.Objects) { o.VMIs[0].Status.Phase = kubevirtv1.Succeeded }
	cdFirst := func(o *quorum.Objects) { o.VMIs[0].Spec.Domain.Devices.Disks[0].BootOrder = new(uint(3)) }
	disc := func(o *quorum.Objects) {
		iso := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}
		o.VMIs[0].Spec.Volumes = append(o.VMIs[0].Spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: iso})
		o.VMs[0].Spec.Template.Spec.Volumes = o.VMIs[0].Spec.Volumes
	}
	detached := func(o *quorum.Objects) {
		o.VMs[0].Spec.Template.Spec.Volumes = o.VMIs[0].Spec.Volumes[:len(o.VMIs[0].Spec.Volumes)-1]
		o.VMs[0].Annotations[markers.MediaCd] = `{"v":1,"state":"ready","once":true,"installing":true,"unwatched":true}`
	}
	recorded := func(vmiUID string, disk bool) edit {
		return func(o *quorum.Objects) {
			o.VMs[0].Annotations[record.InstallationAnnotation] = fmt.Sprintf(`{"v":1,"vmi":%q,"disk":%t}`, vmiUID, disk)
		}
	}
	// unwatched is the record of an installer that the controller has not seen.
	unwatched := func(before time.Duration, fields string) edit {
		return func(o *quorum.Objects) {
			fresh(o)
			disc(o)
			o.VMs[0].Annotations[record.InstallationAnnotation] = fmt.Sprintf(`{"v":1,"vm":%q,"vmi":"earlier","since":%q,%s}`,
				o.VMs[0].UID, fixture.Started.Add(-before).Format(time.RFC3339), fields)
		}
	}
	const restarted, mayRunISO = `"end":"Restarted"`, "may be running from the inserted ISO; " + afterInstallation
	seenFirst := func(o *quorum.Objects) {
		o.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: "prod-0", InstallingSince: &metav1.Time{Time: fixture.Started}}}
	}
	startedBefore := func(o *quorum.Objects) {
		o.Plane.Status.Members[0] = v1alpha1.MemberStatus{Name: "prod-0", InstallingSince: &metav1.Time{Time: fixture.Started.Add(-time.Minute)}}
	}
	verdict := func(vmiUID, problem string, flags ...string) edit {
		return func(o *quorum.Objects) {
			o.Plane.Spec.Health.Target = &v1alpha1.Target{}
			o.VMs[0].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v":1,"instance":%q,"problem":"%s"%s}`, vmiUID, problem, strings.Join(flags, ""))
		}
	}
	good := verdict("cp1-prod-0-instance", "")
	notReady := func(o *quorum.Objects) { o.Launchers[0].Status.Conditions = nil }
	agentless := func(o *quorum.Objects) { o.Plane.Status.Members[0].Agentless = true }
	for name, c := range map[string]struct {
		want  string
		edits []edit
	}{
		"held off after its installer": {"pending", []edit{ended, func(o *quorum.Objects) {
			o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyManual)
			o.VMs[0].Annotations["kubevirt-redfish.io/hold-off"] = `{"v":1,"vmi":"installer"}`
		}}},
		"waiting to start": {"pending", []edit{ended, halted, func(o *quorum.Objects) {
			o.VMs[0].Annotations[markers.PowerOn] = `{"v":1,"id":"a","state":"waiting"}`
		}}},
		"all checks pass": {"healthy (for 4m0s)", nil},
		"empty status":    {"healthy (for 4m0s)", []edit{fresh}},
		"no agent yet":    {"starting (for 5m0s): guest agent not connected", []edit{noAgent}},
		"start timeout":   {"unhealthy: guest agent not connected", []edit{noAgent, func(o *quorum.Objects) { o.Plane.Spec.Health.StartTimeout = "5m" }}},
		"agent disconnected": {"unhealthy: guest agent not connected", []edit{noAgent, func(o *quorum.Objects) {
			o.Plane.Status.Members[0].Phase, o.Plane.Status.Members[0].Instance = v1alpha1.MemberHealthy, o.VMIs[0].UID
		}}},
		"the agent has flapped": {"starting (for 40s): waiting for the 1m0s stabilization period", []edit{func(o *quorum.Objects) { o.VMIs[0].Status.Conditions[0].LastProbeTime = recently }}},
		"the probe has flapped": {"starting (for 40s): waiting for the 1m0s stabilization period", []edit{func(o *quorum.Objects) { o.Launchers[0].Status.Conditions[0].LastTransitionTime = recently }}},
		"pod of another VMI":    {"starting (for 5m0s): readiness probe is failing", []edit{func(o *quorum.Objects) { o.VMIs[0].UID = "next" }}},
		"paused": {"starting (for 5m0s): the VM is paused; unpause it", []edit{func(o *quorum.Objects) {
			o.VMIs[0].Status.Conditions = append(o.VMIs[0].Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "Paused", Status: "True"})
		}}},
		"never healthy":                        {"installing (for 5m0s): guest agent not connected", []edit{fresh, noAgent}},
		"install timeout":                      {"stalled (for 1m0s): guest agent not connected", []edit{fresh, noAgent, func(o *quorum.Objects) { o.Plane.Spec.Health.InstallTimeout = "4m" }}},
		"an empty tray first":                  {"healthy (for 4m0s)", []edit{cdFirst}},
		"a live ISO with an agent":             {"installing (for 5m0s): booted from CD or network", []edit{cdFirst, disc}},
		"ISO behind a blank disk":              {"installing (for 5m0s): may be running from the inserted ISO; " + afterInstallation, []edit{fresh, disc}},
		"ISO that the server has detached":     {"installing (for 5m0s): " + mayRunISO, []edit{fresh, disc, detached}},
		"ISO after an unwatched installation":  {"installing (for 6m0s): " + mayRunISO, []edit{disc, startedBefore, detached}},
		"ISO after install timeout":            {"stalled (for 1m0s): may be running from the inserted ISO; " + afterInstallation, []edit{fresh, disc, func(o *quorum.Objects) { o.Plane.Spec.Health.InstallTimeout = "4m" }}},
		"ISO with a healthy verdict":           {"healthy (for 4m0s)", []edit{fresh, disc, verdict("cp1-prod-0-instance", "")}},
		"ISO booted by a previous VMI":         {"healthy (for 4m0s)", []edit{disc, startedBefore}},
		"ISO of a second attempt":              {"installing (for 6m0s): may be running from the inserted ISO; " + afterInstallation, []edit{disc, startedBefore, recorded("cp1-prod-0-instance", false)}},
		"ISO, but the disk has booted":         {"healthy (for 4m0s)", []edit{fresh, disc, recorded("cp1-prod-0-instance", true)}},
		"ISO first, but the disk has booted":   {"healthy (for 4m0s)", []edit{fresh, cdFirst, disc, recorded("cp1-prod-0-instance", true)}},
		"ISO, and another VMI booted the disk": {"installing (for 5m0s): may be running from the inserted ISO; " + afterInstallation, []edit{fresh, disc, recorded("earlier", true)}},
		"ISO of a stalled member that was restarted": {"installing (for 2h5m0s): may be running from the inserted ISO; " + afterInstallation, []edit{disc, func(o *quorum.Objects) {
			o.Plane.Status.Members[0] = v1alpha1.MemberStatus{Name: "prod-0", InstallingSince: &metav1.Time{Time: fixture.Started.Add(-2 * time.Hour)}}
		}}},
		"unwatched installer has rebooted":      {"healthy (for 4m0s)", []edit{unwatched(time.Minute, restarted)}},
		"the record arrives after the next VMI": {"healthy (for 4m0s)", []edit{unwatched(time.Minute, restarted), seenFirst}},
		"unwatched installer, and no agent yet": {"installing (for 5m0s): guest agent not connected", []edit{unwatched(time.Minute, restarted), noAgent}},
		"unwatched installer was stopped":       {"installing (for 5m0s): " + mayRunISO, []edit{unwatched(time.Minute, `"end":"Stopped"`)}},
		"stopped after the disk had booted":     {"healthy (for 4m0s)", []edit{unwatched(time.Minute, `"end":"Stopped","disk":true`)}},
		"unwatched installer had timed out":     {"installing (for 5m0s): " + mayRunISO, []edit{unwatched(2*time.Hour, restarted)}},
		"record of the original of a copy":      {"installing (for 5m0s): " + mayRunISO, []edit{unwatched(time.Minute, restarted), func(o *quorum.Objects) { o.VMs[0].UID = "copy" }}},
		"the network first":                     {"installing (for 5m0s): booted from CD or network", []edit{cdFirst, func(o *quorum.Objects) { o.VMIs[0].Spec.Domain.Devices.Interfaces[0].BootOrder = new(uint(1)) }}},
		"two pods":                              {"migrating", []edit{func(o *quorum.Objects) { o.Launchers = append(o.Launchers, o.Launchers[0]) }}},
		"finished migration source pod": {"healthy (for 4m0s)", []edit{func(o *quorum.Objects) {
			o.Launchers = append(o.Launchers, o.Launchers[0])
			o.Launchers[0].Status.Phase = corev1.PodSucceeded
		}}},
		"evicted": {"stopping", []edit{func(o *quorum.Objects) { o.Launchers[0].DeletionTimestamp = &recently }}},
		"restart requested": {"stopping", []edit{func(o *quorum.Objects) {
			o.VMs[0].Status.StateChangeRequests = []kubevirtv1.VirtualMachineStateChangeRequest{{Action: "Stop"}}
		}}},
		"halted":                             {"stopping", []edit{halted}},
		"halted and ended":                   {"off", []edit{halted, ended}},
		"ended":                              {"pending", []edit{ended}},
		"no VM":                              {"missing: it waits for its VM or disks, or for a confirmation; see the Progressing condition", []edit{ended, func(o *quorum.Objects) { o.VMs = o.VMs[1:] }}},
		"node not ready":                     {"lost: its node host-0 is not ready; " + quorum.Nodes{}.FreeMembers("host-0"), []edit{func(o *quorum.Objects) { o.Nodes["host-0"].Status.Conditions[0].Status = "Unknown" }}},
		"a good verdict":                     {"healthy (for 4m0s)", []edit{verdict("cp1-prod-0-instance", "")}},
		"verdict for a previous VMI":         {"starting (for 5m0s): waiting for the first target cluster health check; wait until it is healthy", []edit{verdict("earlier", "")}},
		"verdict with control codes":         {"starting (for 5m0s): a [2J b", []edit{verdict("cp1-prod-0-instance", `a\u001b[2J\nb`)}},
		"target cannot be queried":           {"in an unknown state: 401", []edit{verdict("cp1-prod-0-instance", "401", `,"unknown":true`)}},
		"expired verdict":                    {"in an unknown state: the last target cluster health check is too old; check that the controller runs and can update the VMs", []edit{verdict("cp1-prod-0-instance", ""), func(o *quorum.Objects) { o.VerdictsExpire = now }}},
		"Secret not created yet":             {"healthy (for 4m0s)", []edit{fresh, verdict("earlier", "no Secret", `,"notConnected":true`)}},
		"no agent, before the start timeout": {"installing (for 5m0s): guest agent not connected", []edit{fresh, noAgent, good}},
		"no agent, after the start timeout":  {"healthy (for 4m0s)", []edit{fresh, noAgent, notReady, good, func(o *quorum.Objects) { o.Plane.Spec.Health.StartTimeout = "5m" }}},
		"no agent and no probe":              {"healthy (for 4m0s)", []edit{noAgent, good, func(o *quorum.Objects) { o.VMIs[0].Spec.ReadinessProbe = nil }}},
		"no agent, as before the restart":    {"healthy (for 4m0s)", []edit{noAgent, notReady, good, agentless}},
		"no agent and a bad verdict":         {"starting (for 5m0s): down", []edit{noAgent, notReady, verdict("cp1-prod-0-instance", "down"), agentless}},
		"no agent and no target":             {"starting (for 5m0s): guest agent not connected", []edit{noAgent, agentless}},
		"agent lost despite a good verdict":  {"unhealthy: guest agent not connected", []edit{noAgent, good, func(o *quorum.Objects) { o.Plane.Spec.Health.StartTimeout = "1m" }}},
		"unscheduled migration target": {"healthy (for 4m0s)", []edit{func(o *quorum.Objects) {
			o.Launchers = append([]corev1.Pod{o.Launchers[0]}, o.Launchers...)
			o.Launchers[0].Spec.NodeName, o.Launchers[0].Status = "", corev1.PodStatus{Phase: corev1.PodPending}
		}}},
		"left-etcd but not surplus": {"healthy (for 4m0s)", []edit{func(o *quorum.Objects) { o.VMs[0].Annotations[markers.LeftEtcd] = "true" }}},
	} {
		o := fixture.ControlPlane("cp1")
		for _, change := range c.edits {
			change(o)
		}
		g := quorum.Observe(o, now)
		require.Equal(t, c.want, strings.TrimPrefix(g.Describe(g.Members[0], now), "member prod-0 of prod is "), name)
	}
}

func TestLeftEtcdVerdictAppliesToOneGeneration(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas, o.VMs[2].Annotations[markers.TargetHealth] = 1, `{"v":1,"left":1}`
	require.Equal(t, 2, quorum.Observe(o, fixture.Started).Size())
	o.Plane.Generation++
	require.Equal(t, 3, quorum.Observe(o, fixture.Started).Size())
}

// A control plane that is deleted with --cascade=orphan and applied again adopts only the members in its spec.
func TestOrphanedSurplusMemberThatHasLeftEtcdDoesNotVote(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas = 1
	for i := 1; i < 3; i++ {
		o.VMs[i].OwnerReferences, o.VMs[i].Annotations[markers.LeftEtcd] = nil, "true"
	}
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.Equal(t, problem.NoMemberToSpare, g.CheckRestart(g.Members[0]).Cause)
}

func TestRefusalNamesTheRemedyForAMemberThatCannotStartWithoutItsDisk(t *testing.T) {
	for want, managed := range map[string]bool{
		"unless you can restore the disk, give it up with `kubevirt-redfish replace -n cp1 prod-0`": true,
		"restore the disk": false,
	} {
		o := fixture.ControlPlane("cp1")
		o.VMIs[0].Status, o.Launchers = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Pending}, o.Launchers[1:]
		o.VMs[0].Spec.Template.Spec.Volumes[0].DataVolume.Name, o.VMIs[0].Spec.Volumes = "restored", o.VMs[0].Spec.Template.Spec.Volumes
		if !managed {
			o.Plane = nil
		}
		g := quorum.Observe(o, fixture.Started.Add(time.Hour))
		require.Equal(t, "member prod-0 of prod is pending: its PersistentVolumeClaim restored does not exist; "+want, g.CheckRestart(g.Members[1]).String())
	}
}

func TestRefusalDoesNotAskForANodeThatLocalDisksCouldNotUse(t *testing.T) {
	for scheduler, want := range map[string]string{
		"3 node(s) didn't match PersistentVolume's node affinity": "its volumes' node affinity",
		"3 node(s) had volume node affinity conflict":             "its volumes' node affinity",
		"3 Insufficient memory":                                   "add a node",
	} {
		o, now := fixture.ControlPlane("cp1"), fixture.Started.Add(time.Hour)
		o.Launchers = o.Launchers[1:]
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{
			Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: "Unschedulable", Message: scheduler}},
		}
		g := quorum.Observe(o, now)
		require.Contains(t, g.CheckRestart(g.Members[1]).String(), want)

		o.Nodes["host-0"].Spec.Unschedulable = true
		g = quorum.Observe(o, now)
		require.Contains(t, g.CheckRestart(g.Members[1]).String(), "kubectl uncordon host-0")
	}
}

func TestUnsatisfiablePDBIsDetected(t *testing.T) {
	for _, minAvailable := range []*intstr.IntOrString{nil, new(intstr.FromString("60%")), new(intstr.FromInt(3))} {
		o := fixture.ControlPlane("cp1")
		require.Zero(t, quorum.Observe(o, fixture.Started).PDBProblem)
		o.PDBs[0].Spec.MinAvailable, o.PDBs[0].OwnerReferences = minAvailable, nil
		require.Equal(t, problem.PDBUnsatisfiable, quorum.Observe(o, fixture.Started).PDBProblem.Cause)
	}
}

func TestStoppedCloneIsNotAMember(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMs = append(o.VMs, o.VMs[0])
	o.VMs[3].Name = "prod-0-clone" // keeps the label and the owner reference
	require.Len(t, quorum.Observe(o, fixture.Started).Members, 3)
}

func TestRunningClonesDoNotMakeAQuorum(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas = 1 // the other two become its clones
	for i := 1; i < 3; i++ {
		name := fmt.Sprint("copy-", i)
		o.VMs[i].Name, o.VMIs[i].Name, o.Plane.Status.Members[i].Name = name, name, name
		o.Launchers[i].OwnerReferences[0].Name = name
	}
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.True(t, g.Member("copy-1").Healthy())
	require.Equal(t, problem.NoMemberToSpare, g.CheckRestart(g.Member("prod-0")).Cause)

	o.VMIs = o.VMIs[1:]
	require.Equal(t, quorum.Lost, quorum.Observe(o, fixture.Started.Add(time.Hour)).State())
}

func TestISOOnLocalStorageIsNamedAsTheObstacle(t *testing.T) {
	o, now := fixture.ControlPlane("cp1"), fixture.Started.Add(time.Hour)
	next := &o.VMs[0].Spec.Template.Spec
	next.Volumes = append(next.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}})
	blocker := func() string { g := quorum.Observe(o, now); return g.CheckRestart(g.Members[0]).String() }
	o.PinnedClaims = map[string]bool{"iso": true}
	require.Empty(t, blocker(), "without a spare node the member waits for its own")
	o.Nodes["host-3"] = fixture.Node(3)
	require.Contains(t, blocker(), "eject the ISO")
	o.PinnedClaims["prod-0-root"] = true
	require.Empty(t, blocker(), "an eject would not free the member")

	o.PinnedClaims["prod-0-root"] = false
	o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: "Unschedulable"}}}
	require.Contains(t, quorum.Observe(o, now).Members[0].HealthProblem.Detail, "no node is available, because its ISO is on node-local storage")
}

func TestTargetClusterBlocksTheOtherMembers(t *testing.T) {
	for want, c := range map[string]struct {
		verdict   string
		installed bool
	}{
		"member prod-0 of prod is healthy, but its node is cordoned": {`"updating":"its node is cordoned"`, true},
		"member prod-0 of prod is stalled: etcd is down":             {`"problem":"etcd is down"`, false},
	} {
		o := fixture.ControlPlane("cp1")
		o.Plane.Spec.Health.Target = &v1alpha1.Target{}
		for i := range 3 {
			verdict := []string{c.verdict, `"problem":""`, `"problem":""`}[i]
			if o.Plane.Status.Members[i].Installed = c.installed; i == 1 && !c.installed {
				verdict = `"problem":"not ready"`
			}
			o.VMs[i].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v":1,"instance":%q,%s}`, o.VMIs[i].UID, verdict)
		}
		g := quorum.Observe(o, fixture.Started.Add(2*time.Hour))
		require.Contains(t, g.CheckRestart(g.Members[1]).String(), want+"; ")
		require.Empty(t, g.Unverified)
	}
}

func TestControlPlaneNamedLikeUnmanagedVMsDoesNotBlockTheirDrains(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	for i := range 3 {
		name := fmt.Sprint("master-", i)
		o.VMs[i].ObjectMeta, o.VMIs[i].Name = metav1.ObjectMeta{Name: name}, name
	}
	g := quorum.Observe(o, fixture.Started.Add(time.Hour))
	require.Len(t, g.Members, 3)
	require.True(t, g.DisruptionAllowed())
}
