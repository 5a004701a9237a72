// Command kubeletapi serves the container logs and the port forwarding of a real node to kube-apiserver, with the kubelet's own
// libraries. test/real/kubelet runs the pods. This is a separate program to keep those libraries out of the product's module.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apiserver/pkg/util/flushwriter"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	cri "k8s.io/cri-api/pkg/apis"
	runtimev1 "k8s.io/cri-api/pkg/apis/runtime/v1"
	"k8s.io/cri-client/pkg/logs"
	conversion "k8s.io/kubernetes/pkg/apis/core/v1"
)

func main() {
	address := flag.String("address", "", "the node's address and the kubelet's port")
	flag.Parse()
	config, err := clientcmd.BuildConfigFromFlags("", "/state/kubeconfig")
	if err != nil {
		log.Fatal(err)
	}
	config.QPS = -1
	s := server{typedcorev1.NewForConfigOrDie(config)}
	http.HandleFunc("GET /containerLogs/{namespace}/{pod}/{container}", s.serveLog)
	http.HandleFunc("/portForward/{namespace}/{pod}", s.servePortForward)
	// The lab's kube-apiserver does not verify kubelets, so any certificate will do.
	log.Fatal(http.ListenAndServeTLS(*address, "/state/pki/apiserver.crt", "/state/pki/apiserver.key", nil))
}

type server struct{ api typedcorev1.PodsGetter }

func (s server) serveLog(w http.ResponseWriter, r *http.Request) {
	var options corev1.PodLogOptions
	query := r.URL.Query()
	if err := conversion.Convert_url_Values_To_v1_PodLogOptions(&query, &options, nil); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	pods := s.api.Pods(r.PathValue("namespace"))
	pod, err := pods.Get(r.Context(), r.PathValue("pod"), metav1.GetOptions{})
	if err != nil {
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	}
	name := r.PathValue("container")
	status := containerStatus(pod, name)
	if status.State.Running == nil && status.State.Terminated == nil && status.LastTerminationState.Terminated == nil {
		http.Error(w, fmt.Sprintf("container %q in pod %q is waiting to start: ContainerCreating", name, pod.Name), http.StatusBadRequest)
		return
	}
	out := flushwriter.Wrap(w)
	_, _ = out.Write(nil) // like the kubelet, send the header before the first line
	file := fmt.Sprintf("/var/lib/kubelet/pods/%s/logs/%s/%d.log", pod.UID, name, status.RestartCount)
	err = logs.ReadLogs(r.Context(), nil, file, name, logs.NewLogOptions(&options, time.Now()), podRuntime{pods: pods, pod: pod.Name}, out, out)
	if err != nil {
		_, _ = fmt.Fprint(out, err) // the kubelet also appends an error to the log
	}
}

// containerStatus is empty until the kubelet has reported one.
func containerStatus(pod *corev1.Pod, name string) corev1.ContainerStatus {
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if status.Name == name {
			return status
		}
	}
	return corev1.ContainerStatus{}
}

// podRuntime has the only method of a container runtime that ReadLogs calls, to learn when to stop following.
type podRuntime struct {
	cri.RuntimeService
	pods typedcorev1.PodInterface
	pod  string
}

func (r podRuntime) ContainerStatus(ctx context.Context, name string, _ bool) (*runtimev1.ContainerStatusResponse, error) {
	state := runtimev1.ContainerState_CONTAINER_EXITED
	pod, err := r.pods.Get(ctx, r.pod, metav1.GetOptions{})
	if err == nil && containerStatus(pod, name).State.Running != nil {
		state = runtimev1.ContainerState_CONTAINER_RUNNING
	}
	return &runtimev1.ContainerStatusResponse{Status: &runtimev1.ContainerStatus{State: state}}, nil
}
