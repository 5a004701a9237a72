package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

var wantDeletions = []string{
	"delete *v1beta1.DataVolume prod-0-etcd", "delete *v1beta1.DataVolume prod-0-root", "delete *v1.PersistentVolumeClaim prod-0-etcd",
	"delete *v1.PersistentVolumeClaim prod-0-root", "delete *v1.PersistentVolumeClaim state-of-prod-0", "delete *v1.VirtualMachine prod-0",
}

func inCluster(t *testing.T, edit func(*quorum.Objects), test func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) { test(t, newCluster(t, edit)) })
}

func (c *cluster) requireReplacedOnce() {
	c.t.Helper()
	require.Equal(c.t, wantDeletions, c.deletions(), c.out.String())
	require.Equal(c.t, 1, c.boots)
	require.NotContains(c.t, c.plane().Annotations, markers.Replacing)
	require.Equal(c.t, identity(&c.original.VMs[0]), identity(c.vm()))
}

func TestResumesAfterEveryWriteAndNeverWipesTheNewDisks(t *testing.T) {
	for _, start := range []bool{false, true} {
		edit, writes := func(o *quorum.Objects) { o.Plane.Spec.Start = start }, 0
		inCluster(t, edit, func(t *testing.T, c *cluster) {
			require.NoError(t, c.run(c.options()), &c.out)
			c.requireReplacedOnce()
			writes = len(c.writes)
		})
		for n := 1; n <= writes; n++ {
			t.Run(fmt.Sprintf("start %t, write %d", start, n), func(t *testing.T) {
				inCluster(t, edit, func(t *testing.T, c *cluster) {
					c.killAfter(n)
					require.ErrorIs(t, c.run(c.options()), errKilled)
					if n < writes {
						require.NoError(t, c.run(c.options()), &c.out)
					}
					require.ErrorContains(t, c.run(c.options()), "already replaced")
					c.requireReplacedOnce()
				})
			})
		}
	}
}

func TestDryRunNamesWhatWouldBeDeletedAndWritesNothing(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.DryRun = true
		o.Confirm = func(_ context.Context, warning string, _ []string) error {
			c.out.WriteString(warning)
			return nil
		}
		require.NoError(t, c.run(o))
		require.Regexp(t, "(?s)prod-0-root.*nothing was changed", c.out.String())
		require.Empty(t, c.writes)
	})
}

func TestRetriesAWriteWhoseResponseWasLost(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.afterWrite = func() error {
			if c.writes[len(c.writes)-1] == "boot" {
				return nil
			}
			return apierrors.NewServiceUnavailable("restarting")
		}
		require.NoError(t, c.run(c.options()), &c.out)
		c.requireReplacedOnce()
	})
}

func TestAgainReplacesAReplacement(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) { o.VMs[0].Annotations[markers.Replaced] = "2025-01-01T00:00:00Z" }, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Again = true
		require.NoError(t, c.run(o))
		c.requireReplacedOnce()
	})
}

