package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
)

func newDoctor(c Commands) *cobra.Command {
	var output Format
	cmd := &cobra.Command{Use: "doctor", Short: "Check an installation and print a fix for each problem", Args: noArguments}
	addOutputFlag(cmd, &output)
	return c.withCluster(cmd, clusterCommand{run: func(context.Context, *Connection, []string) error { return errors.ErrUnsupported }})
}
