# Development tasks. `make help` lists them.
GO      ?= go
# The path of a tool that tools/go.mod pins. It is built on first use.
tool     = "$$($(GO) tool -C tools -n $(1))"
VERSION := $(shell tools/version.sh)
LDFLAGS  = -s -w -X github.com/kubevirt-redfish/kubevirt-redfish/internal/version.buildName=$(VERSION)
HELM    ?= "$$($(GO) tool -C tools/helm -n helm)"
LAB      = $(GO) run -C test/lab ./cmd/lab
LAB_DIR ?= $(HOME)/.cache/kubevirt-redfish/lab-state
GENERATE = $(call tool,controller-gen) object crd paths=./controlplane/v1alpha1
MODULES  = . test/lab test/clients/bmclib
GOFILES  = $$(git ls-files --cached --others --exclude-standard '*.go')
FUZZTIME ?= 20s
SEED    ?= 1
SEEDS   ?= 8
FUZZDIRS ?= .
# Without -trimpath, a checkout at another path is compiled again. It is exported for the builds within tests and scripts.
override GOFLAGS := $(filter-out -trimpath,$(or $(GOFLAGS),$(shell $(GO) env GOFLAGS))) -trimpath
export GOFLAGS
# No vet: it would analyze every dependency, and `make lint` runs it.
TESTFLAGS = -count=1 -vet=off -timeout 60m
# GOGC trades memory for CPU time, in the linker as in the tests.
TEST     = GOGC=400 $(GO) test $(TESTFLAGS)
# This uses Go's test cache. test/internal/harness reads TEST_RUN_ID when it starts a subprocess, so such a package always runs.
# The tests mostly wait, so more of them run at once than a small machine has cores.
FAST_TEST = TEST_RUN_ID=$$(date +%s).$$$$ GOGC=400 $(GO) test $(filter-out -count=1,$(TESTFLAGS)) -short -p 4 -parallel 12
# bcrypt's cipher shares no memory between goroutines, and is ten times slower when instrumented.
RACE     = -race -gcflags=golang.org/x/crypto/blowfish=-race=false
# The slowest packages come first, so that the others are linked while they wait.
SLOWEST  = ./test/e2e ./kubevirt ./test/history ./test/process ./test/contract ./test/conformance ./test/compat
ALL      = $(SLOWEST) ./...
# The packages left out have no test that runs with -short and without a lab, and each takes seconds to link.
FAST     = $(SLOWEST) $$($(GO) list -e ./... | grep -vE '/test/(bench|compat/comparison|controlplane|neighbours|real|soak)$$')
# The program that the tests start. Without it, each package builds its own.
E2E_BINARY ?= $(CURDIR)/bin/kubevirt-redfish
# The packages in which concurrent requests share state. CI runs these under the race detector, and the controllers on the lab.
CONCURRENT = ./redfish ./redfish/audit ./auth/... ./cmd/logging ./controlplane/guard ./controlplane/permission \
	./internal/imagesource ./kubevirt/notify \
	$(addprefix ./kubevirt/internal/,apply informer kubeapi media secretstore store)
# Most of the backend's tests send one request at a time. CI runs only these under the race detector, and `make race` all.
RACING_TESTS = Concurrent|Competing|Replica|Watch

.DEFAULT_GOAL = help

##@ Tests (see docs/develop/testing.md)

.PHONY: test
test: build ## run all fast tests that your edits can affect; use this before you commit
	@test -n "$$REDFISH_SCHEMA_DIR" || echo "REDFISH_SCHEMA_DIR is not set: responses are not checked against DMTF's schemas"
	E2E_BINARY='$(E2E_BINARY)' $(FAST_TEST) $(FAST)

# test/suites/table.go lists the slow suites. The program is not started with `go run`, which would not pass SIGTERM on.
SUITES = $(GO) build -o bin/suites ./test/suites && exec bin/suites

