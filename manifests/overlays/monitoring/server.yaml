# Generated from manifests/chart by make generate.
# Headless, so that DNS lists every replica. Its name is the job name that the rules and the dashboard expect.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish-metrics
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish"}
  ports:
    - {name: metrics, port: 8080, targetPort: metrics}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  # Prometheus alerting rules for the server. They expect the job name kubevirt-redfish-metrics.
  # Aggregations keep the namespace label, which Alertmanager routes by. An absent series has none, so that alert names it.
  groups:
    - name: kubevirt-redfish-server
      rules:
        - alert: KubeVirtRedfishServerDown
          expr: absent(up{job="kubevirt-redfish-metrics"} == 1)
          for: 10m
          labels: {severity: critical, namespace: kubevirt-redfish}
          annotations:
            summary: The Redfish server is down.
            description: >-
              Prometheus cannot scrape any replica of the server. Installers and fencing agents may be unable to control VMs.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishserverdown
        - alert: KubeVirtRedfishAPIServerUnreachable
          expr: kubevirt_redfish_api_up == 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The Redfish server cannot reach the Kubernetes API server.
            description: >-
              Replica {{ $labels.instance }} serves reads from its cache and rejects changes.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishapiserverunreachable
        # Status 501 means that an operation is not supported.
        - alert: KubeVirtRedfishRequestsFailing
          expr: |-
            sum by (namespace) (rate(kubevirt_redfish_http_requests_total{status=~"5..", status!="501"}[5m]))
              / sum by (namespace) (rate(kubevirt_redfish_http_requests_total[5m])) > 0.05
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: Redfish requests fail with server errors.
            description: >-
              {{ $value | humanizePercentage }} of the requests fail.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishrequestsfailing
        # One lockout lasts a minute, so it does not outlast the delay.
        - alert: KubeVirtRedfishLoginsLockedOut
          expr: sum by (namespace) (increase(kubevirt_redfish_logins_locked_out_total[5m])) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Wrong passwords keep locking out Redfish logins.
            description: >-
              Clients with the same user name and address cannot log in, unless they have a generated password.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishloginslockedout
        # Other permissions are optional. Unless the scrape honors labels, the metric's namespace becomes exported_namespace.
        - alert: KubeVirtRedfishPermissionMissing
          expr: |-
            max by (namespace, exported_namespace) (
              kubevirt_redfish_missing_rights{right=~"list and watch virtualmachines|list and watch virtualmachineinstances"}
            ) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The Redfish server may not read VMs.
            description: >-
              The server has no RBAC permission to list and watch VMs or VMIs in namespace
              {{ or $labels.exported_namespace $labels.namespace }}, so it cannot serve them.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishpermissionmissing
        - alert: KubeVirtRedfishConfigReloadFailed
          expr: max by (namespace) (kubevirt_redfish_config_reload_failed) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The Redfish server's configuration is invalid.
            description: >-
              Running replicas keep the previous configuration, but a restarted one will not start.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishconfigreloadfailed
        - alert: KubeVirtRedfishCertificateExpiring
          expr: min by (namespace) (kubevirt_redfish_certificate_expiry_timestamp_seconds) - time() < 7 * 24 * 3600
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: The Redfish server's certificate is about to expire.
            description: >-
              The TLS certificate expires in less than 7 days, or has expired.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishcertificateexpiring
        # The delay lets a client retry.
        - alert: KubeVirtRedfishImportFailed
          expr: max by (namespace) (kubevirt_redfish_imports{state="failed"}) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A virtual media import has failed.
            description: >-
              The latest import has failed on {{ $value }} virtual media device(s).
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishimportfailed
        # By default, a power-on fails after waiting 30 minutes for an import or a shutdown.
        - alert: KubeVirtRedfishStartStuck
          expr: max by (namespace) (kubevirt_redfish_oldest_pending_start_age_seconds) > 3600
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A VM does not start.
            description: >-
              An accepted power-on has been waiting for {{ $value | humanizeDuration }}.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishstartstuck
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kubevirt-redfish
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  selector:
    matchLabels: {"app.kubernetes.io/component":"server","app.kubernetes.io/name":"kubevirt-redfish"}
  endpoints: # no other Service has a port of this name
    - {port: metrics, interval: 30s}
