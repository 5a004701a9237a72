defaults:
  values: {}
  want:
    Deployment/kubevirt-redfish .spec.replicas: '2'
    Deployment/kubevirt-redfish-controller .spec.replicas: '2'
    Secret/kubevirt-redfish-admin .kind: Secret
    config.yaml .system_id_convention: enhanced
    config.yaml .authentication.users[*].username: admin
    config.yaml .authentication.users[*].role: Administrator
    Service/kubevirt-redfish .spec.type: ''
    ClusterRoleBinding/kubevirt-redfish-binding: absent
    ClusterRole/kubevirt-redfish-edit .kind: ClusterRole
    ClusterRoleBinding/kubevirt-redfish-reviews: absent
    ClusterRoleBinding/kubevirt-redfish-console: absent
    ServiceMonitor/kubevirt-redfish: absent
    Deployment/kubevirt-redfish .spec.template.spec.priorityClassName: kubevirt-redfish
    Deployment/kubevirt-redfish-controller .spec.template.spec.priorityClassName: kubevirt-redfish-controller
    Service/kubevirt-redfish .spec.ports[0].port: '8443'
    Secret/kubevirt-redfish-admin .metadata.annotations.kubevirt-redfish\.io/password-source: server
    Secret/kubevirt-redfish-admin .data.password: ''
    NetworkPolicy/kubevirt-redfish-controller .kind: NetworkPolicy
image tag:
  values: {image: {tag: v9, pullPolicy: Always, pullSecrets: [pull]}, logLevel: debug, global: {parent: value}}
  want:
    Deployment/kubevirt-redfish .spec.template.spec.containers[0]['image', 'imagePullPolicy']: registry.example.com/bmc:v9 Always
    Deployment/kubevirt-redfish .spec.template.spec.imagePullSecrets[*].name: pull
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].env[?(@.name=="LOG_LEVEL")].value: debug
image digest:
  values: {image: {digest: 'sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', pullPolicy: Never}, logLevel: info}
  want:
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].image: registry.example.com/bmc@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
pods:
  values:
    image: {pullPolicy: IfNotPresent}
    logLevel: warn
    server: {replicas: 3, resources: {requests: {cpu: 200m, memory: 200Mi}, limits: {memory: 2Gi}}, nodeSelector: {role: server}, tolerations: [{key: server, operator: Equal, value: a, effect: NoExecute, tolerationSeconds: 5}]}
    controller: {replicas: 4, resources: {requests: {cpu: 300m, memory: 300Mi}, limits: {memory: 3Gi}}, nodeSelector: {role: controller}, tolerations: [{key: controller, operator: Exists}], bmcURL: 'https://installer.example.com', apiServerCIDRs: [192.0.2.0/24]}
  want:
    Deployment/kubevirt-redfish .spec.replicas: '3'
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].resources.requests['cpu', 'memory']: 200m 200Mi
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].resources.limits.memory: 2Gi
    Deployment/kubevirt-redfish .spec.template.spec.nodeSelector.role: server
    Deployment/kubevirt-redfish .spec.template.spec.tolerations[?(@.key=="server")].tolerationSeconds: '5'
    Deployment/kubevirt-redfish-controller .spec.replicas: '4'
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].resources.requests['cpu', 'memory']: 300m 300Mi
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].resources.limits.memory: 3Gi
    Deployment/kubevirt-redfish-controller .spec.template.spec.nodeSelector.role: controller
    Deployment/kubevirt-redfish-controller .spec.template.spec.tolerations[?(@.key=="controller")].operator: Exists
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].args[?(@=="--bmc-url=https://installer.example.com")]: --bmc-url=https://installer.example.com
    NetworkPolicy/kubevirt-redfish-controller .spec.ingress[*].from[*].ipBlock.cidr: 192.0.2.0/24