.PHONY: test-changed
test-changed: ## run the slow suites that the changes since the commit SINCE need (default: the upstream branch); DRY_RUN=1 only lists them
	@$(SUITES) -since '$(SINCE)' $(if $(filter-out 0,$(DRY_RUN)),-dry-run)

.PHONY: test-full
test-full: ## run all suites that a release needs; DRY_RUN=1 only lists them
	@$(SUITES) -full $(if $(filter-out 0,$(DRY_RUN)),-dry-run)

##@ Every day

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^##@/ {printf "%s%s\n", gap, substr($$0, 5); gap = "\n"} /^[a-z-]+:.*## / {printf "  %-21s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: run
run: build ## build, then serve simulated VMs until Ctrl-C, with flags such as --listen in ARGS
	bin/kubevirt-redfish serve --simulate $(ARGS)

.PHONY: check
check: ## run the fast tests outside test/ that your edits affect; use this while you work
	$(FAST_TEST) $$($(GO) list -e ./... | grep -v '/kubevirt-redfish/test/')

.PHONY: build
build: ## build bin/kubevirt-redfish
	$(GO) build -ldflags '$(LDFLAGS)' -o bin/kubevirt-redfish ./cmd/kubevirt-redfish

.PHONY: lint
lint: ## lint all modules except the lab's programs
	lint=$(call tool,golangci-lint) && for module in $(MODULES); do (cd $$module && "$$lint" run ./...) || exit 1; done

.PHONY: fmt
fmt: ## format all code
	@gofmt -l -w $(GOFILES)

.PHONY: generate
generate: ## regenerate CRDs, manifests, deep copy functions, golden responses and the manual's references
	$(GENERATE) output:crd:dir=manifests/base/crd
	$(MAKE) manifests
	$(TEST) ./redfish -run '^TestGoldenResponses$$' -update
	$(TEST) ./controlplane/vcp -run '^TestGoldenMessages$$' -update
	$(TEST) ./test/docs -run ReferenceIsCurrent -update

.PHONY: verify
verify: verify-manifests ## check formatting, module files and generated code
	@test -z "$$(gofmt -l $(GOFILES))" || { gofmt -l $(GOFILES); exit 1; }
	@tmp=$$(mktemp -d) && trap 'rm -r $$tmp' EXIT && tools/tidy.sh $$tmp && diff $$tmp/go.mod go.mod && diff $$tmp/go.sum go.sum
	@for module in $(filter-out .,$(MODULES)); do $(GO) -C $$module mod tidy -diff || exit 1; done
	$(GO) mod verify
	@tmp=$$(mktemp -d) && trap 'rm -r $$tmp' EXIT && $(GENERATE) output:crd:dir=$$tmp/crd output:object:dir=$$tmp && \
		diff -r $$tmp/crd manifests/base/crd && diff $$tmp/zz_generated.deepcopy.go controlplane/v1alpha1

##@ Slow suites without a cluster

.PHONY: test-long
test-long: ## run the tests of make test at full size
	$(TEST) $(ALL)

.PHONY: test-releases
test-releases: build ## compare this build with the last release on SEEDS sequences of requests, starting with SEED (needs the Git history)
	E2E_BINARY='$(E2E_BINARY)' $(TEST) ./test/compat/comparison -seed $(SEED) -seeds $(SEEDS) $(ARGS)

# The pattern selects no subtest, so the test only builds the release.
.PHONY: releases-compile
releases-compile: ## fill the build cache for test-releases
	$(TEST) ./test/compat/comparison -run '/^$$'

# The life cycle checker has one goroutine.
.PHONY: race
race: ## run the fast tests under the race detector
	$(TEST) $(RACE) -short -parallel 4 -skip '^Test(LifeCycleKeeps|SearchFinds)' $(FAST)

.PHONY: race-product
race-product: ## like race, but only the packages that serve concurrent requests, without exhaustive tables and schema validation
	REDFISH_SCHEMA_DIR= $(TEST) $(RACE) -short -p 3 -skip '^TestEvery(Resource|Operation|Failure|Reset)' $(CONCURRENT)
	$(TEST) $(RACE) -short -run '$(RACING_TESTS)' ./kubevirt

