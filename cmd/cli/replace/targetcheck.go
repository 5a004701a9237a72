package replace

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkTarget fails if the old member could not be taken out of the target cluster, or the new one could not join it.
func (r *replacement) checkTarget(ctx context.Context, s *state, want *kubevirtv1.VirtualMachine) error {
	if r.Target == nil {
		return nil
	}
	if isOneOf(ctx, r.Target.Host, s.addresses()) {
		return fmt.Errorf("the server in --target-kubeconfig, %s, is this member, which is about to stop; "+
			"use the address of the load balancer, or of a member that stays", r.Target.Host)
	}
	for _, node := range s.oldNodes(r.record) {
		if err := r.Target.DeleteNode(ctx, &node, client.DryRunAll); err != nil {
			return err
		}
	}
	return r.checkJoin(ctx, want)
}

// addresses leaves out those that the guest agent reports, which include the cluster's virtual IP while the member holds it.
func (s *state) addresses() (all []string) {
	for _, node := range s.target.nodesOf(s.member) {
		for _, address := range node.Status.Addresses {
			all = append(all, address.Address)
		}
	}
	if e := s.target.etcdMemberOf(s.member.Name); e != nil && len(all) == 0 { // its Node is gone
		for _, text := range e.ClientURLs {
			if u, err := url.Parse(text); err == nil {
				all = append(all, u.Hostname())
			}
		}
	}
	return all
}

// isOneOf is false for a name that also leads elsewhere, as with round-robin DNS.
func isOneOf(ctx context.Context, host string, addresses []string) bool {
	if slices.Contains(addresses, host) {
		return true
	}
	resolved, err := net.DefaultResolver.LookupHost(ctx, host) // behind a proxy, the name may be unknown here
	return err == nil && !slices.ContainsFunc(resolved, func(ip string) bool { return !slices.Contains(addresses, ip) })
}

// checkJoin applies to a member that joins by itself. Its user data runs only once, so an expired token costs the new disks too.
func (r *replacement) checkJoin(ctx context.Context, want *kubevirtv1.VirtualMachine) error {
	name := vmpolicy.UserDataSecretOf(want)
	if name == "" {
		return nil
	}
	var secret corev1.Secret
	err := r.client.Get(ctx, client.ObjectKey{Namespace: r.Namespace, Name: name}, &secret)
	if apierrors.IsForbidden(err) {
		r.noteUnchecked("The bootstrap token in Secret " + name + " was not checked: permission to get the Secret is denied.")
	} else if err != nil {
		return fmt.Errorf("failed to get Secret %s: %w", name, err)
	}
	if err := r.Target.CheckJoin(ctx, vmpolicy.UserDataIn(&secret), r.Now()); err != nil {
		return fmt.Errorf("the new VM could not join with Secret %s: %w", name, err)
	}
	return nil
}
