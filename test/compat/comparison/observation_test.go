package comparison

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// observation is a VM as Redfish and Kubernetes show it.
type observation struct {
	system struct {
		PowerState string
		Boot       bootSettings
		Oem        struct {
			KubeVirt struct{ InstanceUID types.UID }
		}
	}
	cd, usb medium
	vm      *virtv1.VirtualMachine
	// vmi is nil if there is none, or if it has ended.
	vmi *virtv1.VirtualMachineInstance
	// isTorn is true if the VM has changed between the reads.
	isTorn bool
}

func (s *side) observe(t *testing.T) *observation {
	t.Helper()
	o := &observation{vm: s.readVM(t)}
	for path, body := range map[string]any{systemPath: &o.system, cdPath: &o.cd, usbPath: &o.usb} {
		text := strings.ReplaceAll(s.redfish.Get(t, path).Text, s.imagesURL, imageServer)
		require.NoError(t, json.Unmarshal([]byte(text), body))
	}
	vmi, err := s.virt.VirtualMachineInstances("vms").Get(t.Context(), "a", metav1.GetOptions{})
	if !apierrors.IsNotFound(err) {
		require.NoError(t, err)
	}
	if err == nil && !vmi.IsFinal() {
		o.vmi = vmi
	}
	o.isTorn = s.readVM(t).ResourceVersion != o.vm.ResourceVersion
	return o
}

func (s *side) readVM(t *testing.T) *virtv1.VirtualMachine {
	t.Helper()
	vm, err := s.virt.VirtualMachines("vms").Get(t.Context(), "a", metav1.GetOptions{})
	require.NoError(t, err)
	return vm
}

func (o *observation) isImporting() bool {
	return o.cd.Status.State == "Starting" || o.usb.Status.State == "Starting"
}

// isAtRest reports whether the server and KubeVirt have done all that can affect the next step.
func (o *observation) isAtRest() bool {
	if o.isTorn || len(o.vm.Status.StateChangeRequests) > 0 {
		return false
	}
	if o.vmi != nil {
		return o.isGuestAtRest()
	}
	isOff := o.system.PowerState == "Off"
	awaitsImport := o.system.PowerState == "PoweringOn" && o.isImporting()
	willStart := *o.vm.Spec.RunStrategy == virtv1.RunStrategyAlways
	return (isOff || awaitsImport) && !willStart && !o.hasUnusedHTTPBootImage()
}

func (o *observation) isGuestAtRest() bool {
	power := "On"
	for _, condition := range o.vmi.Status.Conditions {
		if condition.Type == virtv1.VirtualMachineInstancePaused && condition.Status == corev1.ConditionTrue {
			power = "Paused"
		}
	}
	hasBooted := o.vmi.IsRunning() && o.vmi.Annotations[guest.KeyBootedFrom] != ""
	isStopping := o.vmi.DeletionTimestamp != nil || *o.vm.Spec.RunStrategy == virtv1.RunStrategyHalted
	isReported := o.system.PowerState == power && o.system.Oem.KubeVirt.InstanceUID == o.vmi.UID
	return hasBooted && !isStopping && isReported
}

// hasUnusedHTTPBootImage reports whether the server is about to eject the CD of a VM that is off.
func (o *observation) hasUnusedHTTPBootImage() bool {
	return o.cd.Image == httpBootImage && !o.system.Boot.selectsCD()
}
