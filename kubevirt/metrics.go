package kubevirt

import (
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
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

var (
	importsMetric = prometheus.NewDesc("kubevirt_redfish_imports",
		"Virtual media devices whose latest import is running, or has failed within the last hour.", []string{"state"}, nil)
	importAgeMetric = prometheus.NewDesc("kubevirt_redfish_oldest_import_age_seconds", "Age of the oldest running import; 0 if there is none.", nil, nil)
	startsMetric    = prometheus.NewDesc("kubevirt_redfish_pending_starts", "Accepted power-ons that wait for an import or for the previous VMI.", nil, nil)
	startAgeMetric  = prometheus.NewDesc("kubevirt_redfish_oldest_pending_start_age_seconds", "Age of the oldest pending start; 0 if there is none.", nil, nil)
)

// taskCollector counts imports and pending starts in the cache on each scrape, so all replicas report the same values.
// The number of series is fixed.
type taskCollector struct{ backend *Backend }

func (c taskCollector) Describe(out chan<- *prometheus.Desc) { prometheus.DescribeByCollect(c, out) }

func (c taskCollector) Collect(out chan<- prometheus.Metric) {
	var running, failed, starts tally
	now := c.backend.Now()
	for _, m := range c.backend.store.Exposed(func(m *model.Machine) bool { return m.PendingStart.IsWaiting() || m.Media != nil }) {
		if m.PendingStart.IsWaiting() {
			starts.add(now.Sub(m.PendingStart.Since))
		}
		for _, task := range render.ImportTasks(m, now) {
			if task.State == redfish.TaskRunning {
				running.add(now.Sub(task.Started))
			} else if task.Failed {
				failed.count++
			}
		}
	}
	out <- prometheus.MustNewConstMetric(importsMetric, prometheus.GaugeValue, running.count, "running")
	out <- prometheus.MustNewConstMetric(importsMetric, prometheus.GaugeValue, failed.count, "failed")
	out <- prometheus.MustNewConstMetric(importAgeMetric, prometheus.GaugeValue, running.oldest.Seconds())
	out <- prometheus.MustNewConstMetric(startsMetric, prometheus.GaugeValue, starts.count)
	out <- prometheus.MustNewConstMetric(startAgeMetric, prometheus.GaugeValue, starts.oldest.Seconds())
}

type tally struct {
	count  float64
	oldest time.Duration
}

func (t *tally) add(age time.Duration) { t.count, t.oldest = t.count+1, max(t.oldest, age) }
