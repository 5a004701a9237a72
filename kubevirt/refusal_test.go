package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func (s *testCluster) virtClient(t *testing.T) kubevirtclient.Interface {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(s.RESTConfig())
	require.NoError(t, err)
	return client
}

// setInProgress begins a "snapshot" or a "restore" of a VM, or ends it.
func (s *testCluster) setInProgress(t *testing.T, name, operation string, inProgress bool) {
	t.Helper()
	patch := fmt.Sprintf(`{"status":{"%sInProgress":%s}}`, operation, map[bool]string{true: `"nightly"`, false: "null"}[inProgress])
	_, err := s.virtClient(t).KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}, "status")
	require.NoError(t, err)
}

// liveNode0 returns the parts of node-0 and its VMI that a refused reset must not change.
func (s *testCluster) liveNode0(t *testing.T) []any {
	t.Helper()
	client := s.virtClient(t).KubevirtV1()
	vm, err := client.VirtualMachines("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	vmi, err := client.VirtualMachineInstances("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	return []any{vm.Spec, vm.Annotations, vm.Status.StateChangeRequests, vmi.UID, vmi.Spec, vmi.DeletionTimestamp}
}

// intercept lets respond replace the response to a replica's request, unless it returns nil.
func intercept(respond func(r *http.Request) *apierrors.StatusError) func(*Options) {
	return func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				refusal := respond(r)
				if refusal == nil {
					return next.RoundTrip(r)
				}
				status := refusal.Status()
				status.APIVersion, status.Kind = "v1", "Status"
				body, err := json.Marshal(status)
				header := http.Header{"Content-Type": {"application/json"}}
				return &http.Response{StatusCode: int(status.Code), Header: header, Body: io.NopCloser(strings.NewReader(string(body)))}, err
			})
		})
	}
}

func wrappedDenial(message string) *apierrors.StatusError {
	return apierrors.NewInternalError(fmt.Errorf(`admission webhook "validator.example.com" denied the request: %s`, message))
}

