version: 2
updates:
  - package-ecosystem: cargo
    directories: [/, /benches/peers, /tests/mutants]
    schedule:
      interval: monthly
    # Their stored bytes or their behaviour under faults are checked by hand before an update.
    ignore:
      - dependency-name: bincode
      - dependency-name: sled
    groups:
      # Its four crates are pinned to one version. Run `scripts/simulate --bugs` and `scripts/upgrade` before an update.
      openraft:
        patterns: ["openraft*"]
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directories: [/tests/browser, /tests/lint]
    schedule:
      interval: monthly
    groups:
      test-tools:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
