apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: node, namespace: lab}
spec:
  runStrategy: Halted
  template:
    metadata:
      annotations:
        guest.kubevirt-redfish.io/content.nic: live  # a PXE server answers
        guest.kubevirt-redfish.io/shutdown-delay: 4s  # longer than a forced stop allows
    spec:
      terminationGracePeriodSeconds: 3600  # so that only the guest or a forced stop ends a VMI
      domain:
        cpu: {sockets: 2, cores: 4, threads: 1}
        memory: {guest: 16Gi}
        firmware:
          bootloader: {efi: {secureBoot: false}}
          serial: SN-0001
          uuid: 5d307ca9-b3ef-428c-8861-06e72d69f223
        devices:
          disks: [{name: root, bootOrder: 1, disk: {bus: virtio}}]
          interfaces: [{name: nic, masquerade: {}, macAddress: "02:00:00:00:00:01"}]
      networks: [{name: nic, pod: {}}]
      volumes: [{name: root, persistentVolumeClaim: {claimName: node-root}}]
