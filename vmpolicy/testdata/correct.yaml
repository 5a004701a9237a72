# A compliant control plane. Objects with an @ are repeated for each of the three members, with its index substituted.
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  name: control-plane-@
  namespace: prod
  labels: {redfish-enabled: "true", vcp-cluster: prod}
  annotations: {kubevirt-redfish.io/target-secret: prod-reader}
spec:
  runStrategy: Always
  dataVolumeTemplates:
    - metadata: {name: control-plane-@-root}
      spec:
        source: {blank: {}}
        storage: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 120Gi}}}
  template:
    metadata:
      labels: {redfish-enabled: "true", vcp-cluster: prod}
      annotations: {descheduler.alpha.kubernetes.io/prefer-no-eviction: "true"}
    spec:
      evictionStrategy: None
      priorityClassName: kubevirt-redfish-control-plane
      terminationGracePeriodSeconds: 300
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {vcp-cluster: prod}}
              topologyKey: kubernetes.io/hostname
      readinessProbe:
        guestAgentPing: {}
        initialDelaySeconds: 120
        periodSeconds: 20
        timeoutSeconds: 10
        failureThreshold: 3
        successThreshold: 3
      domain:
        cpu: {cores: 8}
        memory: {guest: 16Gi}
        resources: {requests: {cpu: 8}}
        features: {smm: {}}
        firmware: {bootloader: {efi: {secureBoot: true}}}
        devices:
          disks:
            - {name: root, bootOrder: 1, disk: {bus: virtio}}
          interfaces:
            - {name: machine, bridge: {}, macAddress: "02:00:00:aa:00:0@"}
      networks:
        - {name: machine, multus: {networkName: machine}}
      volumes:
        - {name: root, dataVolume: {name: control-plane-@-root}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: prod, namespace: prod}
spec:
  minAvailable: 2
  selector: {matchLabels: {vcp-cluster: prod}}
