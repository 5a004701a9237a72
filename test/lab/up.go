package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/kube"
)

const startTimeout = 3 * time.Minute // for the whole lab, under load

// lab holds the state of Up.
type lab struct {
	Options
	state
	ports
	bin binaries
	api *kube.Client
}

// Up starts a lab from the programs in dir, waits until it is ready, and returns the path of the administrator's
// kubeconfig. It resumes a stopped lab found in the state directory. On failure it stops the programs and keeps the
// logs.
func Up(ctx context.Context, dir string, o Options) (string, error) {
	if err := o.Validate(); err != nil {
		return "", err
	}
	o.KubeVirt = cmp.Or(o.KubeVirt, DefaultRelease)
	timeout := startTimeout
	if o.isReal() {
		timeout, o.NodeGrace = realStartTimeout, max(o.NodeGrace, realNodeGrace)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	unlock, err := lockPorts()
	if err != nil {
		return "", err
	}
	defer unlock()
	l, err := prepare(dir, o)
	if err != nil {
		return "", err
	}
	start := time.Now()
	for _, stage := range l.stages() {
		if err := stage.run(ctx); err != nil {
			err = fmt.Errorf("start %s: %w (logs in %s)", stage.name, err, l.logs())
			return "", errors.Join(err, Down(o.State, false))
		}
		unlock() // the first ports are bound, which reserves the range
		slog.Info("lab", "started", stage.name, "after", time.Since(start).Round(100*time.Millisecond).String())
	}
	return l.kubeconfig(), nil
}

type stage struct {
	name string
	run  func(context.Context) error
}

func (l *lab) stages() []stage {
	kubernetes, kubeVirt := stage{"Kubernetes", l.startKubernetes}, stage{"KubeVirt", l.startKubeVirt}
	if l.isReal() {
		return []stage{kubernetes, {"nodes and CDI", l.startNodes}, kubeVirt, {"product", l.startProduct}}
	}
	return []stage{kubernetes, kubeVirt}
}

// lockPorts serializes port selection between concurrently starting labs. unlock is idempotent.
func lockPorts() (unlock func(), err error) {
	dir, err := DefaultCache()
	if err == nil {
		err = os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return nil, err
	}
	return lockFile(filepath.Join(dir, "ports"))
}

// prepare checks that the state directory and ports are free, and generates the PKI for a new lab.
func prepare(dir string, o Options) (*lab, error) {
	s, err := openState(o.State)
	if err != nil {
		return nil, err
	}
	if err := s.createDirs(); err != nil {
		return nil, err
	}
	if err := s.checkAvailable(o); err != nil {
		return nil, err
	}
	saved, err := s.loadOptions()
	if err != nil {
		return nil, err
	}
	if saved != nil { // existing kubeconfigs and registrations contain the ports
		if (o.PortBase != 0 && o.PortBase != saved.PortBase) || o.Nodes != saved.Nodes || o.KubeVirt != saved.KubeVirt {
			return nil, fmt.Errorf("%s belongs to a lab with port base %d, %d nodes and KubeVirt %s; remove it with down --clean", s, saved.PortBase, saved.Nodes, saved.KubeVirt)
		}
		o.PortBase = saved.PortBase
	}
	if o.PortBase, err = choosePorts(o.PortBase); err != nil {
		return nil, err
	}
	l := &lab{Options: o, state: s, ports: portsAt(o.PortBase), bin: binaries(dir)}
	if saved == nil {
		if err := s.writePKI(l.server()); err != nil {
			return nil, err
		}
	}
	if l.api, err = s.client(); err != nil {
		return nil, err
	}
	return l, s.saveOptions(o)
}

func (l *lab) server() string { return fmt.Sprintf("https://127.0.0.1:%d", l.ports.api) }

func (s state) client() (*kube.Client, error) {
	config, err := kube.ReadConfig(s.kubeconfig())
	if err != nil {
		return nil, err
	}
	return kube.New(config)
}

// waitFor polls until ready returns nil. It fails with the last error if ctx is done or a program keeps crashing.
func (l *lab) waitFor(ctx context.Context, component string, ready func(context.Context) error) error {
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		err := ready(ctx)
		if err == nil {
			return nil
		}
		failing, recordErr := l.failingPrograms()
		if len(failing) > 0 || recordErr != nil {
			return errors.Join(fmt.Errorf("%s: %s crashed: %w", component, strings.Join(failing, ", "), err), recordErr)
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: %w: %w", component, ctx.Err(), err)
		case <-tick.C:
		}
	}
}

// ProcessStatus is the status of one of a lab's programs.
type ProcessStatus struct {
	Name     string
	PID      int
	Alive    bool
	Restarts int
	RSS      int64 // bytes
	Log      string
}

// Status returns the status of a lab's programs. It is empty if none has been started.
func Status(dir string) ([]ProcessStatus, error) {
	s, err := openState(dir)
	if err != nil {
		return nil, err
	}
	all, err := s.readProcesses()
	if err != nil {
		return nil, err
	}
	out := make([]ProcessStatus, len(all))
	for i, p := range all {
		program, err := s.readProgram(p.Name)
		if err != nil {
			return nil, err
		}
		out[i] = ProcessStatus{Name: p.Name, PID: program.PID, Restarts: program.Restarts, Log: s.log(p.Name)}
		if stat, err := procStat(program.PID); p.isAlive() && err == nil && stat.state != "Z" {
			out[i].Alive, out[i].RSS = true, residentBytes(program.PID)
		}
	}
	return out, nil
}

// stopOrder lists clients before their servers.
var stopOrder = [][]string{
	{"fakenode", "virt-controller", "virt-api"}, {"kube-scheduler", "kube-controller-manager"}, {"kube-apiserver", secondAPIServer}, {"etcd", etcdProxy},
}

// stopTimeout is the time between SIGTERM and SIGKILL.
const stopTimeout = 15 * time.Second

// Down stops the processes recorded in a state directory, and no others. If clean is set, it also removes all state
// except the logs. A real lab is always cleaned, because its volumes do not survive a stop.
func Down(dir string, clean bool) error {
	s, err := openState(dir)
	if err != nil {
		return err
	}
	all, err := s.readProcesses()
	if err != nil {
		return err
	}
	byName := map[string]process{}
	var realNodes []string
	for _, p := range all {
		byName[p.Name] = p
		if strings.HasPrefix(p.Name, "node-") {
			realNodes = append(realNodes, p.Name)
		}
	}
	var errs []error
	if s.isRunning(etcdProxy) { // a stopped process would not handle SIGTERM
		errs = append(errs, FreezeEtcd(dir, false))
	}
	for _, group := range append([][]string{realNodes}, stopOrder...) {
		results := make(chan error, len(group))
		for _, name := range group {
			go func() { results <- byName[name].stop(stopTimeout) }()
		}
		for range group {
			errs = append(errs, <-results)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	if len(realNodes) > 0 {
		return s.clean(s.image(), s.app(), s.tools())
	}
	if clean {
		return s.clean()
	}
	return os.RemoveAll(s.processes())
}
