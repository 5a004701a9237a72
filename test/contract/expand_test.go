package contract

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/powercontract"
)

var (
	instancetypes = kind{"instancetype.kubevirt.io", "v1beta1", "virtualmachineinstancetypes"}
	preferences   = kind{"instancetype.kubevirt.io", "v1beta1", "virtualmachinepreferences"}
)

func TestExpandSpec(t *testing.T) {
	s := gatesOn(t)
	s.create(s.path(instancetypes, ""), object{"apiVersion": "instancetype.kubevirt.io/v1beta1", "kind": "VirtualMachineInstancetype",
		"metadata": object{"name": "two"}, "spec": object{"cpu": object{"guest": 2}, "memory": object{"guest": "128Mi"}}})
	s.create(s.path(preferences, ""), object{"apiVersion": "instancetype.kubevirt.io/v1beta1", "kind": "VirtualMachinePreference",
		"metadata": object{"name": "tidy"}, "spec": object{"cpu": object{"preferredCPUTopology": "cores"}, "devices": object{"preferredDiskBus": "scsi"}}})
	typed := func(instancetype, preference string) vmSpec {
		return vmSpec{strategy: "Halted", edit: func(spec object) {
			if instancetype != "" {
				spec["instancetype"] = object{"kind": "VirtualMachineInstancetype", "name": instancetype}
				delete(spec.at("template", "spec", "domain").(map[string]any), "memory")
			}
			if preference != "" {
				spec["preference"] = object{"kind": "VirtualMachinePreference", "name": preference}
			}
		}}
	}
	for name, row := range map[string]struct {
		vm            vmSpec
		want          string
		wantResources string // CPU and memory
	}{
		"neither leaves the VM unchanged":  {vmSpec{strategy: "Halted"}, "200", ` {"guest":"64Mi"}`},
		"an instancetype":                  {typed("two", ""), "200", `{"cores":1,"sockets":2,"threads":1} {"guest":"128Mi"}`},
		"an instancetype and a preference": {typed("two", "tidy"), "200", `{"cores":2,"sockets":1,"threads":1} {"guest":"128Mi"}`},
		"a preference alone":               {typed("", "tidy"), "200", `{"cores":1,"sockets":1,"threads":1} {"guest":"64Mi"}`},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, row.vm)
			resp := s.request(http.MethodGet, s.subresourcePath(vms, vm, "expand-spec"), nil)
			require.Equal(s, row.want, s.normalize(resp, vm))
			domain := object(resp.body.at("spec", "template", "spec", "domain").(map[string]any))
			require.Equal(s, row.wantResources, domain.text("cpu")+" "+domain.text("memory"))
			require.Empty(s, resp.body.text("spec", "instancetype")+resp.body.text("spec", "preference"))
		})
	}
	s.row("an instancetype is applied to the VMI", func(s *testNS) {
		s.createVM("typed", typed("two", "tidy"))
		require.Equal(s, "202", s.callVerb("typed", "start"))
		vmi := s.waitRunning("typed")
		require.Equal(s, "2 128Mi", vmi.text("spec", "domain", "cpu", "cores")+" "+vmi.text("spec", "domain", "memory", "guest"))
		require.NotEmpty(s, s.get(vms, "typed").text("status", "instancetypeRef", "controllerRevisionRef", "name"))
	})
	s.row("a VM with a missing instancetype is admitted", func(s *testNS) {
		s.createVM("waiting", typed("none", ""))
		s.eventually("Failure condition", "True FailedFindInstancetype", func() string {
			c := s.vm("waiting").find("type", "Failure", "status", "conditions")
			return c.text("status") + " " + c.text("reason")
		})
		resp := s.request(http.MethodGet, s.subresourcePath(vms, "waiting", "expand-spec"), nil)
		require.Equal(s, `500 InternalError: Internal error occurred: virtualmachineinstancetypes.instancetype.kubevirt.io "none" not found`, s.normalize(resp, "waiting"))
	})
	s.row("a deleted instancetype is read from its ControllerRevision", func(s *testNS) {
		s.create(s.path(instancetypes, ""), object{"apiVersion": "instancetype.kubevirt.io/v1beta1", "kind": "VirtualMachineInstancetype",
			"metadata": object{"name": "going"}, "spec": object{"cpu": object{"guest": 2}, "memory": object{"guest": "128Mi"}}})
		s.createVM("orphan", typed("going", ""))
		s.eventually("revision", "true", func() string {
			return fmt.Sprint(s.vm("orphan").text("status", "instancetypeRef", "controllerRevisionRef", "name") != "")
		})
		require.Equal(s, 200, s.remove(instancetypes, "going", nil).code)
		resp := s.request(http.MethodGet, s.subresourcePath(vms, "orphan", "expand-spec"), nil)
		require.Equal(s, "200", s.normalize(resp, "orphan"))
		require.Equal(s, "128Mi", resp.body.text("spec", "template", "spec", "domain", "memory", "guest"))
	})
	s.row("missing VM", func(s *testNS) {
		resp := s.request(http.MethodGet, s.subresourcePath(vms, "none", "expand-spec"), nil)
		require.Equal(s, powercontract.VMNotFound, s.normalize(resp, "none"))
	})
}