func isStop(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/stop") }

func conditionsOf(s *system) string { return fmt.Sprint(s.Describe().Status.Conditions) }

func TestResetDuringASnapshotNamesItAndChangesNothing(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForNode0(t, isOn)
	before := s.liveNode0(t)
	for name, resetType := range map[string]redfish.ResetType{"node-0": redfish.ResetForceOff, "node-1": redfish.ResetOn} {
		s.setInProgress(t, name, "snapshot", true)
		err := b.tryReset(t, name, resetType)
		require.ErrorIs(t, err, redfish.ErrUnavailable)
		require.ErrorContains(t, err, "VirtualMachineSnapshot nightly is in progress")
		require.Contains(t, conditionsOf(b.systemNamed(t, name)), "VirtualMachineSnapshot nightly is in progress")
	}
	require.Equal(t, before, s.liveNode0(t))
	require.Empty(t, s.takeWrites())
}

func TestRefusedForceOffRestoresTheGracePeriod(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	var snapshot sync.Once
	b, _ := s.startReplicaWith(t, MediaOptions{}, intercept(func(r *http.Request) *apierrors.StatusError {
		if isStop(r) { // after the reset has read the VM
			snapshot.Do(func() { s.setInProgress(t, "node-0", "snapshot", true) })
		}
		return nil
	}))
	require.Positive(t, b.waitForNode0(t, isOn).VMI.Hardware.GracePeriod)
	before := s.liveNode0(t)
	err := b.tryReset(t, "node-0", redfish.ResetForceOff)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.ErrorContains(t, err, "nightly")
	require.Equal(t, before, s.liveNode0(t))
}

func TestGracePeriodIsRestoredAfterTheRequestHasTimedOut(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	ctx, timeOut := context.WithCancel(t.Context())
	defer timeOut()
	var stops atomic.Int64
	b, _ := s.startReplicaWith(t, MediaOptions{}, intercept(func(r *http.Request) *apierrors.StatusError {
		if !isStop(r) {
			return nil
		}
		if stops.Add(1) == 1 {
			s.setInProgress(t, "node-0", "snapshot", true)
		} else {
			timeOut()
		}
		return nil
	}))
	b.waitForNode0(t, isOn)
	before := s.liveNode0(t)
	_, _, err := b.systemNamed(t, "node-0").Reset(ctx, redfish.ResetForceOff, nil)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Equal(t, before, s.liveNode0(t))
}

const disableHotplug = `{"spec":{"configuration":{"developerConfiguration":{"disabledFeatureGates":["DeclarativeHotplugVolumes"]}}}}`

// startWithStaleTray runs node-0 with an empty CD-ROM drive and then disables the feature gate for those. KubeVirt
// refuses every update of that VMI, and so a forced stop or restart.
func startWithStaleTray(t *testing.T, s *testCluster) (b *Backend, vmi string) {
	t.Helper()
	b, _ = s.startReplica(t)
	const disks = "/spec/template/spec/domain/devices/disks"
	first := b.waitForNode0(t, isOn).VMI.UID
	s.patchExternally(t, "VM", `[{"op":"add","path":"`+disks+`/0","value":{"name":"tray","cdrom":{"bus":"sata"}}}]`)
	b.reset(t, redfish.ResetForceRestart)
	vmi = b.waitForNode0(t, func(m *model.Machine) bool { return isOn(m) && m.VMI.UID != first && len(m.VM.Requests) == 0 }).VMI.UID
	s.blockShutdown(t)
	s.patchExternally(t, "KubeVirt", disableHotplug)
	s.patchExternally(t, "VM", `[{"op":"remove","path":"`+disks+`/0"}]`)
	err := s.virtClient(t).KubevirtV1().VirtualMachines("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{GracePeriod: new(int64)})
	require.ErrorContains(t, err, "mismatch between volumes")
	return b, vmi
}

func TestForcedResetWorksIfTheVMICannotBePatched(t *testing.T) {
	t.Parallel()
	t.Run("ForceOff", func(t *testing.T) {
		t.Parallel()
		b, _ := startWithStaleTray(t, startCluster(t))
		b.reset(t, redfish.ResetForceOff)
		b.waitForNode0(t, isStopped)
	})
	t.Run("ForceRestart", func(t *testing.T) {
		t.Parallel()
		b, old := startWithStaleTray(t, startCluster(t))
		b.reset(t, redfish.ResetForceRestart)
		require.Equal(t, model.Always, b.waitForNextGuest(t, old).VM.RunStrategy)
	})
	t.Run("ForceOff without the permission to delete pods", func(t *testing.T) {
		t.Parallel()
		s := startCluster(t)
		b, _ := startWithStaleTray(t, s)
		s.Faults().Add(sim.Rule{Verb: "delete", Resource: "pods", Deny: true})
		b.reset(t, redfish.ResetForceOff)
		require.True(t, b.node0(t).WillBeOff())
		require.Contains(t, conditionsOf(b.node0(t)), "full grace period: the cluster has refused to shorten it")
	})
}

// The service has yet to notice the gate, so its tray makes KubeVirt refuse updates of the VM as well.
func TestForceOffRemovesATrayThatBlocksIt(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.resetVM(t, "node-1", redfish.ResetOn)
	b.waitFor(t, "node-1", isOn)
	b.eject(t, "node-1")
	require.True(t, b.waitFor(t, "node-1", isOn).HasTray(redfish.MediaCd))
	s.patchExternally(t, "KubeVirt", disableHotplug)
	poll.Until(t, func() bool { // on a busy machine, the removal can take longer than a request waits
		return b.tryReset(t, "node-1", redfish.ResetForceOff) == nil
	}, poll.Timeout, time.Millisecond)
	b.waitFor(t, "node-1", isStopped)
}

// Harvester refuses stop requests during its backups, but lets RerunOnFailure become Halted.
func TestOnlyForceOffGoesAroundABackup(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.patchExternally(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"RerunOnFailure"}]`)
	b, _ := s.startReplicaWith(t, MediaOptions{}, intercept(func(r *http.Request) *apierrors.StatusError {
		if isStop(r) {
			return wrappedDenial("vm cp1/node-0 has a backup in progress")
		}
		return nil
	}))
	b.waitForNode0(t, isOn)
	err := b.tryReset(t, "node-0", redfish.ResetGracefulShutdown)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.ErrorContains(t, err, "at the moment: admission webhook")
	b.reset(t, redfish.ResetForceOff)
	require.Equal(t, model.RerunOnFailure, b.waitForNode0(t, isStopped).UserStrategy())
}

func TestPermanentRefusalIsQuotedAndKeepsAPendingRestart(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplicaWith(t, MediaOptions{}, intercept(func(r *http.Request) *apierrors.StatusError {
		if isStop(r) || r.Method == http.MethodPatch && strings.HasSuffix(r.URL.Path, "/node-0") {
			return wrappedDenial("this VM must run")
		}
		return nil
	}))
	b.waitForNode0(t, isOn)
	s.blockShutdown(t)
	b.reset(t, redfish.ResetGracefulRestart)
	b.waitForNode0(t, func(m *model.Machine) bool { return !m.VMI.Deleted.IsZero() })
	before := s.liveNode0(t)
	err := b.tryReset(t, "node-0", redfish.ResetForceOff)
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.ErrorContains(t, err, `KubeVirt rejected the request: admission webhook "validator.example.com" denied the request: this VM must run`)
	require.Equal(t, before, s.liveNode0(t))
}

func TestImportAndStartWaitForASnapshot(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	release := images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.waitForCapabilities(t)
	s.setInProgress(t, "node-1", "snapshot", true)
	b.insert(t, "node-1", images.URL+"/slow.iso")
	require.NoError(t, b.systemNamed(t, "node-1").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
	b.resetVM(t, "node-1", redfish.ResetOn)
	release()
	m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.MediaFailure.Reason != "" || !m.IsImporting() })
	require.Contains(t, m.MediaFailure.Reason, `until snapshot "nightly" completes`)
	require.True(t, m.PendingStart.IsWaiting())

	s.setInProgress(t, "node-1", "snapshot", false)
	require.NotNil(t, b.waitFor(t, "node-1", hasRun).VMI.Hardware.Drive(redfish.MediaCd))

	s.setInProgress(t, "node-1", "snapshot", true)
	err := b.systemNamed(t, "node-1").EjectMedia(t.Context(), redfish.MediaCd, nil)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.ErrorContains(t, err, `until snapshot "nightly" completes`)
}

// KubeVirt would admit these changes, and then overwrite them.
func TestChangesDuringARestoreArePostponed(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	s.setInProgress(t, "node-1", "restore", true)
	system := b.systemNamed(t, "node-1")
	_, insertErr := system.InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://127.0.0.1/a.iso"})
	for _, err := range []error{
		insertErr,
		system.EjectMedia(t.Context(), redfish.MediaCd, nil),
		system.Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe)),
		b.tryReset(t, "node-1", redfish.ResetOn),
	} {
		require.ErrorIs(t, err, redfish.ErrUnavailable)
		require.ErrorContains(t, err, "VirtualMachineRestore nightly is in progress")
	}
	require.Empty(t, s.takeWrites())
}
