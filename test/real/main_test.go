package real

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/helm"
)

// insideVariable names the lab's state directory in the second run of the test binary, the one inside the lab's network.
const insideVariable = "LAB_REAL_INSIDE"

var labState = os.Getenv(insideVariable)

func TestMain(m *testing.M) {
	running := os.Getenv("LAB_REAL_STATE")
	if labState != "" || running == "" && os.Getenv("LAB_REAL") == "" {
		_ = flag.Set("test.parallel", "3") // the command line is parsed later and wins
		os.Exit(m.Run())
	}
	// Ctrl-C ends the child processes; this one stays to stop the lab.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt, syscall.SIGQUIT)
	var err error
	if running == "" {
		err = runInNewLab()
	} else if err = lab("deploy", running); err == nil {
		err = runInside(running)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runInNewLab() error {
	state, err := os.MkdirTemp("", "kubevirt-redfish-real-")
	if err != nil {
		return err
	}
	if err = lab("up", state, "--real"); err == nil {
		err = runInside(state)
	}
	if err = errors.Join(err, lab("down", state)); err != nil {
		return fmt.Errorf("%w (the lab's logs are in %s)", err, state)
	}
	return os.RemoveAll(state)
}

func runInside(state string) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	helmPath, err := helm.Path() // the lab's network cannot download modules
	if err != nil {
		return err
	}
	if err := buildImages(state); err != nil {
		return err
	}
	return lab("exec", state, append([]string{"env", "--chdir", dir, insideVariable + "=" + state, "HELM=" + helmPath}, os.Args...)...)
}

// buildImages has to run outside the lab's network, because it downloads packages.
func buildImages(state string) error {
	scripts := ironicScripts
	if distroSelected {
		scripts = distroScripts
	}
	cmd := exec.CommandContext(context.Background(), scripts+"build.sh", state)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return nil
}

func lab(command, state string, args ...string) error {
	cmd := exec.CommandContext(context.Background(), "go", append([]string{"run", "-C", "../lab", "./cmd/lab", command, "--state", state}, args...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("lab %s: %w", command, err)
	}
	return nil
}