func withTarget(o *quorum.Objects, verdictOfMember string) {
	o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "target", Interval: "10s"}
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v": 1, "instance": %q}`, o.VMIs[i].UID)
	}
	o.VMs[0].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"v": 1, "instance": %q%s}`, o.VMIs[0].UID, verdictOfMember)
}

func TestLastLineSaysThatEtcdIsNotVerified(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		require.NoError(t, c.run(c.options()))
		require.Regexp(t, "replaced and healthy, but etcd is not verified.*\n$", c.out.String())
	})
}

func TestRefusesWithoutWriting(t *testing.T) {
	replacing := func(text string) func(*quorum.Objects) {
		return func(o *quorum.Objects) { o.Plane.Annotations = map[string]string{markers.Replacing: text} }
	}
	unconfirmed := func(o *Options) { o.LeftEtcd = false }
	for name, tc := range map[string]struct {
		objects func(*quorum.Objects)
		options func(*Options)
		want    string
	}{
		"unknown member": {nil, func(o *Options) { o.Members = []string{"prod"} }, `has a member "prod"`},
		"renamed member": {func(o *quorum.Objects) { o.Plane.Spec.Members = []v1alpha1.Member{{Name: "master-a"}} }, nil, `has a member "prod-0"`},
		"foreign VM":     {func(o *quorum.Objects) { o.VMs[0].OwnerReferences = nil }, nil, "does not belong to prod"},
		"only member":    {func(o *quorum.Objects) { o.Plane.Spec.Replicas, o.VMs = 1, o.VMs[:1] }, nil, "the only member"},
		"paused":         {func(o *quorum.Objects) { o.Plane.Spec.Paused = true }, nil, "spec.paused"},
		"invalid template": {
			func(o *quorum.Objects) { o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": 1}`)} }, nil, "cannot create the new VM",
		},
		"other member down": {func(o *quorum.Objects) { o.VMIs[1].Status.Conditions = nil }, unconfirmed, "but member prod-1 of prod is"},
		"still in etcd":     {nil, unconfirmed, "etcdctl member remove"},
		"verdict on an older spec": {
			func(o *quorum.Objects) { withTarget(o, `, "left": 1`); o.Plane.Generation = 2 }, unconfirmed, "etcdctl member remove",
		},
		"target sees it in etcd": {func(o *quorum.Objects) { withTarget(o, "") }, nil, "contradicts --left-etcd"},
		"only its agent has stopped": {
			func(o *quorum.Objects) { withTarget(o, ""); o.VMIs[0].Status.Conditions = nil }, nil, "contradicts --left-etcd",
		},
		"dead node": {
			func(o *quorum.Objects) { o.Nodes["host-0"].Status.Conditions = nil }, nil, "powered off, then run: kubectl taint node host-0 node.kubernetes.io/out-of-service",
		},
		"removed storage class": {
			func(o *quorum.Objects) { o.Plane.Spec.DataDisks[0].StorageClassName = "gone" }, nil, "Disk etcd: storage class gone not found",
		},
		"shared disk": {
			func(o *quorum.Objects) { attach(&o.VMs[1], claimVolume("rescue", "prod-0-etcd")) }, nil, "VM prod-1 also uses DataVolume prod-0-etcd",
		},
		"other replacement": {replacing(`{"v": 1, "member": "prod-1", "vm": "x"}`), nil, `member "prod-1" is being replaced`},
		"newer record":      {replacing(`{"v": 3, "member": "prod-0", "vm": "x"}`), nil, "newer version"},
		"declined": {nil, func(o *Options) {
			o.Confirm = func(context.Context, string, []string) error { return errors.New("declined") }
		}, "declined"},
		"resumed without confirming etcd": {replacing(`{"v": 1, "member": "prod-0", "vm": "site-prod-0"}`), unconfirmed, "etcdctl member remove"},
	} {
		t.Run(name, func(t *testing.T) {
			inCluster(t, tc.objects, func(t *testing.T, c *cluster) {
				o := c.options()
				if tc.options != nil {
					tc.options(&o)
				}
				require.ErrorContains(t, c.run(o), tc.want)
				require.Empty(t, c.writes)
			})
		})
	}
}

func TestTheTargetCanConfirmThatTheMemberLeftEtcd(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) { withTarget(o, `, "left": 1, "problem": "not a voting member"`) }, func(t *testing.T, c *cluster) {
		o := c.options()
		o.LeftEtcd = false
		require.ErrorContains(t, c.run(o), "--timeout exceeded", "the target never reports the new member")
		require.Equal(t, wantDeletions, c.deletions())
	})
}

func TestDeletesNothingOnceAnotherMemberFails(t *testing.T) {
	for n := 1; n <= 2; n++ { // the record, and stopping the VM
		inCluster(t, nil, func(t *testing.T, c *cluster) {
			c.afterWrite = func() error {
				if len(c.writes) == n {
					require.NoError(t, c.Delete(t.Context(), &c.original.VMIs[2]))
				}
				return nil
			}
			require.ErrorContains(t, c.run(c.options()), "--timeout exceeded")
			require.Len(t, c.writes, n)
			require.Contains(t, c.out.String(), "waiting: 2 other members must be healthy, but member prod-2")
		})
	}
}

func TestOnlyOneOfTwoConcurrentReplacementsBegins(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Confirm = func(ctx context.Context, _ string, _ []string) error {
			return saveRecord(ctx, c, c.plane(), member.Replacement{Version: member.ReplacementVersion, Member: "prod-1", VM: "x"})
		}
		require.ErrorContains(t, c.run(o), `member "prod-1" is being replaced`)
		require.Empty(t, c.writes)
	})
}

