package config

import (
	"net/netip"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quantity"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

// Media returns the import options. c must be valid.
func (c *Config) Media() kubevirt.MediaOptions {
	v := &c.DataVolume
	size, _ := quantity.Parse(v.StorageSize)
	minSize, _ := quantity.Parse(v.MinSize)
	maxSize, _ := v.maxSize()
	chassis := map[auth.ChassisName]kubevirt.ChassisMediaOptions{}
	for _, entry := range c.Chassis {
		chassis[auth.ChassisName(entry.Name)] = kubevirt.ChassisMediaOptions(entry.DataVolume)
	}
	return kubevirt.MediaOptions{
		Sources:      imagesource.Options{Policy: v.Sources.policy("datavolume.sources")},
		StorageClass: v.StorageClass, AccessMode: v.AccessMode, VolumeMode: v.VolumeMode,
		DefaultSize: size.Value(), MaxSize: maxSize, Unverified: v.AllowInsecureTLS, CertConfigMap: v.CertConfigMap,
		Timeout: time.Duration(v.ISODownloadTimeout), Limit: v.MaxImports, Share: v.ShareImports,
		MinSize: minSize.Value(), Network: v.ImporterNetwork, Chassis: chassis,
		Importer: kubevirt.ImporterOptions{Disabled: !v.BuiltInImporter, Image: v.ImporterImage},
	}
}

// maxSize returns MaxSize in bytes; 0 is no limit.
func (v *DataVolume) maxSize() (int64, error) {
	if v.MaxSize == "" {
		return 0, nil
	}
	size, err := quantity.Parse(v.MaxSize)
	if err == nil && size.Sign() < 0 {
		err = resource.ErrFormatWrong
	}
	return size.Value(), err
}

// EventPolicy returns the allowed event destinations. c must be valid.
func (c *Config) EventPolicy() imagesource.Policy {
	return c.Events.Destinations.policy("events.destinations")
}

func (s *Sources) policy(key string) imagesource.Policy {
	policy := imagesource.Policy{Schemes: s.Schemes, Hosts: s.Hosts, DenyAll: s.none, Key: key}
	for _, text := range s.Networks {
		if network, err := netip.ParsePrefix(text); err == nil {
			policy.Networks = append(policy.Networks, network)
		}
	}
	return policy
}
