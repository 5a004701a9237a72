# Checks of the web UI. They need Node.js 20 or later; test-ui and bench-ui also need Chromium.
UI_TOOLS = test/ui/node_modules/.package-lock.json
UI_BIOME = cd test/ui && node_modules/.bin/biome check --error-on-warnings . ../../redfish/ui/static
UI_ENV   = KUBEVIRT_REDFISH='$(CURDIR)/bin/kubevirt-redfish' KUBEVIRT_REDFISH_FULL='$(CURDIR)/bin/kubevirt-redfish-full'

$(UI_TOOLS): test/ui/package.json test/ui/package-lock.json
	cd test/ui && npm ci --ignore-scripts --no-audit --no-fund

.PHONY: lint-ui
lint-ui: $(UI_TOOLS) console-libraries ## lint and type-check the web UI and its tests
	$(UI_BIOME)
	test/ui/node_modules/.bin/tsc -p test/ui

.PHONY: fmt-ui
fmt-ui: $(UI_TOOLS) ## format the web UI and its tests
	$(UI_BIOME) --write

.PHONY: test-ui
test-ui: $(UI_TOOLS) build build-full ## test the web UI and the consoles in headless Chromium
	$(UI_ENV) node --test --test-concurrency=2 --test-reporter=spec test/ui/*.test.js

.PHONY: bench-ui
bench-ui: $(UI_TOOLS) build ## measure the web UI's size, and its list of 10,000 systems, against their limits
	$(UI_ENV) node test/ui/bench.js
