package main

import (
	"context"
	"errors"
	"flag"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

func clone(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("clone", flag.ExitOnError)
	var b buildFlags
	if err := b.add(fs); err != nil {
		return err
	}
	state := fs.String("state", "", "state directory of the lab (required)")
	copies := fs.Int("copies", 1, "number of copies")
	_ = fs.Parse(args)
	if *state == "" {
		return errors.New("--state is required")
	}
	built, err := b.run(ctx)
	if err != nil {
		return err
	}
	return lab.Clone(ctx, built.Dir, *state, *copies)
}
