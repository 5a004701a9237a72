package history

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/anishathalye/porcupine"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// inputs repeats entries to weight them.
var inputs = []input{
	{reset, "On"}, {reset, "On"}, {reset, "On"}, {reset, "ForceOff"}, {reset, "ForceOff"}, {reset, "GracefulShutdown"},
	{boot, "Once Cd"}, {boot, "Once Cd"}, {boot, "Once Pxe"}, {boot, "Continuous Hdd"}, {boot, "Continuous Cd"}, {boot, noOverride},
	{insert, "a.iso"}, {insert, "a.iso"}, {insert, "b.iso"}, {eject, ""}, {eject, ""},
}

// subject is a VM and its history.
type subject struct {
	*environment
	vm      e2e.GeneratedVM
	clients int

	mu      sync.Mutex
	history []porcupine.Operation
	// unfinished holds the indexes of writes with an unknown outcome. They may take effect until the VM has settled.
	unfinished []int
}

// runClient sends random writes to random replicas. After each it reads the VM, and looks up its latest task.
func (s *subject) runClient(ctx context.Context, client int, random *rand.Rand) error {
	choices := inputs
	if s.clients == 1 {
		choices = slices.Concat(inputs, []input{restart, restart})
	}
	var task string
	for range writesPerRound {
		out := s.send(ctx, client, random.IntN(len(s.replicas)), choices[random.IntN(len(choices))])
		begin := s.now()
		vm, err := s.vm.Read(ctx, s.virt)
		if err != nil {
			return err
		}
		s.record(porcupine.Operation{ClientId: client, Input: input{verb: read}, Call: begin, Output: output{seen: storedIntent(vm)}})
		if task = cmp.Or(out.task, task); task != "" {
			s.send(ctx, client, random.IntN(len(s.replicas)), input{lookUp, task})
		}
	}
	return nil
}

func (s *subject) send(ctx context.Context, client, replica int, in input) output {
	target, body := s.encode(in)
	begin := s.now()
	response, _ := s.replicas[replica].Send(ctx, e2e.BasicHeader(e2e.Admin), target, body) // the status is 0 without a response
	out, note := output{status: response.Status}, "from "+replicaUsers[replica].Name
	if out.status == http.StatusAccepted {
		out.task = path.Base(response.Header.Get("Location"))
	}
	if problem, ok := response.Body["error"].(map[string]any); ok {
		note += fmt.Sprint(": ", problem["message"])
	}
	s.record(porcupine.Operation{ClientId: client, Input: in, Call: begin, Output: out, Metadata: note})
	return out
}

func (s *subject) encode(in input) (request string, body any) {
	const media = "/VirtualMedia/Cd/Actions/VirtualMedia."
	switch in.verb {
	case reset:
		return "POST " + s.vm.URI() + "/Actions/ComputerSystem.Reset", map[string]any{"ResetType": in.argument}
	case boot:
		enabled, target, _ := strings.Cut(in.argument, " ")
		return "PATCH " + s.vm.URI(), map[string]any{"Boot": map[string]any{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}}
	case insert:
		return "POST " + s.vm.URI() + media + "InsertMedia", map[string]any{"Image": s.images + "/" + in.argument}
	case eject:
		return "POST " + s.vm.URI() + media + "EjectMedia", map[string]any{}
	default:
		return "GET /redfish/v1/TaskService/Tasks/" + in.argument, nil
	}
}

// record adds an operation that has just ended.
func (s *subject) record(op porcupine.Operation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	op.Return = s.now()
	switch v := op.Input.(input).verb; {
	case v == settle:
		for _, i := range s.unfinished {
			s.history[i].Return = op.Return
		}
		s.unfinished = nil
	case v != read && v != lookUp && op.Output.(output).isUnknown():
		s.unfinished = append(s.unfinished, len(s.history))
	}
	s.history = append(s.history, op)
}