func TestInformation(t *testing.T) {
	s := gatesOn(t)
	version := `^v` + regexp.QuoteMeta(harness.KubeVirtRelease()) + `\.\d+`
	s.row("version of KubeVirt", func(s *testNS) {
		resp := s.request(http.MethodGet, subresources.root()+"/version", nil)
		require.Equal(s, 200, resp.code, resp)
		require.Regexp(s, version+"$", resp.body.text("gitVersion"))
	})
	s.row("version of Kubernetes", func(s *testNS) {
		resp := s.request(http.MethodGet, "/version", nil)
		require.Equal(s, "1", resp.body.text("major"))
		require.Regexp(s, `^v1\.\d+\.\d+`, resp.body.text("gitVersion"))
	})
	s.row("the KubeVirt object reports its version", func(s *testNS) {
		resp := s.request(http.MethodGet, kind{"kubevirt.io", "v1", "kubevirts"}.root()+"/kubevirts", nil)
		require.Equal(s, 200, resp.code, resp)
		require.Len(s, resp.body.list("items"), 1)
		require.Regexp(s, version+" Deployed$", resp.body.list("items")[0].text("status", "observedKubeVirtVersion")+" "+resp.body.list("items")[0].phase())
	})
	s.row("guestosinfo", func(s *testNS) {
		s.createVM("informed", vmSpec{})
		s.waitRunning("informed")
		s.eventually("agent", "True", func() string { return s.vmi("informed").condition("AgentConnected") })
		resp := s.request(http.MethodGet, s.subresourcePath(vmis, "informed", "guestosinfo"), nil)
		require.Equal(s, "200", s.normalize(resp, "informed"))
		require.Equal(s, "informed", resp.body.text("hostname"))
		require.NotEmpty(s, resp.body.text("os", "name"))
		s.eventually("in the status too", resp.body.text("os", "name"), func() string { return s.vmi("informed").text("status", "guestOSInfo", "name") })
		require.NotEmpty(s, s.vmi("informed").text("status", "guestOSInfo", "prettyName"))
	})
	s.row("guestosinfo without an agent", func(s *testNS) {
		s.createVM("mute", vmSpec{behaviour: map[string]string{guest.KeyAgent: "false"}})
		s.waitRunning("mute")
		resp := s.request(http.MethodGet, s.subresourcePath(vmis, "mute", "guestosinfo"), nil)
		require.Equal(s, "500 virtualmachineinstance.kubevirt.io: VMI does not have guest agent connected", s.normalize(resp, "mute"))
	})
	s.row("guestosinfo without a VMI", func(s *testNS) {
		resp := s.request(http.MethodGet, s.subresourcePath(vmis, "none", "guestosinfo"), nil)
		require.Equal(s, `500 virtualmachineinstance.kubevirt.io "NAME" not found`, s.normalize(resp, "none"))
	})
	s.row("interfaces of a running VM", func(s *testNS) {
		s.createVM("wired", vmSpec{edit: setDeviceField("interfaces", 0, "macAddress", "02:00:00:00:00:01")})
		s.waitRunning("wired")
		s.eventually("interface", "02:00:00:00:00:01", func() string {
			return s.vmi("wired").find("name", "default", "status", "interfaces").text("mac")
		})
	})
	s.row("a MAC address that is not set changes with each start", func(s *testNS) {
		s.createVM("random", vmSpec{})
		var first, current object
		waitNewAddresses := func() {
			s.eventually("a new MAC address and an IP address", "true true", func() string {
				current = s.vmi("random").find("name", "default", "status", "interfaces")
				return fmt.Sprint(current.text("mac") != first.text("mac"), current.text("ipAddress") != "")
			})
		}
		waitNewAddresses()
		first = current
		require.Equal(s, "202", s.callVerb("random", "restart grace 0"))
		waitNewAddresses()
	})
	s.row("a partial CPU topology, the machine type and the disk target", func(s *testNS) {
		s.createVM("large", vmSpec{edit: func(spec object) {
			spec.at("template", "spec", "domain").(map[string]any)["cpu"] = object{"sockets": 2, "cores": 4}
		}})
		s.waitRunning("large")
		s.eventually("status", `{"cores":4,"sockets":2} vda`, func() string {
			vmi := s.vmi("large")
			return vmi.text("status", "currentCPUTopology") + " " + vmi.find("name", "root", "status", "volumeStatus").text("target")
		})
		require.NotEmpty(s, s.vmi("large").text("status", "machine", "type"))
	})
	s.row("CPU topology and memory of a running VM", func(s *testNS) {
		s.createVM("sized", vmSpec{})
		s.waitRunning("sized")
		s.eventually("status", "1 64Mi", func() string {
			return s.vmi("sized").text("status", "currentCPUTopology", "sockets") + " " + s.vmi("sized").text("status", "memory", "guestCurrent")
		})
	})
	s.row("volumes of a running VM", func(s *testNS) {
		s.createDV("data", dataVolume{})
		s.createVM("stored", vmSpec{disk: "data"})
		s.waitRunning("stored")
		s.eventually("status", "data", func() string {
			return s.vmi("stored").find("name", "root", "status", "volumeStatus").text("persistentVolumeClaimInfo", "claimName")
		})
		require.NotEmpty(s, s.vmi("stored").find("name", "root", "status", "volumeStatus").text("persistentVolumeClaimInfo", "capacity", "storage"))
	})
}
