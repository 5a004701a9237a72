// Package redfish implements the Redfish service as an http.Handler. It reaches VMs only through [Backend].
//
// Files are grouped by prefix:
//
//   - backend: the interface to the cluster and its data types
//   - http: routing, privileges, request bodies, errors, caching and auditing; http_routes.go lists every URI
//   - query: $expand, $filter, $select and paging
//   - event: subscriptions, push delivery and SSE
//   - console: the WebSocket relay to a guest's consoles
//   - resource: one file per family of Redfish resources; resource.go has what all response bodies share
//
// A resource file is named after the resource at the top of its family, so Drive and Volume are in resource_storage.go
// and Role is in resource_accountservice.go. Three families have no such resource:
//
//   - resource_boot.go: BootOption, Bios and SecureBoot
//   - resource_hardware.go: a system's Processor, Memory and EthernetInterface
//   - resource_metadata.go: $metadata, the OData service document and JsonSchemaFile
//
// It may import auth, schemas and its own packages audit, oem and risk, but no Kubernetes or KubeVirt package.
//
// Read first: [Backend], [System], [Service].
package redfish
