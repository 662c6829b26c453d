# A tag such as v3.0.0 makes a release with the files that `cargo xtask release` packs, if they
# pass their tests. These use the Python and the Chromium of the runner.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - run: cargo xtask release
      - run: gh release create "$GITHUB_REF_NAME" --notes-file target/release-files/NOTES.md target/release-files/*
        env:
          GH_TOKEN: ${{ github.token }}
