package room

import (
	"context"
	"maps"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
)

const (
	// Recheck is how often the pods are listed while rollouts wait for room, however many those are.
	Recheck = 30 * time.Second
	// usableFor is how long a rollout may act on an admission. The room stays reserved for as long again, which outlasts the
	// time until the cache shows that the member has been updated or evicted.
	usableFor   = 10 * time.Second
	reservedFor = 2 * usableFor
	// maxPause limits the time after a round in which further requests gather. It is otherwise twice as long as the round.
	maxPause = 5 * time.Second
)

// Verdict answers a [Request]. The zero value admits the member.
type Verdict struct {
	// Lack says what the member's next pod would lack, and a remedy.
	Lack string
	// Err is set if that is not known.
	Err error
	// AwaitsTurn is true instead if so many compete for the room that the member has yet to be compared with them.
	AwaitsTurn bool

	// isContested is true if the member would fit, but for other members that look for a node.
	isContested bool
}

// Broker answers the requests of all rollouts in rounds. It may hold a rollout on an earlier list of the pods, but admits a
// member only on one that began after the request.
type Broker struct {
	// Changed is fired for a control plane that has a new verdict.
	Changed managed.Trigger

	env  *managed.Env
	wake chan struct{}

	// mu is never held during a request to the API server.
	mu       sync.Mutex
	tickets  map[client.ObjectKey]ticket
	admitted map[capacity.Member]admission
	// recheckAt is when the verdicts of the last round expire.
	recheckAt time.Time
}

// ticket is what one rollout waits for. Its slice and map are replaced, never changed.
type ticket struct {
	// requests are for the members that the rollout could go on with, in its order. The first one that fits is admitted.
	requests []*Request
	refusals map[question]Verdict
	// comparedAt is when a round last compared it with its competitors.
	comparedAt time.Time
}

// admission is the result of a request that has passed.
type admission struct {
	question
	// pod is nil if the member needs no more room on a node.
	pod *capacity.Pod
	at  time.Time
}

// NewBroker returns a broker that has yet to be started.
func NewBroker(env *managed.Env) *Broker {
	return &Broker{env: env, wake: make(chan struct{}, 1), tickets: map[client.ObjectKey]ticket{}, admitted: map[capacity.Member]admission{}}
}

// Ask replaces the requests of a control plane. It does not block, and nil withdraws them.
func (b *Broker) Ask(plane client.ObjectKey, requests []*Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(requests) == 0 {
		delete(b.tickets, plane)
		return
	}
	t := b.tickets[plane]
	t.requests = requests
	b.tickets[plane] = t
	if b.stateOf(t) == unanswered {
		select {
		case b.wake <- struct{}{}:
		default:
		}
	}
}

// VerdictOn returns the answer to a request, if there is one yet. It does not block.
func (b *Broker) VerdictOn(r *Request) (verdict Verdict, isKnown bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.isAdmitted(r) {
		return Verdict{}, true
	}
	verdict, isKnown = b.tickets[r.Plane].refusals[r.question]
	return verdict, isKnown
}

func (b *Broker) isAdmitted(r *Request) bool {
	a := b.admitted[r.Member]
	return a.question == r.question && b.env.Now().Sub(a.at) < usableFor
}

type ticketState int

const (
	unanswered ticketState = iota
	refused
	served
)

func (b *Broker) stateOf(t ticket) ticketState {
	for _, r := range t.requests {
		if b.isAdmitted(r) {
			return served
		}
		if _, isRefused := t.refusals[r.question]; !isRefused {
			return unanswered
		}
	}
	return refused
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (b *Broker) Start(ctx context.Context) error {
	// The tick finds the verdicts and admissions that have expired.
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-b.wake:
		case <-tick.C:
		}
		if started := time.Now(); b.Serve(ctx) {
			select {
			case <-ctx.Done():
			case <-time.After(min(2*time.Since(started), maxPause)):
			}
		}
	}
}

// Serve runs a round if one is due, and reports whether it has. Calls must not overlap.
func (b *Broker) Serve(ctx context.Context) bool {
	waiting, reserved := b.takeWork()
	if len(waiting) == 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	b.publish(newRound(ctx, b.env, reserved).judge(ctx, waiting))
	return true
}

// takeWork returns no tickets unless one is unanswered, or the verdicts have expired.
func (b *Broker) takeWork() (waiting []ticket, reserved map[capacity.Member]admission) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.env.Now()
	maps.DeleteFunc(b.admitted, func(_ capacity.Member, a admission) bool { return now.Sub(a.at) >= reservedFor })
	isDue := !now.Before(b.recheckAt)
	for _, t := range b.tickets {
		state := b.stateOf(t)
		isDue = isDue || state == unanswered
		if state != served && len(t.requests) > 0 {
			waiting = append(waiting, t)
		}
	}
	if !isDue {
		return nil, nil
	}
	return waiting, maps.Clone(b.admitted)
}

func (b *Broker) publish(answers []*answer) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.env.Now()
	b.recheckAt = now.Add(Recheck)
	for _, a := range answers {
		plane := a.requests[0].Plane
		t, isWaiting := b.tickets[plane]
		if !isWaiting {
			continue
		}
		if a.admission != nil {
			a.admission.at = now
			b.admitted[a.admission.Member] = *a.admission
			t.requests = nil // a rollout that does not act on it must not have the room reserved again and again
		}
		if a.isInconclusive() {
			b.recheckAt = now.Add(managed.RetryAfter)
		}
		isUnchanged := a.admission == nil && maps.EqualFunc(t.refusals, a.verdicts, isSameRefusal)
		t.refusals, t.comparedAt = a.verdicts, a.comparedAt
		b.tickets[plane] = t
		if !isUnchanged {
			b.Changed.Fire(plane)
		}
	}
}

func isSameRefusal(a, b Verdict) bool {
	return a.Lack == b.Lack && a.AwaitsTurn == b.AwaitsTurn && a.Err == nil && b.Err == nil
}
