// Package config loads the server's configuration file, which schemas/config.schema.json describes.
//
// Settings take precedence in this order:
//
//  1. flags (--listen, --metrics-listen),
//  2. environment variables for keys outside lists, such as KUBEVIRT_REDFISH_SERVER_PORT for server.port,
//  3. the file (see [FindFile]),
//  4. [Default].
//
// There are no default accounts, so the server does not start without a valid file. If the file later becomes invalid,
// the last valid configuration stays in effect.
//
// Numbers and booleans may be quoted. An unknown key is a warning, unless [Source].Strict is set or a typo could
// widen access: under authentication, chassis, server.tls, datavolume.sources and events.destinations.
//
// A key that is present but empty never widens access without a warning; see empty.go. A value that cannot name
// anything, or is a placeholder, gets a warning; see syntax.go.
//
// It imports auth, inputfile and imagesource, and reads the environment only through [LookupEnv].
//
// Read first: [Config], [Source], [Problems].
package config
