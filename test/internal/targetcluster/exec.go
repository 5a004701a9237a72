package targetcluster

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"os/exec"
	"strconv"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// ExecHook is called for each command in an etcd pod, on the kubelet's goroutine. The command runs only if the hook calls run.
// The client learns the result when the hook returns it.
type ExecHook func(command []string, run func() error) error

// InterceptExec sets the hook of all kubelets.
func (c *Cluster) InterceptExec(hook ExecHook) { c.execHook.Store(&hook) }

// serveExec is the kubelet's server, until ctx ends. It speaks SPDY, into which the API server translates WebSocket.
func (m *Member) serveExec(ctx context.Context) (port int) {
	t := m.cluster.t
	routes := http.NewServeMux()
	routes.HandleFunc("/exec/kube-system/etcd-"+m.Name+"/etcd", m.cluster.handleExec)
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(m.host, "0"))
	require.NoError(t, err)
	server := harness.NewServer(t, routes)
	require.NoError(t, server.Listener.Close())
	server.Listener = listener
	server.Config.BaseContext = func(net.Listener) context.Context { return ctx }
	server.StartTLS()
	context.AfterFunc(ctx, server.Close)
	return listener.Addr().(*net.TCPAddr).Port
}

func (c *Cluster) handleExec(w http.ResponseWriter, r *http.Request) {
	if _, err := httpstream.Handshake(r, w, []string{remotecommand.StreamProtocolV4Name}); err != nil {
		return // it has responded
	}
	wanted := []string{corev1.StreamTypeError, corev1.StreamTypeStdout, corev1.StreamTypeStderr}
	opened := make(chan httpstream.Stream, len(wanted))
	connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(stream httpstream.Stream, replySent <-chan struct{}) error {
		go func() { <-replySent; opened <- stream }()
		return nil
	})
	if connection == nil {
		return
	}
	defer func() { _ = connection.Close() }()

	streams := map[string]io.Writer{}
	for range wanted {
		select {
		case stream := <-opened:
			streams[stream.Headers().Get(corev1.StreamType)] = stream
		case <-connection.CloseChan():
			return
		}
	}
	command := r.URL.Query()[corev1.ExecCommandParam]
	err := (*c.execHook.Load())(command, func() error {
		return c.runInEtcdPod(r.Context(), command, streams[corev1.StreamTypeStdout], streams[corev1.StreamTypeStderr])
	})
	_ = json.NewEncoder(streams[corev1.StreamTypeError]).Encode(exitStatus(err))
}

// runInEtcdPod knows only etcdctl, because etcd's image has no shell.
func (c *Cluster) runInEtcdPod(ctx context.Context, command []string, stdout, stderr io.Writer) error {
	if len(command) == 0 || command[0] != "etcdctl" {
		return exec.ErrNotFound
	}
	etcdctl := harness.Host().Command(ctx, c.programs.Etcdctl, command[1:]...)
	etcdctl.Stdout = stdout
	etcdctl.Stderr = stderr
	return etcdctl.Run()
}

// exitStatus is how a kubelet reports the end of a command.
func exitStatus(err error) metav1.Status {
	if err == nil {
		return metav1.Status{Status: metav1.StatusSuccess}
	}
	status := metav1.Status{Status: metav1.StatusFailure, Message: err.Error()}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Exited() {
		status.Reason = remotecommand.NonZeroExitCodeReason
		status.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: remotecommand.ExitCodeCauseType, Message: strconv.Itoa(exit.ExitCode())}}}
	}
	return status
}