.PHONY: race-compile
race-compile: ## fill the build cache for race-product
	GOGC=400 $(GO) list $(RACE) -export -test ./kubevirt $(CONCURRENT) >/dev/null

.PHONY: build-race
build-race: ## build bin/kubevirt-redfish-race, with the race detector
	$(GO) build $(RACE) -ldflags '-s -w' -o bin/kubevirt-redfish-race ./cmd/kubevirt-redfish

.PHONY: test-chart
test-chart: ## test the Helm chart and the kustomize overlays, without a cluster
	HELM=$(HELM) $(TEST) ./test/chart

# Naming the files avoids building the program, which the package's other tests scrape.
.PHONY: test-alerts
test-alerts: ## test the alerting rules and the dashboard's queries with promtool (downloads it on Debian 12)
	promtool=$$(test/monitoring/promtool.sh) && PROMTOOL=$$promtool $(TEST) test/monitoring/rules_test.go test/monitoring/dashboard_test.go

.PHONY: test-clients
test-clients: ## test with Ironic, Ansible, fence_redfish, redfishtool, pyghmi, gofish and bmclib (downloads them; needs Debian 12 and micromamba)
	root=$$(test/clients/install.sh) && ansible=$$(test/clients/install-ansible.sh) && export CLIENTS_ROOT=$$root && \
		$(TEST) -parallel 10 ./test/clients && \
		ANSIBLE_ROOT=$$ansible $(TEST) -parallel 10 -run ^TestAnsible ./test/clients

.PHONY: fuzz
fuzz: ## run each fuzz target below FUZZDIRS for FUZZTIME
	GO=$(GO) tools/fuzz.sh $(FUZZTIME) $(FUZZDIRS)

##@ Slow suites on the lab, a real Kubernetes and KubeVirt control plane

# It prints the path even if the lab fails to start, so that a shell that evaluates it never keeps the user's own cluster.
.PHONY: lab
lab: ## start a lab for manual use: eval "$(make -s lab)"
	@echo "export KUBECONFIG=$$(cd test/lab && realpath -m $(LAB_DIR))/kubeconfig"
	@$(LAB) up --state $(LAB_DIR) >/dev/null

.PHONY: lab-stop
lab-stop: ## stop that lab
	$(LAB) down --state $(LAB_DIR)

.PHONY: test-lab-self
test-lab-self: ## test the lab itself
	$(LAB) build
	CGO_ENABLED=0 $(GO) test -C test/lab/programs $(TESTFLAGS) -trimpath ./node ./reconcile ./cmd/supervise
	$(GO) test -C test/lab $(TESTFLAGS) ./...

.PHONY: test-lab-contract
test-lab-contract: ## run the contract tests on the lab, and kubectl against the simulator
	KUBECTL="$$($(LAB) build)/kubectl" $(TEST) -run Kubectl ./kubevirt/sim
	LAB=1 $(TEST) ./test/contract

.PHONY: test-lab-flows
test-lab-flows: ## test the Redfish service on the lab, with feature gates on and off
	LAB=1 $(TEST) -run ^TestLab ./test/e2e
	LAB=1 LAB_GATES=off $(TEST) -run '^TestLab(Flows|BootsAnImage|ChangesDiscs)' ./test/e2e

# A creation, a drain, a rollout, a replacement, and the comparison of the predicted pods with KubeVirt's.
MAIN_FLOWS = TheMinimalExampleBecomes|ConcurrentDrainsAreSerialized|AChangeIsRolledOut|ReplaceMovesAMember|PredictedPod

