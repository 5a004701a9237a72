package bmc

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAddressesAreReadInEverySchemeAndWrittenInOne(t *testing.T) {
	const system = "bmc:8443/redfish/v1/Systems/cp1.node-0"
	for address, want := range map[string]string{
		"https://" + system:                                 "https://" + system,
		"redfish://" + system + "/":                         "https://" + system,
		"Redfish-VirtualMedia://" + system + " \r":          "https://" + system,
		"redfish-virtualmedia+http://" + system:             "http://" + system,
		"https://[fe80::1%25eth0]/redfish/v1/Systems/a%3Fb": "https://[fe80::1%25eth0]/redfish/v1/Systems/a%3Fb",
	} {
		parsed, err := ParseAddress(address)
		require.NoError(t, err, address)
		require.Equal(t, "redfish-virtualmedia+"+want, parsed.String())
		require.Equal(t, want, parsed.Service.URL(parsed.Path()).String())
	}
	require.Equal(t, "redfish-virtualmedia+https://kubevirt-redfish.bmc.svc:8443/redfish/v1/Systems/cp1.a", AddressOf(DefaultService("bmc"), "cp1", "a").String())
}

func TestAServiceHasNoPathAndNoCredentials(t *testing.T) {
	for _, valid := range []string{"https://bmc:8443", "https://bmc:8443/", "https://bmc:8443/redfish/v1/", "redfish://bmc:8443"} {
		service, err := ParseService(valid)
		require.NoError(t, err, valid)
		require.Equal(t, Service("https://bmc:8443"), service)
	}
	for _, invalid := range []string{
		"", "bmc:8443", "https://", "https://:8443", "https://bmc:0", "https://bmc:65536", "https://bmc/redfish", "https://admin:secret@bmc", "ipmi://bmc",
	} {
		_, err := ParseService(invalid)
		require.EqualError(t, err, "must have the form https://HOST[:PORT]", invalid)
	}
}

func TestOnlyServiceNamesAreInCluster(t *testing.T) {
	for service, want := range map[Service]bool{
		"https://a.b.svc:8443": true, "https://a.b.svc.cluster.local": true, "https://A.B.SVC.": true,
		"https://svc.example.com": false, "https://a.svc.example.com": false, "https://192.0.2.1": false, "": false,
	} {
		require.Equal(t, want, IsInCluster(service.Hostname()), service)
	}
}

func FuzzParseAddress(f *testing.F) {
	f.Add("redfish+https://bmc/redfish/v1/Systems/a")
	f.Add("http://[::1]:8000/redfish/v1/Systems/a%20b/")
	f.Fuzz(func(t *testing.T, text string) {
		address, err := ParseAddress(text)
		if err != nil {
			return
		}
		require.Regexp(t, "^https?://[^/@]+$", address.Service)
		again, err := ParseAddress(address.String())
		require.NoError(t, err)
		require.Equal(t, address, again)
	})
}
