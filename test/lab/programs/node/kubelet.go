package node

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest/console"
)

// listenAsKubelet opens a node's endpoint for the API server on a free port, and returns that. Of a kubelet's API it has
// only the logs of guests' serial consoles. The API server does not verify the certificate.
func (f *Fleet) listenAsKubelet(ctx context.Context, address string) (port int, serve func(context.Context), err error) {
	tlsConfig, err := f.endpointTLS()
	if err != nil {
		return 0, nil, err
	}
	tlsConfig.ClientAuth = tls.NoClientCert
	raw, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(address, "0"))
	if err != nil {
		return 0, nil, err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /containerLogs/{namespace}/{pod}/"+console.LogContainer, f.serveConsoleLog)
	mux.HandleFunc("GET /containerLogs/{namespace}/{pod}/{container}", f.serveAnnotatedLog)
	return raw.Addr().(*net.TCPAddr).Port, serveTLS(raw, tlsConfig, mux), nil
}

// logAnnotation has the log of a pod whose container a test runs as a local process.
const logAnnotation = "lab.kubevirt-redfish.io/log"

func (f *Fleet) serveAnnotatedLog(w http.ResponseWriter, r *http.Request) {
	o, found, _ := f.pods.GetByKey(r.PathValue("namespace") + "/" + r.PathValue("pod"))
	if !found || o.(*corev1.Pod).Annotations[logAnnotation] == "" {
		http.NotFound(w, r)
		return
	}
	_, _ = io.WriteString(w, o.(*corev1.Pod).Annotations[logAnnotation])
}

func (f *Fleet) serveConsoleLog(w http.ResponseWriter, r *http.Request) {
	o, found, _ := f.pods.GetByKey(r.PathValue("namespace") + "/" + r.PathValue("pod"))
	if !found {
		http.NotFound(w, r)
		return
	}
	pod := o.(*corev1.Pod)
	if !f.isUp(pod.Spec.NodeName) {
		panic(http.ErrAbortHandler)
	}
	running := f.guests.ofLauncher(pod)
	if running == nil {
		http.Error(w, fmt.Sprintf("container %q in pod %q is not available", console.LogContainer, pod.Name), http.StatusBadRequest)
		return
	}
	running.log.Serve(w, r, time.Now())
}

// ofLauncher returns nil unless the pod's guest has started.
func (g *guests) ofLauncher(pod *corev1.Pod) *runningGuest {
	owner := metav1.GetControllerOf(pod)
	if owner == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.byUID[owner.UID]
}
