package conformance

import (
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// changingService changes its resources before a chosen request.
type changingService struct {
	*service
	requests int
	// changes are keyed by the number of the request that they precede, counted from 1.
	changes map[int]func(*service)
}

func (s *changingService) RoundTrip(r *http.Request) (*http.Response, error) {
	s.requests++
	if change := s.changes[s.requests]; change != nil {
		change(s.service)
	}
	return s.service.RoundTrip(r)
}

func (s *changingService) crawl(t *testing.T) *Report {
	t.Helper()
	client := Client{Base: "http://service.test", HTTP: &http.Client{Transport: s}}
	report, err := Crawl(t.Context(), client, root, Options{Schemas: FromEnv(t)})
	require.NoError(t, err)
	return report
}

// countRequests returns the length of a crawl during which nothing changes.
func countRequests(t *testing.T, s *service) int {
	t.Helper()
	counter := &changingService{service: s}
	counter.crawl(t)
	return counter.requests
}

// removeMember deletes the only member of a collection.
func removeMember(collection, member string) func(*service) {
	return func(s *service) {
		delete(s.items, member)
		set(collection, "Members", []any{})(s)
		set(collection, "Members@odata.count", 0)(s)
	}
}

func TestChangeBeforeAnyRequestIsNoFinding(t *testing.T) {
	// Each step precedes one request, and the steps of a case precede consecutive ones.
	cases := map[string][]func(*service){
		"a property changes":         {set(systemURI, "PowerState", "Off")},
		"it changes twice":           {set(systemURI, "PowerState", "Off"), nil, set(systemURI, "PowerState", "Paused")},
		"it changes back":            {set(systemURI, "PowerState", "Off"), set(systemURI, "PowerState", "On")},
		"a member is removed":        {removeMember(systemsURI, systemURI)},
		"a member comes back":        {removeMember(systemsURI, systemURI), func(s *service) { maps.Copy(s.items, newService().items) }},
		"a whole tree is removed":    {removeSystems},
		"a member changes, and goes": {set(systemURI, "PowerState", "Off"), removeMember(systemsURI, systemURI)},
	}
	requests := countRequests(t, newService())
	for name, steps := range cases {
		t.Run(name, func(t *testing.T) {
			for first := 1; first <= requests; first++ {
				s := &changingService{service: newService(), changes: map[int]func(*service){}}
				for i, step := range steps {
					s.changes[first+i] = step
				}
				require.Empty(t, s.crawl(t).String(), "before request %d", first)
			}
		})
	}
}

func removeSystems(s *service) {
	delete(s.items, systemURI)
	delete(s.items, systemsURI)
	delete(s.items[root].body, "Systems")
}

func TestViolationIsFoundInAResourceThatHasChanged(t *testing.T) {
	cases := map[Rule]func(*http.Request, http.Header){
		"head": func(r *http.Request, h http.Header) {
			if r.Method == http.MethodHead && r.URL.Path == systemURI {
				h.Set("ETag", `"of HEAD"`)
			}
		},
		"trailing-slash": func(r *http.Request, h http.Header) {
			if r.URL.Path == systemURI+"/" {
				h.Set("ETag", `"with a slash"`)
			}
		},
		"wrong-method": deleteWithoutAllow,
	}
	for rule, header := range cases {
		t.Run(string(rule), func(t *testing.T) {
			s := &changingService{service: newService()}
			s.header = header
			s.changes = map[int]func(*service){len(s.items) + 1: set(systemURI, "PowerState", "Off")}
			report := s.crawl(t)
			require.Len(t, report.Findings, 1, report.String())
			require.Equal(t, rule, report.Findings[0].Rule)
			require.NotContains(t, report.String(), keepsChanging)
		})
	}
}

// A violation that no change explains counts even if it happens only once.
func TestFailedProbeIsNotRepeated(t *testing.T) {
	s := newService()
	s.fault = func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodHead || r.URL.Path != systemURI {
			return false
		}
		s.fault = nil
		w.WriteHeader(http.StatusInternalServerError)
		return true
	}
	require.Equal(t, []Finding{{systemURI, "head", "HEAD returned 500"}}, crawlService(t, s).Findings)
}

func TestLinkThatOutlivesItsResourceIsFound(t *testing.T) {
	// The number of the request before which the system is removed.
	for name, before := range map[string]int{"before it is read": 4, "before it is probed": len(newService().items) + 1} {
		t.Run(name, func(t *testing.T) {
			s := &changingService{service: newService(), changes: map[int]func(*service){before: removeMember(systemsURI, systemURI)}}
			set(sessionURI, "Oem", map[string]any{"Test": ref(systemURI)})(s.service)
			report := s.crawl(t)
			require.NotEmpty(t, report.Findings)
			for _, f := range report.Findings {
				require.Equal(t, systemURI, f.URI, f)
				require.Contains(t, f.Detail, "404")
			}
		})
	}
}

func TestETagThatNeverRepeatsIsFound(t *testing.T) {
	cases := map[string]struct {
		change       func(s *service, n int)
		wantChanging bool
	}{
		"with the same body": {func(s *service, n int) { s.items[systemURI].tag = fmt.Sprintf(`"%d"`, n) }, false},
		"with another body":  {func(s *service, n int) { set(systemURI, "SerialNumber", strconv.Itoa(n))(s) }, true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newService()
			requests := 0
			s.fault = func(http.ResponseWriter, *http.Request) bool {
				requests++
				c.change(s, requests)
				return false
			}
			var rules []Rule
			for _, f := range crawlService(t, s).Findings {
				rules = append(rules, f.Rule)
				require.Equal(t, c.wantChanging, strings.HasSuffix(f.Detail, keepsChanging), f)
			}
			require.Equal(t, []Rule{"head", "not-modified", "trailing-slash"}, rules)
		})
	}
}
