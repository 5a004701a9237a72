// Package chart tests what the Helm chart and the kustomize overlays render, without a cluster. The tests of the chart
// need the path of helm in HELM, which make test-chart sets.
package chart
