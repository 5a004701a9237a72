// Package bmcclient is the Redfish client of the commands.
//
// It decodes the types of redfish/oem, and does not import the server. Read first: [Client], [Pool], [StatusError].
package bmcclient
