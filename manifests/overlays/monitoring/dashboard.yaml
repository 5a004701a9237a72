# Generated from manifests/chart by make generate.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubevirt-redfish-dashboard
  namespace: kubevirt-redfish
  labels: {"app.kubernetes.io/name":"kubevirt-redfish","grafana_dashboard":"1"}
data:
  kubevirt-redfish.json: |
    {
      "uid": "kubevirt-redfish",
      "title": "KubeVirt Redfish",
      "tags": ["kubevirt-redfish"],
      "schemaVersion": 39,
      "refresh": "1m",
      "time": {"from": "now-6h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Data source", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {
          "id": 1,
          "type": "stat",
          "title": "Server replicas",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "sum(up{job=\"kubevirt-redfish-metrics\"})", "instant": true}],
          "fieldConfig": {
            "defaults": {"unit": "none", "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]}},
            "overrides": []
          },
          "gridPos": {"x": 0, "y": 0, "w": 4, "h": 4}
        },
        {
          "id": 2,
          "type": "stat",
          "title": "API server reachable",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "min(kubevirt_redfish_api_up)", "instant": true}],
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]},
              "mappings": [{"type": "value", "options": {"0": {"text": "No"}, "1": {"text": "Yes"}}}]
            },
            "overrides": []
          },
          "gridPos": {"x": 4, "y": 0, "w": 4, "h": 4}
        },
        {
          "id": 3,
          "type": "stat",
          "title": "Certificate expires in",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "min(kubevirt_redfish_certificate_expiry_timestamp_seconds) - time()", "instant": true}],
          "fieldConfig": {
            "defaults": {"unit": "s", "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 604800}]}},
            "overrides": []
          },
          "gridPos": {"x": 8, "y": 0, "w": 4, "h": 4}
        },
        {
          "id": 4,
          "type": "stat",
          "title": "Controller replicas",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "sum(up{job=\"kubevirt-redfish-controller-metrics\"})", "instant": true}],
          "fieldConfig": {
            "defaults": {"unit": "none", "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]}},
            "overrides": []
          },
          "gridPos": {"x": 12, "y": 0, "w": 4, "h": 4}
        },
        {
          "id": 5,
          "type": "stat",
          "title": "Eviction guard reachable",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "max(kubevirt_redfish_guard_reachable)", "instant": true}],
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]},
              "mappings": [{"type": "value", "options": {"0": {"text": "No"}, "1": {"text": "Yes"}}}]
            },
            "overrides": []
          },
          "gridPos": {"x": 16, "y": 0, "w": 4, "h": 4}
        },
        {
          "id": 6,
          "type": "stat",
          "title": "Control planes without quorum",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "max(kubevirt_redfish_control_planes{state=\"QuorumLost\"})", "instant": true}],
          "fieldConfig": {
            "defaults": {"unit": "none", "thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}},
            "overrides": []
          },
          "gridPos": {"x": 20, "y": 0, "w": 4, "h": 4}
        },
        {"id": 7, "type": "row", "title": "Control planes", "collapsed": false, "panels": [], "gridPos": {"x": 0, "y": 4, "w": 24, "h": 1}},
        {
          "id": 8,
          "type": "table",
          "title": "Control planes",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {
              "refId": "A",
              "expr": "max by (control_plane_namespace, control_plane, state) (kubevirt_redfish_control_plane_state == 1)",
              "instant": true,
              "format": "table"
            },
            {
              "refId": "B",
              "expr": "max by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_healthy_members)",
              "instant": true,
              "format": "table"
            },
            {
              "refId": "C",
              "expr": "max by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_desired_members)",
              "instant": true,
              "format": "table"
            },
            {
              "refId": "D",
              "expr": "max by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_quorum_members)",
              "instant": true,
              "format": "table"
            },
            {
              "refId": "E",
              "expr": "max by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_failed_members)",
              "instant": true,
              "format": "table"
            },
            {
              "refId": "F",
              "expr": "max by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_stalled)",
              "instant": true,
              "format": "table"
            }
          ],
          "transformations": [
            {"id": "merge", "options": {}},
            {
              "id": "organize",
              "options": {
                "excludeByName": {"Time": true, "Value #A": true},
                "indexByName": {"control_plane_namespace": 0, "control_plane": 1, "state": 2, "Value #B": 3, "Value #C": 4, "Value #D": 5, "Value #E": 6, "Value #F": 7},
                "renameByName": {
                  "control_plane_namespace": "Namespace",
                  "control_plane": "Name",
                  "state": "State",
                  "Value #B": "Healthy",
                  "Value #C": "Desired",
                  "Value #D": "Quorum",
                  "Value #E": "Failed",
                  "Value #F": "Stalled"
                }
              }
            }
          ],
          "fieldConfig": {"defaults": {}, "overrides": []},
          "gridPos": {"x": 0, "y": 5, "w": 14, "h": 8}
        },
        {
          "id": 9,
          "type": "timeseries",
          "title": "Healthy members beyond quorum",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {
              "refId": "A",
              "expr": "min by (control_plane_namespace, control_plane) (kubevirt_redfish_control_plane_healthy_members - kubevirt_redfish_control_plane_quorum_members)",
              "legendFormat": "{{control_plane_namespace}}/{{control_plane}}"
            }
          ],
          "fieldConfig": {"defaults": {"decimals": 0}, "overrides": []},
          "gridPos": {"x": 14, "y": 5, "w": 10, "h": 8}
        },
        {
          "id": 10,
          "type": "table",
          "title": "Nodes under maintenance",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {
              "refId": "A",
              "expr": "max by (maintenance, host, step) (kubevirt_redfish_host_maintenance_step_age_seconds)",
              "instant": true,
              "format": "table"
            }
          ],
          "transformations": [
            {"id": "merge", "options": {}},
            {
              "id": "organize",
              "options": {
                "excludeByName": {"Time": true},
                "indexByName": {"maintenance": 0, "host": 1, "step": 2, "Value": 3},
                "renameByName": {"maintenance": "HostMaintenance", "host": "Node", "step": "Step", "Value": "Time in step"}
              }
            }
          ],
          "fieldConfig": {
            "defaults": {},
            "overrides": [{"matcher": {"id": "byName", "options": "Time in step"}, "properties": [{"id": "unit", "value": "s"}]}]
          },
          "gridPos": {"x": 0, "y": 13, "w": 14, "h": 8}
        },
        {
          "id": 11,
          "type": "timeseries",
          "title": "Eviction decisions",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {"refId": "A", "expr": "sum by (outcome) (rate(kubevirt_redfish_guard_evictions_total[$__rate_interval]))", "legendFormat": "{{outcome}}"}
          ],
          "fieldConfig": {"defaults": {"unit": "ops", "min": 0}, "overrides": []},
          "gridPos": {"x": 14, "y": 13, "w": 10, "h": 8}
        },
        {"id": 12, "type": "row", "title": "Redfish server", "collapsed": false, "panels": [], "gridPos": {"x": 0, "y": 21, "w": 24, "h": 1}},
        {
          "id": 13,
          "type": "timeseries",
          "title": "Requests by status",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {"refId": "A", "expr": "sum by (status) (rate(kubevirt_redfish_http_requests_total[$__rate_interval]))", "legendFormat": "{{status}}"}
          ],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0}, "overrides": []},
          "gridPos": {"x": 0, "y": 22, "w": 8, "h": 8}
        },
        {
          "id": 14,
          "type": "timeseries",
          "title": "Latency, 99th percentile",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {
              "refId": "A",
              "expr": "histogram_quantile(0.99, sum by (le, method) (rate(kubevirt_redfish_http_request_duration_seconds_bucket[$__rate_interval])))",
              "legendFormat": "{{method}}"
            }
          ],
          "fieldConfig": {"defaults": {"unit": "s", "min": 0}, "overrides": []},
          "gridPos": {"x": 8, "y": 22, "w": 8, "h": 8}
        },
        {
          "id": 15,
          "type": "timeseries",
          "title": "Kubernetes API requests by status",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "sum by (code) (rate(kubevirt_redfish_api_requests_total[$__rate_interval]))", "legendFormat": "{{code}}"}],
          "fieldConfig": {"defaults": {"unit": "reqps", "min": 0}, "overrides": []},
          "gridPos": {"x": 16, "y": 22, "w": 8, "h": 8}
        },
        {
          "id": 16,
          "type": "timeseries",
          "title": "Imports and pending starts",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {"refId": "A", "expr": "max by (state) (kubevirt_redfish_imports)", "legendFormat": "{{state}} imports"},
            {"refId": "B", "expr": "max(kubevirt_redfish_pending_starts)", "legendFormat": "pending starts"}
          ],
          "fieldConfig": {"defaults": {"unit": "none", "min": 0}, "overrides": []},
          "gridPos": {"x": 0, "y": 30, "w": 8, "h": 8}
        },
        {
          "id": 17,
          "type": "timeseries",
          "title": "Age of the oldest",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [
            {"refId": "A", "expr": "max(kubevirt_redfish_oldest_import_age_seconds)", "legendFormat": "import"},
            {"refId": "B", "expr": "max(kubevirt_redfish_oldest_pending_start_age_seconds)", "legendFormat": "pending start"}
          ],
          "fieldConfig": {"defaults": {"unit": "s", "min": 0}, "overrides": []},
          "gridPos": {"x": 8, "y": 30, "w": 8, "h": 8}
        },
        {
          "id": 18,
          "type": "timeseries",
          "title": "Missing permissions",
          "datasource": {"type": "prometheus", "uid": "${datasource}"},
          "targets": [{"refId": "A", "expr": "max by (right) (kubevirt_redfish_missing_rights)", "legendFormat": "{{right}}"}],
          "fieldConfig": {"defaults": {"unit": "none", "min": 0}, "overrides": []},
          "gridPos": {"x": 16, "y": 30, "w": 8, "h": 8}
        }
      ]
    }
