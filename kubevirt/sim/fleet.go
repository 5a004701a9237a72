package sim

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	goruntime "runtime"
	"slices"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

// Fleet is the initial set of Kubernetes objects in a simulated cluster. VMs that should run start out running, with
// their disks already imported.
type Fleet struct {
	objects   [][]byte // JSON
	generated int      // number of additional VMs to generate while seeding
	file      string   // file name for errors, with a leading space; may be empty
}

//go:embed fleets/base.yaml
var baseFleet []byte

//go:embed fleets/default.yaml
var defaultFleet []byte

// DefaultFleet returns three control plane VMs in namespace cp1. node-0 is running; node-1 and node-2 are off.
func DefaultFleet() Fleet {
	f, err := ParseFleet(bytes.NewReader(defaultFleet))
	if err != nil {
		panic(err) // the file is embedded and tested
	}
	return f
}

// fleetLimits admits 10,000 VMs as kubectl prints them.
var fleetLimits = inputfile.Limits{Bytes: 64 << 20, Nodes: 5_000_000}

// ParseFleet reads Kubernetes objects or lists of them as YAML or JSON, up to 64 MiB and 5,000,000 YAML nodes.
func ParseFleet(r io.Reader) (Fleet, error) {
	objects, err := inputfile.Objects(r, fleetLimits)
	if err != nil {
		return Fleet{}, fmt.Errorf("failed to read fleet: %w", err)
	}
	return Fleet{objects: objects}, nil
}

// From returns a copy of the fleet that names file in its errors.
func (f Fleet) From(file string) Fleet { f.file = " " + file; return f }

// FleetOf builds a fleet from objects. A missing apiVersion and kind are looked up in client-go's scheme.
func FleetOf(objects ...runtime.Object) (Fleet, error) {
	var f Fleet
	for _, o := range objects {
		if o.GetObjectKind().GroupVersionKind().Empty() {
			kinds, _, err := scheme.Scheme.ObjectKinds(o)
			if err != nil {
				return f, fmt.Errorf("fleet: %w", err)
			}
			o.GetObjectKind().SetGroupVersionKind(kinds[0])
		}
		b, err := json.Marshal(o)
		if err != nil {
			return f, fmt.Errorf("fleet: %w", err)
		}
		f.objects = append(f.objects, b)
	}
	return f, nil
}

// Add returns a fleet with the objects of both f and g.
func (f Fleet) Add(g Fleet) Fleet {
	return Fleet{objects: slices.Concat(f.objects, g.objects), generated: f.generated + g.generated}
}

// seed stores the base objects and the fleet's objects, VMs last. Nodes in the fleet replace all default nodes.
func (f Fleet) seed(v *virt.Virt, s schemas) error {
	base, err := ParseFleet(bytes.NewReader(baseFleet))
	if err != nil {
		return err
	}
	custom, err := f.parse(s)
	if err != nil {
		return err
	}
	all, err := base.parse(s)
	if err != nil {
		return err
	}
	for _, m := range custom {
		all = slices.DeleteFunc(all, func(b fleetObject) bool {
			return b.typ == m.typ && b.draft.Meta.Name == m.draft.Meta.Name || (b.typ == resource.Nodes && m.typ == resource.Nodes)
		})
	}
	all = append(all, custom...)
	defer v.FinishSeeding()
	var vms errgroup.Group
	vms.SetLimit(goruntime.GOMAXPROCS(0))
	slices.SortStableFunc(all, func(a, b fleetObject) int { return cmp.Compare(a.rank(), b.rank()) })
	for _, m := range all {
		if m.typ == resource.VirtualMachines {
			vms.Go(func() error { return m.seed(v) })
		} else if err := m.seed(v); err != nil {
			return err
		}
	}
	for i := range f.generated {
		vms.Go(func() error { return v.SeedVM(generatedVM(i)) })
	}
	return vms.Wait()
}

// rank sorts objects after their dependencies.
func (m fleetObject) rank() int {
	switch m.typ {
	case resource.Namespaces, resource.StorageClasses:
		return 0
	case resource.VirtualMachines:
		return 2
	default:
		return 1
	}
}

type fleetObject struct {
	typ   *resource.Type
	draft *store.Draft
}

func (f Fleet) parse(s schemas) ([]fleetObject, error) {
	objects := make([]fleetObject, 0, len(f.objects))
	for i, b := range f.objects {
		var kind metav1.PartialObjectMetadata
		if err := json.Unmarshal(b, &kind); err != nil {
			return nil, fmt.Errorf("object %d: %w", i+1, err)
		}
		if kind.Kind == "" || kind.APIVersion == "" {
			return nil, fmt.Errorf("object %d has no apiVersion or kind; a fleet holds Kubernetes manifests, and a configuration goes to --config", i+1)
		}
		m, err := parseFleetObject(s, kind.TypeMeta, b)
		if err != nil {
			return nil, fmt.Errorf("object %d, %s %s/%s: %w", i+1, kind.Kind, kind.Namespace, kind.Name, err)
		}
		objects = append(objects, m)
	}
	return objects, nil
}

func parseFleetObject(s schemas, kind metav1.TypeMeta, b []byte) (fleetObject, error) {
	if kind.APIVersion == "kubevirt.io/v1alpha3" { // KubeVirt still serves it, with the schema of v1
		kind.APIVersion = "kubevirt.io/v1"
	}
	t := resource.LookupKind(kind.APIVersion, kind.Kind)
	if t == nil {
		return fleetObject{}, fmt.Errorf("the simulator does not support kind %s in %s", kind.Kind, kind.APIVersion)
	}
	d, err := store.ParseDraft(b)
	if err != nil {
		return fleetObject{}, err
	}
	if d.Meta.Name == "" {
		return fleetObject{}, errors.New("metadata.name is required")
	}
	if !t.ClusterScoped && d.Meta.Namespace == "" {
		d.Meta.Namespace = "default"
	}
	if err := checkName(t, &d.Meta); err != nil {
		return fleetObject{}, err
	}
	if d.Meta.Namespace != "" && len(validation.IsDNS1123Label(d.Meta.Namespace)) > 0 {
		return fleetObject{}, errors.New("metadata.namespace must be up to 63 lowercase letters, digits and hyphens")
	}
	if err := mergeStringData(t, d); err != nil {
		return fleetObject{}, err
	}
	setSecretType(t, d)
	unknown, err := s.prune(t, d)
	if err != nil {
		return fleetObject{}, err
	}
	if len(unknown) > 0 {
		return fleetObject{}, fmt.Errorf("unknown field %q", unknown[0])
	}
	return fleetObject{t, d}, nil
}

func (m fleetObject) seed(v *virt.Virt) error {
	if err := v.Seed(m.typ, m.draft); err != nil {
		return fmt.Errorf("%s %s/%s: %w", m.typ.Kind, m.draft.Meta.Namespace, m.draft.Meta.Name, err)
	}
	return nil
}
