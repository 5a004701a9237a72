// Command kubevirt-redfish serves KubeVirt VMs as Redfish systems.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

func main() { os.Exit(run()) }

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	build := version.Current()
	factory := cmdutil.Factory{
		Version:  build.Version,
		Revision: build.Revision,
		Env:      os.LookupEnv, //nolint:forbidigo // this is main
	}
	go cli.FollowMemoryLimit(ctx, os.DirFS("/"), factory.Env)
	return cli.Run(ctx, os.Args[1:], cli.Streams{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, factory)
}
