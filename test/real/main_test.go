package real

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// insideVariable names the lab's state directory in the second run of the test binary, the one inside the lab's network.
const insideVariable = "LAB_REAL_INSIDE"

var (
	labState      = os.Getenv(insideVariable)
	labKubeconfig = labState + "/kubeconfig"
)

// shell runs programs inside the lab. Unlike [harness.Lab.Shell], it keeps the environment of `lab exec`, whose PATH has
// kubectl and the deployed product, and it builds nothing: the lab's network cannot download modules.
var shell = harness.Host("KUBECONFIG=" + labKubeconfig)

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
	} else if err = runLab("deploy", running); err == nil {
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
	if err = runLab("up", state, "--real"); err == nil {
		err = runInside(state)
	}
	if err = errors.Join(err, runLab("down", state)); err != nil {
		return fmt.Errorf("%w (the lab's logs are in %s)", err, state)
	}
	return os.RemoveAll(state)
}

func runInside(state string) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	helmPath, err := harness.Helm() // the lab's network cannot download modules
	if err != nil {
		return err
	}
	if err := buildImages(state); err != nil {
		return err
	}
	return runLab("exec", state, append([]string{"env", "--chdir", dir, insideVariable + "=" + state, "HELM=" + helmPath}, os.Args...)...)
}

// buildImages has to run outside the lab's network, because it downloads packages.
func buildImages(state string) error {
	scripts := ironicScripts
	switch {
	case distroSelected:
		scripts = distroScripts
	case kubeadmSelected:
		scripts = kubeadmScripts
	}
	_, err := harness.Host().Output(context.Background(), scripts+"build.sh", state)
	return err
}

// runLab shows the output as it comes, unlike [harness.LabCommand], because it includes that of the tests.
func runLab(command, state string, args ...string) error {
	cmd := harness.Host().Command(context.Background(), "go", append([]string{"run", "-C", "../lab", "./cmd/lab", command, "--state", state}, args...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("lab %s: %w", command, err)
	}
	return nil
}
