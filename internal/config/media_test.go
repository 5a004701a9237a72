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
