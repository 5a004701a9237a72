// Package members selects and reads the members of a VirtualizedControlPlane, for the commands that take --member.
//
// It imports no command.
//
// Read first: [Selection], [Member].
package members
