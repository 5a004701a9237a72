server:
  host: 127.0.0.1
  port: 8443
  tls:
    enabled: true
    cert_file: tls.crt
    key_file: tls.key
    client_ca_file: ca.crt
    client_auth: required
    hosts:
    - example.com
    min_version: '1.2'
    cipher_suites:
    - TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
  trusted_proxies:
  - 192.0.2.0/24
  test_mode: false
  workers: 4
system_id_convention: legacy
chassis:
- name: example
  namespace: example
  service_account: example
  description: example
  vm_selector:
    labels:
      exposed: 'true'
    names:
    - example
  datavolume:
    storage_class: example
    cert_config_map: example
    importer_network: example/example
authentication:
  users:
  - username: example
    password:
      hash: $2a$10$iVlhqL5LJaDOJqqpWbsYX.Cbnui0gCVA0cudvGT/Dnrd7ANmRRtf6
    chassis:
    - example
    role: Administrator
  - username: generated
    password:
      hash: $generated$4db3ce0e2dea49480880729621beb6c7d73bd6aee2cec2669ac60da77cb866d7
    chassis:
    - example
  - username: from-file
    password:
      file: password.txt
    chassis:
    - example
  kubernetes:
    enabled: true
    audiences:
    - example
kubevirt:
  api_version: v1
  qps: 50
  burst: 100
  timeout: 30
  allow_insecure_tls: true
cdi:
  upload_proxy:
    service_name: example
    namespaces:
    - example
    port: 8443
    timeout: 30
datavolume:
  storage_class: example
  storage_size: 10Gi
  allow_insecure_tls: true
  insecure_hosts:
  - example.com
  cert_config_map: example
  vm_update_timeout: 30s
  iso_download_timeout: 30m
  helper_image: example
  importer_image: example
  builtin_importer: true
  access_mode: ReadWriteMany
  volume_mode: Block
  importer_network: example
  min_size: 1Gi
  max_size: 100Gi
  max_imports: 4
  share_imports: true
  sources:
    schemes:
    - http
    hosts:
    - example.com
    networks:
    - 192.0.2.0/24
events:
  destinations:
    schemes:
    - http
    hosts:
    - example.com
    networks:
    - 192.0.2.0/24
console:
  enabled: true
  max_connections: 100
  max_connections_per_user: 10
metrics:
  listen: 127.0.0.1:8080
  pprof: 127.0.0.1:6060
