// Package apply sends the calls and patches of package plan to the API server and caches the responses. It also
// detects KubeVirt's capabilities, and creates Kubernetes Events in the background. It must not import media or render.
//
// Read first: [Client.ExecuteReset], [Client.Do], [Client.ClassifyError].
package apply
