package snippets

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// dualStack returns one member with an etcd disk, and one worker in another IPv4 subnet.
func dualStack(t *testing.T) *fixture {
	t.Helper()
	d := newFixture(t, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Spec.Replicas, plane.Spec.DataDisks = 1, []v1alpha1.DataDisk{{Name: "etcd"}}
		require.NoError(t, yaml.UnmarshalStrict([]byte(`
machineNetworks: [192.0.2.0/24, "2001:db8::/64"]
workerNetworks: [198.51.100.0/25, "2001:db8::/64"]
staticAddresses:
  gateways: [192.0.2.1, 198.51.100.1, "fe80::1"]
  nameservers: [203.0.113.53, "2001:db8:53::53"]
  hosts:
    - {name: prod-0, addresses: ["2001:db8::20", 192.0.2.20]}
    - {name: worker-0, addresses: [198.51.100.30, "2001:db8::30"]}`), &plane.Spec.Cluster))
	})
	d.addWorker()
	return d
}

func TestStaticAddressesThatCannotWorkAreRefused(t *testing.T) {
	type static = v1alpha1.StaticAddresses
	for want, change := range map[string]func(*static){
		"prod-0: spec.cluster.staticAddresses.hosts has no ipv4 address": func(s *static) { s.Hosts[0].Name = "prod0" },
		"prod-0: spec.cluster.staticAddresses.hosts has no ipv6 address": func(s *static) { s.Hosts[0].Addresses[0] = "192.0.2.21" },
		"prod-0: its address 198.51.100.20 is outside":                   func(s *static) { s.Hosts[0].Addresses[1] = "198.51.100.20" },
		"worker-0: its address 192.0.2.30 is outside":                    func(s *static) { s.Hosts[1].Addresses[0] = "192.0.2.30" },
		"2001:db8::20 is also used by another host":                      func(s *static) { s.Hosts[1].Addresses[1] = "2001:DB8:0::20" },
		"192.0.2.5 is also used by a VIP":                                func(s *static) { s.Hosts[0].Addresses[1] = "192.0.2.5" },
		"no address in its subnet 198.51.100.0/25":                       func(s *static) { s.Gateways[1] = "198.51.100.129" },
		"no address in its subnet 2001:db8::/64":                         func(s *static) { s.Gateways = s.Gateways[:2] },
		"spec.cluster: ParseAddr":                                        func(s *static) { s.Nameservers[0] = "dns" },
	} {
		d := dualStack(t)
		change(d.Plane.Spec.Cluster.StaticAddresses)
		require.ErrorContains(t, d.refusal(t, Options{Kind: "abi"}), want)
	}
	d := dualStack(t)
	d.Plane.Spec.Cluster.MachineNetworks, d.Plane.Spec.Cluster.WorkerNetworks = []v1alpha1.CIDR{"192.0.2.0/24"}, nil
	require.ErrorContains(t, d.refusal(t, Options{Kind: "abi"}), "exactly one static address for each IP family")
}

func TestWorkersWithoutStaticAddressesUseDHCP(t *testing.T) {
	d := dualStack(t)
	static := d.Plane.Spec.Cluster.StaticAddresses
	static.Hosts = static.Hosts[:1]
	require.Equal(t, 1, strings.Count(d.snippet(t, Options{Kind: "ipi"}), "networkConfig:"))
}

func TestNetworkDataIsJSON(t *testing.T) {
	var text string
	require.NoError(t, yaml.Unmarshal([]byte(field(t, dualStack(t).snippet(t, Options{Kind: "capm3"}), "stringData.networkData")+"\n"), &text))
	var data struct{ Networks []struct{ Netmask string } }
	require.NoError(t, json.Unmarshal([]byte(text), &data))
	require.Equal(t, []struct{ Netmask string }{{"255.255.255.0"}, {"ffff:ffff:ffff:ffff::"}}, data.Networks)
}
