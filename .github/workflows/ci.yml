name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # Debian 12 with Python.  .ci/run installs Clang 22, and needs privileges for its mounts and namespaces.
    container:
      image: python:3.15-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the releases stage builds the latest release from the history
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The runner's user owns the clone and the default home directory, which git and Firefox refuse for root.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: HOME=/root .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            build-check/**/*.log
            build-sanitize/**/*.log
