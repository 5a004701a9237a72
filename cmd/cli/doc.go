// Package cli is the command line: it lists the commands, and turns their errors into messages and exit codes.
//
// Each package below it implements a command or a family of commands, with its flags. A command imports cmdutil and no
// other command, except that replace uses vm. The tests here cover the arguments of all commands, so that each
// package does not link a test binary for them.
//
// Read first: [Run], [cmdutil.Factory].
package cli
