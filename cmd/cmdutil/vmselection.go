package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// AddSelectorFlag adds -l, for [ParseVMs].
func AddSelectorFlag(cmd *cobra.Command) {
	cmd.Flags().StringP("selector", "l", "", "Select the VMs that have these `LABELS`, such as role=worker.")
}

// VMArguments is the VMs that a command line names.
type VMArguments struct {
	bmcaccess.Selection
	// areBare is true if the names came without vm/, so that each may also be a system ID.
	areBare bool
}

// BareVMNames is [ParseVMs] for names without a type.
func BareVMNames(names ...string) VMArguments {
	return VMArguments{Selection: bmcaccess.Selection{Names: names}, areBare: true}
}

// Select returns at least one VM. It sets c.Namespace to that of a system ID.
func (a VMArguments) Select(ctx context.Context, cmd *cobra.Command, c *Connection, finder *bmcaccess.Finder) ([]bmcaccess.Target, error) {
	if !a.areBare {
		return requireVMs(ctx, finder, a.Selection, c.Namespace)
	}
	var names []string
	var namespace string
	for i, name := range a.Names {
		vm, err := resolveVM(ctx, finder, client.ObjectKey{Namespace: c.Namespace, Name: name}, namespaceOf(cmd))
		if err != nil {
			return nil, err
		}
		if i > 0 && vm.Namespace != namespace {
			return nil, UsageError(fmt.Errorf("%s and %s are in different namespaces; run the command once for each", a.Names[0], name))
		}
		names, namespace = append(names, vm.Name), vm.Namespace
	}
	c.Namespace = namespace
	return requireVMs(ctx, finder, bmcaccess.Selection{Names: names}, namespace)
}

// requireVMs adds a hint if a VM is not found whose name reads like a system ID.
func requireVMs(ctx context.Context, finder *bmcaccess.Finder, s bmcaccess.Selection, namespace string) ([]bmcaccess.Target, error) {
	vms, err := finder.Require(ctx, s, namespace)
	if bmcaccess.IsUnavailable(err) && len(s.Names) == 1 {
		if idNamespace, name, _ := bmc.SplitSystemID(s.Names[0]); idNamespace != "" && name != "" {
			return nil, fmt.Errorf("%w; if %s is a system ID, write vm/%s -n %s", err, s.Names[0], name, idNamespace)
		}
	}
	return vms, err
}

// resolveVM tells a system ID from the name of a VM that has a dot. required is the value of --namespace, or "".
func resolveVM(ctx context.Context, finder *bmcaccess.Finder, literal client.ObjectKey, required string) (client.ObjectKey, error) {
	namespace, name, _ := bmc.SplitSystemID(literal.Name)
	mayBeID := namespace != "" && name != "" && (required == "" || required == namespace)
	if !mayBeID {
		return literal, nil
	}
	find := func(vm client.ObjectKey) error {
		_, err := finder.Select(ctx, bmcaccess.Selection{Names: []string{vm.Name}}, vm.Namespace)
		return err
	}
	system := client.ObjectKey{Namespace: namespace, Name: name}
	if err := find(literal); bmcaccess.IsUnavailable(err) {
		return system, nil
	} else if err != nil {
		return literal, err
	}
	if err := find(system); bmcaccess.IsUnavailable(err) {
		return literal, nil
	} else if err != nil {
		return literal, err
	}
	return literal, UsageError(fmt.Errorf("%s is both a VM and a system ID; write vm/%[1]s, or vm/%s -n %s", literal.Name, name, namespace))
}

// ParseVMs reads -l, if the command has it, or arguments that are all vm/NAME or all bare. The selection is not set if there
// is neither.
func ParseVMs(cmd *cobra.Command, args []string) (s VMArguments, err error) {
	if args, err = TakeNamespace(cmd, args); err != nil {
		return s, err
	}
	s.areBare = len(args) > 0 && !slices.ContainsFunc(args, VMType.IsTypeOf)
	for _, arg := range args {
		if !s.areBare && !VMType.IsTypeOf(arg) {
			return s, errors.New("if one argument is vm/NAME, all must be; anything else, such as an ISO, needs its flag")
		}
		name, err := VMType.Name(arg)
		if err != nil || name == "" {
			return s, fmt.Errorf("%q must be vm/NAME", arg)
		}
		s.Names = append(s.Names, name)
	}
	selector := cmd.Flag("selector")
	if selector == nil || !selector.Changed {
		return s, nil
	}
	if len(args) > 0 {
		return s, errors.New("a name and --selector are mutually exclusive")
	}
	if s.Labels, err = labels.Parse(selector.Value.String()); err != nil {
		return s, fmt.Errorf("--selector: %w", err)
	}
	if s.Labels.Empty() { // an unset shell variable must not select every VM
		return s, errors.New("--selector is empty; give labels such as role=worker")
	}
	return s, nil
}
