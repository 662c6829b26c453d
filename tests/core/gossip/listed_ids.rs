//! The lists of payments that pull gossip sends share their rows in the trace.

use bivouac::gossip::ledger;
use bivouac::trace::EventKind;

use crate::support::level;
use crate::support::scenarios::{Pick, finish};

#[test]
fn each_pull_lists_what_its_sender_has_stored_so_far() {
    for seed in level::seeds(600) {
        let mut pick = Pick::new(seed);
        let text = format!(
            "alg=gossip&n={}&payments={}&gossip={}&{}&seed={seed}",
            pick.between(2, 7),
            pick.between(1, 70),
            pick.one_of(&["pull", "push_pull&ttl=1", "uniform_pull"]),
            pick.one_of(&["loss=0.3", "churn=0.2", "delay=900ms&jitter=0.9", "network=p2psimpy"]),
        );
        let run = finish(&text);
        let trace = run.trace();
        let events = trace.events();
        let details = &trace.messages().details;
        let mut stored = vec![Vec::new(); run.scenario().n as usize + 1];
        for (kind, event) in trace.events_of(&[ledger::STORE, EventKind::SEND]) {
            let own = &mut stored[events.node[event] as usize];
            let message = events.message[event] as usize;
            if kind == ledger::STORE {
                own.push(events.subject_id[event]);
            } else if trace.descriptions().kind(message) == "known" {
                let rows = &trace.contents()[details.contents[message] as usize..];
                let listed = rows[..details.count[message].into()].iter().map(|&(id, _)| id);
                assert_eq!(&listed.collect::<Vec<_>>(), own, "{text}: message {message}");
            }
        }
    }
}

#[test]
fn ten_times_the_payments_need_about_ten_times_the_rows() {
    let rows = |payments| {
        finish(&format!("alg=gossip&n=4&gossip=pull&payments={payments}")).trace().contents().len()
    };
    assert!(rows(300) < 15 * rows(30), "{} and {}", rows(30), rows(300));
}
