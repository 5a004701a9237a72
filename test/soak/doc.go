// Package soak runs two replica processes on one simulator for a long time, through API outages and kills, while clients
// provision VMs. Every acknowledged action must happen or visibly fail, and no object, goroutine or memory may leak.
//
// The test runs only with the flag -soak:
//
//	go test -count=1 -v -timeout 0 ./test/soak -soak -duration 2m -vms 200 -clients 10
//
// It may import any package that is not internal. Read first: TestSoak, and the flows in flow_test.go.
package soak
