//! Prints the TypeScript declarations of the data that the page gets, for `cargo xtask types`.

fn main() {
    print!("{}", bivouac::types::declarations());
}
