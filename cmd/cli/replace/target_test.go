package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// removalsOf lists what the command removes of an original member, in order.
func removalsOf(index int) []string {
	name := fmt.Sprint("prod-", index)
	return []string{
		fmt.Sprint("remove etcd member fedcba987654321", index), "delete Node node-of-site-" + name, "delete *v1beta1.DataVolume " + name + "-root",
		"delete *v1.PersistentVolumeClaim " + name + "-root", "delete *v1.PersistentVolumeClaim state-of-" + name, "delete *v1.VirtualMachine " + name,
	}
}

func (c *targetCluster) removals() []string {
	return slices.DeleteFunc(slices.Clone(c.writes), func(w string) bool { return !strings.HasPrefix(w, "delete") && !strings.HasPrefix(w, "remove") })
}

// requireReplaced requires that these members were replaced once each, in this order.
func (c *targetCluster) requireReplaced(indexes ...int) {
	c.t.Helper()
	var want []string
	for _, index := range indexes {
		want = append(want, removalsOf(index)...)
		require.Contains(c.t, c.writes, fmt.Sprint("eject prod-", index))
	}
	require.Equal(c.t, want, c.removals(), c.out.String())
	require.Equal(c.t, len(indexes), c.boots)
	require.ElementsMatch(c.t, []string{"prod-0", "prod-1", "prod-2"}, c.voters())
	require.Len(c.t, c.etcd, 3)
	require.Nil(c.t, c.stored())
}

func (c *targetCluster) group() *quorum.Group {
	objects, err := hosting.Read(c.t.Context(), c.WithWatch, client.ObjectKeyFromObject(c.plane()))
	require.NoError(c.t, err)
	return quorum.Observe(objects, c.cluster.options().Now())
}

func wereReplacedBefore(o *quorum.Objects) {
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.Replaced] = "2025-01-01T00:00:00Z"
	}
}

func TestReplacesTheFailedMemberFirstAndHoldsDrainsUntilTheLastVotes(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		c.powerOff(2)
		var causes []problem.Cause
		c.afterWrite = func() error {
			g := c.group()
			causes = append(causes, g.CheckRestart(g.Member("prod-1")).Cause)
			return nil
		}
		require.NoError(t, c.run(c.options("prod-0", "prod-2")), &c.out)
		c.requireReplaced(2, 0)
		require.Equal(t, len(causes)-1, slices.Index(causes, ""), "only the last write lets prod-1 go")
		require.Contains(t, causes, problem.ReplacementInProgress)
		require.Regexp(t, "(?s)prod-2: waiting: its etcd member is a learner.*prod-2: replaced and healthy\n.*prod-0: replaced and healthy\n$", c.out.String())
	})
}

func TestTheSameCommandContinuesAfterEveryWriteInEitherCluster(t *testing.T) {
	for _, again := range []bool{false, true} {
		edit := map[bool]func(*quorum.Objects){true: wereReplacedBefore}[again]
		run := func(c *targetCluster) error {
			o := c.options("prod-0", "prod-2")
			o.Again = again
			return c.run(o)
		}
		writes := 0
		inTargetCluster(t, edit, func(t *testing.T, c *targetCluster) {
			c.powerOff(2)
			require.NoError(t, run(c), &c.out)
			writes = len(c.writes)
		})
		for n := 1; n < writes; n++ {
			t.Run(fmt.Sprintf("again %t, write %d", again, n), func(t *testing.T) {
				inTargetCluster(t, edit, func(t *testing.T, c *targetCluster) {
					c.powerOff(2)
					c.killAfter(n)
					require.ErrorIs(t, run(c), errKilled)
					c.failingExecs = 5
					require.NoError(t, run(c), &c.out)
					c.requireReplaced(2, 0)
				})
			})
		}
	}
}

