#!/bin/bash
# deploy.sh CONFIG: applies manifests/base with that configuration and replaces the product's pods. Runs inside the lab.
set -euo pipefail
kubectl() { command kubectl --namespace kubevirt-redfish "$@"; }
kubectl delete deployments --all --cascade=foreground --timeout 5m
kubectl delete secret kubevirt-redfish-secret --ignore-not-found
command kubectl apply --server-side --force-conflicts -k "$(dirname "$0")/../../../manifests/base"
kubectl create secret generic kubevirt-redfish-secret --from-file "config.yaml=$1"
kubectl rollout status deployments --timeout 5m
