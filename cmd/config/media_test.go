package config

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEnvironmentTurnsTheImporterOff(t *testing.T) {
	for value, disabled := range map[string]bool{"": false, "true": false, "false": true} {
		c := Default()
		lookup := func(name string) (string, bool) { return value, name == "KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER" }
		new(decoder).applyEnv(reflect.ValueOf(c).Elem(), "", lookup)
		require.Equal(t, disabled, !c.DataVolume.BuiltInImporter, value)
	}
}

func TestInvalidNamesAndSizesAreRejected(t *testing.T) {
	c := Default()
	c.Server.TLS.Hosts, c.DataVolume.MinSize = []string{"https://bmc.example.test"}, "500m"
	c.Chassis = []Chassis{{Name: "a", Namespace: "a", DataVolume: ChassisDataVolume{StorageClass: "a/b", CertConfigMap: "My CA", Network: "a,b"}}}
	for _, key := range []string{"hosts[0]", "min_size", "chassis[0].datavolume.storage_class", "cert_config_map", "importer_network"} {
		require.ErrorContains(t, c.validate().asError(), key)
	}
}

func TestInsecureHostThatCouldMatchNoURLIsRejected(t *testing.T) {
	for entry, isValid := range map[string]bool{
		"Ironic.example.test.": true, "*.example.test": true, "192.0.2.5": true, "192.0.2.0/24": true, "2001:db8::5": true, "2001:db8::/64": true,
		"": false, "*": false, "https://192.0.2.5": false, "192.0.2.5:6183": false, "ironic:6183": false, "[2001:db8::5]": false,
		"192.0.2.0/33": false, "192.0.2": false, "192.0.2.1-192.0.2.5": false, "192.0.2.*": false, "a.example.test, b.example.test": false,
	} {
		var problems Problems
		validateHostList(&problems, "datavolume.insecure_hosts", []string{entry})
		require.Equal(t, isValid, len(problems) == 0, entry)
	}
}
