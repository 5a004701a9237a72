system_id_convention: enhanced
chassis:
  - {name: vms, namespace: vms}
authentication:
  users:
    - {username: admin, password: admin-password, chassis: ["*"]}
    - {username: fence, password: {hash: $generated$4db3ce0e2dea49480880729621beb6c7d73bd6aee2cec2669ac60da77cb866d7}, chassis: [vms]}
datavolume:
  importer_image: importer:test
  sources: {networks: [127.0.0.1/32]}
events:
  destinations: {networks: [127.0.0.1/32]}
console:
  enabled: true
