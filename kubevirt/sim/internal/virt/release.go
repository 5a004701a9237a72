package virt

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// Feature gates that the simulator implements.
const (
	RebootPolicyGate       = "RebootPolicy"
	DeclarativeHotplugGate = "DeclarativeHotplugVolumes"
	// HotplugGate is the older gate. While it is enabled, declarative hotplug does not affect running VMIs.
	HotplugGate = "HotplugVolumes"
)

// Release identifies the simulated KubeVirt and CDI versions. Use ParseRelease to create one.
type Release struct {
	kubeVirt kubeVirtRelease
	cdi      cdiRelease
}

type kubeVirtRelease struct {
	version, built string
	gates          map[string]bool // supported gates and their defaults
	missingFields  map[reflect.Type][]string
	// keepsRestartRequired means that only stopping the VM clears the RestartRequired condition.
	keepsRestartRequired bool
	// restartDeletesPod means that a forced restart deletes the launcher pod, and leaves the VMI's grace period as it is.
	restartDeletesPod bool
	// fillsFirmware means that every write of a VM gives it the serial number and the UUID that it lacks.
	fillsFirmware bool
}

type cdiRelease struct {
	version       string
	missingFields map[reflect.Type][]string
}

// The defaults are what the newest OpenShift Virtualization ships.
const defaultKubeVirt, defaultCDI = "1.9", "1.66"

// Supported releases, newest first.
var (
	kubeVirtReleases = []kubeVirtRelease{
		{version: "v1.10.0", built: "2026-11-01T00:00:00Z", gates: map[string]bool{RebootPolicyGate: true, DeclarativeHotplugGate: true, HotplugGate: false},
			fillsFirmware: true},
		{version: "v1.9.0", built: "2026-07-28T00:00:00Z", gates: map[string]bool{RebootPolicyGate: true, DeclarativeHotplugGate: true, HotplugGate: false}},
		{version: "v1.8.0", built: "2026-03-01T00:00:00Z", gates: map[string]bool{RebootPolicyGate: false, DeclarativeHotplugGate: false, HotplugGate: false},
			restartDeletesPod: true},
		{version: "v1.7.0", built: "2025-11-01T00:00:00Z", gates: map[string]bool{DeclarativeHotplugGate: false, HotplugGate: false},
			missingFields: map[reflect.Type][]string{reflect.TypeFor[kubevirtv1.DomainSpec](): {"rebootPolicy"}}, keepsRestartRequired: true, restartDeletesPod: true},
	}
	cdiReleases = []cdiRelease{
		{version: "v1.66.0"},
		{version: "v1.65.0", missingFields: map[reflect.Type][]string{reflect.TypeFor[cdiv1beta1.DataVolumeSourceHTTP](): {"insecureSkipVerify"}}},
		{version: "v1.64.0", missingFields: map[reflect.Type][]string{reflect.TypeFor[cdiv1beta1.DataVolumeSourceHTTP](): {"insecureSkipVerify", "checksum"}}},
	}
)

// ParseRelease looks up releases by major and minor version, such as "1.9". An empty version selects the default.
func ParseRelease(kubeVirt, cdi string) (Release, error) {
	k, err := findRelease("KubeVirt", kubeVirtReleases, func(r kubeVirtRelease) string { return r.version }, cmp.Or(kubeVirt, defaultKubeVirt))
	if err != nil {
		return Release{}, err
	}
	c, err := findRelease("CDI", cdiReleases, func(r cdiRelease) string { return r.version }, cmp.Or(cdi, defaultCDI))
	return Release{k, c}, err
}

func findRelease[R any](product string, all []R, version func(R) string, want string) (R, error) {
	var supported []string
	for _, r := range all {
		short := strings.TrimSuffix(strings.TrimPrefix(version(r), "v"), ".0")
		if want == short {
			return r, nil
		}
		supported = append(supported, short)
	}
	var none R
	return none, fmt.Errorf("cannot simulate %s %q; supported versions: %s", product, want, strings.Join(supported, ", "))
}

// MissingFields returns the JSON names of the fields that the release's schemas lack.
func (r Release) MissingFields() map[reflect.Type][]string {
	all := maps.Clone(r.cdi.missingFields)
	if all == nil {
		all = map[reflect.Type][]string{}
	}
	maps.Copy(all, r.kubeVirt.missingFields)
	return all
}

