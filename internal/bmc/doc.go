// Package bmc holds what the users of a BMC must agree on: the form of its address and of a system's ID, a login, and the
// UUID of its service.
//
// It imports only internal/markers. Read first: [Service], [Address].
package bmc
