package bench

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/require"
)

// cpu returns the CPU time of the process. It reads the CPU clock, because /proc/PID/stat counts in steps of 10 ms.
func (p *process) cpu(b *testing.B) time.Duration {
	b.Helper()
	const scheduled = 2 // CPUCLOCK_SCHED: see clock_getcpuclockid(3)
	var spent syscall.Timespec
	_, _, errno := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(^p.PID()<<3|scheduled), uintptr(unsafe.Pointer(&spent)), 0)
	require.Zero(b, errno)
	return time.Duration(spent.Nano())
}

// memory returns a field of /proc/PID/status in bytes. VmHWM is the peak RSS.
func (p *process) memory(b *testing.B, name string) int {
	b.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.PID()))
	require.NoError(b, err)
	_, rest, found := strings.Cut(string(text), name+":")
	require.True(b, found, name)
	kib, err := strconv.Atoi(strings.Fields(rest)[0])
	require.NoError(b, err)
	return kib << 10
}
