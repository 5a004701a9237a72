package preflight

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

func FuzzAddresses(f *testing.F) {
	f.Add("192.0.2.5", "192.0.2.1", "192.0.2.9/24")
	f.Add("2001:DB8::5", "fe80::1", "2001:db8::/64")
	f.Add("::ffff:192.0.2.5", "192.0.2.5", "192.0.2.1 - 192.0.2.9")
	f.Fuzz(func(t *testing.T, address, gateway, subnet string) {
		if inRange(address, subnet) {
			first, last, _ := strings.Cut(subnet, "-")
			require.True(t, inRange(first, subnet) && inRange(last, subnet), "a range includes its ends")
		}
		plan, err := network.Parse(v1alpha1.Cluster{
			MachineNetworks: []v1alpha1.CIDR{v1alpha1.CIDR(subnet)},
			StaticAddresses: &v1alpha1.StaticAddresses{
				Gateways: []v1alpha1.IP{v1alpha1.IP(gateway)},
				Hosts:    []v1alpha1.HostAddresses{{Name: "a", Addresses: []v1alpha1.IP{v1alpha1.IP(address)}}},
			},
		})
		if err != nil {
			return
		}
		if static, err := plan.StaticAddresses("a", network.Member); err == nil {
			require.Len(t, static, 1)
			require.True(t, netip.MustParsePrefix(subnet).Contains(static[0].IP))
			require.NotEqual(t, canonical(address), canonical(gateway))
		}
	})
}
