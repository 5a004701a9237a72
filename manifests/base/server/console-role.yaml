# Generated from manifests/chart by make generate.
# Lets the server open the screen and serial console of VMs. It is bound only where consoles are turned on.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubevirt-redfish-console
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: rbac}
rules:
  # A screenshot needs both vnc, which the API server checks, and vnc/screenshot, which virt-api checks.
  - apiGroups: [subresources.kubevirt.io]
    resources: [virtualmachineinstances/console, virtualmachineinstances/vnc, virtualmachineinstances/vnc/screenshot]
    verbs: [get]
