// Package manifests holds the objects that install the product on a cluster.
//
// Folder base is the kustomization of all that runs: the BMC server, the controllers, their rights and resource definitions.
// Folder rbac has rights that some installations add, each with its reason at its top; media bounds what importers of images
// may reach; examples are objects that users write. The package imports the standard library alone.
package manifests

import "embed"

// Files are the manifests, as base/server/machines.yaml.
//
//go:embed base rbac media examples
var Files embed.FS
