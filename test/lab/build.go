package lab

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const maxCachedBuilds = 6 // about 320 MB each

// binaries is a directory of built programs.
type binaries string

func (b binaries) program(name string) string { return filepath.Join(string(b), name) }

// Built is the result of Build.
type Built struct {
	Dir    string
	Cached bool // nothing had to be compiled
	Wall   time.Duration
	CPU    time.Duration // user and system time of go build
}

// target is one go build invocation, for programs that share a version.
type target struct {
	workspace string
	buildTags string
	ldflags   string
	packages  []string
}

// targetsOf builds a version of Kubernetes in the same way for every release, so that it is compiled only once.
func targetsOf(r Release) []target {
	kubeVirt, kubernetes := releases[r], releases[r].kubernetes
	return []target{
		{
			workspace: kubeVirt.workspace, buildTags: kubeVirt.buildTags,
			ldflags:  versionLDFlags(kubeVirt.version, "", "kubevirt.io/client-go/version"),
			packages: []string{"./cmd/kvgen", "./cmd/virt", "./cmd/fakenode", "./cmd/supervise", "./cmd/tcpproxy"},
		},
		{
			workspace: kubernetes.workspace,
			ldflags: versionLDFlags(fmt.Sprintf("v1.%d.%d", kubernetes.minor, kubernetes.patch),
				" -X %[1]s.gitMajor=1 -X %[1]s.gitMinor="+strconv.Itoa(kubernetes.minor), "k8s.io/component-base/version", "k8s.io/client-go/pkg/version"),
			packages: []string{"./cmd/controlplane"},
		},
	}
}

// versionLDFlags returns the linker flags that set the reported version, which is otherwise v0.0.0-master.
func versionLDFlags(version, extra string, packages ...string) string {
	var flags strings.Builder
	flags.WriteString("-s -w")
	for _, p := range packages {
		fmt.Fprintf(&flags, " -X %[1]s.gitVersion=%[2]s -X %[1]s.gitTreeState=clean -X %[1]s.gitCommit=lab -X %[1]s.buildDate=2026-01-01T00:00:00Z", p, version)
		if extra != "" {
			fmt.Fprintf(&flags, extra, p)
		}
	}
	return flags.String()
}

// DefaultCache returns kubevirt-redfish/lab in the user's cache directory.
func DefaultCache() (string, error) {
	dir, err := os.UserCacheDir()
	return filepath.Join(dir, "kubevirt-redfish", "lab"), err
}

// Build is [Release.Build] for [DefaultRelease].
func Build(ctx context.Context, source, cache string, progress io.Writer) (Built, error) {
	return DefaultRelease.Build(ctx, source, cache, progress)
}

// Build compiles the programs module at source into a subdirectory of cache, named by a hash of its inputs. It reuses
// an existing build. Concurrent builds are serialized.
func (r Release) Build(ctx context.Context, source, cache string, progress io.Writer) (Built, error) {
	if err := r.validate(); err != nil {
		return Built{}, err
	}
	start, targets := time.Now(), targetsOf(r)
	key, err := hashInputs(ctx, source, targets)
	if err != nil {
		return Built{}, err
	}
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return Built{}, err
	}
	unlock, err := lockFile(filepath.Join(cache, "lock"))
	if err != nil {
		return Built{}, err
	}
	defer unlock()
	b := Built{Dir: filepath.Join(cache, key)}
	if _, err := os.Stat(b.Dir); err == nil {
		b.Cached, b.Wall = true, time.Since(start)
		return b, os.Chtimes(b.Dir, time.Now(), time.Now()) // protects it from pruning
	}
	b.CPU, err = compile(ctx, source, cache, b.Dir, targets, progress)
	b.Wall = time.Since(start)
	return b, err
}

