package main

import (
	"bytes"
	"cmp"
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/package-url/packageurl-go"
)

// noVNC has its own copy of pako, which the lock file does not list. test/dist compares the version with that copy's.
const pakoVersion = "1.0.3"

// sbom returns a CycloneDX document of what is linked into a program and embedded in it. To be reproducible, it has
// the commit's time and no serial number.
func (r release) sbom(program []byte) ([]byte, error) {
	info, err := buildinfo.Read(bytes.NewReader(program))
	if err != nil {
		return nil, err
	}
	settings := []cdx.Property{{Name: "go:toolchain", Value: info.GoVersion}}
	for _, setting := range info.Settings {
		settings = append(settings, cdx.Property{Name: "go:" + setting.Key, Value: setting.Value})
	}
	application := newComponent(packageurl.TypeGolang, info.Main.Path, r.version)
	application.Type = cdx.ComponentTypeApplication
	application.Properties = &settings

	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{Timestamp: r.time.Format(time.RFC3339), Component: &application}
	bom.Components = new(append(goComponents(info), r.libraries...))
	var out bytes.Buffer
	err = cdx.NewBOMEncoder(&out, cdx.BOMFileFormatJSON).SetPretty(true).EncodeVersion(bom, cdx.SpecVersion1_6)
	return out.Bytes(), err
}

// goComponents returns the modules, and the standard library under the name that vulnerability databases give it.
func goComponents(info *buildinfo.BuildInfo) []cdx.Component {
	toolchain := cmp.Or(goReleasePattern.FindString(info.GoVersion), info.GoVersion)
	components := []cdx.Component{newComponent(packageurl.TypeGolang, "stdlib", strings.TrimPrefix(toolchain, "go"))}
	for _, required := range info.Deps {
		linked := cmp.Or(required.Replace, required)
		components = append(components, newComponent(packageurl.TypeGolang, linked.Path, linked.Version))
	}
	return components
}

// readConsoleLibraries returns the packages of npm's lock file, and pako.
func readConsoleLibraries(lockFile string) (components []cdx.Component, err error) {
	content, err := os.ReadFile(lockFile) //nolint:gosec // a file of the repository
	if err != nil {
		return nil, err
	}
	var lock struct {
		Packages map[string]struct{ Version string }
	}
	if err := json.Unmarshal(content, &lock); err != nil {
		return nil, fmt.Errorf("%s: %w", lockFile, err)
	}
	for _, dir := range slices.Sorted(maps.Keys(lock.Packages)) {
		if name, installed := strings.CutPrefix(dir, "node_modules/"); installed {
			components = append(components, newComponent(packageurl.TypeNPM, name, lock.Packages[dir].Version))
		}
	}
	if len(components) == 0 {
		return nil, fmt.Errorf("%s lists no packages", lockFile)
	}
	return append(components, newComponent(packageurl.TypeNPM, "pako", pakoVersion)), nil
}

func newComponent(ecosystem, name, version string) cdx.Component {
	namespace, base := path.Split(name)
	purl := packageurl.NewPackageURL(ecosystem, strings.TrimSuffix(namespace, "/"), base, version, nil, "").ToString()
	return cdx.Component{Type: cdx.ComponentTypeLibrary, Name: name, Version: version, PackageURL: purl, BOMRef: purl}
}
