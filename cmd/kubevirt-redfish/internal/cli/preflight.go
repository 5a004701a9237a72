package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/probe"
)

// PreflightOptions are the flags of preflight, with its files read.
type PreflightOptions struct {
	probe.Options
	Kubeconfig string
	// Manifest is the control plane; without a namespace it is in that of the kubeconfig.
	Manifest *unstructured.Unstructured
	// JSON asks for the report as JSON; Strict makes a finding of all that has not passed.
	JSON, Strict bool
}

func newPreflight(run func(context.Context, PreflightOptions) error) *cobra.Command {
	var o PreflightOptions
	var file, namespace, roots, output string
	largest := resource.QuantityValue{Quantity: resource.MustParse("100Gi")}
	cmd := &cobra.Command{
		Use: "preflight -f FILE", Short: "Check that the hosting cluster has what a virtualized control plane needs", Args: noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := oneOf("output", []string{"text", "json"}, output)
			if o.Latency.Parallel < 0 || o.Latency.Timeout <= 0 {
				err = errors.New("--latency-parallel and --latency-timeout have to be positive")
			}
			if err == nil && roots != "" {
				o.Roots, err = os.ReadFile(filepath.Clean(roots))
			}
			if err == nil {
				o.Manifest, err = readManifest(file, cmd.InOrStdin(), namespace)
			}
			if err != nil {
				return usageError{err}
			}
			o.JSON, o.ISOMaxSize = output == "json", largest.Value()
			return run(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&file, "filename", "f", "", "`FILE` with one VirtualizedControlPlane; - is standard input")
	flags.StringVarP(&namespace, "namespace", "n", "", "`NAMESPACE` to check it in (default: the file's, else the kubeconfig's)")
	kubeconfigFlag(flags, &o.Kubeconfig)
	flags.StringVarP(&output, "output", "o", "text", "`FORMAT` of the report: text or json")
	flags.BoolVar(&o.Strict, "strict", false, "exit with 3 for warnings and for what was not checked, as for failures")
	flags.StringVar(&roots, "ca-file", "", "`FILE` of certificates that are trusted for BMC and image, beside the system's")
	flags.StringVar(&o.ISO, "iso", "", "`URL` of the installer's image")
	flags.Var(&largest, "iso-max-size", "`SIZE` that the BMC server has as datavolume.max_size")
	flags.StringVar(&o.Latency.Image, "latency-image", "", "measure storage on each candidate host, by Jobs with this `IMAGE` of "+program)
	flags.IntVar(&o.Latency.Parallel, "latency-parallel", 0, "`NUMBER` of Jobs at once (default: spec.replicas)")
	flags.DurationVar(&o.Latency.Timeout, "latency-timeout", 5*time.Minute, "`TIME` that each Job may take")
	return cmd
}

func readManifest(file string, in io.Reader, namespace string) (manifest *unstructured.Unstructured, err error) {
	var text []byte
	switch file {
	case "":
		err = errors.New("is required")
	case "-":
		text, err = io.ReadAll(in)
	default:
		text, err = os.ReadFile(filepath.Clean(file))
	}
	if err == nil {
		manifest, err = probe.Parse(text)
	}
	if err != nil {
		return nil, fmt.Errorf("--filename: %w", err)
	}
	manifest.SetNamespace(cmp.Or(namespace, manifest.GetNamespace()))
	return manifest, nil
}
