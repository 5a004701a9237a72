package config

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// legacyFile sets every key that kubevirt/redfish-controller defines at b69d3551.
const legacyFile = `
server: {host: 0.0.0.0, port: 8443, workers: 16, test_mode: false, tls: {enabled: false, cert_file: /tls/a.crt, key_file: /tls/a.key}}
system_id_convention: enhanced
chassis:
  - {name: Rack_1.east, namespace: east, service_account: bmc, description: East, vm_selector: {labels: {bmc: true}, names: "a, b"}}
  - {name: "lab@2:$&+=~", namespace: west, service_account: bmc}
authentication:
  users:
    - {username: ops, password: a-long-password, chassis: "Rack_1.east,lab@2:$&+=~"}
  rate_limiting: {enabled: false, max_attempts: 3, window: 1m, block_duration: 1h}
kubevirt: {api_version: v1, timeout: 60, allow_insecure_tls: true, qps: 12.5, burst: 40}
cdi: {upload_proxy: {service_name: upload, namespaces: cdi, port: 443, timeout: 30}}
datavolume: {storage_size: 3G, allow_insecure_tls: true, storage_class: "", vm_update_timeout: "", iso_download_timeout: 1h, helper_image: a/b}
`

func TestEveryKeyOfTheLegacyImplementationIsAccepted(t *testing.T) {
	c, warnings, err := Load(Source{Path: writeConfig(t, legacyFile), Strict: true})
	require.NoError(t, err)
	require.Len(t, warnings, 1)
	require.Equal(t, "authentication.rate_limiting", warnings[0].Path)
	require.EqualValues(t, []string{c.Chassis[0].Name, c.Chassis[1].Name}, c.Authentication.Users[0].Chassis)
	require.EqualValues(t, []string{"a", "b"}, c.Chassis[0].VMSelector.Names)
	require.Equal(t, Default().DataVolume.VMUpdateTimeout, c.DataVolume.VMUpdateTimeout)
}

func TestUnknownKeyOfRateLimitingIsAnError(t *testing.T) {
	const file = "authentication: {users: [{username: a, password: b, chassis: ['*']}], rate_limiting: {attempts: 3}}"
	_, _, err := Load(Source{Path: writeConfig(t, file)})
	require.ErrorContains(t, err, "authentication.rate_limiting.attempts")
}

// Responses are cached by that key, so a chassis must not be able to get the key of other grants.
func TestNoChassisHasTheKeyOfOtherGrants(t *testing.T) {
	others := []auth.Grants{auth.NewMachineGrants(auth.MachineRef{Namespace: "a", Name: "b"}), auth.NewNamespaceGrants([]string{"a"})}
	for _, grants := range others {
		require.NotRegexp(t, chassisPattern, fmt.Sprintf("%.1s", grants.Key()))
	}
}
