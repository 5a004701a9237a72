# VMs as documented for OpenShift 5.0.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: control-plane-@
  namespace: ocp50
  labels: {redfish-enabled: "true", vcp-cluster: ocp50}
spec:
  runStrategy: Halted
  template:
    metadata:
      labels: {redfish-enabled: "true", vcp-cluster: ocp50}
    spec:
      evictionStrategy: None
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {vcp-cluster: ocp50}}
              topologyKey: kubernetes.io/hostname
      readinessProbe:
        guestAgentPing: {}
        initialDelaySeconds: 120
        periodSeconds: 20
        timeoutSeconds: 10
        failureThreshold: 3
        successThreshold: 3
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
        - {name: rootdisk, dataVolume: {name: control-plane-@-disk}}
        - name: cloudinitdisk
          cloudInitNoCloud:
            userData: |
              #cloud-config
              hostname: control-plane-@
              user: core
              packages: [qemu-guest-agent]
              runcmd: ["systemctl enable --now qemu-guest-agent"]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: vcp-control-plane-pdb, namespace: ocp50}
spec:
  minAvailable: 2
  selector: {matchLabels: {vcp-cluster: ocp50}}
