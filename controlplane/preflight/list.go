package preflight

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// kind is the display name of a list of objects.
type kind string

const (
	kindNodes         kind = "Nodes"
	kindAllPods       kind = "Pods in all namespaces"
	kindAllVMs        kind = "VirtualMachines in all namespaces"
	kindVMIs          kind = "VirtualMachineInstances in all namespaces"
	kindServices      kind = "Services in all namespaces"
	kindPlanes        kind = "VirtualizedControlPlanes in all namespaces"
	kindKubeVirts     kind = "KubeVirts"
	kindCDIs          kind = "CDIs"
	kindCDIConfigs    kind = "CDIConfigs"
	kindClasses       kind = "StorageClasses"
	kindProfiles      kind = "StorageProfiles"
	kindDrivers       kind = "CSIDrivers"
	kindPVs           kind = "PersistentVolumes"
	kindBudgets       kind = "PodDisruptionBudgets"
	kindPods          kind = "Pods"
	kindVMs           kind = "VirtualMachines"
	kindPVCs          kind = "PersistentVolumeClaims"
	kindQuotas        kind = "ResourceQuotas"
	kindLimitRanges   kind = "LimitRanges"
	kindPools         kind = "MetalLB IPAddressPools"
	kindNamespace     kind = "The Namespace"
	kindPriorityClass kind = "The PriorityClass"
)

// The reasons for which a kind is unread that a permission would remove.
const (
	listDenied = "cannot be listed: permission denied"
	getDenied  = "cannot be read: permission denied"
)

// lister stops at the first retryable error.
type lister struct {
	reader client.Reader
	unread map[kind]string
	err    error
}

// query describes a list call. empty gives the list's type.
type query struct {
	kind    kind
	empty   client.ObjectList
	options []client.ListOption
}

func listOf(k kind, empty client.ObjectList, options ...client.ListOption) query {
	return query{k, empty, options}
}

// forEach visits objects one page at a time. A kind unknown to the cluster has no objects.
func forEach[T runtime.Object](ctx context.Context, l *lister, q query, visit func(T)) {
	if l.err != nil {
		return
	}
	err := hosting.ForEach(ctx, l.reader, q.empty, visit, q.options...)
	switch {
	case apierrors.IsForbidden(err):
		l.unread[q.kind] = listDenied
	case errors.Is(err, hosting.ErrTooManyObjects):
		l.unread[q.kind] = "cannot be listed: " + err.Error()
	case err != nil && !isAbsent(err):
		l.err = fmt.Errorf("failed to list %s: %w", q.kind, err)
	}
}

func appendTo[T any](list *[]T) func(*T) { return func(o *T) { *list = append(*list, *o) } }

func isAbsent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }
