package cli

import (
	"fmt"
	"io"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

// describeBuild is the text of the command version and of --version, without the program's name.
func describeBuild(b version.Build) string {
	return fmt.Sprintf("%s (revision %s, %s %s/%s)", b.Version, b.Revision, b.Go, runtime.GOOS, runtime.GOARCH)
}

// versionWriter makes cobra's response to --version the same as the output of the command version, and passes on all
// other text. SetVersionTemplate would link text/template, which keeps the linker from dropping unused methods.
type versionWriter struct {
	out   io.Writer
	build string
}

func (w versionWriter) Write(p []byte) (int, error) {
	if string(p) != fmt.Sprintln(cmdutil.Program, "version", w.build) {
		return w.out.Write(p)
	}
	if _, err := fmt.Fprintln(w.out, cmdutil.Program, w.build); err != nil {
		return 0, err
	}
	return len(p), nil
}

// versionOutput is what scripts read, so fields may only be added.
type versionOutput struct {
	Version  string `json:"version"`
	Revision string `json:"revision"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

func newVersion() *cobra.Command {
	var format cmdutil.Format
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version of this program",
		Args:  cmdutil.NoArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			b := version.Current()
			output := versionOutput{Version: b.Version, Revision: b.Revision, Go: b.Go, Platform: runtime.GOOS + "/" + runtime.GOARCH}
			return format.Write(cmd.OutOrStdout(), output, func(w io.Writer) error {
				_, err := fmt.Fprintln(w, cmdutil.Program, describeBuild(b))
				return err
			})
		},
	}
	cmdutil.AddOutputFlag(cmd, &format)
	return cmd
}
