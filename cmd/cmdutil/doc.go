// Package cmdutil holds what several commands share: the connection to the cluster, kubectl's flags, output formats,
// exit codes, terminal handling and waiting.
//
// It imports no command.
//
// Read first: [Factory], [ClusterCommand], [Wait].
package cmdutil
