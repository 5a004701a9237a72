system_id_convention: enhanced
chassis: [{name: lab, namespace: lab}]
authentication:
  users: [{username: admin, password: correct-horse, role: Administrator, chassis: ["*"]}]
datavolume: {sources: {networks: [127.0.0.1/32]}}
