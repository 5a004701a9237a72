package soak

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// rolloutSpec is the part of a Deployment that decides how its pods are replaced.
type rolloutSpec struct {
	replicas, maxSurge, maxUnavailable int
	readiness                          corev1.HTTPGetAction
	preStop, gracePeriod               time.Duration
}

// legacyRollout has the defaults of Kubernetes and the legacy implementation's probe.
var legacyRollout = rolloutSpec{
	replicas: 2, maxSurge: 1, gracePeriod: 30 * time.Second,
	readiness: corev1.HTTPGetAction{Scheme: corev1.URISchemeHTTPS, Port: intstr.FromString("redfish"), Path: "/redfish/v1/"},
}

func shippedRollout(t *testing.T) rolloutSpec {
	t.Helper()
	text, err := manifests.Files.ReadFile("base/server/deployment.yaml")
	require.NoError(t, err)
	var d appsv1.Deployment
	require.NoError(t, yaml.Unmarshal(text, &d))
	require.NotEqual(t, appsv1.RecreateDeploymentStrategyType, d.Spec.Strategy.Type)
	pod, update := d.Spec.Template.Spec, ptr.Deref(d.Spec.Strategy.RollingUpdate, appsv1.RollingUpdateDeployment{})
	spec := rolloutSpec{
		replicas: int(*d.Spec.Replicas), readiness: *pod.Containers[0].ReadinessProbe.HTTPGet,
		gracePeriod: time.Duration(ptr.Deref(pod.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)) * time.Second,
	}
	scale := func(value *intstr.IntOrString, roundUp bool) int {
		n, err := intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(value, intstr.FromString("25%")), spec.replicas, roundUp)
		require.NoError(t, err)
		return n
	}
	spec.maxSurge, spec.maxUnavailable = scale(update.MaxSurge, true), scale(update.MaxUnavailable, false)
	if hooks := pod.Containers[0].Lifecycle; hooks != nil && hooks.PreStop != nil {
		spec.preStop = time.Duration(hooks.PreStop.Sleep.Seconds) * time.Second
	}
	return spec
}

// deployment acts as the Deployment controller and the kubelet.
type deployment struct {
	rolloutSpec
	service *service
	flags   []string
	ready   []*pod
}

type pod struct {
	*harness.Process
	addresses map[string]string // by port name
}

// rollOut replaces all pods and waits until the old ones have exited. It probes without a pause, so that a new pod gets
// traffic as early as any probe period would allow.
func (d *deployment) rollOut(t *testing.T) {
	t.Helper()
	replaced, old := d.ready, d.ready
	var starting []*pod
	d.ready = nil
	poll.Until(t, func() bool {
		for len(starting)+len(d.ready) < min(d.replicas, d.replicas+d.maxSurge-len(old)) {
			starting = append(starting, d.start(t))
		}
		if i := slices.IndexFunc(starting, func(p *pod) bool { return d.probe(t.Context(), p) }); i >= 0 {
			d.service.add(starting[i].addresses["redfish"])
			d.ready = append(d.ready, starting[i])
			starting = slices.Delete(starting, i, i+1)
		}
		for ; len(old) > 0 && len(old)+len(d.ready) > d.replicas-d.maxUnavailable; old = old[1:] {
			d.terminate(old[0])
		}
		return len(d.ready) == d.replicas
	}, *patience, 20*time.Millisecond, "the new pods do not become ready")
	for _, p := range replaced {
		require.Zero(t, p.Exit(t), "the server must exit by itself within the grace period")
	}
}

func (d *deployment) start(t *testing.T) *pod {
	t.Helper()
	address := harness.FreeAddress(t)
	server := harness.Product(t).Listen(t, address, []string{"LOG_LEVEL=warn", e2e.InPod}, append([]string{"serve"}, d.flags...)...)
	return &pod{server.Process, map[string]string{"redfish": address, "metrics": strings.TrimPrefix(server.Metrics.URL, "http://")}}
}

// probe has the kubelet's default timeout.
func (d *deployment) probe(ctx context.Context, p *pod) bool {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	scheme := strings.ToLower(string(cmp.Or(d.readiness.Scheme, corev1.URISchemeHTTP)))
	client := harness.Client{URL: scheme + "://" + p.addresses[d.readiness.Port.String()]}
	response, err := client.Send(ctx, "GET "+d.readiness.Path, nil)
	return err == nil && response.Status == http.StatusOK
}

func (d *deployment) terminate(p *pod) {
	d.service.removeLater(p.addresses["redfish"])
	time.AfterFunc(d.preStop, func() { _ = p.Signal(syscall.SIGTERM) }) // rollOut checks the exit code
	time.AfterFunc(d.gracePeriod, p.Kill)
}
