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
	s := newSite(t)
	noChassis := s.file("{datavolume: {sources: {networks: [127.0.0.0/8]}}, authentication: {users: [{username: admin, password: correct horse, chassis: ['*']}]}}")
	_, endpoint := e2e.Serving(t, nil, "--config", noChassis, "--namespace", markers.Product, "--kubeconfig", s.newGate(markers.Product, markers.Product).kubeconfig)
	b := bmc{s, endpoint}
	p := s.declare("cp", "{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '"+b.URL+"'}}")
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	for i := range 3 {
		m := p.becomes(i, v1alpha1.MemberOff)
		b.answers(b.login(m.BMCSecretName), m.Name, http.StatusOK)
	}

	snippet := s.run(0, "snippets", "abi", "cp", "-n", s.namespace)
	boot := []string{"boot", "cp", "-n", s.namespace, "--iso", s.iso()}
	require.Contains(t, s.run(1, boot...), "--ca-file")
	require.Contains(t, s.run(0, append(boot, "--insecure")...), "cp-2: started with the image")
	p.healthy()
	for _, m := range p.object().Status.Members {
		password, _ := b.login(m.BMCSecretName).Password()
		for _, want := range []string{m.BMCAddress, password, s.vmi(m.Name).Status.Interfaces[0].MAC} {
			require.Contains(t, snippet, want)
		}
	}
	require.Contains(t, s.run(1, append(boot, "--insecure", "--restart")...), "cp-0: failed: it is installed")
}
