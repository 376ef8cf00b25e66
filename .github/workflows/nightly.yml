name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        # As `scripts/verify --groups` lists them.
        group:
          - browser
          - clients
          - debug
          - faults
          - fuzz
          - laws
          - lints
          - liveness
          - packages
          - release
          - servers
          - simulation
          - slips
          - tests
          - upgrade-0.1.0
          - upgrade-0.2.0
          - upgrade-0.3.0
          - upgrade-0.4.0
          - upgrade-0.5.0
          - upgrade-0.6.0
          - upgrade-0.7.0
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # These groups need loop devices, mounts, network namespaces or containers of their own.
    container:
      image: rust:1.100-bookworm
      options: >-
        --init
        ${{ contains(fromJSON('["clients", "faults", "liveness", "packages"]'), matrix.group) && '--privileged --volume /dev:/dev' || '' }}
    steps:
      # The upgrade test builds the released commits.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy rustfmt llvm-tools
      # The checks install programs from conda-forge with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/run --long --group ${{ matrix.group }}

  # As a release builds it.
  arm:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 120
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add llvm-tools
      - run: scripts/package packages
      - run: MESTO_BIN=$PWD/target/dist/mesto scripts/steps/smoke

  # The only run of scripts/dist for x86-64 before a release.
  container:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --file packaging/docker/Dockerfile .

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          command: check advisories
