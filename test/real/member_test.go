package real

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Its member never becomes ready, so only the firmware's log can show that it has left the ISO.
const unreadyControlPlane = singleMemberManifest + `  readiness: {exec: [/bin/false]}
  bmc: {url: %q}
`

func TestEjectWaitsUntilAMemberRunsFromItsDiskWithGatesOff(t *testing.T) {
	c := newCluster(t, gatesOff)
	create(t, c.namespace, fmt.Sprintf(unreadyControlPlane, c.bmc))
	kubectl(t, "-n", c.namespace, "wait", "vcp/single", "--for=condition=Provisioned", "--timeout", timeout.String())
	shell.Run(t, "kubevirt-redfish", "boot", "single", "-n", c.namespace, "--iso", c.httpISO, "--insecure", "--timeout", timeout.String())
	v := &vm{t, c, c.namespace, "single-0"}
	eject := []string{"eject", "single", "-n", c.namespace, "--insecure"}

	await(t, "the first boot", v.installerBoot, func(r record.Installation) bool { return r.VMI != "" })
	out, err := shell.Command(t.Context(), "kubevirt-redfish", eject...).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), "may still need the ISO")

	installation := await(t, "a boot from the disk", v.installerBoot, func(r record.Installation) bool { return r.Disk })
	require.EqualValues(t, v.vmi().UID, installation.VMI)
	require.False(t, v.system().Status.Conditions.mention("not reachable"), "a failing probe is no lost node")
	require.Contains(t, shell.Run(t, "kubevirt-redfish", eject...), "ejected")
	v.requireNewSystem("boot installer uefi", "installed", "boot system uefi")
	require.Len(t, v.serialLogs(), 1, "a blank disk comes first, so the reboot needs no new VMI")
}

func (v *vm) installerBoot() record.Installation {
	v.t.Helper()
	object, err := v.cluster.virt.KubevirtV1().VirtualMachines(v.namespace).Get(v.t.Context(), v.name, metav1.GetOptions{})
	require.NoError(v.t, err)
	return record.ParseInstallation(object.Annotations[record.InstallationAnnotation])
}
