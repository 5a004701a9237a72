// Package manifests embeds the installation manifests.
//
// Start with base, the kustomization of the BMC server, the controllers, their RBAC rules and the CRDs. rbac holds
// optional roles and bindings, media a NetworkPolicy for importer pods, and examples sample resources. The package
// imports only the standard library.
package manifests

import "embed"

// Files holds the manifests at paths such as base/server/machines.yaml.
//
//go:embed base rbac media examples
var Files embed.FS
