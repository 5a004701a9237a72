// Package conformance checks any running Redfish service against the DMTF schemas and registries, and the parts of
// DSP0266 that schemas cannot express. It may import only the JSON Schema library, testify and the standard library, so
// every test package can use it.
//
// Read first: [Schemas], [Client], [Report]. The rules are in rules.go; each has a test that makes it fail.
//
// The schemas are not part of this module. [FromEnv] reads them from REDFISH_SCHEMA_DIR and skips the test if that is
// unset. The directory holds json/ and csdl/ (DSP8010), registries/ (DSP8011) and manifest.json (see [Entry]).
//
// This package's tests also check the product against the Redfish Protocol Validator (assertions_test.go; other tests
// cite its IDs, such as SEC_HEADERS_FIRST), interoperability profiles (profile_test.go), known clients
// (clients_test.go) and DMTF's use cases (usecases_test.go).
//
// [Crawl] also sends each resource the methods missing from its Allow header, with the body {}. Use it only on a
// disposable service.
package conformance
