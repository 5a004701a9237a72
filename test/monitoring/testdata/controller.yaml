# Cases for `promtool test rules`. Each check lists all alerts that fire, so it also shows that the others are quiet.
# A series has one value per minute.
rule_files: [../../../manifests/chart/files/monitoring/controller-rules.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy control plane, while one replica restarts
    interval: 1m
    input_series:
      - &up {series: 'up{job="kubevirt-redfish-controller-metrics", instance="a"}', values: 1x1500}
      - &guarded {series: 'kubevirt_redfish_control_plane_guarded{control_plane_namespace="cp1", control_plane="prod"}', values: 1x1500}
      - {series: 'up{job="kubevirt-redfish-controller-metrics", instance="b"}', values: 0x30 1x30}
      - {series: 'kubevirt_redfish_guard_reachable{instance="a"}', values: 0 1x60}
      - {series: 'kubevirt_redfish_guard_reachable{instance="b"}', values: 0x30 1x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Healthy"}', values: 1x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Unknown"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x60}
    promql_expr_test:
      - {expr: &everFired 'max_over_time(ALERTS{alertstate="firing"}[2d])', eval_time: 1h, exp_samples: []}

  - name: an installation that reboots a member
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="NotInstalled"}', values: 1x50 0x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost"}', values: 0x60 1x7 0x10}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x60 1x3 0x15}
    promql_expr_test:
      - {expr: *everFired, eval_time: 80m, exp_samples: []}

  - name: a maintenance that holds a node for eight hours
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld"}', values: 0x30 1x520 0x10}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x530 1 0x30}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Running"}', values: 1x550 stale}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Succeeded"}', values: _x551 1x10}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Checking"}', values: 0+60x30 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Draining"}', values: _x31 0+60x10 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Holding"}', values: _x42 0+60x480 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Returning"}', values: _x523 0+60x27 stale}
    promql_expr_test:
      - {expr: *everFired, eval_time: 560m, exp_samples: []}

  - name: a maintenance that shuts down a single member
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost"}', values: 1x120}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x120}
    promql_expr_test:
      - {expr: *everFired, eval_time: 2h, exp_samples: []}

  - name: unmanaged VMs await their installer
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_guarded{control_plane_namespace="cp1", control_plane="prod"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 3x30}
    promql_expr_test:
      - {expr: *everFired, eval_time: 30m, exp_samples: []}

  - name: all replicas fail
    interval: 1m
    input_series:
      - {series: 'up{job="kubevirt-redfish-controller-metrics", instance="a"}', values: 1 0x20}
    promql_expr_test:
      - {expr: &firing 'max without (alertstate) (ALERTS{alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControllerDown", severity="critical"}'}

  - name: no pod exists
    interval: 1m
    input_series:
      - {series: 'up{job="other"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControllerDown", severity="critical"}'}

  - name: the webhook is deleted
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_guard_reachable{instance="a"}', values: 1 0x20}
      - {series: 'kubevirt_redfish_guard_reachable{instance="b"}', values: 1 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishGuardUnreachable", severity="warning"}'}

  - name: two members fail and recover, as two replicas report it
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_guarded{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="a"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc", instance="a"}', values: 0 1x20 0x5}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="a"}', values: 0 2x20 0x5}
      - {series: 'kubevirt_redfish_control_plane_guarded{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="b"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc", instance="b"}', values: 0 1x20 0x5}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="b"}', values: 0 2x20 0x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishQuorumLost", severity="critical", namespace="bmc", control_plane_namespace="cp1", control_plane="prod"}'}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishQuorumLost", severity="critical", namespace="bmc", control_plane_namespace="cp1", control_plane="prod"}'}
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberFailed", severity="warning", namespace="bmc", control_plane_namespace="cp1", control_plane="prod"}'}
      - {expr: *firing, eval_time: 23m, exp_samples: []}

  - name: one member fails, and the control plane is deleted
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld"}', values: 1x20 stale}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost"}', values: 0x20 stale}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 1x20 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberFailed", severity="warning", control_plane_namespace="cp1", control_plane="prod"}'}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a member waits for a node that was never uncordoned, while others wait for their installer
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_guarded{control_plane="new"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="new", state="NotInstalled"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="new", state="QuorumHeld"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_guarded{control_plane="unmanaged"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="unmanaged", state="QuorumLost"}', values: 1x1500}
    promql_expr_test:
      - {expr: *firing, eval_time: 23h, exp_samples: []}
      - expr: *firing
        eval_time: 24h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControlPlaneDegraded", severity="warning", control_plane_namespace="cp1", control_plane="prod"}'}

  - name: the target cluster does not respond
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Unknown"}', values: 1x20}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod"}', values: 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishTargetClusterUnreachable", severity="warning", control_plane_namespace="cp1", control_plane="prod"}'}

  - name: a node is not safe to drain
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Checking"}', values: 0+60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 51m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceBlocked", severity="warning", maintenance="firmware", host="host-1", step="Checking"}'}

  - name: a node does not return
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Returning"}', values: 0+60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 51m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceBlocked", severity="warning", maintenance="firmware", host="host-1", step="Returning"}'}

  - name: a node is never released
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Holding"}', values: 0+60x730}
    promql_expr_test:
      - {expr: *firing, eval_time: 12h, exp_samples: []}
      - expr: *firing
        eval_time: 726m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishNodeHeldTooLong", severity="warning", maintenance="firmware", host="host-1"}'}

  - name: a maintenance fails and is aborted
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Failed"}', values: 1x10 stale}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Aborted"}', values: _x11 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceFailed", severity="warning", maintenance="firmware"}'}
      - {expr: *firing, eval_time: 12m, exp_samples: []}
