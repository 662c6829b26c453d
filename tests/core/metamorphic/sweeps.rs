//! A sweep keeps no trace, and only counts the copies of a block that a miner already has. Its
//! results must be those of the run that records everything.

use bivouac::trace::Record;
use bivouac::{Run, Scenario};

use super::random_scenarios::{Generator, SCENARIOS};
use crate::support::level;
use crate::support::scenarios::{parse, with};

/// Without jitter many messages arrive in one tick, and with much of it blocks overtake their
/// parents. The limits end a run while copies are under way, and a long run counts them in batches.
const CONDITIONS: [&str; 16] = [
    "jitter=0",
    "jitter=0.9",
    "jitter=0.9&block_time=5ms",
    "jitter=0&block_time=10ms",
    "jitter=0.9&loss=0.2",
    "jitter=0&loss=0.5",
    "churn=0.3",
    "jitter=0.9&channels=fifo",
    "latency=1ms,9ms,10ms,2ms",
    "network=p2psimpy",
    "jitter=0&until=100ms",
    "until=137ms",
    "jitter=0.5&gamma=1",
    "gamma=0.5",
    "blocks=200&block_time=20ms",
    "blocks=200&block_time=20ms&jitter=0.9&loss=0.2",
];

/// Leaves out what a sweep does not compute: the digest, and the verdicts on single payments.
fn report(scenario: &Scenario, record: Record) -> serde_json::Value {
    let report = Run::start_in_engine_unchecked(scenario.clone(), record).finish().report();
    let mut json = serde_json::to_value(report).unwrap();
    json["digest"].take();
    json["payments"].take();
    json
}

#[test]
fn a_lottery_has_the_same_report_in_a_sweep_as_with_its_trace() {
    for seed in level::seeds(10 * SCENARIOS) {
        let mut generator = Generator::new("lottery", seed);
        let mut text = with(&generator.scenario(), generator.pick.one_of(&CONDITIONS));
        if text.contains("churn") || text.contains("p2psimpy") {
            text = text.replace("draw=manual", "draw=exponential");
        }
        if seed.is_multiple_of(3) {
            text = with(&text, &generator.schedule(40));
        }
        let mut scenario = parse(&text);
        if seed.is_multiple_of(7) {
            scenario.message_limit = generator.pick.between(20, 200).into();
        }
        assert_eq!(
            report(&scenario, Record::TotalsWithoutDigest),
            report(&scenario, Record::Everything),
            "{text} with at most {} messages",
            scenario.message_limit
        );
    }
}
