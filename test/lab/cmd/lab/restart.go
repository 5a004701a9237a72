package main

import (
	"context"
	"flag"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

func restart(ctx context.Context, args []string) error {
	programs, state, err := parseAndBuild(ctx, flag.NewFlagSet("restart", flag.ExitOnError), args)
	if err != nil {
		return err
	}
	return lab.RestartAPIServer(ctx, programs, state)
}
