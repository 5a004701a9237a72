#!/bin/bash
# cdi.sh STATE: installs CDI through its operator, and the storage classes. Runs inside the lab.
set -euo pipefail
kubectl create namespace cdi
# KubeVirt's priority class. The operator would replace CDI's pods if it appeared later.
kubectl create priorityclass kubevirt-cluster-critical --value 1000000000
"$1/image/programs/usr/bin/cdigen" | kubectl create --validate=false -f -
kubectl wait --timeout 2m --for jsonpath='{.status.acceptedNames.kind}=CDI' crd/cdis.cdi.kubevirt.io
kubectl wait --timeout 2m --for condition=Established crd/cdis.cdi.kubevirt.io
kubectl create --validate=false -f "$(dirname "$0")/storage.yaml"
kubectl wait --timeout 10m --for condition=Available cdi/cdi

# CDI leaves the profiles of a provisioner that it does not know empty.
set_profile() {
  kubectl wait --timeout 5m --for create "storageprofile/$1"
  kubectl patch "storageprofile/$1" --type merge -p "spec: {claimPropertySets: [{accessModes: [$2], volumeMode: $3}]}"
}
set_profile lab-rwo ReadWriteOnce Filesystem
set_profile lab-rwx ReadWriteMany Filesystem
set_profile lab-block ReadWriteMany Block
set_profile lab-local ReadWriteOnce Filesystem