func TestARerunWithAgainSkipsFinishedMembersAndSparesOneThatVotes(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		o := c.options("prod-0", "prod-1")
		eject := o.Eject
		o.Eject = func(ctx context.Context, m vm.MemberKey) error {
			if m.Name == "prod-1" {
				return errKilled
			}
			return eject(ctx, m)
		}
		require.ErrorIs(t, c.run(o), errKilled)
		o.Again, o.Eject = true, eject
		require.NoError(t, c.run(o), &c.out)
		c.requireReplaced(0, 1)
		require.Contains(t, c.out.String(), "prod-0: skipped")
	})
}

func TestAFailedJoinStopsTheRestAndAgainRemovesWhatItLeft(t *testing.T) {
	for steps, leftovers := range map[int]int{0: 0, 1: 1, 2: 2} {
		inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
			c.joinSteps = steps
			o := c.options("prod-0", "prod-1")
			require.ErrorContains(t, c.run(o), "--timeout exceeded; nothing was done to prod-1; run the command without --again")
			require.Equal(t, removalsOf(0), c.removals())

			c.writes, o.Again = nil, true
			o.Boot = func(ctx context.Context, m vm.MemberKey) error { c.joinSteps = 3; return c.boot(ctx, m) }
			require.NoError(t, c.run(o), &c.out)
			require.Len(t, c.etcd, 3)
			require.Len(t, c.voters(), 3)
			require.Equal(t, leftovers, slices.Index(c.removals(), "delete *v1beta1.DataVolume prod-0-root"), "removals in the target cluster")
		})
	}
}

func TestWaitsOutTheElectionAndRepeatsALostRequest(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		c.afterWrite = func() error { c.failingExecs = 6; return nil }
		refusals := 0
		c.beforeWrite = func() error {
			if refusals++; refusals == 1 {
				return errors.New("etcdserver: unhealthy cluster")
			}
			return nil
		}
		require.NoError(t, c.run(c.options("prod-0")), &c.out)
		c.requireReplaced(0)
	})
}

func TestTheChecksOutlastABalancerThatStillUsesTheDeadMember(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		c.powerOff(0)
		c.failingExecs = 6
		require.NoError(t, c.run(c.options("prod-0")), &c.out)
		c.requireReplaced(0)
	})
}

func TestStopsNoVoterUntilTheControllerHasNoticed(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		c.isControllerDown = true
		require.ErrorContains(t, c.run(c.options("prod-0")), "--timeout exceeded")
		require.Equal(t, []string{"patch prod"}, c.writes)
	})
}

func TestRemovesNothingMoreOnceAnotherVoterFails(t *testing.T) {
	for n := 1; n <= 4; n++ { // the record, the stop, the etcd member and the Node
		inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
			c.afterWrite = func() error {
				if len(c.writes) == n {
					c.broken = []string{"prod-2"}
				}
				return nil
			}
			require.ErrorContains(t, c.run(c.options("prod-0")), "--timeout exceeded")
			require.Len(t, c.writes, n)
		})
	}
}

func TestRemovesOnlyTheRecordedEtcdMemberAndNode(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		c.killAfter(2)
		require.ErrorIs(t, c.run(c.options("prod-0")), errKilled)
		c.etcd[0].ID = 0xabc
		require.ErrorContains(t, c.run(c.options("prod-0")), "etcd member abc (prod-0) has joined since")
		require.Empty(t, c.removals())

		c.etcd = c.etcd[1:]
		c.joinSteps = 0
		c.editNode("prod-0", func(n *corev1.Node) { n.UID = "another" })
		require.ErrorContains(t, c.run(c.options("prod-0")), "--timeout exceeded")
		require.Equal(t, removalsOf(0)[2:], c.removals())
	})
}

