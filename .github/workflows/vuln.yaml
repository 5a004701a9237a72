# Vulnerabilities are published without any commit here, so this runs on a schedule.
name: Vulnerabilities

on:
  schedule:
    - cron: "23 5 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  govulncheck:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true # the toolchain that a release would use
      - run: make vuln VULNDB=https://vuln.go.dev
