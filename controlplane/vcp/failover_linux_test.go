package vcp

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// withRealSize gives a pod about as many fields and bytes as a launcher has.
func withRealSize(pod corev1.Pod) corev1.Pod {
	container := pod.Spec.Containers[0]
	container.Resources.Requests[corev1.ResourceCPU] = resource.MustParse("100m")
	for i := range 12 {
		name := fmt.Sprint("a-name-of-ordinary-length-", i)
		container.Args = append(container.Args, name, name)
		container.Env = append(container.Env, corev1.EnvVar{Name: name, Value: name})
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: name})
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: name, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}})
	}
	pod.Spec.Containers = []corev1.Container{container, {Name: "log", Args: container.Args}}
	pod.Spec.NodeSelector = map[string]string{corev1.LabelArchStable: "amd64"}
	pod.ManagedFields = []metav1.ManagedFieldsEntry{{FieldsV1: metav1.NewFieldsV1(strings.Repeat(" ", 8000))}}
	return pod
}

// scheduledPods spreads the members over the 30 nodes, and adds two other pods for each control plane.
func (f *testFleet) scheduledPods() (pods []corev1.Pod) {
	antiAffinity := &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{vmpolicy.AntiAffinity(vmpolicy.LauncherLabels("prod"))},
	}}
	for _, o := range f.objects {
		if pod, isPod := o.(*corev1.Pod); isPod {
			spec := corev1.PodSpec{Affinity: antiAffinity, Containers: requesting(fmt.Sprint(4+len(pods)/3%13, "Gi"))}
			pods = append(pods, corev1.Pod{ObjectMeta: pod.ObjectMeta, Spec: spec})
		}
	}
	for i := range 2 * len(f.requests) {
		owned := metav1.ObjectMeta{OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Controller: new(true)}}}
		pods = append(pods, corev1.Pod{ObjectMeta: owned, Spec: corev1.PodSpec{Containers: requesting(fmt.Sprint(64+i%997, "Mi"))}})
	}
	for i := range pods {
		pods[i].Spec.NodeName = fixture.Node(i % 30).Name
	}
	return pods
}

// listServer serves the lists of Nodes and pods from pages that are ready, so that it takes little CPU time itself.
type listServer struct {
	// pages maps a path and a continue token to the response.
	pages    sync.Map
	requests atomic.Int32
}

func (s *listServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.requests.Add(1)
	page, _ := s.pages.Load(r.URL.Path + r.URL.Query().Get("continue"))
	w.Header().Set("Content-Type", runtime.ContentTypeProtobuf)
	_, _ = w.Write(page.([]byte))
}

func (s *listServer) setPage(t testing.TB, key, kind string, list runtime.Object) {
	list.GetObjectKind().SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(kind))
	page, err := runtime.Encode(protobuf.NewSerializer(hosting.Scheme(), hosting.Scheme()), list)
	require.NoError(t, err)
	s.pages.Store(key, page)
}

func (s *listServer) setNodes(t testing.TB, memory string) {
	nodes := &corev1.NodeList{}
	for i := range 30 {
		nodes.Items = append(nodes.Items, *fixture.Node(i))
		nodes.Items[i].Status.Allocatable[corev1.ResourceMemory] = resource.MustParse(memory)
	}
	s.setPage(t, "/api/v1/nodes", "NodeList", nodes)
}

// serveLists replaces f.Live with a real client of the server that it returns.
func (f *testFleet) serveLists(t testing.TB) *listServer {
	s, token := &listServer{}, ""
	chunks := slices.Collect(slices.Chunk(f.scheduledPods(), hosting.PageSize))
	for i, chunk := range chunks {
		page := &corev1.PodList{}
		for _, pod := range chunk {
			page.Items = append(page.Items, withRealSize(pod))
		}
		if i < len(chunks)-1 {
			page.Continue = strconv.Itoa(i)
		}
		s.setPage(t, "/api/v1/pods"+token, "PodList", page)
		token = page.Continue
	}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	live, err := client.New(&rest.Config{Host: server.URL, QPS: -1}, client.Options{Scheme: hosting.Scheme(), Mapper: testrestmapper.TestOnlyStaticRESTMapper(hosting.Scheme())})
	require.NoError(t, err)
	f.Live = live
	return s
}

// round returns the CPU time of a round without its reconciles, and the number of status writes that it has caused.
func (f *testFleet) round(t testing.TB) (cpu time.Duration, writes int) {
	before := processCPU(t)
	conditions, err := f.failover.check(t.Context())
	require.NoError(t, err)
	cpu = processCPU(t) - before
	f.failover.publish(conditions)
	writes, _ = f.resync(t)
	return cpu, writes
}

func TestFailoverRoundListsOnceAndWritesOnlyChanges(t *testing.T) {
	f := newFleet(t, 4, inOwnNamespaces)
	server := f.serveLists(t)
	server.setNodes(t, "128Gi")
	for _, want := range []int{4, 0} {
		_, writes := f.round(t)
		require.Equal(t, want, writes)
		require.EqualValues(t, 2, server.requests.Swap(0))
	}
}

func controllerMemoryLimit(t testing.TB) int64 {
	text, err := os.ReadFile("../../manifests/chart/values.yaml")
	require.NoError(t, err)
	var values struct {
		Controller struct{ Resources corev1.ResourceRequirements }
	}
	require.NoError(t, yaml.Unmarshal(text, &values))
	return values.Controller.Resources.Limits.Memory().Value()
}

// BenchmarkFailoverOf1000ControlPlanes has 5,000 pods on 30 nodes. The pods of a node request about 1,035Gi. The search takes
// longest where the other nodes have just about enough room for them.
func BenchmarkFailoverOf1000ControlPlanes(b *testing.B) {
	const maxCPU = 2 * time.Second
	f := newFleet(b, 1000, inOwnNamespaces)
	server := f.serveLists(b)
	var slowest time.Duration
	reasons := map[string]int{}
	for _, nodeMemory := range []string{"2Ti", "1100Gi", "1090Gi", "1080Gi", "1060Gi", "1Ti"} {
		server.setNodes(b, nodeMemory)
		first, _ := f.round(b)
		second, writes := f.round(b)
		require.Zero(b, writes)
		slowest = max(slowest, first, second)
		for _, c := range *f.failover.reports.Load() {
			reasons[c.reason]++
		}
	}
	var usage syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(slowest.Seconds(), "cpu-s")
	b.ReportMetric(float64(usage.Maxrss)/1024, "peak-rss-MiB")
	require.Positive(b, min(reasons[v1alpha1.ReasonRoomAvailable], reasons[v1alpha1.ReasonRoomUsedUp]))
	require.LessOrEqual(b, slowest, maxCPU)
	require.Less(b, usage.Maxrss*1024, controllerMemoryLimit(b), "with the cache, and the pages that the test serves")
}
