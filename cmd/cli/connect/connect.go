package connect

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Options configures [Run].
type Options struct {
	// Hosting is the hosting cluster, and Plane the control plane in it.
	Hosting client.Client
	Plane   client.ObjectKey
	Target  *Admin
	// Server is the https URL at which the controller reaches the target cluster. It defaults to Target's.
	Server string
	// Timeout limits the setup, and then each wait for the controller.
	Timeout time.Duration
	Out     io.Writer
}

// Run connects a control plane to its target cluster, and can be repeated. If the controller cannot query the target
// cluster, it restores the previous settings in the hosting cluster.
func Run(ctx context.Context, o Options) error {
	p, err := o.setUp(ctx)
	if err != nil {
		return err
	}
	return o.awaitController(ctx, p)
}

func (o *Options) setUp(ctx context.Context) (*controlPlane, error) {
	ctx, cancel := context.WithTimeout(ctx, o.Timeout)
	defer cancel()
	p, err := readControlPlane(ctx, o.Hosting, o.Plane)
	if err != nil {
		return nil, err
	}
	if err := verify(ctx, o.Target.config, p.group); err != nil {
		return nil, fmt.Errorf("target cluster: %w; nothing was changed", err)
	}
	reader, err := o.Target.createReader(ctx, p.group)
	if err != nil {
		return nil, fmt.Errorf("target cluster: %w", err)
	}
	o.printf("The ServiceAccount %s can check the target cluster.\n", readerKey)
	kubeconfig, err := encodeKubeconfig(reader, o.Server)
	if err == nil {
		err = p.storeKubeconfig(ctx, kubeconfig)
	}
	if err != nil {
		return nil, err
	}
	o.printf("Its kubeconfig is in the Secret %s.\n", client.ObjectKeyFromObject(p.secret))
	return p, p.enableChecks(ctx)
}

const stillWaiting = "Drains and rollouts wait for that."

func (o *Options) report(p *controlPlane, members []member) {
	var problems text.Groups
	for _, m := range members {
		// The first check always has that cause, which says nothing about the target cluster.
		if m.Problem.Exists() && m.Problem.Cause != problem.TargetNotWatchedYet {
			problems.Add(m.name, text.Excerpt(m.Problem.String()))
		}
	}
	for _, line := range problems.Lines() {
		o.printf("%s\n", line)
	}
	if slices.ContainsFunc(members, func(m member) bool { return m.NodesOnly }) {
		o.reportUnverified(p)
	} else {
		o.printf("%s is connected: drains and rollouts now go by the health of its etcd.\n", o.Plane)
	}
	if slices.ContainsFunc(members, member.isUndecided) {
		o.printf("The controller has yet to see the target cluster renew its Leases. %s\n", stillWaiting)
	} else if left := p.timeUntilStable(members); left > 0 {
		o.printf("The members' stabilization period ends in %s. %s\n", left.Round(time.Second), stillWaiting)
	}
	if p.group.Target != nil {
		return
	}
	if p.vcp != nil {
		o.printf("If its manifest is in Git, add this to the spec:\n  health: {target: {secretName: %s}}\n", p.secret.Name)
	} else {
		o.printf("If the VMs' manifests are in Git, add this annotation:\n  %s: %s\n", markers.TargetSecret, p.secret.Name)
	}
}

// reportUnverified is for a target cluster that shows only its API server and nodes.
func (o *Options) reportUnverified(p *controlPlane) {
	o.printf("%s is connected, but etcd is not verified, because the target cluster does not show its health.\n", o.Plane)
	if p.vcp == nil || !p.group.NeedsEvidence(p.vcp) {
		o.printf("Drains and rollouts go by the health of its API server and nodes.\n")
		return
	}
	o.printf("Drains and rollouts wait until you accept that they go by the health of its API server and nodes alone.\n")
	o.printf("A drain can then end quorum while another member's etcd is down. To accept that, run:\n  %s\n",
		vmpolicy.AcceptCommand(p.vcp, vmpolicy.RuleEtcdHealth))
}

func (o *Options) printf(format string, args ...any) { _, _ = fmt.Fprintf(o.Out, format, args...) }
