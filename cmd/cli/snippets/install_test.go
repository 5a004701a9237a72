package snippets

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// production returns the fixture for the shipped example.
func production(t *testing.T) *fixture {
	t.Helper()
	text, err := os.ReadFile("../../../manifests/examples/production.yaml")
	require.NoError(t, err)
	return newFixture(t, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Spec.Cluster = v1alpha1.Cluster{}
		require.NoError(t, yaml.UnmarshalStrict(text, plane))
	})
}

// field returns the value at a dotted path in the first document that has it, as YAML.
func field(t *testing.T, documents, path string) string {
	t.Helper()
	for document := range strings.SplitSeq(documents, "\n---\n") {
		var value any
		require.NoError(t, yaml.Unmarshal([]byte(document), &value))
		for key := range strings.SplitSeq(path, ".") {
			parent, _ := value.(map[string]any)
			value = parent[key]
		}
		if value != nil {
			text, err := yaml.Marshal(value)
			require.NoError(t, err)
			return strings.TrimSpace(string(text))
		}
	}
	return ""
}

func TestProductionExampleHasBothVIPsInItsMachineNetwork(t *testing.T) {
	out := production(t).snippet(t, Options{Kind: "abi", PullSecret: pullSecret, SSHKey: publicKey})
	require.Equal(t, "- cidr: 192.0.2.0/24", field(t, out, "networking.machineNetwork"))
	require.Equal(t, "- 192.0.2.10", field(t, out, "platform.baremetal.apiVIPs"))
	require.Equal(t, "- 192.0.2.11", field(t, out, "platform.baremetal.ingressVIPs"))
	require.Equal(t, "192.0.2.20", field(t, out, "rendezvousIP"))
	require.NotContains(t, out, "# Add")
}

func TestUserManagedLoadBalancerListsEverySubnet(t *testing.T) {
	d := newFixture(t)
	d.Plane.Spec.Cluster = v1alpha1.Cluster{
		LoadBalancer: v1alpha1.UserManaged, APIVIPs: []v1alpha1.IP{"192.0.2.5"}, IngressVIPs: []v1alpha1.IP{"198.51.100.5"},
		MachineNetworks: []v1alpha1.CIDR{"192.0.2.1/24"}, WorkerNetworks: []v1alpha1.CIDR{"198.51.100.0/24", "192.0.2.0/24"},
	}
	const both = "- cidr: 192.0.2.0/24\n- cidr: 198.51.100.0/24"
	for _, kind := range []Kind{"abi", "ipi"} {
		out := d.snippet(t, Options{Kind: kind})
		require.Equal(t, "UserManaged", field(t, out, "platform.baremetal.loadBalancer.type"))
		require.Equal(t, both, field(t, out, "networking.machineNetwork"))
	}
	require.Equal(t, both, field(t, d.snippet(t, Options{Kind: "ztp"}), "spec.machineNetwork"))
}

// kubeadmControlPlane returns the commented YAML at the top of a capm3 snippet.
func kubeadmControlPlane(snippet string) string {
	var lines []string
	for _, match := range regexp.MustCompile(`(?m)^#   (.*)$`).FindAllStringSubmatch(snippet, -1) {
		lines = append(lines, match[1])
	}
	return strings.Join(lines, "\n")
}

func TestEtcdDiskIsMountedAtEtcdsDirectory(t *testing.T) {
	d := production(t)
	for kind, path := range map[Kind]string{"abi": "spec.config", "ipi": "spec.config", "ztp": "data"} {
		config := field(t, d.snippet(t, Options{Kind: kind}), path)
		require.Contains(t, config, "/dev/disk/by-id/virtio-etcd", kind)
		require.Contains(t, config, "Where=/var/lib/etcd", kind)
		require.NotContains(t, newFixture(t).snippet(t, Options{Kind: kind}), "etcd")
	}
	kubeadm := kubeadmControlPlane(d.snippet(t, Options{Kind: "capm3"}))
	require.Contains(t, field(t, kubeadm, "kubeadmConfigSpec.diskSetup.filesystems"), "device: /dev/disk/by-id/virtio-etcd")
	require.Equal(t, "- - LABEL=etcd\n  - /var/lib/etcd", field(t, kubeadm, "kubeadmConfigSpec.mounts"))
}

