package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// importerPod has all that the server has set since 0.3.0. Add to it, but remove nothing: old replicas run under the new
// policy during an upgrade.
const importerPod = `
apiVersion: v1
kind: Pod
metadata:
  name: ` + mediumName + `
  labels: {app.kubernetes.io/managed-by: kubevirt-redfish, app.kubernetes.io/component: importer,
    kubevirt-redfish.io/claim: uid, kubevirt-redfish.io/import-for: uid, sidecar.istio.io/inject: "false"}
  annotations: {sidecar.istio.io/inject: "false", linkerd.io/inject: disabled, k8s.v1.cni.cncf.io/networks: shared/provisioning}
  ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachine, name: node-0, uid: uid}]
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  restartPolicy: OnFailure
  nodeSelector: {kubevirt.io/schedulable: "true"}
  affinity: {}
  tolerations: [{key: dedicated, operator: Exists}]
  securityContext: {runAsNonRoot: true, runAsUser: 107, runAsGroup: 107, fsGroup: 107, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: image, persistentVolumeClaim: {claimName: ` + mediumName + `}}, {name: near, persistentVolumeClaim: {claimName: database}}]
  containers:
    - name: importer
      image: ` + imageRepository + `:older
      args: [import]
      env: [{name: A, valueFrom: {secretKeyRef: {key: a, name: ` + mediumName + `}}}, {name: B, value: b}]
      resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {cpu: "1", memory: 256Mi}}
      terminationMessagePath: /dev/termination-log
      securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: image, mountPath: /disk}]`

// Texts in importerPod after which importerWith can add fields.
const (
	inLabels           = "labels: {"
	inAnnotations      = "annotations: {"
	inPodContext       = "runAsNonRoot: true, "
	inContainerContext = "allowPrivilegeEscalation: false, "
	inLimits           = "limits: {"
)

// importerWith adds each text of fields at the place before it.
func importerWith(placeFields ...string) apiRequest {
	var oldNew []string
	for i := 0; i < len(placeFields); i += 2 {
		oldNew = append(oldNew, placeFields[i], placeFields[i]+placeFields[i+1]+", ")
	}
	return createRequest(importerPod, oldNew...)
}

func importerWithSpec(fields ...string) apiRequest {
	return createRequest(importerPod, "spec:", "spec:\n  "+strings.Join(fields, "\n  "))
}

// podDefaults makes the API server's admission plugins add to each pod of a namespace.
const podDefaults = `
{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: NAMESPACE, name: default}, imagePullSecrets: [{name: default-dockercfg}]}
---
{apiVersion: v1, kind: LimitRange, metadata: {namespace: NAMESPACE, name: defaults},
  spec: {limits: [{type: Container, max: {ephemeral-storage: 1Gi, example.com/gpu: "0"}}]}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: NAMESPACE}, value: 0, globalDefault: true}`

func (c *confinement) requireImporterAdmittedWithDefaults(t *testing.T, served *Space) {
	t.Helper()
	require.NoError(t, served.apply(t.Context(), strings.ReplaceAll(podDefaults, "NAMESPACE", served.Name)))
	defer kubectl(t, "delete", "priorityclass", served.Name)
	file := harness.File(t, importerPod)
	harness.Eventually(t, func() bool {
		added := kubectl(t, "create", "-n", served.Name, "-f", file, "--dry-run=server", "-o",
			"jsonpath={.spec.imagePullSecrets[*].name} {.spec.containers[0].resources.limits.ephemeral-storage} {.spec.priorityClassName}")
		return added == "default-dockercfg 1Gi "+served.Name
	}, "pods get the defaults")
	require.NoError(t, c.send(t, c.server, createRequest(importerPod)))
}
