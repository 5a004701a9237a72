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

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// isolatedNamespace gives a row its own namespace, so that its watches see no other row's objects.
func isolatedNamespace(s *testNS) *testNS { return newNamespace(s.T, s.backend) }

func (s *testNS) list(k kind, query string) response {
	s.Helper()
	return s.request(http.MethodGet, s.path(k, "")+"?"+query, nil)
}

// quietKind has only the objects that a row creates. ConfigMaps would include kube-root-ca.crt.
var quietKind = secrets

func (s *testNS) createSecret(name string, labels object) object {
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
	for name, check := range map[string]func(s *testNS){
		"from a version": watchFromVersion,
		"without a version starts with existing objects": watchWithoutVersion,
		"from version 0 starts with existing objects":    watchFromZero,
		"VM resource versions increase":                  watchVM,
		"resumes from a deletion":                        watchDeletion,
		"watch-list":                                     watchList,
		"watch-list with labels":                         watchListLabels,
		"watch-list without resourceVersionMatch":        watchListWithoutMatch,
		"a bookmark before the timeout":                  watchBookmark,
		"no bookmark unless requested":                   watchNoBookmark,
		"a version too old":                              watchTooOld,
		"objects enter and leave a label selector":       watchLabels,
		"a label selector starts with existing objects":  watchExistingLabels,
		"one object by name":                             watchName,
		"an unknown field is rejected":                   unknownField,
		"non-numeric version":                            invalidVersion,
		"invalid selector":                               invalidSelector,
		"timeoutSeconds":                                 watchTimeout,
		"all namespaces":                                 watchAll,
	} {
		root.row(name, func(s *testNS) { check(isolatedNamespace(s)) })
	}
}

func watchFromVersion(s *testNS) {
	s.createSecret("before", nil)
	from := s.list(quietKind, "").body.version()
	s.createSecret("after", nil)
	w := s.watch(quietKind, query("resourceVersion", from))
	created := w.expect("ADDED", "after")
	labelled := object{"metadata": object{"labels": object{"a": "b"}}}
	changed := s.merge(quietKind, "after", labelled)
	require.Equal(s, changed.version(), w.expect("MODIFIED", "after").version())
	s.merge(quietKind, "after", labelled) // no change, no event
	s.remove(quietKind, "after", nil)
	w.expect("DELETED", "after")
	w.expectNone()
	resumed := s.watch(quietKind, query("resourceVersion", created.version()))
	resumed.expect("MODIFIED", "after")
	resumed.expect("DELETED", "after")
	resumed.expectNone()
}

func watchWithoutVersion(s *testNS) {
	s.createSecret("before", nil)
	w := s.watch(quietKind, query())
	w.expect("ADDED", "before")
	s.createSecret("after", nil)
	w.expect("ADDED", "after")
}

func watchFromZero(s *testNS) {
	created := s.createSecret("before", nil)
	// The watch cache may lag. Watching from the write's version first lets it catch up.
	s.watch(quietKind, query("resourceVersion", created.version())).expectNone()
	w := s.watch(quietKind, query("resourceVersion", "0"))
	require.Equal(s, created.uid(), w.expect("ADDED", "before").uid())
}