// storedIntent decodes a VM. Under run strategy Manual only the VMI tells whether it is on.
func storedIntent(vm e2e.StoredVM) intent {
	seen := intent{override: vm.Boot.Enabled + " " + vm.Boot.Target}
	// A concurrent ForceOff may reach the previous guest after the start was stored. It then wins, but the record says so only later.
	mayBeOverruled := vm.PowerOn.State == "waiting" && (vm.PowerOn.Graceful != "" || vm.PowerOn.NoStopRequest)
	switch strategy := *vm.Spec.RunStrategy; {
	case mayBeOverruled:
	case strategy == virtv1.RunStrategyAlways, vm.PowerOn.State == "waiting":
		seen.power = on
	case strategy == virtv1.RunStrategyHalted:
		seen.power = off
	}
	switch vm.Cd.State {
	case "importing", "ready":
		seen.image = path.Base(vm.Cd.Image)
	case "failed":
		seen.image = "failed import"
	}
	return seen
}

// settle waits until nothing is pending on the VM, and records its state.
func (s *subject) settle(ctx context.Context) error {
	for deadline := time.Now().Add(harness.Timeout); ; time.Sleep(50 * time.Millisecond) {
		begin := s.now()
		before, err := s.vm.Read(ctx, s.virt)
		if err != nil {
			return err
		}
		vmi, err := s.vm.ReadVMI(ctx, s.virt)
		if err != nil {
			return err
		}
		vm, err := s.vm.Read(ctx, s.virt)
		if err != nil {
			return err
		}
		out, ok := settled(vm, vmi)
		ok = ok && vm.ResourceVersion == before.ResourceVersion
		if ok && vmi != nil {
			out.bootedEarlier, ok = s.guests.takeEarlierBoots(vmi)
		}
		if ok {
			s.record(porcupine.Operation{Input: input{verb: settle}, Call: begin, Output: out})
			return nil
		}
		if time.Now().After(deadline) {
			return s.unsettledError(vm, vmi)
		}
	}
}

func (s *subject) unsettledError(vm e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) error {
	lines := []string{"the VM does not settle: " + vm.String()}
	if vmi != nil {
		lines = append(lines, fmt.Sprintf("  VMI %s: %s, first boot device %s, deleted %v", vmi.UID, vmi.Status.Phase, firstBootDevice(vmi), vmi.DeletionTimestamp))
	}
	lines = append(lines, "The last writes:")
	writes := slices.DeleteFunc(slices.Clone(s.history), func(op porcupine.Operation) bool {
		return op.Input.(input).verb == read || op.Input.(input).verb == lookUp
	})
	for _, op := range writes[max(0, len(writes)-shownSteps):] {
		lines = append(lines, describe(op))
	}
	return errors.New(strings.Join(lines, "\n"))
}

// settled returns the observation, and whether the guest and the annotations have caught up with the intent.
func settled(vm e2e.StoredVM, vmi *virtv1.VirtualMachineInstance) (output, bool) {
	out := output{seen: storedIntent(vm)}
	wanted := out.seen.power
	if vmi == nil {
		out.seen.power = off
		return out, !vm.IsBusy() && wanted != on && !vm.Status.Created
	}
	out.seen.power, out.booted = on, firstBootDevice(vmi)
	isSpent := vm.Boot.Enabled == "Once" && vm.Boot.Target == out.booted && vm.Boot.Instance != string(vmi.UID)
	return out, !vm.IsBusy() && wanted != off && vmi.IsRunning() && vmi.DeletionTimestamp == nil && !isSpent
}

// firstBootDevice returns the target that the VMI's boot order begins with. A CD that shares its number with
// another device was hotplugged after the boot.
func firstBootDevice(vmi *virtv1.VirtualMachineInstance) string {
	kinds, orders := map[uint]string{}, []uint{}
	add := func(order *uint, kind string) {
		if order != nil && (kinds[*order] == "" || kind != "Cd") {
			kinds[*order], orders = kind, append(orders, *order)
		}
	}
	for _, disk := range vmi.Spec.Domain.Devices.Disks {
		if disk.CDRom != nil {
			add(disk.BootOrder, "Cd")
		} else {
			add(disk.BootOrder, "Hdd")
		}
	}
	for _, nic := range vmi.Spec.Domain.Devices.Interfaces {
		add(nic.BootOrder, "Pxe")
	}
	return kinds[slices.Min(orders)]
}
