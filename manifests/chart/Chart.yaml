apiVersion: v2
name: kubevirt-redfish
description: A Redfish BMC for KubeVirt VMs, and a controller that runs other clusters' control planes as VMs.
type: application
# make generate copies both from internal/version/VERSION. Between releases, make dist adds the commit.
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.30.0-0"
keywords: [kubevirt, redfish, bmc]