no controller and no admin:
  values: {controller: {enabled: false}, admin: {enabled: false}, logLevel: error, config: {authentication: {users: [{username: other, password: secret, chassis: ['*']}]}}}
  want:
    Deployment/kubevirt-redfish-controller: absent
    Secret/kubevirt-redfish-admin: absent
    config.yaml .authentication.users[*].username: other
namespaces and RBAC:
  values: {namespaces: [a], console: {enabled: true}, rbac: {clusterWide: false, aggregate: false, tokenReviews: true, vmCredentialNamespaces: [b]}}
  want:
    config.yaml .chassis[*]['name', 'namespace']: a a
    config.yaml .chassis[*].vm_selector.labels.redfish-enabled: 'true'
    config.yaml .console.enabled: 'true'
    RoleBinding/kubevirt-redfish@a .kind: RoleBinding
    RoleBinding/kubevirt-redfish-console@a .kind: RoleBinding
    ClusterRoleBinding/kubevirt-redfish-binding: absent
    ClusterRole/kubevirt-redfish-edit: absent
    ClusterRoleBinding/kubevirt-redfish-reviews .kind: ClusterRoleBinding
    Role/kubevirt-redfish-bmc-credentials@b .kind: Role
existing objects:
  values: {admin: {existingSecret: my-admin}, tls: {existingSecret: my-tls}, trustedCA: {existingConfigMap: my-cas}}
  want:
    Deployment/kubevirt-redfish .spec.template.spec.volumes[?(@.secret.secretName=="my-admin")].secret.secretName: my-admin
    Deployment/kubevirt-redfish .spec.template.spec.volumes[?(@.secret.secretName=="my-tls")].secret.secretName: my-tls
    Deployment/kubevirt-redfish .spec.template.spec.volumes[?(@.configMap.name=="my-cas")].configMap.name: my-cas
existing configuration:
  values: {existingConfigSecret: my-config}
  want:
    Deployment/kubevirt-redfish .spec.template.spec.volumes[?(@.secret.secretName=="my-config")].secret.secretName: my-config
    config.yaml: absent
certificates:
  values:
    expose: {type: None}
    tls: {certManager: {issuerRef: {name: ca, kind: ClusterIssuer, group: example.com}}, clientCA: '-----BEGIN CERTIFICATE----- clients'}
    trustedCA: {bundle: '-----BEGIN CERTIFICATE----- servers'}
  want:
    Certificate/kubevirt-redfish .spec.issuerRef['name', 'kind', 'group']: ca ClusterIssuer example.com
    ConfigMap/kubevirt-redfish-client-ca .data.*: '-----BEGIN CERTIFICATE----- clients'
    ConfigMap/kubevirt-redfish-trusted-ca .data.*: '-----BEGIN CERTIFICATE----- servers'
proxy:
  values: {proxy: {httpProxy: 'http://a.example.com', httpsProxy: 'http://b.example.com', noProxy: [c.example.com], controller: true}}
  want:
    Secret/kubevirt-redfish-proxy .data['HTTP_PROXY', 'HTTPS_PROXY']: aHR0cDovL2EuZXhhbXBsZS5jb20= aHR0cDovL2IuZXhhbXBsZS5jb20=
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].env[?(@.name=="NO_PROXY")].value: $(KUBERNETES_SERVICE_HOST),.svc,.cluster.local,c.example.com
Route:
  values: {expose: {type: Route, host: bmc.example.com, annotations: {a: b}}}
  want:
    Route/kubevirt-redfish .spec.host: bmc.example.com
    Route/kubevirt-redfish .metadata.annotations.a: b
Ingress:
  values: {expose: {type: Ingress, host: bmc.example.com, ingressClassName: nginx}}
  want:
    Ingress/kubevirt-redfish .spec.rules[*].host: bmc.example.com
    Ingress/kubevirt-redfish .spec.ingressClassName: nginx
LoadBalancer:
  values: {expose: {type: LoadBalancer, externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24]}}
  want:
    Service/kubevirt-redfish .spec['type', 'externalTrafficPolicy', 'loadBalancerSourceRanges']: LoadBalancer Local ["192.0.2.0/24"]