# The argument is a minor version of KubeVirt.
define test-release
LAB_KUBEVIRT=$(1) $(TEST) ./test/contract
LAB_KUBEVIRT=$(1) $(MAKE) test-lab-contract test-lab-flows
LAB_KUBEVIRT=$(1) LAB=1 $(TEST) -run '^Test($(MAIN_FLOWS))' ./test/controlplane
endef

.PHONY: test-lab-older
test-lab-older: ## run the contract tests, the flows and the controller's main flows with KubeVirt 1.8
	$(call test-release,1.8)

.PHONY: test-lab-newer
test-lab-newer: ## run the same with KubeVirt 1.10 on Kubernetes 1.36
	$(call test-release,1.10)

.PHONY: test-lab-guides
test-lab-guides: ## run the commands of the guides and the control plane tutorial on the lab
	$(LAB) build
	$(GO) list -deps -test ./test/e2e ./cmd/kubevirt-redfish >/dev/null # downloads the modules while there is a network
	HELM=$(HELM) LAB=1 LAB_GATES=off test/e2e/isolate.sh env $(TEST) -run ^TestLabGuides ./test/e2e
	test/e2e/isolate.sh env $(TEST) -run ^TestLabTutorial ./test/tutorial

# The product runs only in subprocesses, so the test program itself needs no race detector.
.PHONY: test-lab-controllers
test-lab-controllers: build-race ## test the controllers on several labs at once, under the race detector
	LAB=1 E2E_BINARY="$${E2E_BINARY:-$(CURDIR)/bin/kubevirt-redfish-race}" $(TEST) -timeout 120m -skip '^Test(Platforms|RealTarget)' ./test/controlplane $(ARGS)

.PHONY: test-lab-platforms
test-lab-platforms: ## test installations and a control plane's life with the rules of upstream, OpenShift Virtualization, Harvester and k3s
	LAB=1 $(TEST) -run ^TestPlatforms ./test/controlplane $(ARGS)

.PHONY: test-lab-pool
test-lab-pool: ## have Ironic run the example pool of workers, and Ironic and fence_redfish a control plane (downloads it; needs Debian 12)
	root=$$(test/clients/install.sh) && CLIENTS_ROOT=$$root LAB=1 $(TEST) -run ^TestLab ./test/clients $(ARGS)

HAPROXY = $(CURDIR)/test/internal/targetcluster/haproxy.sh
ETCDCTL = $(CURDIR)/test/internal/targetcluster/etcdctl.sh

.PHONY: test-target-processes
test-target-processes: ## test the health checks and replace against real etcd members and API servers (downloads HAProxy and etcdctl on Debian 12)
	'$(HAPROXY)' -v >/dev/null
	'$(ETCDCTL)' version >/dev/null
	LAB=1 HAPROXY='$(HAPROXY)' ETCDCTL='$(ETCDCTL)' $(TEST) -v -run ^TestRealTarget ./test/controlplane $(ARGS)

.PHONY: test-target-guests
test-target-guests: ## drain, update and repair a kubeadm cluster on real guests (needs root and micromamba)
	'$(HAPROXY)' -v >/dev/null
	LAB_REAL=1 LAB_KUBEADM=1 HAPROXY='$(HAPROXY)' $(TEST) -timeout 90m -v -run ^TestKubeadm ./test/real $(ARGS)

.PHONY: test-neighbours
test-neighbours: build ## test beside real Argo CD, Velero, Traefik and Helm 3, on the lab (builds or downloads them; needs micromamba)
	$(LAB) build
	$(GO) list -deps -test ./test/neighbours >/dev/null # downloads the modules while there is a network
	bin=$$(test/neighbours/install.sh) && export NEIGHBOURS="$$bin" HELM="$$bin/helm" E2E_BINARY='$(E2E_BINARY)' LAB=1 && \
		test/e2e/isolate.sh env $(TEST) ./test/neighbours && \
		$(TEST) ./test/chart && $(TEST) -run ^TestLabHelm ./test/e2e

.PHONY: test-real
test-real: ## test with real guests, virt-handler, QEMU and CDI (needs root)
	LAB_REAL=1 $(TEST) -timeout 150m -v ./test/real

