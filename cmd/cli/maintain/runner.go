package maintain

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// runner runs the commands. Client needs the RBAC permissions in manifests/rbac/maintainer.yaml.
type runner struct {
	Client client.WithWatch
	Out    io.Writer
	Now    func() time.Time
	// wide adds the columns of -o wide.
	wide bool
}

func (c runner) printTable(header string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	w := tabwriter.NewWriter(c.Out, 0, 0, 3, ' ', 0)
	_, _ = fmt.Fprintln(w, header)
	for _, row := range rows {
		for i := range row {
			row[i] = cmp.Or(text.Printable(row[i]), "-")
		}
		_, _ = fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	_ = w.Flush()
	c.printf("")
}

func (c runner) printLines(prefix string, lines []string) {
	for _, line := range lines {
		c.printf("%s%s", prefix, text.Printable(line))
	}
}

// newProgress returns a function that prints each change of a line with the time.
func (c runner) newProgress() (report func(line string)) {
	return cmdutil.Progress(func(line string) { c.printf("%s %s", c.Now().Format(time.TimeOnly), line) })
}

func (c runner) printf(format string, args ...any) { _, _ = fmt.Fprintf(c.Out, format+"\n", args...) }

// newRunner returns what the maintenance commands run on.
func newRunner(cmd *cobra.Command, c *cmdutil.Connection) runner {
	return runner{Client: c.Client, Out: cmd.OutOrStdout(), Now: time.Now}
}

// toStderr keeps a runner's messages out of the command's result.
func toStderr(cmd *cobra.Command, c runner) runner {
	c.Out = cmd.ErrOrStderr()
	return c
}

// withRunner is [cmdutil.Factory.WithCluster] for a command that needs only a runner.
func withRunner(factory cmdutil.Factory, cmd *cobra.Command, changes func() bool, run func(context.Context, runner, []string) error) *cobra.Command {
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{Changes: changes, Run: func(ctx context.Context, c *cmdutil.Connection, args []string) error {
		return run(ctx, newRunner(cmd, c), args)
	}})
}
