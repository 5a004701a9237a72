package contract

import (
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// watchSpace makes a namespace of its own for each row: a watch sees everything in it.
func watchSpace(s *space) *space { return newSpace(s.T, s.backend) }

// list is the answer to a list request.
func (s *space) list(k kind, query string) answer {
	s.Helper()
	return s.ask(http.MethodGet, s.path(k, "")+"?"+query, nil)
}

// quietKind has no objects but those of the rows; of ConfigMaps each namespace gets one by itself.
var quietKind = secrets

func (s *space) secret(name string, labels object) object {
	s.Helper()
	return s.create(s.path(secrets, ""), object{"metadata": object{"name": name, "labels": labels}})
}

func query(pairs ...string) url.Values {
	q := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		q.Set(pairs[i], pairs[i+1])
	}
	return q
}

func TestWatch(t *testing.T) {
	root := gatesOn(t)
	for name, check := range map[string]func(s *space){
		"from a version":                         watchFromVersion,
		"from nowhere begins with what exists":   watchFromNowhere,
		"from version 0 begins with what exists": watchFromZero,
		"a machine's life in versions that grow": watchMachine,
		"a deletion has a version to go on from": watchDeletion,
		"watch-list":                             watchList,
		"watch-list with labels":                 watchListLabels,
		"a watch-list without a match":           watchListWithoutMatch,
		"a bookmark before the end":              watchBookmark,
		"no bookmark unless asked for":           watchNoBookmark,
		"a version too old":                      watchTooOld,
		"labels that begin and stop to match":    watchLabels,
		"one object by name":                     watchName,
		"an unknown field is refused":            unknownField,
		"a version that is no number":            noVersion,
		"a selector that is none":                noSelector,
		"an end in time":                         watchEnds,
		"all namespaces":                         watchAll,
	} {
		root.row(name, func(s *space) { check(watchSpace(s)) })
	}
}

func watchFromVersion(s *space) {
	s.secret("before", nil)
	from := s.list(quietKind, "").body.version()
	s.secret("after", nil)
	w := s.open(quietKind, query("resourceVersion", from))
	made := w.is("ADDED", "after")
	s.merge(quietKind, "after", object{"metadata": object{"labels": object{"a": "b"}}})
	w.is("MODIFIED", "after")
	s.remove(quietKind, "after", nil)
	w.is("DELETED", "after")
	w.silent()
	again := s.open(quietKind, query("resourceVersion", made.version()))
	again.is("MODIFIED", "after")
	again.is("DELETED", "after")
	again.silent()
}

func watchFromNowhere(s *space) {
	s.secret("before", nil)
	w := s.open(quietKind, query())
	w.is("ADDED", "before")
	s.secret("after", nil)
	w.is("ADDED", "after")
}

func watchFromZero(s *space) {
	made := s.secret("before", nil)
	// a cache may lag behind the write; the one from the write's version may not
	s.open(quietKind, query("resourceVersion", made.version())).silent()
	w := s.open(quietKind, query("resourceVersion", "0"))
	require.Equal(s, made.uid(), w.is("ADDED", "before").uid())
}

func watchMachine(s *space) {
	w := s.open(vms, query("resourceVersion", s.list(vms, "").body.version()))
	s.start("vm", machine{})
	last, first := 0, true
	w.collect("Running", func(e event) string {
		version, err := strconv.Atoi(e.Object.version())
		require.NoError(s, err)
		require.Greater(s, version, last)
		last = version
		require.Equal(s, map[bool]string{true: "ADDED", false: "MODIFIED"}[first], e.Type)
		first = false
		return e.Object.text("status", "printableStatus")
	})
	require.Equal(s, s.get(vms, "vm").uid(), s.vm("vm").uid())
}

func watchDeletion(s *space) {
	made := s.secret("gone", nil)
	w := s.open(quietKind, query("resourceVersion", made.version()))
	s.remove(quietKind, "gone", nil)
	deleted := w.is("DELETED", "gone")
	require.NotEqual(s, made.version(), deleted.version())
	s.secret("next", nil)
	s.open(quietKind, query("resourceVersion", deleted.version())).is("ADDED", "next")
}

