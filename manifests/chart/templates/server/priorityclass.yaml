{{- if include "kubevirt-redfish.priorityClasses" . | fromJson | values | has "kubevirt-redfish" }}
# Keeps the server, on which fencing depends, from being preempted. It preempts no pod, because that could stop a VM.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: kubevirt-redfish
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
value: 1000000000
preemptionPolicy: Never
description: The kubevirt-redfish server.
{{- end }}