.PHONY: test-real-preflight
test-real-preflight: ## like test-real, but only check that preflight's verdicts come true
	LAB_REAL=1 $(TEST) -v -run ^TestVerdict ./test/real

.PHONY: test-distro
test-distro: ## install Debian on a real guest with debian-installer (needs root)
	LAB_REAL=1 LAB_DISTRO=1 $(TEST) -v -run ^TestDebian ./test/real

##@ Web UI and manual

# Checks of the web UI. They need Node.js 26; test-ui and bench-ui also need Chromium.
UI_TOOLS = test/ui/node_modules/.package-lock.json
UI_BIOME = cd test/ui && node_modules/.bin/biome check --error-on-warnings . ../../redfish/ui/static ../../cmd/cli/webui/login/login.js \
	../../tools/site/.vitepress/config.js ../../tools/site/.vitepress/theme
UI_ENV   = KUBEVIRT_REDFISH='$(CURDIR)/bin/kubevirt-redfish' KUBEVIRT_REDFISH_FULL='$(CURDIR)/bin/kubevirt-redfish-full'

SITE_TOOLS = tools/site/node_modules/.package-lock.json

%/node_modules/.package-lock.json: %/package.json %/package-lock.json
	cd $* && npm ci --ignore-scripts --no-audit --no-fund

.PHONY: run-full
run-full: build-full ## like run, with noVNC and xterm.js (needs npm)
	bin/kubevirt-redfish-full serve --simulate $(ARGS)

.PHONY: build-full
build-full: console-libraries ## build bin/kubevirt-redfish-full, whose web UI has noVNC and xterm.js (needs npm)
	$(GO) build -tags consolelibs -ldflags '$(LDFLAGS)' -o bin/kubevirt-redfish-full ./cmd/kubevirt-redfish

.PHONY: console-libraries
console-libraries: ## copy noVNC and xterm.js, as tools/ui pins them, to redfish/ui/lib (needs npm)
	tools/ui/install.sh

.PHONY: lint-ui
lint-ui: $(UI_TOOLS) $(SITE_TOOLS) console-libraries ## lint and type-check the web UI, its tests and the site's configuration
	$(UI_BIOME)
	test/ui/node_modules/.bin/tsc -p test/ui
	test/ui/node_modules/.bin/tsc -p tools/site

.PHONY: fmt-ui
fmt-ui: $(UI_TOOLS) ## format the web UI and its tests
	$(UI_BIOME) --write

