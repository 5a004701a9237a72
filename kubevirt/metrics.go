package kubevirt

import (
	"net/http"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
)

type metrics struct {
	requests       *prometheus.CounterVec
	watchLag       prometheus.Histogram
	apiUp          prometheus.Gauge
	riskyResets    *prometheus.CounterVec
	ambiguousNames prometheus.Gauge
}

func newMetrics(registry prometheus.Registerer) *metrics {
	m := &metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kubevirt_redfish_api_requests_total", Help: "Requests to the Kubernetes API server by method and status code; the code is 0 without a response.",
		}, []string{"method", "code"}),
		watchLag: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "kubevirt_redfish_watch_lag_seconds", Help: "Time from the API server's response to a write until the cache reflected it.",
			Buckets: []float64{.001, .005, .01, .025, .05, .1, .25, .5, 1, 2},
		}),
		apiUp: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "kubevirt_redfish_api_up", Help: "1 while the Kubernetes API server responds to lists and watches.",
		}),
		ambiguousNames: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "kubevirt_redfish_ambiguous_system_ids", Help: "VM names that are exposed in several namespaces; 0 unless system IDs are in the legacy form.",
		}),
		riskyResets: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kubevirt_redfish_risky_resets_total", Help: "Resets of a ready control-plane member while another member was down, by result (warned or refused).",
		}, []string{"result"}),
	}
	m.riskyResets.WithLabelValues(resultWarned) // start at 0, so that the first reset is an increase
	m.riskyResets.WithLabelValues(resultRefused)
	registry.MustRegister(m.riskyResets, m.requests, m.watchLag, m.apiUp, m.ambiguousNames)
	return m
}

// countRequests wraps the transport to the API server.
func (m *metrics) countRequests(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		code := 0
		if response != nil {
			code = response.StatusCode
		}
		m.requests.WithLabelValues(r.Method, strconv.Itoa(code)).Inc()
		return response, err
	})
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }
