package dist

import (
	"crypto/sha256"
	"debug/elf"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	prefix    = "kubevirt-redfish_" + version + "_"
	chartFile = "kubevirt-redfish-" + version + ".tgz"
)

var machines = map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}

func TestRelease(t *testing.T) {
	url := taggedRepository(t)
	crane := harness.Host().In(root).Run(t, "go", "tool", "-C", "tools/dist", "-n", "crane")
	port := waitForOutput(t, harness.Isolated(t).Start(t, crane, "registry", "serve", "--address", "127.0.0.1:0"), `serving on port (\d+)\n`)[1]
	repository := "127.0.0.1:" + port + "/team/kubevirt-redfish"

	checkout := clone(t, url)
	// With an empty cache, compiling for two platforms can outlast the timeout of Run.
	report, err := checkout.Output(t.Context(), "make", "dist", "PLATFORMS=linux/amd64 linux/arm64", "IMAGE="+repository)
	require.NoError(t, err)
	dist := filepath.Join(checkout.Dir, "dist")
	image := imageLayout(extract(t, filepath.Join(dist, prefix+"oci.tar")))

	t.Run("checksums cover every file", func(t *testing.T) {
		requireChecksums(t, dist, chartFile, prefix+"linux_amd64.cdx.json", prefix+"linux_amd64.tar.gz",
			prefix+"linux_arm64.cdx.json", prefix+"linux_arm64.tar.gz", prefix+"oci.tar")
	})
	t.Run("the toolchain's vulnerabilities are reported", func(t *testing.T) {
		for _, text := range []string{"GO-2000-0001", "linux/amd64: WARNING", "linux/arm64: WARNING", "database: 2026-03-01"} {
			require.Contains(t, report, text)
		}
	})
	t.Run("the build leaves the checkout clean", func(t *testing.T) {
		require.Empty(t, checkout.Run(t, "git", "status", "--porcelain"))
	})
	for arch := range machines {
		t.Run("archive for "+arch, func(t *testing.T) {
			program := filepath.Join(extract(t, filepath.Join(dist, prefix+"linux_"+arch+".tar.gz")), "kubevirt-redfish")
			requireLinuxProgram(t, program, arch, version)
			requireSBOM(t, filepath.Join(dist, prefix+"linux_"+arch+".cdx.json"), program, checkout.Dir)
		})
		t.Run("image for "+arch, func(t *testing.T) {
			config, rootDir := image.unpack(t, arch)
			requireContainerfileLayout(t, config, rootDir)
			require.Equal(t, version, config.Labels["org.opencontainers.image.version"])
			require.Equal(t, checkout.Run(t, "git", "rev-parse", "HEAD"), config.Labels["org.opencontainers.image.revision"])
			requireLinuxProgram(t, filepath.Join(rootDir, config.Entrypoint[0]), arch, version)
		})
	}
	t.Run("the chart uses the image", func(t *testing.T) {
		requireChart(t, version, repository, filepath.Join(dist, chartFile))
	})
	t.Run("another clone pushes the same bytes", func(t *testing.T) {
		other := clone(t, url)
		output := other.Run(t, "sh", "-c", `umask 077 && TZ=Asia/Tokyo make push-chart ARGS=--plain-http IMAGE="$0"`, repository)
		require.Contains(t, output, "\n  repository: "+repository+"\n  tag: \""+version+`"`)
		require.Equal(t, string(readFile(t, dist, "SHA256SUMS")), string(readFile(t, other.Dir, "dist/SHA256SUMS")))
		require.Equal(t, image.index(t).Digest, other.Run(t, crane, "digest", repository+":"+version))
		other.Run(t, crane, "validate", "--remote", repository+":"+version)
		requireChart(t, version, repository, "oci://127.0.0.1:"+port+"/team/charts/kubevirt-redfish", "--version", version, "--plain-http")
	})
	t.Run("a failed build keeps the previous files", func(t *testing.T) {
		require.Error(t, checkout.Command(t.Context(), "make", "dist", "PLATFORMS=linux/none", "VULNDB=off").Run())
		require.FileExists(t, filepath.Join(dist, chartFile))
	})
	t.Run("a failed scan fails make", func(t *testing.T) {
		for _, target := range []string{"dist", "vuln"} {
			out, err := checkout.Command(t.Context(), "make", target, "VULNDB=file://"+t.TempDir()).CombinedOutput()
			require.Error(t, err)
			require.Contains(t, string(out), "open VULNDB")
		}
	})
	t.Run("a build without npm fails and says why", func(t *testing.T) {
		out, err := checkout.Command(t.Context(), "make", "dist", "NPM=absent-npm").CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(out), "install Node.js and npm")
	})
	t.Run("a checkout without tags adds its commit", func(t *testing.T) {
		checkout.Run(t, "git", "tag", "--delete", "v"+version)
		want := version + "-dev.g" + checkout.Run(t, "git", "rev-parse", "HEAD")[:12]
		chart, files := "kubevirt-redfish-"+want+".tgz", "kubevirt-redfish_"+want+"_"
		checkout.Run(t, "make", "dist", "PLATFORMS=linux/amd64", "IMAGE="+repository)
		requireChecksums(t, dist, chart, files+"linux_amd64.cdx.json", files+"linux_amd64.tar.gz", files+"oci.tar")
		requireChart(t, want, repository, filepath.Join(dist, chart))
		config, rootDir := imageLayout(extract(t, filepath.Join(dist, files+"oci.tar"))).unpack(t, "amd64")
		require.Equal(t, want, config.Labels["org.opencontainers.image.version"])
		requireLinuxProgram(t, filepath.Join(rootDir, config.Entrypoint[0]), "amd64", want)
	})
}

