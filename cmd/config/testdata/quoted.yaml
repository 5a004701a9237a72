# Every documented key, with all scalars quoted as deployment templates write them.
server:
  workers: "4"
  host: "::"
  port: "9443"
  tls:
    enabled: "True"
    cert_file: "/tls/tls.crt"
    key_file: "/tls/tls.key"
    client_ca_file: "/tls/ca.crt"
    hosts: ["bmc.example.test", "192.0.2.7"]
    client_auth: "optional"
    min_version: "1.2"
    cipher_suites: ["TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"]
  trusted_proxies: ["10.2.0.0/16"]
  test_mode: "True"
system_id_convention: "legacy"
chassis:
  - name: "node-0"
    namespace: "vms"
    service_account: "sa"
    description: ""
    datavolume: {storage_class: "local", cert_config_map: "ironic-ca", importer_network: "provisioning"}
    vm_selector:
      labels: {cluster: "a", enabled: "true"}
      names: ["vm-0", "vm-1"]
  - name: "node-1"
    namespace: "vms"
    service_account: "sa"
    vm_selector:
authentication:
  rate_limiting: {enabled: "true", max_attempts: "10", window: "5m", block_duration: "15m"}
  users:
    - username: "admin"
      password: "plain-password"
      chassis: ["node-0", "node-1"]
    - username: "viewer"
      password: {hash: "$2b$10$Z7r6zQMa3c0d8n5SJYvZAe6b2eL3gX0y8Qw1hTnYl4mKpJr9uVfWO"}
      chassis: ["*"]
      role: "ReadOnly"
    - {username: "mounted", password: {file: "/admin/password"}, chassis: ["*"]}
  kubernetes:
    enabled: "True"
    audiences: ["kubevirt-redfish"]
kubevirt:
  qps: "50"
  burst: "100"
  api_version: "v1"
  timeout: "45"
  allow_insecure_tls: "True"
cdi:
  upload_proxy:
    service_name: "cdi-uploadproxy"
    namespaces: ["openshift-cnv", "cdi"]
    port: "443"
    timeout: "30"
datavolume:
  storage_class: "fast"
  storage_size: "20Gi"
  allow_insecure_tls: "True"
  insecure_hosts: ["10.2.0.0/16"]
  cert_config_map: "ca-bundle"
  vm_update_timeout: "2m"
  iso_download_timeout: "1h30m"
  builtin_importer: "false"
  helper_image: "registry.example.test/ubi-minimal:latest"
  importer_image: "registry.example.test/kubevirt-redfish:v1"
  access_mode: "ReadWriteMany"
  volume_mode: "Block"
  importer_network: "default/images"
  min_size: "2Gi"
  max_size: "8Gi"
  max_imports: "4"
  share_imports: "true"
  sources:
    schemes: ["https"]
    hosts: ["img.example.test", "*.cdn.example.test"]
    networks: ["10.1.0.0/16"]
events:
  destinations:
    schemes: ["https"]
    hosts: ["events.example.test"]
    networks: ["10.3.0.0/16"]
metrics:
  listen: ":9090"
  pprof: "[::1]:6060"
console:
  enabled: "true"
  max_connections: "20"
  max_connections_per_user: "2"
