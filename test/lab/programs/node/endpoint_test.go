package node

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/cache"
	v1 "kubevirt.io/api/core/v1"
)

func TestRequestWaitsForACacheThatHasNotSeenTheVMIRun(t *testing.T) {
	for next, want := range map[v1.VirtualMachineInstancePhase]int{
		v1.Running: http.StatusAccepted, v1.Failed: http.StatusConflict, v1.Scheduled: http.StatusConflict,
	} {
		synctest.Test(t, func(t *testing.T) {
			f := &Fleet{
				address: map[string]string{"node-1": ""},
				nodes:   cache.NewStore(cache.MetaNamespaceKeyFunc), vmis: cache.NewIndexer(cache.MetaNamespaceKeyFunc, nil),
			}
			require.NoError(t, f.nodes.Add(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-1"}}))
			setCachedPhase := func(phase v1.VirtualMachineInstancePhase) {
				require.NoError(t, f.vmis.Update(&v1.VirtualMachineInstance{
					ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "vm"},
					Status:     v1.VirtualMachineInstanceStatus{NodeName: "node-1", Phase: phase},
				}))
			}
			setCachedPhase(v1.Scheduled)
			request, response := httptest.NewRequestWithContext(t.Context(), http.MethodPut, "/", nil), httptest.NewRecorder()
			request.SetPathValue("namespace", "ns")
			request.SetPathValue("name", "vm")

			done := make(chan struct{})
			go func() { f.withVMI(serveAccepted)(response, request); close(done) }()
			time.Sleep(time.Second)
			setCachedPhase(next)
			<-done

			require.Equal(t, want, response.Code, next)
		})
	}
}