// clone returns a shell in a new clone. It has no registry credentials, and ignores the arguments of the outer make.
func clone(t *testing.T, url string) harness.Shell {
	t.Helper()
	// Stamping a build from Git would record the made-up version in the user's module cache.
	s := harness.Host("MAKEFLAGS=", "GOFLAGS=-buildvcs=false", "DOCKER_CONFIG="+t.TempDir()).In(t.TempDir())
	s = s.With("VULNDB=file://" + filepath.Join(s.Dir, "test/dist/testdata/vulndb"))
	s.Run(t, "git", "clone", url, ".")
	return s
}

// extract unpacks tar archives, in order, into a new directory.
func extract(t *testing.T, archives ...string) string {
	t.Helper()
	s := harness.Isolated(t)
	for _, archive := range archives {
		s.Run(t, "tar", "-xpf", archive)
	}
	return s.Dir
}

// requireChecksums checks that dir has only the named files and their checksums.
func requireChecksums(t *testing.T, dir string, names ...string) {
	t.Helper()
	var want strings.Builder
	for _, name := range names {
		fmt.Fprintf(&want, "%x  %s\n", sha256.Sum256(readFile(t, dir, name)), name)
	}
	require.Equal(t, want.String(), string(readFile(t, dir, "SHA256SUMS")))
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, entries, len(names)+1)
}

// requireLinuxProgram checks that the program is statically linked for arch and has the licenses of the console
// libraries beside it, and runs it if this machine can.
func requireLinuxProgram(t *testing.T, program, arch, want string) {
	t.Helper()
	file, err := elf.Open(program)
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	require.Equal(t, machines[arch], file.Machine)
	require.Nil(t, file.Section(".interp"), "the image has no dynamic linker")
	licenses := string(readFile(t, filepath.Dir(program), "console-licenses.txt"))
	for _, text := range []string{"Mozilla Public License Version 2.0", "The xterm.js authors", "Vitaly Puzrin", "Jef Poskanzer"} {
		require.Contains(t, licenses, text)
	}
	if runtime.GOOS == "linux" && runtime.GOARCH == arch {
		requireWorkingProgram(t, program, want, licenses)
	}
}

// requireChart checks the versions of a packaged chart, and that it runs the image of that version by default. chart has the
// arguments that name it for Helm.
func requireChart(t *testing.T, want, repository string, chart ...string) {
	t.Helper()
	helm, err := harness.Helm()
	require.NoError(t, err)
	metadata := strings.Split(harness.Isolated(t).Run(t, helm, append([]string{"show", "chart"}, chart...)...), "\n")
	require.Subset(t, metadata, []string{"version: " + want, "appVersion: " + want})

	objects := harness.Isolated(t).Run(t, helm, append([]string{"template", "kubevirt-redfish", "--namespace", "kubevirt-redfish"}, chart...)...)
	images := regexp.MustCompile(`(?m)^[ -]+image: "?([^"\s]+)`).FindAllStringSubmatch(objects, -1)
	require.NotEmpty(t, images)
	for _, image := range images {
		require.Equal(t, repository+":"+want, image[1])
	}
}