const initialEnd = "k8s.io/initial-events-end"

func watchList(s *space) {
	s.secret("a", nil)
	s.secret("b", nil)
	w := s.open(quietKind, query("sendInitialEvents", "true", "resourceVersionMatch", "NotOlderThan", "allowWatchBookmarks", "true"))
	first, second := w.next(), w.next()
	require.ElementsMatch(s, []string{"ADDED a", "ADDED b"}, []string{first.Type + " " + first.Object.name(), second.Type + " " + second.Object.name()})
	bookmark := w.is("BOOKMARK", "")
	require.Equal(s, "true", bookmark.text("metadata", "annotations", initialEnd))
	require.Equal(s, "Secret v1", bookmark.text("kind")+" "+bookmark.text("apiVersion"))
	s.secret("c", nil)
	w.is("ADDED", "c")
	s.open(quietKind, query("resourceVersion", bookmark.version())).is("ADDED", "c")
}

func watchListLabels(s *space) {
	s.secret("in", object{"in": "true"})
	s.secret("out", nil)
	w := s.open(quietKind, query("sendInitialEvents", "true", "resourceVersionMatch", "NotOlderThan", "allowWatchBookmarks", "true", "labelSelector", "in=true"))
	w.is("ADDED", "in")
	w.is("BOOKMARK", "")
}

func watchListWithoutMatch(s *space) {
	require.Equal(s, `422 Invalid: ListOptions.meta.k8s.io "NAME" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan`,
		s.said(s.list(quietKind, "watch=true&sendInitialEvents=true&allowWatchBookmarks=true"), ""))
}

func watchBookmark(s *space) {
	from := s.secret("before", nil).version()
	w := s.open(quietKind, query("resourceVersion", from, "allowWatchBookmarks", "true", "timeoutSeconds", "4"))
	bookmark := w.is("BOOKMARK", "")
	require.Equal(s, "Secret v1", bookmark.text("kind")+" "+bookmark.text("apiVersion"))
	require.Empty(s, bookmark.text("metadata", "annotations"))
	require.NotEmpty(s, bookmark.version())
	s.secret("after", nil)
	s.open(quietKind, query("resourceVersion", bookmark.version())).is("ADDED", "after")
}

func watchNoBookmark(s *space) {
	from := s.secret("before", nil).version()
	w := s.open(quietKind, query("resourceVersion", from, "timeoutSeconds", "4"))
	require.Equal(s, event{}, w.next())
}

func watchTooOld(s *space) {
	s.create(s.path(instancetypes, ""), object{"apiVersion": "instancetype.kubevirt.io/v1beta1", "kind": "VirtualMachineInstancetype",
		"metadata": object{"name": "missed"}, "spec": object{"cpu": object{"guest": 1}, "memory": object{"guest": "128Mi"}}})
	s.expire(instancetypes) // nobody else watches them
	w := s.open(instancetypes, query("resourceVersion", "1"))
	e := w.next()
	require.Equal(s, "ERROR 410 Expired Failure", fmt.Sprintf("%s %s %s %s", e.Type, e.Object.text("code"), e.Object.text("reason"), e.Object.text("status")))
	require.Regexp(s, `^too old resource version: 1 \(\d+\)$`, e.Object.text("message"))
	require.Equal(s, event{}, w.next(), "and that is its end")
}

func watchLabels(s *space) {
	s.secret("a", object{"power": "off"})
	w := s.open(quietKind, query("resourceVersion", s.list(quietKind, "").body.version(), "labelSelector", "power=on"))
	label := func(value string) {
		s.merge(quietKind, "a", object{"metadata": object{"labels": object{"power": value}}})
	}
	label("on")
	w.is("ADDED", "a")
	s.merge(quietKind, "a", object{"metadata": object{"labels": object{"other": "1"}}})
	w.is("MODIFIED", "a")
	label("off")
	gone := w.is("DELETED", "a")
	require.Equal(s, "on", gone.text("metadata", "labels", "power"), "as it was when it still matched")
	label("odd")
	w.silent()
	s.remove(quietKind, "a", nil)
	w.silent()
}

