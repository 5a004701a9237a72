package e2e

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// startEditing keeps changing labels on the VM and its template, as another controller might. stop returns the number
// of edits.
func (b *testVM) startEditing(t *testing.T, pause time.Duration) (count *atomic.Int64, stop func() int64) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	count, done := &atomic.Int64{}, make(chan error, 1)
	go func() {
		for {
			select {
			case <-ctx.Done():
				done <- nil
				return
			case <-time.After(pause):
			}
			n := count.Load() + 1
			patch := fmt.Appendf(nil, `{"metadata":{"labels":{"edit":"%d"}},"spec":{"template":{"metadata":{"labels":{"edit":"%d"}}}}}`, n, n/20)
			if _, err := b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(context.WithoutCancel(ctx), b.name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
				done <- err
				return
			}
			count.Store(n)
		}
	}()
	t.Cleanup(cancel)
	return count, func() int64 {
		t.Helper()
		cancel()
		require.NoError(t, <-done)
		return count.Load()
	}
}

// complexVM has an instance type and many fields that the server does not decode.
func complexVM() vmSpec {
	return vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		withoutCD(vm)
		withInstancetype(vm)
		vm.Annotations = map[string]string{"example.com/owner": "somebody", "example.com/since": "2026"}
		spec := &vm.Spec.Template.Spec
		spec.Hostname, spec.Subdomain, spec.SchedulerName = "node", "cp", "default-scheduler"
		spec.Domain.Clock = &virtv1.Clock{ClockOffset: virtv1.ClockOffset{UTC: &virtv1.ClockOffsetUTC{}}, Timer: &virtv1.Timer{}}
		spec.Domain.Devices.Rng = &virtv1.Rng{}
	}}
}

// runCyclesWithEdits repeats insert, boot, power off and eject while another client edits the VM.
func runCyclesWithEdits(t *testing.T, c *flowClient, rounds int, pause time.Duration) {
	t.Helper()
	c.publish("live")
	before := c.vm(t)
	edits, stop := c.startEditing(t, pause)
	boots := make([]string, 0, rounds)
	for range rounds {
		editsBefore := edits.Load()
		a := c.insert(t, c.id(), c.image())
		require.Equal(t, http.StatusAccepted, a.Status, a.Text)
		c.setOverride(t, "Once", "Cd")
		c.reset(t, "On")
		boots = append(boots, "on:cd")
		c.waitBoots(t, boots...)
		c.waitRunning(t)
		c.reset(t, "ForceOff")
		c.WaitPower(t, Admin, c.id(), "Off")
		c.eject(t, c.id())
		require.Greater(t, edits.Load(), editsBefore, "no concurrent edit happened")
	}
	c.waitOverrideConsumed(t)
	c.cleanUp(t)
	last := stop()
	after := c.vm(t)
	require.Equal(t, fmt.Sprint(last), after.Labels["edit"])
	require.Equal(t, fmt.Sprint(last/20), after.Spec.Template.ObjectMeta.Labels["edit"])
	for name, value := range before.Annotations {
		require.Equal(t, value, after.Annotations[name], name)
	}
	require.Equal(t, before.Spec.Instancetype.Name, after.Spec.Instancetype.Name)
	require.Equal(t, before.Spec.DataVolumeTemplates, after.Spec.DataVolumeTemplates)
	template := after.Spec.Template.DeepCopy()
	template.ObjectMeta.Labels = nil
	disks := &template.Spec.Domain.Devices.Disks
	*disks = slices.DeleteFunc(*disks, func(d virtv1.Disk) bool { return d.Name == "kubevirt-redfish-cd" }) // our empty tray stays
	require.Equal(t, c.original, *template)
}

// Clients see no conflict, no edit is lost, and unknown fields are unchanged.
func TestConcurrentEditsArePreserved(t *testing.T) {
	t.Parallel()
	rounds := 50
	if testing.Short() {
		rounds = 5
	}
	b, cluster := newTestVM(t, sim.Options{}, complexVM())
	createInstancetype(t, b.virt, b.namespace)
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	})
	b.waitCapabilities(t)
	runCyclesWithEdits(t, newFlowClient(t, b, true), rounds, 5*time.Millisecond)
}
