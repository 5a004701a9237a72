package cli

import (
	"context"
	"io/fs"
	"math"
	"path"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// runtimePercent of the container's limit goes to Go's runtime. The rest is for what that does not count, such as the
	// program's file and socket buffers, and for allocations during a collection.
	runtimePercent = 80
	// checkInterval is how soon a changed limit is noticed.
	checkInterval = 10 * time.Second
	// unlimitedV1 is below what cgroup v1 reports without a limit, which depends on the page size.
	unlimitedV1 = 1 << 62
)

// FollowMemoryLimit keeps the runtime's soft limit below the container's until ctx ends, because the runtime does not look
// that up. root is the root of the file system. If GOMEMLIMIT is set, it returns at once.
//
// The limit comes from the cgroup. Unlike a variable from Kubernetes' downward API, that works under any Deployment,
// follows a resize in place, and does not turn into the node's memory if the container has no limit.
func FollowMemoryLimit(ctx context.Context, root fs.FS, env func(string) (string, bool)) {
	if value, _ := env("GOMEMLIMIT"); value != "" { // the runtime also ignores an empty one
		return
	}
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		if text, err := readLimitFile(root); err == nil { // a failure, as on macOS or without free descriptors, changes nothing
			debug.SetMemoryLimit(softLimit(text))
		}
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// softLimit returns the runtime's limit in bytes for the content of a cgroup's limit file.
func softLimit(text []byte) int64 {
	limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	if err != nil || limit <= 0 || limit >= unlimitedV1 { // cgroup v2 says "max"
		return math.MaxInt64
	}
	return limit / 100 * runtimePercent
}

// readLimitFile reads only the process's own cgroup. One of its ancestors has the limit of all pods of the node.
func readLimitFile(root fs.FS) ([]byte, error) {
	memberships, err := fs.ReadFile(root, "proc/self/cgroup")
	if err != nil {
		return nil, err
	}
	mount, group, file := locate(string(memberships))
	if _, err := fs.Stat(root, path.Join(mount, group)); err != nil {
		group = "" // the container runtime has mounted the group itself, as it does with cgroup v1
	}
	return fs.ReadFile(root, path.Join(mount, group, file))
}

// locate parses lines such as "4:memory:/kubepods/pod1/c1" of cgroup v1 and "0::/" of v2. A host that has both keeps the
// memory controller in v1.
func locate(memberships string) (mount, group, file string) {
	for line := range strings.Lines(memberships) {
		_, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		controllers, name, _ := strings.Cut(rest, ":")
		if slices.Contains(strings.Split(controllers, ","), "memory") {
			return "sys/fs/cgroup/memory", name, "memory.limit_in_bytes"
		}
		if controllers == "" {
			group = name
		}
	}
	return "sys/fs/cgroup", group, "memory.max"
}
