// Package targetcluster runs a target cluster as processes on loopback, laid out as kubeadm does it: each member has a real
// etcd, an API server that uses only that etcd, and a controller manager. HAProxy balances the API servers. Only the kubelets
// are imitations.
//
// Like the harness, it imports no product code.
//
// Read first: [Start], [Member], kubelet.
package targetcluster
