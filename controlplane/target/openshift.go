package target

import (
	"context"
	"net/http"
	"regexp"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

func (s *snapshot) isOpenShift() bool { return s.etcd.Metadata.Name != "" }

// readOpenShift leaves out the Leases of the API servers. Each uses all etcd members, so its writes say nothing about one.
func (c *cluster) readOpenShift(ctx context.Context, s *snapshot) error {
	if err := c.get(ctx, "/api/v1/namespaces/openshift-etcd/configmaps/etcd-endpoints", &s.voters); err != nil {
		return err
	}
	if err := s.tolerateDenial(c.get(ctx, "/api/v1/namespaces/openshift-etcd/pods?labelSelector=app%3Detcd", &s.pods)); err != nil {
		return err
	}
	if err := s.tolerateDenial(c.get(ctx, "/api/v1/namespaces/openshift-etcd/pods?labelSelector=app%3Dguard", &s.guardPods)); err != nil {
		return err
	}
	err := c.get(ctx, leasesIn+"openshift-etcd-operator/leases/openshift-cluster-etcd-operator-lock", &s.operatorLease)
	if statusOf(err) == http.StatusNotFound { // old versions elect the operator through a ConfigMap
		return nil
	}
	return s.tolerateDenial(err)
}

// checkGuardPod notices a hung etcd after about 20 s, where the probe of the etcd pod takes minutes. Only a pod that runs
// has a probe to fail, and a cordoned node gets none.
func (s *snapshot) checkGuardPod(node *item) result {
	failsProbe := func(pod item) bool {
		isProbing := pod.Status.Phase == "Running" && pod.Metadata.DeletionTimestamp == ""
		return pod.Spec.NodeName == node.Metadata.Name && isProbing && !pod.isReady()
	}
	return faultIf(slices.ContainsFunc(s.guardPods.Items, failsProbe),
		problem.New(problem.EtcdGuardNotReady, "its etcd guard pod in the target cluster is not ready", ""))
}

// operator returns the heartbeat of the etcd operator, or nil. It is one pod on a member, so every round of drains stops it.
func (s *snapshot) operator() *heartbeat {
	if s.operatorLease.Metadata.Name == "" {
		return nil
	}
	silence := problem.New(problem.EtcdOperatorSilent, "the target cluster's etcd operator is not running",
		"if it is not back within some minutes, check its pod in openshift-etcd-operator")
	return heartbeatOf("etcd operator", &s.operatorLease, result{inconclusive, silence})
}

const membersAvailable = "EtcdMembersAvailable"

// EtcdMembersAvailable is True as long as there is a quorum. Only its message names the missing members: "3 members are
// available", or "2 of 3 members are available, NAME is unhealthy" (cluster-etcd-operator, pkg/etcdcli/health.go).
var (
	allAvailable = regexp.MustCompile(`^\d+ members are available$`)
	unavailable  = regexp.MustCompile(`(\S+) (?:is unhealthy|has not started)`)
)

// checkOperator holds back every member for a problem that it cannot attribute to one.
func (s *snapshot) checkOperator(node *item) result {
	if !s.isOpenShift() {
		return result{}
	}
	const remedy = "see the conditions of etcd/cluster there"
	if s.etcd.condition("EtcdMembersControllerDegraded").Status == "True" { // it leaves EtcdMembersAvailable as it was
		return result{inconclusive, problem.New(problem.EtcdOperatorDegraded, "the target cluster's etcd operator cannot check the members", remedy)}
	}
	degraded := result{inconclusive, problem.New(problem.EtcdDegraded, "target cluster has unavailable etcd members", remedy)}
	available := s.etcd.condition(membersAvailable)
	unhealthy := unavailable.FindAllStringSubmatch(available.Message, -1)
	if available.Status != "True" || len(unhealthy) == 0 && !allAvailable.MatchString(available.Message) {
		return degraded
	}
	for _, match := range unhealthy {
		if match[1] == node.Metadata.Name {
			return result{fault, problem.New(problem.EtcdMemberUnavailable, "target cluster reports its etcd member as unavailable", "")}
		}
		if !slices.ContainsFunc(s.nodes.Items, func(n item) bool { return n.Metadata.Name == match[1] }) {
			return degraded
		}
	}
	for _, address := range s.voters.Data {
		if node.hasAddress(address) {
			return result{}
		}
	}
	return result{fault, problem.New(problem.EtcdMemberNotListed, "not a voting etcd member in the target cluster", "")}
}

// hasLeftEtcd reports whether every etcd voter is provably another member. A missing node or pod proves nothing: etcd
// may still count it.
func (s *snapshot) hasLeftEtcd(m machine, all []machine) bool {
	own := s.findNode(m)
	for _, address := range s.voters.Data {
		if own != nil && own.hasAddress(address) || !slices.ContainsFunc(all, func(other machine) bool {
			node := s.findNode(other)
			return other != m && node != nil && node.hasAddress(address)
		}) {
			return false
		}
	}
	return len(s.voters.Data) > 0
}