.PHONY: test-ui
test-ui: $(UI_TOOLS) build build-full ## test the web UI and the consoles in headless Chromium
	$(UI_ENV) node --test --test-concurrency=2 --test-reporter=spec test/ui/*.test.js

.PHONY: site
site: $(SITE_TOOLS) ## render the manual to bin/site for the URL path BASE; fails on a broken link (needs npm)
	$(TEST) -run ^TestLinksResolve test/docs/links_test.go test/docs/page_test.go
	cd tools/site && node_modules/.bin/vitepress build --base '$(or $(BASE),/)'

.PHONY: site-serve
site-serve: site ## render the manual and serve it at http://127.0.0.1:4173
	cd tools/site && node_modules/.bin/vite preview --host 127.0.0.1 --outDir ../../bin/site

.PHONY: screenshots
screenshots: $(UI_TOOLS) build-full ## take the manual's pictures from the running product
	$(UI_ENV) node test/ui/screenshots.js docs/images

##@ Soak tests

.PHONY: soak-lifecycle
soak-lifecycle: ## search the life cycle of a VM for broken invariants, with larger bounds than make test
	$(TEST) -v ./kubevirt/internal/checker -run ^TestLifeCycle -soak

.PHONY: soak-service
soak-service: ## run two replicas through outages and kills: 15 minutes, 5,000 VMs, 50 clients, with SEED
	$(TEST) -v ./test/soak -run TestSoak -soak -seed $(SEED) $(ARGS)

.PHONY: soak-rollout
soak-rollout: ## restart two replicas ten times under 200 requests/s, with the shipped and the legacy Deployment
	$(TEST) -v ./test/soak -run TestRollingRestart -soak $(ARGS)

.PHONY: soak-random
soak-random: ## run the randomized concurrency tests at length, with SEED
	$(TEST) $(RACE) -run ^TestRandom ./kubevirt/sim/internal/store -seed $(SEED)
	$(TEST) $(RACE) -run ^TestRandom ./kubevirt/sim -seed $(SEED) -random 60s
	$(TEST) -run ^TestRandom ./test/e2e -seed $(SEED) -steps 50 -scenarios 100 -copies 100
	$(TEST) -run ^TestRandom ./test/history -seed $(SEED) -rounds 60

.PHONY: soak-administrator
soak-administrator: ## have a random administrator do 100 actions on the lab for each of 20 seeds, starting with SEED
	LAB=1 $(TEST) -v ./test/administrator -run ^TestRandom -seed $(SEED) -seeds 20 -steps 100 $(ARGS)

##@ Benchmarks

.PHONY: test-limits
test-limits: build ## check the limits that do not depend on timing: the program's size, allocations, API calls and heap
	E2E_BINARY='$(E2E_BINARY)' $(TEST) -v ./test/bench

# The test of the target cluster's checks is a part of make test. It runs here too, so that one run reports every figure.
.PHONY: bench
bench: test-limits ## run test-limits, and measure times and resident memory against their limits (needs kubectl)
	$(TEST) -v -run '^TestSteadyTargetCausesFewWrites' ./controlplane/target
	$(GO) test -vet=off -run '^$$' -bench . -benchtime 1x -timeout 60m -p 1 ./test/bench ./controlplane/preflight ./controlplane/vcp ./vmpolicy

.PHONY: bench-fence
bench-fence: ## measure fence_redfish during a flood of wrong logins (downloads it; needs Debian 12)
	root=$$(test/clients/install.sh) && CLIENTS_ROOT=$$root $(GO) test -vet=off -run '^$$' -bench . -benchtime 1x ./test/clients

.PHONY: bench-lab
bench-lab: ## measure the time that the controller adds to a maintenance, on the lab
	LAB=1 $(GO) test -vet=off -run '^$$' -bench TimeAdded -benchtime 1x ./test/controlplane

# Runs the benchmark $(1) on a lab of its own with $(2) nodes, of which one is tainted. The heartbeat is virt-handler's, and the grace
# period outlasts the lab's restart with 3,000 VMs.
bench-on-own-lab = state=$$(mktemp -d) && trap '$(LAB) down --state $$state --clean' EXIT && \
	kubeconfig=$$($(LAB) up --state $$state --nodes $(2) --heartbeat 1m --node-grace 5m) && \
	LAB_KUBECONFIG=$$kubeconfig $(GO) test -vet=off -run '^$$' -bench $(1) -benchtime 1x -timeout 60m -v ./test/controlplane

.PHONY: bench-eviction
bench-eviction: ## measure eviction decisions with 1,000 control planes on 30 nodes, on the lab
	$(call bench-on-own-lab,Eviction,31)

.PHONY: bench-commands
bench-commands: ## time the commands for 33 and 330 control planes on 10 nodes, on the lab
	$(call bench-on-own-lab,Commands,11)

.PHONY: bench-real
bench-real: ## measure uploads and ForceOff against curl and KubeVirt, on the real lab (needs root)
	LAB_REAL=1 $(GO) test -vet=off -run '^$$' -bench . -benchtime 1x -timeout 60m -v ./test/real

.PHONY: bench-ui
bench-ui: $(UI_TOOLS) build ## measure the web UI's size, and its list of 10,000 systems, against their limits
	$(UI_ENV) node test/ui/bench.js

##@ Dependencies and generated files

.PHONY: tidy
tidy: ## tidy go.mod and go.sum; use this instead of go mod tidy
	tools/tidy.sh .

# Patch releases keep Kubernetes' libraries at a minor version that KubeVirt's work with. golang.org/x has none.
GET = $$($(GO) list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Indirect}}{{end}}{{end}}' ./cmd/kubevirt-redfish | sort -u | \
	awk '/^golang.org\/x\// {print $$1 "@upgrade"; next} $$2 == "false" {print $$1 "@patch"}')

.PHONY: update
update: ## update the program's dependencies, or only GET=MODULE@VERSION; use this instead of go get
	tools/tidy.sh . $(GET)

.PHONY: manifests
manifests: ## render the kustomize manifests from the Helm chart, and copy the CRDs into it
	manifests/generate.sh $(HELM) manifests

.PHONY: verify-manifests
verify-manifests: ## check that the kustomize manifests agree with the Helm chart
	@tmp=$$(mktemp -d) && trap 'rm -r $$tmp' EXIT && cp -r manifests $$tmp && manifests/generate.sh $(HELM) $$tmp/manifests && \
		diff -r $$tmp/manifests manifests

##@ Releases

# See docs/develop/contributing.md.
MODULES  += tools/dist
PLATFORMS = linux/amd64 linux/arm64 darwin/amd64 darwin/arm64
dist-tool = "$$($(GO) tool -C tools/dist -n $(1))"
# The default needs only the Go module proxy, as the rest of a build does.
VULNDB   ?= golang.org/x/vulndb@latest
DIST      = $(call dist-tool,github.com/kubevirt-redfish/kubevirt-redfish/tools/dist) \
	-go $(GO) -govulncheck "$$($(GO) tool -C tools/vuln -n govulncheck)" -vulndb '$(VULNDB)'
$(if $(filter push push-chart,$(MAKECMDGOALS)),$(if $(IMAGE),,$(error set IMAGE, as in: make push IMAGE=registry.example.com/kubevirt-redfish)))

.PHONY: dist
dist: console-libraries ## write archives, SBOMs, an OCI image, the chart and checksums to dist/, with PLATFORMS, IMAGE and VULNDB (needs npm)
	$(DIST) -version '$(VERSION)' -platforms '$(PLATFORMS)' -image '$(IMAGE)' -ldflags '$(LDFLAGS)' -helm $(HELM)

.PHONY: vuln
vuln: ## fail if the program can call a function with a known vulnerability, according to VULNDB
	$(DIST) -vuln

.PHONY: push
push: PLATFORMS = linux/amd64 linux/arm64
push: dist ## run dist for Linux and push the image as IMAGE:VERSION (needs no container engine)
	tmp=$$(mktemp -d) && trap 'rm -r "$$tmp"' EXIT && tar -xf 'dist/kubevirt-redfish_$(VERSION)_oci.tar' -C "$$tmp" && \
		$(call dist-tool,crane) push "$$tmp" '$(IMAGE):$(VERSION)'
	@printf 'Set these values in the section image of your values.yaml:\n  repository: %s\n  tag: "%s"\n' '$(IMAGE)' '$(VERSION)'

# Helm names the repository after the chart, so in the image's own directory the chart would replace the image.
.PHONY: push-chart
push-chart: push ## run push, and push the chart to charts/kubevirt-redfish beside IMAGE, with flags of helm push in ARGS
	$(HELM) push 'dist/kubevirt-redfish-$(VERSION).tgz' 'oci://$(dir $(IMAGE))charts' $(ARGS)

.PHONY: image
image: ## build the container image (needs a container engine)
	docker build -f Containerfile --build-arg VERSION=$(VERSION) -t kubevirt-redfish:$(VERSION) .

.PHONY: test-dist
test-dist: ## test make dist, make push, the vulnerability scan and go install
	$(GO) test -C tools/dist $(TESTFLAGS) .
	$(TEST) ./test/dist -dist
