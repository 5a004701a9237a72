// Package schemas embeds the schemas of the configuration file and of the Redfish OEM extension.
//
// It imports nothing. Read first: [Config], [Oem].
package schemas

import _ "embed"

// Config is the JSON Schema (draft 2020-12) of the configuration file.
//
//go:embed config.schema.json
var Config []byte

// Oem is the JSON Schema (draft 7) of the OEM objects in Redfish resources, one definition for each type.
//
//go:embed KubeVirt.v1_0_0.json
var Oem []byte

// OemCSDL describes the same OEM objects in OData CSDL, for $metadata.
//
//go:embed KubeVirt_v1.xml
var OemCSDL []byte
