# Updates the product's Go module, which Dependabot cannot. It runs no code of the dependencies.
name: Update dependencies

on:
  schedule:
    - cron: "41 5 * * 1"
  workflow_dispatch:

permissions: {}

jobs:
  update:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
      pull-requests: write
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true
          cache: false
      - run: make update
      - name: Open a pull request, unless the last one is still open
        if: ${{ !cancelled() }} # when one module fails, the others are still updated
        env:
          GH_TOKEN: ${{ github.token }}
          BRANCH: update-go-modules
          TITLE: Update the Go dependencies
        run: |
          open=$(gh pr list --head "$BRANCH" --json isCrossRepository --jq 'any(.isCrossRepository | not)')
          if [ "$open" = true ] || git diff --quiet; then
            exit 0
          fi
          git -c user.name='github-actions[bot]' -c user.email='github-actions[bot]@users.noreply.github.com' \
            commit --message "$TITLE" go.mod go.sum
          git push --force origin "HEAD:refs/heads/$BRANCH"
          gh pr create --head "$BRANCH" --title "$TITLE" --body "The result of make update. Close and reopen this to start CI."
