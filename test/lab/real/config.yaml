# The product's configuration in a real lab, unless `lab deploy --config` names another.
chassis:
  - {name: lab, namespace: default}
authentication:
  users:
    - {username: admin, password: lab-password, chassis: ["*"]}
console: {enabled: true}
