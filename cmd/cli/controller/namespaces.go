package controller

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// namespacesFlag is the value of --namespaces, which may be repeated.
type namespacesFlag struct{ value *hosting.Namespaces }

func (f namespacesFlag) String() string { return string(*f.value) }

func (namespacesFlag) Type() string { return "strings" }

// Set rejects an empty value, so that an unset variable in a manifest does not select all namespaces.
func (f namespacesFlag) Set(list string) error {
	names := f.value.Names()
	for name := range strings.SplitSeq(list, ",") {
		if len(validation.IsDNS1123Label(name)) > 0 {
			return fmt.Errorf("%q is not a namespace name; leave the flag out for all namespaces", name)
		}
		names = append(names, name)
	}
	slices.Sort(names)
	*f.value = hosting.Namespaces(strings.Join(slices.Compact(names), ","))
	return nil
}
