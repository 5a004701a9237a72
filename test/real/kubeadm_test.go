package real

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
)

// The subtests share one installation, and each verifies the writes of the earlier ones too.
func TestKubeadmClusterKeepsEveryAcknowledgedWrite(t *testing.T) {
	p := installKubeadm(t)
	p.test(t, "connect", p.connect)
	p.test(t, "a stopped etcd holds a drain back", p.drainBesideAStoppedEtcd)
	p.test(t, "drains of all nodes", func(t *testing.T) {
		nodes := strings.Fields(kubectl(t, "get", "nodes", "-o", "name"))
		p.writeDuring(t, [3][]string{restart, restart, restart}, func(ctx context.Context) error {
			var drains errgroup.Group
			drains.SetLimit(len(nodes) - 1) // the product's own pods need a node
			for _, node := range nodes {
				drains.Go(func() error { return drainAndUncordon(ctx, t, node) })
			}
			return drains.Wait()
		})
	})
	p.test(t, "rollout", func(t *testing.T) {
		p.example.patchPlane(t, "spec: {memory: 1600Mi}")
		p.writeDuring(t, [3][]string{restart, restart, restart}, func(ctx context.Context) error {
			// The first guest shuts down within a second, so the change must not come before its log is marked.
			if err := execute(ctx, t, "kubectl", "-n", p.namespace, "apply", "-f", p.example.path()); err != nil {
				return err
			}
			return p.wait(ctx, t, "condition=Progressing=False")
		})
		for i := range kubeadmIPs {
			require.Equal(t, "1600Mi", p.member(t, i).vmi().Spec.Domain.Memory.Guest.String())
		}
	})
	p.test(t, "a guest whose kernel hangs is restarted", p.hangKernel)
	p.test(t, "replace", p.replaceTwoMembers)
}

func (p *kubeadmPlane) connect(t *testing.T) {
	p.writeDuring(t, [3][]string{}, func(ctx context.Context) error {
		if err := execute(ctx, t, "kubevirt-redfish", "connect", p.name, "-n", p.namespace, "--target-kubeconfig", p.kubeconfig); err != nil {
			return err
		}
		return p.wait(ctx, t, "condition=EtcdVerified")
	})
}

// drainBesideAStoppedEtcd starts its drain while the target cluster still shows the node and the etcd pod as ready.
func (p *kubeadmPlane) drainBesideAStoppedEtcd(t *testing.T) {
	const noticeWithin = 25 * time.Second // as the manual says
	node := p.member(t, 2).vmi().Status.NodeName
	t.Cleanup(func() { kubectl(t, "uncordon", node) })
	p.writeDuring(t, [3][]string{}, func(ctx context.Context) error {
		if _, err := runInGuest(ctx, 0, "chmod -x /usr/bin/etcd; killall -KILL etcd"); err != nil {
			return err
		}
		time.Sleep(noticeWithin)
		_, refusal := shell.Output(ctx, "kubectl", "drain", node, "--pod-selector", "vcp-cluster", "--delete-emptydir-data", "--timeout", "1m")
		if refusal == nil {
			return errors.New("the drain has succeeded")
		}
		if !strings.Contains(refusal.Error(), "member prod-0 of prod is") {
			return refusal
		}
		// Until the balancer has dropped the member, checks fail and blame nobody.
		for _, condition := range []string{"jsonpath={.status.members[0].phase}=Unhealthy", "jsonpath={.status.healthyMembers}=2"} {
			if err := p.wait(ctx, t, condition); err != nil {
				return err
			}
		}
		_, err := runInGuest(ctx, 0, "chmod +x /usr/bin/etcd")
		return err
	})
}

const etcdctl = "etcdctl --endpoints 127.0.0.1:2382 --dial-timeout 30s --command-timeout 30s"

// crashKernel first turns off the reboot that would follow a panic.
const crashKernel = "echo 0 > /proc/sys/kernel/panic; (sleep 2; echo c > /proc/sysrq-trigger) > /dev/null 2>&1 &"

