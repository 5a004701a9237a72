package members

import (
	"context"
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
)

// target is a VM that a command works on through its BMC. It need not be a member.
type target struct {
	*Member
	access *bmcaccess.Access
	// managed is true if a control plane says, or may say, when the VM is installed.
	managed bool
	// byPlane is true if it was selected through its control plane, so that --member applies.
	byPlane bool
}

type targets []*target

// selectMembers returns the members of a control plane, or those of them in s.Members.
func selectMembers(ctx context.Context, c client.Reader, s Selection) (selected []bmcaccess.Target, err error) {
	p, err := readPlane(ctx, c, s)
	if err != nil {
		return nil, err
	}
	if err := s.checkNames(p.memberNames(), nil); err != nil {
		return nil, err
	}
	for _, name := range p.memberNames() {
		if !s.includes(name) {
			continue
		}
		m, err := p.readMember(ctx, c, name, s.BMC)
		if err != nil {
			return nil, fmt.Errorf("member %s: %w", name, err)
		}
		selected = append(selected, bmcaccess.Target{VM: m.vm, Plane: p.VirtualizedControlPlane})
	}
	return selected, nil
}

// readTargets treats a member the same however it was selected.
func readTargets(ctx context.Context, c client.Reader, finder *bmcaccess.Finder, selected []bmcaccess.Target) (all targets, err error) {
	for _, s := range selected {
		t := &target{Member: &Member{MemberStatus: s.Status(), vm: s.VM}, managed: s.Plane != nil || s.PlaneDenied}
		if err := t.readDisks(ctx, c, s.Plane); err != nil {
			return nil, fmt.Errorf("VM %s: %w", t.Name, err)
		}
		if s.PlaneDenied {
			t.Data = v1alpha1.DataUsed
			t.denied = "virtualizedcontrolplanes"
		}
		if t.access, err = finder.Find(ctx, s); err != nil {
			return nil, fmt.Errorf("VM %s: %w", t.Name, cmdutil.ExplainTLSError(err))
		}
		all = append(all, t)
	}
	return all, nil
}

// refuse returns the error of a safeguard.
func (t *target) refuse(reason, remedy string) error {
	if t.byPlane {
		remedy += ", or select others with --member"
	}
	return errors.New(reason + "; " + remedy)
}