func compile(ctx context.Context, source, cache, dir string, targets []target, progress io.Writer) (time.Duration, error) {
	source, err := filepath.Abs(source) // as GOWORK requires
	if err != nil {
		return 0, err
	}
	unfinished := filepath.Join(cache, "unfinished")
	if err := os.RemoveAll(unfinished); err != nil {
		return 0, err
	}
	if err := linkNewestBuild(cache, unfinished); err != nil {
		return 0, err
	}
	var cpu time.Duration
	for _, t := range targets {
		args := append([]string{"build", "-buildvcs=false", "-mod=readonly", "-trimpath", "-tags", t.buildTags, "-ldflags", t.ldflags, "-o", unfinished + "/"}, t.packages...)
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = source, progress, progress
		cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK="+filepath.Join(source, t.workspace))
		err := cmd.Run()
		cpu += cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		if err != nil {
			return cpu, fmt.Errorf("go build %s: %w", strings.Join(t.packages, " "), err)
		}
	}
	// The link exists already if the previous build had it.
	if err := os.Symlink("controlplane", filepath.Join(unfinished, "kubectl")); err != nil && !errors.Is(err, fs.ErrExist) {
		return cpu, err
	}
	if err := os.Rename(unfinished, dir); err != nil {
		return cpu, err
	}
	return cpu, pruneBuilds(cache)
}

// linkNewestBuild hard-links the newest build into dir, so that go build skips up-to-date programs. This is safe
// because go build replaces files instead of modifying them.
func linkNewestBuild(cache, dir string) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	builds, err := listBuilds(cache)
	if err != nil || len(builds) == 0 {
		return err
	}
	newest := filepath.Join(cache, builds[0].Name())
	files, err := os.ReadDir(newest)
	if err != nil {
		return err
	}
	for _, f := range files {
		if err := os.Link(filepath.Join(newest, f.Name()), filepath.Join(dir, f.Name())); err != nil {
			return err
		}
	}
	return nil
}

// pruneBuilds removes the oldest builds. Running programs are not affected.
func pruneBuilds(cache string) error {
	builds, err := listBuilds(cache)
	if err != nil {
		return err
	}
	for _, b := range builds[min(maxCachedBuilds, len(builds)):] {
		if err := os.RemoveAll(filepath.Join(cache, b.Name())); err != nil {
			return err
		}
	}
	return nil
}

// listBuilds lists the finished builds, newest first.
func listBuilds(cache string) ([]fs.FileInfo, error) {
	entries, err := os.ReadDir(cache)
	if err != nil {
		return nil, err
	}
	var out []fs.FileInfo
	for _, e := range entries {
		info, err := e.Info()
		if err != nil {
			return nil, err
		}
		if e.IsDir() && e.Name() != "unfinished" {
			out = append(out, info)
		}
	}
	slices.SortFunc(out, func(a, b fs.FileInfo) int { return cmp.Compare(b.ModTime().UnixNano(), a.ModTime().UnixNano()) })
	return out, nil
}

// guestModel is the target of the symbolic link programs/guest. Through that link the programs share the package
// without requiring the main module, which has newer Kubernetes modules.
const guestModel = "../../../kubevirt/guest"

// hashInputs hashes everything that a build depends on: the modules' files, the flags and the compiler.
func hashInputs(ctx context.Context, source string, targets []target) (string, error) {
	sum := sha256.New()
	cmd := exec.CommandContext(ctx, "go", "env", "GOVERSION", "GOOS", "GOARCH", "GOAMD64", "GOEXPERIMENT")
	cmd.Dir, cmd.Stderr = source, os.Stderr
	env, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go env in %s: %w", source, err)
	}
	_, _ = fmt.Fprintf(sum, "%s%v", env, targets)
	for _, dir := range []string{source, filepath.Join(source, guestModel)} {
		if err := hashSources(sum, dir); err != nil {
			return "", fmt.Errorf("sources in %s: %w", dir, err)
		}
	}
	return hex.EncodeToString(sum.Sum(nil))[:16], nil
}

func hashSources(sum io.Writer, dir string) error {
	return filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, ".work.sum") {
			return err
		}
		raw, err := os.ReadFile(path)
		name, _ := filepath.Rel(dir, path)
		_, _ = fmt.Fprintf(sum, "%s %d\n%s", name, len(raw), raw)
		return err
	})
}

func lockFile(file string) (unlock func(), err error) {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX); err != nil {
		return nil, fmt.Errorf("lock %s: %w", file, err)
	}
	return func() { _ = f.Close() }, nil
}
