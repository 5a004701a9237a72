version: 2
updates:
  # Dependabot runs `go get`, which fails in the root: it ignores the replacement in go.work. workflows/update.yaml
  # updates that module. The modules under test/ pin the versions that the product is tested against.
  - package-ecosystem: gomod
    directories: [/tools, /tools/dist, /tools/helm, /tools/vuln]
    schedule:
      interval: monthly
    allow:
      - dependency-type: direct
      # go.mod marks a tool's module as indirect.
      - {dependency-name: github.com/golangci/golangci-lint/v2, dependency-type: all}
      - {dependency-name: golang.org/x/vuln, dependency-type: all}
      - {dependency-name: helm.sh/helm/v4, dependency-type: all}
      - {dependency-name: sigs.k8s.io/controller-tools, dependency-type: all}
    groups:
      tools:
        patterns: ["*"]

  - package-ecosystem: npm
    directories: [/tools/site, /tools/ui, /test/ui]
    schedule:
      interval: weekly
    groups:
      xterm:
        patterns: ["@xterm/*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
