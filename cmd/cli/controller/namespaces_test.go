package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

func TestNamespacesAreMergedAndValidated(t *testing.T) {
	flags := NewCommand(cmdutil.Factory{}).Flags()
	require.NoError(t, flags.Parse([]string{"--namespaces=west,east", "--namespaces", "east,north"}))
	require.Equal(t, "east,north,west", flags.Lookup("namespaces").Value.String())
	for _, list := range []string{"", "a,", "a, b", "*", "A", "a/b", "$(NAMESPACES)"} {
		require.ErrorContains(t, flags.Set("namespaces", list), "is not a namespace name", list)
	}
}