// CheckGates rejects gates that the release does not support.
func (r Release) CheckGates(gates map[string]bool) error {
	for _, name := range slices.Sorted(maps.Keys(gates)) {
		if _, ok := r.kubeVirt.gates[name]; !ok {
			return fmt.Errorf("simulated KubeVirt %s has no feature gate %q; supported gates: %s",
				r.kubeVirt.version, name, strings.Join(slices.Sorted(maps.Keys(r.kubeVirt.gates)), ", "))
		}
	}
	return nil
}

var kubeVirtKey = store.Key{Namespace: "kubevirt", Name: "kubevirt"}

// installKubeVirt sets the configured feature gates and virt-operator's status on the KubeVirt object.
func (v *Virt) installKubeVirt(d *store.Draft) error {
	kv := &kubevirtv1.KubeVirt{}
	for name, into := range map[string]any{"spec": &kv.Spec, "status": &kv.Status} {
		if raw, ok := d.Fields[name]; ok {
			if err := json.Unmarshal(raw, into); err != nil {
				return fmt.Errorf("failed to read KubeVirt: %w", err)
			}
		}
	}
	if len(v.Gates) > 0 {
		if kv.Spec.Configuration.DeveloperConfiguration == nil {
			kv.Spec.Configuration.DeveloperConfiguration = &kubevirtv1.DeveloperConfiguration{}
		}
		setGates(kv.Spec.Configuration.DeveloperConfiguration, v.Gates)
	}
	version := v.Release.kubeVirt.version
	kv.Status.Phase = kubevirtv1.KubeVirtPhaseDeployed
	kv.Status.ObservedKubeVirtVersion, kv.Status.TargetKubeVirtVersion, kv.Status.OperatorVersion = version, version, version
	filled, err := store.DraftOf(kv)
	if err != nil {
		return err
	}
	d.Fields = filled.Fields
	return nil
}

func setGates(c *kubevirtv1.DeveloperConfiguration, gates map[string]bool) {
	for _, name := range slices.Sorted(maps.Keys(gates)) {
		matches := func(s string) bool { return s == name }
		c.FeatureGates = slices.DeleteFunc(c.FeatureGates, matches)
		c.DisabledFeatureGates = slices.DeleteFunc(c.DisabledFeatureGates, matches)
		if gates[name] {
			c.FeatureGates = append(c.FeatureGates, name)
		} else {
			c.DisabledFeatureGates = append(c.DisabledFeatureGates, name)
		}
	}
}

// gateSnapshot caches the feature gates of one version of the KubeVirt object.
type gateSnapshot struct {
	object  *store.Object // nil if there is no KubeVirt object
	enabled map[string]bool
}

func (v *Virt) isGateEnabled(name string) bool {
	o, err := v.Store.Get(resource.KubeVirts, kubeVirtKey)
	if err != nil {
		o = nil // use the defaults
	}
	if cached := v.gateCache.Load(); cached != nil && cached.object == o {
		return cached.enabled[name]
	}
	g := &gateSnapshot{object: o, enabled: maps.Clone(v.Release.kubeVirt.gates)}
	var kv kubevirtv1.KubeVirt
	if o != nil && o.Into(&kv) == nil && kv.Spec.Configuration.DeveloperConfiguration != nil {
		c := kv.Spec.Configuration.DeveloperConfiguration
		for gate := range g.enabled {
			g.enabled[gate] = slices.Contains(c.FeatureGates, gate) || g.enabled[gate] && !slices.Contains(c.DisabledFeatureGates, gate)
		}
	}
	v.gateCache.Store(g)
	return g.enabled[name]
}

func (v *Virt) installCDI(d *store.Draft) error {
	version := v.Release.cdi.version
	status := cdiv1beta1.CDIStatus{}
	status.Phase = "Deployed"
	status.ObservedVersion, status.TargetVersion, status.OperatorVersion = version, version, version
	b, err := json.Marshal(status)
	if err != nil {
		return fmt.Errorf("failed to encode status: %w", err)
	}
	d.Fields["status"] = b
	return nil
}