func TestALaterMemberIsNotTouchedIfItHasChangedSinceTheConfirmation(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		o := c.options("prod-0", "prod-1")
		o.Confirm = func(context.Context, string, []string) error {
			c.create(newClaim("persistent-state-for-prod-1", nil))
			return nil
		}
		require.ErrorContains(t, c.run(o), "have changed since you were shown them")
		require.Equal(t, removalsOf(0), c.removals())
		require.Equal(t, member.StageJoined, c.stored().Stage)

		// Naming only finished members ends the record.
		require.NoError(t, c.run(c.options("prod-0")))
		c.requireReplaced(0)
	})
}

func TestDryRunListsTheEtcdMemberAndTheNodeBesideTheDisks(t *testing.T) {
	inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
		o := c.options("prod-0", "prod-1")
		o.DryRun = true
		require.NoError(t, c.run(o))
		for i := range 2 {
			require.Contains(t, c.out.String(), fmt.Sprintf("  etcd member fedcba987654321%[1]d (prod-%[1]d), in the target cluster\n"+
				"  Node prod-%[1]d, in the target cluster\n  DataVolume prod-%[1]d-root\n", i))
		}
		require.Empty(t, c.writes)
	})
}

func withUserData(o *quorum.Objects) {
	o.Plane.Spec.UserData = &v1alpha1.UserData{SecretNames: []string{"join", "join", "join"}}
}

// addToken gives the members' user data a token that lasts so long.
func (c *targetCluster) addToken(lifetime time.Duration) {
	c.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "join"}, Data: map[string][]byte{"userdata": []byte("token=abcdef.0123456789abcdef")}})
	token := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "bootstrap-token-abcdef"}, Type: corev1.SecretTypeBootstrapToken}
	token.Data = map[string][]byte{
		"token-id": []byte("abcdef"), "token-secret": []byte("0123456789abcdef"), "usage-bootstrap-authentication": []byte("true"),
		"expiration": []byte(c.cluster.options().Now().Add(lifetime).Format(time.RFC3339)),
	}
	require.NoError(c.t, c.api.Create(c.t.Context(), token))
	require.NoError(c.t, c.api.Create(c.t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "kubeadm-certs"}}))
}

func TestChecksTheTokenBeforeEachMember(t *testing.T) {
	inTargetCluster(t, withUserData, func(t *testing.T, c *targetCluster) {
		c.addToken(time.Hour)
		o := c.options("prod-0", "prod-1")
		start := o.Now()
		o.Now = func() time.Time { return start.Add(time.Duration(c.boots) * time.Hour) }
		require.ErrorContains(t, c.run(o), "the replacement of prod-1 is not finished: the new VM could not join with Secret join")
		require.Equal(t, removalsOf(0), c.removals())
		require.Len(t, c.voters(), 3)
	})
}