func TestClusterAPIRollsOutWithoutASpareHost(t *testing.T) {
	d := newFixture(t)
	require.Equal(t, "0", field(t, kubeadmControlPlane(d.snippet(t, Options{Kind: "capm3"})), "rollout.strategy.rollingUpdate.maxSurge"))
	d.Plane.Spec.Replicas = 1 // Cluster API rejects maxSurge 0 below three replicas
	require.NotContains(t, d.snippet(t, Options{Kind: "capm3"}), "maxSurge")
}

func TestSomeMembersAreNeverPrintedAsANewCluster(t *testing.T) {
	d := newFixture(t)
	d.Members = []string{"prod-1"}
	for _, kind := range []Kind{"abi", "ipi"} {
		require.ErrorContains(t, d.refusal(t, Options{Kind: kind}), "needs all 3 members")
	}
	out := d.snippet(t, Options{Kind: "ztp"})
	require.NotContains(t, out, "kind: ClusterInstance")
	require.Contains(t, field(t, out, "nodes"), "hostName: prod-1")
}

func TestMetal3CannotEraseAMemberThatMayHoldACluster(t *testing.T) {
	for name, change := range map[string]func(*fixture){
		"retained": func(d *fixture) { d.AddRootClaim(1, `{"v":1,"state":"Used"}`) },
		"first installation": func(d *fixture) {
			d.VMs[1].UID, d.Plane.Spec.Health.InstallTimeout = "vm", "1h"
			d.AddRootClaim(1, `{"v":1,"state":"Installing","for":"vm","since":"`+time.Now().Format(time.RFC3339)+`"}`)
		},
		"installed":         func(d *fixture) { d.Plane.Status.Members[1].Installed = true },
		"powered off again": func(d *fixture) { d.VMs[1].Status.ObservedGeneration = 2 },
		"outdated status":   func(d *fixture) { d.VMs[1].Status.Created = true },
	} {
		t.Run(name, func(t *testing.T) {
			d := newFixture(t)
			change(d)
			for _, kind := range []Kind{"ipi", "ztp"} {
				require.Regexp(t, `may contain data: prod-1 \((the VM has been started|the controller has no record)`, d.refusal(t, Options{Kind: kind}).Error())
			}
			for _, kind := range []Kind{"capm3", "hosted"} {
				out := d.snippet(t, Options{Kind: kind})
				require.Contains(t, out, "prod-0")
				require.NotContains(t, out, "prod-1")
			}
			d.Members = []string{"prod-1"}
			out := d.snippet(t, Options{Kind: "baremetalhost"})
			require.Equal(t, "true", field(t, out, "spec.externallyProvisioned"))
			require.Equal(t, "disabled", field(t, out, "spec.automatedCleaningMode"))
			d.Members = []string{"prod-0"}
			require.Empty(t, field(t, d.snippet(t, Options{Kind: "baremetalhost"}), "spec.externallyProvisioned"))
		})
	}
}

func TestMembersWithTheirOwnNamesAreFound(t *testing.T) {
	d := newFixture(t, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Spec.Members = []v1alpha1.Member{{Name: "master-a"}, {Name: "master-b"}}
	})
	require.Regexp(t, `(?s)name: master-a.*name: master-b.*name: prod-2`, field(t, d.snippet(t, Options{Kind: "ipi"}), "platform.baremetal.hosts"))
}

// refusal returns the error that precedes any output.
func (d *fixture) refusal(t *testing.T, o Options) error {
	t.Helper()
	p, err := d.read(t)
	if err != nil {
		return err
	}
	_, err = p.newSnippet(o)
	return err
}
