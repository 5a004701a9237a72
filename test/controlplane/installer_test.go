package controlplane

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

func TestOneObjectAndTwoCommandsInstallAControlPlane(t *testing.T) {
	e := newEnv(t)
	noChassis := e.file("{datavolume: {sources: {networks: [127.0.0.0/8]}}, authentication: {users: [{username: admin, password: correct horse, chassis: ['*']}]}}")
	_, endpoint := e2e.Serving(t, nil, "--config", noChassis, "--namespace", markers.Product, "--kubeconfig", e.newProxy(markers.Product, markers.Product).kubeconfig)
	b := bmc{e, endpoint}
	p := e.createPlane("cp", "{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '"+b.URL+"'}}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		b.waitStatus(b.login(m.BMCSecretName), m.Name, http.StatusOK)
	}

	snippet := e.run(0, "snippets", "abi", "cp", "-n", e.namespace)
	boot := []string{"boot", "cp", "-n", e.namespace, "--iso", e.iso()}
	require.Contains(t, e.run(1, boot...), "--ca-file")
	require.Contains(t, e.run(0, append(boot, "--insecure")...), "cp-2: started with the image")
	p.waitHealthy()
	for _, m := range p.object().Status.Members {
		password, _ := b.login(m.BMCSecretName).Password()
		for _, want := range []string{m.BMCAddress, password, e.vmi(m.Name).Status.Interfaces[0].MAC} {
			require.Contains(t, snippet, want)
		}
	}
	require.Contains(t, e.run(1, append(boot, "--insecure", "--restart")...), "cp-0: failed: already installed")
}
