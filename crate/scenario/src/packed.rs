//! Compressed ("packed") links. The value of the key `z` is a raw deflate stream in base64url,
//! which contains the other pairs. Links are untrusted, so the decompressed text has a size limit
//! and must not contain another `z`.

use crate::allowed::Allowed;
use crate::error::{InputError, Reason};
use crate::params::{ParamTable, Role};
use crate::text::{self, Pair, TEXT_MAX};
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use base64::{Engine, alphabet};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

/// The key whose value holds the compressed pairs.
const PACKED_KEY: &str = "z";
/// Base64url without padding. The unused bits of the last character are ignored.
const BASE64URL: GeneralPurpose =
    GeneralPurpose::new(&alphabet::URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// Whether `key` must stay outside the compressed part (`z=…`) of a link, as the version and the
/// checksum do.
fn stays_uncompressed(table: &ParamTable, key: &str) -> bool {
    table.role(key) == Some(Role::Text)
}

/// Removes the key `z` from `pairs` and returns its decompressed text. Returns `None` if there is
/// no such key, or if decompression fails, which adds an error to `errors`.
pub(super) fn take_packed_text(
    table: &ParamTable,
    pairs: &mut Vec<Pair>,
    errors: &mut Vec<InputError>,
) -> Option<String> {
    let index = pairs.iter().position(|(key, _)| *key == PACKED_KEY)?;
    let (_, packed) = pairs.remove(index);
    let unpacked = match pairs.iter().find(|(key, _)| !stays_uncompressed(table, key)) {
        Some((key, _)) => Err(damaged_link_error(key, Allowed::UnpackedKeys)),
        None => unpack(packed).map_err(|allowed| damaged_link_error(packed, allowed)),
    };
    unpacked.map_err(|error| errors.push(error)).ok()
}

/// Splits the decompressed text into pairs. Keys that must not be compressed are dropped and
/// reported as errors.
pub(super) fn split_unpacked_pairs<'a>(
    table: &ParamTable,
    unpacked: &'a str,
    errors: &mut Vec<InputError>,
) -> Vec<Pair<'a>> {
    let mut pairs = text::split(unpacked, errors);
    pairs.retain(|(key, _)| {
        let is_allowed = *key != PACKED_KEY && !stays_uncompressed(table, key);
        if !is_allowed {
            errors.push(damaged_link_error(key, Allowed::UnpackedKeys));
        }
        is_allowed
    });
    pairs
}

fn damaged_link_error(got: &str, allowed: Allowed) -> InputError {
    InputError::new(Reason::Damaged, PACKED_KEY, got, allowed)
}

/// Whether the compressed part of a link could not be decompressed, and the link has no other
/// settings. Further errors, such as a missing algorithm, would then only mislead the user.
pub(super) fn is_unusable(table: &ParamTable, pairs: &[Pair], errors: &[InputError]) -> bool {
    let is_damaged = errors.iter().any(|error| error.reason == Reason::Damaged);
    is_damaged && pairs.iter().all(|(key, _)| stays_uncompressed(table, key))
}

/// Decodes and decompresses the value of `z`. The error describes what would have been valid.
fn unpack(packed: &str) -> Result<String, Allowed> {
    let bytes = BASE64URL.decode(packed).map_err(|_| Allowed::WholeLink)?;
    String::from_utf8(inflate(&bytes)?).map_err(|_| Allowed::Utf8)
}

/// Inflates a stream. It must be complete, and nothing may follow it.
fn inflate(stream: &[u8]) -> Result<Vec<u8>, Allowed> {
    let mut out = vec![0; TEXT_MAX];
    let mut state = Box::<DecompressorOxide>::default();
    let (status, read, written) =
        decompress(&mut state, stream, &mut out, 0, TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF);
    match status {
        TINFLStatus::Done if read == stream.len() => {
            out.truncate(written);
            Ok(out)
        }
        TINFLStatus::HasMoreOutput => Err(Allowed::Bytes { max: TEXT_MAX }),
        _ => Err(Allowed::WholeLink),
    }
}
