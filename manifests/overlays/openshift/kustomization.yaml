# The base with a Route. Set the host in route.yaml, and add it to server.tls.hosts in your configuration.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
  - route.yaml
patches:
  - target: {kind: Deployment, name: kubevirt-redfish-controller}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--bmc-url=https://HOST"}
replacements:
  # Replaces HOST above.
  - source: {kind: Route, name: kubevirt-redfish, fieldPath: spec.host}
    targets:
      - select: {kind: Deployment, name: kubevirt-redfish-controller}
        fieldPaths: [spec.template.spec.containers.0.args.1]
        options: {delimiter: "://", index: 1}
