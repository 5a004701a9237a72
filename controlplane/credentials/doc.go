// Package credentials gives each member of a managed control plane its login at the BMC server, and revokes that.
//
// A member's password is in a Secret in its own namespace. The server reads only the hashes, from one Secret in its namespace.
// The package also binds the server's role where the members are. It may import managed, auth and their imports.
//
// Read first: [Reconciler.Reconcile], logins, [SecretWatch].
package credentials
