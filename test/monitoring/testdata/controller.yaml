# Cases for `promtool test rules`. Each check lists all alerts that fire, so it also shows that the others are quiet.
# A series has one value per minute.
rule_files: [../../../manifests/chart/files/monitoring/controller-rules.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy control plane, while one replica restarts
    interval: 1m
    input_series:
      - &up {series: 'up{job="kubevirt-redfish-controller-metrics", instance="a", namespace="bmc"}', values: 1x1500}
      - &guarded {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 1x1500}
      - {series: 'up{job="kubevirt-redfish-controller-metrics", instance="b", namespace="bmc"}', values: 0x30 1x30}
      - {series: 'kubevirt_redfish_guard_reachable{instance="a", namespace="bmc"}', values: 0 1x60}
      - {series: 'kubevirt_redfish_guard_reachable{instance="b", namespace="bmc"}', values: 0x30 1x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Healthy", namespace="bmc"}', values: 1x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld", namespace="bmc"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Unknown", namespace="bmc"}', values: 0x60}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x60}
    promql_expr_test:
      - {expr: &everFired 'max_over_time(ALERTS{alertstate="firing"}[2d])', eval_time: 1h, exp_samples: []}

  - name: an installation that reboots a member
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="NotInstalled", namespace="bmc"}', values: 1x50 0x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc"}', values: 0x60 1x7 0x10}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x60 1x3 0x15}
    promql_expr_test:
      - {expr: *everFired, eval_time: 80m, exp_samples: []}

  - name: a maintenance that holds a node for eight hours
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld", namespace="bmc"}', values: 0x30 1x520 0x10}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x530 1 0x30}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Running", namespace="bmc"}', values: 1x550 stale}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Succeeded", namespace="bmc"}', values: _x551 1x10}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Checking", namespace="bmc"}', values: 0+60x30 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Draining", namespace="bmc"}', values: _x31 0+60x10 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Holding", namespace="bmc"}', values: _x42 0+60x480 stale}
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Returning", namespace="bmc"}', values: _x523 0+60x27 stale}
    promql_expr_test:
      - {expr: *everFired, eval_time: 560m, exp_samples: []}

  - name: a maintenance that shuts down a single member
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc"}', values: 1x120}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x120}
    promql_expr_test:
      - {expr: *everFired, eval_time: 2h, exp_samples: []}

  - name: unmanaged VMs await their installer
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 3x30}
    promql_expr_test:
      - {expr: *everFired, eval_time: 30m, exp_samples: []}

  - name: all replicas fail
    interval: 1m
    input_series:
      - {series: 'up{job="kubevirt-redfish-controller-metrics", instance="a", namespace="bmc"}', values: 1 0x20}
    promql_expr_test:
      - {expr: &firing 'max without (alertstate) (ALERTS{alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControllerDown", severity="critical", namespace="kubevirt-redfish"}'}

  - name: no pod exists
    interval: 1m
    input_series:
      - {series: 'up{job="other", namespace="bmc"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControllerDown", severity="critical", namespace="kubevirt-redfish"}'}

  - name: the webhook is deleted
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_guard_reachable{instance="a", namespace="bmc"}', values: 1 0x20}
      - {series: 'kubevirt_redfish_guard_reachable{instance="b", namespace="bmc"}', values: 1 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishGuardUnreachable", severity="warning", namespace="bmc"}'}

  - name: two members fail and recover, as two replicas report it
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="a"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc", instance="a"}', values: 0 1x20 0x5}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="a"}', values: 0 2x20 0x5}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="b"}', values: 1x30}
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
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld", namespace="bmc"}', values: 1x20 stale}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumLost", namespace="bmc"}', values: 0x20 stale}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 1x20 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberFailed", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a node dies and is not fenced, and another is deleted
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeLost"}', values: 1x20 stale}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="b"}', values: 1x30}
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeLost", instance="b"}', values: 1x20 stale}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="dev", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="dev", namespace="bmc", member="dev-0", cause="NoNode"}', values: 1x20 stale}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="unmanaged", namespace="bmc"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="unmanaged", namespace="bmc", member="unmanaged-0", host="host-1", cause="NodeLost"}', values: 1x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberLost", severity="critical", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeLost"}'}
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberLost", severity="critical", control_plane_namespace="cp1", control_plane="dev", namespace="bmc", member="dev-0", cause="NoNode"}'}
      - {expr: *firing, eval_time: 22m, exp_samples: []}

  - name: a node is fenced, after which one member moves, and one has its disks there
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeLost"}', values: 1x9 stale}
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeFailed"}', values: _x10 1x30}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="dev", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_member_lost{control_plane_namespace="cp1", control_plane="dev", namespace="bmc", member="dev-0", host="host-1", cause="NodeLost"}', values: 1x9 stale}
    promql_expr_test:
      - {expr: *everFired, eval_time: 24m, exp_samples: []}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberLost", severity="critical", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", member="prod-0", host="host-1", cause="NodeFailed"}'}

  # The time starts at 0, so an expiry is also the time that is left.
  - name: certificates with 30 of 365 days left, with 2 of 30, and one that has expired
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 2592000x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 31536000x130}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 172800x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 2592000x130}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="expired", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="expired", namespace="bmc"}', values: 0x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="expired", namespace="bmc"}', values: 31536000x130}
    promql_expr_test:
      - {expr: *firing, eval_time: 59m, exp_samples: []}
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishTargetCertificateExpiring", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}
          - {value: 1, labels: '{alertname="KubeVirtRedfishTargetCertificateExpiring", severity="warning", control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}'}
          - {value: 1, labels: '{alertname="KubeVirtRedfishTargetCertificateExpiring", severity="warning", control_plane_namespace="cp1", control_plane="expired", namespace="bmc"}'}

  - name: certificates with 40 of 365 days left, with 5 of 30, and an expired one that is renewed after a stop
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 3456000x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 31536000x130}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 432000x130}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="monthly", namespace="bmc"}', values: 2592000x130}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="stopped", namespace="bmc"}', values: 1x130}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="stopped", namespace="bmc", state="Stopped"}', values: 1x70 0x60}
      - {series: 'kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds{control_plane_namespace="cp1", control_plane="stopped", namespace="bmc"}', values: 0x100 2592000x30}
      - {series: 'kubevirt_redfish_control_plane_certificate_lifetime_seconds{control_plane_namespace="cp1", control_plane="stopped", namespace="bmc"}', values: 2592000x130}
    promql_expr_test:
      - {expr: *everFired, eval_time: 130m, exp_samples: []}

  - name: a member waits for a node that was never uncordoned, while others wait for their installer
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="QuorumHeld", namespace="bmc"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane="new", namespace="bmc"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="new", state="NotInstalled", namespace="bmc"}', values: 1x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="new", state="QuorumHeld", namespace="bmc"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane="unmanaged", namespace="bmc"}', values: 0x1500}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="unmanaged", state="QuorumLost", namespace="bmc"}', values: 1x1500}
    promql_expr_test:
      - {expr: *firing, eval_time: 23h, exp_samples: []}
      - expr: *firing
        eval_time: 24h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishControlPlaneDegraded", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}

  - name: an installed control plane is never connected
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_etcd_verified{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x180}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Stopped", namespace="bmc"}', values: 0x180}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane="connected", namespace="bmc"}', values: 1x180}
      - {series: 'kubevirt_redfish_control_plane_etcd_verified{control_plane="connected", namespace="bmc"}', values: 0x60 1x120}
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane="off", namespace="bmc"}', values: 1x180}
      - {series: 'kubevirt_redfish_control_plane_etcd_verified{control_plane="off", namespace="bmc"}', values: 0x180}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane="off", state="Stopped", namespace="bmc"}', values: 1x180}
    promql_expr_test:
      - {expr: *firing, eval_time: 119m, exp_samples: []}
      - expr: *firing
        eval_time: 2h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishEtcdNotVerified", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}

  - name: failover room is used up, which is no alert for local disks, without a spare node or during a maintenance
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_failover_ready{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="RoomUsedUp"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_failover_ready{control_plane="local", namespace="bmc", reason="LocalDisks"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_failover_ready{control_plane="small", namespace="bmc", reason="NoSpareNode"}', values: 0x30}
      - {series: 'kubevirt_redfish_control_plane_failover_ready{control_plane="drained", namespace="bmc", reason="NodeCordoned"}', values: 0x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 29m, exp_samples: []}
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishNoFailoverRoom", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}

  - name: a change is stalled, another is confirmed in time, and a third is only slow
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_control_plane_stalled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="ImportFailed"}', values: 0x9 1x20}
      - {series: 'kubevirt_redfish_control_plane_stalled{control_plane="confirmed", namespace="bmc", reason="ConfirmationRequired"}', values: 1x10 stale}
      - {series: 'kubevirt_redfish_control_plane_stalled{control_plane="slow", namespace="bmc", reason="RollingOut"}', values: 0x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 24m, exp_samples: []}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishChangeStalled", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="ImportFailed"}'}

  - name: the target cluster does not respond
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", state="Unknown", namespace="bmc"}', values: 1x20}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishTargetClusterUnreachable", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}'}

  - name: a healthy control plane would block drains, and none has started
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", state="Healthy"}', values: 1x90}
      - {series: 'kubevirt_redfish_control_plane_drain_blocked{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="MemberCannotRestart"}', values: 1x70 stale}
      - {series: 'kubevirt_redfish_control_plane_drain_blocked{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="NoMemberBlocked"}', values: _x71 0x20}
      - {series: 'kubevirt_redfish_control_plane_waiting_drains{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x90}
    promql_expr_test:
      - {expr: *firing, eval_time: 59m, exp_samples: []}
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishDrainBlocked", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="MemberCannotRestart"}'}
      - {expr: *firing, eval_time: 72m, exp_samples: []}

  - name: a member waits for a held node, and after two hours another drain waits for it
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_drain_blocked{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="MemberRestarting"}', values: 1x200}
      - {series: 'kubevirt_redfish_control_plane_waiting_drains{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x119 1x80}
    promql_expr_test:
      - {expr: *everFired, eval_time: 179m, exp_samples: []}
      - expr: *firing
        eval_time: 3h
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishDrainBlocked", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="MemberRestarting"}'}

  - name: an installation takes three hours, and no drain waits for it
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_drain_blocked{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", reason="MemberInstalling"}', values: 1x180}
      - {series: 'kubevirt_redfish_control_plane_waiting_drains{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x180}
    promql_expr_test:
      - {expr: *everFired, eval_time: 3h, exp_samples: []}

  - name: a control plane is stopped for a day, and takes ten minutes to start
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", state="Stopped"}', values: 1x1450 0x30}
      - {series: 'kubevirt_redfish_control_plane_state{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", state="QuorumLost"}', values: 0x1450 1x10 0x20}
      - {series: 'kubevirt_redfish_control_plane_failed_members{control_plane_namespace="cp1", control_plane="prod", namespace="bmc"}', values: 0x1450 3 0x30}
    promql_expr_test:
      - {expr: *everFired, eval_time: 1480m, exp_samples: []}

  - name: one of a member's disks is slow, beside a fast one, an idle one and a slow one of another VM
    interval: 1m
    input_series:
      - *up
      - *guarded
      - {series: 'kubevirt_redfish_control_plane_guard_enabled{control_plane_namespace="cp1", control_plane="prod", namespace="bmc", instance="b"}', values: 1x40}
      - {series: 'kubevirt_vmi_storage_flush_requests_total{namespace="cp1", name="prod-0", drive="etcd", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+3000x40}
      - {series: 'kubevirt_vmi_storage_flush_times_seconds_total{namespace="cp1", name="prod-0", drive="etcd", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+36x40}
      - {series: 'kubevirt_vmi_storage_flush_requests_total{namespace="cp1", name="prod-1", drive="etcd", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+3000x40}
      - {series: 'kubevirt_vmi_storage_flush_times_seconds_total{namespace="cp1", name="prod-1", drive="etcd", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+12x40}
      - {series: 'kubevirt_vmi_storage_flush_requests_total{namespace="cp1", name="prod-0", drive="root", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+6x40}
      - {series: 'kubevirt_vmi_storage_flush_times_seconds_total{namespace="cp1", name="prod-0", drive="root", node="host-1", kubernetes_vmi_label_vcp_cluster="prod"}', values: 0+0.3x40}
      - {series: 'kubevirt_vmi_storage_flush_requests_total{namespace="cp1", name="worker", drive="root", node="host-1"}', values: 0+3000x40}
      - {series: 'kubevirt_vmi_storage_flush_times_seconds_total{namespace="cp1", name="worker", drive="root", node="host-1"}', values: 0+150x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMemberDiskSlow", severity="warning", control_plane_namespace="cp1", control_plane="prod", namespace="bmc", kubernetes_vmi_label_vcp_cluster="prod", name="prod-0", drive="etcd"}'}

  - name: a node is not safe to drain
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Checking", namespace="bmc"}', values: 0+60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 51m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceBlocked", severity="warning", maintenance="firmware", host="host-1", step="Checking", namespace="bmc"}'}

  - name: a node does not return
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Returning", namespace="bmc"}', values: 0+60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 51m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceBlocked", severity="warning", maintenance="firmware", host="host-1", step="Returning", namespace="bmc"}'}

  - name: a node is never released
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_step_age_seconds{maintenance="firmware", host="host-1", step="Holding", namespace="bmc"}', values: 0+60x730}
    promql_expr_test:
      - {expr: *firing, eval_time: 12h, exp_samples: []}
      - expr: *firing
        eval_time: 726m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishNodeHeldTooLong", severity="warning", maintenance="firmware", host="host-1", namespace="bmc"}'}

  - name: a maintenance fails and is aborted
    interval: 1m
    input_series:
      - *up
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Failed", namespace="bmc"}', values: 1x10 stale}
      - {series: 'kubevirt_redfish_host_maintenance_phase{maintenance="firmware", phase="Aborted", namespace="bmc"}', values: _x11 1x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {value: 1, labels: '{alertname="KubeVirtRedfishMaintenanceFailed", severity="warning", maintenance="firmware", namespace="bmc"}'}
      - {expr: *firing, eval_time: 12m, exp_samples: []}
