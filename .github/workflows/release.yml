# A tag such as v5.6.0 makes a release with the files that `cargo xtask release` packs on each system
# whose tests pass. Linux is required, because the site and embed.html are built there.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  pack:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    # A system that hangs must not hold back the others for long.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - name: Compare the tag with the version
        shell: bash
        run: |
          version=$(node --print "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but this version needs the tag v$version."
            exit 1
          fi
      - uses: actions/setup-python@v7
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: crate/*/*requirements.txt
      - run: cargo xtask test
      - run: cargo xtask release
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ runner.os }}
          path: target/release-files

  publish:
    needs: pack
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { name: Linux, path: Linux }
      - uses: actions/download-artifact@v8
        with: { name: macOS, path: macOS }
        continue-on-error: true
      - uses: actions/download-artifact@v8
        with: { name: Windows, path: Windows }
        continue-on-error: true
      - name: Join the files, and say which are missing
        run: |
          mkdir files
          for system in macOS Windows; do
            if [ -f "$system/SHA256SUMS" ]; then
              cp "$system"/* files
            else
              echo "**The command and the wheel for $system are missing,** because their build or tests failed."
              echo
            fi
          done > NOTES.md
          cat Linux/NOTES.md >> NOTES.md
          cp Linux/* files
          cd files
          rm NOTES.md SHA256SUMS
          sha256sum bivouac-* embed.html > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --notes-file NOTES.md files/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
