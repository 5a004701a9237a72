# Generated from manifests/chart by make generate.
# Headless, so that DNS lists every replica. Its name is the job name that the rules and the dashboard expect.
apiVersion: v1
kind: Service
metadata:
  name: kubevirt-redfish-controller-metrics
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"controller","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {"app.kubernetes.io/component":"controller","app.kubernetes.io/name":"kubevirt-redfish"}
  ports:
    - {name: metrics, port: 8080, targetPort: metrics}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"controller","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  # Prometheus alerting rules for the controller; load them only if it is installed. They expect the job name
  # kubevirt-redfish-controller-metrics. Every replica reports the same values, which max merges. Every alert has the
  # controller's namespace in the label namespace, which Alertmanager routes by.
  #
  # Only guarded control planes raise alerts, because unmanaged VMs that await their installer look like failed members.
  groups:
    - name: kubevirt-redfish-controller
      rules:
        - alert: KubeVirtRedfishControllerDown
          expr: absent(up{job="kubevirt-redfish-controller-metrics"} == 1)
          for: 10m
          labels: {severity: critical, namespace: kubevirt-redfish}
          annotations:
            summary: The control plane controller is down.
            description: >-
              Prometheus cannot scrape any replica of the controller. No other alert about control planes can fire, and only
              PodDisruptionBudgets may protect them.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishcontrollerdown
        - alert: KubeVirtRedfishGuardUnreachable
          expr: max by (namespace) (kubevirt_redfish_guard_reachable) == 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: Evictions bypass the eviction guard.
            description: >-
              The API server does not reach the webhook, so only PodDisruptionBudgets protect quorum, and the drain of an
              unhealthy member's node waits.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishguardunreachable
        # A planned restart of a single-member control plane loses quorum too, but has no failed member.
        - alert: KubeVirtRedfishQuorumLost
          expr: |-
            max by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_state{state="QuorumLost"} == 1
              and ignoring (state) kubevirt_redfish_control_plane_failed_members > 0
              and ignoring (state) kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: A control plane has lost quorum.
            description: >-
              Control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} has too few healthy members for
              etcd.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishquorumlost
        - alert: KubeVirtRedfishMemberFailed
          expr: |-
            max by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_failed_members > 0
              and kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A member of a control plane is down.
            description: >-
              Control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} has {{ $value }} failed
              member(s), which blocks the drains of its nodes.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishmemberfailed
        # A cluster that fences its nodes has moved the member by then, and most nodes that only reboot are back.
        - alert: KubeVirtRedfishMemberLost
          expr: |-
            max by (namespace, control_plane_namespace, control_plane, member, host, cause) (
              kubevirt_redfish_control_plane_member_lost == 1
              and ignoring (member, host, cause) kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 15m
          labels: {severity: critical}
          annotations:
            summary: A member has lost its node, and cannot move without a person.
            description: >-
              Member {{ $labels.member }} of control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }}
              {{ if $labels.host }}cannot run on node {{ $labels.host }}, and has not moved{{ else }}has no node{{ end }}
              ({{ $labels.cause }}). `kubevirt-redfish status` prints the remedy.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishmemberlost
        - alert: KubeVirtRedfishControlPlaneDegraded
          expr: |-
            max by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_state{state=~"QuorumHeld|QuorumLost"} == 1
              and ignoring (state) kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 24h
          labels: {severity: warning}
          annotations:
            summary: A control plane has lacked a member for a day.
            description: >-
              Control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} has not had all its members
              healthy for 24 hours.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishcontrolplanedegraded
        - alert: KubeVirtRedfishTargetClusterUnreachable
          expr: |-
            max by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_state{state="Unknown"} == 1
              and ignoring (state) kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A control plane's quorum is unknown.
            description: >-
              The health of control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} is unknown, which
              blocks the drains of its nodes. The target cluster may be down.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishtargetclusterunreachable
        # A target cluster that is off or does not answer cannot be verified either, and the other alerts cover that.
        - alert: KubeVirtRedfishEtcdNotVerified
          expr: |-
            max by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_etcd_verified == 0
              and kubevirt_redfish_control_plane_guard_enabled == 1
              unless ignoring (state) kubevirt_redfish_control_plane_state{state=~"Stopped|Unknown|QuorumLost"} == 1
            )
          for: 2h
          labels: {severity: warning}
          annotations:
            summary: A control plane's etcd is not verified.
            description: >-
              The controller would not notice a failed etcd in control plane
              {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }}, so drains either wait or could end its quorum.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishetcdnotverified
        # A tenth is 36 days of kubeadm's year, and 3 days of OpenShift's month. OpenShift renews with a fifth left at the latest,
        # but not while it is stopped. The hour lets the controller see that a cluster has done so after its start.
        - alert: KubeVirtRedfishTargetCertificateExpiring
          expr: |-
            min by (namespace, control_plane_namespace, control_plane) (
              kubevirt_redfish_control_plane_certificate_expiry_timestamp_seconds - time()
              < kubevirt_redfish_control_plane_certificate_lifetime_seconds / 10
              and kubevirt_redfish_control_plane_guard_enabled == 1
              unless ignoring (state) kubevirt_redfish_control_plane_state{state="Stopped"} == 1
            )
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: A target cluster's certificate expires soon.
            description: >-
              The certificate of an API server of control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }}
              {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishtargetcertificateexpiring
        # A restart or an installation ends by itself, so it counts only while a drain is waiting for it.
        - alert: KubeVirtRedfishDrainBlocked
          expr: |-
            max by (namespace, control_plane_namespace, control_plane, reason) (
              (
                kubevirt_redfish_control_plane_drain_blocked{reason!~"MemberRestarting|MemberInstalling"} == 1
                or kubevirt_redfish_control_plane_drain_blocked == 1
                and ignoring (reason) kubevirt_redfish_control_plane_waiting_drains > 0
              )
              and ignoring (reason) kubevirt_redfish_control_plane_guard_enabled == 1
            )
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: A control plane blocks drains, and so upgrades of the hosting cluster.
            description: >-
              A drain of a node of control plane {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} would not
              finish ({{ $labels.reason }}). `kubevirt-redfish status` prints the cause and its remedy.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishdrainblocked
        # The controller reports another reason for local disks, without a spare node, and while a node is cordoned.
        - alert: KubeVirtRedfishNoFailoverRoom
          expr: max by (namespace, control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_failover_ready{reason="RoomUsedUp"}) == 0
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: A member might not start elsewhere if its node were lost.
            description: >-
              Other pods have taken the room that a member of control plane
              {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} would need on another node. Its condition
              FailoverReady says what is short.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishnofailoverroom
        - alert: KubeVirtRedfishChangeStalled
          expr: max by (namespace, control_plane_namespace, control_plane, reason) (kubevirt_redfish_control_plane_stalled) == 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A change of a control plane needs a person.
            description: >-
              The controller cannot do what the spec of control plane
              {{ $labels.control_plane_namespace }}/{{ $labels.control_plane }} asks ({{ $labels.reason }}). Its condition
              Stalled has the cause.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishchangestalled
        # KubeVirt's metrics have the VM's namespace, and the join gives the alert ours. A disk with few flushes has no etcd.
        - alert: KubeVirtRedfishMemberDiskSlow
          expr: |-
            label_replace(label_replace(
              sum by (namespace, kubernetes_vmi_label_vcp_cluster, name, drive) (rate(kubevirt_vmi_storage_flush_times_seconds_total{kubernetes_vmi_label_vcp_cluster!=""}[5m]))
              / (sum by (namespace, kubernetes_vmi_label_vcp_cluster, name, drive) (rate(kubevirt_vmi_storage_flush_requests_total{kubernetes_vmi_label_vcp_cluster!=""}[5m])) > 1)
              > 0.010,
              "control_plane_namespace", "$1", "namespace", "(.+)"), "control_plane", "$1", "kubernetes_vmi_label_vcp_cluster", "(.+)")
            * on (control_plane_namespace, control_plane) group_left (namespace)
            topk by (control_plane_namespace, control_plane) (1, kubevirt_redfish_control_plane_guard_enabled == 1)
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A member's disk is too slow for etcd.
            description: >-
              A flush of disk {{ $labels.drive }} of member {{ $labels.control_plane_namespace }}/{{ $labels.name }} takes
              {{ $value | humanizeDuration }} on average. etcd needs 99% of them to take less than 10ms.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishmemberdiskslow
        - alert: KubeVirtRedfishMaintenanceBlocked
          expr: |-
            max by (namespace, maintenance, host, step) (
              kubevirt_redfish_host_maintenance_step_age_seconds{step=~"Checking|Draining|Returning"}
            ) > 45 * 60
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A node maintenance makes no progress.
            description: >-
              HostMaintenance {{ $labels.maintenance }} has had node {{ $labels.host }} in step {{ $labels.step }} for
              {{ $value | humanizeDuration }}.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishmaintenanceblocked
        - alert: KubeVirtRedfishNodeHeldTooLong
          expr: max by (namespace, maintenance, host) (kubevirt_redfish_host_maintenance_step_age_seconds{step="Holding"}) > 12 * 3600
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A drained node has not been released.
            description: >-
              HostMaintenance {{ $labels.maintenance }} has held node {{ $labels.host }} for {{ $value | humanizeDuration }}.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishnodeheldtoolong
        - alert: KubeVirtRedfishMaintenanceFailed
          expr: max by (namespace, maintenance) (kubevirt_redfish_host_maintenance_phase{phase="Failed"}) == 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A node maintenance has failed.
            description: >-
              HostMaintenance {{ $labels.maintenance }} has failed, and may have left a node cordoned.
            runbook_url: https://github.com/kubevirt-redfish/kubevirt-redfish/blob/main/docs/troubleshooting.md#kubevirtredfishmaintenancefailed
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kubevirt-redfish-controller
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/component":"controller","app.kubernetes.io/name":"kubevirt-redfish"}
spec:
  selector:
    matchLabels: {"app.kubernetes.io/component":"controller","app.kubernetes.io/name":"kubevirt-redfish"}
  endpoints: # no other Service has a port of this name
    - {port: metrics, interval: 30s}