func TestDeletesOnlyTheMembersOwnDisks(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) {
		o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": {"devices": {"disks": [{"name": "tools"}]}},
			"volumes": [{"name": "tools", "persistentVolumeClaim": {"claimName": "tools"}}]}}`)}
		workload := claimVolume("workload", "workload")
		workload.PersistentVolumeClaim.Hotpluggable = true
		spec := &o.VMs[0].Spec.Template.Spec
		spec.Volumes = []kubevirtv1.Volume{claimVolume("root", "restored"), claimVolume(markers.CdDisk, "image")}
		attach(&o.VMs[0], claimVolume("tools", "tools"), workload)
		spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:99"
	}, func(t *testing.T, c *cluster) {
		for _, name := range []string{"restored", "tools", "image", "workload", "persistent-state-for-prod-0"} {
			c.create(newClaim(name, nil))
		}
		require.NoError(t, c.run(c.options()), &c.out)
		also := []string{"delete *v1.PersistentVolumeClaim restored", "delete *v1.PersistentVolumeClaim persistent-state-for-prod-0"}
		require.ElementsMatch(t, slices.Concat(wantDeletions, also), c.deletions())
		require.Regexp(t, `(?s)permanently destroys.*PersistentVolumeClaim restored.*identity changes from ".* 02:00:00:00:00:99"`, c.out.String())
	})
}

func TestANodeOutOfServiceIsNoObstacle(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) {
		o.Nodes["host-0"].Status.Conditions, o.Nodes["host-0"].Spec.Taints = nil, []corev1.Taint{{Key: corev1.TaintNodeOutOfService}}
	}, func(t *testing.T, c *cluster) {
		c.addSpareNode()
		c.original.VMIs[0].Status.NodeName = "host-1"
		require.NoError(t, c.run(c.options()))
		c.requireReplacedOnce()
	})
}

func TestWithoutAnImageItWaitsForAnInstaller(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Boot = nil
		require.ErrorContains(t, c.run(o), "--timeout exceeded")
		require.Contains(t, c.out.String(), "Metal3 should provision it now")

		c.setRunStrategy(kubevirtv1.RunStrategyAlways)
		require.ErrorContains(t, c.run(c.options()), "--timeout exceeded")
		require.False(t, isHalted(c.vm()), "an image must not interrupt the other installer")
		require.Zero(t, c.boots)
	})
}

func TestAFailedBootIsRepeatedByTheNextRun(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Boot = func(context.Context, vm.MemberKey) error {
			c.setRunStrategy(kubevirtv1.RunStrategyAlways)
			return errors.New("image not found")
		}
		require.ErrorContains(t, c.run(o), "image not found")

		vm := c.vm()
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.PowerOn, "{}") // as after Ctrl-C during the import
		require.NoError(t, c.Update(t.Context(), vm))
		require.NoError(t, c.run(c.options()))
		require.NotContains(t, c.vm().Annotations, markers.PowerOn)
		c.requireReplacedOnce()
	})
}

func TestAnInstallerThatPowersOffIsNotBootedAgain(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Boot = func(context.Context, vm.MemberKey) error { c.boots++; return nil }
		for range 2 {
			require.ErrorContains(t, c.run(o), "--timeout exceeded")
		}
		require.Equal(t, 1, c.boots)
	})
}

func TestDeletesAnAdoptedClaimThatARestoreSwappedOut(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		plane := c.plane()
		plane.Spec.Members = []v1alpha1.Member{{
			Name: replaced, Volumes: []v1alpha1.MemberVolume{{ClaimName: "original", Disk: v1alpha1.Disk{Size: "1Gi"}}},
			Template: &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": {"devices": {"disks": [{"name": "os"}]}},
				"volumes": [{"name": "os", "persistentVolumeClaim": {"claimName": "original"}}]}}`)},
		}}
		require.NoError(t, c.Update(t.Context(), plane))
		c.create(newClaim("original", nil))
		require.NoError(t, c.run(c.options()), &c.out)
		require.ElementsMatch(t, append([]string{"delete *v1.PersistentVolumeClaim original"}, wantDeletions...), c.deletions())
	})
}

func TestNothingIsDeletedIfTheBootWouldFail(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.CheckBoot = func(context.Context, vm.MemberKey) (string, error) { return "", errKilled }
		require.ErrorIs(t, c.run(o), errKilled)
		require.Empty(t, c.writes)
	})
}

func TestResumedReplacementChecksItsImageToo(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.killAfter(1)
		require.ErrorIs(t, c.run(c.options()), errKilled)
		o := c.options()
		o.CheckBoot = func(context.Context, vm.MemberKey) (string, error) { return "", errors.New("no such image") }
		require.ErrorContains(t, c.run(o), "no such image")
		require.Empty(t, c.deletions())
	})
}

