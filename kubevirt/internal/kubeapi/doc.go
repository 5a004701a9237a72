// Package kubeapi has the Kubernetes clients, classifies their errors and tracks denied RBAC permissions. It imports
// no sibling package.
package kubeapi
