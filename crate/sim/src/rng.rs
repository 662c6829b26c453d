//! The source of all randomness in a simulation.
//!
//! A draw is a hash of the seed, a [`Purpose`], and counters that identify the occasion, such as a
//! path, a receiver or a round. There is no shared generator state, so adding a draw in one place
//! changes no other random number, and existing links keep their runs. For the same reason,
//! samplers that need many numbers get a stream of their own.

use rand::rngs::ChaCha8Rng;
use rand::{Rng, SeedableRng, TryRng};
use std::convert::Infallible;

/// What a random number is used for, such as jitter or a coin toss. Draws with different purposes
/// are independent. All purposes are listed here, so that no number is used twice. Never change a
/// number, because that would change existing runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Purpose(u64);

impl Purpose {
    /// Draws the number of Byzantine nodes, for the setting `t=random`.
    pub const FAULTY_COUNT: Self = Self(1);
    /// Draws the commander's order, for the setting `order=random`.
    pub const COMMANDER_ORDER: Self = Self(2);
    /// Draws what a Byzantine node sends.
    pub const LIE: Self = Self(3);
    /// Draws the random variation in a message's travel time.
    pub const JITTER: Self = Self(4);
    /// Draws whether a message is lost.
    pub const LOSS: Self = Self(5);
    /// Draws the edges of a random graph.
    pub const TOPOLOGY: Self = Self(6);
    /// Draws the nodes to which a client is linked.
    pub const CLIENT_LINKS: Self = Self(7);
    /// Draws the input value of a node.
    pub const INPUT: Self = Self(8);
    /// Draws the fixed order in which nodes vote.
    pub const TURN_ORDER: Self = Self(9);
    /// Draws a node's coin tosses.
    pub const COIN: Self = Self(10);
    /// Draws the value with which a node breaks a tie.
    pub const TIE_BREAK: Self = Self(11);
    /// Draws which messages a receiver misses in a phase.
    pub const MISS: Self = Self(12);
    /// Derives the seed of each run of a sweep.
    pub const SWEEP: Self = Self(13);
    /// Draws the ids of the faulty nodes.
    pub const FAULTY_IDS: Self = Self(14);
    /// Draws the travel time of a message between two regions.
    pub const LATENCY: Self = Self(15);
    /// Draws the region of a node.
    pub const REGION: Self = Self(16);
    /// Draws how long a receiver takes to validate a message.
    pub const VALIDATION: Self = Self(18);
    /// Draws the periods in which a node is offline.
    pub const CHURN: Self = Self(19);
    /// Draws the nodes with which a node gossips.
    pub const GOSSIP: Self = Self(20);
    /// Draws when a node's timers expire for the first time.
    pub const TIMER: Self = Self(21);
    /// Draws the amounts and hashes of payments.
    pub const PAYMENT: Self = Self(22);
    /// Draws the time until a miner wins, or the winners of a slot.
    pub const LOTTERY: Self = Self(23);
    /// Draws the numbers of a program's `random` module.
    pub const PROGRAM: Self = Self(26);
    /// Draws the neighbours whose votes a node counts.
    pub const SAMPLE: Self = Self(27);
    /// Draws the node of each turn, for the setting `update=random`.
    pub const RANDOM_TURN: Self = Self(28);
    /// Draws whether noise replaces a vote, and with which value.
    pub const NOISE: Self = Self(29);
    /// Draws when and where the client of a replicated log makes a request.
    pub const LOG_REQUEST: Self = Self(40);
    /// Draws a client's commands: the pause before each, the node that it asks first, and the
    /// operation.
    pub const COMMAND: Self = Self(41);
    /// Draws the choices of the checker's random search.
    pub const SEARCH: Self = Self(100);
    /// Draws the settings and the seed of an exercise.
    pub const EXERCISE: Self = Self(101);
}

