# The values with which generate.sh renders the chart into base, rbac and overlays/monitoring.
image: {repository: kubevirt-redfish}
existingConfigSecret: kubevirt-redfish-secret
rbac: {tokenReviews: true}
monitoring: {enabled: true}
