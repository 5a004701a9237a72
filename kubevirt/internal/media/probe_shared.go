package media

import (
	"context"
	"maps"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
)

// sharedProbeTTL is how long after its end a probe answers further dry runs.
const sharedProbeTTL = 5 * time.Second

// probeKey is all that the check of an ISO depends on.
type probeKey struct {
	namespace, certConfigMap string
	url, userName, password  string
	unverified               bool
	prober                   *imagesource.Prober // a reload of the configuration replaces it
}

func (p sourceProbe) key() probeKey {
	return probeKey{
		namespace: p.namespace, certConfigMap: p.settings.CertConfigMap, prober: p.settings.prober,
		url: p.source.URL, userName: p.source.UserName, password: p.source.Password, unverified: p.source.Unverified,
	}
}

// sharedProbes lets the dry runs for many VMs ask an image server once. The zero value is ready to use.
type sharedProbes struct {
	mu     sync.Mutex
	probes map[probeKey]*sharedProbe
}

// sharedProbe is guarded by the lock of sharedProbes. Once done is closed, only vms changes.
type sharedProbe struct {
	done chan struct{}
	// result is nil while the probe runs, and if its request was cancelled.
	result  *probeResult
	expires time.Time
	// vms holds the names of the VMs that have asked for the result.
	vms map[string]bool
}

func (s *sharedProbe) isExpired(now time.Time) bool { return s.result != nil && !now.Before(s.expires) }

// canAnswer is false for a VM that has already got this probe's failure, because its user may have repaired the source.
func (s *sharedProbe) canAnswer(vm string, now time.Time) bool {
	hasFailed := s.result != nil && (s.result.refusal.Exists() || s.result.doubt != nil)
	isRetry := hasFailed && s.vms[vm]
	return !isRetry && !s.isExpired(now)
}

// runShared is runPatiently for the dry run of a VM. It takes the result of an equal probe that runs or has just ended.
func (p sourceProbe) runShared(ctx context.Context, vm string) probeResult {
	shared := &p.r.dryRunProbes
	patience := time.NewTimer(p.patience(ctx))
	defer patience.Stop()
	for {
		probe, isNew := shared.join(p.key(), vm, p.r.Now())
		if isNew {
			return shared.run(ctx, p, probe)
		}
		select {
		case <-probe.done:
			if probe.result != nil {
				return *probe.result
			}
			continue
		case <-patience.C:
		case <-ctx.Done():
		}
		return probeResult{Inspection: imagesource.Inspection{Pending: true, Slow: true}, doubt: imagesource.ErrTimeout}
	}
}

// join returns the probe that answers the VM. The caller must run a new one.
func (s *sharedProbes) join(key probeKey, vm string, now time.Time) (probe *sharedProbe, isNew bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if probe := s.probes[key]; probe != nil && probe.canAnswer(vm, now) {
		probe.vms[vm] = true
		return probe, false
	}
	if s.probes == nil {
		s.probes = map[probeKey]*sharedProbe{}
	}
	maps.DeleteFunc(s.probes, func(_ probeKey, old *sharedProbe) bool { return old.isExpired(now) })
	probe = &sharedProbe{done: make(chan struct{}), vms: map[string]bool{vm: true}}
	s.probes[key] = probe
	return probe, true
}

// run publishes no result if ctx ends first, since that says nothing about the source. One of the waiting requests then probes.
func (s *sharedProbes) run(ctx context.Context, p sourceProbe, probe *sharedProbe) probeResult {
	var complete *probeResult
	defer func() { // also after a panic, which the server survives
		s.mu.Lock()
		defer s.mu.Unlock()
		probe.result = complete
		probe.expires = p.r.Now().Add(sharedProbeTTL)
		if complete == nil {
			delete(s.probes, p.key())
		}
		close(probe.done)
	}()
	result := p.runPatiently(ctx)
	if ctx.Err() == nil {
		complete = &result
	}
	return result
}
