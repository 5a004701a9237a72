// Package kubeadm administers a target cluster that kubeadm has set up with stacked etcd: its Nodes, etcd's members and the
// credentials with which a node joins. It needs nothing but the API server, and runs etcdctl in etcd's own pods.
//
// Only the command replace uses it, with its user's credentials. It knows nothing of the hosting cluster.
//
// Read first: [Cluster], [EtcdMember], [Cluster.CheckJoin].
package kubeadm
