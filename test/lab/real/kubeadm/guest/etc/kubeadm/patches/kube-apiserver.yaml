spec:
  securityContext: null
  volumes: [{name: usr, hostPath: {path: /usr}}]
  containers:
    - name: kube-apiserver
      volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}]
      startupProbe: null
      livenessProbe: null
      readinessProbe: null