func (p *kubeadmPlane) hangKernel(t *testing.T) {
	hung, start := p.member(t, 1).vmi().UID, time.Now()
	p.writeDuring(t, [3][]string{1: {"boot system uefi"}}, func(ctx context.Context) error {
		if _, err := runInGuest(ctx, 1, crashKernel); err != nil {
			return err
		}
		return p.wait(ctx, t, "jsonpath={.status.members[1].restartedInstance}="+string(hung))
	})
	t.Logf("the member was healthy again after %s", time.Since(start).Round(time.Second))
	require.NotEqual(t, hung, p.member(t, 1).vmi().UID)
	requireThreeVoters(t, 1)
	require.NotEmpty(t, kubectl(t, "-n", p.namespace, "get", "events", "--field-selector", "reason=RestartHungMember", "-o", "name"))
}

// requireThreeVoters asks the etcd of one member.
func requireThreeVoters(t *testing.T, index int) {
	members := mustRunInGuest(t, index, etcdctl+" member list")
	require.Regexp(t, `^(\w+, started, prod-\d, .*, false\n?){3}$`, members, "three members, of which none is a learner")
}

// replaceTwoMembers follows the guides, on a day when the first token and key have expired and the last member is dead. That
// the new members have joined the same cluster shows in their API servers, which must find the earlier writes.
func (p *kubeadmPlane) replaceTwoMembers(t *testing.T) {
	p.requireNoLeak(t)
	before := p.identities(t)
	dryRun, replace := p.example.step(t, replaceGuide, "prod.kubeconfig --dry-run"), p.example.step(t, replaceGuide, "prod.kubeconfig --yes")

	tokenID, _, _ := strings.Cut(credentialsIn(t, p.example.read(t))[0], ".")
	kubectl(t, "--kubeconfig", p.kubeconfig, "-n", "kube-system", "delete", "secret", "bootstrap-token-"+tokenID)
	require.ErrorContains(t, p.example.follow(t.Context(), t, replace), "no bootstrap token")
	p.example.runStep(t, imageGuide, "kubeadm token create")

	p.writeDuring(t, [3][]string{0: restart, 2: {"boot system uefi"}}, func(ctx context.Context) error {
		if err := execute(ctx, t, "kubevirt-redfish", "power", "off", "--force", "vm/prod-2", "-n", p.namespace, "--insecure"); err != nil {
			return err
		}
		// Nobody replaces a member within the seconds that the balancer and the controller need to notice its death.
		for _, condition := range []string{"jsonpath={.status.members[2].phase}=Off", "jsonpath={.status.healthyMembers}=2"} {
			if err := p.wait(ctx, t, condition); err != nil {
				return err
			}
		}
		if err := p.example.follow(ctx, t, dryRun); err != nil {
			return err
		}
		return p.example.follow(ctx, t, replace)
	})
	requireJoined(t, 0)
	requireJoined(t, 2)
	requireThreeVoters(t, 0)
	after := p.identities(t)
	for i, isReplaced := range []bool{true, false, true} {
		require.Equal(t, isReplaced, before[i].etcdMember != after[i].etcdMember, "the etcd member of prod-%d", i)
		require.Equal(t, isReplaced, before[i].node != after[i].node, "the Node of prod-%d", i)
	}
	p.requireNoLeak(t)
}

// identity is the ID of a member's etcd member, and the UID of its Node.
type identity struct{ etcdMember, node string }

// identities requires that the cluster has no Nodes but those of the members.
func (p *kubeadmPlane) identities(t *testing.T) (all []identity) {
	nodes := strings.Fields(kubectl(t, "--kubeconfig", p.kubeconfig, "get", "nodes", "-o", "jsonpath={.items[*].metadata.uid}"))
	require.Len(t, nodes, len(kubeadmIPs))
	members := mustRunInGuest(t, 1, etcdctl+" member list")
	for i, node := range nodes {
		id := regexp.MustCompile(fmt.Sprintf(`(\w+), started, prod-%d,`, i)).FindStringSubmatch(members)
		require.NotNil(t, id, members)
		all = append(all, identity{id[1], node})
	}
	return all
}
