name: Set up
description: Installs the Rust of rust-toolchain.toml and Node, each with a cache.

inputs:
  node-version:
    description: The version of Node, as actions/setup-node takes it. The default is the oldest that we support.
    default: "26"

runs:
  using: composite
  steps:
    - uses: actions-rust-lang/setup-rust-toolchain@v1
      with:
        # RUSTFLAGS would replace the flags with which the build driver compiles the core.
        rustflags: ""
    - uses: actions/setup-node@v6
      with:
        node-version: ${{ inputs.node-version }}
        cache: npm
