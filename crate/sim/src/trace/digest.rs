//! The digest of a run: a 64-bit hash of all its events, independent of how the trace is stored.
//! Equal digests show that a scenario gave the same run on another machine or in another version.
//!
//! It is FNV-1a-64 over the little-endian bytes of each event: tick (8 bytes), kind (1), from (4),
//! to (4), value (1), round (2) and, if the event is about a subject, its number (4).

use super::{Event, NONE};

const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const FNV_PRIME: u64 = 0x0000_0100_0000_01b3;

/// The powers of `FNV_PRIME`.
const FNV_PRIME_POWERS: [u64; 8] = {
    let mut powers = [1_u64; 8];
    let mut power = 1;
    while power < 8 {
        powers[power] = powers[power - 1].wrapping_mul(FNV_PRIME);
        power += 1;
    }
    powers
};

/// The digest of the events so far.
#[derive(Clone, Copy, Debug)]
pub(super) struct Digest(u64);

impl Digest {
    pub(super) fn new() -> Self {
        Self(FNV_OFFSET_BASIS)
    }

    #[inline]
    pub(super) fn add(&mut self, event: &Event) {
        self.add_number(event.time, 8);
        self.add_padded_byte(event.kind.0.into(), 1);
        self.add_number(event.from.into(), 4);
        self.add_number(event.to.into(), 4);
        self.add_padded_byte(event.value.into(), 1);
        self.add_number(event.round.into(), 2);
        if event.subject_id != NONE {
            self.add_number(event.subject_id.into(), 4);
        }
    }

    /// Hashes `number` as `bytes` little-endian bytes. The high bytes that are zero are hashed in
    /// one step.
    #[inline]
    fn add_number(&mut self, mut number: u64, mut bytes: usize) {
        while number >> 16 != 0 {
            self.add_padded_byte(number & 0xff, 1);
            self.add_padded_byte(number >> 8 & 0xff, 1);
            number >>= 16;
            bytes -= 2;
        }
        self.add_padded_byte(number & 0xff, 1);
        self.add_padded_byte(number >> 8, bytes - 1);
    }

    /// Hashes `byte` followed by zero bytes, `bytes` bytes in total. In FNV-1a a zero byte only
    /// multiplies by the prime, so one multiplication by a power covers them all.
    #[inline]
    fn add_padded_byte(&mut self, byte: u64, bytes: usize) {
        self.0 = (self.0 ^ byte).wrapping_mul(FNV_PRIME_POWERS[bytes]);
    }

    /// Formats the digest as sixteen hexadecimal digits.
    pub(super) fn to_hex(self) -> String {
        format!("{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::EventKind;

    /// Compares with plain FNV-1a-64, byte by byte.
    #[test]
    fn the_digest_is_that_of_single_bytes() {
        for step in 0..64 {
            let time = u64::MAX >> step;
            let round = u16::MAX >> (step % 16);
            let from = 7 << (step % 29);
            let to = u32::MAX >> (step % 32);
            let subject_id = step * 1_000_003;
            let kind = EventKind::SEND;
            let value = step as u8;
            let event = Event { time, kind, from, to, value, round, subject_id };
            let mut bytes = time.to_le_bytes().to_vec();
            bytes.push(kind.0);
            bytes.extend([from.to_le_bytes(), to.to_le_bytes()].concat());
            bytes.push(value);
            bytes.extend(round.to_le_bytes());
            bytes.extend(subject_id.to_le_bytes());
            let fnv = bytes.iter().fold(0xcbf2_9ce4_8422_2325, |digest: u64, &byte| {
                (digest ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
            });
            let mut digest = Digest::new();
            digest.add(&event);
            assert_eq!(digest.0, fnv, "step {step}");
        }
    }
}