NodePort:
  values: {expose: {type: NodePort, nodePort: 31000, externalTrafficPolicy: Cluster}}
  want:
    Service/kubevirt-redfish .spec.type: NodePort
    Service/kubevirt-redfish .spec.ports[0].nodePort: '31000'
default NodePort:
  values: {expose: {type: NodePort}}
  want:
    Service/kubevirt-redfish .spec.ports[0].nodePort: '30443'
monitoring:
  values: {monitoring: {enabled: true, labels: {a: b}, serviceMonitor: {interval: 1m}, dashboard: {labels: {c: d}}}}
  want:
    ServiceMonitor/kubevirt-redfish .spec.endpoints[0].interval: 1m
    PrometheusRule/kubevirt-redfish .metadata.labels.a: b
    ConfigMap/kubevirt-redfish-dashboard .metadata.labels['c', 'grafana_dashboard']: d 1
monitoring without its objects:
  values: {monitoring: {enabled: true, serviceMonitor: {enabled: false}, prometheusRule: {enabled: false}, dashboard: {enabled: false}}}
  want:
    Service/kubevirt-redfish-metrics .kind: Service
    ServiceMonitor/kubevirt-redfish: absent
    PrometheusRule/kubevirt-redfish: absent
    ConfigMap/kubevirt-redfish-dashboard: absent
copy of values.yaml:
  values:
    image: {repository: '', tag: '', digest: '', pullPolicy: '', pullSecrets: []}
    managedNamespaces: []
    namespaces: []
    admin: {enabled: true, existingSecret: ''}
    config: {}
    existingConfigSecret: ''
    console: {enabled: false, kubevirtNamespace: ''}
    importer: {enabled: true, image: ''}
    expose: {type: None, host: '', annotations: {}, ingressClassName: '', port: 8443, nodePort: 30443, externalTrafficPolicy: Cluster, loadBalancerSourceRanges: []}
    tls: {existingSecret: '', certManager: {issuerRef: {}}, clientCA: ''}
    proxy: {httpProxy: '', httpsProxy: '', noProxy: [], controller: false}
    trustedCA: {bundle: '', existingConfigMap: ''}
    rbac: {clusterWide: auto, aggregate: true, tokenReviews: false, vmCredentialNamespaces: [], auditOnlyPolicies: []}
    networkPolicy: {enabled: true}
    logLevel: ''
    server: {replicas: 2, resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 512Mi}}, podAnnotations: {}, podLabels: {}, serviceAccountAnnotations: {}, extraEnv: [], priorityClassName: '', affinity: {}, nodeSelector: {}, tolerations: []}
    controller: {enabled: true, namespaces: [], bmcURL: '', apiServerCIDRs: [], replicas: 2, resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 1Gi}}, podAnnotations: {}, podLabels: {}, serviceAccountAnnotations: {}, extraEnv: [], priorityClassName: '', affinity: {}, nodeSelector: {}, tolerations: []}
    monitoring: {enabled: false, labels: {}, serviceMonitor: {enabled: true, interval: 30s}, prometheusRule: {enabled: true}, dashboard: {enabled: true, labels: {grafana_dashboard: '1'}}}
  want:
    config.yaml .authentication.users[*].username: admin
    config.yaml .authentication.users[*].role: Administrator
