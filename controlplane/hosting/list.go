package hosting

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// These limit [ForEach] to more than the 150,000 pods that Kubernetes supports.
const PageSize, MaxPages = 500, 400

// ErrTooManyObjects means that a list has more than MaxPages pages.
var ErrTooManyObjects = errors.New("too many objects")

// ForEach visits objects one page at a time, so reader must not be a cache. empty gives the list's type.
func ForEach[T runtime.Object](ctx context.Context, reader client.Reader, empty client.ObjectList, visit func(T), options ...client.ListOption) error {
	next := ""
	for range MaxPages {
		page := empty.DeepCopyObject().(client.ObjectList)
		if err := reader.List(ctx, page, append([]client.ListOption{client.Limit(PageSize), client.Continue(next)}, options...)...); err != nil {
			return err
		}
		err := meta.EachListItem(page, func(o runtime.Object) error {
			visit(o.(T))
			return nil
		})
		if next = page.GetContinue(); next == "" || err != nil {
			return err
		}
	}
	return ErrTooManyObjects
}
