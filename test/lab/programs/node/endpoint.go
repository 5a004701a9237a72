package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest/console"
)

type vmiHandler func(http.ResponseWriter, *http.Request, *v1.VirtualMachineInstance)

// listen opens a node's virt-handler HTTPS endpoint for virt-api. The returned function serves until ctx is done.
func (f *Fleet) listen(ctx context.Context, address string) (func(context.Context), error) {
	tlsConfig, err := f.endpointTLS()
	if err != nil {
		return nil, err
	}
	raw, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprintf("%s:%d", address, f.HandlerPort))
	if err != nil {
		return nil, err
	}
	return serveTLS(raw, tlsConfig, f.routes()), nil
}

// serveTLS returns a function that serves until its context is done.
func serveTLS(raw net.Listener, tlsConfig *tls.Config, handler http.Handler) func(context.Context) {
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	return func(ctx context.Context) {
		stop := context.AfterFunc(ctx, func() { _ = server.Close() })
		defer stop()
		if err := server.Serve(tls.NewListener(raw, tlsConfig)); !errors.Is(err, http.ErrServerClosed) {
			slog.Error("node endpoint failed", "address", raw.Addr(), "err", err)
		}
	}
}

func (f *Fleet) endpointTLS() (*tls.Config, error) {
	keyPair, err := tls.LoadX509KeyPair(filepath.Join(f.PKI, "virt-handler-server.crt"), filepath.Join(f.PKI, "virt-handler-server.key"))
	if err != nil {
		return nil, err
	}
	ca, err := os.ReadFile(filepath.Join(f.PKI, "kubevirt-ca.crt"))
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(ca)
	return &tls.Config{Certificates: []tls.Certificate{keyPair}, ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: pool, MinVersion: tls.VersionTLS12}, nil
}

func (f *Fleet) routes() http.Handler {
	mux := http.NewServeMux()
	for path, h := range map[string]vmiHandler{
		"pause":          f.servePause,
		"unpause":        f.serveUnpause,
		"reset":          f.serveReboot(func(r *runningGuest, now time.Time) { r.Reset(now, "reset") }),
		"softreboot":     f.serveReboot(func(r *runningGuest, now time.Time) { r.SoftReboot(now) }),
		"freeze":         serveAccepted,
		"unfreeze":       serveAccepted,
		"guestosinfo":    serveGuestInfo,
		"userlist":       serveEmpty[v1.VirtualMachineInstanceGuestOSUserList],
		"filesystemlist": serveEmpty[v1.VirtualMachineInstanceFileSystemList],
		"console":        f.serveTerminal((*console.Terminal).ServeSerial),
		"vnc":            f.serveTerminal((*console.Terminal).ServeVNC),
		"vnc/screenshot": f.serveTerminal((*console.Terminal).ServeScreenshot),
	} {
		mux.HandleFunc("/v1/namespaces/{namespace}/virtualmachineinstances/{name}/"+path, f.withVMI(h))
	}
	return mux
}

// withVMI looks the VMI up in the cache, because virt-handler has RBAC permission to list, watch and update VMIs, but
// not to get them.
func (f *Fleet) withVMI(h vmiHandler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		vmi := f.startedVMI(r.PathValue("namespace") + "/" + r.PathValue("name"))
		slog.Info("virt-handler request", "method", r.Method, "path", r.URL.Path)
		switch {
		case vmi == nil:
			http.Error(w, "no such VMI here", http.StatusNotFound)
		case !f.isUp(vmi.Status.NodeName):
			panic(http.ErrAbortHandler) // the node is down
		case vmi.Status.Phase != v1.Running:
			http.Error(w, "VMI is not running", http.StatusConflict)
		default:
			h(w, r, vmi)
		}
	}
}

// startedVMI gives the cache time to see that the VMI has started. virt-api forwards requests only for a running VMI,
// so one that is still Scheduled means that the cache is behind this node's own update.
func (f *Fleet) startedVMI(key string) (vmi *v1.VirtualMachineInstance) {
	_ = wait.ExponentialBackoff(cacheBackoff, func() (bool, error) { // the caller checks the phase
		vmi = f.vmi(key)
		return vmi == nil || vmi.Status.Phase != v1.Scheduled, nil
	})
	return vmi
}

func serveAccepted(w http.ResponseWriter, _ *http.Request, _ *v1.VirtualMachineInstance) {
	w.WriteHeader(http.StatusAccepted)
}

func (f *Fleet) servePause(w http.ResponseWriter, r *http.Request, vmi *v1.VirtualMachineInstance) {
	f.updateVMI(w, r, vmi, func(vmi *v1.VirtualMachineInstance) {
		addCondition(vmi, v1.VirtualMachineInstancePaused, "PausedByUser", "VMI was paused by user")
		f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
			r.Pause(now)
			return nil
		})
	})
}

func (f *Fleet) serveUnpause(w http.ResponseWriter, r *http.Request, vmi *v1.VirtualMachineInstance) {
	f.updateVMI(w, r, vmi, func(vmi *v1.VirtualMachineInstance) {
		removeCondition(vmi, v1.VirtualMachineInstancePaused)
		f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
			r.Resume(now)
			return nil
		})
	})
}

// cacheBackoff paces a wait for the cache to catch up.
var cacheBackoff = wait.Backoff{Steps: 12, Duration: 20 * time.Millisecond, Factor: 1.5}

// updateVMI edits the cached VMI and writes it. On a conflict it retries until the cache has caught up.
func (f *Fleet) updateVMI(w http.ResponseWriter, r *http.Request, vmi *v1.VirtualMachineInstance, edit func(*v1.VirtualMachineInstance)) {
	err := retry.OnError(cacheBackoff, apierrors.IsConflict, func() error {
		current := f.vmi(vmi.Namespace + "/" + vmi.Name)
		if current == nil || current.UID != vmi.UID {
			return fmt.Errorf("VMI %s is gone", vmi.Name)
		}
		current = current.DeepCopy()
		edit(current)
		return f.writeVMI(r.Context(), current)
	})
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

// serveReboot passes a reboot to the guest. A paused guest reboots when it resumes.
func (f *Fleet) serveReboot(reboot func(r *runningGuest, now time.Time)) vmiHandler {
	return func(w http.ResponseWriter, _ *http.Request, vmi *v1.VirtualMachineInstance) {
		f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
			reboot(r, now)
			return nil
		})
		f.vmiLoop.Add(vmi)
		w.WriteHeader(http.StatusAccepted)
	}
}

func (f *Fleet) serveTerminal(serve func(*console.Terminal, http.ResponseWriter, *http.Request)) vmiHandler {
	return func(w http.ResponseWriter, r *http.Request, vmi *v1.VirtualMachineInstance) {
		var terminal *console.Terminal
		f.withGuest(vmi, func(g *runningGuest, _ time.Time) error {
			terminal = &g.terminal
			return nil
		})
		serve(terminal, w, r)
	}
}

func serveGuestInfo(w http.ResponseWriter, _ *http.Request, vmi *v1.VirtualMachineInstance) {
	writeJSON(w, v1.VirtualMachineInstanceGuestAgentInfo{GAVersion: "9.0", Hostname: vmi.Name, Timezone: "UTC, 0", OS: vmi.Status.GuestOSInfo})
}

func serveEmpty[T any](w http.ResponseWriter, _ *http.Request, _ *v1.VirtualMachineInstance) {
	var empty T
	writeJSON(w, empty)
}

func writeJSON(w http.ResponseWriter, body any) {
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(body); err != nil {
		slog.Warn("failed to write virt-handler response", "err", err)
	}
}
