package cmdutil

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
)

// AddSelectorFlag adds -l, for [ParseVMs].
func AddSelectorFlag(cmd *cobra.Command) {
	cmd.Flags().StringP("selector", "l", "", "select VMs by their `LABELS`, such as role=worker")
}

// ParseVMs reads -l, or arguments that are all vm/NAME. The selection is not set if there is neither.
func ParseVMs(cmd *cobra.Command, args []string) (s bmcaccess.Selection, err error) {
	for _, arg := range args {
		if !VMType.isTypeOf(arg) {
			continue
		}
		name, err := VMType.Name(arg)
		if err != nil {
			return s, fmt.Errorf("%q must be vm/NAME", arg)
		}
		s.Names = append(s.Names, name)
	}
	if len(s.Names) > 0 && len(s.Names) < len(args) {
		return s, errors.New("if one argument is vm/NAME, all must be; anything else, such as an image, needs its flag")
	}
	selector := cmd.Flag("selector")
	if !selector.Changed {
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
