version: "2"
run:
  timeout: 15m
linters:
  default: none
  enable:
    - bodyclose
    - containedctx
    - cyclop
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - funlen
    - gosec
    - govet
    - importas
    - modernize
    - nestif
    - nilerr
    - noctx
    - nolintlint
    - staticcheck
    - testifylint
    - usetesting
  settings:
    cyclop:
      max-complexity: 15
    funlen:
      lines: 60
      statements: -1
    modernize:
      disable: [embedlit] # Kubernetes objects keep their ObjectMeta, as in the YAML that they stand for
    staticcheck:
      checks: [all, -QF*, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022]
    nolintlint:
      require-explanation: true
      require-specific: true
    forbidigo:
      forbid:
        - pattern: ^(fmt\.Print.*|print|println)$
          msg: write to the streams that main passes on, or log
        - pattern: ^os\.(Getenv|LookupEnv|Environ)$
          msg: only main reads the environment
        - pattern: ^time\.Sleep$
          msg: wait for an event, a queue or a timer
    depguard:
      rules:
        protocol:
          files: ["**/redfish/*.go", "**/auth/*.go", "**/auth/tlscert/*.go", "!$test"]
          deny:
            - pkg: k8s.io
              desc: redfish and auth must not depend on Kubernetes
            - pkg: kubevirt.io
              desc: redfish and auth must not depend on Kubernetes
        retry:
          files: [$all, "!$test"]
          deny:
            - pkg: k8s.io/client-go/util/retry
              desc: it hides context errors; use internal/apiretry
        guest:
          files: ["**/kubevirt/guest/*.go", "!$test"]
          allow: [$gostd]
        testify:
          files: [$test]
          deny:
            - pkg: github.com/stretchr/testify/assert
              desc: use require
    importas:
      alias:
        - {pkg: k8s.io/apimachinery/pkg/apis/meta/v1, alias: metav1}
        - {pkg: k8s.io/apimachinery/pkg/api/errors, alias: apierrors}
        - {pkg: k8s.io/api/core/v1, alias: corev1}
  exclusions:
    rules:
      - path: _test\.go
        linters: [gosec, funlen, cyclop, forbidigo, noctx]
      - path: test/
        linters: [gosec, forbidigo]
formatters:
  enable: [gofmt]
