// Package target asks target clusters about their API servers and etcd members, and notes the answers on the members' VMs,
// where the guard of every replica, the other controllers and the command line find them.
//
// It may import quorum and hosting.
//
// Read first: [AddTo], then ask (the requests), answer.verdict (what they mean) and connect (what a kubeconfig may do).
package target
