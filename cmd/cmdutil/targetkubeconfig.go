package cmdutil

import (
	"errors"
	"fmt"
	"net/url"
	"strings"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

const maxKubeconfigBytes = 4 << 20

// LoadTargetKubeconfig reads the current context of the file that --target-kubeconfig names. Its errors never quote credentials.
func LoadTargetKubeconfig(path string) (*rest.Config, error) {
	config, err := loadKubeconfig(path)
	if err != nil {
		return nil, err
	}
	if !IsServerURL(config.Host) {
		return nil, errors.New("its server must be an https URL without credentials or a query")
	}
	if len(config.CAData) == 0 && config.CAFile != "" {
		if config.CAData, err = inputfile.ReadPEM(config.CAFile); err != nil {
			return nil, err
		}
	}
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	return config, nil
}

func loadKubeconfig(path string) (*rest.Config, error) {
	content, err := inputfile.ReadFile(path, maxKubeconfigBytes)
	if err != nil {
		return nil, err
	}
	file, err := clientcmd.Load(content)
	switch {
	case err != nil: // its text can quote credentials
		return nil, fmt.Errorf("%s is not a valid kubeconfig; `kubectl config view --kubeconfig FILE` shows why", path)
	case file.CurrentContext == "":
		return nil, fmt.Errorf("%s has no current context", path)
	case file.Contexts[file.CurrentContext] == nil:
		return nil, fmt.Errorf("%s does not define its current context %q", path, file.CurrentContext)
	case file.Clusters[file.Contexts[file.CurrentContext].Cluster] == nil:
		return nil, fmt.Errorf("%s does not define the cluster of its current context", path)
	}
	for _, cluster := range file.Clusters {
		cluster.LocationOfOrigin = path
	}
	for _, user := range file.AuthInfos {
		user.LocationOfOrigin = path
	}
	if err := clientcmd.ResolveLocalPaths(file); err != nil {
		return nil, err
	}
	config, err := clientcmd.NewNonInteractiveClientConfig(*file, "", &clientcmd.ConfigOverrides{}, nil).ClientConfig()
	if err != nil && strings.Contains(err.Error(), "proxy-url") { // client-go quotes it, with its password
		return nil, errors.New("its proxy-url is invalid")
	}
	return config, err
}

// IsServerURL reports whether the controller accepts text as the address of an API server.
func IsServerURL(text string) bool {
	u, err := url.Parse(text)
	return err == nil && strings.HasPrefix(text, "https://") && u.Hostname() != "" && u.User == nil && !strings.ContainsAny(text, "?#")
}
