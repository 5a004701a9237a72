package sim

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

func TestSavedFormsGiveTheSameFleet(t *testing.T) {
	text := string(defaultFleet)
	list := "apiVersion: v1\nkind: List\nitems:\n"
	for document := range strings.SplitSeq(text, "---\n") {
		list += "-\n  " + strings.ReplaceAll(document, "\n", "\n  ") + "\n"
	}
	for name, content := range map[string]string{
		"UTF-16": "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00",
		"CR":     strings.ReplaceAll(text, "\n", "\r"),
		"List":   list,
	} {
		fleet, err := ParseFleet(strings.NewReader(content))
		require.NoError(t, err, name)
		require.Len(t, fleet.objects, 3, name)
		require.Equal(t, DefaultFleet(), fleet, name)
	}
}

func TestFleetRejectsNamesThatAClusterWould(t *testing.T) {
	for metadata, want := range map[string]string{"{name: 'a b;c'}": "metadata.name", "{name: a, namespace: a.b}": "metadata.namespace"} {
		fleet, err := ParseFleet(strings.NewReader("apiVersion: v1\nkind: ConfigMap\nmetadata: " + metadata))
		require.NoError(t, err)
		_, err = Start(t.Context(), Options{Fleet: fleet})
		require.ErrorContains(t, err, want)
	}
}

// A hundredth of the limits must admit 100 VMs with the metadata and status that kubectl prints.
func TestFleetLimitsAdmitTenThousandVMs(t *testing.T) {
	vm, _, _ := bytes.Cut(defaultFleet, []byte("---\n"))
	applied := fmt.Sprintf("\nmetadata:\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: |\n      %s\n", DefaultFleet().objects[0])
	document := strings.Replace(string(vm), "\nmetadata:\n", applied, 1) + "status:\n  conditions:\n" +
		strings.Repeat("  - {type: Ready, status: 'True', reason: Ready, message: ready, lastTransitionTime: '2026-01-01T00:00:00Z'}\n", 5)
	limits := inputfile.Limits{Bytes: fleetLimits.Bytes / 100, Nodes: fleetLimits.Nodes / 100}
	objects, err := inputfile.Objects(strings.NewReader(strings.Repeat(document+"---\n", 100)), limits)
	require.NoError(t, err)
	require.Len(t, objects, 100)
}

func TestConfigurationIsNotAFleet(t *testing.T) {
	fleet, err := ParseFleet(strings.NewReader("chassis: []\n"))
	require.NoError(t, err)
	_, err = Start(t.Context(), Options{Fleet: fleet})
	require.ErrorContains(t, err, "no apiVersion or kind")
}

func TestFleetAcceptsTheOlderKubeVirtVersion(t *testing.T) {
	older := strings.ReplaceAll(string(defaultFleet), "kubevirt.io/v1\n", "kubevirt.io/v1alpha3\n")
	require.Contains(t, older, "v1alpha3")
	fleet, err := ParseFleet(strings.NewReader(older))
	require.NoError(t, err)
	got, err := fleet.parse(schemas{})
	require.NoError(t, err)
	want, err := DefaultFleet().parse(schemas{})
	require.NoError(t, err)
	require.Equal(t, want, got)
}
