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
  verify:
    strategy:
      fail-fast: false
      matrix:
        # As `scripts/verify --parts` lists them.
        part:
          - browser
          - faults
          - lints
          - servers
          - tests
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The checks install Debian's packages. Power cuts and full disks need loop devices and mounts.
    container:
      image: rust:1.100-bookworm
      options: --init ${{ matrix.part == 'faults' && '--privileged --volume /dev:/dev' || '' }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy rustfmt
      # All parts but one share a build, and `tests` has the most of it.
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ matrix.part == 'lints' && 'lints' || 'ci' }}
          save-if: ${{ github.ref == 'refs/heads/main' && (matrix.part == 'lints' || matrix.part == 'tests') }}
      - run: .ci/run --part ${{ matrix.part }}
        env:
          # The cache keeps only what cargo has put into target/.
          MESTO_TOOLS_DIR: /opt/mesto-tools

  # The README's two commands, and a restart, with the system's own bash and tools.
  readme:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - uses: Swatinem/rust-cache@v2
        with:
          save-if: ${{ github.ref == 'refs/heads/main' }}
      - run: |
          /bin/bash scripts/cluster up --quick --large
          /bin/bash scripts/cluster kill 1
          /bin/bash scripts/cluster start 1
          /bin/bash scripts/cluster status
          /bin/bash scripts/cluster down
      - run: cargo test --locked --no-fail-fast
