package maintenance

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Others describes other operators that drain nodes.
type Others struct {
	// Leases maps a node to the holder of its maintenance Lease.
	Leases map[string]string
	// Warnings cover MachineConfigPools and denied reads.
	Warnings []string
}

// leaseNamespace is where the medik8s maintenance and remediation operators hold a Lease node-NAME.
const leaseNamespace = "medik8s-leases"

// ReadOthers makes two list calls. It ignores missing kinds and turns a denied permission into a warning.
func ReadOthers(ctx context.Context, r client.Reader, now time.Time) (Others, error) {
	o := Others{Leases: map[string]string{}}
	var leases coordinationv1.LeaseList
	var pools unstructured.UnstructuredList
	pools.SetAPIVersion("machineconfiguration.openshift.io/v1")
	pools.SetKind("MachineConfigPoolList")
	var leasesErr, poolsErr error
	var listing sync.WaitGroup
	listing.Go(func() { leasesErr = r.List(ctx, &leases, client.InNamespace(leaseNamespace)) })
	listing.Go(func() { poolsErr = r.List(ctx, &pools) })
	listing.Wait()
	for _, err := range []error{leasesErr, poolsErr} {
		if apierrors.IsForbidden(err) {
			o.Warnings = append(o.Warnings, "cannot detect drains by other operators: "+err.Error())
		} else if client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) {
			return Others{}, fmt.Errorf("failed to detect drains by other operators: %w", err)
		}
	}
	for _, l := range leases.Items {
		if node, found := strings.CutPrefix(l.Name, "node-"); found && isHeld(l, now) {
			o.Leases[node] = ptr.Deref(l.Spec.HolderIdentity, "")
		}
	}
	for _, pool := range pools.Items {
		if n := maxUnavailable(pool.Object); n > 1 {
			o.Warnings = append(o.Warnings, fmt.Sprintf("MachineConfigPool %s cordons %d nodes at once, but their drains take turns and can time out; set its maxUnavailable to 1", pool.GetName(), n))
		}
	}
	return o, nil
}

func isHeld(l coordinationv1.Lease, now time.Time) bool {
	duration := time.Duration(ptr.Deref(l.Spec.LeaseDurationSeconds, 0)) * time.Second
	return l.Spec.RenewTime != nil && now.Before(l.Spec.RenewTime.Add(duration))
}

// Leaderless reports whether no controller in any namespace is leader. It makes one list call, and is false on error.
func Leaderless(ctx context.Context, r client.Reader, now time.Time) bool {
	var leases coordinationv1.LeaseList
	err := r.List(ctx, &leases, client.MatchingFields{"metadata.name": markers.LeaderLease})
	return err == nil && !slices.ContainsFunc(leases.Items, func(l coordinationv1.Lease) bool { return isHeld(l, now) })
}

// maxUnavailable resolves a pool's count or percentage. It is 0 if unset.
func maxUnavailable(pool map[string]any) int {
	value, _, _ := unstructured.NestedFieldNoCopy(pool, "spec", "maxUnavailable")
	machines, _, _ := unstructured.NestedInt64(pool, "status", "machineCount")
	n, _ := intstr.GetScaledValueFromIntOrPercent(new(intstr.Parse(fmt.Sprint(value))), int(machines), false)
	return n
}

// otherOperator returns who else has the node under maintenance, or "".
func (c *Cluster) otherOperator(host string) string {
	if c.machineConfigUpdate(host) != quorum.NoUpdate {
		return "the machine-config operator"
	}
	return c.Others.Leases[host]
}

func (c *Cluster) machineConfigUpdate(host string) quorum.MachineConfigUpdate {
	if c.Nodes[host] == nil {
		return quorum.NoUpdate
	}
	return quorum.MachineConfigUpdateOf(c.Nodes[host].Annotations)
}

// checkOtherOperator finds a problem if somebody else has the node under maintenance.
func (c *Cluster) checkOtherOperator(host string) problem.Problem {
	holder := c.otherOperator(host)
	if holder == "" {
		return problem.None
	}
	detail := holder + " is working on " + host
	remedy := "wait until it has finished"
	if c.machineConfigUpdate(host) == quorum.UpdateDegraded {
		detail += ", which is Degraded"
		remedy = "repair the error that the node's MachineConfigPool reports"
	}
	return problem.New(problem.NodeBusy, detail, remedy)
}
