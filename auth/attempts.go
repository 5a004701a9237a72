package auth

import (
	"hash/maphash"
	"maps"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// These limits bound the memory of an attemptTable to about 25 MB.
const (
	maxAttempts  = 32768
	maxAddresses = 4096
)

// sweepInterval is how often expired attempts are deleted.
const sweepInterval = 10 * time.Second

// attemptKey identifies a user name, alone or at one VM.
type attemptKey struct {
	name    UserName
	machine string
}

// attempt counts the guesses of one address at one attemptKey.
type attempt struct {
	failures []digest  // the different wrong credentials, up to LockoutThreshold
	last     time.Time // of the failures, which expire together
	open     []openGuess
}

// openGuess is a credential that has missed the cache and has no verdict yet. If it gets none, it counts until it expires.
type openGuess struct {
	credential digest
	at         time.Time
}

// expire drops what no longer counts.
func (a *attempt) expire(now time.Time) {
	if now.Sub(a.last) >= LockoutDuration {
		a.failures = nil
	}
	a.open = slices.DeleteFunc(a.open, func(g openGuess) bool { return now.Sub(g.at) >= LockoutDuration })
}

// begin opens a guess, unless the credential already counts as a failure.
func (a *attempt) begin(credential digest, now time.Time) {
	a.close(credential)
	if !slices.Contains(a.failures, credential) {
		a.open = append(a.open, openGuess{credential, now})
	}
}

// fail turns a guess into a failure. A repeated one tells the client nothing new, so it neither counts nor delays the
// expiry of the others.
func (a *attempt) fail(credential digest, now time.Time) {
	a.close(credential)
	if slices.Contains(a.failures, credential) {
		return
	}
	a.last = now
	if len(a.failures) < LockoutThreshold {
		a.failures = append(a.failures, credential)
	}
}

func (a *attempt) close(credential digest) {
	a.open = slices.DeleteFunc(a.open, func(g openGuess) bool { return g.credential == credential })
}

func (a *attempt) isEmpty() bool { return len(a.failures) == 0 && len(a.open) == 0 }

// addressRecord holds the attempts of one client address.
type addressRecord struct {
	from     netip.Addr
	attempts map[attemptKey]*attempt
	// lockedUntil locks every name. It stands in for attempts that did not fit.
	lockedUntil time.Time
	// running counts the requests that are being verified, and waiting those that wait for a verdict on one of them.
	running, waiting int
	// finished, if not nil, is closed when a running request ends.
	finished chan struct{}
}

// attemptTable stores attempts so that an address cannot make it forget its own. Only mayHave is safe for concurrent use.
type attemptTable struct {
	records *simplelru.LRU[netip.Addr, *addressRecord]
	size    int // attempts in all records
	swept   time.Time
	// buckets counts the records by a hash of their address.
	buckets [maxAddresses]atomic.Int32
	seed    maphash.Seed
}

func newAttemptTable() *attemptTable {
	t := &attemptTable{seed: maphash.MakeSeed()}
	var err error
	t.records, err = simplelru.NewLRU(maxAddresses, func(from netip.Addr, r *addressRecord) {
		t.dropAttempts(r)
		t.bucket(from).Add(-1)
	})
	if err != nil {
		panic(err) // only for a size below one
	}
	return t
}

func (t *attemptTable) bucket(from netip.Addr) *atomic.Int32 {
	return &t.buckets[maphash.Comparable(t.seed, from.As16())%maxAddresses]
}

// mayHave is false only for an address without a record. It neither blocks nor allocates.
func (t *attemptTable) mayHave(from netip.Addr) bool { return t.bucket(from).Load() > 0 }

// record returns the address's record, which may be new.
func (t *attemptTable) record(from netip.Addr) *addressRecord {
	r, ok := t.records.Get(from)
	if !ok {
		r = &addressRecord{from: from, attempts: map[attemptKey]*attempt{}}
		t.bucket(from).Add(1)
		t.records.Add(from, r)
	}
	return r
}

// attempt returns the key's attempt, which may be new.
func (t *attemptTable) attempt(r *addressRecord, key attemptKey, now time.Time) *attempt {
	a := r.attempts[key]
	if a == nil {
		t.makeRoom(now)
		a = &attempt{}
		r.attempts[key] = a
		t.size++
	}
	a.expire(now)
	return a
}

// makeRoom locks the address with the most attempts out of every name, if the table is full. Evicting them would let it
// end its own lockout with a flood of other names.
func (t *attemptTable) makeRoom(now time.Time) {
	if t.size < maxAttempts {
		return
	}
	largest := slices.MaxFunc(t.records.Values(), func(a, b *addressRecord) int { return len(a.attempts) - len(b.attempts) })
	t.dropAttempts(largest)
	largest.lockedUntil = now.Add(LockoutDuration)
}

func (t *attemptTable) dropAttempts(r *addressRecord) {
	t.size -= len(r.attempts)
	r.attempts = map[attemptKey]*attempt{}
}

func (t *attemptTable) deleteAttempts(r *addressRecord, match func(attemptKey, *attempt) bool) {
	before := len(r.attempts)
	maps.DeleteFunc(r.attempts, match)
	t.size -= before - len(r.attempts)
}

// close removes the credential from the open guesses at the keys.
func (t *attemptTable) close(r *addressRecord, keys []attemptKey, credential digest) {
	for _, key := range keys {
		a := r.attempts[key]
		if a == nil {
			continue
		}
		a.close(credential)
		if a.isEmpty() {
			delete(r.attempts, key)
			t.size--
		}
	}
}

// release deletes the record if it holds nothing.
func (t *attemptTable) release(r *addressRecord, now time.Time) {
	current, _ := t.records.Peek(r.from)
	if current == r && len(r.attempts) == 0 && r.running == 0 && !now.Before(r.lockedUntil) {
		t.records.Remove(r.from)
	}
}

func (t *attemptTable) sweep(now time.Time) {
	if now.Sub(t.swept) < sweepInterval {
		return
	}
	t.swept = now
	for _, r := range t.records.Values() {
		t.deleteAttempts(r, func(_ attemptKey, a *attempt) bool {
			a.expire(now)
			return a.isEmpty()
		})
		t.release(r, now)
	}
}
