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
	// kubernetes is the version of the control plane.
	kubernetes kubernetesRelease
	// workspace is the file in the programs module that selects the version.
	workspace string
	buildTags string
	// hasDefaultGates is true if beta feature gates are on unless they are disabled.
	hasDefaultGates bool
}

// kubernetesRelease is a version of Kubernetes, with the file in the programs module that selects it.
type kubernetesRelease struct {
	minor, patch int
	workspace    string
}

var (
	kubernetes134 = kubernetesRelease{minor: 34, patch: 4, workspace: "go.work"}
	kubernetes136 = kubernetesRelease{minor: 36, patch: 8, workspace: "kubevirt-1.10.work"}
)

var releases = map[Release]releaseInfo{
	"1.8":          {version: "v1.8.4", kubernetes: kubernetes134, workspace: "kubevirt-1.8.work", buildTags: "kubevirt1.8"},
	DefaultRelease: {version: "v1.9.0", kubernetes: kubernetes134, workspace: "go.work", hasDefaultGates: true},
	"1.10":         {version: "v1.10.0", kubernetes: kubernetes136, workspace: "kubevirt-1.10.work", buildTags: "kubevirt1.10", hasDefaultGates: true},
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
