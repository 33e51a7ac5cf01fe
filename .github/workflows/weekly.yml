name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

# Both jobs run in Debian 13 with Python, where tools/check installs Clang 22.
jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container:
      image: python:3.15-trixie
      options: --init --cap-add SYS_PTRACE # for LeakSanitizer
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: FUZZ_SECONDS=120 tools/check fuzz
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failing-inputs
          path: |
            build-fuzz/tests/fuzz/found-*
            build-fuzz/tests/fuzz/*.run

  simulator:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container:
      image: python:3.15-trixie
      options: --init
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tools/check --quick sim/sim_chaos # builds the simulator
      # Each run takes the next 1,000 seeds, above those that are run before a release.  A failure prints its seed.
      - run: build-check/tests/sim/sim_chaos --seed "$((10000 + 1000 * GITHUB_RUN_NUMBER))" --seeds 1000
