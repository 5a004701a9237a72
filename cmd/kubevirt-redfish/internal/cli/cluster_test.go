package cli

import (
	"context"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
)

// connectTo returns a Connect function whose context "prod" has the namespace cp1.
func connectTo(c client.WithWatch) func(context.Context, kubeconfig.Flags) (*Connection, error) {
	return func(context.Context, kubeconfig.Flags) (*Connection, error) {
		cluster := kubeconfig.Cluster{Config: &rest.Config{Host: "https://api.example.test"}, Context: "prod", Namespace: "cp1"}
		return &Connection{Cluster: cluster, Client: c}, nil
	}
}
