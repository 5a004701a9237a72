package preflight

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// manifestLimits leaves room for a bundle with other objects, such as CRDs.
var manifestLimits = inputfile.Limits{Bytes: 16 << 20, Nodes: 500_000}

// Manifest is the content of the files that the user would apply together.
type Manifest struct {
	// Planes has at least one VirtualizedControlPlane.
	Planes, Others []*unstructured.Unstructured
}

// readFiles takes - for standard input.
func readFiles(paths []string, stdin io.Reader) (*Manifest, error) {
	var all []*unstructured.Unstructured
	for _, path := range paths {
		objects, err := readFile(path, stdin)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return newManifest(all)
}

func readFile(path string, in io.Reader) ([]*unstructured.Unstructured, error) {
	if path != "-" {
		file, err := os.Open(filepath.Clean(path))
		if err != nil {
			return nil, err
		}
		defer func() { _ = file.Close() }()
		in = file
	}
	objects, err := parseObjects(in)
	if err != nil && path != "-" {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return objects, err
}

// parseObjects reads a YAML or JSON stream.
func parseObjects(r io.Reader) (all []*unstructured.Unstructured, err error) {
	documents, err := inputfile.Objects(r, manifestLimits)
	if err != nil {
		return nil, err
	}
	for _, document := range documents {
		o := &unstructured.Unstructured{}
		if err := json.Unmarshal(document, &o.Object); err != nil {
			return nil, err
		}
		all = append(all, o)
	}
	return all, nil
}

func newManifest(objects []*unstructured.Unstructured) (*Manifest, error) {
	var planes, others []*unstructured.Unstructured
	for _, o := range objects {
		if o.GetKind() == "VirtualizedControlPlane" {
			planes = append(planes, o)
		} else {
			others = append(others, o)
		}
	}
	if len(planes) == 0 {
		return nil, errors.New("found no VirtualizedControlPlane")
	}
	return &Manifest{Planes: planes, Others: others}, nil
}

// namespaces returns those that the control planes name.
func (m *Manifest) namespaces() []string {
	named := sets.New[string]()
	for _, plane := range m.Planes {
		named.Insert(plane.GetNamespace())
	}
	return sets.List(named.Delete(""))
}

// move puts the objects of one namespace into another, if a control plane is among them. "" stands for those that name none.
func (m *Manifest) move(from, to string) {
	isMoved := func(o *unstructured.Unstructured) bool { return o.GetNamespace() == from }
	if !slices.ContainsFunc(m.Planes, isMoved) {
		return
	}
	for _, o := range slices.Concat(m.Planes, m.Others) {
		if isMoved(o) {
			o.SetNamespace(to)
		}
	}
}

// admitAll requires that every control plane has its namespace.
func (m *Manifest) admitAll(ctx context.Context, c client.Client) ([]*v1alpha1.VirtualizedControlPlane, error) {
	var planes []*v1alpha1.VirtualizedControlPlane
	seen := sets.New[client.ObjectKey]()
	for _, manifest := range m.Planes {
		key := client.ObjectKeyFromObject(manifest)
		if seen.Has(key) {
			return nil, cmdutil.UsageError(fmt.Errorf("--filename: VirtualizedControlPlane %s is given twice", key))
		}
		seen.Insert(key)
		plane, err := m.admit(ctx, c, manifest)
		if err != nil {
			return nil, err
		}
		planes = append(planes, plane)
	}
	return planes, nil
}

// admit is [Admit] for a file that may also create the control plane's namespace.
func (m *Manifest) admit(ctx context.Context, c client.Client, manifest *unstructured.Unstructured) (*v1alpha1.VirtualizedControlPlane, error) {
	namespace := manifest.GetNamespace()
	plane, err := Admit(ctx, c, manifest)
	createsNamespace := slices.ContainsFunc(m.Others, func(o *unstructured.Unstructured) bool { return o.GetKind() == "Namespace" && o.GetName() == namespace })
	if !apierrors.IsNotFound(err) || !createsNamespace {
		return plane, err
	}
	// A dry run needs a namespace that exists. Every cluster has this one, and no control planes in it.
	elsewhere := manifest.DeepCopy()
	elsewhere.SetNamespace(metav1.NamespacePublic)
	if plane, err = Admit(ctx, c, elsewhere); err != nil {
		return nil, err
	}
	plane.Namespace = namespace
	return plane, nil
}

// Admit defaults and strictly validates manifest in a server-side dry run. If the control plane exists, the dry run is
// an update and the result includes its status.
func Admit(ctx context.Context, c client.Client, manifest *unstructured.Unstructured) (*v1alpha1.VirtualizedControlPlane, error) {
	if manifest.GetName() == "" {
		return nil, errors.New(`metadata.name is missing or not a string; quote names such as "0123" or "yes"`)
	}
	const strict = client.FieldValidation(metav1.FieldValidationStrict)
	o := manifest.DeepCopy()
	err := apiretry.OnConflict(func() error {
		var existing v1alpha1.VirtualizedControlPlane
		if err := c.Get(ctx, client.ObjectKeyFromObject(o), &existing); client.IgnoreNotFound(err) != nil {
			return err
		}
		o.SetUID(existing.UID)
		o.SetResourceVersion(existing.ResourceVersion)
		if existing.ResourceVersion == "" {
			return c.Create(ctx, o, client.DryRunAll, strict)
		}
		return c.Update(ctx, o, client.DryRunAll, strict)
	})
	if err != nil {
		return nil, fmt.Errorf("failed to validate VirtualizedControlPlane %s in a dry run: %w", manifest.GetName(), err)
	}
	plane := &v1alpha1.VirtualizedControlPlane{}
	return plane, runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, plane)
}
