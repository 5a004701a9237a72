# See "Releases" in docs/develop/contributing.md for the variables and the secret.
name: Release

on:
  push:
    tags:
      - v[0-9]+.[0-9]+.[0-9]+
      - v[0-9]+.[0-9]+.[0-9]+-[0-9a-z.]+

permissions: {}

env:
  TAG: ${{ github.ref_name }}

jobs:
  notes:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check the tag against the version, and extract its release notes
        run: tools/release-notes.sh "$TAG" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$TAG" >notes.md
      - uses: actions/upload-artifact@v4
        with:
          name: notes
          path: notes.md
          if-no-files-found: error

  ci:
    needs: notes
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read

  build:
    needs: ci
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: read
      packages: write # to push to GitHub's own registry without a secret
    env:
      IMAGE: ${{ vars.IMAGE }}
      VULNDB: https://vuln.go.dev
    steps:
      - name: Require the repository variable IMAGE
        run: test -n "$IMAGE"
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true
          cache: false # a release uses nothing that another run wrote
      - run: make vuln
      - name: Log in to the registry
        env:
          REGISTRY_USER: ${{ vars.REGISTRY_USER || github.actor }}
          REGISTRY_PASSWORD: ${{ vars.REGISTRY_USER == '' && github.token || secrets.REGISTRY_PASSWORD }}
        run: printenv REGISTRY_PASSWORD | go tool -C tools/dist crane auth login "${IMAGE%%/*}" --username "$REGISTRY_USER" --password-stdin
      - run: make dist push-chart VERSION="${TAG#v}"
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist/
          if-no-files-found: error

  # The only job that can write to the repository. It runs none of the repository's code.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
          path: dist
      - uses: actions/download-artifact@v4
        with:
          name: notes
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: gh release create "$TAG" dist/* --verify-tag --notes-file notes.md --prerelease="$PRERELEASE"
