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
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: .ci/run --list | jq -Rnr '"stages=\([inputs])"' >>"$GITHUB_OUTPUT"

  check:
    needs: list
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # Debian 13 with Python.  .ci/run installs Clang 22, and needs privileges for its mounts and namespaces.
    container:
      image: python:3.15-trixie
      options: --init --privileged
    env:
      XDG_CACHE_HOME: /var/cache/ci
      CCACHE_MAXSIZE: 800M # all jobs share the repository's 10 GB
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the releases stage builds the latest release from the history
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache/restore@v6
        with:
          path: /var/cache/ci/fedcat
          key: ${{ matrix.stage }}-${{ github.sha }}
          restore-keys: ${{ matrix.stage }}-
      # The runner's user owns the clone and the default home directory, which git and Firefox refuse for root.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: HOME=/root .ci/run "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
      # The objects are worth keeping even if a test has failed.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() }}
        with:
          path: /var/cache/ci/fedcat
          key: ${{ matrix.stage }}-${{ github.sha }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.stage }}
          path: |
            build-check/**/*.log
            build-sanitize/**/*.log
