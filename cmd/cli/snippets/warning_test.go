package snippets

import (
	"crypto/x509"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestWarningsNameWhatWouldNotInstall(t *testing.T) {
	type setup struct {
		*fixture
		*v1alpha1.Cluster
		Options
	}
	for name, c := range map[string]struct {
		kind   Kind
		change func(*setup)
		want   string
	}{
		"production example":  {"abi", func(*setup) {}, ""},
		"Service":             {"ipi", func(s *setup) { s.BMC = "https://bmc.bmc.svc:8443" }, "only inside the hosting cluster"},
		"no CA":               {"ipi", func(s *setup) { s.CAs = nil }, "use --ca-file, or --insecure"},
		"insecure":            {"ipi", func(s *setup) { s.CAs, s.Insecure = nil, true }, ""},
		"ZTP does not verify": {"ztp", func(s *setup) { s.CAs = nil }, ""},
		"expired CA":          {"ipi", func(s *setup) { s.CAs[0].NotAfter = time.Unix(1, 0) }, "has expired"},
		"other name":          {"ipi", func(s *setup) { s.CAs[0].DNSNames = []string{"localhost"} }, "not valid for bmc.example.com"},
		"same name":           {"ipi", func(s *setup) { s.CAs[0].DNSNames = []string{"*.example.com"} }, ""},
		"no field for the CA": {"capm3", func(*setup) {}, "give it to Ironic"},
		"running":             {"baremetalhost", func(s *setup) { s.CAs, s.Insecure, s.VMs[0].Status.Created = nil, true, true }, "prod-east-0 (the VM has been started before, or is a copy); use --reinstall"},
		"reinstall":           {"ipi", func(s *setup) { s.Reinstall, s.VMs[0].Status.Created = true, true }, ""},
		"etcd disks differ":   {"abi", func(s *setup) { s.VMs[2].Spec.Template.Spec.Domain.Devices.Disks[1].Serial = "" }, "etcd will use the root disk"},
		"VIP outside":         {"abi", func(s *setup) { s.IngressVIPs[0] = "198.51.100.10" }, "198.51.100.10 is in no subnet"},
		"two subnets":         {"abi", func(s *setup) { s.WorkerNetworks = []v1alpha1.CIDR{"198.51.100.0/24"} }, "unless spec.cluster.loadBalancer is UserManaged"},
		"pod network":         {"ipi", func(s *setup) { s.WorkerNetworks = []v1alpha1.CIDR{"10.129.0.0/24"} }, "overlaps"},
		"ZTP load balancer":   {"ztp", func(s *setup) { s.CAs, s.LoadBalancer = nil, v1alpha1.UserManaged }, "change the cluster template"},
		"dual-stack load balancer": {"abi", func(s *setup) {
			s.LoadBalancer, s.StaticAddresses, s.MachineNetworks = v1alpha1.UserManaged, nil, append(s.MachineNetworks, "2001:db8::/64")
		}, "dual-stack"},
	} {
		t.Run(name, func(t *testing.T) {
			var warnings []string
			d := production(t)
			s := &setup{d, &d.Plane.Spec.Cluster, Options{
				Kind: c.kind, CAs: []*x509.Certificate{{NotAfter: time.Now().Add(time.Hour)}}, Warn: func(text string) { warnings = append(warnings, text) },
			}}
			c.change(s)
			d.snippet(t, s.Options)
			if c.want == "" {
				require.Empty(t, warnings)
				return
			}
			require.Len(t, warnings, 1)
			require.Contains(t, warnings[0], c.want)
		})
	}
}
