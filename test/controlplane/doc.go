// Package controlplane tests the controllers, the eviction guard and their commands on the lab. It runs the real binary
// with exactly the RBAC permissions of manifests/base.
//
// The tests cordon and fail nodes, so they run serially and need the lab to themselves. LAB=1 starts one;
// LAB_KUBECONFIG selects an existing one with four nodes. Without either they are skipped. Read env_test.go first.
package controlplane
