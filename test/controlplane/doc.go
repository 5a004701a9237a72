// Package controlplane tests the controllers, the eviction guard and their commands on the lab. It runs the real binary
// with exactly the RBAC permissions of manifests/base.
//
// The tests cordon and fail nodes, so each needs a lab to itself. LAB=1 starts as many as -parallel allows. With
// LAB_KUBECONFIG, they take turns on a running lab with four nodes. Without either they are skipped. Read env_test.go first.
package controlplane
