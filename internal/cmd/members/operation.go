package members

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

// BMCOptions configures the connection to the members' BMC.
type BMCOptions struct {
	// TLS is nil for the system CAs.
	TLS *tls.Config
	// Interval is the delay before each poll. The default of 1 s lets all replicas see a change.
	Interval time.Duration
}

// ErrChecksFailed is returned before the first change to a member.
var ErrChecksFailed = errors.New("nothing was changed; checks failed")

// operation changes one member through Redfish. check changes nothing.
type operation interface {
	check(context.Context) error
	run(context.Context) error
}

// apply runs an operation on all members in parallel. It changes nothing unless all pass their checks; after that, one
// failure does not stop the others. verb completes "failed to".
func (p *ControlPlane) apply(ctx context.Context, out io.Writer, o BMCOptions, verb string, create func(*tracker) operation) error {
	client, progress := newClient(o.TLS), log.New(out, "", 0)
	defer client.CloseIdleConnections()
	trackers, operations := make([]*tracker, len(p.Members)), make([]operation, len(p.Members))
	for i, m := range p.Members {
		trackers[i] = &tracker{bmc: bmc{m, client}, interval: cmp.Or(o.Interval, time.Second), progress: progress}
		operations[i] = create(trackers[i])
	}
	if failed := runAll(trackers, func(i int) error { return operations[i].check(ctx) }); failed != "" {
		return fmt.Errorf("%w for %s", ErrChecksFailed, failed)
	}
	if failed := runAll(trackers, func(i int) error { return operations[i].run(ctx) }); failed != "" {
		return fmt.Errorf("failed to %s %s", verb, failed)
	}
	return nil
}

// runAll runs step concurrently and returns the failed members in the format of --member.
func runAll(trackers []*tracker, step func(index int) error) string {
	var running sync.WaitGroup
	failed := make([]string, len(trackers))
	for i, t := range trackers {
		running.Go(func() {
			if err := step(i); err != nil {
				failed[i] = t.Name
				t.report("failed: " + err.Error())
			}
		})
	}
	running.Wait()
	return strings.Join(slices.DeleteFunc(failed, func(name string) bool { return name == "" }), ",")
}

// tracker polls one member's BMC and prints its progress.
type tracker struct {
	bmc
	interval time.Duration
	progress *log.Logger
	lastLine string
}

// report prints text unless it repeats the last line.
func (t *tracker) report(text string) {
	if text != t.lastLine {
		t.lastLine = text
		t.progress.Printf("%s: %s", t.Name, text)
	}
}

// poll gets path after the interval. It retries during an outage, because the BMC keeps its state.
func (t *tracker) poll(ctx context.Context, path string) (resource, error) {
	for {
		select {
		case <-ctx.Done():
			return resource{}, ctx.Err()
		case <-time.After(t.interval):
		}
		res, err := t.send(ctx, http.MethodGet, path, nil)
		if err == nil || isPermanent(err) || ctx.Err() != nil {
			return res, err
		}
		t.report("retrying: " + err.Error())
	}
}
