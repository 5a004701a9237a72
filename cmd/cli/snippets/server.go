package snippets

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// settleTime is how long the server may take to load a new VM or password.
const settleTime = 5 * time.Second

// askServer completes the snippet with what the installation knows: its certificate, and whether the BMCs work. It
// does not connect to --bmc-url, because the installer's view of the network is not this command's. Until
// settled, a refusal may only mean that the server is behind.
func (s *snippet) askServer(ctx context.Context, finder *bmcaccess.Finder, settled time.Time) {
	if !s.HasBMC() {
		return
	}
	if s.needsCA() {
		s.findCA(ctx, finder)
	}
	err := finder.FindServer(ctx)
	if err == nil {
		err = s.checkBMCs(ctx, finder, settled)
	}
	// A tenant may be unable to see the installation. The controller sets up the members' BMCs, so that is no cause to warn.
	if hasWorkers := len(s.Workers) > 0; hasWorkers || !errors.Is(err, bmcaccess.ErrNoServer) {
		s.bmcErr = err
	}
}

// needsCA reports whether the installer would verify the BMC's certificate, and has no CA for that yet.
func (s *snippet) needsCA() bool {
	isVerified := !s.Insecure && s.Hosts[0].Address.Service.UsesTLS() && !s.For("ztp") // ZTP's default templates do not verify
	return isVerified && len(s.CAs) == 0 && !s.SecretsOnly
}

func (s *snippet) findCA(ctx context.Context, finder *bmcaccess.Finder) {
	certificate, err := finder.SelfSignedCertificate(ctx, s.Hosts[0].Address.Service, s.Status.BMCCertificate)
	if err != nil {
		s.caErr = err
		return
	}
	s.CAs = []*x509.Certificate{certificate}
}

// checkBMCs logs in to each host's BMC with the credentials that are printed. It fails if the server gives no verdict.
func (s *snippet) checkBMCs(ctx context.Context, finder *bmcaccess.Finder, settled time.Time) error {
	accesses := make([]*bmcaccess.Access, len(s.Hosts))
	for i, h := range s.Hosts {
		finder.Login = bmcaccess.Login{} // the VM's own
		if h.BMCSecretName == "" {
			finder.Login.Authorization = h.Authorization()
		}
		target := bmcaccess.Target{VM: h.VM}
		if slices.Contains(s.Members, h.machine) {
			target.Plane = s.VirtualizedControlPlane
		}
		var err error
		if accesses[i], err = finder.Find(ctx, target); err != nil {
			return err
		}
	}
	return bmcaccess.Each(accesses, func(i int, access *bmcaccess.Access) error {
		err := readSystem(ctx, access, settled)
		if access.Login.IsSharedAndRejected(err) {
			return fmt.Errorf("the server rejects --username and --password-file: %w", err)
		}
		if isRefusal(err) {
			s.Hosts[i].bmcProblem = "the BMC does not work: " + err.Error()
			return nil
		}
		return err
	})
}

// readSystem repeats a refused request until settled, because snippets often runs right after a VM or a password was created.
func readSystem(ctx context.Context, access *bmcaccess.Access, settled time.Time) error {
	c := access.Client()
	var refusal error
	err := wait.PollUntilContextCancel(ctx, settleTime/10, true, func(ctx context.Context) (bool, error) {
		refusal = access.ReadSystem(ctx, c, &bmcaccess.Evidence{})
		mayChange := isRefusal(refusal) && !access.Login.IsSharedAndRejected(refusal) && time.Now().Before(settled)
		return !mayChange, nil
	})
	return cmp.Or(err, refusal)
}

func isRefusal(err error) bool {
	return errors.As(err, new(*bmcclient.StatusError)) || errors.Is(err, bmcaccess.ErrNotExposed) || errors.Is(err, bmcaccess.ErrOtherVM)
}
