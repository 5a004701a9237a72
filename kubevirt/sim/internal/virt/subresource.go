package virt

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// SubresourceGroup is the API group that virt-api serves.
const SubresourceGroup = "subresources.kubevirt.io"

type request struct {
	virt *Virt
	key  store.Key
	vm   *vmObject
	vmi  *vmiObject // nil when there is none
	body options

	strategy kubevirtv1.VirtualMachineRunStrategy
}

// options is the union of the bodies of all verbs.
type options struct {
	Paused             bool     `json:"paused"`
	GracePeriod        *int64   `json:"gracePeriod"`        // stop, in seconds
	GracePeriodSeconds *int64   `json:"gracePeriodSeconds"` // restart
	DryRun             []string `json:"dryRun"`

	// addvolume and removevolume
	Name         string                          `json:"name"`
	Disk         *kubevirtv1.Disk                `json:"disk"`
	VolumeSource *kubevirtv1.HotplugVolumeSource `json:"volumeSource"`
}

// APIResources returns the discovery entries of SubresourceGroup.
func APIResources() []metav1.APIResource {
	var list []metav1.APIResource
	add := func(name string) {
		list = append(list, metav1.APIResource{Name: name, Namespaced: true, Kind: "VirtualMachine", Verbs: metav1.Verbs{"get", "update"}})
	}
	add(resource.VirtualMachines.Plural + "/expand-spec")
	for _, name := range []string{"guestosinfo", Console, VNC, Screenshot} {
		add(resource.VirtualMachineInstances.Plural + "/" + name)
	}
	for _, r := range rules {
		if name := r.plural() + "/" + r.verb; !slices.ContainsFunc(list, func(a metav1.APIResource) bool { return a.Name == name }) {
			add(name)
		}
	}
	return list
}

// Call serves a subresource request. It returns the status code and the response body, which may be nil.
func (v *Virt) Call(method, plural, verb string, key store.Key, body []byte) (int, any, error) {
	switch {
	case method == http.MethodGet && plural == "version":
		return http.StatusOK, v.versionInfo(), nil
	case method == http.MethodGet && plural == resource.VirtualMachines.Plural && verb == "expand-spec":
		vm, err := v.expandSpec(key)
		return http.StatusOK, vm, err
	case method == http.MethodGet && plural == resource.VirtualMachineInstances.Plural && verb == "guestosinfo":
		info, err := v.guestOSInfo(key)
		return http.StatusOK, info, err
	case method == http.MethodPut:
		code, err := v.runAction(plural, verb, key, body)
		return code, nil, err
	}
	return 0, nil, notFound(schema.GroupResource{Group: SubresourceGroup, Resource: plural}, key.Name)
}

func notFound(gr schema.GroupResource, name string) error { return apierrors.NewNotFound(gr, name) }

func (v *Virt) runAction(plural, verb string, key store.Key, body []byte) (int, error) {
	req := &request{virt: v, key: key}
	if len(body) > 0 {
		if err := json.Unmarshal(body, &req.body); err != nil {
			return 0, apierrors.NewBadRequest(fmt.Sprintf("Can not unmarshal Request body to struct, error: %s", err))
		}
	}
	if err := req.checkRestart(verb); err != nil {
		return 0, err
	}
	if err := req.load(plural); err != nil {
		return 0, err
	}
	for _, r := range rules {
		if r.verb == verb && r.plural() == plural && r.applies(req) {
			return r.code(), r.then(req)
		}
	}
	return 0, notFound(schema.GroupResource{Group: SubresourceGroup, Resource: plural}, key.Name)
}

func (req *request) checkRestart(verb string) error {
	g := req.body.GracePeriodSeconds
	switch {
	case verb != "restart" || g == nil || *g == 0:
		return nil
	case *g > 0:
		return apierrors.NewBadRequest("For force restart, only gracePeriod=0 is supported for now")
	}
	return apierrors.NewBadRequest("gracePeriod has to be greater or equal to 0")
}

