name: Set up
description: Installs the Rust of rust-toolchain.toml and Node, each with a cache.

runs:
  using: composite
  steps:
    - uses: actions-rust-lang/setup-rust-toolchain@v1
      with:
        # RUSTFLAGS would replace the flags with which the build driver compiles the core.
        rustflags: ""
    - uses: actions/setup-node@v4
      with:
        node-version: 20
        cache: npm
