# Proposes updates once a month, in one pull request for each package manager.
version: 2

updates:
  - package-ecosystem: cargo
    directories: [/, /tests/fuzz]
    schedule:
      interval: monthly
    groups:
      crates:
        patterns: ["*"]

  - package-ecosystem: npm
    directories: [/]
    schedule:
      interval: monthly
    ignore:
      # CONTRIBUTING.md says why.
      - dependency-name: "@playwright/test"
    groups:
      npm-packages:
        patterns: ["*"]

  - package-ecosystem: pip
    directories: [/crate/python, /crate/xtask]
    schedule:
      interval: monthly
    groups:
      python-packages:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
