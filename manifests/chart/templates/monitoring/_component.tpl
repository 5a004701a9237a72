{{/* The objects that monitor one component. The argument has the keys root, component and name. */}}
{{- define "kubevirt-redfish.monitoring" -}}
{{- $values := .root.Values.monitoring }}
{{- $selector := dict "app.kubernetes.io/name" "kubevirt-redfish" "app.kubernetes.io/component" .component }}
{{- $labels := merge (dict) $selector ($values.labels | default dict) -}}
# Headless, so that DNS lists every replica. Its name is the job name that the rules and the dashboard expect.
apiVersion: v1
kind: Service
metadata:
  name: {{ .name }}-metrics
  namespace: {{ toYaml .root.Release.Namespace }}
  labels: {{ toJson $selector }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ toJson $selector }}
  ports:
    - {name: metrics, port: 8080, targetPort: metrics}
{{- if $values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .name }}
  namespace: {{ toYaml .root.Release.Namespace }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{ toJson $selector }}
  endpoints: # no other Service has a port of this name
    - {port: metrics, interval: {{ $values.serviceMonitor.interval }}}
{{- end }}
{{- if $values.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .name }}
  namespace: {{ toYaml .root.Release.Namespace }}
  labels: {{ toJson $labels }}
spec:
  {{- .root.Files.Get (printf "files/monitoring/%s-rules.yaml" .component) | trim | replace "\n\n" "\n" | replace "namespace: kubevirt-redfish}" (printf "namespace: %s}" (toYaml .root.Release.Namespace)) | nindent 2 }}
{{- end }}
{{- end }}
