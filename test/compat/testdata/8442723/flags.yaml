kubevirt-redfish:
- {name: admin-password-file, type: string}
- {name: cdi, type: string}
- {name: config, type: string}
- {name: fault, type: stringArray}
- {name: gates, type: stringToString, default: '[]'}
- {name: kubeconfig, type: string}
- {name: kubeconfig-out, type: string}
- {name: kubevirt, type: string}
- {name: listen, type: string}
- {name: metrics-listen, type: string}
- {name: namespace, type: string}
- {name: simulate, type: string, implied: sample}
- {name: version, shorthand: v, type: bool}
kubevirt-redfish abort:
- {name: kubeconfig, type: string}
kubevirt-redfish boot:
- {name: bmc-url, type: string}
- {name: ca-file, type: string}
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
kubevirt-redfish controller:
- {name: bmc-url, type: string}
- {name: kubeconfig, type: string}
- {name: leader-elect, type: bool, default: 'true'}
- {name: listen, type: string, default: ':9443'}
- {name: metrics-listen, type: string, default: ':8080'}
- {name: namespace, shorthand: 'n', type: string}
kubevirt-redfish drain:
- {name: check, type: bool}
- {name: kubeconfig, type: string}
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
- {name: boot-mode, type: string}
- {name: kubeconfig, type: string}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: selector, shorthand: l, type: string}
kubevirt-redfish maintain:
- {name: allow-downtime, type: bool}
- {name: follow, shorthand: f, type: bool}
- {name: hold, type: string, default: release}
- {name: kubeconfig, type: string}
- {name: name, type: string}
- {name: rebalance, type: bool}
- {name: selector, shorthand: l, type: string}
kubevirt-redfish preflight:
- {name: ca-file, type: string}
- {name: filename, shorthand: f, type: string}
- {name: iso, type: string}
- {name: iso-max-size, type: quantity, default: 100Gi}
- {name: kubeconfig, type: string}
- {name: latency-image, type: string}
- {name: latency-parallel, type: int}
- {name: latency-timeout, type: duration, default: 5m0s}
- {name: namespace, shorthand: 'n', type: string}
- {name: output, shorthand: o, type: string, default: text}
- {name: strict, type: bool}
kubevirt-redfish release:
- {name: kubeconfig, type: string}
kubevirt-redfish serve:
- {name: admin-password-file, type: string}
- {name: cdi, type: string}
- {name: config, type: string}
- {name: fault, type: stringArray}
- {name: gates, type: stringToString, default: '[]'}
- {name: kubeconfig, type: string}
- {name: kubeconfig-out, type: string}
- {name: kubevirt, type: string}
- {name: listen, type: string}
- {name: metrics-listen, type: string}
- {name: namespace, type: string}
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
- {name: bmc-url, type: string}
- {name: infraenv, type: string}
- {name: insecure, type: bool}
- {name: kubeconfig, type: string}
- {name: member, type: stringSlice}
- {name: namespace, shorthand: 'n', type: string}
- {name: target-namespace, type: string}
kubevirt-redfish status:
- {name: kubeconfig, type: string}
kubevirt-redfish version: []
