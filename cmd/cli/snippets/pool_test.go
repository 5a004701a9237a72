package snippets

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

var poolKinds = []string{"capm3", "hosted"}

func TestSecondRunPrintsOnlyTheNewWorker(t *testing.T) {
	for _, selection := range []string{"capm3", "hosted", "capm3 prod", "hosted prod"} {
		t.Run(selection, func(t *testing.T) {
			p := newExamplePool(t)
			first, warnings := p.run(t, selection+poolFlags)
			require.Subset(t, objectsIn(t, first).names(), []string{"BareMetalHost/worker-0", "BareMetalHost/worker-1", "BareMetalHost/worker-2"})
			require.NotContains(t, warnings, "worker-")

			p.inspect()
			p.grow(t)
			second, warnings := p.run(t, selection+poolFlags)
			applied{}.requireAdded(t, objectsIn(t, second), "worker-3")
			for _, name := range []string{"worker-0", "worker-1", "worker-2"} {
				require.Regexp(t, `left out `+name+`, .*\(the VM has been started before, or is a copy\).* --member `+name+" --reinstall\n", warnings)
			}
		})
	}
}

// newVMsThatMayHoldData changes a new VM into one that other tools create.
var newVMsThatMayHoldData = map[string]struct {
	change func(*kubevirtv1.VirtualMachine)
	reason string
}{
	"started by the run strategy Always": {func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyAlways)
		vm.Status.Created = true
	}, "the VM has been started before"},
	"separate PVC": {func(vm *kubevirtv1.VirtualMachine) {
		claim := &kubevirtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: "disk-0"}}
		vm.Spec.DataVolumeTemplates = nil
		vm.Spec.Template.Spec.Volumes[0].VolumeSource = kubevirtv1.VolumeSource{PersistentVolumeClaim: claim}
	}, "disk root does not come from a blank dataVolumeTemplate"},
	"separate DataVolume": {func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.DataVolumeTemplates = nil
	}, "disk root does not come from a blank dataVolumeTemplate"},
}

// advisedArguments returns those of the command in the warning about a VM.
func advisedArguments(t *testing.T, warnings, name string) string {
	t.Helper()
	match := regexp.MustCompile(`left out ` + name + `, .*: kubevirt-redfish snippets (.*)\n`).FindStringSubmatch(warnings)
	require.NotNil(t, match, warnings)
	return strings.ReplaceAll(match[1], "'", "")
}

func TestNewVMThatMayHoldDataIsAddedAloneByTheAdvisedCommand(t *testing.T) {
	for name, shape := range newVMsThatMayHoldData {
		for _, kind := range poolKinds {
			t.Run(name+"/"+kind, func(t *testing.T) {
				p := newExamplePool(t)
				p.inspect()
				shape.change(p.grow(t))
				out, warnings := p.run(t, kind+poolFlags)
				require.Empty(t, objectsIn(t, out))
				require.Regexp(t, `left out worker-3, .*\(`+shape.reason, warnings)

				out, warnings = p.run(t, advisedArguments(t, warnings, "worker-3"))
				applied{}.requireAdded(t, objectsIn(t, out), "worker-3")
				require.Contains(t, out, `namespace: "agents"`)
				require.NotContains(t, warnings, "left out")

				out, _ = p.run(t, kind+poolFlags)
				require.Empty(t, objectsIn(t, out), "the next run changes no host")
			})
		}
	}
}

func TestAdvisedCommandRepeatsEveryFlagAsOneWord(t *testing.T) {
	p := newExamplePool(t)
	p.inspect()
	_, warnings := p.run(t, "hosted prod --member worker-1,worker-2 --as it's --as-group a --as-group $b --reinstall=false"+poolFlags)
	require.Contains(t, warnings, `: kubevirt-redfish snippets hosted prod --as 'it'\''s' --as-group a --as-group '$b' --bmc-url https://bmc.example.com `+
		"--insecure --selector 'role=worker' --target-namespace agents --member worker-2 --reinstall\n")
}

func TestSecretsOnlyAndBareMetalHostLeaveNobodyOut(t *testing.T) {
	p := newExamplePool(t)
	p.inspect()
	for _, kind := range poolKinds {
		out, warnings := p.run(t, kind+poolFlags+" --secrets-only")
		require.Equal(t, []string{"Secret/worker-0-bmc-secret", "Secret/worker-1-bmc-secret", "Secret/worker-2-bmc-secret"}, objectsIn(t, out).names())
		require.NotContains(t, warnings, "left out")
	}
	out, warnings := p.run(t, "baremetalhost"+poolFlags)
	require.Equal(t, 3, strings.Count(out, "externallyProvisioned: true"))
	require.Contains(t, warnings, "printed as externallyProvisioned, because their disks may contain data: worker-0, worker-1, worker-2")
}

func TestCopyOfAWorkerThatIsLeftOutStillNeedsItsOwnMACAddress(t *testing.T) {
	p := newExamplePool(t)
	p.inspect()
	p.grow(t).Spec.Template.Spec.Domain.Devices.Interfaces = p.vms["worker-0"].Spec.Template.Spec.Domain.Devices.Interfaces
	_, _, err := p.try(t, "hosted"+poolFlags)
	require.ErrorContains(t, err, "is also that of worker-0")
}

func TestWorkersAreOnAndCleanedAndUpgradeWithoutASpare(t *testing.T) {
	p := newExamplePool(t)
	for _, kind := range poolKinds {
		out, _ := p.run(t, kind+poolFlags)
		require.Equal(t, 3, strings.Count(out, "online: true"))
		require.NotContains(t, out, "automatedCleaningMode", "Metal3 cleans by default")
	}
	out, _ := p.run(t, "capm3"+poolFlags)
	require.Contains(t, out, "rollingUpdate: {maxSurge: 0, maxUnavailable: 1}")
}

func TestKindHostedTakesNoPullSecret(t *testing.T) {
	_, _, err := newExamplePool(t).try(t, "hosted prod --pull-secret pull-secret.json")
	require.ErrorContains(t, err, "apply only to abi")
}

func TestAPoolThatWasCopiedToAnotherNamespaceIsNamed(t *testing.T) {
	p := newExamplePool(t)
	_, warnings := p.run(t, "hosted"+poolFlags)
	require.NotContains(t, warnings, "MAC address")

	twin := p.vms["worker-1"].DeepCopy()
	twin.Namespace, twin.ResourceVersion = "other", ""
	p.Others = append(p.Others, twin)
	_, warnings = p.run(t, "hosted"+poolFlags)
	require.Contains(t, warnings, "warning: worker-1: its MAC address 02:00:00:c1:01:01 is also that of other/worker-1; ")
}
