package snippets

import "fmt"

// clusterAPIHeader says what to add to the objects of Cluster API, which the snippet does not print.
func (s *snippet) clusterAPIHeader() (lines []string) {
	if len(s.Members) > 0 {
		lines = append(lines,
			"In spec.template.spec of the control plane's Metal3MachineTemplate:",
			fmt.Sprintf("  hostSelector: {matchLabels: {vcp-cluster: %q}}", s.Name))
		lines = append(lines, s.kubeadmControlPlaneHeader()...)
	}
	if len(s.Workers) > 0 {
		lines = append(lines,
			"In spec.template.spec of the workers' Metal3MachineTemplate:",
			fmt.Sprintf("  hostSelector: {matchLabels: {vcp-worker: %q}}", s.Name),
			"In spec of the MachineDeployment, so that an upgrade needs no spare host (in v1beta1, rollout.strategy is strategy):",
			"  rollout:",
			"    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}")
	}
	return lines
}

func (s *snippet) kubeadmControlPlaneHeader() (lines []string) {
	if s.Spec.Replicas > 1 { // Cluster API allows maxSurge 0 from three replicas on
		lines = append(lines,
			"In spec of the KubeadmControlPlane, because there is no spare host (in v1beta1, rollout.strategy is rolloutStrategy):",
			"  rollout:",
			"    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}")
	}
	if device := s.EtcdDevice(); device != "" {
		// A reused host's etcd disk must be formatted again.
		filesystem := fmt.Sprintf("{device: %q, partition: none, filesystem: ext4, label: etcd, overwrite: true}", device)
		lines = append(lines,
			"In spec of the KubeadmControlPlane, to put etcd on its own disk with cloud-init:",
			"  kubeadmConfigSpec:",
			"    diskSetup:",
			"      filesystems:",
			"        - "+filesystem,
			"    mounts:",
			"      - [LABEL=etcd, /var/lib/etcd]",
			"    preKubeadmCommands:",
			"      - rmdir /var/lib/etcd/lost+found # kubeadm requires an empty directory")
	}
	return lines
}
