package lab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"time"
)

const (
	realStartTimeout = 20 * time.Minute
	// realNodeGrace is the least NodeGrace of a real lab, whose emulated guests can starve the kubelets.
	realNodeGrace = 3 * time.Minute
)

// Scripts is the directory with the scripts of the real lab, test/lab/real.
type Scripts string

func (s Scripts) path(name string) string { return filepath.Join(string(s), name) }

// checkRealHost tells why a user cannot run a real lab on this machine.
func checkRealHost(uid int) error {
	if uid != 0 {
		return errors.New("the real lab needs root: it installs Debian packages and creates namespaces, mounts and device nodes")
	}
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" {
		return errors.New("the real lab needs Linux on amd64")
	}
	return nil
}

// Isolate builds the node image and the product, keeping what is reusable in cache, and then runs argv in new network and mount
// namespaces. That command has to call Up with the same options.
func Isolate(ctx context.Context, o Options, cache string, argv []string) error {
	s, err := openState(o.State)
	if err != nil {
		return err
	}
	if cache, err = filepath.Abs(cache); err != nil {
		return err
	}
	if err := s.checkAvailable(o); err != nil {
		return err
	}
	if err := runStep(exec.CommandContext(ctx, o.Real.path("image.sh"), cache, string(s))); err != nil {
		return err
	}
	if err := s.buildProduct(ctx, o.Real); err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, o.Real.path("isolate.sh"), append([]string{string(s)}, argv...)...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // so that it stops what it has started
	return cmd.Run()
}

// Deploy rebuilds the product and replaces its pods in the real lab of a state directory. config is the product's configuration file.
func Deploy(ctx context.Context, dir string, scripts Scripts, config string) error {
	s, err := openState(dir)
	if err != nil {
		return err
	}
	cmd, err := Command(ctx, dir, scripts.path("deploy.sh"), config)
	if err != nil {
		return err
	}
	if err := s.buildProduct(ctx, scripts); err != nil {
		return err
	}
	return runStep(cmd)
}

// Command prepares argv to run in the network namespace of a real lab, with KUBECONFIG set and with kubectl and the product on its PATH.
func Command(ctx context.Context, dir string, argv ...string) (*exec.Cmd, error) {
	s, err := openState(dir)
	if err != nil {
		return nil, err
	}
	all, err := s.readProcesses()
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(p process) bool { return p.Name == nodeName(1) && p.isAlive() })
	if i < 0 {
		return nil, fmt.Errorf("no real lab runs in %s", s)
	}
	cmd := exec.CommandContext(ctx, "nsenter", append([]string{"--net", "--target", strconv.Itoa(all[i].PID)}, argv...)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+s.kubeconfig(), "KUBECACHEDIR="+filepath.Join(s.tools(), "cache"),
		"PATH="+s.tools()+":"+s.app()+":"+os.Getenv("PATH"), "NO_PROXY=*", "no_proxy=*")
	return cmd, nil
}

func (s state) buildProduct(ctx context.Context, scripts Scripts) error {
	return runStep(exec.CommandContext(ctx, "go", "build", "-C", scripts.path("../../.."), "-ldflags", "-s -w", "-o", s.app()+"/", "./cmd/kubevirt-redfish"))
}

// runStep shows all output of cmd on standard error, since standard output is for the path of the kubeconfig.
func runStep(cmd *exec.Cmd) error {
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w", cmd, err)
	}
	return nil
}

func nodeName(n int) string { return fmt.Sprintf("node-%d", n) }

// startNodes starts the real nodes and CDI, before KubeVirt: its programs exit when CDI's kinds appear later.
func (l *lab) startNodes(ctx context.Context) error {
	for n := 1; n <= l.Nodes; n++ {
		if err := l.start(nodeName(n), "/bin/bash", l.Real.path("node.sh"), string(l.state), strconv.Itoa(n), strconv.Itoa(l.handler)); err != nil {
			return err
		}
	}
	for n := 1; n <= l.Nodes; n++ {
		if err := l.waitFor(ctx, nodeName(n), func(ctx context.Context) error { return l.get(ctx, "/api/v1/nodes/"+nodeName(n)) }); err != nil {
			return err
		}
	}
	if err := runStep(exec.CommandContext(ctx, "install", "-Dt", l.tools(), l.bin.program("kubectl"))); err != nil {
		return err
	}
	return l.runInside(ctx, l.Real.path("cdi.sh"), string(l.state))
}

// startProduct deploys the product and waits until virt-handler has made every node schedulable.
func (l *lab) startProduct(ctx context.Context) error {
	if err := l.runInside(ctx, l.Real.path("deploy.sh"), l.Real.path("config.yaml")); err != nil {
		return err
	}
	return l.runInside(ctx, "kubectl", "wait", "nodes", "--all", "--timeout=10m", `--for=jsonpath={.metadata.labels.kubevirt\.io/schedulable}=true`)
}

func (l *lab) runInside(ctx context.Context, argv ...string) error {
	cmd, err := Command(ctx, l.State, argv...)
	if err != nil {
		return err
	}
	cmd.WaitDelay = time.Second
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", argv[0], err, out)
	}
	return nil
}
