package cli

import "github.com/spf13/pflag"

func addKubeconfigFlag(flags *pflag.FlagSet, path *string) {
	flags.StringVar(path, "kubeconfig", "", "kubeconfig `FILE` (default: in-cluster, else $KUBECONFIG, ~/.kube/config)")
}
