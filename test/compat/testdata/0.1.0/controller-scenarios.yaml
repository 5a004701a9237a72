target whose Secret has never existed is not connected, rather than unknown:
- object: /apis/kubevirt.io/v1/namespaces/unconnected/virtualmachines/solo-0
  status: 200
  contains: {metadata: {annotations: {kubevirt-redfish.io/target-health: {notConnected: true}}}}
  lacks: unknown
