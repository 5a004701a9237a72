# VMs as documented for OpenShift 4.22: no eviction strategy, PDB, probe or anti-affinity.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: master-@
  namespace: ocp422
  labels: {redfish-enabled: "true"}
spec:
  runStrategy: Halted
  template:
    metadata:
      labels: {redfish-enabled: "true"}
    spec:
      domain:
        rebootPolicy: Terminate
        cpu: {cores: 8}
        memory: {guest: 16Gi}
        devices:
          disks:
            - {name: rootdisk, disk: {bus: virtio}}
            - {name: cloudinitdisk, disk: {bus: virtio}}
          interfaces:
            - {name: default, bridge: {}}
      networks:
        - {name: default, multus: {networkName: machine}}
      volumes:
        - {name: rootdisk, dataVolume: {name: master-@-disk}}
        - name: cloudinitdisk
          cloudInitNoCloud:
            userData: |
              #cloud-config
              hostname: master-@
              user: core
