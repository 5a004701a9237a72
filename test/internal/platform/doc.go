// Package platform makes a running lab behave like a distribution of KubeVirt, for the length of one test.
//
// A [Profile] holds the settings and rules that touch the product, each with the upstream file that it follows. The lab
// still runs its own KubeVirt, so a feature that the platform's version lacks is turned off by its gate. The admission
// rules, CDI's upload proxy and the built-in importer's pods run in the test's process.
//
// Read first: [Profiles], [Profile.Apply].
package platform
