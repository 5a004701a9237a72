package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestReplaceMovesAMemberWithLocalDisksOffADeadNode(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createPlane("cp", `{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '`+b.URL+`'},
	  rootDisk: {size: 10Gi, storageClassName: lab-local}, dataDisks: [{name: etcd, size: 1Gi, storageClassName: lab-local}]}`, toleratesSpare)
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.mustRequest(m.Name, "GET", "")
	}
	image := []string{"-n", e.namespace, "--iso", e.iso(), "--insecure"}
	e.run(0, append([]string{"boot", "cp"}, image...)...)
	p.waitHealthy()
	before, oldVM, oldClaims := p.object().Status.Members, e.vm("cp-0"), e.claimsOf("cp-0")
	require.Len(t, oldClaims, 3, "root, etcd and EFI state")

	dead := before[0].Host
	e.patch(e.node(dead), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	p.waitPhase(0, v1alpha1.MemberLost)
	replace := append([]string{"replace", "cp-0"}, image...)
	_, advice, found := strings.Cut(e.run(1, replace...), "confirm that the node is powered off, then run: kubectl ")
	require.True(t, found)
	e.kubectl(strings.Fields(advice)...).succeeds()
	t.Cleanup(func() { e.kubectl("taint", "node", dead, corev1.TaintNodeOutOfService+"-").succeeds() })
	require.Contains(t, e.run(1, replace...), "etcdctl member remove")
	replace = append(replace, "--left-etcd")
	require.Contains(t, e.run(1, replace...), "not confirmed")
	replace = append(replace, "--yes", "--timeout", harness.Timeout.String())

	e.interruptAt("deleting the disks", replace...)
	e.interruptAt("deleting the VM", replace...)
	require.Contains(t, e.run(0, "status"), "member cp-0 is being replaced")
	require.Contains(t, e.run(1, "replace", "cp-1", "-n", e.namespace, "--left-etcd", "--yes"), `member "cp-0" is being replaced`)
	e.interruptAt("inserting the ISO", replace...)
	resumed := e.start(replace...)
	resumed.Exit(t)
	require.Regexp(t, "replaced and healthy|already replaced", resumed.Out.String()+resumed.Log.String(), "the controller may end it first")
	require.Contains(t, e.run(1, replace...), "already replaced")

	p.waitHealthy()
	after := p.object().Status.Members
	require.NotEqual(t, dead, after[0].Host)
	require.Equal(t, before[0].MACAddress, after[0].MACAddress)
	require.Equal(t, oldVM.Spec.Template.Spec.Domain.Firmware.UUID, e.vm("cp-0").Spec.Template.Spec.Domain.Firmware.UUID)
	require.Len(t, e.claimsOf("cp-0"), 3)
	for _, uid := range e.claimsOf("cp-0") {
		require.NotContains(t, oldClaims, uid)
	}
	for i := 1; i < 3; i++ {
		require.Equal(t, before[i].Instance, after[i].Instance)
	}
	require.NotContains(t, p.object().Annotations, markers.Replacing)
}

func TestReplaceKeepsTheIdentityOfAnAdoptedMember(t *testing.T) {
	e := newEnv(t)
	e.createMasters("role: master", "masters")
	hardware, claims := e.hardware("master-0"), e.claimUIDs("master-0")
	e.run(0, append([]string{"adopt", "cp", "-n", e.namespace}, masters...)...)
	plane{e, "cp"}.waitHealthy()

	replace := e.start("replace", "master-0", "-n", e.namespace, "--left-etcd", "--yes")
	t.Cleanup(func() { t.Log(replace.Out, replace.Log) })
	e.eventually("it waits for an installer", func() bool { return strings.Contains(replace.Out.String(), "should provision it now") })
	require.False(t, plane{e, "cp"}.object().Status.Members[0].Installed)
	e.patch(e.vm("master-0"), "spec: {runStrategy: Always}")
	require.Zero(t, replace.Exit(t))
	require.NotContains(t, replace.Log.String(), "identity changes")
	require.Equal(t, hardware, e.hardware("master-0"))
	for _, claim := range e.claimUIDs("master-0") {
		require.NotContains(t, claims, claim)
	}
}

func TestReplaceAgainAfterAnInstallationThatOutlastedTheCommand(t *testing.T) {
	e := newEnv(t)
	e.createMasters("role: master", "masters")
	e.run(0, append([]string{"adopt", "cp", "-n", e.namespace}, masters...)...)
	p := plane{e, "cp"}
	p.waitHealthy()

	replace := []string{"replace", "master-0", "-n", e.namespace, "--left-etcd", "--yes"}
	e.interruptAt("should provision it now", replace...)
	e.patch(e.vm("master-0"), "spec: {runStrategy: Always}")
	e.eventually("the controller ends the replacement", func() bool { return p.object().Annotations[markers.Replacing] == "" })
	require.Contains(t, e.run(1, replace...), "already replaced")

	first := e.vm("master-0").UID
	e.interruptAt("should provision it now", append(replace, "--again")...)
	second := e.vm("master-0").UID
	require.NotEqual(t, first, second)

	t.Log("the same command continues")
	e.interruptAt("should provision it now", append(replace, "--again")...)
	require.Equal(t, second, e.vm("master-0").UID)

	t.Log("an abandoned replacement starts over, and needs no confirmation of its disks")
	e.patch(p.object(), "metadata: {annotations: {%s: null}}", markers.Replacing)
	e.interruptAt("should provision it now", append(replace, "--again")...)
	require.NotEqual(t, second, e.vm("master-0").UID)
	e.patch(e.vm("master-0"), "spec: {runStrategy: Always}")
	p.waitHealthy()
}

// interruptAt kills a command once it has printed the progress.
func (e *env) interruptAt(progress string, args ...string) {
	interrupted := e.start(args...)
	e.Cleanup(func() { e.Log(interrupted.Out, interrupted.Log) })
	e.eventually(progress, func() bool { return strings.Contains(interrupted.Out.String(), progress) })
	interrupted.Kill()
}

// claimsOf returns the UIDs of the claims of a member's root disk, etcd disk and EFI state.
func (e *env) claimsOf(member string) (uids []string) {
	var claims corev1.PersistentVolumeClaimList
	e.list(&claims)
	for _, c := range claims.Items {
		if c.Name == member+"-root" || c.Name == member+"-etcd" || c.Labels["persistent-state-for"] == member {
			uids = append(uids, string(c.UID))
		}
	}
	return uids
}
