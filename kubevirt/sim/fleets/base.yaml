# Objects present in every simulated cluster.
apiVersion: v1
kind: Namespace
metadata: {name: default}
---
apiVersion: v1
kind: Namespace
metadata: {name: kubevirt}
---
apiVersion: v1
kind: Node
metadata:
  name: host-0
  labels: {kubernetes.io/hostname: host-0, kubernetes.io/arch: amd64, kubevirt.io/schedulable: "true"}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata:
  name: host-1
  labels: {kubernetes.io/hostname: host-1, kubernetes.io/arch: amd64, kubevirt.io/schedulable: "true"}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata:
  name: host-2
  labels: {kubernetes.io/hostname: host-2, kubernetes.io/arch: amd64, kubevirt.io/schedulable: "true"}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: sim.kubevirt-redfish.io/disk
volumeBindingMode: Immediate
---
apiVersion: cdi.kubevirt.io/v1beta1
kind: StorageProfile
metadata: {name: standard}
spec: {}
status:
  storageClass: standard
  provisioner: sim.kubevirt-redfish.io/disk
  claimPropertySets: [{accessModes: [ReadWriteOnce], volumeMode: Filesystem}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: sim.kubevirt-redfish.io/local
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: cdi.kubevirt.io/v1beta1
kind: StorageProfile
metadata: {name: local}
spec: {}
status:
  storageClass: local
  provisioner: sim.kubevirt-redfish.io/local
  claimPropertySets: [{accessModes: [ReadWriteOnce], volumeMode: Filesystem}]
---
apiVersion: kubevirt.io/v1
kind: KubeVirt
metadata: {name: kubevirt, namespace: kubevirt}
spec:
  configuration: {}
---
apiVersion: cdi.kubevirt.io/v1beta1
kind: CDI
metadata: {name: cdi}
spec: {config: {featureGates: [HonorWaitForFirstConsumer]}}
