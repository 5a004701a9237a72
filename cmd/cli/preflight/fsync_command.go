package preflight

import (
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const fsyncProbeHelp = `Measures whether the storage of a directory is fast enough for etcd. Because
etcd waits for each write to reach the disk, slow storage makes a cluster
unstable. The command writes small blocks to a temporary file in the same way,
and reports how long they took.

You rarely need to run it yourself: preflight --latency-image runs it in Jobs.`

// NewFsyncProbeCommand returns the command fsync-probe.
func NewFsyncProbeCommand() *cobra.Command {
	var o FsyncOptions
	var resultFile string
	size := resource.QuantityValue{Quantity: resource.MustParse("22Mi")}
	cmd := &cobra.Command{
		Use:     "fsync-probe",
		Short:   "Measure whether the storage of a directory is fast enough for etcd",
		Long:    fsyncProbeHelp,
		Args:    cmdutil.NoArguments,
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
	flags.StringVar(&o.Dir, "dir", ".", "Create the temporary file in this `DIRECTORY`.")
	flags.Int64Var(&o.BlockSize, "block-size", 2300, "Write this many `BYTES` at a time.")
	flags.Var(&size, "size", "Stop after writing this `SIZE`.")
	flags.DurationVar(&o.Duration, "duration", time.Minute, "Stop after this `TIME`.")
	flags.BoolVar(&o.Repeat, "repeat", false,
		"Start a new round each time --size is reached, until --duration has passed. The slowest round is reported.")
	flags.StringVar(&resultFile, "result-file", "", "Also write the result to this `FILE` as JSON.")
	return cmd
}
