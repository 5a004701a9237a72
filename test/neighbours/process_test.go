package neighbours

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// maxLogShown is how many bytes from the end of a program's log a failed test prints.
const maxLogShown = 16 << 10

// command passes on none of the user's settings and credentials.
func (c *cluster) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, program, args...)
	command.Dir = c.dir
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + c.dir, "KUBECONFIG=" + e2e.LabKubeconfig(c)}
	return command
}

// run returns the standard output of a program that has to succeed. It also works during cleanup.
func (c *cluster) run(program string, args ...string) string {
	c.Helper()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Context()), waitTimeout)
	defer cancel()
	return c.output(c.command(ctx, program, args...))
}

func (c *cluster) output(command *exec.Cmd) string {
	c.Helper()
	var stderr strings.Builder
	command.Stderr = &stderr
	out, err := command.Output()
	require.NoError(c, err, "%s\n%s%s", command, out, &stderr)
	return strings.TrimSpace(string(out))
}

// start runs a program until the test ends, and then kills it with its children.
func (c *cluster) start(env []string, program string, args ...string) {
	c.Helper()
	tmp, err := os.MkdirTemp("", "neighbour") // TempDir's path is too long for Unix sockets
	require.NoError(c, err)
	c.Cleanup(func() { c.run("sh", "-c", `chmod -R u+rwx "$0" && rm -r "$0"`, tmp) }) // Argo CD makes its clones unreadable

	log := &e2e.Log{}
	command := c.command(c.Context(), program, args...)
	command.Env = append(append(command.Env, "TMPDIR="+tmp), env...)
	command.Stdout, command.Stderr = log, log
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGKILL) }
	require.NoError(c, command.Start())
	c.Cleanup(func() {
		err := command.Wait()
		if text := log.String(); c.Failed() {
			c.Logf("%s (%v):\n%s", command, err, text[max(0, len(text)-maxLogShown):])
		}
	})
}

func (c *cluster) waitListening(address string) {
	c.Helper()
	poll.Until(c, func() bool {
		connection, err := new(net.Dialer).DialContext(c.Context(), "tcp", address)
		return err == nil && connection.Close() == nil
	}, waitTimeout, pollInterval, "nothing listens on %s", address)
}

// moduleDir returns the source of a module that programs/go.mod pins.
func (c *cluster) moduleDir(module string) string {
	c.Helper()
	return c.output(exec.CommandContext(c.Context(), "go", "list", "-C", "programs", "-m", "-f", "{{.Dir}}", module))
}

// write creates a file in the programs' working directory, and returns its path.
func (c *cluster) write(name, text string) string {
	c.Helper()
	path := filepath.Join(c.dir, name)
	require.NoError(c, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(c, os.WriteFile(path, []byte(text), 0o600))
	return path
}
