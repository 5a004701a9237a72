package main

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"
)

const entryID = "GO-2000-0001"

var today = time.Date(2026, time.March, 11, 0, 0, 0, 0, time.UTC)

// entry returns a made-up vulnerability in every version of a standard library function.
func entry(pkg, function string) string {
	return fmt.Sprintf(`{"id": %q, "modified": "2026-03-01T00:00:00Z", "database_specific": {}, "affected": [{
		"package": {"name": "stdlib", "ecosystem": "Go"},
		"ranges": [{"type": "SEMVER", "events": [{"introduced": "0"}]}],
		"ecosystem_specific": {"imports": [{"path": %q, "symbols": [%q]}]}}]}`, entryID, pkg, function)
}

// releaseWithEntry returns a release of the small program, with the real govulncheck and a database of one entry.
func releaseWithEntry(t *testing.T, pkg, function string) release {
	t.Helper()
	govulncheck, err := output(t.Context(), nil, "go", "tool", "-C", "../vuln", "-n", "govulncheck")
	require.NoError(t, err)
	enterSmallProgram(t)
	t.Setenv("GOPROXY", "off")
	db := "file://" + writeFiles(t, map[string]string{entryID + ".json": entry(pkg, function)})
	return release{platforms: "linux/amd64 darwin/arm64", goCommand: "go", vulnCommand: strings.TrimSpace(govulncheck), vulnDB: db}
}

// goWithVersion returns a command that answers `go env GOVERSION`.
func goWithVersion(t *testing.T, version string) string {
	t.Helper()
	return filepath.Join(writeFiles(t, map[string]string{"go": "#!/bin/sh\necho " + version}), "go")
}

func TestOnlyACalledVulnerabilityFailsTheCheck(t *testing.T) {
	for function, want := range map[string]error{"Itoa": errVulnerable, "ParseBool": nil} {
		t.Run(function, func(t *testing.T) {
			report, err := releaseWithEntry(t, "strconv", function).scanCalls(t.Context(), today)
			require.ErrorIs(t, err, want)
			require.Equal(t, want != nil, strings.Contains(report, entryID), report)
			require.Contains(t, report, "2026-03-01, 10 day(s) old")
		})
	}
}

func TestEachPlatformIsScannedAsItIsBuilt(t *testing.T) {
	report, err := releaseWithEntry(t, "container/list", "New").scanPackages(t.Context(), today)
	require.NoError(t, err)
	for _, text := range []string{entryID, "darwin/arm64: WARNING", "linux/amd64: no known", "2026-03-01, 10 day(s) old"} {
		require.Contains(t, report, text)
	}
}

func TestToolchainWithASuffixIsScanned(t *testing.T) {
	r := releaseWithEntry(t, "strconv", "Itoa")
	r.goCommand = goWithVersion(t, "go1.26.1-X:boringcrypto")
	report, err := r.scanPackages(t.Context(), today)
	require.NoError(t, err)
	require.Equal(t, 1, strings.Count(report, "strconv@go1.26.1\n"), report)
}

func TestDatabaseModuleWorksFromAProxyAndThenWithoutOne(t *testing.T) {
	const version, dir = "v0.0.0-20260209000000-0123456789ab", databaseModule + "/@v/"
	r := releaseWithEntry(t, "unused", "Unused")
	var archive bytes.Buffer
	source := writeFiles(t, map[string]string{"data/osv/" + entryID + ".json": entry("strconv", "Itoa")})
	require.NoError(t, zip.CreateFromDir(&archive, module.Version{Path: databaseModule, Version: version}, source))
	proxyDir := writeFiles(t, map[string]string{
		dir + version + ".info": `{"Version": "` + version + `"}`,
		dir + version + ".mod":  "module " + databaseModule,
		dir + version + ".zip":  archive.String(),
	})
	t.Setenv("GOMODCACHE", filepath.Join(t.TempDir(), "module cache"))
	t.Setenv("GOFLAGS", "-modcacherw")
	t.Setenv("GOSUMDB", "off") // the version is made up
	r.vulnDB = databaseModule + "@" + version
	for _, proxy := range []string{"file://" + proxyDir, "off"} {
		t.Setenv("GOPROXY", proxy)
		report, err := r.scanPackages(t.Context(), today)
		require.NoError(t, err)
		require.Contains(t, report, entryID)
		require.Contains(t, report, "2026-02-09, 30 day(s) old")
	}
}

func TestFailedScanGivesAnErrorAndNoReport(t *testing.T) {
	valid := releaseWithEntry(t, "unused", "Unused")
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	damaged := writeFiles(t, map[string]string{"index/db.json": `{"modified": "2026-03-01T00:00:00Z"}`, "index/modules.json": `[{"pa`})
	cases := map[string]struct {
		change func(*release)
		reason string
	}{
		"no database":             {func(r *release) { r.vulnDB = "" }, "use a URL"},
		"an empty directory":      {func(r *release) { r.vulnDB = "file://" + t.TempDir() }, "empty"},
		"a damaged database":      {func(r *release) { r.vulnDB = "file://" + damaged }, "govulncheck failed"},
		"another kind of server":  {func(r *release) { r.vulnDB = server.URL }, "open VULNDB"},
		"an unavailable module":   {func(r *release) { r.vulnDB = databaseModule + "@v0.0.1" }, "GOPROXY=off"},
		"no govulncheck":          {func(r *release) { r.vulnCommand = "" }, "no command"},
		"an unreleased toolchain": {func(r *release) { r.goCommand = goWithVersion(t, "go1.27-devel_0123abc") }, "not a Go release"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			r := valid
			c.change(&r)
			report, err := r.scanPackages(t.Context(), today)
			require.ErrorContains(t, err, c.reason)
			require.Empty(t, report)
			report, err = r.scanCalls(t.Context(), today)
			require.ErrorContains(t, err, c.reason)
			require.Empty(t, report)
		})
	}
}

func TestOnlyABuildMaySkipTheScanAndItSaysSo(t *testing.T) {
	r := release{goCommand: "go", vulnDB: "off"}
	report, err := r.scanPackages(t.Context(), today)
	require.NoError(t, err)
	require.Contains(t, report, "WARNING: not scanned")
	_, err = r.scanCalls(t.Context(), today)
	require.ErrorContains(t, err, "use a URL")
}
