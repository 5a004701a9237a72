apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: NODE_ADDRESS}
bootstrapTokens: [{token: TOKEN}]
certificateKey: "CERTIFICATE_KEY"
nodeRegistration: {imagePullPolicy: Never}
patches: {directory: /etc/kubeadm/patches}
timeouts: {kubernetesAPICall: 10m}
# The polling of wait-control-plane would slow down what it waits for.
skipPhases: [wait-control-plane, kubelet-finalize, addon]
---
# The arguments without a comment save CPU time, or allow for a slow guest.
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
imageRepository: lab.invalid
controlPlaneEndpoint: ENDPOINT
encryptionAlgorithm: ECDSA-P256
networking: {serviceSubnet: 10.200.0.0/24, podSubnet: "POD_SUBNET"}
proxy: {disabled: true}
dns: {disabled: true}
etcd:
  local:
    imageTag: 3.5.16
    extraEnvs: &go [{name: GOGC, value: "400"}, {name: GODEBUG, value: "asyncpreemptoff=1,tlsmlkem=0"}]
    extraArgs:
      # Masquerading changes both addresses of a connection.
      - {name: listen-peer-urls, value: "https://0.0.0.0:2380"}
      - {name: listen-client-urls, value: "https://0.0.0.0:2379,http://127.0.0.1:2382"}
      - {name: experimental-peer-skip-client-san-verification, value: "true"}

      - {name: heartbeat-interval, value: "1000"}
      - {name: election-timeout, value: "5000"}
      - {name: log-level, value: error}
      - {name: experimental-watch-progress-notify-interval, value: 10m}
apiServer:
  extraEnvs: *go
  extraArgs:
    - {name: etcd-servers, value: "http://127.0.0.1:2382"}
    - {name: etcd-count-metric-poll-period, value: "0"}
    - {name: etcd-compaction-interval, value: "0"}
    - {name: etcd-healthcheck-timeout, value: 8s}
    - {name: etcd-readycheck-timeout, value: 8s}
    - {name: watch-cache, value: "false"}
    - {name: enable-priority-and-fairness, value: "false"}
    - {name: endpoint-reconciler-type, value: none}
    - {name: disable-admission-plugins, value: "ValidatingAdmissionPolicy,MutatingAdmissionPolicy,ResourceQuota"}
    - {name: feature-gates, value: "DynamicResourceAllocation=false,SizeBasedListCostEstimate=false"}
    - {name: runtime-config, value: "autoscaling/v1=false,autoscaling/v2=false,batch/v1=false,resource.k8s.io/v1=false,flowcontrol.apiserver.k8s.io/v1=false"}
controllerManager:
  extraEnvs: *go
  extraArgs:
    - {name: controllers, value: "nodelifecycle,serviceaccount,serviceaccount-token,csrapproving,csrsigning,bootstrapsigner,podgc"}
    - {name: secure-port, value: "0"}
    - {name: leader-elect-lease-duration, value: 60s}
    - {name: leader-elect-renew-deadline, value: 50s}
    - {name: leader-elect-retry-period, value: 10s}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
resolvConf: /etc/resolv.conf
makeIPTablesUtilChains: false
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: "0%"}
featureGates: {DynamicResourceAllocation: false, KubeletCrashLoopBackOffMax: true}
crashLoopBackOff: {maxContainerRestartPeriod: 10s}
