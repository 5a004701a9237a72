package lab

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"time"
)

// Options configures a lab. Start from DefaultOptions and set State.
type Options struct {
	// State is the directory for keys, etcd data, logs and process records. Each lab needs its own.
	State string `json:"state"`
	// PortBase is the first of the lab's 100 ports. Zero selects the first free range from 16400.
	PortBase int `json:"portBase"`
	// Nodes is the number of simulated nodes, node-1, node-2 …
	Nodes int `json:"nodes"`
	// KubeVirt must be the release that the programs were built with. Empty means [DefaultRelease].
	KubeVirt Release `json:"kubevirt"`
	// Gates enables RebootPolicy and DeclarativeHotplugVolumes. Disable it to behave like an older KubeVirt.
	Gates bool `json:"gates"`
	// Real, unless empty, replaces the simulated nodes and CDI with real ones. Up must then run under Isolate.
	Real Scripts `json:"real,omitempty"`

	Heartbeat  time.Duration `json:"heartbeat"`  // interval between node heartbeats
	NodeGrace  time.Duration `json:"nodeGrace"`  // time without a heartbeat until a node is NotReady
	Toleration time.Duration `json:"toleration"` // until pods on a NotReady node are evicted; whole seconds

	PodStart    time.Duration `json:"podStart"`    // pod Pending to Running
	Launch      time.Duration `json:"launch"`      // VMI Scheduled to Running
	Boot        time.Duration `json:"boot"`        // guest boot time
	Agent       time.Duration `json:"agent"`       // from boot until the guest agent connects
	Shutdown    time.Duration `json:"shutdown"`    // guest shutdown time
	Hotplug     time.Duration `json:"hotplug"`     // per hotplug phase
	ImportRetry time.Duration `json:"importRetry"` // first delay before retrying a failed import
}

// DefaultOptions returns delays that keep tests fast but tolerate a loaded two-core machine.
func DefaultOptions() Options {
	return Options{
		Nodes: 3, KubeVirt: DefaultRelease, Gates: true,
		Heartbeat: 3 * time.Second, NodeGrace: 20 * time.Second, Toleration: 20 * time.Second,
		PodStart: 100 * time.Millisecond, Launch: 200 * time.Millisecond, Boot: 100 * time.Millisecond, Agent: 500 * time.Millisecond,
		Shutdown: 500 * time.Millisecond, Hotplug: 200 * time.Millisecond, ImportRetry: time.Second,
	}
}

func (o Options) isReal() bool { return o.Real != "" }

// Validate returns an error if the options are invalid.
func (o Options) Validate() error {
	o.KubeVirt = cmp.Or(o.KubeVirt, DefaultRelease)
	switch {
	case o.State == "":
		return errors.New("a state directory is required")
	case o.Nodes < 1 || o.Nodes > 99:
		return fmt.Errorf("node count %d must be between 1 and 99", o.Nodes)
	case o.PortBase != 0 && (o.PortBase < 1024 || o.PortBase > 65400):
		return fmt.Errorf("port base %d must be between 1024 and 65400", o.PortBase)
	case o.isReal() && o.KubeVirt != DefaultRelease:
		return fmt.Errorf("real nodes need KubeVirt %s", DefaultRelease)
	case o.isReal():
		return checkRealHost(os.Geteuid())
	}
	return o.KubeVirt.validate()
}

// ports of one lab, on 127.0.0.1; handler is on 127.0.1.1 … 127.0.1.N.
type ports struct {
	etcd, etcdPeer, api, controllerManager, scheduler, virtController, virtAPI, handler int
	etcdProxy, secondAPI                                                                int
}

func portsAt(base int) ports {
	return ports{
		etcd: base + 1, etcdPeer: base + 2, api: base + 43, controllerManager: base + 57, scheduler: base + 59,
		virtController: base + 82, virtAPI: base + 84, handler: base + 86, etcdProxy: base + 3, secondAPI: base + 44,
	}
}

func (p ports) checkFree() error {
	for _, port := range []int{p.etcd, p.etcdPeer, p.api, p.controllerManager, p.scheduler, p.virtController, p.virtAPI, p.etcdProxy, p.secondAPI} {
		if err := checkPortFree("127.0.0.1", port); err != nil {
			return err
		}
	}
	return checkPortFree("127.0.1.1", p.handler)
}

func checkPortFree(host string, port int) error {
	l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(port))) //nolint:noctx // closed immediately
	if err != nil {
		return fmt.Errorf("port in use: %w", err)
	}
	return l.Close()
}

// choosePorts returns the port base to use.
func choosePorts(wanted int) (int, error) {
	if wanted != 0 {
		return wanted, portsAt(wanted).checkFree()
	}
	for base := 16400; base < 20000; base += 100 {
		if portsAt(base).checkFree() == nil {
			return base, nil
		}
	}
	return 0, errors.New("no free ports between 16400 and 20000")
}
