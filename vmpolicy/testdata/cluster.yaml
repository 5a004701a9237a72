# The rest of the cluster for correct.yaml, whose VMs run on three of four nodes.
apiVersion: v1
kind: Node
metadata: {name: host-@, labels: {kubernetes.io/hostname: host-@, kubevirt.io/schedulable: "true"}}
---
apiVersion: v1
kind: Node
metadata: {name: spare, labels: {kubernetes.io/hostname: spare, kubevirt.io/schedulable: "false"}}
---
apiVersion: v1
kind: Node
metadata: {name: master-@, labels: {kubernetes.io/os: linux}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: control-plane-@-root, namespace: prod}
spec: {volumeName: pv-@}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-@}
spec:
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [host-@, spare]}]
---
apiVersion: kubevirt.io/v1
kind: KubeVirt
metadata: {name: kubevirt, namespace: kubevirt}
spec: {workloadUpdateStrategy: {workloadUpdateMethods: [Evict]}}
