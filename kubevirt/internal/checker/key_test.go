package checker

import (
	"hash/maphash"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Two orders of independent steps lead to states that differ only in counters, such as resourceVersions. The server
// compares counters of one kind but computes nothing from them, so a state's key has their ranks instead. It has the
// age of each time for the same reason.

type counterKind uint8

const (
	versionCounter counterKind = iota
	generationCounter
	vmiCounter
	taskCounter
	eventCounter
	counterKinds
)

type counter struct {
	kind  counterKind
	value int64
}

// fragment is a text without its counters and times, which it lists separately.
type fragment struct {
	hash     uint64
	counters []counter
	times    []time.Time
}

var (
	seed = maphash.MakeSeed()
	// variable matches a resourceVersion, a generation, a VMI, a task or a time, also in a nested record.
	variable = regexp.MustCompile(`"since\\*":(\d+)|[gG]eneration\\*":(\d+)|` + vmiPrefix + `(\d+)|"` + taskPrefix + `(\d+)|(\d{4}-\d\d-\d\dT[\d:.]+Z)`)
	// finished matches a record of a task that has ended, and outcomeDetail the parts of it that no rule reads.
	finished      = regexp.MustCompile(`"state":"(done|cancelled|failed|empty)"`)
	outcomeDetail = regexp.MustCompile(`,"(message|reset|since|ended|applied|ejected)":"[^"]*"`)
)

func hash(text string) uint64 { return maphash.String(seed, text) }

var fragments = memo[string, fragment]{}

func fragmentOf(annotation string) fragment {
	return fragments.get(annotation, func() fragment { return splitVariables(annotation) })
}

func splitVariables(text string) (f fragment) {
	if finished.MatchString(text) {
		text = outcomeDetail.ReplaceAllString(text, "")
	}
	constant := variable.ReplaceAllStringFunc(text, func(match string) string {
		groups := variable.FindStringSubmatch(match)[1:]
		kind := slices.IndexFunc(groups, func(group string) bool { return group != "" })
		if counterKind(kind) == eventCounter {
			f.times = append(f.times, must(time.Parse(time.RFC3339, groups[kind])))
		} else {
			f.counters = append(f.counters, counter{counterKind(kind), must(strconv.ParseInt(groups[kind], 10, 64))})
		}
		return "#"
	})
	f.hash = hash(constant)
	return f
}

// keyWriter computes the key of a state. Among a billion states, two share a key with a chance of 3 in 100.
type keyWriter struct {
	now      time.Time
	hash     uint64
	counters [counterKinds][]int64
	sorted   []int64
}

func (k *keyWriter) number(n uint64) {
	k.hash = (k.hash ^ n) * 0x9e3779b97f4a7c15
	k.hash ^= k.hash >> 29
}

func (k *keyWriter) text(s string) { k.number(hash(s)) }

func (k *keyWriter) flags(flags ...bool) {
	var bits uint64
	for _, flag := range flags {
		bits <<= 1
		if flag {
			bits++
		}
	}
	k.number(bits)
}

// counter keeps 0, which means "none", apart from the ranks.
func (k *keyWriter) counter(kind counterKind, value int64) {
	k.flags(value == 0)
	if value != 0 {
		k.counters[kind] = append(k.counters[kind], value)
	}
}

func (k *keyWriter) time(t time.Time) {
	switch {
	case t.IsZero():
		k.number(1)
	case t.Before(start):
		k.counter(eventCounter, int64(t.Sub(eventEpoch)))
	default:
		k.number(2 + uint64(k.now.Sub(t)))
	}
}

// name writes a text that may name a VMI or a task.
func (k *keyWriter) name(s string) {
	if number, ok := strings.CutPrefix(s, vmiPrefix); ok {
		k.counter(vmiCounter, must(strconv.ParseInt(number, 10, 64)))
	} else if number, ok := strings.CutPrefix(s, taskPrefix); ok {
		k.counter(taskCounter, must(strconv.ParseInt(number, 10, 64)))
	} else {
		k.text(s)
	}
}

func (k *keyWriter) fragment(f fragment) {
	k.number(f.hash)
	for _, c := range f.counters {
		k.counter(c.kind, c.value)
	}
	for _, t := range f.times {
		k.time(t)
	}
}

// fields writes a struct whose fields the product keeps to itself, so that the key cannot miss a new one.
func (k *keyWriter) fields(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			k.time(*(*time.Time)(v.Addr().UnsafePointer()))
			return
		}
		for i := range v.NumField() { //nolint:modernize // Value.Fields allocates for each field
			k.fields(v.Field(i))
		}
	case reflect.String:
		k.name(v.String())
	case reflect.Bool:
		k.flags(v.Bool())
	case reflect.Uint64:
		k.counter(versionCounter, int64(v.Uint()))
	case reflect.Uint8:
		k.number(v.Uint())
	case reflect.Int, reflect.Int64:
		k.number(uint64(v.Int()))
	case reflect.Pointer:
		k.flags(v.IsNil())
	default:
		panic("the key does not cover " + v.Type().String())
	}
}

func (k *keyWriter) vm(vm *vmState) {
	k.number(vm.specKey)
	for _, f := range vm.key {
		k.fragment(f)
	}
	k.counter(versionCounter, int64(vm.version))
	k.counter(generationCounter, vm.generation)
	k.counter(generationCounter, vm.observedGeneration)
	for _, r := range vm.requests {
		k.name(r.UID)
	}
	k.text(string(vm.statusStrategy))
	k.counter(vmiCounter, int64(vm.reportedVMI))
	k.time(vm.readyChanged)
	k.flags(vm.hasStartFailure)
}

func (k *keyWriter) vmi(vmi *vmiState) {
	k.counter(vmiCounter, int64(vmi.number))
	if !vmi.exists() {
		return
	}
	k.number(vmi.template.templateKey)
	k.counter(versionCounter, int64(vmi.version))
	k.counter(generationCounter, vmi.generation)
	k.text(vmi.phase)
	k.number(uint64(vmi.grace))
	k.flags(vmi.deleted, vmi.killed, vmi.hasLivePod, vmi.paused, vmi.runningSince.IsZero())
	if len(vmi.log) > 0 { // only an installer's age matters
		k.time(vmi.runningSince)
	}
	for _, boot := range vmi.log {
		k.time(boot)
	}
}

// sum returns the key, and prepares the writer for the next state.
func (k *keyWriter) sum() uint64 {
	for kind, values := range k.counters {
		k.sorted = append(k.sorted[:0], values...)
		slices.Sort(k.sorted)
		k.sorted = slices.Compact(k.sorted)
		for _, value := range values {
			rank, _ := slices.BinarySearch(k.sorted, value)
			k.number(uint64(rank))
		}
		k.counters[kind] = values[:0]
	}
	sum := k.hash
	k.hash = 0
	return sum
}
