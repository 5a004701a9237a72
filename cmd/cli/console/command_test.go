package console

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSystemIsAnAddressOrAnID(t *testing.T) {
	const system = "bmc:8443/redfish/v1/Systems/cp1.node-0"
	for args, want := range map[[2]string]string{
		{"https://" + system}:                          "https://" + system,
		{"redfish://" + system + "/"}:                  "https://" + system,
		{"redfish+https://" + system}:                  "https://" + system,
		{"Redfish-VirtualMedia://" + system + " \r"}:   "https://" + system,
		{"redfish-virtualmedia+http://" + system}:      "http://" + system,
		{"cp1.node-0", "https://bmc:8443"}:             "https://" + system,
		{"cp1.node-0", "https://bmc:8443/redfish/v1/"}: "https://" + system,
		{"a?b", "https://[::1]/"}:                      "https://[::1]/redfish/v1/Systems/a%3Fb",
	} {
		address, err := parseSystem(args[0], args[1])
		require.NoError(t, err, args)
		require.Equal(t, want, address.Service.URL(address.Path()).String())
	}
	for args, want := range map[[2]string]string{
		{"", "https://bmc"}:                    "SYSTEM must be",
		{"..", "https://bmc"}:                  "SYSTEM must be",
		{"cp1/node-0", "https://bmc"}:          "SYSTEM must be",
		{"cp1.node-0", "bmc:8443"}:             "--bmc-url must have the form",
		{"cp1.node-0", "https://bmc/ui/"}:      "--bmc-url must have the form",
		{"https://" + system, "https://bmc"}:   "mutually exclusive",
		{"https://bmc/redfish/v1/Systems/"}:    "the path of the BMC address",
		{"https://" + system + "/Bios"}:        "the path of the BMC address",
		{"ipmi://" + system}:                   "the scheme",
		{"https://admin:secret@" + system}:     "must not contain credentials",
		{"https://admin:secret/x@" + system}:   "not a valid URL",
		{"https://:8443/redfish/v1/Systems/a"}: "not a valid URL",
	} {
		_, err := parseSystem(args[0], args[1])
		require.ErrorContains(t, err, want, args)
		require.NotContains(t, err.Error(), "secret")
	}
}
