package store

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var eventsBegan = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func newEvent(name, about string, after time.Duration) *model.Event {
	at := eventsBegan.Add(after)
	return &model.Event{
		Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: name}, UID: "uid-" + name}, Kind: "VirtualMachine", Involved: model.Key{Namespace: "cp1", Name: about}, Reason: name, First: at, Last: at, Count: 1,
	}
}

func (l *EventLog) add(records ...*model.Event) {
	for _, r := range records {
		l.Put(r.Key, r)
	}
}

func reasonsOf(l *EventLog, name string) []string {
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: name}, VM: &model.VM{Meta: model.Meta{Created: eventsBegan}}}
	events, _ := l.ForMachine(m)
	reasons := make([]string, len(events))
	for i, e := range events {
		reasons[i] = e.Reason
	}
	return reasons
}

func TestEventsOfAMachineAreNewestFirst(t *testing.T) {
	l := NewEventLog()
	l.add(newEvent("second", "a", 2*time.Second), newEvent("first", "a", time.Second), newEvent("other", "b", time.Second), newEvent("of-an-earlier-a", "a", -time.Second))
	require.Equal(t, []string{"second", "first"}, reasonsOf(l, "a"))
	again := newEvent("first", "a", time.Second)
	again.Last, again.Count = again.Last.Add(time.Hour), 2
	l.add(again)
	require.Equal(t, []string{"first", "second"}, reasonsOf(l, "a"))
	l.Put(again.Key, nil)
	require.Equal(t, []string{"second"}, reasonsOf(l, "a"))
	require.Empty(t, reasonsOf(l, "nobody"))
	require.Len(t, l.Keys("cp1", "VirtualMachine"), 3)
	require.Empty(t, l.Keys("cp1", "VirtualMachineInstance"))
}

// Neither one machine nor all together take more memory than planned, and a log that is empty again takes none.
func TestEventsAreBounded(t *testing.T) {
	l := NewEventLog()
	for i := range redfish.MaxPlatformEvents + 50 {
		l.add(newEvent(fmt.Sprintf("e%03d", i), "a", time.Duration(i)*time.Second))
	}
	kept := reasonsOf(l, "a")
	require.Len(t, kept, redfish.MaxPlatformEvents)
	require.Equal(t, "e149", kept[0])
	require.Equal(t, "e050", kept[len(kept)-1])
	for i := range 3 * maxEvents {
		l.add(newEvent(fmt.Sprintf("m%d", i), fmt.Sprintf("b%d", i), time.Second))
	}
	require.Len(t, l.all, maxEvents)
	require.Len(t, l.byMachine, maxEvents)
	require.LessOrEqual(t, len(l.order), 2*maxEvents)
	require.Empty(t, reasonsOf(l, "a"))
	for _, k := range l.Keys("cp1", "") {
		l.Put(k, nil)
	}
	require.Empty(t, l.all)
	require.Empty(t, l.byMachine)
}
