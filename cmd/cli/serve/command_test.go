package serve

import (
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
)

func TestFlagsReachTheCommands(t *testing.T) {
	tests := map[string]struct {
		args     []string
		serve    *serveOptions
		simulate *simulateOptions
	}{
		"serve":      {[]string{"serve"}, &serveOptions{}, nil},
		"some flags": {[]string{"serve", "--kubeconfig=k", "--config", "a", "--listen=:1"}, &serveOptions{Config: "a", Listen: ":1", Cluster: kubeconfig.Flags{Path: "k"}}, nil},
		"all serve flags": {
			[]string{"serve", "--config=a", "--listen=:1", "--metrics-listen=:2", "--simulate=f.yaml", "--admin-password-file=p", "--kubeconfig-out=k"},
			&serveOptions{Config: "a", Listen: ":1", MetricsListen: ":2", Simulate: true, Fleet: "f.yaml", AdminPasswordFile: "p",
				simulatorOptions: simulatorOptions{KubeconfigOut: "k"}}, nil,
		},
		"simulate the sample": {[]string{"serve", "--simulate"}, &serveOptions{Simulate: true}, nil},
		"simulate a fleet":    {[]string{"serve", "--simulate=f.yaml"}, &serveOptions{Simulate: true, Fleet: "f.yaml"}, nil},
		"simulator alone":     {[]string{"simulate"}, nil, &simulateOptions{Listen: "127.0.0.1:6443"}},
		"all simulate flags": {
			[]string{"simulate", "--listen=:1", "--kubeconfig-out=k", "--vms=5"},
			nil, &simulateOptions{Listen: ":1", VMs: 5, simulatorOptions: simulatorOptions{KubeconfigOut: "k"}},
		},
		"simulator with fixed credentials": {
			[]string{"simulate", "--tls-cert=c", "--tls-key=k", "--tls-ca=a", "--token-file=t"},
			nil, &simulateOptions{Listen: "127.0.0.1:6443", TLSCert: "c", TLSKey: "k", TLSCA: "a", TokenFile: "t"},
		},
		"older cluster with faults": {
			[]string{"simulate", "--kubevirt=1.8", "--cdi=1.65", "--gates=A=true,B=false", "--fault=drop times=1", "--fault", "verb=get hang"},
			nil, &simulateOptions{Listen: "127.0.0.1:6443", simulatorOptions: simulatorOptions{KubeVirt: "1.8", CDI: "1.65",
				Gates: map[string]bool{"A": true, "B": false}, Faults: []string{"drop times=1", "verb=get hang"}}},
		},
		"serving an older cluster": {[]string{"serve", "--simulate", "--kubevirt=1.7"}, &serveOptions{Simulate: true, simulatorOptions: simulatorOptions{KubeVirt: "1.7"}}, nil},
		"simulator with a fleet":   {[]string{"simulate", "--fleet=f"}, nil, &simulateOptions{Listen: "127.0.0.1:6443", Fleet: "f"}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var served *serveOptions
			var simulated *simulateOptions
			var root cobra.Command
			root.AddCommand(
				newServeCommand(func(_ *cobra.Command, o serveOptions) error { served = &o; return nil }),
				newSimulateCommand(func(_ *cobra.Command, o simulateOptions) error { simulated = &o; return nil }),
			)
			root.SetArgs(test.args)
			require.NoError(t, root.Execute())
			require.Equal(t, test.serve, served)
			require.Equal(t, test.simulate, simulated)
		})
	}
}
