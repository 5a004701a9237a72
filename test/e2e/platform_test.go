package e2e

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// platform is a distribution of KubeVirt with the versions and feature gates that it ships.
type platform struct {
	name    string
	options sim.Options
}

var platforms = []platform{
	{"HCO 1.17", sim.Options{KubeVirt: "1.7", CDI: "1.64", Gates: map[string]bool{"HotplugVolumes": true}}},
	{"HCO 1.18", sim.Options{KubeVirt: "1.8", CDI: "1.65", Gates: map[string]bool{"HotplugVolumes": true}}},
	{"Harvester 1.8", sim.Options{KubeVirt: "1.7", CDI: "1.64", Gates: map[string]bool{"DeclarativeHotplugVolumes": true}, Harvester: true}},
	{"Harvester 1.10", sim.Options{KubeVirt: "1.9", CDI: "1.65", Gates: map[string]bool{"RebootPolicy": false}, Harvester: true}},
	{"KubeVirt 1.10", sim.Options{KubeVirt: "1.10", CDI: "1.66", Gates: map[string]bool{"RebootPolicy": true}}},
	{"Harvester with RebootPolicy", sim.Options{KubeVirt: "1.9", CDI: "1.66", Gates: map[string]bool{"RebootPolicy": true}, Harvester: true}},
}

// vmStrategy is the run strategy that a VM is created with, and the one that its annotation requests.
type vmStrategy struct {
	name            string
	spec, annotated virtv1.VirtualMachineRunStrategy
}

var vmStrategies = []vmStrategy{
	{"Halted", virtv1.RunStrategyHalted, ""},
	{"Manual", virtv1.RunStrategyManual, ""},
	{"RerunOnFailure", virtv1.RunStrategyRerunOnFailure, ""},
	{"annotated", virtv1.RunStrategyHalted, virtv1.RunStrategyRerunOnFailure},
}

// vmHistory is what happened to a VM before the installation.
type vmHistory string

const (
	historyNew       vmHistory = "new"
	historyPoweredOn vmHistory = "booted nothing"
	historyLiveISO   vmHistory = "booted a live ISO"
	historyDiskFirst vmHistory = "live ISO, disk first"
	historyOS        vmHistory = "has an OS"
)

var vmHistories = []vmHistory{historyNew, historyPoweredOn, historyLiveISO, historyDiskFirst, historyOS}

// platformCase is one installation.
type platformCase struct {
	platform *platform
	flow     *platformFlow
	strategy vmStrategy
	history  vmHistory
	firmware string
}

func (pc platformCase) String() string {
	return fmt.Sprintf("%s/%s/%s/%s", pc.flow.name, pc.strategy.name, pc.history, pc.firmware)
}

// shortPlatformCases are the cases of a short run, by platform.
var shortPlatformCases = map[string][]string{
	"HCO 1.18":                    {"ISO/Halted/booted nothing/BIOS", "ISO/Halted/has an OS/UEFI", "Ironic/Manual/new/UEFI"},
	"Harvester with RebootPolicy": {"ISO/Halted/has an OS/UEFI", "PXE/Manual/booted a live ISO/BIOS", "Ironic/RerunOnFailure/new/UEFI"},
}

func (p *platform) cases() []platformCase {
	var all []platformCase
	for i := range platformFlows {
		for _, strategy := range vmStrategies {
			for _, history := range vmHistories {
				for _, firmware := range []string{"BIOS", "UEFI"} {
					all = append(all, platformCase{p, &platformFlows[i], strategy, history, firmware})
				}
			}
		}
	}
	return slices.DeleteFunc(all, func(pc platformCase) bool {
		return testing.Short() && !slices.Contains(shortPlatformCases[p.name], pc.String())
	})
}

// The lab's profiles run on one version of KubeVirt. This covers the others, with every run strategy and history of a disk.
func TestPlatforms(t *testing.T) {
	// All cases of a platform share one simulator. Beside the crash tests' many, a full run would get so little CPU
	// that requests reach their deadline.
	if testing.Short() {
		t.Parallel()
	}
	for i := range platforms {
		p := &platforms[i]
		if cases := p.cases(); len(cases) > 0 {
			t.Run(p.name, func(t *testing.T) { p.run(t, cases) })
		}
	}
}

// concurrentInstalls is independent of -parallel, because a case mostly waits.
const concurrentInstalls = 12

// run plays the cases on one cluster, each with a VM of its own.
func (p *platform) run(t *testing.T, cases []platformCase) {
	shared := p.start(t)
	var running sync.WaitGroup
	slots := make(chan struct{}, concurrentInstalls)
	for i, pc := range cases {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(pc.String(), func(t *testing.T) {
				b := *shared
				b.name = fmt.Sprint("vm-", i)
				pc.play(t, &b)
			})
		})
	}
	running.Wait()
}

// start runs the platform and a server that accepts self-signed image servers.
func (p *platform) start(t *testing.T) *testVM {
	t.Helper()
	options := p.options
	options.Fleet, options.Delays, options.Program = sim.DefaultFleet(), &sim.Delays{}, runImporter
	cluster := simcluster.Start(t, options)
	b := &testVM{namespace: "cp1", virt: simcluster.Virt(t, cluster), kube: kubernetes.NewForConfigOrDie(cluster.RESTConfig())}
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{Unverified: true, Importer: kubevirt.ImporterOptions{Image: "kubevirt-redfish"}},
	})
	b.waitCapabilities(t)
	return b
}
