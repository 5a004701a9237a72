package main

// A suite is a make target that is too slow for `make test`.
type suite struct {
	target string
	// minutes is the usual wall time with the dependencies already compiled.
	minutes int
	// paths selects the files whose change needs the suite. See [selects].
	paths string
	// partOf names a suite that runs the same tests and more.
	partOf string
}

// notTests follows the product's directories in a row whose suite does not run their unit tests.
const notTests = " !**/*_test.go !**/testdata "

// The packages of internal, by the part of the product that depends on them most.
const (
	mediaCode  = " internal/imagesource internal/iso "
	storedCode = " internal/bmc internal/bootorder internal/markers internal/record "
	clientCode = " internal/apiretry internal/kube internal/parallel "
)

// suites says which change needs which suite. `make test-full` runs them all, so a row names only the paths for which its suite
// is likely to find a fault. A test keeps the suites of any one file near two hours.
//
// The comment after a time says where it was measured: on two idle cores of an Intel Xeon at 2 GHz, or of an AMD EPYC.
// A run prints the time of each suite.
var suites = []suite{
	{target: "verify", minutes: 1, // estimate
		paths: "**/*.go **/go.mod **/go.sum **/go.work go.mod go.sum go.work Makefile manifests tools/go.* tools/helm tools/tidy.sh"},
	{target: "site", minutes: 1, // estimate
		paths: "README.md docs tools/site"},
	{target: "lint-ui", minutes: 1, // estimate
		paths: "redfish/ui cmd/cli/webui/login" + notTests + "test/ui tools/site tools/ui"},
	{target: "test-chart", minutes: 1, // estimate
		paths: "manifests internal/version" + notTests + "test/chart test/internal/examplevalues tools/helm"},
	{target: "test-alerts", minutes: 1, // estimate
		paths: "manifests/chart/files/monitoring docs/troubleshooting.md test/monitoring test/internal/unpack-debian.sh"},
	{target: "test-releases", minutes: 2, partOf: "test-long", // estimate
		paths: "redfish auth schemas !redfish/ui" + notTests + "test/compat/comparison"},
	{target: "test-clients", minutes: 2, // EPYC
		paths: "redfish auth schemas !redfish/ui" + notTests + "test/clients docs/guides/power-and-fence.md"},
	{target: "test-lab-self", minutes: 2, // EPYC
		paths: "kubevirt/guest" + notTests + "test/lab !test/lab/real !**/*.md"},
	{target: "lint", minutes: 3, // estimate
		paths: "**/*.go .golangci.yml go.mod tools/go.*"},
	{target: "race-product", minutes: 3, partOf: "race", // estimate
		paths: "redfish auth kubevirt cmd/logging controlplane/guard controlplane/permission internal/imagesource !redfish/ui"},
	{target: "test-ui", minutes: 3, // estimate
		paths: "redfish/ui cmd/cli/webui" + notTests + "test/ui tools/ui"},
	{target: "test-lab-contract", minutes: 4, // EPYC
		paths: "kubevirt/sim kubevirt/guest" + notTests +
			"kubevirt/sim/kubectl_test.go test/lab !test/lab/real !**/*.md test/contract test/powercontract test/internal/harness"},
	{target: "test-lab-platforms", minutes: 5, // EPYC
		paths: "controlplane vmpolicy kubevirt/importer" + mediaCode + notTests +
			"test/controlplane/platform_* test/internal/platform test/internal/harness test/fixture test/iso"},
	{target: "test-real-preflight", minutes: 5, partOf: "test-real", // EPYC
		paths: "controlplane/preflight controlplane/capacity controlplane/hostnode" + notTests + "test/internal/planted test/real/verdict_test.go"},
	{target: "soak-rollout", minutes: 5, // Xeon
		paths: "cmd/cli/serve manifests/base/server" + notTests + "test/soak"},
	{target: "soak-random", minutes: 5, // Xeon
		paths: "kubevirt/sim/internal/store" + notTests + "kubevirt/sim/random_test.go test/e2e/random_* test/history"},
	{target: "test-lab-pool", minutes: 6, // EPYC
		paths: "kubevirt/internal/consent kubevirt/reset*.go cmd/cli/snippets manifests/examples/worker-pool.yaml" + notTests +
			"test/clients"},
	{target: "test-dist", minutes: 10, // estimate
		paths: "cmd/kubevirt-redfish internal/version" + notTests + "go.mod go.sum go.work Makefile Containerfile " +
			"docs/reference/release-notes.md test/dist tools/dist tools/helm tools/ui tools/vuln tools/release-notes.sh tools/version.sh"},
	{target: "test-lab-flows", minutes: 12, // EPYC
		paths: "kubevirt !kubevirt/sim !kubevirt/guest cmd/cli/serve cmd/config manifests" + mediaCode + storedCode + clientCode + notTests +
			"test/e2e !test/e2e/lab_guide_* test/internal/console test/internal/harness test/fixture test/iso test/pki test/podspec"},
	{target: "test-neighbours", minutes: 13, // Xeon
		paths: "docs/guides/gitops.md docs/guides/expose.md manifests/examples/gitops test/neighbours"},
	{target: "test-long", minutes: 15, // EPYC
		paths: storedCode + notTests + "kubevirt redfish/*_test.go test/compat test/conformance test/contract test/e2e test/history " +
			"test/model test/process test/soak test/fixture test/testsecret test/tier test/internal/harness test/internal/simcluster"},
	{target: "bench", minutes: 27, // EPYC
		paths: "redfish !redfish/ui" + notTests + "go.mod test/bench test/fleet test/podforward controlplane/hosting " +
			"controlplane/vcp controlplane/protection controlplane/credentials controlplane/room"},
	{target: "soak-service", minutes: 16, // Xeon
		paths: "test/soak"},
	{target: "test-target-processes", minutes: 20, // EPYC
		paths: "controlplane/target cmd/cli/replace" + notTests + "test/controlplane/realtarget_* test/internal/targetcluster"},
	{target: "test-lab-older", minutes: 24, // estimate
		paths: "kubevirt/version.go controlplane/capacity/launcher*" + notTests + "test/lab/programs/kubevirt-1.8.*"},
	{target: "test-lab-newer", minutes: 24, // estimate
		paths: "controlplane/capacity/launcher* manifests/chart/templates/server/vm-policy.yaml" + notTests +
			"test/lab/programs/kubevirt-1.10.*"},
	{target: "race", minutes: 24, // Xeon
		paths: "internal/parallel" + notTests},
	{target: "fuzz", minutes: 24, // Xeon
		paths: "auth redfish/http* redfish/query* cmd/config internal/inputfile internal/text" + mediaCode + notTests + "tools/fuzz.sh"},
	{target: "test-distro", minutes: 26, // Xeon, 22 to 30; its budget is 30
		paths: "test/lab/real/distro test/real/distro_test.go"},
	{target: "soak-lifecycle", minutes: 27, // EPYC, shared with the real lab
		paths: "kubevirt/internal/plan kubevirt/internal/model" + notTests + "kubevirt/internal/checker"},
	{target: "test-lab-guides", minutes: 31, // EPYC
		paths: "cmd redfish/bmcclient manifests/examples" + notTests + "docs/guides docs/installers docs/tutorials docs/troubleshooting.md " +
			"test/e2e/lab_guide_* test/e2e/isolate.sh test/e2e/testdata/guide-hosts test/tutorial test/internal/examplevalues"},
	{target: "test-target-guests", minutes: 35, // EPYC; its budget is 75
		paths: "controlplane/target cmd/cli/replace/kubeadm manifests/examples/kubeadm.yaml" + notTests +
			"docs/guides/create-from-image.md test/lab/real/kubeadm test/real/kubeadm*"},
	{target: "test-lab-controllers", minutes: 36, // EPYC
		paths: "controlplane vmpolicy cmd/cmdutil/members cmd/cli/adopt cmd/cli/connect cmd/cli/controller cmd/cli/doctor cmd/cli/list " +
			"cmd/cli/maintain cmd/cli/preflight cmd/cli/replace manifests/base/controller manifests/base/crd manifests/rbac " +
			"manifests/components manifests/examples" + storedCode + clientCode + notTests +
			"test/controlplane !test/controlplane/realtarget_* test/internal/planted"},
	{target: "soak-administrator", minutes: 45, // Xeon
		paths: "controlplane/eviction controlplane/guard controlplane/maintenance controlplane/member controlplane/quorum " +
			"controlplane/vcp controlplane/protection controlplane/disks controlplane/managed controlplane/room " +
			"kubevirt/internal/consent kubevirt/reset*.go" + notTests + "test/administrator"},
	{target: "test-real", minutes: 95, // EPYC
		paths: "kubevirt/internal/bootlog kubevirt/internal/reboot" + notTests + "test/lab/real !test/lab/real/distro !test/lab/real/kubeadm " +
			"test/real !test/real/distro_test.go !test/real/kubeadm* !test/real/verdict_test.go"},
}

// noSuite selects the files that need no slow suite, except lint and verify for Go code.
const noSuite = ".ci .github .dockerignore .gitignore internal/remedy internal/trace test/architecture test/docs test/poll test/suites"

// notSuites says why the Makefile's other targets that run or build tests have no row.
var notSuites = map[string]string{
	"test":             "it is fast, and test-long includes it",
	"test-changed":     "it runs this table",
	"test-full":        "it runs this table",
	"test-limits":      "bench includes it, and CI runs it for every change",
	"verify-manifests": "verify includes it",
	"generate":         "it writes files",
	"race-compile":     "it only fills the build cache",
	"releases-compile": "it only fills the build cache",
	"bench-commands":   measurement,
	"bench-eviction":   measurement,
	"bench-fence":      measurement,
	"bench-lab":        measurement,
	"bench-real":       measurement,
	"bench-ui":         measurement,
}

const measurement = "it renews figures in docs/develop/performance.md, which a release does not wait for"
