{{- $expose := .Values.expose }}
# External clients also need a passthrough Route, a LoadBalancer or a NodePort.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish
  namespace: {{ toYaml .Release.Namespace }}
  labels: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  {{- /* Traefik reads the settings for an Ingress's backend from the Service. */}}
  {{- if and $expose.annotations (ne $expose.type "Route") }}
  annotations: {{ toJson $expose.annotations }}
  {{- end }}
spec:
  {{- if has $expose.type (list "LoadBalancer" "NodePort") }}
  type: {{ $expose.type }}
  externalTrafficPolicy: {{ $expose.externalTrafficPolicy }}
  {{- end }}
  {{- if and (eq $expose.type "LoadBalancer") $expose.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson $expose.loadBalancerSourceRanges }}
  {{- end }}
  selector: {app.kubernetes.io/name: kubevirt-redfish, app.kubernetes.io/component: server}
  # Replicas see each other's writes within a second. Affinity lets a client read its own writes immediately, even across
  # connections.
  sessionAffinity: ClientIP
  ports:
    - {name: redfish, port: {{ include "kubevirt-redfish.port" . }}, targetPort: redfish
      {{- if eq $expose.type "NodePort" }}, nodePort: {{ int $expose.nodePort }}{{ end }}
      {{- if eq $expose.type "Ingress" }}, appProtocol: {{ include "kubevirt-redfish.scheme" . }}{{ end }}}
