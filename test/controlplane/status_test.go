package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMaintenanceCanBeScriptedAndATenantCanWatchIt(t *testing.T) {
	e := newEnv(t)
	maintainer, p := e.asMaintainer(), e.createHealthyPlane("cp")
	require.Regexp(t, `STATE +AGE +MESSAGE\n`, e.kubectl("get", "vcp").succeeds())
	require.Regexp(t, `PREFLIGHT .* PROGRESSING +MESSAGE\n.* UpToDate`, e.kubectl("get", "vcp", "-o", "wide").succeeds())
	e.kubectl("create", "rolebinding", "tenant", "--clusterrole=view", "--user=tenant").succeeds()
	require.Contains(t, e.run(1, "status", "--as", "tenant"), "name yours with --namespace")
	require.Regexp(t, `/cp +Healthy +3/3 +yes +unknown +unknown`, e.run(0, "status", "--as", "tenant", "-n", e.namespace))
	watch := harness.Product(t).Start(t, nil, "status", "vcp/cp", "--kubeconfig", e.kubeconfig, "--as", "tenant", "-n", e.namespace, "--watch")

	host := p.host(0)
	require.Regexp(t, host+` +`+e.namespace+`/cp-0 +-\n`, maintainer.run(0, "maintain", "node/"+host, "--dry-run"))
	require.Contains(t, maintainer.run(0, "maintain", host, "--dry-run", "-o", "yaml", "--drain-timeout", "5m"), "check: 2h\n    drain: 5m0s\n")
	require.Contains(t, maintainer.run(1, "maintain", host, host, "--dry-run"), "Duplicate value")
	var stored v1alpha1.HostMaintenanceList
	e.list(&stored)
	require.Empty(t, stored.Items)

	maintainer.run(0, "maintain", host, "--name", "kernel")
	e.kubectl("wait", "hm/kernel", "--for=condition=Held", "--timeout=3m").succeeds()
	e.kubectl("wait", "hm/kernel", `--for=jsonpath={.status.hosts[?(@.name=="`+host+`")].step}=Holding`, "--timeout=3m").succeeds()
	e.eventually("the watch shows the drain", func() bool { return strings.Contains(watch.Out.String(), "QuorumHeld") })
	require.Contains(t, maintainer.run(3, "check-drain", "node/"+p.host(1), "-o", "json"), `"safe": false`)
	maintainer.run(0, "release", "node/"+host)
	e.kubectl("wait", "hm/kernel", "--for=condition=Complete", "--timeout=3m").succeeds()
	require.Zero(t, watch.Terminate(t))
}
