package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/module"
)

const (
	databaseModule = "golang.org/x/vulndb"
	exitVulnerable = 3 // govulncheck's exit status when it has findings
)

var (
	errVulnerable = errors.New("the program has known vulnerabilities")
	// Matches the release in a version such as go1.26.8-X:boringcrypto.
	goReleasePattern = regexp.MustCompile(`^go\d+\.\d+(\.|rc)\d+`)
	findingIDPattern = regexp.MustCompile(`GO-\d+-\d+\n`)
)

// database is a Go vulnerability database.
type database struct {
	url     string
	updated time.Time
}

// scanner runs govulncheck on the program's source. In a stripped binary, govulncheck cannot tell which packages of a
// module are linked.
type scanner struct {
	command   string
	goRelease string
	database  database
}

// scanCalls reports the vulnerable functions that the program can call. If there are any, it also returns errVulnerable.
func (r release) scanCalls(ctx context.Context, now time.Time) (string, error) {
	s, err := r.newScanner(ctx)
	if err != nil {
		return "", err
	}
	report, err := s.scan(ctx, "linux/amd64")
	if err != nil && !errors.Is(err, errVulnerable) {
		return "", err
	}
	return report + s.describe(now), err
}

// scanPackages reports the vulnerable packages in each platform's program. That needs no call graph, and takes seconds.
// Findings are not an error, because users also build the image that they install, with the toolchain that they have.
func (r release) scanPackages(ctx context.Context, now time.Time) (string, error) {
	if r.vulnDB == "off" {
		return "WARNING: not scanned for vulnerabilities, because VULNDB is off.\n", nil
	}
	s, err := r.newScanner(ctx)
	if err != nil {
		return "", err
	}
	var details, verdicts strings.Builder
	for _, platform := range r.platformList() {
		report, err := s.scan(ctx, platform, "-scan", "package", "-tags", buildTags)
		if err == nil {
			fmt.Fprintf(&verdicts, "%s: no known vulnerabilities in its Go packages.\n", platform)
			continue
		}
		if !errors.Is(err, errVulnerable) {
			return "", err
		}
		fmt.Fprintf(&verdicts, "%s: WARNING: %v, listed above.\n", platform, err)
		// Platforms rarely differ in their findings, but the text of the same findings can vary.
		unlisted := func(id string) bool { return !strings.Contains(details.String(), id) }
		if details.Len() == 0 || slices.ContainsFunc(findingIDPattern.FindAllString(report, -1), unlisted) {
			details.WriteString(report + "\n")
		}
	}
	return details.String() + verdicts.String() + s.describe(now), nil
}

func (r release) newScanner(ctx context.Context) (scanner, error) {
	version, err := output(ctx, nil, r.goCommand, "env", "GOVERSION")
	if err != nil {
		return scanner{}, fmt.Errorf("read the Go version: %w", err)
	}
	// Given any version but a plain release, govulncheck silently leaves out the standard library.
	goRelease := goReleasePattern.FindString(version)
	if goRelease == "" {
		return scanner{}, fmt.Errorf("%q is not a Go release, so its vulnerabilities are unknown", strings.TrimSpace(version))
	}
	db, err := r.openDatabase(ctx)
	if err != nil {
		return scanner{}, fmt.Errorf("open VULNDB: %w", err)
	}
	return scanner{command: r.vulnCommand, goRelease: goRelease, database: db}, nil
}

func (r release) openDatabase(ctx context.Context) (database, error) {
	if strings.HasPrefix(r.vulnDB, databaseModule+"@") {
		return r.downloadDatabase(ctx)
	}
	if !strings.Contains(r.vulnDB, "://") {
		return database{}, fmt.Errorf("use a URL or %s@VERSION", databaseModule)
	}
	out, err := output(ctx, nil, r.vulnCommand, "-db", r.vulnDB, "-version")
	if err != nil {
		return database{}, err
	}
	_, timestamp, _ := strings.Cut(out, "DB updated: ")
	date, _, _ := strings.Cut(timestamp, " ")
	updated, err := time.Parse(time.DateOnly, date)
	// govulncheck accepts an empty directory as a database, and then finds nothing.
	if err != nil || updated.IsZero() {
		return database{}, errors.New("the database is unreachable, empty or undated")
	}
	return database{url: r.vulnDB, updated: updated}, nil
}

// downloadDatabase uses the entries in databaseModule. They have no dates, so the date is that of the module's version.
func (r release) downloadDatabase(ctx context.Context) (database, error) {
	// Outside the repository, the download cannot change its checksum files.
	out, err := output(ctx, nil, r.goCommand, "-C", os.TempDir(), "mod", "download", "-json", r.vulnDB)
	if err != nil {
		return database{}, fmt.Errorf("go mod download: %w\n%s", err, out)
	}
	var download struct{ Dir, Version string }
	if err := json.Unmarshal([]byte(out), &download); err != nil {
		return database{}, err
	}
	entries := url.URL{Scheme: "file", Path: filepath.Join(download.Dir, "data", "osv")}
	updated, err := module.PseudoVersionTime(download.Version)
	return database{url: entries.String(), updated: updated}, err
}

// scan returns govulncheck's report, with errVulnerable if it has findings.
func (s scanner) scan(ctx context.Context, platform string, flags ...string) (string, error) {
	env := append(buildEnv(platform), "GOVERSION="+s.goRelease)
	report, err := output(ctx, env, s.command, append(flags, "-db", s.database.url, mainPackage)...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == exitVulnerable {
		return report, errVulnerable
	}
	if err != nil {
		return "", fmt.Errorf("govulncheck failed: %w", err)
	}
	return report, nil
}

func (s scanner) describe(now time.Time) string {
	days := int(now.Sub(s.database.updated).Hours() / 24)
	return fmt.Sprintf("Toolchain: %s. Vulnerability database: %s, %d day(s) old.\n", s.goRelease, s.database.updated.Format(time.DateOnly), days)
}
