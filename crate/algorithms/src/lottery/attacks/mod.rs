//! What Byzantine miners do.

pub(super) mod pool;
mod selfish_mining;
