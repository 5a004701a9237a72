# A VM with most of what adoption must preserve. @ stands for the member's number.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: prod-@
  namespace: cp1
  annotations: {kubevirt-redfish.io/stabilization: 3m, kubevirt-redfish.io/target-secret: target}
spec:
  runStrategy: Always
  dataVolumeTemplates:
    - metadata: {name: os-@}
      spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 100Gi}}}}
  template:
    metadata:
      labels: {role: master}
    spec:
      evictionStrategy: LiveMigrate
      nodeSelector: {kubernetes.io/hostname: host-@}
      tolerations: [{key: infra, operator: Exists}]
      readinessProbe: {tcpSocket: {port: 6443}}
      domain:
        cpu: {sockets: 2, cores: 2, threads: 2, model: host-passthrough}
        resources: {requests: {memory: 20Gi}}
        machine: {type: pc-q35-rhel9.4.0}
        firmware: {serial: serial-@, bootloader: {efi: {secureBoot: false}}}
        devices:
          rng: {}
          disks:
            - {name: etcd, serial: ETCD, cache: none, disk: {bus: scsi}}
            - {name: config, disk: {bus: virtio}}
            - {name: os, bootOrder: 2, disk: {bus: sata}}
            - {name: iso, bootOrder: 3, cdrom: {bus: sata}}
            - {name: workload, disk: {bus: scsi}}
          interfaces:
            - {name: machines, model: e1000e, bridge: {}}
            - {name: default, macAddress: "02:00:5E:00:53:0@", masquerade: {}}
      networks:
        - {name: default, pod: {}}
        - {name: machines, multus: {networkName: cp1/machines}}
      volumes:
        - {name: os, dataVolume: {name: os-@}}
        - {name: etcd, persistentVolumeClaim: {claimName: etcd-@}}
        - {name: config, cloudInitNoCloud: {userData: "hostname: prod-@"}}
        - {name: iso, persistentVolumeClaim: {claimName: installer}}
        - {name: workload, dataVolume: {name: workload-@, hotpluggable: true}}
