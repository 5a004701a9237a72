// Package controlplane tests the controllers, the eviction guard and their commands on the lab, as the program that
// manifests/base installs and under exactly its rights.
//
// Its tests cordon and lose nodes, so they have a lab of their own and run one after another: LAB=1 starts one, LAB_KUBECONFIG
// names one with four nodes. Without either they are skipped.
package controlplane
