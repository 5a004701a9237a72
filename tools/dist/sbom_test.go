package main

import (
	"debug/buildinfo"
	"encoding/json"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"testing"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/stretchr/testify/require"
)

func TestSBOMIsReproducibleAndCoversTheToolchainAndTheConsoleLibraries(t *testing.T) {
	libraries, err := readConsoleLibraries("../../" + librariesLock)
	require.NoError(t, err)
	build := func() []byte {
		enterSmallProgram(t)
		r := release{version: "v1.2.3", goCommand: "go", ldflags: "-s -w", time: today, libraries: libraries, tempDir: t.TempDir()}
		b, err := r.compile(t.Context(), hostPlatform)
		require.NoError(t, err)
		document, err := r.sbom(b.content)
		require.NoError(t, err)
		return document
	}
	document := build()
	require.Equal(t, document, build())

	var bom cdx.BOM
	require.NoError(t, json.Unmarshal(document, &bom))
	require.Equal(t, "2026-03-11T00:00:00Z", bom.Metadata.Timestamp)
	require.Equal(t, "pkg:golang/example.com/small@v1.2.3", bom.Metadata.Component.PackageURL)
	require.Contains(t, *bom.Metadata.Component.Properties, cdx.Property{Name: "go:toolchain", Value: runtime.Version()})
	for _, name := range []string{"golang/stdlib", "npm/%40novnc/novnc", "npm/%40xterm/xterm", "npm/%40xterm/addon-fit", "npm/pako"} {
		require.Regexp(t, `"purl": "pkg:`+name+`@\d+\.\d+`, string(document))
	}
}

func TestSBOMHasTheVersionsThatWereLinked(t *testing.T) {
	info := &buildinfo.BuildInfo{GoVersion: "go1.26.3-X:boringcrypto", Deps: []*debug.Module{
		{Path: "example.com/old", Version: "v2.0.0+incompatible"},
		{Path: "example.com/replaced", Version: "v0.31.0", Replace: &debug.Module{Path: "example.com/fork", Version: "v0.1.0"}},
	}}
	var purls []string
	for _, component := range goComponents(info) {
		purls = append(purls, component.PackageURL)
	}
	require.Equal(t, []string{"pkg:golang/stdlib@1.26.3", "pkg:golang/example.com/old@v2.0.0%2Bincompatible", "pkg:golang/example.com/fork@v0.1.0"}, purls)
}

func TestLockFileWithoutPackagesIsRefused(t *testing.T) {
	dir := writeFiles(t, map[string]string{"lock.json": `{"lockfileVersion": 1, "dependencies": {"a": {"version": "1.0.0"}}}`})
	_, err := readConsoleLibraries(filepath.Join(dir, "lock.json"))
	require.ErrorContains(t, err, "lists no packages")
}