/// Returns 64 uniformly random bits that depend only on `seed`, `purpose` and `counters`. Use
/// [`below`] to turn them into a number in a range.
pub fn draw(seed: u64, purpose: Purpose, counters: &[u64]) -> u64 {
    start_draw(seed, purpose).then_all(counters).bits()
}

/// Begins a random draw by hashing `seed` and `purpose`. The caller then mixes in the counters that
/// identify the occasion, such as a round and a node id.
pub fn start_draw(seed: u64, purpose: Purpose) -> DrawState {
    DrawState::new(seed, purpose.0)
}

/// Maps 64 random `bits` to an integer in `0..limit`.
///
/// This multiplies and shifts, with a bias of at most `limit` in 2^64. Limits below 2^32 take a
/// path without 128-bit arithmetic, which is slow in WebAssembly.
#[inline]
pub fn below(limit: u64, bits: u64) -> u64 {
    if limit >> 32 == 0 {
        let high = bits >> 32;
        let low = bits & 0xffff_ffff;
        return (high * limit + ((low * limit) >> 32)) >> 32;
    }
    ((u128::from(bits) * u128::from(limit)) >> 64) as u64
}

/// How many of the 2^64 possible draws [`below`] maps to less than `bound`, for this `limit`. They are
/// the smallest draws, so a loop can compare with this number instead of calling `below`.
pub fn draws_below(limit: u64, bound: u64) -> u128 {
    (u128::from(bound) << 64).div_ceil(limit.into())
}

/// A sequence of draws that differ in their last counter, for samplers that need an unknown number
/// of them.
#[derive(Clone, Debug)]
pub struct Draws {
    state: u64,
    next: u64,
}

impl Draws {
    /// Starts the sequence that is identified by `seed`, `purpose` and `counters`.
    pub fn new(seed: u64, purpose: Purpose, counters: &[u64]) -> Self {
        Self { state: draw(seed, purpose, counters), next: 0 }
    }

    /// Draws up to `count` distinct numbers below `limit`. This is a partial Fisher-Yates shuffle
    /// that stores only the swapped entries, so its cost does not depend on `limit`.
    pub fn distinct(&mut self, limit: usize, count: usize) -> impl Iterator<Item = usize> {
        let mut moved = std::collections::BTreeMap::new();
        (0..limit.min(count)).map(move |index| {
            let other = index + below((limit - index) as u64, self.next_u64()) as usize;
            let displaced = moved.get(&index).copied().unwrap_or(index);
            moved.insert(other, displaced).unwrap_or(other)
        })
    }

    /// Draws a uniformly random number in `[0, 1)`, in steps of 2^-53.
    pub fn fraction(&mut self) -> f64 {
        (self.next_u64() >> 11) as f64 / (1_u64 << 53) as f64
    }

    /// Draws the next 64 uniformly random bits.
    pub fn next_u64(&mut self) -> u64 {
        self.next += 1;
        mix(self.state ^ mix(self.next - 1))
    }
}

impl TryRng for Draws {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok((self.next_u64() >> 32) as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(Draws::next_u64(self))
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        for chunk in bytes.chunks_mut(8) {
            chunk.copy_from_slice(&self.next_u64().to_le_bytes()[..chunk.len()]);
        }
        Ok(())
    }
}

/// Creates a conventional random number generator for `seed` and `purpose`. It gives the same
/// numbers on every machine.
fn seeded_generator(seed: u64, purpose: Purpose) -> ChaCha8Rng {
    let mut key = [0; 32];
    for (index, chunk) in key.as_chunks_mut::<8>().0.iter_mut().enumerate() {
        chunk.copy_from_slice(&draw(seed, purpose, &[index as u64]).to_le_bytes());
    }
    ChaCha8Rng::from_seed(key)
}

/// A stream of random numbers for one sampler.
#[derive(Debug)]
pub struct Stream(ChaCha8Rng);

impl Stream {
    /// Creates the stream for `seed` and `purpose`.
    pub fn new(seed: u64, purpose: Purpose) -> Self {
        Self(seeded_generator(seed, purpose))
    }

