package store

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var eventEpoch = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func newEvent(name, vmName string, after time.Duration) *model.Event {
	at := eventEpoch.Add(after)
	return &model.Event{
		Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: name}, UID: "uid-" + name}, Kind: "VirtualMachine", Involved: model.Key{Namespace: "cp1", Name: vmName}, Reason: name, First: at, Last: at, Count: 1,
	}
}

func (l *EventLog) add(events ...*model.Event) {
	for _, r := range events {
		l.Put(r.Key, r)
	}
}

func eventReasons(l *EventLog, name string) []string {
	m := &model.Machine{Key: model.Key{Namespace: "cp1", Name: name}, VM: &model.VM{Meta: model.Meta{Created: eventEpoch}}}
	events, _ := l.ForMachine(m)
	reasons := make([]string, len(events))
	for i, e := range events {
		reasons[i] = e.Reason
	}
	return reasons
}

func TestEventsOfAMachineAreNewestFirst(t *testing.T) {
	l := NewEventLog()
	l.add(newEvent("second", "a", 2*time.Second), newEvent("first", "a", time.Second), newEvent("other", "b", time.Second),
		newEvent("of-an-earlier-a", "a", -time.Second))
	require.Equal(t, []string{"second", "first"}, eventReasons(l, "a"))
	repeated := newEvent("first", "a", time.Second)
	repeated.Last, repeated.Count = repeated.Last.Add(time.Hour), 2
	l.add(repeated)
	require.Equal(t, []string{"first", "second"}, eventReasons(l, "a"))
	l.Put(repeated.Key, nil)
	require.Equal(t, []string{"second"}, eventReasons(l, "a"))
	require.Empty(t, eventReasons(l, "nobody"))
	require.Len(t, l.Keys("cp1", "VirtualMachine"), 3)
	require.Empty(t, l.Keys("cp1", "VirtualMachineInstance"))
}

// There is a limit per VM and a total limit, and deleting all Events frees the indexes.
func TestEventsAreBounded(t *testing.T) {
	l := NewEventLog()
	for i := range redfish.MaxPlatformEvents + 50 {
		l.add(newEvent(fmt.Sprintf("e%03d", i), "a", time.Duration(i)*time.Second))
	}
	kept := eventReasons(l, "a")
	require.Len(t, kept, redfish.MaxPlatformEvents)
	require.Equal(t, "e149", kept[0])
	require.Equal(t, "e050", kept[len(kept)-1])
	for i := range 3 * maxEvents {
		l.add(newEvent(fmt.Sprintf("m%d", i), fmt.Sprintf("b%d", i), time.Second))
	}
	require.Len(t, l.all, maxEvents)
	require.Len(t, l.byMachine, maxEvents)
	require.LessOrEqual(t, len(l.order), 2*maxEvents)
	require.Empty(t, eventReasons(l, "a"))
	for _, k := range l.Keys("cp1", "") {
		l.Put(k, nil)
	}
	require.Empty(t, l.all)
	require.Empty(t, l.byMachine)
}
