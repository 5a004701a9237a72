package controlplane

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMaintenanceDeletesBarePodsOnlyWithConsent(t *testing.T) {
	e := newEnv(t)
	maintainer := e.asMaintainer()
	p := e.createHealthyPlane("cp")
	disruptions := p.watchDisruptions()
	host := p.host(0)
	pod := e.create(`{apiVersion: v1, kind: Pod, metadata: {name: notebook},
	  spec: {nodeName: %s, terminationGracePeriodSeconds: 0, containers: [{name: a, image: a}]}}`, host)
	e.create(`{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, metadata: {name: lone}, spec: {evictionStrategy: None,
	  terminationGracePeriodSeconds: 0, nodeSelector: {kubernetes.io/hostname: %s}, domain: {memory: {guest: 128Mi}, devices: {}}}}`, host)
	e.eventually("the VMI without a VM runs", func() bool { return e.vmi("lone").IsRunning() })
	named := e.namespace + "/notebook, " + e.namespace + "/virt-launcher-lone-"

	require.Regexp(t, "(?m)^"+host+" .*"+named, maintainer.run(0, "maintain", host, "--dry-run"))
	maintainer.run(0, "check-drain", host)
	require.Contains(t, maintainer.run(0, "maintain", host, "--name=kernel", "--hold=0s"), named)
	m := maintenance{e, "kernel"}
	m.waitMessage(named)
	version := m.object().ResourceVersion
	harness.Consistently(e, 5*time.Second, func() bool {
		return m.object().ResourceVersion == version && len(e.cordoned()) == 0
	}, "the maintenance waits without a cordon")
	require.Empty(t, disruptions.String())
	require.Nil(t, get[corev1.Pod](e, "notebook").DeletionTimestamp)
	require.NotContains(t, p.object().Status.Message, "notebook")
	require.Empty(t, e.kubectl("get", "events", "--field-selector=reason=MaintenanceBlocked", "-o", "name").succeeds())

	maintainer.kubectl("patch", "hm/kernel", "--type=merge", "-p", `{"spec": {"deleteBarePods": true}}`).succeeds()
	m.waitEnded(v1alpha1.MaintenanceSucceeded)
	require.True(t, apierrors.IsNotFound(e.client.Get(e.ctx(), client.ObjectKeyFromObject(pod), pod)))
}
