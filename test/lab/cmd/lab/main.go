// Command lab builds, starts, shows and stops a Kubernetes and KubeVirt control plane on loopback.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
)

const usage = `usage: lab COMMAND [flags]
  build      compile the programs, unless they are cached
  up         build, start a lab and print the path of its kubeconfig
  status     show the programs of a lab; fails if one has exited
  down       stop a lab
  restart    kill the first kube-apiserver and wait until it is ready again
  apiserver  add a second kube-apiserver and print the path of its kubeconfig
  freeze     cut the second kube-apiserver off from etcd
  thaw       undo freeze
  clone      restart a lab with copies of the namespaces copy-000-*
  deploy     rebuild the product and replace its pods in a real lab
  exec       run a command in the network of a real lab
`

func main() {
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	slog.SetDefault(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	commands := map[string]func(context.Context, []string) error{
		"build": build, "up": up, "status": status, "down": down, "deploy": deploy, "exec": execute,
		"restart": restart, "apiserver": apiserver, "freeze": freeze, "thaw": thaw, "clone": clone,
	}
	if len(os.Args) < 2 || commands[os.Args[1]] == nil {
		fmt.Fprint(os.Stderr, usage)
		os.Exit(2)
	}
	if err := commands[os.Args[1]](ctx, os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, "lab:", err)
		os.Exit(1)
	}
}

// buildFlags are shared by build and up.
type buildFlags struct{ source, cache, release string }

func (b *buildFlags) add(fs *flag.FlagSet) error {
	cache, err := lab.DefaultCache()
	fs.StringVar(&b.source, "programs", "programs", "directory of the programs module")
	fs.StringVar(&b.cache, "cache", cache, "directory for cached builds")
	fs.StringVar(&b.release, "kubevirt", cmp.Or(os.Getenv("LAB_KUBEVIRT"), string(lab.DefaultRelease)), "release of KubeVirt, 1.8, 1.9 or 1.10; $LAB_KUBEVIRT sets the default")
	return err
}

func (b *buildFlags) run(ctx context.Context) (lab.Built, error) {
	built, err := lab.Release(b.release).Build(ctx, b.source, b.cache, os.Stderr)
	if err == nil {
		slog.Info("built", "dir", built.Dir, "cached", built.Cached, "wall", round(built.Wall), "cpu", round(built.CPU))
	}
	return built, err
}

func round(d time.Duration) string { return d.Round(10 * time.Millisecond).String() }

func build(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("build", flag.ExitOnError)
	var b buildFlags
	if err := b.add(fs); err != nil {
		return err
	}
	_ = fs.Parse(args)
	built, err := b.run(ctx)
	if err == nil {
		fmt.Println(built.Dir)
	}
	return err
}

func up(ctx context.Context, args []string) error {
	fs := flag.NewFlagSet("up", flag.ExitOnError)
	var b buildFlags
	if err := b.add(fs); err != nil {
		return err
	}
	o := lab.DefaultOptions()
	optionFlags(fs, &o)
	realNodes := fs.Bool("real", false, "run real virt-handler, QEMU and CDI, and the product as pods; needs root")
	_ = fs.Parse(args)
	o.KubeVirt = lab.Release(b.release)
	if *realNodes {
		var err error
		if o.Real, err = scriptsBeside(b.source); err != nil {
			return err
		}
	}
	if err := o.Validate(); err != nil {
		return err
	}
	built, err := b.run(ctx)
	if err != nil {
		return err
	}
	if *realNodes && os.Getenv(isolatedVariable) == "" {
		return rerunIsolated(ctx, o, b.cache)
	}
	kubeconfig, err := lab.Up(ctx, built.Dir, o)
	if err == nil {
		fmt.Println(kubeconfig)
	}
	return err
}

func optionFlags(fs *flag.FlagSet, o *lab.Options) {
	fs.StringVar(&o.State, "state", "", "state directory of the lab (required)")
	fs.IntVar(&o.PortBase, "port-base", 0, "first of 100 ports; 0 selects the first free range from 16400")
	fs.IntVar(&o.Nodes, "nodes", o.Nodes, "number of nodes")
	fs.Func("gates", "on or off: the feature gates RebootPolicy and DeclarativeHotplugVolumes (default on)", func(v string) error {
		if v != "on" && v != "off" {
			return errors.New("must be on or off")
		}
		o.Gates = v == "on"
		return nil
	})
	for _, f := range []struct {
		name  string
		value *time.Duration
		usage string
	}{
		{"heartbeat", &o.Heartbeat, "interval between node heartbeats"},
		{"node-grace", &o.NodeGrace, "time without a heartbeat until a node is NotReady"},
		{"toleration", &o.Toleration, "time until pods of a NotReady node are evicted"},
		{"pod-start", &o.PodStart, "time for a pod to go from Pending to Running"},
		{"launch", &o.Launch, "time for a VMI to go from Scheduled to Running"},
		{"boot", &o.Boot, "guest boot time"},
		{"agent", &o.Agent, "time from boot until the guest agent connects"},
		{"shutdown", &o.Shutdown, "guest shutdown time"},
		{"hotplug", &o.Hotplug, "duration of each hotplug phase"},
		{"import-retry", &o.ImportRetry, "first delay before retrying a failed import"},
	} {
		fs.DurationVar(f.value, f.name, *f.value, f.usage)
	}
}

func status(_ context.Context, args []string) error {
	fs := flag.NewFlagSet("status", flag.ExitOnError)
	state := fs.String("state", "", "state directory of the lab (required)")
	_ = fs.Parse(args)
	if *state == "" {
		return errors.New("--state is required")
	}
	all, err := lab.Status(*state)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		return fmt.Errorf("no lab is running in %s", *state)
	}
	exited := 0
	for _, p := range all {
		label := "running"
		if !p.Alive {
			label = "ENDED"
			exited++
		}
		fmt.Printf("%-24s %8d %-8s %2d restarts %5d MB  %s\n", p.Name, p.PID, label, p.Restarts, p.RSS>>20, p.Log)
	}
	if exited > 0 {
		return fmt.Errorf("%d programs have exited", exited)
	}
	return nil
}

func down(_ context.Context, args []string) error {
	fs := flag.NewFlagSet("down", flag.ExitOnError)
	state := fs.String("state", "", "state directory of the lab (required)")
	clean := fs.Bool("clean", false, "also remove keys, data and process records, but not logs")
	_ = fs.Parse(args)
	if *state == "" {
		return errors.New("--state is required")
	}
	start := time.Now()
	if err := lab.Down(*state, *clean); err != nil {
		return err
	}
	slog.Info("stopped", "after", round(time.Since(start)))
	return nil
}

// parseAndBuild parses the flags of a command that starts programs in an existing lab, and builds them. It returns their
// directory and the lab's.
func parseAndBuild(ctx context.Context, fs *flag.FlagSet, args []string) (programs, state string, err error) {
	var b buildFlags
	if err := b.add(fs); err != nil {
		return "", "", err
	}
	fs.StringVar(&state, "state", "", "state directory of the lab (required)")
	_ = fs.Parse(args)
	if state == "" {
		return "", "", errors.New("--state is required")
	}
	built, err := b.run(ctx)
	if err != nil {
		return "", "", err
	}
	return built.Dir, state, nil
}