every configuration key:
  values:
    config: {server: {host: 127.0.0.1, port: 8443, tls: {enabled: true, cert_file: tls.crt, key_file: tls.key, client_ca_file: ca.crt, client_auth: required, hosts: [example.com], min_version: '1.2', cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256]}, trusted_proxies: [192.0.2.0/24], test_mode: false, workers: 4}, system_id_convention: legacy, chassis: [{name: example, namespace: example, service_account: example, description: example, vm_selector: {labels: {exposed: 'true'}, names: [example]}, datavolume: {storage_class: example, cert_config_map: example, importer_network: example/example}}], authentication: {users: [{username: example, password: {hash: $2a$10$iVlhqL5LJaDOJqqpWbsYX.Cbnui0gCVA0cudvGT/Dnrd7ANmRRtf6}, chassis: [example], role: Administrator}, {username: from-file, password: {file: password.txt}, chassis: [example]}], kubernetes: {enabled: true, audiences: [example]}}, kubevirt: {api_version: v1, timeout: 30, allow_insecure_tls: true, qps: 50, burst: 100}, cdi: {upload_proxy: {service_name: example, namespaces: [example], port: 8443, timeout: 30}}, datavolume: {storage_class: example, storage_size: 10Gi, allow_insecure_tls: true, insecure_hosts: [example.com], cert_config_map: example, vm_update_timeout: 30s, iso_download_timeout: 30m, helper_image: example, importer_image: example, access_mode: ReadWriteMany, volume_mode: Block, importer_network: example, min_size: 1Gi, max_size: 100Gi, max_imports: 4, share_imports: true, sources: {schemes: [http], hosts: [example.com], networks: [192.0.2.0/24]}}, events: {destinations: {schemes: [http], hosts: [example.com], networks: [192.0.2.0/24]}}, console: {max_connections: 100, max_connections_per_user: 10}, metrics: {listen: ':8080', pprof: '127.0.0.1:6060'}}
  want:
    config.yaml .datavolume.min_size: 1Gi
    config.yaml .server.tls.min_version: '1.2'
    config.yaml .datavolume.insecure_hosts[*]: example.com
pod settings:
  values:
    server: {podAnnotations: {a: server}, podLabels: {b: server}, serviceAccountAnnotations: {c: server}, extraEnv: [{name: D, value: server}, {name: E, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}], priorityClassName: server, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: server, operator: Exists}]}]}}, podAffinity: {}, podAntiAffinity: {}}}
    controller: {podAnnotations: {a: controller}, podLabels: {b: controller}, serviceAccountAnnotations: {c: controller}, extraEnv: [{name: D, value: controller}, {name: E, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}], priorityClassName: controller, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: controller, operator: Exists}]}]}}, podAffinity: {}, podAntiAffinity: {}}}
  want:
    Deployment/kubevirt-redfish .spec.template.metadata.annotations.a: server
    Deployment/kubevirt-redfish .spec.template.metadata.labels.b: server
    ServiceAccount/kubevirt-redfish .metadata.annotations.c: server
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].env[?(@.name=="D")].value: server
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].env[?(@.name=="E")].valueFrom.fieldRef.fieldPath: spec.nodeName
    Deployment/kubevirt-redfish .spec.template.spec.priorityClassName: server
    Deployment/kubevirt-redfish .spec.template.spec.affinity.nodeAffinity..key: server
    PriorityClass/kubevirt-redfish: absent
    Deployment/kubevirt-redfish-controller .spec.template.metadata.annotations.a: controller
    Deployment/kubevirt-redfish-controller .spec.template.metadata.labels.b: controller
    ServiceAccount/kubevirt-redfish-controller .metadata.annotations.c: controller
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].env[?(@.name=="D")].value: controller
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].env[?(@.name=="E")].valueFrom.fieldRef.fieldPath: spec.nodeName
    Deployment/kubevirt-redfish-controller .spec.template.spec.priorityClassName: controller
    Deployment/kubevirt-redfish-controller .spec.template.spec.affinity.nodeAffinity..key: controller
    PriorityClass/kubevirt-redfish-controller: absent
Service port:
  values: {expose: {port: 443}}
  want:
    Service/kubevirt-redfish .spec.ports[0].port: '443'
importer image:
  values: {namespaces: [a], importer: {enabled: true, image: 'registry.example.com/importer:v1'}}
  want:
    RoleBinding/kubevirt-redfish-importer@a .kind: RoleBinding
    ClusterRole/kubevirt-redfish-importer .metadata.annotations.kubevirt-redfish\.io/importer-image: registry.example.com/importer:v1
