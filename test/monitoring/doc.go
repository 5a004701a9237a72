// Package monitoring tests the alerting rules and the dashboard in manifests/chart/files/monitoring against the metrics
// that the server and the controller export.
//
// The tests that evaluate or parse PromQL need the path of promtool in PROMTOOL; `make test-alerts` sets it.
package monitoring
