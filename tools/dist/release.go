package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"golang.org/x/mod/semver"
)

// release holds the inputs of a build.
type release struct {
	version, platforms, repository  string
	ldflags, goCommand, helmCommand string
	vulnCommand, vulnDB             string

	number    string    // in versionFile
	revision  string    // empty outside a Git repository
	time      time.Time // of every file in an archive
	licenses  []byte    // of the console libraries
	libraries []cdx.Component
	tempDir   string
}

// binary is the program for one platform.
type binary struct {
	platform v1.Platform
	content  []byte
}

var (
	// A version becomes the value of a Kubernetes label. Every such value is also an image tag.
	labelPattern     = regexp.MustCompile(`^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$`)
	platformsPattern = regexp.MustCompile(`^\s*(\w+/\w+(\s+|$))+$`)
)

// validateVersion requires a version that the program, the image and the chart can all have, and that names one build.
func (r release) validateVersion() error {
	if r.version == r.number+"-dev" {
		return fmt.Errorf("this is not a Git checkout, so no commit can tell this build from others: name it, as in VERSION=%s-custom.1", r.number)
	}
	number, _, _ := strings.Cut(r.version, "-")
	if number != r.number || !semver.IsValid("v"+r.version) || !labelPattern.MatchString(r.version) {
		return fmt.Errorf("VERSION %q is invalid: leave it out, or use a semantic version of up to 63 characters like %s-custom.1", r.version, r.number)
	}
	return nil
}

func (r release) validate() error {
	if err := r.validateVersion(); err != nil {
		return err
	}
	if !platformsPattern.MatchString(r.platforms) {
		return fmt.Errorf("PLATFORMS %q is invalid: use a list such as 'linux/amd64 linux/arm64'", r.platforms)
	}
	// Strict validation requires the registry, so that a push never goes to a default one.
	if _, err := name.NewRepository(r.repository, name.StrictValidation); r.repository != "" && err != nil {
		return fmt.Errorf("IMAGE %q is invalid: use a registry and a repository without a tag, such as registry.example.com/%s", r.repository, product)
	}
	return nil
}

func (r release) platformList() []string {
	return slices.Compact(slices.Sorted(strings.FieldsSeq(r.platforms)))
}

// headCommit returns the hash and time of HEAD. Outside a Git repository it returns no hash and the Unix epoch.
func headCommit(ctx context.Context) (hash string, committed time.Time) {
	var seconds int64
	if out, err := exec.CommandContext(ctx, "git", "log", "-1", "--no-show-signature", "--format=%H %ct").Output(); err == nil {
		_, _ = fmt.Sscan(string(out), &hash, &seconds)
	}
	return hash, time.Unix(seconds, 0).UTC()
}

// build returns the content of the release's files by name.
func (r release) build(ctx context.Context) (map[string][]byte, error) {
	chart, err := r.packageChart(ctx)
	if err != nil {
		return nil, fmt.Errorf("package the chart: %w", err)
	}
	files := map[string][]byte{r.chartFile(): chart}
	var linux []binary
	for _, platform := range r.platformList() {
		b, err := r.compile(ctx, platform)
		if err != nil {
			return nil, fmt.Errorf("compile for %s: %w", platform, err)
		}
		base := fmt.Sprintf("%s_%s_%s_%s", product, r.version, b.platform.OS, b.platform.Architecture)
		if files[base+".cdx.json"], err = r.sbom(b.content); err != nil {
			return nil, fmt.Errorf("create the SBOM for %s: %w", platform, err)
		}
		archive := base + ".tar.gz"
		if files[archive], err = tarGzip(r.time, file{product, 0o755, b.content}, file{licensesName, 0o644, r.licenses}); err != nil {
			return nil, fmt.Errorf("create %s: %w", archive, err)
		}
		if b.platform.OS == "linux" {
			linux = append(linux, b)
		}
	}
	if len(linux) > 0 {
		if files[fmt.Sprintf("%s_%s_oci.tar", product, r.version)], err = r.imageArchive(linux); err != nil {
			return nil, fmt.Errorf("build the image: %w", err)
		}
	}
	return files, nil
}

func (r release) compile(ctx context.Context, platform string) (b binary, err error) {
	log.Print("compiling for ", platform)
	b.platform.OS, b.platform.Architecture, _ = strings.Cut(platform, "/")
	path := filepath.Join(r.tempDir, product)
	if _, err := output(ctx, buildEnv(platform), r.goCommand, "build", "-trimpath", "-tags", buildTags, "-ldflags", r.ldflags, "-o", path, mainPackage); err != nil {
		return b, err
	}
	b.content, err = os.ReadFile(path) //nolint:gosec // in our temporary directory
	return b, err
}

func buildEnv(platform string) []string {
	goos, goarch, _ := strings.Cut(platform, "/")
	return []string{"CGO_ENABLED=0", "GOOS=" + goos, "GOARCH=" + goarch, "GOAMD64=v1", "GOARM64=v8.0"}
}

// output runs a command with additional environment variables, shows its standard error and returns its standard output.
func output(ctx context.Context, env []string, program string, args ...string) (string, error) {
	command := exec.CommandContext(ctx, program, args...) //nolint:gosec // the Makefile names the program
	command.Env, command.Stderr = append(command.Environ(), env...), os.Stderr
	out, err := command.Output()
	return string(out), err
}
