package e2e

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Usage: go test -run RandomCopies ./test/e2e -seed 7 -copies 200.
var copyScenarios = flag.Int("copies", 0, "number of random scenarios with snapshots and clones; 0 for the default")

// Under random Redfish requests, snapshots, restores, clones, backups and re-applied specs, a VM always starts, a new
// image boots, a one-time boot ends on the disk, no foreign volume is deleted, and none of the server's is leaked.
func TestRandomCopiesKeepTheVMUsable(t *testing.T) {
	t.Parallel()
	runCopyScenarios(t, tier.Size(4, 24), func(t *testing.T, n int, m vmSpec) *copier {
		return simulatedCopier(t, sim.Options{Gates: bothGates[[]string{"gates on", "gates off"}[n%2]]}, m)
	})
}

func TestLabRandomCopiesKeepTheVMUsable(t *testing.T) {
	t.Parallel()
	runCopyScenarios(t, 3, func(t *testing.T, _ int, m vmSpec) *copier {
		s := NewSpace(t, ShippedRole)
		return newCopier(t, s.serveTestVM(t, "node", m), s.cluster.Config)
	})
}

func runCopyScenarios(t *testing.T, count int, start func(t *testing.T, n int, m vmSpec) *copier) {
	t.Helper()
	if *copyScenarios > 0 {
		count = *copyScenarios
	}
	for n := range count {
		t.Run(fmt.Sprint("scenario ", n), func(t *testing.T) {
			t.Parallel()
			random := newRandom(t, uint64(n))
			a := &copyScenario{T: t, random: random, foreign: map[string]types.UID{}}
			a.copier = start(t, n, portableVM(func(vm *virtv1.VirtualMachine) {
				if random.IntN(2) == 0 {
					vm.Spec.Template.Spec.Domain.Firmware.Bootloader = nil
				}
			}))
			a.run()
		})
	}
}

// copyScenario is a random sequence of steps. It follows one VM, or the latest copy of it.
type copyScenario struct {
	*testing.T
	*copier
	random *rand.Rand
	// snapshots are those of the present VM. manifests are those of any.
	snapshots []string
	manifests []*virtv1.VirtualMachine
	// sources are the VMs that were copied.
	sources []string
	// foreign maps the PVCs that KubeVirt has restored to their owners.
	foreign map[string]types.UID
	history []string
}

type copyStep struct {
	name string
	run  func(*copyScenario)
}

var redfishSteps = []copyStep{
	{"insert", func(a *copyScenario) { a.insertNew(a.T) }},
	{"insert", func(a *copyScenario) { a.insertNew(a.T) }},
	{"eject", func(a *copyScenario) { a.eject(a.T, a.id()) }},
	{"Once Cd", func(a *copyScenario) { a.setOverride(a.T, "Once", "Cd") }},
	{"Once Pxe", func(a *copyScenario) { a.setOverride(a.T, "Once", "Pxe") }},
	{"Continuous Cd", func(a *copyScenario) { a.setOverride(a.T, "Continuous", "Cd") }},
	{"Disabled", func(a *copyScenario) { a.setOverride(a.T, "Disabled", "None") }},
	{"start", (*copyScenario).requireStart},
}

var foreignSteps = []copyStep{
	{"restore", (*copyScenario).restoreAny},
	{"restore", (*copyScenario).restoreAny},
	{"clone", (*copyScenario).cloneVM},
	{"copy a manifest", func(a *copyScenario) {
		a.leaveSource()
		a.create(a.T, a.newName("copy"), a.anyManifest())
	}},
	{"recreate", func(a *copyScenario) {
		a.forgetVM()
		a.delete(a.T)
		a.create(a.T, a.name, a.anyManifest())
	}},
	{"restore a backup", func(a *copyScenario) {
		a.forgetVM()
		a.waitOwned(a.T, a.restoreFromBackup(a.T))
	}},
	{"apply a manifest", (*copyScenario).applyAny},
}

func (a *copyScenario) run() {
	a.Cleanup(func() {
		if a.Failed() {
			a.Logf("steps on %s: %s\n%s", a.name, strings.Join(a.history, ", "), a.Product.Log)
		}
	})
	a.insertNew(a.T)
	for range 3 {
		a.do(redfishSteps, 2)
		a.save()
		a.do(redfishSteps, a.random.IntN(3))
		a.do(foreignSteps, 1)
		a.requireStart()
		a.requireForeignVolumes()
	}
	for _, name := range append(a.sources, a.name) {
		a.name = name
		a.history = append(a.history, "install "+name)
		a.requireInstallable(a.T)
		a.powerOff(a.T)
		a.eject(a.T, a.id())
	}
	a.waitNoMediaVolumes(a.T)
	a.requireForeignVolumes()
}

func (a *copyScenario) do(steps []copyStep, count int) {
	for range count {
		step := steps[a.random.IntN(len(steps))]
		a.history = append(a.history, step.name)
		step.run(a)
	}
}

