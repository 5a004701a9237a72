// Package targetcluster runs a target cluster as processes on loopback, laid out as kubeadm does it: each member has a real
// etcd, an API server that uses only that etcd, and a controller manager. HAProxy balances the API servers. Only the kubelets
// are imitations, and they run the real etcdctl for an exec in an etcd pod. The balancer is at 127.0.0.1, and the members
// have the addresses after it.
//
// Like the harness, it imports no product code.
//
// Read first: [Start], [Member], kubelet.
package targetcluster
