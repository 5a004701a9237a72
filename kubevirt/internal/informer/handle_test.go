package informer

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

func TestEverythingIsAskedForAsJSON(t *testing.T) {
	accepted := make(chan string, 1)
	server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
		accepted <- r.Header.Get("Accept")
		return http.StatusOK, `{"metadata":{"resourceVersion":"1"},"items":[]}`
	})
	clients, err := kubeapi.NewClients(&rest.Config{Host: server.URL})
	require.NoError(t, err)
	from := &source[model.WirePVC, *model.PVC, *model.WirePVC]{
		client: clients.Kube.CoreV1().RESTClient(), path: "/api/v1/namespaces/cp1/persistentvolumeclaims", pageSlots: make(chan struct{}, 1), onResponse: func(error) {},
	}
	_, err = from.list(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	require.NotContains(t, <-accepted, "protobuf", "claims are decoded from JSON")
}
