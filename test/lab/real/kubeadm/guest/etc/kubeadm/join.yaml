apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: {apiServerEndpoint: "10.244.0.1:6543", token: lablab.0000000000000000, unsafeSkipCAVerification: true}
controlPlane:
  localAPIEndpoint: {advertiseAddress: NODE_ADDRESS}
  certificateKey: "0000000000000000000000000000000000000000000000000000000000000000"
patches: {directory: /etc/kubeadm/patches}
timeouts: {kubernetesAPICall: 10m, etcdAPICall: 10m, tlsBootstrap: 10m}
skipPhases: [preflight, wait-control-plane]
