apiVersion: cdi.kubevirt.io/v1beta1
kind: CDI
metadata: {name: cdi}
spec: {config: {featureGates: [HonorWaitForFirstConsumer]}}
---
# With a CSIDriver, CDI imports through volume populators, as on most clusters.
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: csi.lab.invalid}
spec: {attachRequired: false}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-rwo, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: csi.lab.invalid
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-rwx}
provisioner: csi.lab.invalid
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-block}
provisioner: csi.lab.invalid
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-local}
provisioner: csi.lab.invalid
volumeBindingMode: WaitForFirstConsumer
