package e2e

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// GeneratedVM is the index of a VM in a fleet from sim.Generate.
type GeneratedVM int

// Namespace returns the VM's namespace.
func (g GeneratedVM) Namespace() string { return fmt.Sprintf("fleet-%d", g%4) }

// Name returns the VM's name.
func (g GeneratedVM) Name() string { return fmt.Sprintf("vm-%05d", int(g)) }

// String returns the system's ID.
func (g GeneratedVM) String() string { return g.Namespace() + "." + g.Name() }

// URI returns the system's URI.
func (g GeneratedVM) URI() string { return "/redfish/v1/Systems/" + g.String() }

// StartsRunning reports whether the VM runs when the simulator starts.
func (g GeneratedVM) StartsRunning() bool { return g%2 == 0 }

// Read reads the VM from the API server.
func (g GeneratedVM) Read(ctx context.Context, virt kubevirtclient.Interface) (StoredVM, error) {
	vm, err := virt.KubevirtV1().VirtualMachines(g.Namespace()).Get(ctx, g.Name(), metav1.GetOptions{})
	if err != nil {
		return StoredVM{}, err
	}
	return DecodeStoredVM(vm)
}

// ReadVMI reads the VMI from the API server. It returns nil if there is none, or it has ended.
func (g GeneratedVM) ReadVMI(ctx context.Context, virt kubevirtclient.Interface) (*virtv1.VirtualMachineInstance, error) {
	vmi, err := virt.KubevirtV1().VirtualMachineInstances(g.Namespace()).Get(ctx, g.Name(), metav1.GetOptions{})
	if apierrors.IsNotFound(err) || err == nil && vmi.IsFinal() {
		return nil, nil
	}
	return vmi, err
}

// StoredVM is a VM with the server's annotations, decoded without the server's code.
type StoredVM struct {
	*virtv1.VirtualMachine
	PowerOn struct {
		State, Graceful string
		NoStopRequest   bool
	}
	Boot struct{ Enabled, Target, Instance string }
	Cd   struct{ State, Image string }
}

// DecodeStoredVM decodes the annotations. Absent ones read as no override and an empty drive.
func DecodeStoredVM(vm *virtv1.VirtualMachine) (StoredVM, error) {
	s := StoredVM{VirtualMachine: vm}
	s.Boot.Enabled, s.Boot.Target, s.Cd.State = "Disabled", "None", "empty"
	for key, into := range map[string]any{markers.PowerOn: &s.PowerOn, markers.Boot: &s.Boot, markers.MediaCd: &s.Cd} {
		if err := json.Unmarshal([]byte(cmp.Or(vm.Annotations[key], "{}")), into); err != nil {
			return s, fmt.Errorf("annotation %s of %s: %w", key, vm.Name, err)
		}
	}
	return s, nil
}

// IsBusy reports whether a start, a stop or an import is pending.
func (s StoredVM) IsBusy() bool {
	return s.PowerOn.State == "waiting" || s.Cd.State == "importing" || len(s.Status.StateChangeRequests) > 0
}

// String describes the VM for a failure message.
func (s StoredVM) String() string {
	parts := []string{fmt.Sprintf("runStrategy %s, requests %v", *s.Spec.RunStrategy, s.Status.StateChangeRequests)}
	for _, key := range []string{markers.PowerOn, markers.Boot, markers.MediaCd} {
		parts = append(parts, key+": "+s.Annotations[key])
	}
	return strings.Join(parts, "\n  ")
}
