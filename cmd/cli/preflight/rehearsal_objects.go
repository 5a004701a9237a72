package preflight

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// create leaves the VM, its disks and its login to the controller, as for any member.
func (r *rehearsal) create(ctx context.Context) (preflight.Result, error) {
	earlier, err := r.readPlane(ctx)
	switch {
	case err != nil:
		return preflight.Result{}, err
	case earlier != nil && !isRehearsal(earlier):
		return preflight.Failed.Because("The control plane %s exists, and is not a rehearsal.", rehearsalName).WithFix("rehearse in another namespace"), nil
	case earlier != nil:
		r.progress("delete what an earlier rehearsal has left")
		if err := r.deletePlane(ctx, earlier); err != nil {
			return preflight.Result{}, err
		}
	}

	// An interruption waits for the response, without which it could not delete the object.
	creating, cancel := context.WithTimeout(context.WithoutCancel(ctx), requestTimeout)
	defer cancel()
	if err := r.Client.Create(creating, r.plane); err != nil {
		r.isCreationUncertain = cmdutil.IsTransient(err)
		return preflight.Result{}, err
	}
	return preflight.Passed.Because("The controller created a temporary member."), r.await(ctx, r.observeProvisioning)
}

func (r *rehearsal) observeProvisioning(ctx context.Context) (obstacle string, err error) {
	current, err := r.readPlane(ctx)
	if err != nil {
		return "", err
	}
	if r.isDeleted(current) {
		return "", errDeleted
	}
	r.plane = current
	switch provisioned := meta.FindStatusCondition(current.Status.Conditions, v1alpha1.Provisioned); {
	case provisioned == nil:
		return "The controller has not reported on " + rehearsalName + ".", nil
	case provisioned.Status != metav1.ConditionTrue:
		return provisioned.Reason + ": " + provisioned.Message, nil
	case len(current.Status.Members) == 0 || current.Status.Members[0].BMCAddress == "":
		return "The member has no BMC address.", nil
	default:
		return "", nil
	}
}

var errDeleted = errors.New(rehearsalName + " has been deleted, perhaps by another rehearsal")

// isDeleted takes a result of readPlane.
func (r *rehearsal) isDeleted(current *v1alpha1.VirtualizedControlPlane) bool {
	return current == nil || current.UID != r.plane.UID || current.DeletionTimestamp != nil
}

// readPlane returns nil if there is none.
func (r *rehearsal) readPlane(ctx context.Context) (*v1alpha1.VirtualizedControlPlane, error) {
	var plane v1alpha1.VirtualizedControlPlane
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(r.plane), &plane); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return &plane, nil
}

func (r *rehearsal) cleanUp(ctx context.Context) (preflight.Result, error) {
	if r.isCreationUncertain {
		stored, err := r.readPlane(ctx)
		if err != nil {
			return preflight.Result{}, err
		}
		if stored != nil && isRehearsal(stored) {
			r.plane = stored
		}
	}
	if r.plane.UID == "" {
		return preflight.Passed.Because("Nothing was created."), nil
	}
	return preflight.Passed.Because("The VM, its volumes and its pods are gone."), r.deletePlane(ctx, r.plane)
}

func (r *rehearsal) deleteCommand() string {
	return fmt.Sprintf("run kubectl delete vcp %s -n %s, and delete whatever is named above and remains", rehearsalName, r.plane.Namespace)
}

// deletePlane waits until the controller and the garbage collector have deleted all that belongs to plane.
func (r *rehearsal) deletePlane(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) error {
	// An object whose owner is gone can no longer be traced to plane, so they are collected first. If that fails, the
	// deletion goes ahead, and the same failure ends the wait.
	known := objects{plane.UID: plane}
	_, _ = r.findObjects(ctx, known)
	err := r.wait().Retry(ctx, func(ctx context.Context) error {
		err := r.Client.Delete(ctx, plane, client.Preconditions{UID: &plane.UID})
		if apierrors.IsConflict(err) { // another rehearsal has deleted it, and taken its name
			return nil
		}
		return client.IgnoreNotFound(err)
	})
	if err != nil {
		return err
	}
	return r.await(ctx, func(ctx context.Context) (string, error) {
		remaining, err := r.findObjects(ctx, known)
		if len(remaining) == 0 {
			return "", err
		}
		return "These still exist: " + strings.Join(remaining.names(), ", ") + ".", err
	})
}

// objects belong to one rehearsal.
type objects map[types.UID]client.Object

func (all objects) names() (names []string) {
	for _, o := range all {
		names = append(names, o.GetName())
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// own reports whether o has no owner other than these objects. A shared ISO has.
func (all objects) own(o client.Object) bool {
	owners := o.GetOwnerReferences()
	return len(owners) > 0 && !slices.ContainsFunc(owners, func(owner metav1.OwnerReference) bool { return all[owner.UID] == nil })
}

// findObjects adds the dependents of the known objects to them, and returns those that exist. It only reads, so the
// label of a member's disks, which have no owner, is evidence enough.
func (r *rehearsal) findObjects(ctx context.Context, known objects) (objects, error) {
	existing, err := r.listNamespace(ctx)
	if err != nil {
		return nil, err
	}
	isReplaced := false
	for uid, o := range existing {
		if _, isPlane := o.(*v1alpha1.VirtualizedControlPlane); isPlane && o.GetName() == rehearsalName {
			isReplaced = known[uid] == nil
		}
	}
	for before := 0; before < len(known); {
		before = len(known)
		for uid, o := range existing {
			if known.own(o) || !isReplaced && o.GetLabels()[markers.Cluster] == rehearsalName {
				known[uid] = o
			}
		}
	}
	maps.DeleteFunc(existing, func(uid types.UID, _ client.Object) bool { return known[uid] == nil })
	return existing, nil
}

func (r *rehearsal) listNamespace(ctx context.Context) (objects, error) {
	all := objects{}
	for _, list := range []client.ObjectList{
		&v1alpha1.VirtualizedControlPlaneList{}, &kubevirtv1.VirtualMachineList{}, &kubevirtv1.VirtualMachineInstanceList{},
		&cdiv1.DataVolumeList{}, &corev1.PersistentVolumeClaimList{}, &corev1.PodList{},
	} {
		if err := r.Client.List(ctx, list, client.InNamespace(r.plane.Namespace)); err != nil {
			return nil, err
		}
		_ = meta.EachListItem(list, func(item runtime.Object) error { // it fails only for what is no list
			if o, ok := item.(client.Object); ok {
				all[o.GetUID()] = o
			}
			return nil
		})
	}
	return all, nil
}
