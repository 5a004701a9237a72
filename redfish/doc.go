// Package redfish implements the Redfish service as an http.Handler. It reaches VMs only through [Backend].
//
// Files are grouped by prefix:
//
//   - backend: the interface to the cluster and its data types
//   - http: routing, privileges, request bodies, errors and caching; http_routes.go lists every URI
//   - query: $expand, $filter, $select and paging
//   - event: subscriptions, push delivery and SSE
//   - resource: one file per Redfish resource
//
// It may import the standard library, auth, auth/tlscert, schemas, and the router, cache, UUID and metrics libraries,
// but no Kubernetes or KubeVirt package.
//
// Read first: [Backend], [System], [Service].
package redfish
