//go:build !kubevirt1.10

package main

import (
	"k8s.io/apimachinery/pkg/runtime"
	"kubevirt.io/kubevirt/pkg/virt-operator/resource/generate/rbac"
)

// controllerRoles lets virt-controller read NetworkAttachmentDefinitions, which it does without ExternalNetResourceInjection.
func controllerRoles() []runtime.Object { return rbac.GetAllController(namespace, true) }
