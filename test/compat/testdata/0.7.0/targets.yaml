joined:
  nodes:
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-1, uid: 15ed3364-72ca-4a92-af45-d50fdd8e8968}, status: {addresses: [{address: 192.0.2.2, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: 15ed3364, systemUUID: 30dd95e3-e988-5794-9b13-26f7259dd680}}}
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-2, uid: bc1ed0c6-2a6e-46f5-855e-dde74a2869c4}, status: {addresses: [{address: 192.0.2.3, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: bc1ed0c6, systemUUID: 54a21ca4-3bb1-58f1-aed6-6a5b2646dd53}}}
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-0, uid: 94beb9a5-d95e-4d2b-8d8d-3e1b451ec53c}, status: {addresses: [{address: 192.0.2.1, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: 94beb9a5, systemUUID: 58bf45fe-a468-5f1b-87e0-48f93adbff5b}}}
  pods:
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.2:2379'}, labels: {component: etcd}, name: etcd-edge-1, namespace: kube-system}, spec: {nodeName: edge-1}}
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.3:2379'}, labels: {component: etcd}, name: etcd-edge-2, namespace: kube-system}, spec: {nodeName: edge-2}}
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.1:2379'}, labels: {component: etcd}, name: etcd-edge-0, namespace: kube-system}, spec: {nodeName: edge-0}}
  etcdctl:
    list: '{"members":[{"ID":1742062951019555,"name":"edge-1","clientURLs":["https://192.0.2.2:2379"]},{"ID":521382215014458,"name":"edge-2","clientURLs":["https://192.0.2.3:2379"]},{"ID":2704721188192375,"name":"edge-0","clientURLs":["https://192.0.2.1:2379"]}]}'
    health: '[{"endpoint":"https://192.0.2.2:2379","health":true},{"endpoint":"https://192.0.2.3:2379","health":true},{"endpoint":"https://192.0.2.1:2379","health":true}]'
joining:
  nodes:
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-0, uid: abebe38d-c9e5-4118-8b8d-39ac4b514484}, status: {addresses: [{address: 192.0.2.1, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: abebe38d, systemUUID: 98bdee27-d246-5cdc-a7f9-d590c47a365f}}}
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-2, uid: 91e3bae7-e66f-4781-9169-c49490dd245e}, status: {addresses: [{address: 192.0.2.3, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: 91e3bae7, systemUUID: 3c111b21-2c0c-5ef2-b18e-043405fdabc7}}}
  pods:
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.1:2379'}, labels: {component: etcd}, name: etcd-edge-0, namespace: kube-system}, spec: {nodeName: edge-0}}
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.3:2379'}, labels: {component: etcd}, name: etcd-edge-2, namespace: kube-system}, spec: {nodeName: edge-2}}
  etcdctl:
    list: '{"members":[{"ID":881140642847427,"name":"edge-0","clientURLs":["https://192.0.2.1:2379"]},{"ID":887761837764529,"name":"edge-2","clientURLs":["https://192.0.2.3:2379"]}]}'
    health: '[{"endpoint":"https://192.0.2.1:2379","health":true},{"endpoint":"https://192.0.2.3:2379","health":true}]'
replacing:
  nodes:
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-1, uid: a7300c5f-084f-4b7f-a3cd-65e2d92182ba}, status: {addresses: [{address: 192.0.2.2, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: a7300c5f, systemUUID: 388bd37b-596a-5efe-a0d9-5573d21f53fc}}}
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-2, uid: 81e43c50-33e3-4559-aa77-ab28a569935b}, status: {addresses: [{address: 192.0.2.3, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: 81e43c50, systemUUID: ce1d3751-b353-5690-afd3-5e754e742a8f}}}
  - {apiVersion: v1, kind: Node, metadata: {labels: {node-role.kubernetes.io/control-plane: ''}, name: edge-0, uid: 16c5580b-613b-4dce-9b79-5f768037c3d9}, status: {addresses: [{address: 192.0.2.1, type: InternalIP}], conditions: [{status: 'True', type: Ready}], nodeInfo: {bootID: 16c5580b, systemUUID: ad14b195-01ec-5515-b831-8e820d7a3cb2}}}
  pods:
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.2:2379'}, labels: {component: etcd}, name: etcd-edge-1, namespace: kube-system}, spec: {nodeName: edge-1}}
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.3:2379'}, labels: {component: etcd}, name: etcd-edge-2, namespace: kube-system}, spec: {nodeName: edge-2}}
  - {apiVersion: v1, kind: Pod, metadata: {annotations: {kubeadm.kubernetes.io/etcd.advertise-client-urls: 'https://192.0.2.1:2379'}, labels: {component: etcd}, name: etcd-edge-0, namespace: kube-system}, spec: {nodeName: edge-0}}
  etcdctl:
    list: '{"members":[{"ID":2288163001760897,"name":"edge-1","clientURLs":["https://192.0.2.2:2379"]},{"ID":1380622478631555,"name":"edge-2","clientURLs":["https://192.0.2.3:2379"]},{"ID":333478520294598,"name":"edge-0","clientURLs":["https://192.0.2.1:2379"]}]}'
    health: '[{"endpoint":"https://192.0.2.2:2379","health":false,"error":"context deadline exceeded"},{"endpoint":"https://192.0.2.3:2379","health":true},{"endpoint":"https://192.0.2.1:2379","health":true}]'