func watchName(s *space) {
	from := s.secret("a", nil).version()
	w := s.open(quietKind, query("resourceVersion", from, "fieldSelector", "metadata.name=b"))
	s.merge(quietKind, "a", object{"metadata": object{"labels": object{"x": "y"}}})
	s.secret("b", nil)
	w.is("ADDED", "b")
	w.silent()
}

func unknownField(s *space) {
	require.Equal(s, `400 BadRequest: field label not supported: spec.runStrategy`, s.said(s.list(vms, "fieldSelector=spec.runStrategy%3DAlways"), ""))
	require.Equal(s, `400 BadRequest: field label not supported: data.a`, s.said(s.list(quietKind, "fieldSelector=data.a%3Db"), ""))
}

func noVersion(s *space) {
	const text = `invalid resource version: resourceVersion: Invalid value: "soon": strconv.ParseUint: parsing "soon": invalid syntax`
	require.Equal(s, "400 BadRequest: "+text, s.said(s.list(quietKind, "resourceVersion=soon"), ""))
	require.Equal(s, `500 : resourceVersion: Invalid value: "soon": strconv.ParseUint: parsing "soon": invalid syntax`,
		s.said(s.list(quietKind, "watch=true&timeoutSeconds=1&resourceVersion=soon"), ""))
}

func noSelector(s *space) {
	require.Equal(s, `400 BadRequest: unable to parse requirement: found '=', expected: identifier`, s.said(s.list(quietKind, "labelSelector=a%3D%3D%3Db"), ""))
}

func watchEnds(s *space) {
	begin := time.Now()
	w := s.open(quietKind, query("timeoutSeconds", "1"))
	require.Equal(s, event{}, w.next())
	require.GreaterOrEqual(s, time.Since(begin), 900*time.Millisecond)
}

func watchAll(s *space) {
	w := s.openAt(quietKind.everywhere(""), query("labelSelector", "everywhere="+s.name))
	s.secret("a", object{"everywhere": s.name})
	require.Equal(s, s.name, w.is("ADDED", "a").text("metadata", "namespace"))
}

func TestList(t *testing.T) {
	root := gatesOn(t)
	for name, check := range map[string]func(s *space){
		"pages":                       pages,
		"pages with labels":           pagesLabels,
		"pages show one moment":       pagesSnapshot,
		"a continuation that is none": noContinuation,
		"labels":                      listLabels,
		"by name":                     listName,
		"a version in the future":     listFuture,
		"exactly at a version":        listExact,
		"the kind of a list":          listKind,
		"what is not there":           listNone,
	} {
		root.row(name, func(s *space) {
			s = watchSpace(s)
			check(s)
		})
	}
}

func names(a answer) string {
	var out []string
	for _, item := range a.body.list("items") {
		out = append(out, item.name())
	}
	return strings.Join(out, " ")
}

func (s *space) secrets(n int) {
	s.Helper()
	for i := range n {
		s.secret(fmt.Sprintf("s-%d", i), object{"odd": fmt.Sprint(i%2 == 1)})
	}
}

func pages(s *space) {
	s.secrets(5)
	first := s.list(quietKind, "limit=2")
	require.Equal(s, "s-0 s-1", names(first))
	require.Equal(s, "3", first.body.text("metadata", "remainingItemCount"))
	second := s.list(quietKind, "limit=2&continue="+first.body.text("metadata", "continue"))
	require.Equal(s, "s-2 s-3", names(second))
	require.Equal(s, first.body.version(), second.body.version())
	third := s.list(quietKind, "limit=2&continue="+second.body.text("metadata", "continue"))
	require.Equal(s, "s-4", names(third))
	require.Empty(s, third.body.text("metadata", "continue")+third.body.text("metadata", "remainingItemCount"))
}

