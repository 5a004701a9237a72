package preflight

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	claimKind    = "PersistentVolumeClaim"
	snapshotKind = "VolumeSnapshot"
)

// pendingKinds are the kinds that a control plane depends on, and that may come with it in one file. The value is true for
// those that are in a namespace.
var pendingKinds = map[string]bool{
	"Secret": true, "ConfigMap": true, claimKind: true, "DataVolume": true, "DataSource": true, "NetworkAttachmentDefinition": true,
	snapshotKind: true, "ResourceQuota": true, "LimitRange": true, "PriorityClass": false, "StorageClass": false, "Namespace": false,
}

// pendingClient reads the cluster as it will be once the other objects in the file are applied.
type pendingClient struct {
	client.Client
	objects []*unstructured.Unstructured
}

// withPending returns a warning for each object that it leaves out because it is malformed, as an encrypted Secret is.
// namespace is for objects that name none.
func withPending(c client.Client, objects []*unstructured.Unstructured, namespace string) (_ client.Client, warnings []string) {
	pending := &pendingClient{Client: c}
	for _, original := range objects {
		isNamespaced, isRelevant := pendingKinds[original.GetKind()]
		if !isRelevant {
			continue
		}
		o := original.DeepCopy()
		if !isNamespaced {
			o.SetNamespace("")
		} else if o.GetNamespace() == "" {
			o.SetNamespace(namespace)
		}
		if o.GetKind() == "DataVolume" { // the checks ask only for its claim
			o = claimOf(o)
		}
		if o.GetKind() == snapshotKind { // like a DataVolume, it is taken to become ready
			o.Object["status"] = map[string]any{"readyToUse": true}
		}
		if typed, err := c.Scheme().New(o.GroupVersionKind()); err == nil && decode(o, typed) != nil {
			// The cause may quote a Secret's content.
			warnings = append(warnings, fmt.Sprintf("%s %q in the file is malformed or encrypted, so it does not count as present", o.GetKind(), o.GetName()))
			continue
		}
		pending.objects = append(pending.objects, o)
	}
	return pending, warnings
}

func claimOf(dataVolume *unstructured.Unstructured) *unstructured.Unstructured {
	claim := &unstructured.Unstructured{}
	claim.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(claimKind))
	claim.SetNamespace(dataVolume.GetNamespace())
	claim.SetName(dataVolume.GetName())
	return claim
}

// decode also moves a Secret's stringData, as the API server does.
func decode(o *unstructured.Unstructured, into runtime.Object) error {
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.DeepCopy().Object, into); err != nil {
		return err
	}
	if secret, ok := into.(*corev1.Secret); ok {
		if secret.Data == nil {
			secret.Data = map[string][]byte{}
		}
		for key, value := range secret.StringData {
			secret.Data[key] = []byte(value)
		}
	}
	return nil
}

// ofKind returns the file's objects of the kind of an object or a list.
func (c *pendingClient) ofKind(like runtime.Object) []*unstructured.Unstructured {
	kind, _ := c.GroupVersionKindFor(like) // the request itself reports an unknown type
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	return slices.DeleteFunc(slices.Clone(c.objects), func(o *unstructured.Unstructured) bool { return o.GroupVersionKind() != kind })
}

// Get prefers the file's object. Claims and snapshots are the exception, because applying one again does not replace its data.
func (c *pendingClient) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	for _, o := range c.ofKind(into) {
		if client.ObjectKeyFromObject(o) != key {
			continue
		}
		holdsData := o.GetKind() == claimKind || o.GetKind() == snapshotKind
		if holdsData && c.Client.Get(ctx, key, into, options...) == nil {
			return nil
		}
		if o.GetKind() == "Namespace" && c.Client.Get(ctx, key, into, options...) == nil { // it keeps the labels that it has
			into.SetLabels(labels.Merge(into.GetLabels(), o.GetLabels()))
			return nil
		}
		return decode(o, into)
	}
	return c.Client.Get(ctx, key, into, options...)
}

// List applies no selector to the file's objects, because the checks list none of these kinds with one.
func (c *pendingClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	request := new(client.ListOptions).ApplyOptions(options)
	pending := slices.DeleteFunc(c.ofKind(list), func(o *unstructured.Unstructured) bool { return o.GetNamespace() != request.Namespace })
	if len(pending) == 0 {
		return c.Client.List(ctx, list, options...)
	}
	if err := c.Client.List(ctx, list, client.InNamespace(request.Namespace)); err != nil { // in one page, so that each object is merged once
		return err
	}
	items, err := meta.ExtractList(list)
	for _, o := range pending {
		if err == nil {
			items, err = c.merge(items, o)
		}
	}
	if err != nil {
		return err
	}
	return meta.SetList(list, items)
}

// merge adds o to items, or puts it in the place of the one with its name.
func (c *pendingClient) merge(items []runtime.Object, o *unstructured.Unstructured) ([]runtime.Object, error) {
	applied, err := c.Scheme().New(o.GroupVersionKind())
	if err == nil {
		err = decode(o, applied)
	}
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(items, func(item runtime.Object) bool { return item.(client.Object).GetName() == o.GetName() })
	if i < 0 {
		return append(items, applied), nil
	}
	switch stored := items[i].(type) {
	case *corev1.PersistentVolumeClaim:
	case *corev1.ResourceQuota: // its status has the usage
		stored.Spec = applied.(*corev1.ResourceQuota).Spec
	default:
		items[i] = applied
	}
	return items, nil
}
