package manifests_test

import (
	"bytes"
	"net/netip"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// A redirect must not lead an importer to an address that InsertMedia would reject.
func TestImporterEgressMatchesSourcePolicy(t *testing.T) {
	text, err := manifests.Files.ReadFile("media/networkpolicy.yaml")
	require.NoError(t, err)
	documents := bytes.Split(text, []byte("\n---\n"))
	require.Len(t, documents, 2, "one policy for CDI's importers and one for the server's")
	for _, document := range documents {
		var policy networkingv1.NetworkPolicy
		require.NoError(t, yaml.UnmarshalStrict(document, &policy))
		requireMatchesSourcePolicy(t, &policy)
		require.Empty(t, policy.Spec.Egress[1].To, "DNS may be on the node")
		require.EqualValues(t, 53, policy.Spec.Egress[1].Ports[0].Port.IntVal)
	}
}

func requireMatchesSourcePolicy(t *testing.T, policy *networkingv1.NetworkPolicy) {
	t.Helper()
	reaches := func(address netip.Addr) bool {
		in := func(cidr string) bool { return netip.MustParsePrefix(cidr).Contains(address) }
		return slices.ContainsFunc(policy.Spec.Egress[0].To, func(p networkingv1.NetworkPolicyPeer) bool {
			return in(p.IPBlock.CIDR) && !slices.ContainsFunc(p.IPBlock.Except, in)
		})
	}
	for _, text := range []string{
		"192.0.2.1", "10.0.0.1", "2001:db8::1", "fd00::1", "127.0.0.1", "127.9.9.9", "::1", "::", "0.0.0.0", "169.254.169.254", "fe80::1", "fd00:ec2::254",
		"168.63.129.16", "100.100.100.200", "224.0.0.1", "255.255.255.255", "ff02::1",
	} {
		address := netip.MustParseAddr(text)
		host := text
		if address.Is6() {
			host = "[" + text + "]"
		}
		require.Equal(t, (&imagesource.Policy{}).Check("http://"+host+"/a.iso") == nil, reaches(address), text)
	}
}