func TestRefusesWithoutWritingToEitherClusterAndTheDryRunSaysTheSame(t *testing.T) {
	withBootIDs := func(o *quorum.Objects) {
		withTarget(o, "")
		o.VMs[1].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v": 1, "instance": %q, "bootID": "other"}`, o.VMIs[1].UID)
	}
	for name, tc := range map[string]struct {
		objects func(*quorum.Objects)
		fault   func(*targetCluster, *Options)
		want    string
	}{
		"another cluster with the same names": {nil, func(c *targetCluster, _ *Options) {
			for _, name := range c.voters() {
				c.editNode(name, func(n *corev1.Node) { n.Status.NodeInfo.SystemUUID = "0-" + name })
			}
		}, "is not for the cluster of site/prod"},
		"a copy with the same UUIDs": {withBootIDs, func(*targetCluster, *Options) {}, "prod-1 has another boot ID"},
		"a copy in which the stopped member works": {nil, func(c *targetCluster, _ *Options) {
			c.powerOff(0)
			c.etcd[0].vm = ""
		}, "answers although the VM is off"},
		"no kubeadm": {nil, func(c *targetCluster, _ *Options) {
			require.NoError(c.t, c.api.DeleteAllOf(c.t.Context(), &corev1.Pod{}, client.InNamespace(metav1.NamespaceSystem)))
		}, "run the command with --left-etcd"},
		"a second unhealthy voter": {nil, func(c *targetCluster, _ *Options) { c.broken = []string{"prod-2"} }, "fedcba9876543212 (prod-2) is unhealthy"},
		"two failed members": {nil, func(c *targetCluster, o *Options) {
			c.powerOff(0)
			c.broken, o.Members = []string{"prod-2"}, []string{"prod-2", "prod-0"}
		}, "must be healthy voters"},
		"a learner":               {nil, func(c *targetCluster, _ *Options) { c.etcd[1].IsLearner = true }, "(prod-1) is a learner"},
		"another member has left": {nil, func(c *targetCluster, _ *Options) { c.etcd = c.etcd[:2] }, "2 other members must vote in etcd, but only 1 do"},
		"a voter that is no member": {nil, func(c *targetCluster, _ *Options) {
			c.etcd = append(c.etcd, &etcdMember{ID: 0xabc, Name: "server-9", ClientURLs: clientURLs("server-9")})
		}, "etcd member abc (server-9) belongs to no member"},
		"two etcd members with its name": {nil, func(c *targetCluster, _ *Options) {
			c.etcd = append(c.etcd, &etcdMember{ID: 0xabc, Name: "prod-0", ClientURLs: clientURLs("server-9")})
		}, "belongs to no member"},
		"another guest fails its checks": {
			func(o *quorum.Objects) { o.VMIs[1].Status.Conditions = nil }, func(*targetCluster, *Options) {}, "2 other members must be healthy",
		},
		"the server is the member": {nil, func(_ *targetCluster, o *Options) { o.Target.Host = addressOf("prod-0") }, "is this member"},
		"the server is a later member": {nil, func(_ *targetCluster, o *Options) {
			o.Members, o.Target.Host = []string{"prod-0", "prod-1"}, addressOf("prod-1")
		}, "cannot replace prod-1: the server in --target-kubeconfig"},
		"an expired token": {withUserData, func(c *targetCluster, _ *Options) { c.addToken(-time.Minute) }, "kubeadm token create"},
		"a later member was replaced before": {func(o *quorum.Objects) { o.VMs[1].Annotations[markers.Replaced] = "2025" }, func(_ *targetCluster, o *Options) {
			o.Members = []string{"prod-0", "prod-1"}
		}, "already replaced"},
		"a replacement that began with --left-etcd": {
			func(o *quorum.Objects) {
				o.Plane.Annotations = map[string]string{markers.Replacing: `{"v": 1, "member": "prod-0", "vm": "site-prod-0"}`}
			}, func(*targetCluster, *Options) {}, "began without --target-kubeconfig",
		},
	} {
		t.Run(name, func(t *testing.T) {
			inTargetCluster(t, tc.objects, func(t *testing.T, c *targetCluster) {
				o := c.options("prod-0")
				tc.fault(c, &o)
				refusal := c.run(o)
				require.ErrorContains(t, refusal, tc.want)
				o.DryRun = true
				require.EqualError(t, c.run(o), refusal.Error())
				require.Empty(t, c.writes)
			})
		})
	}
}

func TestReplacesAMemberThatTheUserHasPartlyRemoved(t *testing.T) {
	for name, tc := range map[string]struct {
		remove func(*targetCluster)
		left   []string
	}{
		"from etcd": {func(c *targetCluster) { c.etcd = c.etcd[1:] }, removalsOf(0)[1:]},
		"its Node": {func(c *targetCluster) {
			require.NoError(c.t, c.api.Delete(c.t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "prod-0"}}))
		}, slices.Delete(removalsOf(0), 1, 2)},
	} {
		inTargetCluster(t, nil, func(t *testing.T, c *targetCluster) {
			c.powerOff(0)
			tc.remove(c)
			require.NoError(t, c.run(c.options("prod-0")), name)
			require.Equal(t, tc.left, c.removals(), name)
		})
	}
}
