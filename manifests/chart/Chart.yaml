apiVersion: v2
name: kubevirt-redfish
description: A Redfish BMC for KubeVirt VMs, and a controller that runs other clusters' control planes as VMs.
type: application
# make dist sets both versions.
version: 0.0.0-dev
appVersion: dev
kubeVersion: ">=1.30.0-0"
keywords: [kubevirt, redfish, bmc]
