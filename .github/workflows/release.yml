# A tag such as v4.0.0 makes a release with the files that `cargo xtask release` packs on each
# system, if all tests pass.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  pack:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/setup
      - uses: actions/setup-python@v5
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: crate/*/*requirements.txt
      - run: cargo xtask release
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ runner.os }}
          path: target/release-files

  publish:
    needs: [test, pack]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
      - name: Join the files, with the site and embed.html from Linux
        run: |
          mkdir files
          for system in Windows macOS Linux; do cp "$system"/* files; done
          cd files
          rm NOTES.md SHA256SUMS
          sha256sum bivouac-* embed.html > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --notes-file Linux/NOTES.md files/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
