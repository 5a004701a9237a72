// Command dist builds the files of a release: archives, SBOMs, an OCI image, the Helm chart and their checksums.
// `make dist` runs it in the repository's root. The same commit, Go version and flags give the same bytes.
// It also prints the known vulnerabilities. They change with the database, so they are not among the files.
package main

import (
	"context"
	"crypto/sha256"
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	product       = "kubevirt-redfish"
	outputDir     = "dist"
	mainPackage   = "./cmd/" + product
	versionFile   = "internal/version/VERSION"
	buildTags     = "consolelibs"
	librariesLock = "tools/ui/package-lock.json"
	// `make console-libraries` writes licensesSource. Archives and images have it beside the program, as licensesName.
	licensesSource = "redfish/ui/lib/LICENSES.txt"
	licensesName   = "console-licenses.txt"
)

func main() {
	log.SetFlags(0)
	var r release
	flag.StringVar(&r.version, "version", "", "version of the program and the chart, and tag of the image")
	flag.StringVar(&r.platforms, "platforms", "", "OS/ARCH pairs, separated by spaces")
	flag.StringVar(&r.repository, "image", "", "the chart's default image repository (optional)")
	flag.StringVar(&r.ldflags, "ldflags", "", "flags for the Go linker")
	flag.StringVar(&r.goCommand, "go", "go", "the go command")
	flag.StringVar(&r.helmCommand, "helm", "helm", "the helm command")
	flag.StringVar(&r.vulnCommand, "govulncheck", "govulncheck", "the govulncheck command")
	flag.StringVar(&r.vulnDB, "vulndb", "", "the vulnerability database: a URL, "+databaseModule+"@VERSION or off")
	scanOnly := flag.Bool("vuln", false, "build nothing, and fail if the program can call a vulnerable function")
	flag.Parse()
	run := writeRelease
	if *scanOnly {
		run = checkVulnerabilities
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, r)
	stop()
	if err != nil {
		log.Fatal("dist: ", err)
	}
}

func checkVulnerabilities(ctx context.Context, r release) error {
	report, scanErr := r.scanCalls(ctx, time.Now())
	if _, err := os.Stdout.WriteString(report); err != nil {
		return err
	}
	return scanErr
}

func writeRelease(ctx context.Context, r release) (err error) {
	number, err := os.ReadFile(versionFile)
	if err != nil {
		return err
	}
	r.number = strings.TrimSpace(string(number))
	if err := r.validate(); err != nil {
		return err
	}
	if r.licenses, err = os.ReadFile(licensesSource); err != nil {
		return fmt.Errorf("the console libraries are missing, run `make console-libraries`: %w", err)
	}
	if r.libraries, err = readConsoleLibraries(librariesLock); err != nil {
		return err
	}
	// The scan comes first to fail early, and its report last to be seen.
	report, err := r.scanPackages(ctx, time.Now())
	if err != nil {
		return fmt.Errorf("scan for vulnerabilities (VULNDB=off skips this): %w", err)
	}
	r.revision, r.time = headCommit(ctx)
	if r.tempDir, err = os.MkdirTemp("", product+"-dist"); err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(r.tempDir) }()
	files, err := r.build(ctx)
	if err != nil {
		return err
	}
	files["SHA256SUMS"] = checksums(files)
	if err := replaceOutput(files); err != nil {
		return err
	}
	_, err = os.Stdout.WriteString(report)
	return err
}

// checksums returns the input of `sha256sum --check`.
func checksums(files map[string][]byte) (text []byte) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text = fmt.Appendf(text, "%x  %s\n", sha256.Sum256(files[name]), name)
	}
	return text
}

// replaceOutput also removes the files of earlier builds, so that a wildcard matches only this release.
func replaceOutput(files map[string][]byte) error {
	if err := os.RemoveAll(outputDir); err != nil {
		return err
	}
	if err := os.Mkdir(outputDir, 0o755); err != nil { //nolint:gosec // releases are public
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		path := filepath.Join(outputDir, name)
		if err := os.WriteFile(path, files[name], 0o644); err != nil { //nolint:gosec // releases are public
			return err
		}
		log.Print("wrote ", path)
	}
	return nil
}
