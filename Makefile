# Everything a developer does here. `make help` lists it.
GO      ?= go
TOOLS    = $(GO) tool -modfile=tools/go.mod
VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)
LDFLAGS  = -s -w -X github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli.version=$(VERSION)
GUEST    = github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest
LAB      = $(GO) run -C test/lab ./cmd/lab
LAB_DIR ?= $(HOME)/.cache/kubevirt-redfish/lab-state
GENERATE = $(TOOLS) controller-gen object crd paths=./controlplane/v1alpha1
FUZZTIME ?= 20s

.DEFAULT_GOAL = help

.PHONY: help
help: ## this list
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sort | awk -F ':.*## ' '{printf "  %-12s %s\n", $$1, $$2}'

.PHONY: build
build: ## the program, in bin/
	CGO_ENABLED=0 $(GO) build -trimpath -ldflags '$(LDFLAGS)' -o bin/kubevirt-redfish ./cmd/kubevirt-redfish

.PHONY: run
run: build ## build, then serve simulated machines (stop with Ctrl-C)
	bin/kubevirt-redfish serve --simulate $(ARGS)

.PHONY: test
test: ## all fast tests: unit, simulator, conformance
	@test -n "$$REDFISH_SCHEMA_DIR" || echo "REDFISH_SCHEMA_DIR is not set: responses are not checked against DMTF's schemas"
	$(GO) test -timeout 30m ./... $(GUEST)

.PHONY: test-lab
test-lab: ## the tests on a real Kubernetes and KubeVirt control plane (builds it first: minutes)
	$(LAB) build
	CGO_ENABLED=0 $(GO) test -C test/lab/programs -trimpath ./node ./reconcile ./cmd/supervise
	KUBECTL="$$($(LAB) build)/controlplane kubectl" $(GO) test -count=1 -run Kubectl ./kubevirt/sim
	$(GO) test -C test/lab -timeout 20m ./...
	LAB=1 $(GO) test -timeout 20m -count=1 ./test/contract
	LAB=1 $(GO) test -timeout 20m -count=1 -run ^TestLab ./test/e2e
	LAB=1 LAB_GATES=off $(GO) test -timeout 20m -count=1 -run '^TestLab(Flows|BootsAnImage|ChangesDiscs)' ./test/e2e
	LAB=1 $(GO) test -timeout 30m -count=1 ./test/controlplane

.PHONY: lab
lab: ## start the control plane for a person; prints KUBECONFIG
	@echo "export KUBECONFIG=$$($(LAB) up --state $(LAB_DIR))"

.PHONY: lab-stop
lab-stop: ## stop it
	$(LAB) down --state $(LAB_DIR)

.PHONY: race
race: ## the fast tests under the race detector, the long ones cut short
	$(GO) test -race -short -timeout 40m ./... $(GUEST)
	$(GO) test -race -count=1 -run '^TestRandomOperations' ./kubevirt/sim -random 60s

.PHONY: lint
lint: ## static checks of all modules but that of the lab's programs
	$(TOOLS) golangci-lint run ./...
	cd kubevirt/guest && $(GO) tool -modfile=../../tools/go.mod golangci-lint run ./...
	cd test/lab && $(GO) tool -modfile=../../tools/go.mod golangci-lint run ./...

.PHONY: fmt
fmt: ## format all code
	gofmt -w $$(git ls-files '*.go')

.PHONY: generate
generate: ## write anew what is made from code: resource definitions, deep copies, the recorded answers of the service
	$(GENERATE) output:crd:dir=manifests/base/crd
	$(GO) test ./redfish -count=1 -run '^TestAnswersAreAsRecorded$$' -update

.PHONY: verify
verify: ## what must not change by building: formatting, module files, what is generated
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); exit 1; }
	@for module in . kubevirt/guest test/lab; do (cd $$module && $(GO) mod tidy -diff) || exit 1; done
	$(GO) mod verify
	@made=$$(mktemp -d) && trap 'rm -r $$made' EXIT && $(GENERATE) output:crd:dir=$$made/crd output:object:dir=$$made && \
		diff -r $$made/crd manifests/base/crd && diff $$made/zz_generated.deepcopy.go controlplane/v1alpha1

.PHONY: fuzz
fuzz: ## each fuzz target for FUZZTIME
	@for target in $$(grep -rlE '^func Fuzz' --include='*_test.go' . | xargs -n1 dirname | sort -u); do \
		for f in $$(grep -rhoE '^func Fuzz[A-Za-z0-9_]+' $$target/*_test.go | awk '{print $$2}'); do \
			echo "$$target $$f"; $(GO) test -C $$target -run '^$$' -fuzz "^$$f\$$" -fuzzminimizetime 20x -fuzztime $(FUZZTIME) || exit 1; \
		done; \
	done

.PHONY: bench
bench: ## what it costs: ratios and exact counts
	$(GO) test -run '^$$' -bench . -benchtime 1x -p 1 ./test/bench ./controlplane/vcp

.PHONY: bench-lab
bench-lab: ## the time that we add to a maintenance, on the lab
	LAB=1 $(GO) test -run '^$$' -bench . -benchtime 1x ./test/controlplane

.PHONY: image
image: ## the container image (needs a container engine)
	docker build -f Containerfile --build-arg VERSION=$(VERSION) -t kubevirt-redfish:$(VERSION) .
