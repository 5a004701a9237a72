package conformance_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// requirement is a row of an interoperability profile. It is checked on the services and on one VM with a disk and a
// NIC.
type requirement struct {
	// kind is a resource type. uriPart, if set, must occur in the URI.
	kind, uriPart string
	// property is a slash-separated path. [] means every array element, and # starts an action name.
	property string
	// values must be allowable for the property or action parameter.
	values    []string
	parameter string
	writable  bool
	// nullable marks values that may be unknown, as without a guest agent.
	nullable bool
	// unsupported is the reason why the requirement is not met.
	unsupported string
}

func (r requirement) String() string {
	return strings.Join(slices.DeleteFunc([]string{r.kind, r.uriPart, r.property, strings.Join(r.values, "+")}, func(s string) bool { return s == "" }), " ")
}

// ironic lists the mandatory and recommended rows of OpenStack Ironic's profile 1.2.0 that need more than a property's
// presence.
var ironic = []requirement{
	{kind: "UpdateService", property: "Actions/#UpdateService.SimpleUpdate", unsupported: "software is updated through the cluster"},
	{kind: "ComputerSystem", property: "Boot/BootSourceOverrideEnabled", values: []string{"Once", "Continuous"}, writable: true},
	{kind: "ComputerSystem", property: "Boot/BootSourceOverrideMode", writable: true},
	{kind: "ComputerSystem", property: "Boot/BootSourceOverrideTarget", values: []string{"Pxe", "Hdd", "Cd"}, writable: true},
	{kind: "ComputerSystem", property: "IndicatorLED"},
	{kind: "ComputerSystem", property: "Actions/#ComputerSystem.Reset", parameter: "ResetType", values: []string{"On", "ForceOff", "ForceRestart"}},
	{kind: "ComputerSystem", property: "Actions/#ComputerSystem.Reset", parameter: "ResetType", values: []string{"GracefulShutdown", "GracefulRestart"}},
	{kind: "ComputerSystem", property: "Actions/#ComputerSystem.Reset", parameter: "ResetType", values: []string{"Nmi"}, unsupported: "KubeVirt cannot inject an NMI"},
	{kind: "VirtualMedia", property: "Image", writable: true, nullable: true},
	{kind: "VirtualMedia", property: "Inserted", writable: true},
	{kind: "VirtualMedia", property: "WriteProtected", writable: true},
	{kind: "EthernetInterface", uriPart: systemURI, property: "MACAddress"},
	{kind: "EthernetInterface", uriPart: systemURI, property: "Status/Health"},
	{kind: "EthernetInterface", uriPart: systemURI, property: "Status/State"},
	{kind: "VolumeCollection", property: "@Redfish.OperationApplyTimeSupport", unsupported: "disks are created through the cluster"},
	{kind: "Bios", uriPart: "Bios$", property: "@Redfish.Settings/SettingsObject"},
	{kind: "SecureBoot", property: "SecureBootEnable", writable: true},
	{kind: "Chassis", property: "Power", unsupported: "deprecated, and a virtual machine measures none"},
	{kind: "Chassis", property: "Thermal", unsupported: "deprecated, and a virtual machine measures none"},
}

// ironicProperties lists the properties that must only be present.
var ironicProperties = map[string][]string{
	"ServiceRoot":              {"Systems", "SessionService", "Tasks", "UpdateService"},
	"ComputerSystemCollection": {"Members[]/@odata.id"},
	"ComputerSystem": {
		"Links/ManagedBy[]/@odata.id", "PowerState", "MemorySummary/TotalSystemMemoryGiB", "BiosVersion", "Manufacturer", "Bios", "SecureBoot", "EthernetInterfaces", "Processors", "Storage", "SimpleStorage",
	},
	"VirtualMedia":  {"MediaTypes[]", "Actions/#VirtualMedia.InsertMedia", "Actions/#VirtualMedia.EjectMedia"},
	"Processor":     {"ProcessorArchitecture", "TotalThreads"},
	"Drive":         {"MediaType", "Protocol", "Status/Health", "Status/State"},
	"Storage":       {"Drives[]/@odata.id", "Controllers", "Volumes"},
	"Volume":        {"CapacityBytes", "Name"},
	"SimpleStorage": {"Devices[]/Status/Health", "Devices[]/Status/State"},
	"Bios":          {"Attributes"},
	"Chassis":       {"UUID"},
	"Manager":       {"FirmwareVersion"},
}

// ocp is the same for the OCP baseline 1.0.1 and server profile 0.2.4.
var ocp = []requirement{
	{kind: "Manager", property: "Actions/#Manager.Reset", parameter: "ResetType", values: []string{"ForceRestart"}},
	{kind: "ManagerNetworkProtocol", property: "HTTP/Port", nullable: true},
	{kind: "EthernetInterface", uriPart: systemURI, property: "MACAddress"},
	{kind: "EthernetInterface", property: "SpeedMbps", unsupported: "virtual links have none"},
	{kind: "EthernetInterface", uriPart: "/Managers/", property: "MACAddress", unsupported: "the service does not know its own MAC address"},
	{kind: "ComputerSystem", property: "AssetTag", writable: true, nullable: true},
	{kind: "ComputerSystem", property: "ProcessorSummary/Model", nullable: true},
	{kind: "ComputerSystem", property: "SKU", nullable: true},
	{kind: "ComputerSystem", property: "Actions/#ComputerSystem.Reset", parameter: "ResetType", values: []string{"On", "ForceOff", "ForceRestart"}},
	{kind: "EthernetInterface", property: "HostName", nullable: true},
	{kind: "EthernetInterface", uriPart: "/Managers/", property: "FQDN", nullable: true},
	{kind: "EthernetInterface", uriPart: systemURI, property: "FQDN", unsupported: "guest agents do not report it"},
	{kind: "EthernetInterface", property: "NameServers[]", unsupported: "guest agents do not report them"},
	{kind: "Manager", property: "SerialConsole", unsupported: "deprecated"},
}

