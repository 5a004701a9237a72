package soak

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// step is a part of a flow. Steps that write do not wait for the effect, as real clients do not.
type step func(*client, context.Context) error

type flow struct {
	name  string
	steps []step
}

var (
	install = flow{"install", []step{
		(*client).insert, (*client).bootOnceFromCd, (*client).powerOn, (*client).awaitImageBoot, (*client).powerOff, (*client).eject,
	}}
	// flows repeats entries to weight them. Each begins and ends with a VM that is off.
	flows = []flow{
		install, install, install, install,
		{"install, eject while running, restart", []step{
			(*client).insertWithLogin, (*client).bootOnceFromCd, (*client).powerOn, (*client).awaitImageBoot, (*client).eject, (*client).restart, (*client).powerOff,
		}},
		{"cancelled install", []step{
			(*client).insert, (*client).bootOnceFromCd, (*client).powerOn, (*client).powerOff, (*client).eject, (*client).disableOverride,
		}},
		{"broken image", []step{(*client).insertBroken, (*client).awaitFailure, (*client).eject}},
	}
	// afterFailure cleans up after a flow that has visibly failed.
	afterFailure = []step{(*client).powerOff, (*client).eject, (*client).disableOverride}
)

// errVisible is a failure that a task has told the client.
var errVisible = errors.New("a task has failed")

const (
	completedFlows = "flows: completed"
	failedFlows    = "flows: visibly failed"
)

// runFlow runs a random flow on the next VM, and leaves it in its original power state.
func (c *client) runFlow(ctx context.Context) error {
	c.vm, c.header, c.tasks, c.trace = c.vms[c.flows%len(c.vms)], e2e.BasicHeader(e2e.Admin), nil, nil
	c.flows++
	f := flows[c.random.IntN(len(flows))]
	run := func() error { return c.runOnStoppedVM(ctx, f) }
	var err error
	if c.random.IntN(2) == 0 {
		err = c.withSession(ctx, run)
	} else {
		err = run()
	}
	if err != nil {
		vm, _ := c.vm.Read(ctx, c.virt)
		return fmt.Errorf("%s, flow %q: %w\n%s\nVM: %s", c.vm, f.name, err, strings.Join(c.trace, "\n"), vm)
	}
	return nil
}

func (c *client) runOnStoppedVM(ctx context.Context, f flow) error {
	if err := c.runSteps(ctx, (*client).awaitOriginalState, (*client).powerOff); err != nil {
		return err
	}
	err, outcome := c.runSteps(ctx, f.steps...), completedFlows
	if errors.Is(err, errVisible) {
		c.logf("%s: %v", c.vm, err)
		err, outcome = c.runSteps(ctx, afterFailure...), failedFlows
	}
	if err == nil {
		err = c.runSteps(ctx, (*client).awaitOff, (*client).restorePower, (*client).awaitOriginalState)
	}
	if err == nil {
		c.counts.add(outcome)
		c.counts.add(outcome + ": " + f.name)
	}
	return err
}

func (c *client) runSteps(ctx context.Context, steps ...step) error {
	for _, s := range steps {
		if err := s(c, ctx); err != nil {
			return err
		}
	}
	return nil
}

func (c *client) powerOn(ctx context.Context) error  { return c.reset(ctx, "On") }
func (c *client) powerOff(ctx context.Context) error { return c.reset(ctx, "ForceOff") }

func (c *client) restorePower(ctx context.Context) error {
	if !c.vm.StartsRunning() {
		return nil
	}
	return c.powerOn(ctx)
}

func (c *client) insert(ctx context.Context) error { return c.insertFrom(ctx, "/", map[string]any{}) }

// insertWithLogin makes the server create a Secret.
func (c *client) insertWithLogin(ctx context.Context) error {
	return c.insertFrom(ctx, "/", map[string]any{"UserName": "me", "Password": "secret"})
}

func (c *client) insertBroken(ctx context.Context) error {
	return c.insertFrom(ctx, brokenImages, map[string]any{})
}

