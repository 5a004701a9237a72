package main

import (
	"context"
	"flag"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

func clone(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("clone", flag.ExitOnError)
	copies := fs.Int("copies", 1, "number of copies")
	programs, state, err := parseAndBuild(ctx, fs, args)
	if err != nil {
		return err
	}
	return lab.Clone(ctx, programs, state, *copies)
}
