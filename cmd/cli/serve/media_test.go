package serve

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
)

func TestMediaOptionsMatchTheFile(t *testing.T) {
	c, _, err := config.Load(config.Source{Path: "../../config/testdata/quoted.yaml"})
	require.NoError(t, err)
	require.Equal(t, kubevirt.MediaOptions{
		Sources: imagesource.Options{Policy: imagesource.Policy{
			Key: "datavolume.sources", Schemes: []string{"https"}, Hosts: []string{"img.example.test", "*.cdn.example.test"}, Networks: []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")},
		}},
		StorageClass: "fast", AccessMode: "ReadWriteMany", VolumeMode: "Block", DefaultSize: 20 << 30, MaxSize: 8 << 30, Unverified: true,
		InsecureHosts: imagesource.HostList{"10.2.0.0/16"},
		CertConfigMap: "ca-bundle", Timeout: 90 * time.Minute, Limit: 4, Share: true, Importer: kubevirt.ImporterOptions{Disabled: true, Image: "registry.example.test/kubevirt-redfish:v1"},
		MinSize: 2 << 30, Network: "default/images", Chassis: map[auth.ChassisName]kubevirt.ChassisMediaOptions{
			"node-0": {StorageClass: "local", CertConfigMap: "ironic-ca", Network: "provisioning"}, "node-1": {},
		},
	}, mediaOptions(c))
	require.Equal(t, kubevirt.MediaOptions{
		Sources:     imagesource.Options{Policy: imagesource.Policy{Key: "datavolume.sources"}},
		DefaultSize: 10 << 30, MinSize: 1 << 30, MaxSize: 100 << 30, Timeout: 30 * time.Minute, Chassis: map[auth.ChassisName]kubevirt.ChassisMediaOptions{},
	}, mediaOptions(config.Default()))
}
