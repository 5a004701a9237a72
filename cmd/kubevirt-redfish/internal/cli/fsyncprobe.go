package cli

import (
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/probe"
)

func newFsyncProbe() *cobra.Command {
	var o probe.FsyncOptions
	var resultFile string
	size := resource.QuantityValue{Quantity: resource.MustParse("22Mi")}
	cmd := &cobra.Command{
		Use: "fsync-probe", Short: "Measure whether the storage of a directory is fast enough for etcd", Args: noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.Size = size.Value(); o.BlockSize < 1 || o.BlockSize > min(o.Size, 1<<20) || o.Duration <= 0 {
				return usageError{errors.New("--block-size is from 1 byte to 1 MiB and within --size, and --duration is positive")}
			}
			latency, err := probe.Fsync(cmd.Context(), o, time.Now)
			if err != nil {
				return err
			}
			cmd.Println(latency)
			if resultFile != "" {
				text, _ := json.Marshal(latency) // finite numbers
				err = os.WriteFile(resultFile, text, 0o600)
			}
			if err == nil && !latency.Fast() {
				return Findings(1)
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Dir, "dir", ".", "`DIRECTORY` in which a file is written and removed")
	flags.Int64Var(&o.BlockSize, "block-size", 2300, "`BYTES` of each write")
	flags.Var(&size, "size", "`SIZE` after which it ends")
	flags.DurationVar(&o.Duration, "duration", time.Minute, "`TIME` after which it ends")
	flags.StringVar(&resultFile, "result-file", "", "`FILE` that gets the figures as JSON")
	return cmd
}
