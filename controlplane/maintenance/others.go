package maintenance

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Others is what is known of others that drain hosts.
type Others struct {
	// Leases are the holders of node-maintenance leases, by node.
	Leases map[string]string
	// Warnings are about machine-config pools, and about what may not be read.
	Warnings []string
}

const (
	// leaseNamespace is where the operators of medik8s, for node maintenance and remediation, hold a Lease node-NAME.
	leaseNamespace = "medik8s-leases"
	// machineConfigState is "Working" on a node that OpenShift's machine-config operator updates.
	machineConfigState = "machineconfiguration.openshift.io/state"
)

// ReadOthers makes two lists. What the cluster does not have is no error, and what is forbidden is a warning.
func ReadOthers(ctx context.Context, r client.Reader, now time.Time) (Others, error) {
	o := Others{Leases: map[string]string{}}
	var leases coordinationv1.LeaseList
	var pools unstructured.UnstructuredList
	pools.SetAPIVersion("machineconfiguration.openshift.io/v1")
	pools.SetKind("MachineConfigPoolList")
	for _, err := range []error{r.List(ctx, &leases, client.InNamespace(leaseNamespace)), r.List(ctx, &pools)} {
		if apierrors.IsForbidden(err) {
			o.Warnings = append(o.Warnings, "who else drains hosts is not known: "+err.Error())
		} else if client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) {
			return Others{}, fmt.Errorf("find out who else drains hosts: %w", err)
		}
	}
	for _, l := range leases.Items {
		if node, found := strings.CutPrefix(l.Name, "node-"); found && held(l, now) {
			o.Leases[node] = ptr.Deref(l.Spec.HolderIdentity, "")
		}
	}
	for _, pool := range pools.Items {
		if n := atOnce(pool.Object); n > 1 {
			o.Warnings = append(o.Warnings, fmt.Sprintf("MachineConfigPool %s cordons %d hosts at once, whose drains then wait for each other; set its maxUnavailable to 1", pool.GetName(), n))
		}
	}
	return o, nil
}

func held(l coordinationv1.Lease, now time.Time) bool {
	lasts := time.Duration(ptr.Deref(l.Spec.LeaseDurationSeconds, 0)) * time.Second
	return l.Spec.RenewTime != nil && now.Before(l.Spec.RenewTime.Add(lasts))
}

// Leaderless reports whether it is known that no controller of ours leads, in whatever namespace. It makes one list.
func Leaderless(ctx context.Context, r client.Reader, now time.Time) bool {
	var leases coordinationv1.LeaseList
	err := r.List(ctx, &leases, client.MatchingFields{"metadata.name": markers.LeaderLease})
	return err == nil && !slices.ContainsFunc(leases.Items, func(l coordinationv1.Lease) bool { return held(l, now) })
}

// atOnce is a pool's maxUnavailable, a number or a percentage of its machines; 0 when it has none.
func atOnce(pool map[string]any) int {
	most, _, _ := unstructured.NestedFieldNoCopy(pool, "spec", "maxUnavailable")
	machines, _, _ := unstructured.NestedInt64(pool, "status", "machineCount")
	n, _ := intstr.GetScaledValueFromIntOrPercent(new(intstr.Parse(fmt.Sprint(most))), int(machines), false)
	return n
}

// worker names who else has the host under maintenance; empty when nobody has.
func (c *Cluster) worker(host string) string {
	if node := c.Hosts[host]; node != nil && node.Annotations[machineConfigState] == "Working" {
		return "the machine-config operator"
	}
	return c.Others.Leases[host]
}
