# A kubeadm cluster from a disk image; see docs/guides/create-from-image.md. It needs:
# - an image with cloud-init, curl, containerd, the kubelet and kubeadm;
# - the NetworkAttachmentDefinition "machines" (see networks/);
# - a load balancer at 192.0.2.10:6443 in front of 192.0.2.20 to 192.0.2.22.
# The guide's command fills in the placeholders in the Secrets: a join token, a key for the certificates and your SSH key.
# The first two give full access to the cluster, so encrypt the Secrets before you commit them. The cluster's CA does not
# exist yet, so the joining members verify it only by the token.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: prod
spec:
  cpu: 4
  template: # reserves a whole CPU for each core, so that etcd keeps up on a busy node
    spec: {domain: {resources: {requests: {cpu: "4"}}}}
  memory: 8Gi
  firmware: UEFI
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
  readiness:
    # A member is healthy only once kubeadm has finished. RHEL's guest agent runs no command until you allow guest-exec.
    exec: [test, -e, /etc/kubeadm-done]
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
    write_files:
      # cloud-init runs this at every boot, so a member that restarts before it has joined tries again.
      - path: /var/lib/cloud/scripts/per-boot/kubeadm
        permissions: "0700"
        content: |
          #!/bin/sh -e
          [ ! -e /etc/kubeadm-done ] || exit 0
          sync # so that this script survives a loss of power
          token=JOIN_TOKEN
          key=CERTIFICATE_KEY
          command -v qemu-ga || { apt-get update; apt-get install -y qemu-guest-agent; systemctl start qemu-guest-agent; }
          # kubeadm's checks would refuse the files of an interrupted attempt.
          [ ! -e /etc/kubernetes/pki/ca.crt ] || resume=--ignore-preflight-errors=all

          # On a new disk, as after `replace`, the cluster may exist. Ask only once: after an interrupted attempt, the answer
          # could come from this member itself. curl cannot verify a cluster whose CA it does not have yet, and sends no secret.
          answers() { curl -sk --max-time 5 --retry 2 --retry-all-errors -o /dev/null "https://$1/livez"; }
          if [ ! -s /etc/kubeadm-command ]; then
            if answers 192.0.2.10:6443 || answers 192.0.2.21:6443 || answers 192.0.2.22:6443; then
              echo join > /etc/kubeadm-command
            else
              echo init > /etc/kubeadm-command
            fi
            sync
          fi
          if grep -q init /etc/kubeadm-command; then
            # Without the --skip flags, kubeadm prints the token and the key on the console, which KubeVirt logs.
            kubeadm init --control-plane-endpoint 192.0.2.10:6443 --pod-network-cidr 10.244.0.0/16 --upload-certs \
              --skip-token-print --skip-certificate-key-print --token $token --certificate-key $key $resume
          else
            kubeadm join 192.0.2.10:6443 --control-plane --discovery-token-unsafe-skip-ca-verification \
              --token $token --certificate-key $key $resume
          fi
          touch /etc/kubeadm-done
          sync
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
    write_files:
      # cloud-init runs this at every boot, so a member that restarts before it has joined tries again.
      - path: /var/lib/cloud/scripts/per-boot/kubeadm
        permissions: "0700"
        content: |
          #!/bin/sh -e
          [ ! -e /etc/kubeadm-done ] || exit 0
          sync # so that this script survives a loss of power
          token=JOIN_TOKEN
          key=CERTIFICATE_KEY
          command -v qemu-ga || { apt-get update; apt-get install -y qemu-guest-agent; systemctl start qemu-guest-agent; }
          # kubeadm's checks would refuse the files of an interrupted attempt.
          [ ! -e /etc/kubernetes/pki/ca.crt ] || resume=--ignore-preflight-errors=all

          # etcd takes one new member at a time, so wait for the previous one. curl has no CA for it yet, and sends no secret.
          until curl -fsk --max-time 10 -o /dev/null https://192.0.2.20:6443/readyz; do sleep 10; done
          kubeadm join 192.0.2.10:6443 --control-plane --discovery-token-unsafe-skip-ca-verification \
            --token $token --certificate-key $key $resume
          touch /etc/kubeadm-done
          sync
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
    write_files:
      # cloud-init runs this at every boot, so a member that restarts before it has joined tries again.
      - path: /var/lib/cloud/scripts/per-boot/kubeadm
        permissions: "0700"
        content: |
          #!/bin/sh -e
          [ ! -e /etc/kubeadm-done ] || exit 0
          sync # so that this script survives a loss of power
          token=JOIN_TOKEN
          key=CERTIFICATE_KEY
          command -v qemu-ga || { apt-get update; apt-get install -y qemu-guest-agent; systemctl start qemu-guest-agent; }
          # kubeadm's checks would refuse the files of an interrupted attempt.
          [ ! -e /etc/kubernetes/pki/ca.crt ] || resume=--ignore-preflight-errors=all

          # etcd takes one new member at a time, so wait for the previous one. curl has no CA for it yet, and sends no secret.
          until curl -fsk --max-time 10 -o /dev/null https://192.0.2.21:6443/readyz; do sleep 10; done
          kubeadm join 192.0.2.10:6443 --control-plane --discovery-token-unsafe-skip-ca-verification \
            --token $token --certificate-key $key $resume
          touch /etc/kubeadm-done
          sync
  networkdata: |
    version: 2
    ethernets:
      machines:
        match: {macaddress: "02:00:5e:00:53:22"}
        set-name: machines
        addresses: [192.0.2.22/24]
        routes: [{to: 0.0.0.0/0, via: 192.0.2.1}]
        nameservers: {addresses: [192.0.2.2]}
