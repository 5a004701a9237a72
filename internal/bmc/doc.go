// Package bmc holds what the users of a BMC must agree on: the form of its address, the rules for a Secret with its
// credentials, and the Redfish client of the commands.
//
// It imports auth, markers, redfish/oem, remedy, risk and text, and neither a command, a controller nor the server.
//
// Read first: [Address], [Client], [MemberLogin].
package bmc
