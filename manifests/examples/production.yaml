# Local disks, a separate etcd disk, static addresses, reserved CPUs and one member per rack. It needs the
# NetworkAttachmentDefinition "machines" (see networks/). After the installation, enable the etcd health checks:
#   kubevirt-redfish connect prod-east --target-kubeconfig prod-east/auth/kubeconfig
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
  deletionProtection: true
  bmc:
    url: https://bmc.apps.hosting.example.com
  cluster:
    domain: prod-east.example.com
    machineNetworks: [192.0.2.0/24] # also the workers' subnet; for separate subnets see docs/guides/plan-control-plane.md
    apiVIPs: [192.0.2.10]
    ingressVIPs: [192.0.2.11]
    staticAddresses:
      gateways: [192.0.2.1]
      nameservers: [192.0.2.2]
      hosts:
        - {name: prod-east-0, addresses: [192.0.2.20]}
        - {name: prod-east-1, addresses: [192.0.2.21]}
        - {name: prod-east-2, addresses: [192.0.2.22]}
  template:
    spec:
      domain:
        resources:
          requests: {cpu: "12"} # equal to spec.cpu, so that the cores are not overcommitted
        devices:
          disks: [{name: etcd, dedicatedIOThread: true}]