no importer:
  values: {namespaces: [a], importer: {enabled: false}}
  want:
    RoleBinding/kubevirt-redfish-importer@a: absent
    Deployment/kubevirt-redfish .spec.template.spec.containers[0].env[?(@.name=="KUBEVIRT_REDFISH_DATAVOLUME_BUILTIN_IMPORTER")].value: 'false'
no network policies:
  values: {networkPolicy: {enabled: false}}
  want:
    NetworkPolicy/kubevirt-redfish: absent
    NetworkPolicy/kubevirt-redfish-controller: absent
clusterWide auto:
  values: {namespaces: [a], rbac: {clusterWide: auto}}
  want:
    ClusterRoleBinding/kubevirt-redfish-binding: absent
    RoleBinding/kubevirt-redfish@a .kind: RoleBinding
clusterWide true:
  values: {namespaces: [a], rbac: {clusterWide: true}}
  want:
    ClusterRoleBinding/kubevirt-redfish-binding .kind: ClusterRoleBinding
audit-only policies:
  values:
    rbac: {auditOnlyPolicies: [kubevirt-redfish-importer, kubevirt-redfish-importer-image, kubevirt-redfish-pod-deletion, kubevirt-redfish-secrets, kubevirt-redfish-vms, kubevirt-redfish-volumes, kubevirt-redfish-controller-bindings, kubevirt-redfish-controller-budgets, kubevirt-redfish-controller-claims, kubevirt-redfish-controller-datavolumes, kubevirt-redfish-controller-leases, kubevirt-redfish-controller-nodes, kubevirt-redfish-controller-owners, kubevirt-redfish-controller-pods, kubevirt-redfish-controller-priority, kubevirt-redfish-controller-secrets, kubevirt-redfish-controller-specs, kubevirt-redfish-controller-vms, kubevirt-redfish-controller-webhook, kubevirt-redfish-disk-sources]}
  want:
    ValidatingAdmissionPolicyBinding/kubevirt-redfish-disk-sources .spec.validationActions: '["Warn","Audit"]'
    ValidatingAdmissionPolicyBinding/kubevirt-redfish-vms .spec.validationActions: '["Warn","Audit"]'
    ValidatingAdmissionPolicyBinding/kubevirt-redfish-controller-vms .spec.validationActions: '["Warn","Audit"]'
controller namespaces:
  values: {controller: {namespaces: [a, b]}}
  want:
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].args[?(@=="--namespaces=a,b")]: --namespaces=a,b
KubeVirt's namespace:
  values: {console: {enabled: true, kubevirtNamespace: virt}}
  want:
    RoleBinding/kubevirt-redfish-console-restarts@virt .kind: RoleBinding
noProxy as text:
  values: {proxy: {httpProxy: 'http://a.example.com', noProxy: 'c.example.com,d.example.com', controller: true}}
  want:
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].env[?(@.name=="NO_PROXY")].value: $(KUBERNETES_SERVICE_HOST),.svc,.cluster.local,c.example.com,d.example.com
hash of a generated password:
  values: {config: {authentication: {users: [{username: fence, password: {hash: $generated$4db3ce0e2dea49480880729621beb6c7d73bd6aee2cec2669ac60da77cb866d7}, chassis: ['*']}]}}}
  want:
    config.yaml .authentication.users[?(@.username=="fence")].password.hash: $generated$4db3ce0e2dea49480880729621beb6c7d73bd6aee2cec2669ac60da77cb866d7
managed namespaces:
  values: {managedNamespaces: [a]}
  want:
    config.yaml .chassis[*]['name', 'namespace']: a a
    RoleBinding/kubevirt-redfish@a .kind: RoleBinding
    Role/kubevirt-redfish-bmc-credentials@a .kind: Role
    Deployment/kubevirt-redfish-controller .spec.template.spec.containers[0].args[?(@=="--namespaces=a")]: --namespaces=a
