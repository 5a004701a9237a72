# Metrics Services, ServiceMonitors, alerts and a Grafana dashboard. They need the Prometheus Operator.
# This does not include the base: apply it after the base or the OpenShift overlay, or list both as resources.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - server.yaml
  - controller.yaml # remove it if you run only the server, or KubeVirtRedfishControllerDown fires
  - dashboard.yaml
