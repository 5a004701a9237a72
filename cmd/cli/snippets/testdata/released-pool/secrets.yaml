# Written by kubevirt-redfish snippets, which replaces this file only if it is unedited: c0f9bfe412b52f0265063794f782b45c9d6ee4c0a6c124a99b61912b05da7ba3
apiVersion: v1
kind: Secret
metadata:
  name: "worker-0-bmc-secret"
  namespace: "agents"
type: Opaque
stringData:
  username: "worker-0"
  password: "password of worker-0"
---
apiVersion: v1
kind: Secret
metadata:
  name: "worker-1-bmc-secret"
  namespace: "agents"
type: Opaque
stringData:
  username: "worker-1"
  password: "password of worker-1"
---
apiVersion: v1
kind: Secret
metadata:
  name: "worker-2-bmc-secret"
  namespace: "agents"
type: Opaque
stringData:
  username: "worker-2"
  password: "password of worker-2"
