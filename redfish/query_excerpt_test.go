package redfish_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestSelectedMembersAreRenderedOncePerChange(t *testing.T) {
	const many = 3000 // more than the cache of whole responses holds
	const power = "$expand=.&$select=Members/PowerState"
	f := manyMachines(many)
	s := redfish.New(options(f))
	first := getQuery(s, "admin", systems, power).Body.String()
	require.Equal(t, first, getQuery(s, "admin", systems, power).Body.String())
	require.Equal(t, many, f.described)

	other := decodeOK(t, getQuery(s, "admin", systems, "$expand=.&$select=Members/Id&$top=1"))
	require.Equal(t, "cp1.node-0", jsonAt(t, other, "Members", 0, "Id"), "another selection")

	f.machines[0].Power = redfish.PowerPaused
	f.machines[0].version.Object++
	changed := decodeOK(t, getQuery(s, "admin", systems, power+"&$top=1"))
	require.Equal(t, "Paused", jsonAt(t, changed, "Members", 0, "PowerState"))
}

func TestSelectedMembersAreRedactedForEachCaller(t *testing.T) {
	const query = "$expand=.&$select=Members/Boot/HttpBootUri"
	b := newBackend()
	for _, m := range b.machines {
		m.Boot.HTTPURI = "https://img.example.test/a.iso?key=s3cret"
	}
	s := redfish.New(options(b))
	for range 2 {
		require.Contains(t, getQuery(s, "admin", systems, query).Body.String(), `a.iso?key=s3cret"`)
		require.Contains(t, getQuery(s, "reader", systems, query).Body.String(), `"https://img.example.test"`)
		require.NotContains(t, getQuery(s, "reader", systems, query).Body.String(), "s3cret")
	}
}
