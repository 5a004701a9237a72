// Command kubevirt-redfish serves KubeVirt VMs as Redfish systems.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/app"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
)

func main() { os.Exit(run()) }

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	a := app.App{
		Out: os.Stdout, Err: os.Stderr, Version: cli.CurrentBuild().Version,
		Env: os.LookupEnv, //nolint:forbidigo // this is main
	}
	return cli.Run(ctx, os.Args[1:], cli.Streams{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, cli.Commands{
		Env: a.Env, Controller: a.Controller, Connect: a.Connect,
		Serve: a.Serve, Simulate: a.Simulate, Import: a.Import, Lint: a.Lint, Preflight: a.Preflight,
	})
}
