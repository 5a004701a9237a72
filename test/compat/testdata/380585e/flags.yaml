kubevirt-redfish:
- {name: admin-password-file, type: string}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: cdi, type: string}
- {name: config, type: string}
- {name: context, type: string}
- {name: fault, type: stringArray}
- {name: gates, type: stringToString, default: '[]'}
- {name: kubeconfig, type: string}
- {name: kubeconfig-out, type: string}
- {name: kubevirt, type: string}
- {name: listen, type: string}
- {name: metrics-listen, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: simulate, type: string, implied: sample}
- {name: version, shorthand: v, type: bool}
kubevirt-redfish abort:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: timeout, type: duration}
kubevirt-redfish adopt:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: dry-run, type: bool}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: selector, shorthand: l, type: string}
- {name: timeout, type: duration, default: 2m0s}
kubevirt-redfish boot:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: insecure, type: bool}
- {name: iso, type: string}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: reinstall, type: bool}
- {name: restart, type: bool}
- {name: timeout, type: duration, default: 30m0s}
kubevirt-redfish config: []
kubevirt-redfish config check: []
kubevirt-redfish connect:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: target-kubeconfig, type: string}
- {name: target-server, type: string}
- {name: timeout, type: duration, default: 1m0s}
kubevirt-redfish console:
- {name: ca-file, type: string}
- {name: client-cert, type: string}
- {name: client-key, type: string}
- {name: insecure, type: bool}
- {name: password-file, type: string}
- {name: token-file, type: string}
- {name: url, type: string}
- {name: username, shorthand: u, type: string}
kubevirt-redfish controller:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: leader-elect, type: bool, default: 'true'}
- {name: listen, type: string, default: ':9443'}
- {name: metrics-listen, type: string, default: ':8080'}
- {name: namespace, shorthand: 'n', type: string}
kubevirt-redfish doctor:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: strict, type: bool}
- {name: timeout, type: duration}
kubevirt-redfish drain:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: check, type: bool}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: timeout, type: duration}
kubevirt-redfish eject:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: force, type: bool}
- {name: insecure, type: bool}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: timeout, type: duration, default: 10m0s}
kubevirt-redfish fsync-probe:
- {name: block-size, type: int64, default: '2300'}
- {name: dir, type: string, default: .}
- {name: duration, type: duration, default: 1m0s}
- {name: result-file, type: string}
- {name: size, type: quantity, default: 22Mi}
kubevirt-redfish hash-password: []
kubevirt-redfish import:
- {name: message-to, type: string}
- {name: to, type: string}
kubevirt-redfish lint:
- {name: accept, type: stringSlice}
- {name: all-namespaces, shorthand: A, type: bool}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: boot-mode, type: string}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: selector, shorthand: l, type: string}
- {name: strict, type: bool}
- {name: timeout, type: duration}
kubevirt-redfish maintain:
- {name: allow-downtime, type: bool}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: check-timeout, type: duration}
- {name: context, type: string}
- {name: drain-timeout, type: duration}
- {name: dry-run, type: bool}
- {name: follow, shorthand: f, type: bool}
- {name: hold, type: string, default: release}
- {name: hold-timeout, type: duration}
- {name: kubeconfig, type: string}
- {name: name, type: string}
- {name: on-failure, type: string, default: stop}
- {name: output, shorthand: o, type: string, default: text}
- {name: rebalance, type: bool}
- {name: return-timeout, type: duration}
- {name: selector, shorthand: l, type: string}
- {name: timeout, type: duration}
kubevirt-redfish override:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: control-plane, type: stringSlice}
- {name: for, type: duration, default: 1h0m0s}
- {name: kubeconfig, type: string}
- {name: reason, type: string}
- {name: remove, type: bool}
- {name: timeout, type: duration}
kubevirt-redfish power:
- {name: all, type: bool}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: force, type: bool}
- {name: insecure, type: bool}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: timeout, type: duration, default: 10m0s}
kubevirt-redfish preflight:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: filename, shorthand: f, type: string}
- {name: iso, type: string}
- {name: iso-max-size, type: quantity, default: 100Gi}
- {name: kubeconfig, type: string}
- {name: latency-clusters, type: int, default: '1'}
- {name: latency-image, type: string}
- {name: latency-parallel, type: int}
- {name: latency-timeout, type: duration, default: 5m0s}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: strict, type: bool}
- {name: timeout, type: duration}
kubevirt-redfish release:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: timeout, type: duration}
kubevirt-redfish replace:
- {name: again, type: bool}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: insecure, type: bool}
- {name: iso, type: string}
- {name: kubeconfig, type: string}
- {name: left-etcd, type: bool}
- {name: namespace, shorthand: 'n', type: string}
- {name: timeout, type: duration, default: 2h0m0s}
- {name: 'yes', type: bool}
kubevirt-redfish restart:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: timeout, type: duration, default: 1h0m0s}
kubevirt-redfish serve:
- {name: admin-password-file, type: string}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: cdi, type: string}
- {name: config, type: string}
- {name: context, type: string}
- {name: fault, type: stringArray}
- {name: gates, type: stringToString, default: '[]'}
- {name: kubeconfig, type: string}
- {name: kubeconfig-out, type: string}
- {name: kubevirt, type: string}
- {name: listen, type: string}
- {name: metrics-listen, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: simulate, type: string, implied: sample}
kubevirt-redfish simulate:
- {name: cdi, type: string}
- {name: fault, type: stringArray}
- {name: fleet, type: string}
- {name: gates, type: stringToString, default: '[]'}
- {name: kubeconfig-out, type: string}
- {name: kubevirt, type: string}
- {name: listen, type: string, default: '127.0.0.1:6443'}
- {name: tls-ca, type: string}
- {name: tls-cert, type: string}
- {name: tls-key, type: string}
- {name: token-file, type: string}
- {name: vms, type: int}
kubevirt-redfish snippets:
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
- {name: context, type: string}
- {name: infraenv, type: string}
- {name: insecure, type: bool}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: password-file, type: string}
- {name: reinstall, type: bool}
- {name: selector, shorthand: l, type: string}
- {name: target-namespace, type: string}
- {name: timeout, type: duration}
- {name: username, type: string}
kubevirt-redfish status:
- {name: all-namespaces, shorthand: A, type: bool}
- {name: as, type: string}
- {name: as-group, type: stringArray}
- {name: context, type: string}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: timeout, type: duration}
- {name: watch, shorthand: w, type: bool}
kubevirt-redfish version: []
