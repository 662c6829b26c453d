# Tests pull requests and the branch main. Each Monday, it also runs the long tests with new seeds,
# tries the newest Node and Python, and looks for security advisories.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
    inputs:
      long:
        description: Run the weekly tests, but with the usual seeds
        type: boolean

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - uses: actions/setup-python@v7
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: crate/*/*requirements.txt
      - run: cargo xtask test

  lints-and-all-browsers:
    strategy:
      fail-fast: false
      matrix:
        part: [rest, chromium-1, chromium-2]
    runs-on: ubuntu-latest
    # A Debian where the build driver may install the browsers.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      # Firefox does not start as root if HOME belongs to another user.
      - run: chown root "$HOME"
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Choose and print new seeds
        if: github.event_name == 'schedule'
        run: echo "FIRST_SEED=$(date +%s)" | tee --append "$GITHUB_ENV" "$GITHUB_STEP_SUMMARY"
      - run: .ci/run --part=${{ matrix.part }} ${{ (inputs.long || github.event_name == 'schedule') && '--long' || '' }}

  deny:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          rust-version: "1.100.1"
          arguments: --workspace
          command: check bans licenses sources

  newest-node-and-python:
    if: inputs.long || github.event_name == 'schedule'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          node-version: latest
      - uses: actions/setup-python@v7
        with:
          python-version: "3.x"
          check-latest: true
      - run: cargo xtask test

  # An advisory can appear on any day, so this job does not run for pull requests.
  advisories:
    if: inputs.long || github.event_name == 'schedule'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          rust-version: "1.100.1"
          arguments: --workspace
          command: check advisories
      - if: ${{ !cancelled() }}
        run: npm audit --package-lock-only