func watchVM(s *testNS) {
	w := s.watch(vms, query("resourceVersion", s.list(vms, "").body.version()))
	s.createVM("vm", vmSpec{})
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

func watchDeletion(s *testNS) {
	created := s.createSecret("gone", nil)
	w := s.watch(quietKind, query("resourceVersion", created.version()))
	s.remove(quietKind, "gone", nil)
	deleted := w.expect("DELETED", "gone")
	require.NotEqual(s, created.version(), deleted.version())
	s.createSecret("next", nil)
	s.watch(quietKind, query("resourceVersion", deleted.version())).expect("ADDED", "next")
}

const initialEnd = "k8s.io/initial-events-end"

func watchList(s *testNS) {
	s.createSecret("a", nil)
	s.createSecret("b", nil)
	w := s.watch(quietKind, query("sendInitialEvents", "true", "resourceVersionMatch", "NotOlderThan", "allowWatchBookmarks", "true"))
	first, second := w.next(), w.next()
	require.ElementsMatch(s, []string{"ADDED a", "ADDED b"}, []string{first.Type + " " + first.Object.name(), second.Type + " " + second.Object.name()})
	bookmark := w.expect("BOOKMARK", "")
	require.Equal(s, "true", bookmark.text("metadata", "annotations", initialEnd))
	require.Equal(s, "Secret v1", bookmark.text("kind")+" "+bookmark.text("apiVersion"))
	s.createSecret("c", nil)
	w.expect("ADDED", "c")
	s.watch(quietKind, query("resourceVersion", bookmark.version())).expect("ADDED", "c")
}

func watchListLabels(s *testNS) {
	s.createSecret("in", object{"in": "true"})
	s.createSecret("out", nil)
	w := s.watch(quietKind, query("sendInitialEvents", "true", "resourceVersionMatch", "NotOlderThan", "allowWatchBookmarks", "true", "labelSelector", "in=true"))
	w.expect("ADDED", "in")
	w.expect("BOOKMARK", "")
}

func watchListWithoutMatch(s *testNS) {
	require.Equal(s, `422 Invalid: ListOptions.meta.k8s.io "NAME" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan`,
		s.normalize(s.list(quietKind, "watch=true&sendInitialEvents=true&allowWatchBookmarks=true"), ""))
}

// watchPastUnmatchedChange starts a short watch that has no events, but is behind the current resource version.
// Otherwise the API server has no reason to send a bookmark.
func watchPastUnmatchedChange(s *testNS, allowBookmarks bool) *stream {
	unmatched := object{"metadata": object{"generateName": "unmatched-"}}
	from := s.create(s.path(quietKind, ""), unmatched).version()
	s.create(s.path(quietKind, ""), unmatched)
	return s.watch(quietKind, query("resourceVersion", from, "fieldSelector", "metadata.name=none",
		"allowWatchBookmarks", strconv.FormatBool(allowBookmarks), "timeoutSeconds", "4"))
}

func watchBookmark(s *testNS) {
	var e event
	harness.Eventually(s, func() bool { // a busy API server may end a watch before its bookmark is sent
		e = watchPastUnmatchedChange(s, true).next()
		return e.Type != ""
	})
	bookmark := e.Object
	require.Equal(s, "BOOKMARK Secret v1", e.Type+" "+bookmark.text("kind")+" "+bookmark.text("apiVersion"))
	require.Empty(s, bookmark.text("metadata", "annotations"))
	require.NotEmpty(s, bookmark.version())
	s.createSecret("after", nil)
	s.watch(quietKind, query("resourceVersion", bookmark.version(), "fieldSelector", "metadata.name=after")).expect("ADDED", "after")
}

func watchNoBookmark(s *testNS) {
	require.Equal(s, event{}, watchPastUnmatchedChange(s, false).next())
}

func watchTooOld(s *testNS) {
	s.create(s.path(instancetypes, ""), object{"apiVersion": "instancetype.kubevirt.io/v1beta1", "kind": "VirtualMachineInstancetype",
		"metadata": object{"name": "missed"}, "spec": object{"cpu": object{"guest": 1}, "memory": object{"guest": "128Mi"}}})
	s.expire(instancetypes) // no other row watches this kind
	w := s.watch(instancetypes, query("resourceVersion", "1"))
	e := w.next()
	require.Equal(s, "ERROR 410 Expired Failure", fmt.Sprintf("%s %s %s %s", e.Type, e.Object.text("code"), e.Object.text("reason"), e.Object.text("status")))
	require.Regexp(s, `^too old resource version: 1 \(\d+\)$`, e.Object.text("message"))
	require.Equal(s, event{}, w.next(), "the watch must end")
}

func watchLabels(s *testNS) {
	s.createSecret("a", object{"power": "off"})
	w := s.watch(quietKind, query("resourceVersion", s.list(quietKind, "").body.version(), "labelSelector", "power=on"))
	label := func(value string) {
		s.merge(quietKind, "a", object{"metadata": object{"labels": object{"power": value}}})
	}
	label("on")
	w.expect("ADDED", "a")
	s.merge(quietKind, "a", object{"metadata": object{"labels": object{"other": "1"}}})
	w.expect("MODIFIED", "a")
	label("off")
	gone := w.expect("DELETED", "a")
	require.Equal(s, "on", gone.text("metadata", "labels", "power"), "the event carries the last matching version")
	label("odd")
	w.expectNone()
	s.remove(quietKind, "a", nil)
	w.expectNone()
}

func watchExistingLabels(s *testNS) {
	s.createSecret("a", object{"power": "off"})
	s.createSecret("b", object{"power": "on"})
	w := s.watch(quietKind, query("labelSelector", "power=on"))
	w.expect("ADDED", "b")
	s.remove(quietKind, "b", nil)
	w.expect("DELETED", "b")
}

func watchName(s *testNS) {
	from := s.createSecret("a", nil).version()
	w := s.watch(quietKind, query("resourceVersion", from, "fieldSelector", "metadata.name=b"))
	s.merge(quietKind, "a", object{"metadata": object{"labels": object{"x": "y"}}})
	s.createSecret("b", nil)
	w.expect("ADDED", "b")
	w.expectNone()
}

func unknownField(s *testNS) {
	require.Equal(s, `400 BadRequest: field label not supported: spec.runStrategy`, s.normalize(s.list(vms, "fieldSelector=spec.runStrategy%3DAlways"), ""))
	require.Equal(s, `400 BadRequest: field label not supported: data.a`, s.normalize(s.list(quietKind, "fieldSelector=data.a%3Db"), ""))
}

func invalidVersion(s *testNS) {
	const text = `invalid resource version: resourceVersion: Invalid value: "soon": strconv.ParseUint: parsing "soon": invalid syntax`
	require.Equal(s, "400 BadRequest: "+text, s.normalize(s.list(quietKind, "resourceVersion=soon"), ""))
	require.Equal(s, `500 : resourceVersion: Invalid value: "soon": strconv.ParseUint: parsing "soon": invalid syntax`,
		s.normalize(s.list(quietKind, "watch=true&timeoutSeconds=1&resourceVersion=soon"), ""))
}

func invalidSelector(s *testNS) {
	require.Equal(s, `400 BadRequest: unable to parse requirement: found '=', expected: identifier`, s.normalize(s.list(quietKind, "labelSelector=a%3D%3D%3Db"), ""))
}

func watchTimeout(s *testNS) {
	start := time.Now()
	w := s.watch(quietKind, query("timeoutSeconds", "1"))
	require.Equal(s, event{}, w.next())
	require.GreaterOrEqual(s, time.Since(start), 900*time.Millisecond)
}

func watchAll(s *testNS) {
	w := s.watchPath(quietKind.clusterPath(""), query("labelSelector", "everywhere="+s.name))
	s.createSecret("a", object{"everywhere": s.name})
	require.Equal(s, s.name, w.expect("ADDED", "a").text("metadata", "namespace"))
}

func TestList(t *testing.T) {
	root := gatesOn(t)
	for name, check := range map[string]func(s *testNS){
		"pages":                    pages,
		"pages with labels":        pagesLabels,
		"pages share one snapshot": pagesSnapshot,
		"invalid continue token":   invalidContinue,
		"labels":                   listLabels,
		"by name":                  listName,
		"a version in the future":  listFuture,
		"exactly at a version":     listExact,
		"the kind of a list":       listKind,
		"not found":                listNotFound,
	} {
		root.row(name, func(s *testNS) {
			s = isolatedNamespace(s)
			check(s)
		})
	}
}

func names(resp response) string {
	var out []string
	for _, item := range resp.body.list("items") {
		out = append(out, item.name())
	}
	return strings.Join(out, " ")
}

func (s *testNS) createSecrets(n int) {
	s.Helper()
	for i := range n {
		s.createSecret(fmt.Sprintf("s-%d", i), object{"odd": fmt.Sprint(i%2 == 1)})
	}
}

func pages(s *testNS) {
	s.createSecrets(5)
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

func pagesLabels(s *testNS) {
	s.createSecrets(5)
	first := s.list(quietKind, "limit=1&labelSelector=odd%3Dtrue")
	require.Equal(s, "s-1", names(first))
	require.Empty(s, first.body.text("metadata", "remainingItemCount"), "the count is omitted with a selector")
	second := s.list(quietKind, "limit=1&labelSelector=odd%3Dtrue&continue="+first.body.text("metadata", "continue"))
	require.Equal(s, "s-3", names(second))
}

func pagesSnapshot(s *testNS) {
	s.createSecrets(3)
	first := s.list(quietKind, "limit=1")
	s.createSecret("s-9", nil)
	s.remove(quietKind, "s-1", nil)
	for i := range 20 { // other lists must not invalidate the snapshot
		s.merge(quietKind, "s-2", object{"metadata": object{"labels": object{"n": strconv.Itoa(i)}}})
		s.list(quietKind, "")
	}
	require.Equal(s, "s-1 s-2", names(s.list(quietKind, "continue="+first.body.text("metadata", "continue"))))
	require.Equal(s, "s-0 s-2 s-9", names(s.list(quietKind, "")))
}

func invalidContinue(s *testNS) {
	resp := s.list(quietKind, "limit=1&continue=nonsense")
	require.Equal(s, "400 BadRequest", fmt.Sprintf("%d %s", resp.code, resp.body.text("reason")))
	require.Regexp(s, `^invalid continue token: continue key is not valid: `, resp.body.text("message"))
}

func listLabels(s *testNS) {
	s.createSecrets(4)
	s.createSecret("bare", nil)
	for selector, want := range map[string]string{
		"odd=true": "s-1 s-3", "odd!=true": "bare s-0 s-2", "odd": "s-0 s-1 s-2 s-3", "!odd": "bare",
		"odd in (true,maybe)": "s-1 s-3", "odd notin (true)": "bare s-0 s-2", "odd=true,!x": "s-1 s-3",
	} {
		require.Equal(s, want, names(s.list(quietKind, "labelSelector="+url.QueryEscape(selector))), selector)
	}
}

func listName(s *testNS) {
	s.createSecrets(2)
	require.Equal(s, "s-1", names(s.list(quietKind, "fieldSelector=metadata.name%3Ds-1")))
	require.Equal(s, "s-0", names(s.list(quietKind, "fieldSelector=metadata.name!%3Ds-1")))
	require.Empty(s, names(s.list(quietKind, "fieldSelector=metadata.namespace%3Dother")))
}

func listFuture(s *testNS) {
	resp := s.list(quietKind, "resourceVersionMatch=NotOlderThan&resourceVersion=999999999")
	require.Equal(s, "504 Timeout", fmt.Sprintf("%d %s", resp.code, resp.body.text("reason")))
	require.Regexp(s, `^Timeout: Too large resource version: 999999999, current: \d+$`, resp.body.text("message"))
	require.NotEmpty(s, resp.body.text("details", "retryAfterSeconds"))
}

func listExact(s *testNS) {
	s.createSecrets(2)
	current := s.list(quietKind, "").body.version()
	s.createSecret("later", nil)
	require.Equal(s, "s-0 s-1", names(s.list(quietKind, "resourceVersionMatch=Exact&resourceVersion="+current)))
}

func listKind(s *testNS) {
	resp := s.list(vms, "")
	require.Equal(s, "VirtualMachineList kubevirt.io/v1", resp.body.text("kind")+" "+resp.body.text("apiVersion"))
	require.Equal(s, "[]", resp.body.text("items"))
	require.NotEmpty(s, resp.body.version())
}

func listNotFound(s *testNS) {
	require.Equal(s, `404 NotFound: secrets "NAME" not found`, s.normalize(s.request(http.MethodGet, s.path(quietKind, "none"), nil), "none"))
	require.Equal(s, `404 NotFound: virtualmachines.kubevirt.io "NAME" not found`, s.normalize(s.request(http.MethodGet, s.path(vms, "none"), nil), "none"))
	require.Equal(s, "404 404 page not found", s.request(http.MethodGet, "/apis/kubevirt.io/v1/namespaces/"+s.name+"/inventions", nil).String())
}