    /// Draws a random integer in `0..limit`.
    pub fn below(&mut self, limit: u64) -> u64 {
        below(limit, self.0.next_u64())
    }

    /// Puts a list in random order (Fisher and Yates).
    pub fn shuffle<T>(&mut self, list: &mut [T]) {
        for last in (1..list.len()).rev() {
            list.swap(last, self.below(last as u64 + 1) as usize);
        }
    }
}

/// The intermediate hash state of a draw, into which more counters can be mixed. When many draws
/// differ only in their last counter, this lets them share the hashing of the others.
#[derive(Clone, Copy, Debug)]
pub struct DrawState(u64);

/// A counter that is already hashed, so that many draws can share that work.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counter(u64);

impl Counter {
    /// Hashes `counter` for use with [`DrawState::then`].
    #[inline]
    pub fn new(counter: u64) -> Self {
        Self(mix(counter))
    }
}

impl DrawState {
    /// Starts a draw from a seed and the number of a [`Purpose`].
    #[inline]
    pub fn new(seed: u64, purpose: u64) -> Self {
        Self(mix(seed ^ mix(purpose)))
    }

    /// Mixes one more counter into the draw.
    #[inline]
    #[must_use]
    pub fn then(self, counter: Counter) -> Self {
        Self(mix(self.0 ^ counter.0))
    }

    /// Mixes several counters into the draw, in order.
    #[inline]
    #[must_use]
    pub fn then_all(self, counters: &[u64]) -> Self {
        counters.iter().fold(self, |draw_state, &counter| draw_state.then(Counter::new(counter)))
    }

    /// Finishes the draw and returns its 64 random bits.
    #[inline]
    pub fn bits(self) -> u64 {
        self.0
    }
}

/// The finaliser of `SplitMix64` (Steele, Lea, Flood 2014), preceded by its increment so that zero
/// is no fixed point.
#[inline]
pub(crate) fn mix(word: u64) -> u64 {
    let mut bits = word.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draw_depends_on_seed_purpose_and_every_counter() {
        let base = draw(1, Purpose::LIE, &[2, 3]);
        assert_eq!(base, draw(1, Purpose::LIE, &[2, 3]));
        let others = [
            draw(2, Purpose::LIE, &[2, 3]),
            draw(1, Purpose::LOSS, &[2, 3]),
            draw(1, Purpose::LIE, &[3, 2]),
            draw(1, Purpose::LIE, &[2]),
        ];
        assert!(others.iter().all(|&other| other != base));
    }

    #[test]
    fn below_is_the_upper_half_of_the_product_whatever_the_limit() {
        for step in 0..2_000 {
            let bits = draw(7, Purpose::COIN, &[step]);
            let limit = draw(7, Purpose::LOSS, &[step]);
            let limit = limit >> (step % 64);
            let product = u128::from(bits) * u128::from(limit);
            assert_eq!(below(limit, bits), (product >> 64) as u64, "{bits} below {limit}");
        }
        assert_eq!(below(u32::MAX.into(), u64::MAX), u64::from(u32::MAX) - 1);
    }

    #[test]
    fn the_draws_below_a_bound_end_where_below_reaches_it() {
        for limit in [2, 3, 7, 9, 1_000_000] {
            assert_eq!((draws_below(limit, 0), draws_below(limit, limit)), (0, 1 << 64));
            for bound in [1, limit / 2, limit - 1] {
                let first = draws_below(limit, bound) as u64;
                assert_eq!([below(limit, first - 1), below(limit, first)], [bound - 1, bound]);
            }
        }
    }

    #[test]
    fn below_covers_its_range_evenly() {
        let mut counts = [0_u32; 5];
        for i in 0..50_000 {
            counts[below(5, draw(7, Purpose::JITTER, &[i])) as usize] += 1;
        }
        assert!(counts.iter().all(|&count| (9_500..10_500).contains(&count)), "{counts:?}");
    }
}