// insertFrom inserts an image that no other flow uses.
func (c *client) insertFrom(ctx context.Context, directory string, body map[string]any) error {
	c.image = fmt.Sprintf("%s%s%s-%d.iso", c.images, directory, c.vm.Name(), c.flows)
	body["Image"] = c.image
	return c.act(ctx, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", body)
}

func (c *client) eject(ctx context.Context) error {
	return c.act(ctx, "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", map[string]any{})
}

func (c *client) bootOnceFromCd(ctx context.Context) error { return c.setOverride(ctx, "Once", "Cd") }

func (c *client) disableOverride(ctx context.Context) error {
	return c.setOverride(ctx, "Disabled", "None")
}

func (c *client) setOverride(ctx context.Context, enabled, target string) error {
	boot := map[string]any{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}
	if _, err := c.send(ctx, "PATCH "+c.vm.URI(), map[string]any{"Boot": boot}, http.StatusOK); err != nil {
		return err
	}
	c.counts.add("acknowledged: boot override")
	return nil
}

// restart requires a new guest that boots from its disk.
func (c *client) restart(ctx context.Context) error {
	if err := c.reset(ctx, "ForceRestart"); err != nil {
		return err
	}
	return c.await(ctx, "the guest boots from its disk", func(_ e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) bool {
		return bootedFrom(vmi) == "root"
	})
}

func bootedFrom(vmi *virtv1.VirtualMachineInstance) string {
	if vmi == nil || vmi.DeletionTimestamp != nil {
		return ""
	}
	return vmi.Annotations[guest.KeyBootedFrom]
}

// awaitImageBoot requires that a task fails, or the guest boots the inserted image and the override ends.
func (c *client) awaitImageBoot(ctx context.Context) error {
	failure, err := c.awaitTasks(ctx)
	if err != nil {
		return err
	}
	if failure != "" {
		return fmt.Errorf("%w: %s", errVisible, failure)
	}
	var volumes []virtv1.Volume
	err = c.await(ctx, "the guest boots from the CD and the override ends", func(vm e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) bool {
		if bootedFrom(vmi) != markers.CdDisk {
			return false
		}
		volumes = vmi.Spec.Volumes
		return vm.Boot.Enabled == "Disabled"
	})
	if err == nil {
		err = c.checkImage(ctx, volumes)
	}
	if err != nil {
		return err
	}
	return c.awaitReported(ctx, "On")
}

func (c *client) checkImage(ctx context.Context, volumes []virtv1.Volume) error {
	for _, v := range volumes {
		if v.Name != markers.CdDisk || v.DataVolume == nil {
			continue
		}
		dv, err := c.cdi.CdiV1beta1().DataVolumes(c.vm.Namespace()).Get(ctx, v.DataVolume.Name, metav1.GetOptions{})
		if err != nil || dv.Spec.Source.HTTP.URL == c.image {
			return err
		}
	}
	return errors.New("the guest has not booted " + c.image)
}

func (c *client) awaitFailure(ctx context.Context) error {
	failure, err := c.awaitTasks(ctx)
	if err == nil && failure == "" {
		return errors.New("no task reports the failed import")
	}
	return err
}

func (c *client) awaitOff(ctx context.Context) error {
	err := c.await(ctx, "the VM is off", func(vm e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) bool { return isIdle(vm, false) && vmi == nil })
	if err != nil {
		return err
	}
	return c.awaitReported(ctx, "Off")
}

func (c *client) awaitOriginalState(ctx context.Context) error {
	return c.await(ctx, "the VM is in its original state", func(vm e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) bool {
		if c.vm.StartsRunning() {
			return isIdle(vm, true) && bootedFrom(vmi) == "root"
		}
		return isIdle(vm, false) && vmi == nil
	})
}

// isIdle reports whether the VM has the wanted run strategy, no medium, no override and nothing pending.
func isIdle(vm e2e.StoredVM, running bool) bool {
	strategy := map[bool]virtv1.VirtualMachineRunStrategy{true: virtv1.RunStrategyAlways, false: virtv1.RunStrategyHalted}[running]
	template := &vm.Spec.Template.Spec
	return *vm.Spec.RunStrategy == strategy && !vm.IsBusy() && vm.Cd.State == "empty" && vm.Boot.Enabled == "Disabled" &&
		len(template.Volumes) == 1 && template.Domain.RebootPolicy == nil
}
