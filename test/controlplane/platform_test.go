package controlplane

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/platform"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

const onMachineNetwork = "networks: [{name: machines, networkAttachmentDefinition: machines}]"

// site is a namespace on one platform, with a server and a controller.
type site struct {
	bmc
	profile platform.Profile
}

func newSite(t *testing.T, profile platform.Profile) site {
	e := newEnv(t)
	profile.Apply(t, e.client, e.namespace)
	return site{e.startBMC(), profile}
}

func (s site) forSubtest(t *testing.T) site {
	s.env = s.env.forSubtest(t)
	return s
}

func TestPlatforms(t *testing.T) {
	harness.ParallelOnLabs(t)
	for _, profile := range platform.Profiles() {
		t.Run(profile.Name, func(t *testing.T) {
			s := newSite(t, profile)
			t.Run("VM", func(t *testing.T) {
				var flows sync.WaitGroup // with t.Parallel, Go would start another profile, and so another lab
				for name, flow := range vmFlows {
					flows.Go(func() { t.Run(name, func(t *testing.T) { flow(s.forSubtest(t).createVM(name)) }) })
				}
				flows.Wait()
			})
			t.Run("control plane", func(t *testing.T) { s.forSubtest(t).operateControlPlane(t) })
		})
	}
}

func (s site) operateControlPlane(t *testing.T) {
	p := s.createPlane("cp", "{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '"+s.URL+"'}, dataDisks: [{name: etcd, size: 1Gi}]}", onMachineNetwork)
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		s.waitSystem(p.waitPhase(i, v1alpha1.MemberOff).Name, `"MayHoldData":false`)
	}
	s.run(0, "boot", "cp", "-n", s.namespace, "--insecure", "--iso", iso.File(t, "agent.iso", "GUEST-CONTENT installer after=8s then=reboot"))
	for i := range 3 {
		s.endHiddenInstallation(p, i)
	}
	p.waitHealthy()
	for _, step := range []struct {
		name string
		run  func(site, plane)
	}{{"backup", site.checkBackedUpDisks}, {"drain", site.drainOneNode}, {"upgrade", site.upgrade}, {"replace", site.replaceMember}} {
		t.Run(step.name, func(t *testing.T) {
			sub := s.forSubtest(t)
			step.run(sub, plane{sub.env, p.name})
		})
	}
}

// endHiddenInstallation does what the member's status asks for where nothing shows that the installer has rebooted.
func (s site) endHiddenInstallation(p plane, index int) {
	if !s.profile.HidesReboots {
		return
	}
	name := p.waitPhase(index, v1alpha1.MemberInstalling).Name
	s.eventually(name+" has booted its disk, and asks for an eject", func() bool {
		return s.vmi(name).Annotations[guest.KeyBootedFrom] == "root" && strings.Contains(p.object().Status.Members[index].Message, "eject the ISO")
	})
	s.run(0, "eject", p.name, "-n", s.namespace, "--member", name, "--insecure", "--accept-risk", "InstallerNeedsImage")
}

func (s site) checkBackedUpDisks(p plane) {
	for _, m := range p.object().Status.Members {
		var included []string
		for _, v := range s.vm(m.Name).Spec.Template.Spec.Volumes {
			if v.PersistentVolumeClaim != nil || v.DataVolume != nil && !s.profile.BacksUpOnlyClaims {
				included = append(included, v.Name)
			}
		}
		require.Subset(s, included, []string{"root", "etcd"})
	}
}

func (s site) drainOneNode(p plane) {
	disruptions, node := p.watchDisruptions(), p.host(0)
	s.run(0, "check-drain", node)
	s.drain(node).succeeds()
	s.kubectl("uncordon", node).succeeds()
	p.waitHealthy()
	require.Equal(s, "cp-0\n", disruptions.String())
}

// upgrade goes on to the next node as soon as one is back. No platform waits for the guests.
func (s site) upgrade(p plane) {
	disruptions := p.watchDisruptions()
	for batch := range slices.Chunk(hosts, s.profile.ConcurrentDrains) {
		drains := map[string]*kubectl{}
		for _, node := range batch {
			if s.profile.UpgradesByTaint {
				s.evacuate(node)
			}
			drains[node] = s.drain(node)
		}
		harness.EventuallyWithin(s, 2*harness.Timeout, func() bool {
			for node, drain := range drains {
				if drain.HasExited() {
					drain.succeeds()
					s.reopen(node)
					delete(drains, node)
				}
			}
			return len(drains) == 0
		}, "the drains end")
	}
	p.waitHealthy()
	for i := range 3 {
		require.Contains(s, disruptions.String(), fmt.Sprint("cp-", i))
	}
}

func (s site) reopen(node string) {
	s.patch(s.node(node), "spec: {unschedulable: null, taints: null}")
}

// evacuate sets KubeVirt's drain taint, and waits until the node has no VMI.
func (s site) evacuate(node string) {
	s.kubectl("taint", "node", node, "kubevirt.io/drain=draining:NoSchedule").succeeds()
	s.Cleanup(func() { s.reopen(node) })
	s.eventually("the VMIs leave "+node, func() bool {
		var vmis kubevirtv1.VirtualMachineInstanceList
		s.list(&vmis)
		return !slices.ContainsFunc(vmis.Items, func(vmi kubevirtv1.VirtualMachineInstance) bool { return vmi.Status.NodeName == node })
	})
}

func (s site) replaceMember(p plane) {
	old := s.claimsOf("cp-0")
	require.Len(s, old, 3, "root, etcd and EFI state")
	// A claim from a platform's own restore has no DataVolume whose deletion would take it along.
	s.kubectl("delete", "datavolume", "cp-0-etcd", "--cascade=orphan").succeeds()
	replace := s.start("replace", "cp-0", "-n", s.namespace, "--left-etcd", "--yes", "--insecure", "--iso", s.iso())
	s.endHiddenInstallation(p, 0)
	require.Zero(s, replace.Exit(s.TB), replace.Out.String())
	p.waitHealthy()
	require.Len(s, s.claimsOf("cp-0"), 3)
	for _, uid := range s.claimsOf("cp-0") {
		require.NotContains(s, old, uid)
	}
}
