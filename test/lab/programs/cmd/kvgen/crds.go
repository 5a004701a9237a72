//go:build !kubevirt1.8

package main

import "kubevirt.io/kubevirt/pkg/virt-operator/resource/generate/components"

// newerCRDs are those that KubeVirt 1.8 lacks.
var newerCRDs = []crdGenerator{components.NewPluginCrd}
