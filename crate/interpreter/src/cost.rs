//! Defines how much work counts as one interpreter step. An operation whose time grows with its
//! input is charged in proportion, so that no step takes much longer than a simple statement.

/// One step covers storing this many arguments, variables or constants in their slots.
pub(crate) const SLOTS_PER_STEP: usize = 8;
/// One step covers moving or skipping this many items of a collection without inspecting them.
pub(crate) const ITEMS_PER_STEP: usize = 16;
/// One step covers copying or searching this many bytes of a string.
pub(crate) const BYTES_PER_STEP: usize = 16;
/// One step covers comparing this many bytes of a string, as in a key lookup.
pub(crate) const COMPARED_BYTES_PER_STEP: usize = 64;
/// One step covers this many comparisons in `strip`, each between a byte of the string and a byte
/// to remove.
pub(crate) const STRIPPED_PAIRS_PER_STEP: usize = 256;
/// One step covers decoding this many characters from UTF-8.
pub(crate) const CHARS_PER_STEP: usize = 8;
/// One step covers reading this many bits of a large integer.
pub(crate) const BITS_PER_STEP: usize = 128;
/// One step covers allocating this many bits of a large integer.
pub(crate) const NEW_BITS_PER_STEP: usize = 64;
/// One step covers re-entering this many nested blocks when a generator resumes, or examining this
/// many base classes in a round of the C3 linearization.
pub(crate) const LEVELS_PER_STEP: usize = 4;
