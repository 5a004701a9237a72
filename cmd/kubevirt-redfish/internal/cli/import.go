package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
)

// ImportOptions holds the import flags. The source comes from the environment; see [importer.Job].
type ImportOptions struct {
	// To is the block device or file.
	To string
	// MessageFile, if set, receives the failure reason.
	MessageFile string
}

// importError maps permanent and retryable import failures to different exit codes.
type importError struct{ error }

func (e importError) Unwrap() error { return e.error }

func (e importError) exitCode() int { return importer.ExitCode(e.error) }

func newImport(run func(context.Context, ImportOptions) error) *cobra.Command {
	var o ImportOptions
	cmd := &cobra.Command{
		Use:    "import",
		Short:  "Write an image to a volume (run by importer pods)",
		Hidden: true,
		Args:   noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.To == "" {
				return usageError{errors.New("--to is required")}
			}
			if err := run(cmd.Context(), o); err != nil {
				return importError{err}
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&o.To, "to", "", "block device or `FILE` that the image is written to")
	cmd.Flags().StringVar(&o.MessageFile, "message-to", "", "`FILE` for the failure reason")
	return cmd
}
