package kubeadm

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// execTimeout leaves etcdctl the time to give up by itself, and to say why.
const execTimeout = 45 * time.Second

// executor does what `kubectl exec` does.
type executor struct{ config *rest.Config }

func (e executor) run(ctx context.Context, pod *corev1.Pod, command []string) ([]byte, error) {
	core, err := typedcorev1.NewForConfig(e.config)
	if err != nil {
		return nil, err
	}
	options := &corev1.PodExecOptions{Container: etcdContainer, Command: command, Stdout: true, Stderr: true}
	request := core.RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("exec")
	stream, err := e.stream(request.VersionedParams(options, scheme.ParameterCodec).Timeout(execTimeout).URL())
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, execTimeout)
	defer cancel()
	var stdout, stderr bytes.Buffer
	err = stream.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: &stdout, Stderr: &stderr})
	if ctx.Err() != nil { // the stream may still write to the buffers
		return nil, ctx.Err()
	}
	// etcdctl logs its attempts, and ends with the error.
	if log := strings.TrimSpace(stderr.String()); err != nil && log != "" {
		err = fmt.Errorf("%w: %s", err, text.Excerpt(log[strings.LastIndexByte(log, '\n')+1:]))
	}
	return stdout.Bytes(), err
}

// stream uses a WebSocket, which passes more proxies, and SPDY for API servers before 1.30.
func (e executor) stream(address *url.URL) (remotecommand.Executor, error) {
	webSocket, err := remotecommand.NewWebSocketExecutor(e.config, http.MethodGet, address.String())
	if err != nil {
		return nil, err
	}
	spdy, err := remotecommand.NewSPDYExecutor(e.config, http.MethodPost, address)
	if err != nil {
		return nil, err
	}
	return remotecommand.NewFallbackExecutor(webSocket, spdy, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
}
