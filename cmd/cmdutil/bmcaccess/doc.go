// Package bmcaccess works out from a kubeconfig how a command reaches the BMC of a VM: the address, the certificate and
// the login. It only reads the cluster, and with the caller's permissions.
//
// Tenants can edit their VMs and control planes, and create objects that look like the server's. So the login decides
// which addresses are considered:
//
//   - A member's own password may go to the HTTPS address in its control plane, whose editors can read it anyway. Only
//     that password relies on the certificate in the control plane's status.
//   - Any login may go to the installation that a cluster administrator or the user has named; see [install.Location].
//   - The admin's password and the kubeconfig's token go to another URL of the user's only if the server there has the
//     installation's key.
//
// Names, addresses and passwords repeat in a copy of a cluster, so no change is sent before [Access.Verify].
//
// It imports no command, although its errors name their flags.
//
// Read first: [Finder], [Target], [Access].
package bmcaccess
