package redfish

import (
	"net/http"

	"github.com/gorilla/mux"
	lru "github.com/hashicorp/golang-lru/v2"
)

// router caches matches, because clients poll the same URIs and mux would cost a tenth of a request's time and
// allocations.
type router struct {
	mux    *mux.Router
	cache  *lru.Cache[string, routeMatch]
	public map[string]*route // routes with an anonymous method
}

// routeMatch is a route and its URI variables. It is shared; do not modify it.
type routeMatch struct {
	route *route
	vars  map[string]string
}

const (
	routeCacheSize = 2048
	// maxCachedPath keeps long paths from filling memory.
	maxCachedPath = 256
)

func newRouter(table []route) *router {
	cache, _ := lru.New[string, routeMatch](routeCacheSize) // the size is valid
	rr := &router{mux: mux.NewRouter().SkipClean(true), cache: cache, public: map[string]*route{}}
	for i := range table {
		rr.mux.Handle(table[i].path, &table[i])
		if rules := table[i].rules; rules.get == public || rules.post == public {
			rr.public[table[i].path] = &table[i]
		}
	}
	return rr
}

// isPublic reports whether the request needs no credentials (DSP0266, section "Authentication requirements").
func (rr *router) isPublic(r *http.Request) bool {
	rt := rr.public[r.URL.Path]
	if rt == nil {
		return false
	}
	switch r.Method {
	case http.MethodGet, http.MethodHead:
		return rt.rules.get == public
	case http.MethodPost:
		return rt.rules.post == public
	default:
		return false
	}
}

// match finds the route for the request's path, regardless of the method.
func (rr *router) match(r *http.Request) (routeMatch, bool) {
	path := r.URL.Path
	if m, ok := rr.cache.Get(path); ok {
		return m, true
	}
	var match mux.RouteMatch
	if !rr.mux.Match(r, &match) || match.MatchErr != nil {
		return routeMatch{}, false
	}
	m := routeMatch{match.Handler.(*route), match.Vars}
	if len(path) <= maxCachedPath {
		rr.cache.Add(path, m)
	}
	return m, true
}