func TestUncheckedImageIsNamedInTheConfirmationAndTheDryRun(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.DryRun = true
		o.CheckBoot = func(context.Context, vm.MemberKey) (string, error) { return "No check.", nil }
		o.Confirm = func(_ context.Context, warning string, _ []string) error {
			c.out.WriteString(warning)
			return nil
		}
		require.NoError(t, c.run(o))
		require.Regexp(t, "\nNo check.*not every check could be made", c.out.String())
	})
}

func TestNewVMWhosePodCannotBePredictedNeedsATypedConfirmation(t *testing.T) {
	addFeature := func(o *quorum.Objects) {
		o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": {"cpu": {"features": [{"name": "avx2"}]}}}}`)}
	}
	inCluster(t, addFeature, func(t *testing.T, c *cluster) {
		o := c.options()
		o.IsUnattended = true
		require.ErrorContains(t, c.run(o), "spec.domain.cpu.features")
		require.Empty(t, c.writes)

		o.IsUnattended = false
		o.Confirm = func(_ context.Context, warning string, _ []string) error {
			require.Contains(t, warning, "spec.domain.cpu.features")
			return nil
		}
		require.NoError(t, c.run(o))
	})
}

func TestNeedsAHealthyQuorumOfTheOthers(t *testing.T) {
	for healthy, safe := range map[int]bool{2: false, 3: true, 4: true} {
		group := &quorum.Group{Name: "prod", Members: []*quorum.Member{{Name: replaced, Phase: v1alpha1.MemberHealthy}}}
		for n := range 4 {
			other := &quorum.Member{Name: fmt.Sprint("other-", n), Phase: v1alpha1.MemberOff}
			if n < healthy {
				other.Phase = v1alpha1.MemberHealthy
			}
			group.Members = append(group.Members, other)
		}
		risk := (&state{group: group, member: group.Members[0]}).quorumRisk()
		require.Equal(t, safe, risk == "", "%d of 4 others are healthy: %s", healthy, risk)
	}
}

func TestAReplacementThatEndsDuringAReadIsNotRepeated(t *testing.T) {
	inCluster(t, func(o *quorum.Objects) {
		o.Plane.Annotations = map[string]string{markers.Replacing: `{"v": 1, "member": "prod-0", "stage": "Booted", "vm": "old"}`}
	}, func(t *testing.T, c *cluster) {
		api := c.WithWatch
		c.WithWatch = interceptor.NewClient(api, interceptor.Funcs{
			List: func(ctx context.Context, _ client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if _, afterVMs := list.(*corev1.PodList); afterVMs {
					require.NoError(t, hosting.FinishReplacement(ctx, api, c.plane(), c.vm()))
				}
				return api.List(ctx, list, options...)
			},
		})
		require.ErrorContains(t, c.run(c.options()), "already replaced")
		require.Empty(t, c.writes)
	})
}

func TestWarnsIfItMayNotListStorageClasses(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
			List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if _, classes := list.(*storagev1.StorageClassList); classes {
					return apierrors.NewForbidden(storagev1.Resource("storageclasses"), "", errors.New("denied"))
				}
				return api.List(ctx, list, options...)
			},
		})
		require.NoError(t, c.run(c.options()))
		require.Contains(t, c.out.String(), "could not be made for the new VM: hosts, storage,")
	})
}

// setBootAction stands in for the server, whose action outlasts a command that was killed.
func (c *cluster) setBootAction(state string, strategy kubevirtv1.VirtualMachineRunStrategy) {
	vm := c.vm()
	action := `{"v": 1, "vm": "` + string(vm.UID) + `", "state": "` + state + `"`
	if state != "importing" && state != "starting" {
		action += `, "ended": "2026-03-01T12:00:00Z"`
	}
	metav1.SetMetaDataAnnotation(&vm.ObjectMeta, record.BootActionAnnotation, action+"}")
	vm.Spec.RunStrategy = &strategy
	require.NoError(c.t, c.Update(c.t.Context(), vm))
}

func TestTheBootOfAnEarlierRunIsNeitherStoppedNorTakenForDone(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Boot = func(context.Context, vm.MemberKey) error { return errKilled }
		require.ErrorIs(t, c.run(o), errKilled)
		c.setBootAction("importing", kubevirtv1.RunStrategyHalted)

		o.Boot = func(context.Context, vm.MemberKey) error {
			c.setBootAction("starting", kubevirtv1.RunStrategyAlways)
			return errors.New("power state is PoweringOn")
		}
		require.ErrorContains(t, c.run(o), "--timeout exceeded")
		require.False(t, isHalted(c.vm()))

		c.setBootAction("failed", kubevirtv1.RunStrategyHalted)
		require.NoError(t, c.run(c.options()))
		c.requireReplacedOnce()
	})
}
