// Package lab builds, starts and stops a Kubernetes and KubeVirt control plane on loopback. etcd, kube-apiserver,
// kube-controller-manager, kube-scheduler, virt-api and virt-controller are the real programs, compiled from their Go
// modules in the programs directory. fakenode simulates kubelets, virt-handlers, guests, storage and CDI. Package
// kubevirt/guest lists the annotations that control the simulated parts.
//
// It imports only the standard library, its own kube package and a YAML parser.
//
// Read first: Options, Up, Build.
package lab