func (req *request) load(plural string) error {
	var err error
	if req.vm, err = req.virt.vm(req.key); err != nil {
		return err
	}
	if req.vmi, err = req.virt.vmi(req.key); err != nil {
		return err
	}
	switch {
	case plural == resource.VirtualMachines.Plural && req.vm == nil:
		return notFound(schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachine"}, req.key.Name)
	case plural == resource.VirtualMachineInstances.Plural && req.vmi == nil:
		return notFound(schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachineinstance"}, req.key.Name)
	}
	if req.vm != nil {
		if req.strategy, err = req.vm.RunStrategy(); err != nil {
			return apierrors.NewInternalError(err)
		}
	}
	return nil
}

func (req *request) conflict(kind, format string, args ...any) error {
	return apierrors.NewConflict(schema.GroupResource{Group: "kubevirt.io", Resource: kind}, req.key.Name, fmt.Errorf(format, args...))
}

func (req *request) dryRun() bool { return len(req.body.DryRun) > 0 }

// deleteLauncher does nothing unless the pod is running.
func (req *request) deleteLauncher(graceSeconds int64) error {
	pod, err := req.virt.launcher(req.vmi)
	if err != nil || pod == nil || pod.Status.Phase != corev1.PodRunning || req.dryRun() {
		return err
	}
	_, _, err = req.virt.Store.Delete(resource.Pods, keyOf(pod), metav1.DeleteOptions{GracePeriodSeconds: &graceSeconds})
	return ignoreNotFound(err)
}

func (req *request) setGrace(seconds int64) error {
	if req.vmi == nil || req.vmi.IsFinal() {
		return nil
	}
	if err := req.virt.admitGracePeriod(&req.vmi.Spec, seconds); err != nil || req.dryRun() {
		return internalError(err)
	}
	_, err := update(req.virt.Store, resource.VirtualMachineInstances, req.key, spec, func(vmi *vmiObject) error {
		vmi.Spec.TerminationGracePeriodSeconds = &seconds
		return nil
	})
	return err
}

func (req *request) setStrategy(s kubevirtv1.VirtualMachineRunStrategy) error {
	return internalError(req.virt.updateVM(req.key, req.dryRun(), withStrategy(s)))
}

// queueStateChanges sets the VM's state change requests. Only a single stop may replace pending requests.
func (req *request) queueStateChanges(changes ...kubevirtv1.VirtualMachineStateChangeRequest) error {
	_, err := update(req.virt.Store, resource.VirtualMachines, req.key, status, func(vm *vmObject) error {
		onlyStop := len(changes) == 1 && changes[0].Action == kubevirtv1.StopRequest
		if len(vm.Status.StateChangeRequests) > 0 && !onlyStop {
			return apierrors.NewInternalError(errors.New("unable to complete request: stop/start already underway"))
		}
		if req.dryRun() {
			return errNoChange
		}
		vm.Status.StateChangeRequests = changes
		vm.Status.StartFailure = nil
		return nil
	})
	return err
}

func (req *request) stopRequest() kubevirtv1.VirtualMachineStateChangeRequest {
	return kubevirtv1.VirtualMachineStateChangeRequest{Action: kubevirtv1.StopRequest, UID: &req.vmi.UID}
}

func (req *request) startRequest() kubevirtv1.VirtualMachineStateChangeRequest {
	r := kubevirtv1.VirtualMachineStateChangeRequest{Action: kubevirtv1.StartRequest}
	if req.body.Paused {
		r.Data = map[string]string{kubevirtv1.StartRequestDataPausedKey: kubevirtv1.StartRequestDataPausedTrue}
	}
	return r
}

// withGuest calls f if the VMI has a guest, and then requeues the VMI.
func (req *request) withGuest(f func(*domain)) {
	req.virt.domains.with(req.key, req.vmi.UID, func(dom *domain) {
		if dom.guest != nil {
			f(dom)
			dom.updateTerminal(req.virt.Clock.Now())
		}
	})
	req.virt.enqueue(resource.VirtualMachineInstances, req.key)
}

func (req *request) setPaused(on bool) error {
	if req.dryRun() {
		return nil
	}
	now := req.virt.Clock.Now()
	req.withGuest(func(dom *domain) {
		if on {
			dom.guest.Pause(now)
		} else {
			dom.guest.Resume(now)
		}
	})
	return req.virt.updateVMI(req.vmi, func(vmi *vmiObject) {
		if on {
			req.virt.setVMICondition(vmi, kubevirtv1.VirtualMachineInstancePaused, corev1.ConditionTrue, "PausedByUser", "VMI was paused by user")
		} else {
			removeVMICondition(vmi, kubevirtv1.VirtualMachineInstancePaused)
		}
	})
}

func (req *request) reset(soft bool) {
	now := req.virt.Clock.Now()
	req.withGuest(func(dom *domain) {
		if soft {
			dom.guest.SoftReboot(now)
		} else {
			dom.guest.Reset(now, "reset")
		}
	})
}

// expandSpec applies the instance type, preference and defaults. A VM with neither reference is returned unchanged.
func (v *Virt) expandSpec(key store.Key) (*vmObject, error) {
	vm, err := v.vm(key)
	if err != nil {
		return nil, err
	}
	if vm == nil {
		return nil, notFound(schema.GroupResource{Group: "kubevirt.io", Resource: "virtualmachine"}, key.Name)
	}
	if vm.Spec.Instancetype == nil && vm.Spec.Preference == nil {
		return vm, nil
	}
	if err := v.expandTemplate(vm, &vm.Spec.Template.Spec); err != nil {
		return nil, apierrors.NewInternalError(err)
	}
	setVMIDefaults(&vm.Spec.Template.Spec)
	vm.Spec.Instancetype, vm.Spec.Preference = nil, nil
	return vm, nil
}

func (v *Virt) guestOSInfo(key store.Key) (*kubevirtv1.VirtualMachineInstanceGuestAgentInfo, error) {
	req := &request{virt: v, key: key}
	if err := req.load(resource.VirtualMachineInstances.Plural); err != nil {
		return nil, err
	}
	if req.vmi.Status.Phase != kubevirtv1.Running {
		return nil, req.conflict("virtualmachineinstance", "VMI is not running")
	}
	if !hasVMICondition(req.vmi, kubevirtv1.VirtualMachineInstanceAgentConnected) {
		return nil, req.conflict("virtualmachineinstance", "VMI does not have guest agent connected")
	}
	return &kubevirtv1.VirtualMachineInstanceGuestAgentInfo{
		TypeMeta: metav1.TypeMeta{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachineInstanceGuestAgentInfo"},
		Hostname: req.key.Name, OS: guestOS, Timezone: "UTC, 0", GAVersion: "9.2.0",
	}, nil
}

type version struct {
	GitVersion   string `json:"gitVersion"`
	GitCommit    string `json:"gitCommit"`
	GitTreeState string `json:"gitTreeState"`
	BuildDate    string `json:"buildDate"`
	GoVersion    string `json:"goVersion"`
	Compiler     string `json:"compiler"`
	Platform     string `json:"platform"`
}

func (v *Virt) versionInfo() version {
	r := v.Release.kubeVirt
	return version{GitVersion: r.version, GitCommit: strings.Repeat("0", 40), GitTreeState: "clean",
		BuildDate: r.built, GoVersion: "go1.25", Compiler: "gc", Platform: "linux/amd64"}
}
