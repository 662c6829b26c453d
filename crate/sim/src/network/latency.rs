//! How long a message takes between two regions.
//!
//! A round trip has a normal or an inverse gamma distribution, cut off at zero. The samples come
//! from `rand_distr` without std, so they are the same on every machine.

use super::{Latency, Normal};
use crate::rng::Draws;
use crate::{MILLISECOND, Tick, to_milliseconds};
use rand_distr::{Distribution, Gamma, Normal as NormalSampler};

/// Converts milliseconds to ticks, rounding to the nearest tick. Negative times become 0.
pub fn milliseconds_to_ticks(milliseconds: f64) -> Tick {
    libm::round(milliseconds.max(0.0) * MILLISECOND as f64) as Tick
}

/// Draws a sample from the normal distribution with the given mean and standard deviation.
pub(crate) fn sample_normal(mean: f64, deviation: f64, draws: &mut Draws) -> f64 {
    let normal = NormalSampler::new(mean, deviation).expect("a finite deviation, checked before");
    normal.sample(draws)
}

/// Draws a normally distributed duration in ticks. A negative sample is replaced by its absolute
/// value.
pub fn normal_ticks(Normal { mean, sd }: Normal, draws: &mut Draws) -> Tick {
    milliseconds_to_ticks(sample_normal(to_milliseconds(mean), to_milliseconds(sd), draws).abs())
}

impl Latency {
    /// Draws the one-way travel time of a message in ticks, without jitter.
    pub(super) fn sample(self, draws: &mut Draws) -> Tick {
        let round_trip = match self {
            Self::Fixed(ticks) => return ticks,
            Self::Normal { mean, sd } => sample_normal(mean, sd, draws),
            Self::InverseGamma { shape, min, scale } => {
                min + scale / Gamma::new(shape, 1.0).expect("a shape above 0").sample(draws)
            }
        };
        milliseconds_to_ticks(round_trip / 2.0)
    }

    /// A practical upper bound on the one-way travel time in ticks, without jitter. Hardly any
    /// sample exceeds it.
    pub fn max_travel_time(self) -> Tick {
        let round_trip = match self {
            Self::Fixed(ticks) => return ticks,
            Self::Normal { mean, sd } => mean + 10.0 * sd,
            // The mean of scale / Gamma(shape, 1) is scale / (shape - 1). The tail is heavy, hence
            // the factor 40.
            Self::InverseGamma { shape, min, scale } => min + 40.0 * scale / (shape - 1.0),
        };
        milliseconds_to_ticks(round_trip / 2.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Purpose;

    fn round_trip(latency: Latency) -> f64 {
        let sample = |k| latency.sample(&mut Draws::new(7, Purpose::LATENCY, &[k]));
        2.0 * to_milliseconds((0..100_000).map(sample).sum()) / 100_000.0
    }

    #[test]
    fn round_trips_have_the_means_of_their_distributions() {
        let within_ohio =
            round_trip(Latency::InverseGamma { shape: 5.5409, min: 0.333_305, scale: 0.987_249 });
        assert!((within_ohio - 0.550_7).abs() < 0.002, "{within_ohio}");
        let ohio_ireland = round_trip(Latency::Normal { mean: 73.6995, sd: 1.1958 });
        assert!((ohio_ireland - 73.699_5).abs() < 0.02, "{ohio_ireland}");
    }
}
