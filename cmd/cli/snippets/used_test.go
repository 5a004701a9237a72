package snippets

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

var installerKinds = []string{"ipi", "ztp"}

func TestWholeClusterWithAUsedVMIsWrittenOnlyWithReinstall(t *testing.T) {
	for name, vmOf := range map[string]func(*examplePool) *kubevirtv1.VirtualMachine{
		"prod-1":   func(p *examplePool) *kubevirtv1.VirtualMachine { return p.VMs[1] },
		"worker-1": func(p *examplePool) *kubevirtv1.VirtualMachine { return p.vms["worker-1"] },
	} {
		for _, kind := range installerKinds {
			t.Run(name+"/"+kind, func(t *testing.T) {
				p := newExamplePool(t)
				vmOf(p).Status.Created = true
				line := kind + " prod" + poolFlags
				dir := filepath.Join(t.TempDir(), "prod")
				for _, flags := range []string{"", " --dir " + dir} {
					out, _, err := p.try(t, line+flags)
					require.ErrorContains(t, err, name+" (the VM has been started before, or is a copy)")
					require.ErrorContains(t, err, "--reinstall")
					require.Empty(t, out)
					require.NoDirExists(t, dir)
				}

				out, warnings := p.run(t, line+" --reinstall")
				require.Contains(t, out, "Systems/default."+name)
				require.NotContains(t, warnings, "may contain data")
			})
		}
	}
}

func TestSingleMemberIsAWholeClusterEvenIfItIsNamed(t *testing.T) {
	p := newExamplePool(t)
	p.Plane.Spec.Replicas = 1
	p.inspect()
	_, _, err := p.try(t, "ztp prod --member prod-0")
	require.ErrorContains(t, err, "--reinstall")
}

func TestEntriesToAddLeaveUsedVMsOut(t *testing.T) {
	for _, kind := range installerKinds {
		t.Run(kind, func(t *testing.T) {
			p := newExamplePool(t)
			p.inspect()
			out, _ := p.run(t, kind+poolFlags)
			require.Empty(t, out, "an empty list could replace the cluster's")

			p.grow(t)
			out, warnings := p.run(t, kind+poolFlags)
			require.Contains(t, out, "Systems/default.worker-3")
			require.NotRegexp(t, "worker-[012]|compute by [^1]", out)

			out, _ = p.run(t, advisedArguments(t, warnings, "worker-1"))
			require.Contains(t, out, "Systems/default.worker-1")
			require.NotRegexp(t, "worker-[023]", out)
		})
	}
}

func TestUsedMemberIsNoEntryToAdd(t *testing.T) {
	p := newExamplePool(t)
	p.VMs[0].Status.Created = true
	out, warnings := p.run(t, "ztp prod --member prod-0,prod-1")
	require.Contains(t, out, "prod-1")
	require.NotContains(t, out, "prod-0")
	require.Contains(t, warnings, "left out prod-0")
}

func TestSecretsOnlyCoversEveryUsedVM(t *testing.T) {
	p := newExamplePool(t)
	p.inspect()
	for _, kind := range Kinds() {
		out, _ := p.run(t, string(kind)+" prod --secrets-only"+poolFlags)
		require.Len(t, objectsIn(t, out), 6, kind)
	}
}

// Its files start nothing. The VMs get their ISO from boot, which asks for consent.
func TestAgentBasedInstallerListsUsedVMs(t *testing.T) {
	p := newExamplePool(t)
	p.inspect()
	for _, selection := range []string{"abi", "abi prod"} {
		out, warnings := p.run(t, selection+poolFlags)
		require.Contains(t, out, "worker-2")
		require.NotContains(t, warnings, "may contain data")
	}
}
