package redfish

import (
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

type metrics struct {
	requests  *prometheus.CounterVec
	latency   *prometheus.HistogramVec
	running   prometheus.Gauge
	panics    prometheus.Counter
	dropped   prometheus.Counter // events
	lockedOut prometheus.Counter

	mu     sync.RWMutex
	series map[seriesKey]series // avoids hashing labels on every request
}

type seriesKey struct {
	route, method string
	status        int
}

type series struct {
	requests prometheus.Counter
	latency  prometheus.Observer
}

func newMetrics(registry prometheus.Registerer) *metrics {
	m := &metrics{
		series: map[seriesKey]series{},
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kubevirt_redfish_http_requests_total", Help: "Requests by route, method and status.",
		}, []string{"route", "method", "status"}),
		latency: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "kubevirt_redfish_http_request_duration_seconds", Help: "Request latency by route and method.",
			Buckets: []float64{.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10},
		}, []string{"route", "method"}),
		running: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "kubevirt_redfish_http_requests_running", Help: "Requests in flight.",
		}),
		panics: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "kubevirt_redfish_panics_total", Help: "Handler panics, each returned as a 500.",
		}),
		dropped: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "kubevirt_redfish_events_dropped_total", Help: "Events dropped because a subscriber was too slow.",
		}),
		lockedOut: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "kubevirt_redfish_logins_locked_out_total", Help: "Logins refused because of a lockout.",
		}),
	}
	registry.MustRegister(m.requests, m.latency, m.running, m.panics, m.dropped, m.lockedOut)
	return m
}

// observe counts a request. Unknown URIs and methods share a label value, which bounds cardinality.
func (m *metrics) observe(r *route, method string, status int, elapsed time.Duration) {
	path := "none"
	if r != nil {
		path = r.path
	}
	if !knownMethods[method] {
		method = "other"
	}
	m.running.Dec()
	s := m.seriesFor(seriesKey{path, method, status})
	s.requests.Inc()
	s.latency.Observe(elapsed.Seconds())
}

func (m *metrics) seriesFor(k seriesKey) series {
	m.mu.RLock()
	found, ok := m.series[k]
	m.mu.RUnlock()
	if ok {
		return found
	}
	created := series{m.requests.WithLabelValues(k.route, k.method, strconv.Itoa(k.status)), m.latency.WithLabelValues(k.route, k.method)}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.series[k] = created
	return created
}

func (m *metrics) eventsDropped(events int) { m.dropped.Add(float64(events)) }
