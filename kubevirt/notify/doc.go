// Package notify posts Redfish events to subscribers. It enforces the same kind of policy as for image sources, so that
// a subscription cannot reach loopback, link-local or cloud metadata addresses.
//
// It may import redfish and internal/imagesource.
//
// Read first: [Sender].
package notify
