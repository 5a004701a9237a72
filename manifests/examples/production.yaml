# Local disks, a separate etcd disk, fixed MAC addresses, one member per rack and etcd health checks.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: prod-east
spec:
  cpu: 12
  memory: 32Gi
  firmware: UEFISecureBoot
  rootDisk: {size: 200Gi, storageClassName: lvms-vg1, volumeMode: Block}
  dataDisks:
    - {name: etcd, size: 40Gi, storageClassName: lvms-vg1, volumeMode: Block}
  acceptedRules: [pinned-disk]
  networks:
    - name: machines
      networkAttachmentDefinition: machines
      macAddresses: ["02:00:5e:00:53:10", "02:00:5e:00:53:11", "02:00:5e:00:53:12"]
  placement:
    topologyKey: topology.kubernetes.io/zone
  health:
    target: {secretName: prod-east-reader} # once the cluster is installed; see target-reader.yaml
  bmc:
    url: https://bmc.apps.hosting.example.com
    resetProtection: Refuse
  cluster:
    domain: prod-east.example.com
    apiVIPs: [192.0.2.10]
    ingressVIPs: [198.51.100.10]
  template:
    spec:
      domain:
        devices:
          disks: [{name: etcd, dedicatedIOThread: true}]