func pagesLabels(s *space) {
	s.secrets(5)
	first := s.list(quietKind, "limit=1&labelSelector=odd%3Dtrue")
	require.Equal(s, "s-1", names(first))
	require.Empty(s, first.body.text("metadata", "remainingItemCount"), "it is not known")
	second := s.list(quietKind, "limit=1&labelSelector=odd%3Dtrue&continue="+first.body.text("metadata", "continue"))
	require.Equal(s, "s-3", names(second))
}

func pagesSnapshot(s *space) {
	s.secrets(3)
	first := s.list(quietKind, "limit=1")
	s.secret("s-9", nil)
	s.remove(quietKind, "s-1", nil)
	for i := range 20 { // however many others list meanwhile
		s.merge(quietKind, "s-2", object{"metadata": object{"labels": object{"n": strconv.Itoa(i)}}})
		s.list(quietKind, "")
	}
	require.Equal(s, "s-1 s-2", names(s.list(quietKind, "continue="+first.body.text("metadata", "continue"))))
	require.Equal(s, "s-0 s-2 s-9", names(s.list(quietKind, "")))
}

func noContinuation(s *space) {
	a := s.list(quietKind, "limit=1&continue=nonsense")
	require.Equal(s, "400 BadRequest", fmt.Sprintf("%d %s", a.code, a.body.text("reason")))
	require.Regexp(s, `^invalid continue token: continue key is not valid: `, a.body.text("message"))
}

func listLabels(s *space) {
	s.secrets(4)
	s.secret("bare", nil)
	for selector, want := range map[string]string{
		"odd=true": "s-1 s-3", "odd!=true": "bare s-0 s-2", "odd": "s-0 s-1 s-2 s-3", "!odd": "bare",
		"odd in (true,maybe)": "s-1 s-3", "odd notin (true)": "bare s-0 s-2", "odd=true,!x": "s-1 s-3",
	} {
		require.Equal(s, want, names(s.list(quietKind, "labelSelector="+url.QueryEscape(selector))), selector)
	}
}

func listName(s *space) {
	s.secrets(2)
	require.Equal(s, "s-1", names(s.list(quietKind, "fieldSelector=metadata.name%3Ds-1")))
	require.Equal(s, "s-0", names(s.list(quietKind, "fieldSelector=metadata.name!%3Ds-1")))
	require.Empty(s, names(s.list(quietKind, "fieldSelector=metadata.namespace%3Dother")))
}

func listFuture(s *space) {
	a := s.list(quietKind, "resourceVersionMatch=NotOlderThan&resourceVersion=999999999")
	require.Equal(s, "504 Timeout", fmt.Sprintf("%d %s", a.code, a.body.text("reason")))
	require.Regexp(s, `^Timeout: Too large resource version: 999999999, current: \d+$`, a.body.text("message"))
	require.NotEmpty(s, a.body.text("details", "retryAfterSeconds"))
}

func listExact(s *space) {
	s.secrets(2)
	now := s.list(quietKind, "").body.version()
	s.secret("later", nil)
	require.Equal(s, "s-0 s-1", names(s.list(quietKind, "resourceVersionMatch=Exact&resourceVersion="+now)))
}

func listKind(s *space) {
	a := s.list(vms, "")
	require.Equal(s, "VirtualMachineList kubevirt.io/v1", a.body.text("kind")+" "+a.body.text("apiVersion"))
	require.Equal(s, "[]", a.body.text("items"))
	require.NotEmpty(s, a.body.version())
}

func listNone(s *space) {
	require.Equal(s, `404 NotFound: secrets "NAME" not found`, s.said(s.ask(http.MethodGet, s.path(quietKind, "none"), nil), "none"))
	require.Equal(s, `404 NotFound: virtualmachines.kubevirt.io "NAME" not found`, s.said(s.ask(http.MethodGet, s.path(vms, "none"), nil), "none"))
	require.Equal(s, "404 404 page not found", s.ask(http.MethodGet, "/apis/kubevirt.io/v1/namespaces/"+s.name+"/inventions", nil).String())
}
