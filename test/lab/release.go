package lab

import (
	"fmt"
	"maps"
	"slices"
)

// Release is a minor version of KubeVirt, such as 1.9.
type Release string

// DefaultRelease is the one that the programs module requires.
const DefaultRelease Release = "1.9"

// releaseInfo says how to build and configure a release.
type releaseInfo struct {
	version string
	// workspace is the file in the programs module that selects the version.
	workspace string
	buildTags string
	// hasDefaultGates is true if beta feature gates are on unless they are disabled.
	hasDefaultGates bool
}

var releases = map[Release]releaseInfo{
	DefaultRelease: {version: "v1.9.0", workspace: "go.work", hasDefaultGates: true},
	"1.8":          {version: "v1.8.4", workspace: "kubevirt-1.8.work", buildTags: "kubevirt1.8"},
}

func (r Release) validate() error {
	if _, isKnown := releases[r]; !isKnown {
		return fmt.Errorf("the KubeVirt release %q must be one of %v", r, slices.Sorted(maps.Keys(releases)))
	}
	return nil
}

func (r Release) version() string { return releases[r].version }

// optionalGates are what [Options.Gates] turns on or off.
var optionalGates = []string{"RebootPolicy", "DeclarativeHotplugVolumes"}

// requiredGates let the tests take snapshots, and name networks although the lab has no Multus.
var requiredGates = []string{"Snapshot", "ExternalNetResourceInjection"}

// gates returns the feature gates that the KubeVirt object lists as enabled and as disabled.
func (r Release) gates(optional bool) (enabled, disabled []string) {
	switch hasDefaults := releases[r].hasDefaultGates; {
	case hasDefaults && optional:
		return []string{}, []string{}
	case hasDefaults:
		return []string{}, optionalGates
	case optional:
		return slices.Concat(requiredGates, optionalGates), []string{}
	default:
		return requiredGates, []string{}
	}
}
