name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  # The steps of .ci/run, and the contract. That script refuses to run without DMTF's schemas, which a fork may not have.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    defaults:
      run:
        working-directory: source
    steps:
      - uses: actions/checkout@v6
        with:
          path: source
          fetch-depth: 0 # test-releases builds earlier commits
          persist-credentials: false
      - name: Check out the Redfish schemas
        if: vars.REDFISH_SCHEMA_REPOSITORY != ''
        uses: actions/checkout@v6
        with:
          repository: ${{ vars.REDFISH_SCHEMA_REPOSITORY }}
          path: redfish-schemas
          persist-credentials: false
      - name: Set REDFISH_SCHEMA_DIR
        run: |
          if [ -d "$GITHUB_WORKSPACE/redfish-schemas" ]; then
            echo "REDFISH_SCHEMA_DIR=$GITHUB_WORKSPACE/redfish-schemas" >>"$GITHUB_ENV"
          else
            echo "::warning::REDFISH_SCHEMA_REPOSITORY is not set: responses are not checked against DMTF's schemas"
          fi
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache-dependency-path: source/**/go.sum
      - run: make verify
      - run: make test
      - run: make test-limits
      - run: make test-releases
      - run: make test-chart test-alerts
      - run: make lint
      - run: make lint-ui test-ui
        env:
          CHROMIUM: /usr/bin/google-chrome
      - run: make race-product
      - name: Allow the user namespaces that the lab tests create
        run: sudo sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/lab
      - run: make test-lab-contract

  dist:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache-dependency-path: |
            go.sum
            tools/*/go.sum
      - run: make test-dist site
