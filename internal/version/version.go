// Package version knows which release this source is, and names the builds of it.
//
// The file VERSION beside this one is the only place where the number is written by hand. tools/version.sh reads it for the
// Makefile, and manifests/generate.sh for the chart.
package version

import (
	_ "embed"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
)

//go:embed VERSION
var file string

// Number returns the number of the release that this source is or will become, such as 0.8.0.
func Number() string { return strings.TrimSpace(file) }

// buildName is what tools/version.sh prints. The Makefile has the linker set it.
var buildName string

// Build identifies a program.
type Build struct {
	// Version is [Number] for a release. Any other build adds a suffix with its commit, as in 0.8.0-dev.g1a2b3c4d5e6f.
	Version string
	// Revision is the commit, or "unknown".
	Revision string
	// Go is the version of the toolchain.
	Go string
}

// Current returns the build of the running program.
func Current() Build {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = &debug.BuildInfo{}
	}
	b := buildFrom(info)
	if buildName != "" {
		b.Version = buildName
	}
	return b
}

// pseudoVersion matches the version that Go gives a commit without a tag, and captures the commit.
var pseudoVersion = regexp.MustCompile(`\d{14}-([0-9a-f]{12})$`)

// buildFrom names a program from go install or go build as tools/version.sh would. Go does not record what has changed
// since the commit, so such a build is only called dirty.
func buildFrom(info *debug.BuildInfo) Build {
	settings := map[string]string{}
	for _, setting := range info.Settings {
		settings[setting.Key] = setting.Value
	}
	isDirty := settings["vcs.modified"] == "true"
	module := strings.TrimSuffix(strings.TrimPrefix(info.Main.Version, "v"), "+dirty")
	pseudo := pseudoVersion.FindStringSubmatch(module)
	commit := settings["vcs.revision"]
	if commit == "" && pseudo != nil {
		commit = pseudo[1]
	}

	b := Build{Version: Number() + "-dev", Revision: "unknown", Go: runtime.Version()}
	if commit != "" {
		b.Version += ".g" + commit[:min(len(commit), 12)]
		b.Revision = commit
	}
	tagged, _, _ := strings.Cut(module, "-") // a release candidate has a suffix
	switch {
	case isDirty:
		b.Version += ".dirty"
	case pseudo == nil && tagged == Number():
		b.Version = module
	}
	return b
}
