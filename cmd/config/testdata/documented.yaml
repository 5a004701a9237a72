server:
  host: "0.0.0.0"
  port: 8443
  tls:
    enabled: false
system_id_convention: "enhanced"
chassis:
  - name: "cluster-a"
    namespace: "vms"
    service_account: "kubevirt-redfish"
    description: "Control plane of cluster a"
    vm_selector:
      labels:
        redfish-enabled: "true"
authentication:
  users:
    - username: "admin"
      password:
        hash: "$2y$05$Z7r6zQMa3c0d8n5SJYvZAe6b2eL3gX0y8Qw1hTnYl4mKpJr9uVfWO"
      chassis: ["cluster-a"]
datavolume:
  storage_class: "lvms-vg1"
  storage_size: "3Gi"
