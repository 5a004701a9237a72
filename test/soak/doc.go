// Package soak runs two replica processes on one simulator for a long time, through API outages and kills, while clients
// provision VMs. Every acknowledged action must happen or visibly fail, and no object, goroutine or memory may leak.
//
// TestSoak runs only with the flag -soak:
//
//	go test -count=1 -v -timeout 0 ./test/soak -run TestSoak -soak -duration 2m -vms 200 -clients 10
//
// TestRollingRestart replaces both replicas under load, and must lose no request. It does so once, or ten times with -soak.
//
// It may import the harness and any package that is not internal.
//
// Read first: TestSoak, and the flows in flow_test.go.
package soak
