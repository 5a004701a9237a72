package cli

import "github.com/spf13/pflag"

// kubeconfigFlag is the flag of all commands that talk to a cluster.
func kubeconfigFlag(flags *pflag.FlagSet, path *string) {
	flags.StringVar(path, "kubeconfig", "", "kubeconfig `FILE` (default: the service account of the pod, else $KUBECONFIG, ~/.kube/config)")
}
