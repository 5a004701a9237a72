package serve

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
)

// mediaOptions returns the import options of a valid configuration.
func mediaOptions(c *config.Config) kubevirt.MediaOptions {
	v := &c.DataVolume
	sizes := v.Sizes()
	chassis := map[auth.ChassisName]kubevirt.ChassisMediaOptions{}
	for _, entry := range c.Chassis {
		chassis[auth.ChassisName(entry.Name)] = kubevirt.ChassisMediaOptions(entry.DataVolume)
	}
	return kubevirt.MediaOptions{
		Sources:      imagesource.Options{Policy: c.ImagePolicy()},
		StorageClass: v.StorageClass, AccessMode: v.AccessMode, VolumeMode: v.VolumeMode,
		DefaultSize: sizes.Default, MinSize: sizes.Min, MaxSize: sizes.Max,
		Unverified: v.AllowInsecureTLS, InsecureHosts: v.InsecureHosts, CertConfigMap: v.CertConfigMap,
		Timeout: time.Duration(v.ISODownloadTimeout), Limit: v.MaxImports, Share: v.ShareImports,
		Network: v.ImporterNetwork, Chassis: chassis,
		Importer: kubevirt.ImporterOptions{Disabled: !v.BuiltInImporter, Image: v.ImporterImage},
	}
}
