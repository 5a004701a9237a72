package main

import (
	"context"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"syscall"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

// isolatedVariable is set for the second run of up --real, the one inside the lab's namespaces.
const isolatedVariable = "LAB_ISOLATED"

// scriptsBeside finds the scripts of the real lab from the programs' module.
func scriptsBeside(programs string) (lab.Scripts, error) {
	dir, err := filepath.Abs(filepath.Join(programs, "../real"))
	return lab.Scripts(dir), err
}

// rerunIsolated repeats this command line inside new namespaces, which a running Go program cannot enter.
func rerunIsolated(ctx context.Context, o lab.Options, cache string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	return lab.Isolate(ctx, o, filepath.Clean(cache)+"-real", append([]string{"env", isolatedVariable + "=1", self}, os.Args[1:]...))
}

func deploy(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("deploy", flag.ExitOnError)
	state := fs.String("state", "", "folder of the lab (needed)")
	config := fs.String("config", "real/config.yaml", "configuration of the product")
	_ = fs.Parse(args)
	if *state == "" {
		return errors.New("no state folder")
	}
	return lab.Deploy(ctx, *state, "real", *config)
}

func execute(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("exec", flag.ExitOnError)
	state := fs.String("state", "", "folder of the lab (needed)")
	_ = fs.Parse(args)
	if *state == "" || fs.NArg() == 0 {
		return errors.New("usage: lab exec --state FOLDER COMMAND [ARGUMENT...]")
	}
	cmd, err := lab.Command(ctx, *state, fs.Args()...)
	if err != nil {
		return err
	}
	return syscall.Exec(cmd.Path, cmd.Args, cmd.Environ())
}
