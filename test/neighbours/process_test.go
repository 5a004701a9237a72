package neighbours

import (
	"net"
	"os"
	"path/filepath"
	"syscall"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// start runs a program until the test ends, and then kills it with its children.
func (c *cluster) start(env []string, program string, args ...string) {
	c.Helper()
	tmp, err := os.MkdirTemp("", "neighbour") // TempDir's path is too long for Unix sockets
	require.NoError(c, err)
	c.Cleanup(func() { c.shell.Run(c, "sh", "-c", `chmod -R u+rwx "$0" && rm -r "$0"`, tmp) }) // Argo CD makes its clones unreadable

	command := c.shell.With("TMPDIR="+tmp).With(env...).Command(c.Context(), program, args...)
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
	process := harness.Start(c, command)
	c.Cleanup(func() {
		process.Exit(c) // otherwise the harness could kill the parent first, and Cancel would not run
		if c.Failed() {
			c.Logf("standard output of %s:\n%s", command, process.Out)
		}
	})
}

func (c *cluster) waitListening(address string) {
	c.Helper()
	harness.Eventually(c, func() bool {
		connection, err := new(net.Dialer).DialContext(c.Context(), "tcp", address)
		return err == nil && connection.Close() == nil
	}, "nothing listens on %s", address)
}

// moduleDir returns the source of a module that programs/go.mod pins.
func (c *cluster) moduleDir(module string) string {
	c.Helper()
	return harness.Host().Run(c, "go", "list", "-C", "programs", "-m", "-f", "{{.Dir}}", module)
}

// write creates a file in the programs' working directory, and returns its path.
func (c *cluster) write(name, text string) string {
	c.Helper()
	path := filepath.Join(c.shell.Dir, name)
	require.NoError(c, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(c, os.WriteFile(path, []byte(text), 0o600))
	return path
}
