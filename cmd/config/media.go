package config

import (
	"fmt"
	"net/netip"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// Sizes returns StorageSize, MinSize and MaxSize in bytes. v must be valid.
func (v *DataVolume) Sizes() VolumeSizes {
	size, _ := kube.ParseQuantity(v.StorageSize)
	minSize, _ := kube.ParseQuantity(v.MinSize)
	maxSize, _ := v.maxSize()
	return VolumeSizes{Default: size.Value(), Min: minSize.Value(), Max: maxSize}
}

// VolumeSizes holds the sizes of an image's volume in bytes. A Max of 0 is no limit.
type VolumeSizes struct{ Default, Min, Max int64 }

// maxSize returns MaxSize in bytes; 0 is no limit.
func (v *DataVolume) maxSize() (int64, error) {
	if v.MaxSize == "" {
		return 0, nil
	}
	size, err := kube.ParseQuantity(v.MaxSize)
	if err == nil && size.Sign() < 0 {
		err = resource.ErrFormatWrong
	}
	return size.Value(), err
}

// ImagePolicy returns the allowed image sources. c must be valid.
func (c *Config) ImagePolicy() imagesource.Policy {
	return c.DataVolume.Sources.policy("datavolume.sources")
}

// validateHostList rejects the entries of an [imagesource.HostList] that could match no URL, such as one with a port.
func validateHostList(p *Problems, path string, entries []string) {
	for i, entry := range entries {
		_, isNetwork := imagesource.ParseNetwork(entry)
		name := strings.TrimSuffix(strings.TrimPrefix(strings.ToLower(entry), "*."), ".")
		// Without a letter, it is a mistyped address or a range.
		isName := len(validation.IsDNS1123Subdomain(name)) == 0 && strings.Trim(name, "0123456789.-") != ""
		if !isNetwork && !isName {
			p.add(fmt.Sprintf("%s[%d]", path, i), "must be a name, *.name, an address or a network like 10.0.0.0/8, without scheme and port, not %q", entry)
		}
	}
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
