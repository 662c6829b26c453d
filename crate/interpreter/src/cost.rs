//! How much work is one step. An operation whose time grows with its input takes steps in
//! proportion, so that no step takes much longer than a simple statement.

/// Arguments, variables or constants that are put into their slots.
pub(crate) const SLOTS_PER_STEP: usize = 8;
/// Items of a collection that are moved or passed over, without a look at their values.
pub(crate) const ITEMS_PER_STEP: usize = 16;
/// Bytes of a string that are copied or searched.
pub(crate) const BYTES_PER_STEP: usize = 16;
/// Bytes of a string that are only compared, as in a key.
pub(crate) const COMPARED_BYTES_PER_STEP: usize = 64;
/// Pairs of a byte of a string and a byte that `strip` may remove.
pub(crate) const STRIPPED_PAIRS_PER_STEP: usize = 256;
/// Characters that are decoded from UTF-8.
pub(crate) const CHARS_PER_STEP: usize = 8;
/// Bits of a large integer that are read.
pub(crate) const BITS_PER_STEP: usize = 128;
/// Bits of a large integer that are allocated.
pub(crate) const NEW_BITS_PER_STEP: usize = 64;
/// Entries of the path of a generator that resumes, or bases in a round of the C3 linearization.
pub(crate) const LEVELS_PER_STEP: usize = 4;