func (a *copyScenario) choose(what string) bool {
	chosen := a.random.IntN(2) == 0
	if chosen {
		a.history = append(a.history, "("+what+")")
	}
	return chosen
}

// save takes a snapshot and exports a manifest.
func (a *copyScenario) save() {
	a.history = append(a.history, "save")
	a.prepareSnapshot()
	a.snapshots = append(a.snapshots, a.snapshot(a.T))
	a.manifests = append(a.manifests, a.export(a.T, a.choose("with annotations")))
}

// prepareSnapshot waits for imports, and stops a VM whose interface has another boot order than its template. KubeVirt
// would combine that order with the template's disks, and refuse to restore duplicates.
func (a *copyScenario) prepareSnapshot() {
	harness.Eventually(a.T, func() bool { return !strings.Contains(a.cdSummary(a.T), "Starting") }, "no import runs")
	hasOrder := func(spec *virtv1.VirtualMachineInstanceSpec) bool {
		return spec.Domain.Devices.Interfaces[0].BootOrder != nil
	}
	if vmi := a.vmi(a.T); vmi != nil && hasOrder(&vmi.Spec) != hasOrder(&a.vm(a.T).Spec.Template.Spec) {
		a.powerOff(a.T)
	}
}

func (a *copyScenario) anyManifest() *virtv1.VirtualMachine {
	i := a.random.IntN(len(a.manifests))
	a.history = append(a.history, fmt.Sprint("(number ", i, ")"))
	return a.manifests[i]
}

func (a *copyScenario) restoreAny() {
	a.restore(a.T, a.snapshots[a.random.IntN(len(a.snapshots))])
	a.noteRestoredVolumes()
}

func (a *copyScenario) cloneVM() {
	a.prepareSnapshot()
	a.leaveSource()
	a.clone(a.T, a.choose("with annotations"))
	a.noteRestoredVolumes()
}

// applyAny replaces the template and the manifest's annotations, as a GitOps tool does.
func (a *copyScenario) applyAny() {
	a.powerOff(a.T)
	manifest := a.anyManifest().DeepCopy()
	a.update(a.T, func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template = manifest.Spec.Template
		for key, value := range manifest.Annotations {
			metav1.SetMetaDataAnnotation(&vm.ObjectMeta, key, value)
		}
	})
	a.waitSeen(a.T)
}

func (a *copyScenario) leaveSource() {
	a.sources, a.snapshots = append(a.sources, a.name), nil
}

// forgetVM precedes the deletion of the VM, with which Kubernetes deletes the PVCs that it owns.
func (a *copyScenario) forgetVM() {
	uid := a.vm(a.T).UID
	for name, owner := range a.foreign {
		if owner == uid {
			delete(a.foreign, name)
		}
	}
	a.snapshots = nil
}

func (a *copyScenario) noteRestoredVolumes() {
	list, err := a.kube.CoreV1().PersistentVolumeClaims(a.namespace).List(a.Context(), metav1.ListOptions{})
	require.NoError(a.T, err)
	uid := a.vm(a.T).UID
	for i := range list.Items {
		pvc := &list.Items[i]
		if strings.HasPrefix(pvc.Name, "restore-") && (isOwnedBy(pvc, uid) || len(pvc.OwnerReferences) == 0) {
			a.foreign[pvc.Name] = uid
		}
	}
}

func (a *copyScenario) requireForeignVolumes() {
	present := a.pvcNames(a.T)
	for name := range a.foreign {
		require.Contains(a.T, present, name, "a restored PVC was deleted")
	}
}

// requireStart starts the VM, with or without Redfish, and requires that it ends on its disk unless an override is
// continuous. A VM that is to boot an image that is lost for good must say so, and start once that is ejected.
func (a *copyScenario) requireStart() {
	a.powerOff(a.T)
	continuous := strings.HasPrefix(a.overrideState(a.T), "Continuous")
	if a.choose("without Redfish") && !strings.HasPrefix(a.overrideState(a.T), "Once") {
		a.startWithoutServer(a.T)
	} else {
		response := a.Do(a.T, Admin, http.MethodPost, "/redfish/v1/Systems/"+a.id()+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
		require.True(a.T, response.Status < http.StatusMultipleChoices || a.hasLostBootImage(), response.Text)
	}
	harness.Eventually(a.T, func() bool {
		if a.hasLostBootImage() {
			a.eject(a.T, a.id())
			a.reset(a.T, "On")
		}
		return hasBooted(a.vmi(a.T))
	}, a.name+" starts")
	if !continuous {
		a.requireEndsOnDisk(a.T)
	}
}

func (a *copyScenario) hasLostBootImage() bool {
	cd := a.cdSummary(a.T)
	return strings.HasPrefix(cd, "false <nil>") && strings.Contains(cd, "no longer exists") && slices.Contains(strings.Fields(a.overrideState(a.T)), "Cd")
}
