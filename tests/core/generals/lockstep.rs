//! In lockstep, the generals act only between rounds, and all rounds are equally long.

use bivouac::trace::{EventKind, Outcome};
use bivouac::{Run, Tick};
use serde_json::{Value, json};

use crate::support::level;
use crate::support::scenarios::{Pick, buffer, choices, finish};

#[test]
fn messages_leave_when_their_round_begins_and_arrive_before_it_ends() {
    for seed in level::seeds(5_000) {
        let mut pick = Pick::new(seed);
        let n = pick.between(2, 7);
        let m = pick.between(0, (n - 2).min(3));
        let text = format!(
            "v=2&alg={}&n={n}&m={m}&t=1&faulty=random&strategy={}&messengers=lockstep&{}&{}&{}&seed={seed}",
            pick.one_of(&["om", "sm"]),
            pick.one_of(choices("om", "strategy")),
            pick.one_of(&[
                "delay=1us",
                "delay=7us",
                "delay=9s",
                "latency=1ms,9ms,2ms,1us",
                "network=p2psimpy"
            ]),
            pick.one_of(&["jitter=0", "jitter=0.2", "jitter=0.9"]),
            pick.one_of(&["loss=0", "loss=0.3", "channels=fifo"]),
        );
        let run = finish(&text);
        let trace = run.trace();
        let length = run.rounds()[0].to;
        let ends: Vec<_> = (1..=Tick::from(m) + 1).map(|round| round * length).collect();
        assert_eq!(run.rounds().iter().map(|it| it.to).collect::<Vec<_>>(), ends, "{text}");
        let messages = trace.messages();
        for (id, &round) in messages.round.iter().enumerate() {
            let end = Tick::from(round) * length;
            assert_eq!(messages.departed.at(id), end - length, "{text}");
            assert!(messages.arrived.at(id) < end, "{text}");
        }
        let decisions = trace.events_of(&[EventKind::DECIDE]);
        let ticks: Vec<_> = decisions.map(|(_, event)| trace.events().time.at(event)).collect();
        assert_eq!(ticks, vec![ends[m as usize]; n as usize - 1], "{text}");
    }
}

fn broken_assumptions(run: &Run) -> Value {
    let bytes = buffer(run);
    let mut values = serde_json::Deserializer::from_slice(&bytes[12..]).into_iter::<Value>();
    values.next().expect("a header").expect("JSON")["broken_assumptions"].take()
}

/// The only message takes 10 ms, and its round 10.5 ms.
#[test]
fn a_message_after_its_round_is_late_is_ignored_and_breaks_an_assumption() {
    for algorithm in ["om", "sm"] {
        for (delay, outcome, decision, broken) in [
            (499, Outcome::Delivered, "a", json!([])),
            (500, Outcome::Late, "r", json!([{ "name": "in_round" }])),
        ] {
            let text = format!(
                "v=2&alg={algorithm}&n=2&messengers=lockstep&jitter=0&schedule=delay-0-to-1-by-{delay}us"
            );
            let run = finish(&text);
            assert_eq!(run.trace().messages().outcome, [outcome as u8], "{text}");
            assert_eq!(json!(run.report())["plan"], decision, "{text}");
            assert_eq!(broken_assumptions(&run), broken, "{text}");
        }
    }
}

#[test]
fn a_time_limit_between_two_rounds_breaks_an_assumption() {
    for army in ["alg=om&n=4&m=1", "alg=sm&n=3&faulty=0&strategy=split"] {
        let text = format!("v=2&{army}&messengers=lockstep&until=12.5ms");
        assert_eq!(broken_assumptions(&finish(&text)), json!([{ "name": "timely" }]), "{text}");
    }
}
