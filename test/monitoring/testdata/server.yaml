# Cases for `promtool test rules`. Each check lists all alerts that fire, so it also shows that the others are quiet.
# A series has one value per minute.
rule_files: [../../../manifests/chart/files/monitoring/server-rules.yaml]
evaluation_interval: 1m
tests:
  - name: a sound server without a controller
    interval: 1m
    input_series:
      - &up {series: 'up{job="kubevirt-redfish-metrics", instance="a", namespace="bmc"}', values: 1x1500}
      - {series: 'up{job="kubevirt-redfish-metrics", instance="b", namespace="bmc"}', values: 0x120}
      - {series: 'kubevirt_redfish_api_up{instance="a", namespace="bmc"}', values: 0 0 1x60 0 0 1x60}
      - {series: 'kubevirt_redfish_http_requests_total{status="200", namespace="bmc"}', values: 0+100x120}
      - {series: 'kubevirt_redfish_http_requests_total{status="404", namespace="bmc"}', values: 0+100x120}
      - {series: 'kubevirt_redfish_http_requests_total{status="501", namespace="bmc"}', values: 0+100x120}
      - {series: 'kubevirt_redfish_http_requests_total{status="503", namespace="bmc"}', values: 0+10x120}
      - {series: 'kubevirt_redfish_missing_rights{right="list and watch events", namespace="cp1"}', values: 1x120}
      - {series: 'kubevirt_redfish_config_reload_failed{namespace="bmc"}', values: 0 1x5 0x120}
      - {series: 'kubevirt_redfish_certificate_expiry_timestamp_seconds{namespace="bmc"}', values: 2592000x120}
    promql_expr_test:
      - {expr: &everFired 'max_over_time(ALERTS{alertstate="firing"}[2d])', eval_time: 2h, exp_samples: []}

  - name: an installation with a slow import and a retry
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_imports{state="running", namespace="bmc"}', values: 3x30 0x30}
      - {series: 'kubevirt_redfish_imports{state="failed", namespace="bmc"}', values: 1x5 0x60}
      - {series: 'kubevirt_redfish_oldest_pending_start_age_seconds{namespace="bmc"}', values: 0+60x30 0x30}
    promql_expr_test:
      - {expr: *everFired, eval_time: 1h, exp_samples: []}

  - name: all replicas fail
    interval: 1m
    input_series:
      - {series: 'up{job="kubevirt-redfish-metrics", instance="a", namespace="bmc"}', values: 1 0x20 1x5}
      - {series: 'up{job="kubevirt-redfish-metrics", instance="b", namespace="bmc"}', values: 1 0x30}
    promql_expr_test:
      - {expr: &firing 'max without (alertstate) (ALERTS{alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishServerDown", severity="critical", namespace="kubevirt-redfish"}'}
      - {expr: *firing, eval_time: 23m, exp_samples: []}

  - name: no pod exists
    interval: 1m
    input_series:
      - {series: 'up{job="other", namespace="bmc"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishServerDown", severity="critical", namespace="kubevirt-redfish"}'}

  - name: one replica loses the API server
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_api_up{instance="a", namespace="bmc"}', values: 1x20}
      - {series: 'kubevirt_redfish_api_up{instance="b", namespace="bmc"}', values: 1 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishAPIServerUnreachable", severity="warning", instance="b", namespace="bmc"}'}

  - name: a tenth of the requests fails
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_http_requests_total{instance="a", status="200", namespace="bmc"}', values: 0+90x30}
      - {series: 'kubevirt_redfish_http_requests_total{instance="b", status="503", namespace="bmc"}', values: 0+10x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishRequestsFailing", severity="warning", namespace="bmc"}'}

  - name: VMs may not be read, as the Prometheus Operator labels it
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_missing_rights{right="list and watch virtualmachines", namespace="bmc", exported_namespace="cp1"}', values: 1x20}
      - {series: 'kubevirt_redfish_missing_rights{right="list and watch virtualmachineinstances", namespace="bmc", exported_namespace="cp1"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishPermissionMissing", severity="warning", namespace="bmc", exported_namespace="cp1"}'}

  - name: VMIs may not be read, and the target has no namespace label
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_missing_rights{right="list and watch virtualmachineinstances", namespace="cp1"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishPermissionMissing", severity="warning", namespace="cp1"}'}

  - name: the configuration is broken and then repaired
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_config_reload_failed{instance="a", namespace="bmc"}', values: 1x20 0x5}
      - {series: 'kubevirt_redfish_config_reload_failed{instance="b", namespace="bmc"}', values: 1x20 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishConfigReloadFailed", severity="warning", namespace="bmc"}'}
      - {expr: *firing, eval_time: 22m, exp_samples: []}

  - name: the certificate expires in six days
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_certificate_expiry_timestamp_seconds{namespace="bmc"}', values: 518400x70}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishCertificateExpiring", severity="warning", namespace="bmc"}'}

  - name: an import has failed
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_imports{instance="a", state="failed", namespace="bmc"}', values: 1x20}
      - {series: 'kubevirt_redfish_imports{instance="b", state="failed", namespace="bmc"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishImportFailed", severity="warning", namespace="bmc"}'}

  - name: one lockout, and later one after another
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_logins_locked_out_total{namespace="bmc"}', values: 0 5 9x20 10+1x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishLoginsLockedOut", severity="warning", namespace="bmc"}'}

  - name: a power-on waits for over an hour
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_oldest_pending_start_age_seconds{namespace="bmc"}', values: 0+60x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 1h, exp_samples: []}
      - expr: *firing
        eval_time: 66m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishStartStuck", severity="warning", namespace="bmc"}'}
