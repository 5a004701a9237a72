package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
)

// machineSettings matches the only variables that reach a suite. They say where programs, caches and the network are. Any other
// could narrow or redirect a run that is then recorded as a pass, as ARGS, E2E_BINARY, LAB_KUBECONFIG, GOFLAGS and MAKEFLAGS do.
var machineSettings = regexp.MustCompile(`^(PATH|HOME|USER|LOGNAME|TMPDIR|TERM|LANG|LC_\w+|XDG_\w+|CC|CHROMIUM|REDFISH_SCHEMA_DIR` +
	`|GO(|ROOT|PATH|ENV|CACHE|MODCACHE|TMPDIR|TOOLCHAIN|PROXY|NOPROXY|PRIVATE|SUMDB|NOSUMDB|AUTH)` +
	`|(?i:\w+_proxy|npm_config_\w+)|CONDA\w+|MAMBA_\w+|SSL_CERT_\w+|\w+_CA_BUNDLE|GIT_SSL_\w+|NODE_EXTRA_CA_CERTS)=`)

var errInterrupted = errors.New("interrupted; the same command goes on from here")

// checkMachine refuses a machine on which tests would be skipped, and so pass.
func checkMachine() error {
	if dir := os.Getenv("REDFISH_SCHEMA_DIR"); dir == "" || !exists(filepath.Join(dir, "manifest.json")) {
		return errors.New("set REDFISH_SCHEMA_DIR to DMTF's schemas, without which tests are skipped (see docs/develop/testing.md)")
	}
	for _, program := range []string{"curl", "jq", "kubectl"} {
		if _, err := exec.LookPath(program); err != nil {
			return fmt.Errorf("install %s, without which tests are skipped: %w", program, err)
		}
	}
	return nil
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// runMake reports whether a target has passed. After a signal it waits for make, so that the suite can stop its labs.
func runMake(ctx context.Context, target string) (bool, error) {
	// The terminal sends Ctrl-C to the suite too, so only SIGTERM is passed on.
	terminated, stop := signal.NotifyContext(context.WithoutCancel(ctx), syscall.SIGTERM)
	defer stop()
	if ctx.Err() != nil {
		return false, errInterrupted
	}
	command := exec.CommandContext(terminated, "make", target)
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	command.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool { return !machineSettings.MatchString(variable) })
	command.Env = append(command.Env, "GOFLAGS=-trimpath") // an empty value would let in the flags of `go env -w`
	command.Stdout = os.Stdout
	command.Stderr = os.Stderr

	// Ctrl-C can cause make to exit with an error of its own before ctx reports the signal. Stop waits for a signal that is under way.
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	err := command.Run()
	signal.Stop(interrupts)
	exit, hasFailed := errors.AsType[*exec.ExitError](err)
	wasSignaled := len(interrupts) > 0 || hasFailed && !exit.Exited()
	if wasSignaled || ctx.Err() != nil {
		return false, errInterrupted
	}
	if hasFailed {
		return false, nil
	}
	return err == nil, err
}
