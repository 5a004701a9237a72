// Package history checks with porcupine that writes to two replicas with lagging watches are linearizable: no
// acknowledged write is lost or reordered, and every no-op and rejection is right at some moment of its request.
//
// A replica answers GET from its cache, so the history observes VMs in the simulator instead. The replicas are
// processes. To test another build, set E2E_BINARY to its absolute path:
//
//	E2E_BINARY=/path/to/kubevirt-redfish go test -count=1 ./test/history -seed 7 -rounds 10
//
// It may import the harness and any package that is not internal. Read first: state and step in model_test.go.
package history
