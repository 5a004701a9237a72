package bench

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// startCluster starts a stub API server for the fleet and returns its kubeconfig.
func startCluster(t testing.TB, m fleet) (kubeconfig string) {
	t.Helper()
	config := &rest.Config{BearerToken: "bench"}
	cluster := startRole(t, "cluster", strconv.Itoa(m.count), strconv.Itoa(m.namespaces))
	cluster.readReport(t, &config.Host)
	cluster.readReport(t, &config.CAData)
	return harness.KubeconfigFile(t, config)
}

// serveCluster is the stub API server role. It serves paginated lists of pre-encoded objects over HTTP/2, and idle
// watches, and accepts dry runs. It reports its URL and its certificate.
func serveCluster(ctx context.Context, args []string, report func(any)) {
	m := parseFleet(args)
	router := http.NewServeMux()
	for _, k := range []kind{vmKind, vmiKind} {
		objects := m.objects(k)
		router.HandleFunc("GET /apis/kubevirt.io/v1/namespaces/{namespace}/"+k.plural, func(w http.ResponseWriter, r *http.Request) {
			serveListOrWatch(ctx, w, r, objects[r.PathValue("namespace")])
		})
	}
	// Without an answer, the server would keep retrying the detection of KubeVirt's capabilities in every namespace.
	router.HandleFunc("PATCH /apis/kubevirt.io/v1/namespaces/{namespace}/virtualmachines/{name}", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(m.placeholders(0).Replace(vmKind.template)))
	})
	for _, emptyPath := range []string{
		"/apis/kubevirt.io/v1/kubevirts",
		"/api/v1/namespaces/{namespace}/persistentvolumeclaims",
		"/api/v1/namespaces/{namespace}/events",
		"/apis/cdi.kubevirt.io/v1beta1/namespaces/{namespace}/datavolumes",
	} {
		router.HandleFunc("GET "+emptyPath, func(w http.ResponseWriter, r *http.Request) { serveListOrWatch(ctx, w, r, nil) })
	}
	server := httptest.NewUnstartedServer(router)
	server.EnableHTTP2 = true
	server.StartTLS()
	report(server.URL)
	report(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	<-ctx.Done()
	server.CloseClientConnections()
}

func parseFleet(args []string) fleet {
	count, err := strconv.Atoi(args[0])
	must(err)
	namespaces, err := strconv.Atoi(args[1])
	must(err)
	return fleet{count, namespaces}
}

func serveListOrWatch(ctx context.Context, w http.ResponseWriter, r *http.Request, objects [][]byte) {
	w.Header().Set("Content-Type", "application/json")
	query := r.URL.Query()
	if query.Get("watch") == "true" {
		w.(http.Flusher).Flush()
		select {
		case <-ctx.Done():
		case <-r.Context().Done():
		}
		return
	}
	from, _ := strconv.Atoi(query.Get("continue")) // none on the first page
	limit, err := strconv.Atoi(query.Get("limit"))
	if err != nil {
		limit = len(objects)
	}
	_, _ = w.Write(encodePage(objects, from, limit))
}

func encodePage(objects [][]byte, from, limit int) []byte {
	end := min(from+limit, len(objects))
	next := ""
	if end < len(objects) {
		next = fmt.Sprintf(`,"continue":"%d","remainingItemCount":%d`, end, len(objects)-end)
	}
	text := fmt.Appendf(nil, `{"apiVersion":"v1","kind":"List","metadata":{"resourceVersion":"%d"%s},"items":[`, lastVersion, next)
	for i := from; i < end; i++ {
		if i > from {
			text = append(text, ',')
		}
		text = append(text, objects[i]...)
	}
	return append(text, "]}"...)
}
