apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: {apiServerEndpoint: "ENDPOINT", token: TOKEN, unsafeSkipCAVerification: UNVERIFIED}
controlPlane:
  localAPIEndpoint: {advertiseAddress: NODE_ADDRESS}
  certificateKey: "CERTIFICATE_KEY"
nodeRegistration: {imagePullPolicy: Never}
patches: {directory: /etc/kubeadm/patches}
timeouts: {kubernetesAPICall: 10m, etcdAPICall: 10m, tlsBootstrap: 10m}
skipPhases: [wait-control-plane]
