package connect

import (
	"cmp"
	"net/url"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// LoadAdmin reads the current context of a kubeconfig file.
func LoadAdmin(path string) (*Admin, error) {
	config, err := cmdutil.LoadTargetKubeconfig(path)
	if err != nil {
		return nil, err
	}
	return &Admin{config}, nil
}

// encodeKubeconfig returns the reader's kubeconfig for the controller. At another address, the API server must still
// present the certificate that was verified here.
func encodeKubeconfig(reader *rest.Config, server string) ([]byte, error) {
	cluster := &clientcmdapi.Cluster{Server: cmp.Or(server, reader.Host), CertificateAuthorityData: reader.CAData, TLSServerName: reader.ServerName}
	if verified, err := url.Parse(reader.Host); err == nil && cluster.Server != reader.Host {
		cluster.TLSServerName = cmp.Or(reader.ServerName, verified.Hostname())
	}
	const name = "target"
	return clientcmd.Write(clientcmdapi.Config{
		CurrentContext: name,
		Contexts:       map[string]*clientcmdapi.Context{name: {Cluster: name, AuthInfo: name}},
		Clusters:       map[string]*clientcmdapi.Cluster{name: cluster},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{name: {Token: reader.BearerToken}},
	})
}
