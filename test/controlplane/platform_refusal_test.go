package controlplane

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/platform"
)

func TestDeniedRemedyOfADeadlockShowsInAConditionAndWorksWithTheSCC(t *testing.T) {
	e := newEnv(t)
	platform.Named("openshift-4.22").Apply(t, e.client, e.namespace)
	west := e.createPlane("west", installedSpec)
	east := e.createHealthyPlane("east")
	west.waitHealthy()
	const role = "clusterrole/kubevirt-redfish-controller"
	rules := e.kubectl("get", role, "-o", "jsonpath={.rules}").succeeds()
	setRules := func(rules string) { e.kubectl("patch", role, "--type=merge", "-p", `{"rules": `+rules+`}`).succeeds() }
	t.Cleanup(func() { setRules(rules) })
	setRules(strings.Replace(rules, `"kubevirt-controller"`, `"another"`, 1))

	evicted, _ := e.causeDeadlock(east, west)
	message := east.waitCondition(v1alpha1.Provisioned, "False", "RequestFailed")
	require.Contains(t, message, "failed to let "+evicted+" start on a node that is being drained")
	require.Contains(t, e.run(0, "status"), "security context constraint")

	setRules(rules)
	e.eventually(evicted+" starts", func() bool { return e.vmi(evicted).Status.NodeName != "" })
	east.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
}

// 0.4.0 names a network as the spec does, which no other upgrade on the lab covers. Harvester admits one without a namespace
// if "default" has one of that name.
func TestUpgradeOnHarvesterRestartsNoMember_ShortNetworkName(t *testing.T) {
	upgradeOnHarvester(t, "0.4.0")
}

func TestUpgradeOnHarvesterRestartsNoMember_Latest(t *testing.T) {
	upgradeOnHarvester(t, harness.Baseline)
}

func upgradeOnHarvester(t *testing.T, version string) {
	e := newEnv(t)
	source, program := harness.Release(t, version)
	t.Cleanup(func() { installed.Delete(e.lab) }) // a failure may leave the release installed
	platform.Named("harvester-1.9").Apply(t, e.client, e.namespace)
	namesake := e.create(`{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {namespace: default, name: machines}}`)
	t.Cleanup(func() { e.remove(namesake) })
	e.controller.Kill()
	e.install(filepath.Join(source, "manifests/base"))
	released := e.launchReplica(program, e.guard, "--leader-elect=false")
	short := e.createPlane("short", installedSpec, onMachineNetwork)
	p := e.createHealthyPlane("cp", "networks: [{name: machines, networkAttachmentDefinition: "+e.namespace+"/machines}]")
	short.waitHealthy()
	identities, vm, disruptions := p.identities(), e.vm("short-0"), short.watchDisruptions()

	released.Kill()
	e.install(baseManifests)
	e.startController()
	for _, plane := range []plane{short, p} {
		plane.patchSpec("deletionPolicy: Delete") // so that the next status is the new controller's
		plane.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
		require.Empty(t, plane.waitCondition(v1alpha1.Provisioned, "True", "Provisioned"))
	}
	e.consistently("no member restarts", func() bool { return disruptions.String() == "" })
	require.Equal(t, vm.Spec, e.vm("short-0").Spec)
	require.Equal(t, identities, p.identities())
	short.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
}
