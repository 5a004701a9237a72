// Package neighbours runs the product beside real Argo CD, Velero, Traefik and Helm 3, on the lab: make test-neighbours.
// The settings come from the manual and its examples, so the tests check those too.
//
// install.sh gets the programs. They run as local processes and as the cluster's administrator, in the network namespace
// of test/e2e/isolate.sh. The product runs under the chart's service accounts. A cluster can have only one release of
// the chart, so no test is parallel.
package neighbours
