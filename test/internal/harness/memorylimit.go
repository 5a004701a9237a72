package harness

import (
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// showMemoryLimit writes the files of both versions of cgroups, because /proc still shows the host's version. The program
// comes as a descriptor, since the namespace may not open the path of [Product].
const showMemoryLimit = `mount -t tmpfs none /sys/fs/cgroup
mkdir /sys/fs/cgroup/memory
echo "$0" > /sys/fs/cgroup/memory.max
echo "$0" > /sys/fs/cgroup/memory/memory.limit_in_bytes
exec /proc/self/fd/3 "$@"`

// ListenWithMemoryLimit is [Program.Listen] for a program that sees a container's memory limit in bytes, in a mount namespace
// of its own. Nothing enforces the limit. It skips the test on a machine without user namespaces.
func (p Program) ListenWithMemoryLimit(t testing.TB, limit int64, env []string, args ...string) Server {
	t.Helper()
	unshare := []string{"--map-root-user", "--mount", "sh", "-ec"}
	if _, err := Host().Output(t.Context(), "unshare", append(unshare, "mount -t tmpfs none /sys/fs/cgroup")...); err != nil {
		t.Skipf("needs user and mount namespaces: %v", err)
	}
	program, err := os.Open(string(p))
	require.NoError(t, err)
	defer func() { _ = program.Close() }()
	address, metrics := FreeAddress(t), FreeAddress(t)
	args = slices.Concat(unshare, []string{showMemoryLimit, strconv.FormatInt(limit, 10)}, args, []string{"--listen", address, "--metrics-listen", metrics})
	command := Isolated(t, env...).Command(lastingContext(t), "unshare", args...)
	command.ExtraFiles = []*os.File{program}
	return Server{Process: Start(t, command), Client: Client{URL: "https://" + address}, Metrics: Client{URL: "http://" + metrics}}
}
