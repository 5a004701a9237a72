# The product's configuration in a real lab, unless `lab deploy --config` names another.
chassis:
  - {name: lab, namespace: default}
authentication:
  users:
    - {username: admin, password: lab-password, role: Administrator, chassis: ["*"]}
console: {enabled: true}
