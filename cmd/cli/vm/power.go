package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// power sends the VMs a reset and prints progress until they are on or off. It changes nothing unless all their BMCs
// answer.
func (vms targets) power(ctx context.Context, out io.Writer, resetType redfish.ResetType, p permission) error {
	return vms.apply(ctx, out, change{
		verb: "change the power state of", action: resetActions[resetType], permission: p,
		create: func(t *tracker) operation { return &resetOperation{tracker: t, resetType: resetType} },
	})
}

var resetActions = map[redfish.ResetType]risk.Action{
	redfish.ResetOn:               risk.Start,
	redfish.ResetGracefulShutdown: risk.Stop, redfish.ResetForceOff: risk.Stop,
	redfish.ResetGracefulRestart: risk.Restart, redfish.ResetForceRestart: risk.Restart,
}

type resetOperation struct {
	*tracker
	resetType redfish.ResetType
}

// check names the command that disarms an installer.
func (r *resetOperation) check(_ context.Context, risks []risk.Risk) ([]risk.Risk, error) {
	if r.resetType == redfish.ResetForceOff || r.resetType == redfish.ResetForceRestart {
		risks = withoutRisk(risks, risk.ShutdownSkipped)
	}
	for i := range risks {
		if risks[i].ID == risk.DataOverwritten {
			risks[i].Resolution = fmt.Sprintf("To boot the disk, first run `%s eject vm/%s -n %s --clear-override`.",
				cmdutil.Program, r.Name, r.VM.Namespace)
		}
	}
	return risks, nil
}

func (r *resetOperation) run(ctx context.Context) error {
	r.report("sending reset " + string(r.resetType))
	if err := r.sendReset(ctx, r.resetType); err != nil {
		return err
	}
	err := r.wait(ctx)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("%w; the BMC has accepted the reset, which stays in effect", context.Cause(ctx))
	}
	return err
}

func (r *resetOperation) wait(ctx context.Context) error {
	awaitReplicas(ctx)
	return r.poll(ctx, r.judgeSystem(func(system computerSystem) (bool, error) {
		if r.hasTakenEffect(system) {
			r.report(string(system.PowerState))
			return true, nil
		}
		if system.PowerState == redfish.PowerOff {
			return false, errors.New(system.Status.Conditions.appendTo("the VM is off"))
		}
		r.reportWait(system.Status.Conditions.appendTo("waiting; the power state is " + system.power()))
		return false, nil
	}))
}

func (r *resetOperation) hasTakenEffect(system computerSystem) bool {
	action := resetActions[r.resetType]
	if action == risk.Stop {
		return system.PowerState == redfish.PowerOff
	}
	if system.PowerState != redfish.PowerOn {
		return false
	}
	// A system stays On until its guest has stopped, also if a restart or a power-on waits for that.
	replacesGuest := action == risk.Restart || r.before.Oem.KubeVirt.Has(risk.ShuttingDown)
	return !replacesGuest || !r.showsPreviousGuest(system)
}

// power is Unknown while the BMC has no connection to the cluster.
func (r computerSystem) power() string { return cmp.Or(string(r.PowerState), "Unknown") }
