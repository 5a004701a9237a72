package config

import (
	"net/netip"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

func TestMediaOptionsMatchTheFile(t *testing.T) {
	c, _, err := Load(Source{Path: "testdata/quoted.yaml"})
	require.NoError(t, err)
	require.Equal(t, kubevirt.MediaOptions{
		Sources: imagesource.Options{Policy: imagesource.Policy{
			Key: "datavolume.sources", Schemes: []string{"https"}, Hosts: []string{"img.example.test", "*.cdn.example.test"}, Networks: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")},
		}},
		StorageClass: "fast", AccessMode: "ReadWriteMany", VolumeMode: "Block", DefaultSize: 20 << 30, MaxSize: 8 << 30, Unverified: true,
		CertConfigMap: "ca-bundle", Timeout: 90 * time.Minute, Limit: 4, Share: true, Importer: kubevirt.ImporterOptions{Disabled: true, Image: "registry.example.test/kubevirt-redfish:v1"},
		MinSize: 2 << 30, Network: "default/images", Chassis: map[auth.ChassisName]kubevirt.ChassisMediaOptions{
			"node-0": {StorageClass: "local", CertConfigMap: "ironic-ca", Network: "provisioning"}, "node-1": {},
		},
	}, c.Media())
	require.Equal(t, kubevirt.MediaOptions{
		Sources:     imagesource.Options{Policy: imagesource.Policy{Key: "datavolume.sources"}},
		DefaultSize: 10 << 30, MinSize: 1 << 30, MaxSize: 100 << 30, Timeout: 30 * time.Minute, Chassis: map[auth.ChassisName]kubevirt.ChassisMediaOptions{},
	}, Default().Media())
}

func TestEnvironmentTurnsTheImporterOff(t *testing.T) {
	for value, disabled := range map[string]bool{"": false, "true": false, "false": true} {
		c := Default()
		lookup := func(name string) (string, bool) { return value, name == "KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER" }
		new(decoder).applyEnv(reflect.ValueOf(c).Elem(), "", lookup)
		require.Equal(t, disabled, c.Media().Importer.Disabled, value)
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
