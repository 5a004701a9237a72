package vcp

import (
	"context"
	"encoding/pem"
	"errors"
	"io/fs"
	"log/slog"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// certificateInterval is short beside the minute that the kubelet takes to update a mounted Secret.
const certificateInterval = 5 * time.Second

// serverCertificate follows the file with the BMC server's certificate. It is a file so that the kubelet can leave out
// the private key, which a permission to read the Secret would include.
type serverCertificate struct {
	path    string
	logger  *slog.Logger
	changed chan event.GenericEvent

	mu sync.Mutex
	// text is PEM, or "" if there is no certificate.
	text string
	// isBroken keeps a failure from being logged at every read.
	isBroken bool
}

// watchCertificate enqueues every control plane when it changes.
func (r *Reconciler) watchCertificate(mgr manager.Manager, b *builder.Builder) error {
	if r.options.BMCCertificateFile == "" {
		return nil
	}
	c := &r.certificate
	c.path, c.logger, c.changed = r.options.BMCCertificateFile, r.Logger, make(chan event.GenericEvent)
	// Sources start before the first reconcile, so a new leader does not remove the certificate from each status.
	b.WatchesRawSource(source.Func(func(context.Context, managed.Queue) error {
		c.reload()
		return nil
	}))
	b.WatchesRawSource(source.Channel(c.changed, r.EnqueueAll()))
	return mgr.Add(c)
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (c *serverCertificate) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if !c.reload() {
			return
		}
		select {
		case c.changed <- event.GenericEvent{Object: &corev1.Secret{}}:
		case <-ctx.Done():
		}
	}, certificateInterval)
	return nil
}

func (c *serverCertificate) current() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.text
}

// reload forgets the certificate with its file, because the Secret is deleted when its key has leaked.
func (c *serverCertificate) reload() (hasChanged bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	text, err := readCertificate(c.path)
	if err != nil && !c.isBroken {
		c.logger.Warn("the server's certificate is not published in the status of control planes", "err", err)
	}
	hasChanged = text != c.text
	c.text = text
	c.isBroken = err != nil
	return hasChanged
}

// readCertificate returns "" if there is no file. It encodes the certificate anew, so that nothing else in the file, such
// as a key, reaches tenants.
func readCertificate(path string) (string, error) {
	chain, err := inputfile.ReadPEM(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	certificate := bmc.FirstCertificate(chain)
	if certificate == nil {
		return "", errors.New(path + " contains no PEM certificate")
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Raw})), nil
}
