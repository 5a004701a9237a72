package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/probe"
)

// PreflightOptions holds the preflight flags and the files they name.
type PreflightOptions struct {
	probe.Options
	// Manifest is the control plane. Its namespace defaults to the kubeconfig's.
	Manifest *unstructured.Unstructured
	Output   Format
	// Strict also counts warnings and skipped checks as findings.
	Strict bool
}

func newPreflight(c Commands) *cobra.Command {
	var o PreflightOptions
	var file, caFile string
	maxSize := resource.QuantityValue{Quantity: resource.MustParse("100Gi")}
	cmd := &cobra.Command{
		Use: "preflight -f FILE", Short: "Check the hosting cluster's prerequisites for a control plane", Args: noArguments,
		Example: example("preflight -f prod.yaml -n cp1", "preflight -f prod.yaml --iso http://images.example.com/agent.iso -o json"),
		PreRunE: func(cmd *cobra.Command, _ []string) (err error) {
			if o.Latency.Parallel < 0 || o.Latency.Timeout <= 0 {
				err = errors.New("--latency-parallel and --latency-timeout must be positive")
			}
			if o.Latency.Clusters < 1 || o.Latency.Clusters > probe.MaxClusters {
				err = fmt.Errorf("--latency-clusters must be 1 to %d", probe.MaxClusters)
			}
			if err == nil && caFile != "" {
				o.Roots, err = readCAFile(caFile)
			}
			if err == nil {
				o.Manifest, err = readManifest(file, cmd)
			}
			if err != nil {
				return usageError{err}
			}
			o.ISOMaxSize = maxSize.Value()
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&file, "filename", "f", "", "`FILE` with one VirtualizedControlPlane; - is standard input")
	addNamespaceFlag(cmd, "`NAMESPACE` to check it in (default: the file's, else the kubeconfig's)")
	addOutputFlag(cmd, &o.Output)
	flags.BoolVar(&o.Strict, "strict", false, "also exit with 3 for warnings and skipped checks")
	flags.StringVar(&caFile, "ca-file", "", "PEM `FILE` of additional CAs for the BMC and the image server")
	flags.StringVar(&o.ISO, "iso", "", "`URL` of the installer's image")
	flags.Var(&maxSize, "iso-max-size", "`SIZE` configured as datavolume.max_size in the BMC server")
	flags.StringVar(&o.Latency.Image, "latency-image", "", "measure storage latency on each candidate node with Jobs that run this `IMAGE` of "+program)
	flags.IntVar(&o.Latency.Parallel, "latency-parallel", 0, "`NUMBER` of nodes to measure at once (default: spec.replicas)")
	flags.IntVar(&o.Latency.Clusters, "latency-clusters", 1, "measure under the load of this `NUMBER` of clusters, with one writer and volume for each on every node")
	flags.DurationVar(&o.Latency.Timeout, "latency-timeout", 5*time.Minute, "`TIME` limit per Job")
	return c.withCluster(cmd, clusterCommand{
		changes: func() bool { return o.Latency.Image != "" },
		run: func(ctx context.Context, connection *Connection, _ []string) error {
			return c.Preflight(ctx, connection, o)
		},
	})
}

func readManifest(path string, cmd *cobra.Command) (*unstructured.Unstructured, error) {
	if path == "" {
		return nil, errors.New("--filename: is required")
	}
	in := cmd.InOrStdin()
	if path != "-" {
		file, err := os.Open(filepath.Clean(path))
		if err != nil {
			return nil, fmt.Errorf("--filename: %w", err)
		}
		defer func() { _ = file.Close() }()
		in = file
	}
	manifest, err := probe.Parse(in)
	if err != nil {
		return nil, fmt.Errorf("--filename: %w", err)
	}
	own, flag := manifest.GetNamespace(), cmd.Flag("namespace").Value.String()
	if own != "" && flag != "" && own != flag {
		warn(cmd, fmt.Sprintf("--namespace %s overrides the namespace %q in the file", flag, own))
	}
	manifest.SetNamespace(cmp.Or(flag, own))
	return manifest, nil
}
