package preflight

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// minuteOfWrites returns a writer that ran for a minute from the given second.
func minuteOfWrites(node string, second int64, message string) writerRun {
	ended := &corev1.ContainerStateTerminated{Message: message, StartedAt: metav1.Unix(second, 0), FinishedAt: metav1.Unix(second+60, 0)}
	status := corev1.ContainerStatus{Name: writerPrefix + "0", State: corev1.ContainerState{Terminated: ended}}
	return writerRun{pod: &corev1.Pod{Spec: corev1.PodSpec{NodeName: node}, Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{status}}}}
}

func withoutFixes(report preflight.Report) string {
	var lines strings.Builder
	for _, result := range report {
		lines.WriteString(string(result.Status) + " " + result.Reason + "\n")
	}
	return lines.String()
}

func TestAClassPassesOnlyIfAllWritersWereFastAtOnce(t *testing.T) {
	const fast, slow = `{"writes": 9, "p99Ms": 9.9}`, `{"writes": 9, "p99Ms": 10}`
	for name, c := range map[string]struct {
		runs []writerRun
		want string
	}{
		"fast": {
			[]writerRun{minuteOfWrites("b", 0, fast), minuteOfWrites("a", 20, fast), minuteOfWrites("b", 50, fast)},
			"Passed Class nvme on a: .*\nPassed Class nvme on b, slowest of 2 writers: .*\n",
		},
		"one is slow": {
			[]writerRun{minuteOfWrites("a", 0, fast), minuteOfWrites("a", 0, slow)},
			"Failed Class nvme on a, slowest of 2 writers: .*too slow.*\n",
		},
		"one after another": {
			[]writerRun{minuteOfWrites("a", 0, fast), minuteOfWrites("a", 30, fast), minuteOfWrites("a", 70, fast)},
			"Passed .*\nWarning Only 2 of 3 writers ran at the same time.*\n",
		},
		"one never ran": {
			[]writerRun{minuteOfWrites("a", 0, fast), {err: context.DeadlineExceeded}},
			"Passed .*\nNotChecked 1 of 2 writers gave no result: context deadline exceeded.*\n",
		},
	} {
		t.Run(name, func(t *testing.T) { require.Regexp(t, "^"+c.want+"$", withoutFixes(judgeWriters("nvme", c.runs))) })
	}
}

func TestAMissingClassFailsWithoutAJob(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(&storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "nvme"}}).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
			t.Error("a Job was created")
			return nil
		},
	}).Build()
	p := Prober{Client: c, Options: Options{Management: ManagementOptions{StorageClass: "nmve", EtcdMembers: 3}, Latency: LatencyOptions{Timeout: time.Second}}}
	report, err := p.RunManagement(t.Context(), "clusters")
	require.NoError(t, err)
	require.Equal(t, "Failed The StorageClass nmve does not exist.\n", withoutFixes(report))
	require.Equal(t, "set --etcd-storage-class to one of nvme", report[0].Fix)
}

func TestAManagementClusterDoesNotPassUnmeasured(t *testing.T) {
	denied := apierrors.NewForbidden(schema.GroupResource{Resource: "jobs"}, "", errors.New("denied"))
	c := fake.NewClientBuilder().WithObjects(&storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "nvme"}}).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return denied },
		Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error { return denied },
	}).Build()
	p := Prober{Client: c, Options: Options{Management: ManagementOptions{StorageClass: "nvme", EtcdMembers: 3}}}
	_, err := p.RunManagement(t.Context(), "clusters")
	require.EqualError(t, err, "failed to measure the StorageClass nvme: 3 of 3 writers gave no result: jobs is forbidden: denied; "+
		"allow creating and deleting Jobs, and listing pods, in the namespace")
}

func TestALoadBalancerServiceWithoutAnAddressGetsAWarning(t *testing.T) {
	service := func(namespace, name string, kind corev1.ServiceType, ingress ...corev1.LoadBalancerIngress) *corev1.Service {
		return &corev1.Service{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: corev1.ServiceSpec{Type: kind},
			Status: corev1.ServiceStatus{LoadBalancer: corev1.LoadBalancerStatus{Ingress: ingress}},
		}
	}
	c := fake.NewClientBuilder().WithObjects(
		service("clusters", "api", corev1.ServiceTypeLoadBalancer, corev1.LoadBalancerIngress{Hostname: "lb.example.com"}),
		service("clusters", "pending", corev1.ServiceTypeLoadBalancer),
		service("clusters", "etcd", corev1.ServiceTypeClusterIP),
		service("other", "foreign", corev1.ServiceTypeLoadBalancer),
	).Build()
	p := Prober{Client: c}
	require.Equal(t, "Warning The LoadBalancer Service pending has no address.\nPassed These LoadBalancer Services have an address: api.\n",
		withoutFixes(p.checkLoadBalancers(t.Context(), "clusters")))
	require.Empty(t, p.checkLoadBalancers(t.Context(), "empty"))

	p.Client = interceptor.NewClient(c, interceptor.Funcs{List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
		return errors.New("forbidden")
	}})
	require.Equal(t, "NotChecked Failed to list the Services: forbidden.\n", withoutFixes(p.checkLoadBalancers(t.Context(), "clusters")))
}
