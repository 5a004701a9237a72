// Package password implements the commands generate-password and hash-password.
package password
