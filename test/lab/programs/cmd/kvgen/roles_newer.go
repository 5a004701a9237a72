//go:build kubevirt1.10

package main

import (
	"k8s.io/apimachinery/pkg/runtime"
	"kubevirt.io/kubevirt/pkg/virt-operator/resource/generate/rbac"
)

func controllerRoles() []runtime.Object { return rbac.GetAllController(namespace) }
