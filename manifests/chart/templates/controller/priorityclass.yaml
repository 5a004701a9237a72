{{- if include "kubevirt-redfish.priorityClasses" . | fromJson | values | has "kubevirt-redfish-controller" }}
# Keeps the eviction guard from being preempted. The members' class, kubevirt-redfish-control-plane, is created by the
# controller instead, so that they can still restart after an uninstallation.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: kubevirt-redfish-controller
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: controller}
value: 1000000000
preemptionPolicy: Never
description: The kubevirt-redfish controller and eviction guard.
{{- end }}
