# A control plane VM as its owner might have written it. The test replaces NAME.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: NAME
  annotations: {kubevirt-redfish.io/stabilization: 1s}
spec:
  runStrategy: Halted
  dataVolumeTemplates:
    - metadata: {name: NAME-root}
      spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 120Gi}}}}
  template:
    metadata:
      annotations: {guest.kubevirt-redfish.io/content.root: os}
    spec:
      domain:
        cpu: {cores: 8}
        memory: {guest: 16Gi}
        firmware: {bootloader: {efi: {secureBoot: false}}}
        devices:
          disks: [{name: root, disk: {bus: virtio}}]
          interfaces: [{name: machines, bridge: {}}]
      networks: [{name: machines, pod: {}}]
      volumes: [{name: root, dataVolume: {name: NAME-root}}]
