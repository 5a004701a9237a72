system_id_convention: enhanced
chassis:
  - {name: vms, namespace: vms}
authentication:
  users:
    - {username: admin, password: admin-password, role: Administrator, chassis: ["*"]}
datavolume:
  importer_image: importer:test
  sources: {networks: [127.0.0.1/32]}
events:
  destinations: {networks: [127.0.0.1/32]}
console:
  enabled: true