var ocpProperties = map[string][]string{
	"ServiceRoot":            {"AccountService", "UUID", "RedfishVersion", "Chassis", "Managers", "SessionService"},
	"Chassis":                {"ChassisType", "Manufacturer", "Model", "SerialNumber", "PowerState", "Status/State", "Links/ManagedBy[]/@odata.id"},
	"Manager":                {"ManagerType", "UUID", "Status/State", "FirmwareVersion", "NetworkProtocol", "EthernetInterfaces", "LogServices"},
	"LogEntry":               {"Created", "EntryType", "Message", "Severity"},
	"ManagerNetworkProtocol": {"HostName", "FQDN", "HTTP/ProtocolEnabled", "HTTPS/ProtocolEnabled", "HTTPS/Port"},
	"EthernetInterface":      {"InterfaceEnabled", "LinkStatus", "Status/State", "IPv4Addresses"},
	"ComputerSystem":         {"SystemType", "SerialNumber", "Manufacturer", "Model", "BiosVersion", "UUID", "ProcessorSummary/Count"},
}

func requirements(required map[string][]string, rows []requirement) []requirement {
	all := slices.Clone(rows)
	for kind, properties := range required {
		for _, property := range properties {
			all = append(all, requirement{kind: kind, property: property})
		}
	}
	return all
}

func TestProfiles(t *testing.T) {
	s := newTestEnv(t)
	s.WaitPower(t, "admin", "cp1.node-0", "On")
	s.Reset(t, e2e.Admin, "cp1.node-0", "On") // leaves an entry in the log of the manager
	for profile, rows := range map[string][]requirement{"Ironic 1.2.0": requirements(ironicProperties, ironic), "OCP 1.0.1 and 0.2.4": requirements(ocpProperties, ocp)} {
		for _, row := range rows {
			t.Run(profile+" "+row.String(), func(t *testing.T) { row.check(t, s) })
		}
	}
}

// resources returns the resources that the requirement applies to.
func (r requirement) resources(t *testing.T, s *testEnv) map[string]map[string]any {
	t.Helper()
	found := map[string]map[string]any{}
	for uri, resp := range s.allResources(t) {
		kind, _ := resp.Body["@odata.type"].(string)
		kind, _, _ = strings.Cut(strings.TrimPrefix(kind, "#"), ".")
		inScope := !strings.Contains(uri, "/Systems/") && !strings.Contains(uri, "/Chassis/") && !strings.Contains(uri, "/Managers/") || strings.Contains(uri+"/", "/cp1.node-0/")
		if kind == r.kind && inScope && strings.Contains(uri+"$", cmp.Or(r.uriPart, "/")) {
			found[uri] = resp.Body
		}
	}
	return found
}

func (r requirement) check(t *testing.T, s *testEnv) {
	t.Helper()
	resources := r.resources(t, s)
	require.NotEmpty(t, resources, "no %s", r.kind)
	for uri, body := range resources {
		problem := r.unmet(t, s, uri, body)
		if r.unsupported != "" {
			require.NotEmpty(t, problem, "%s meets a requirement marked as unsupported", uri)
			t.Log("not met: " + r.unsupported)
			continue
		}
		require.Empty(t, problem, uri)
	}
}

// unmet returns why the resource fails the requirement, or "".
func (r requirement) unmet(t *testing.T, s *testEnv, uri string, body map[string]any) string {
	t.Helper()
	holder, values := r.find(body)
	names, _ := holder["@Redfish.WriteableProperties"].([]any)
	patchable := strings.Contains(s.get(t, uri).Header.Get("Allow"), "PATCH")
	switch {
	case len(values) == 0:
		return "missing"
	case !r.nullable && (slices.Contains(values, nil) || slices.Contains(values, any(""))):
		return "empty"
	case !r.hasAllowableValues(t, s, holder):
		return "not allowable"
	case r.writable && !(patchable && slices.Contains(names, any(r.name()))):
		return "not writable"
	default:
		return ""
	}
}

func (r requirement) name() string { return r.property[strings.LastIndexByte(r.property, '/')+1:] }

// find follows the path: it returns the values at its end, and the object that holds the last one.
func (r requirement) find(body map[string]any) (holder map[string]any, values []any) {
	values = []any{body}
	for step := range strings.SplitSeq(r.property, "/") {
		var next []any
		name, each := strings.CutSuffix(step, "[]")
		for _, value := range values {
			object, _ := value.(map[string]any)
			child, present := object[name]
			holder = object
			array, _ := child.([]any)
			switch {
			case each && len(array) > 0:
				next = append(next, array...)
			case present && (!each || r.nullable):
				next = append(next, child)
			}
		}
		values = next
	}
	return holder, values
}

// hasAllowableValues checks the annotation. An action must also have a readable ActionInfo.
func (r requirement) hasAllowableValues(t *testing.T, s *testEnv, holder map[string]any) bool {
	t.Helper()
	advertised := holder[r.name()+"@Redfish.AllowableValues"]
	if r.parameter != "" {
		action, _ := holder[r.name()].(map[string]any)
		advertised = action[r.parameter+"@Redfish.AllowableValues"]
		info, _ := action["@Redfish.ActionInfo"].(string)
		require.Equal(t, 200, s.get(t, info).Status)
	}
	listed, _ := advertised.([]any)
	for _, value := range r.values {
		if !slices.Contains(listed, any(value)) {
			return false
		}
	}
	return true
}
