package main

import (
	"context"
	"errors"
	"flag"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

func apiserver(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("apiserver", flag.ExitOnError)
	programs, state, err := parseAndBuild(ctx, fs, args)
	if err != nil {
		return err
	}
	kubeconfig, err := lab.StartSecondAPIServer(ctx, programs, state)
	if err == nil {
		fmt.Println(kubeconfig)
	}
	return err
}

func freeze(_ context.Context, args []string) error { return setFrozen("freeze", args, true) }
func thaw(_ context.Context, args []string) error   { return setFrozen("thaw", args, false) }

func setFrozen(command string, args []string, frozen bool) error {
	fs := flag.NewFlagSet(command, flag.ExitOnError)
	state := fs.String("state", "", "state directory of the lab (required)")
	_ = fs.Parse(args)
	if *state == "" {
		return errors.New("--state is required")
	}
	return lab.FreezeEtcd(*state, frozen)
}
