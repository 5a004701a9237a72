package preflight

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// kind is objects that are read together, as a user is told of them.
type kind string

const (
	kindNodes       kind = "Nodes"
	kindAllPods     kind = "Pods of all namespaces"
	kindAllMachines kind = "VirtualMachines of all namespaces"
	kindInstances   kind = "VirtualMachineInstances of all namespaces"
	kindServices    kind = "Services of all namespaces"
	kindPlanes      kind = "VirtualizedControlPlanes of all namespaces"
	kindKubeVirts   kind = "KubeVirts"
	kindCDIs        kind = "CDIs"
	kindCDIConfigs  kind = "CDIConfigs"
	kindClasses     kind = "StorageClasses"
	kindProfiles    kind = "StorageProfiles"
	kindVolumes     kind = "PersistentVolumes"
	kindPods        kind = "Pods"
	kindMachines    kind = "VirtualMachines"
	kindClaims      kind = "PersistentVolumeClaims"
	kindQuotas      kind = "ResourceQuotas"
	kindLimitRanges kind = "LimitRanges"
)

// A list ends after more objects than the 150,000 pods that Kubernetes supports.
const pageSize, maxPages = 500, 400

// lister reads lists until the first error that a later try may not meet.
type lister struct {
	reader client.Reader
	unread map[kind]string
	err    error
}

// query is what to list; empty has the type of the list.
type query struct {
	kind    kind
	empty   client.ObjectList
	options []client.ListOption
}

func all(k kind, empty client.ObjectList, options ...client.ListOption) query {
	return query{k, empty, options}
}

// each visits objects with one page in memory at a time. Of a kind that the cluster does not know there are none.
func each[T runtime.Object](ctx context.Context, l *lister, q query, visit func(T)) {
	next := ""
	for pages := 0; pages < maxPages && l.err == nil; pages++ {
		page := q.empty.DeepCopyObject().(client.ObjectList)
		switch err := l.reader.List(ctx, page, append([]client.ListOption{client.Limit(pageSize), client.Continue(next)}, q.options...)...); {
		case apierrors.IsForbidden(err):
			l.unread[q.kind] = "may not be listed"
			return
		case absent(err):
			return
		case err != nil:
			l.err = fmt.Errorf("list %s: %w", q.kind, err)
			return
		}
		l.err = meta.EachListItem(page, func(o runtime.Object) error { visit(o.(T)); return nil })
		if next = page.GetContinue(); next == "" {
			return
		}
	}
	l.unread[q.kind] = "are too many to be listed"
}

func into[T any](list *[]T) func(*T) { return func(o *T) { *list = append(*list, *o) } }

func absent(err error) bool { return apierrors.IsNotFound(err) || meta.IsNoMatchError(err) }
