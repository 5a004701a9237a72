package preflight

import (
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// NewFsyncProbeCommand returns the command fsync-probe.
func NewFsyncProbeCommand() *cobra.Command {
	var o FsyncOptions
	var resultFile string
	size := resource.QuantityValue{Quantity: resource.MustParse("22Mi")}
	cmd := &cobra.Command{
		Use: "fsync-probe", Short: "Measure whether the storage of a directory is fast enough for etcd", Args: cmdutil.NoArguments,
		Example: cmdutil.Example("fsync-probe --dir /var/lib/etcd"),
		PreRunE: func(*cobra.Command, []string) error {
			if o.Size = size.Value(); o.BlockSize < 1 || o.BlockSize > min(o.Size, 1<<20) || o.Duration <= 0 {
				return cmdutil.UsageError(errors.New("--block-size must be 1 byte to 1 MiB and at most --size; --duration must be positive"))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			latency, err := Fsync(cmd.Context(), o, time.Now)
			if err != nil {
				return err
			}
			cmd.Println(latency)
			if resultFile != "" {
				text, _ := json.Marshal(latency) // cannot fail: the numbers are finite
				err = os.WriteFile(resultFile, text, 0o600)
			}
			if err == nil && !latency.IsFast() {
				return cmdutil.Findings(1)
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Dir, "dir", ".", "`DIRECTORY` for the temporary file")
	flags.Int64Var(&o.BlockSize, "block-size", 2300, "`BYTES` per write")
	flags.Var(&size, "size", "stop after writing this `SIZE`")
	flags.DurationVar(&o.Duration, "duration", time.Minute, "stop after this `TIME`")
	flags.BoolVar(&o.Repeat, "repeat", false, "after --size, start again until --duration has passed, and report the slowest round")
	flags.StringVar(&resultFile, "result-file", "", "write the result to `FILE` as JSON")
	return cmd
}
