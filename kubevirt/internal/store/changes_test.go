package store

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// newChange returns the nth change of a VM, with n as its status.
func newChange(namespace, uid string, n int) (model.Key, *model.AcceptedChange) {
	entry := audit.Entry{At: eventEpoch.Add(time.Duration(n)), Status: n}
	return model.Key{Namespace: namespace, Name: fmt.Sprint(uid, ".", n)}, &model.AcceptedChange{VMUID: uid, Entry: entry}
}

func changeNumbers(l *ChangeLog, namespace, uid string) (numbers []int) {
	for _, e := range l.ForMachine(&model.Machine{Key: model.Key{Namespace: namespace}, VM: &model.VM{Meta: model.Meta{UID: uid}}}) {
		numbers = append(numbers, e.Status)
	}
	return numbers
}

func TestNewestChangesAreKeptInAnyOrderOfArrival(t *testing.T) {
	l := NewChangeLog()
	for _, n := range rand.Perm(100) {
		l.Put(newChange("cp1", "a", n))
	}
	var want []int
	for n := 100 - audit.MaxEntries; n < 100; n++ {
		want = append(want, n)
	}
	require.Equal(t, want, changeNumbers(l, "cp1", "a"))
	for _, k := range l.WatchedKeys("cp1") {
		l.Put(k, nil)
	}
	require.Equal(t, NewChangeLog(), l)
}

func TestLocalChangeOutlastsListsUntilItIsWatched(t *testing.T) {
	l := NewChangeLog()
	l.PutLocal(newChange("cp1", "a", 1))
	require.Equal(t, []int{1}, changeNumbers(l, "cp1", "a"))
	require.Empty(t, l.WatchedKeys("cp1"))
	l.Put(newChange("cp1", "a", 1))
	require.Equal(t, []int{1}, changeNumbers(l, "cp1", "a"))
	require.Len(t, l.WatchedKeys("cp1"), 1)
}

func TestNamespaceCannotDisplaceOrForgeTheChangesOfAnother(t *testing.T) {
	l := NewChangeLog()
	l.Put(newChange("cp1", "a", 0))
	for n := range maxChanges + 100 {
		l.Put(newChange("busy", fmt.Sprint(n), n+1))
	}
	l.Put(newChange("busy", "a", 2*maxChanges))
	require.Len(t, l.changes.all, maxChanges)
	require.Equal(t, []int{0}, changeNumbers(l, "cp1", "a"))
	l.Forget("busy")
	l.Forget("cp1")
	require.Equal(t, NewChangeLog(), l)
}

// newVisit is newChange for access to a console.
func newVisit(uid, user, console string, n int) (model.Key, *model.AcceptedChange) {
	key, change := newChange("cp1", uid, n)
	change.User, change.Console = user, console
	return key, change
}

func TestBusyViewerDisplacesOnlyItsOwnEntriesInAnyOrderOfArrival(t *testing.T) {
	const count = 2 * audit.MaxConsoleEntries
	l := NewChangeLog()
	for _, n := range rand.Perm(count) {
		switch n {
		case 0:
			l.Put(newChange("cp1", "a", n))
		case 1:
			l.Put(newVisit("a", "other", "SerialConsole", n))
		case 2:
			l.Put(newVisit("a", "busy", "Screenshot", n))
		default:
			l.Put(newVisit("a", "busy", "SerialConsole", n))
		}
	}
	want := []int{0, 1, 2}
	for n := count - audit.MaxConsoleEntries + 2; n < count; n++ {
		want = append(want, n)
	}
	require.Equal(t, want, changeNumbers(l, "cp1", "a"))
	for _, k := range l.WatchedKeys("cp1") {
		l.Put(k, nil)
	}
	require.Equal(t, NewChangeLog(), l)
}

func TestConsolesOfOtherVMsDisplaceNoChange(t *testing.T) {
	l := NewChangeLog()
	l.Put(newChange("cp1", "a", 0))
	for n := range maxChanges + 100 {
		l.Put(newVisit(fmt.Sprint(n), "busy", "Screenshot", n+1))
	}
	require.Len(t, l.consoles.all, maxChanges)
	require.Equal(t, []int{0}, changeNumbers(l, "cp1", "a"))
	l.Forget("cp1")
	require.Equal(t, NewChangeLog(), l)
}
