name: Set up
description: Installs the Rust of rust-toolchain.toml and Node, each with a cache.

inputs:
  node-version:
    description: The version of Node, as actions/setup-node takes it. The default is the oldest that we support.
    default: "26"

runs:
  using: composite
  steps:
    - uses: actions-rust-lang/setup-rust-toolchain@v2
      with:
        # RUSTFLAGS would replace the flags with which the build driver compiles the core.
        rustflags: ""
        # Only the lints treat warnings as errors, so that a newer compiler cannot break a build.
        build-warnings: ""
    - uses: actions/setup-node@v7
      with:
        node-version: ${{ inputs.node-version }}
        cache: npm
