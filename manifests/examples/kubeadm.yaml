# A kubeadm cluster from a disk image; see docs/guides/create-from-image.md. It needs:
# - a UEFI image with cloud-init, curl, qemu-guest-agent, containerd, the kubelet and kubeadm;
# - the NetworkAttachmentDefinition "machines" (see networks/);
# - a load balancer at 192.0.2.10:6443 in front of 192.0.2.20 to 192.0.2.22.
# Replace JOIN_TOKEN, CERTIFICATE_KEY and SSH_PUBLIC_KEY. The first two give full access to the cluster, so encrypt the
# Secrets before you commit them. The cluster's CA does not exist yet, so the joining members verify it only by the token.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: prod
spec:
  cpu: 4
  memory: 8Gi
  start: true
  rootDisk:
    size: 40Gi
    source:
      http: {url: "https://images.example.com/kubeadm-node.qcow2"}
  userData:
    secretNames: [prod-0-user-data, prod-1-user-data, prod-2-user-data]
  networks:
    - name: machines
      networkAttachmentDefinition: machines
      macAddresses: ["02:00:5e:00:53:20", "02:00:5e:00:53:21", "02:00:5e:00:53:22"] # each Secret's networkdata has one
  health:
    restartAfter: 5m
    target: {secretName: prod-target} # kubevirt-redfish connect creates it
---
apiVersion: v1
kind: Secret
metadata:
  name: prod-0-user-data
stringData:
  userdata: |
    #cloud-config
    users:
      - {name: core, sudo: "ALL=(ALL) NOPASSWD:ALL", ssh_authorized_keys: ["SSH_PUBLIC_KEY"]}
    runcmd:
      # On a new disk this runs again, and must not create a second cluster beside the one that answers.
      - >-
        curl -sk --max-time 10 --retry 3 --retry-all-errors -o /dev/null https://192.0.2.10:6443/livez ||
        kubeadm init --control-plane-endpoint 192.0.2.10:6443 --pod-network-cidr 10.244.0.0/16
        --token JOIN_TOKEN --upload-certs --certificate-key CERTIFICATE_KEY
  networkdata: |
    version: 2
    ethernets:
      machines:
        match: {macaddress: "02:00:5e:00:53:20"}
        set-name: machines
        addresses: [192.0.2.20/24]
        routes: [{to: 0.0.0.0/0, via: 192.0.2.1}]
        nameservers: {addresses: [192.0.2.2]}
---
apiVersion: v1
kind: Secret
metadata:
  name: prod-1-user-data
stringData:
  userdata: |
    #cloud-config
    users:
      - {name: core, sudo: "ALL=(ALL) NOPASSWD:ALL", ssh_authorized_keys: ["SSH_PUBLIC_KEY"]}
    runcmd:
      # etcd takes one new member at a time, so wait for the previous one.
      - until curl -fsk https://192.0.2.20:6443/readyz; do sleep 10; done; sleep 60
      - >-
        kubeadm join 192.0.2.10:6443 --control-plane --discovery-token-unsafe-skip-ca-verification
        --token JOIN_TOKEN --certificate-key CERTIFICATE_KEY
  networkdata: |
    version: 2
    ethernets:
      machines:
        match: {macaddress: "02:00:5e:00:53:21"}
        set-name: machines
        addresses: [192.0.2.21/24]
        routes: [{to: 0.0.0.0/0, via: 192.0.2.1}]
        nameservers: {addresses: [192.0.2.2]}
---
apiVersion: v1
kind: Secret
metadata:
  name: prod-2-user-data
stringData:
  userdata: |
    #cloud-config
    users:
      - {name: core, sudo: "ALL=(ALL) NOPASSWD:ALL", ssh_authorized_keys: ["SSH_PUBLIC_KEY"]}
    runcmd:
      # etcd takes one new member at a time, so wait for the previous one.
      - until curl -fsk https://192.0.2.21:6443/readyz; do sleep 10; done; sleep 60
      - >-
        kubeadm join 192.0.2.10:6443 --control-plane --discovery-token-unsafe-skip-ca-verification
        --token JOIN_TOKEN --certificate-key CERTIFICATE_KEY
  networkdata: |
    version: 2
    ethernets:
      machines:
        match: {macaddress: "02:00:5e:00:53:22"}
        set-name: machines
        addresses: [192.0.2.22/24]
        routes: [{to: 0.0.0.0/0, via: 192.0.2.1}]
        nameservers: {addresses: [192.0.2.2]}
