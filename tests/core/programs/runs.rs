//! Programs that readers write, and those of the library. Each program of the library keeps its
//! guarantees within its bound, and breaks them beyond it.

use crate::support::repository::{path, read};
use crate::support::scenarios::choices;
use bivouac::gossip::PaymentReport;
use bivouac::programs::{Output, last_call};
use bivouac::{REGISTRY, Run, RunReport, Scenario, Source, Verdict, describe, preview};
use serde_json::Value;
use std::collections::BTreeMap;

use crate::support::level;
use crate::support::program::scenario;

fn report(text: &str) -> RunReport {
    Run::start_from_text(&REGISTRY, text)
        .unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
        .finish()
        .report()
}

/// The report of a program with these lines in its function `start`.
fn of_start(lines: &str, settings: &str) -> RunReport {
    report(&scenario(&format!("def start(me):\n    {lines}\n"), settings))
}

/// The strategies against programs that only tolerate crashes.
const CRASHES: [&str; 2] = ["crash", "silent"];

/// The scenario with a seed, and with another fault of the same kind for each seed.
fn with_faults(text: &str, seed: u32) -> String {
    let strategy =
        &Scenario::parse(&REGISTRY, text).expect("a scenario").values_by_key()["strategy"];
    let faults: &[&str] =
        if strategy == "crash" { &CRASHES } else { choices("program", "strategy") };
    let fault = faults[seed as usize % faults.len()];
    let kept =
        text.split('&').filter(|it| !it.starts_with("strategy=") && !it.starts_with("seed="));
    format!("{}&strategy={fault}&seed={seed}", kept.collect::<Vec<_>>().join("&"))
}

/// The scenarios of an algorithm of the library: the text of each, and its entry in the file.
fn scenarios_of(name: &str) -> BTreeMap<String, (String, Value)> {
    let file = read(&format!("crate/programs/library/{name}/algorithm.json"));
    let json: Value = serde_json::from_str(&file).expect("JSON");
    let text =
        |entry: &Value| format!("v=2&alg={name}&{}", entry["settings"].as_str().expect("settings"));
    let scenarios = json["scenarios"].as_object().expect("scenarios").iter();
    let parsed = |(key, entry): (&String, &Value)| {
        if let Err(errors) = Scenario::parse(&REGISTRY, &text(entry)) {
            panic!(
                "crate/programs/library/{name}/algorithm.json: the settings of {key}: {errors:#?}"
            );
        }
        (key.clone(), (text(entry), entry.clone()))
    };
    scenarios.map(parsed).collect()
}

/// `BLESS=1` stores the digests, and the settings in their canonical order.
#[test]
fn scenarios_of_the_library_have_their_stored_digests() {
    for name in describe().library.keys() {
        let file = format!("crate/programs/library/{name}/algorithm.json");
        let mut json = read(&file);
        for (key, (text, entry)) in scenarios_of(name) {
            let RunReport { digest, scenario, .. } = report(&text);
            let settings = scenario.splitn(3, '&').last().expect("settings");
            let mut rest = json.split_off(json.find(&format!("\"{key}\": {{")).expect("its key"));
            for (field, value) in [("settings", settings), ("digest", &digest)] {
                let stored = format!("\"{field}\": {}", entry[field]);
                assert!(rest.contains(&stored), "{file}: {key} needs \"{field}\": \"\"");
                rest = rest.replacen(&stored, &format!("\"{field}\": \"{value}\""), 1);
            }
            json += &rest;
        }
        if std::env::var_os("BLESS").is_some() && json != read(&file) {
            // Other tests read the file at the same time.
            let new = path(&format!("{file}.new"));
            std::fs::write(&new, &json).and_then(|()| std::fs::rename(new, path(&file))).unwrap();
        }
        assert_eq!(read(&file), json, "run with BLESS=1 if the change is intended");
    }
}

#[test]
fn an_algorithm_of_the_library_with_another_program_is_the_readers_own() {
    for name in describe().library.keys() {
        let program =
            bivouac::scenario::escape(&read(&format!("crate/programs/library/{name}/program.py")));
        for (text, _) in scenarios_of(name).values() {
            let named = report(&format!("{text}&py={program}"));
            assert_eq!(named.scenario, report(text).scenario);
            let edited = Scenario::parse(&REGISTRY, &format!("{text}&py={program}%23"))
                .unwrap()
                .canonical_text();
            assert!(edited.starts_with("v=2&alg=program&"), "{edited}");
            let own = report(&edited);
            assert_eq!((own.digest, own.verdict), (named.digest, named.verdict), "{text}");
        }
    }
    let edited = Scenario::parse(&REGISTRY, "alg=raft&n=3&strategy=random&py=pass").unwrap();
    assert_eq!(
        edited.canonical_text(),
        "v=2&alg=program&n=3&until=4s&stop=quiet&requests=off&py=pass"
    );
}

#[test]
fn programs_of_the_library_keep_their_guarantees_only_within_their_bounds() {
    for name in describe().library.keys() {
        let scenarios = scenarios_of(name);
        let get = |key| scenarios.get(key).unwrap_or_else(|| panic!("{name} needs {key}"));
        let ((holds, _), (fails, entry)) = (get("holds"), get("fails"));
        for seed in 1..=level::cases(2_000) {
            let settings = with_faults(holds, seed);
            let RunReport { verdict, error, .. } = report(&settings);
            let mut all = verdict.0.iter().map(|(_, verdict)| verdict);
            let kept = all.all(|it| matches!(it, Verdict::Held | Verdict::Vacuous));
            assert!(kept, "{settings}: {verdict:?} {error:?}");
        }
        let broken = entry["violates"].as_str().expect("the property that fails");
        let verdict = report(fails).verdict;
        assert_eq!(verdict[broken], Verdict::Violated, "{name}: {broken} in {fails}");
    }
}

/// Lamport, Shostak and Pease: three generals cannot tolerate a traitor, unless they sign their
/// messages. Here each traitor in turn tries everything that it can send.
#[test]
fn three_generals_who_sign_agree_whatever_a_traitor_sends() {
    let program = read("crate/programs/library/signed-messages/program.py");
    for (traitor, input) in [(0, "a"), (0, "b"), (1, "a"), (1, "b"), (2, "a"), (2, "b")] {
        let others: Vec<u32> = (0..3).filter(|&node| node != traitor).collect();
        for table in 0..9 {
            let lie = |to, says: usize| match ["a", "b"].get(says) {
                Some(value) => format!("alter-{traitor}-to-{to}-round-1-phase-1-says-{value}"),
                None => format!("drop-{traitor}-to-{to}-round-1-phase-1"),
            };
            let lies = [lie(others[0], table % 3), lie(others[1], table / 3)].join(",");
            let settings = format!(
                "n=3&faulty={traitor}&inputs={input},a,b&problem=broadcast&strategy=honest&schedule={lies}"
            );
            let verdict = report(&scenario(&program, &settings)).verdict;
            assert_eq!(verdict["agreement"], Verdict::Held, "{settings}");
            assert_ne!(verdict["validity"], Verdict::Violated, "{settings}");
        }
    }
}

/// Node 0 signs a value, node 1 signs it, too, and passes it on to node 2.
#[test]
fn a_liar_cannot_forge_signatures() {
    let program = "\
def start(me):
    if me.id == 0:
        me.send(1, me.sign('a'))
        SIGNS_MORE

def receive(me, message):
    print(me.id, message.value, message.signers)
    if me.id == 1:
        me.send(2, me.sign(message))
";
    let printed = |signs_more: &str, settings: &str| -> Vec<String> {
        let program = program.replace("SIGNS_MORE", signs_more);
        let output =
            Output::in_report(&report(&scenario(&program, settings))).expect("a program").clone();
        assert_eq!(output.error, None, "{settings}");
        output.printed.into_iter().map(|line| line.text).collect()
    };
    assert_eq!(printed("pass", "n=3"), ["1 a [0]", "2 a [0, 1]"]);
    // Node 2 rejects what node 0 has not signed.
    let lie_of_1 = "n=3&strategy=honest&schedule=alter-1-to-2-round-1-phase-1-says-b";
    assert_eq!(printed("pass", &format!("{lie_of_1}&faulty=1")), ["1 a [0]"]);
    // If node 0 has signed both values, node 1 can choose one. Two liars sign for each other.
    let two_values = printed("me.sign('b')", &format!("{lie_of_1}&faulty=1"));
    assert_eq!(two_values, ["1 a [0]", "2 b [0, 1]"]);
    assert_eq!(printed("pass", &format!("{lie_of_1}&faulty=0,1")), ["1 a [0]", "2 b [0, 1]"]);
    // A liar can sign another value itself.
    let lie_of_0 = "n=3&strategy=honest&faulty=0&schedule=alter-0-to-1-round-1-phase-1-says-b";
    assert_eq!(printed("pass", lie_of_0), ["1 b [0]", "2 b [0, 1]"]);
}

#[test]
fn comments_and_names_do_not_change_the_digest() {
    let plain = "\
def start(me):
    votes = me.input
    me.broadcast(votes)
";
    let other = "\
# A comment.
def start(node):
    x = node.input  # mine
    node.broadcast(x)
";
    let digest = |program| report(&scenario(program, "n=4")).digest;
    assert_eq!(digest(plain), digest(other));
    assert_ne!(digest(plain), digest("def start(me):\n    pass\n"));
}

#[test]
fn errors_of_programs_name_their_line() {
    let wrong = scenario("def start(me):\n    x = (1\n", "n=4");
    let errors = preview(&REGISTRY, &wrong, Source::File).errors;
    assert_eq!((errors[0].code, &*errors[0].key), ("E_PROGRAM", "py"));
    // The first program runs instead, as the default replaces every wrong value.
    let parsed = preview(&REGISTRY, &wrong, Source::File).parsed.expect("a scenario");
    assert_eq!(parsed.scenario, "v=2&alg=program&n=4");
    for (lines, wanted) in [
        ("me.votes.append(1)", "NoNodeAttribute"),
        ("me.shout()", "NoNodeAttribute"),
        ("me.send(9, 'a')", "NotANode"),
        ("me.decide([1] * 100)", "ValueType"),
        ("me.broadcast('a', 'b')", "WrongArgument"),
        ("me.decide('a'); me.decide('b')", "Decided"),
        ("me.round = 0", "Range"),
        ("x = me.sign('a'); x.value = 'b'; me.broadcast(x)", "NotSigned"),
        ("while True: pass", "TooManySteps"),
    ] {
        let fault = of_start(lines, "n=4").error.expect(lines);
        let problem = bivouac::programs::problem_of(&fault.error);
        let allowed = format!("{:?} {problem:?}", fault.error.allowed);
        assert!(allowed.contains(wanted) && allowed.contains("line: 2"), "{lines}: {allowed}");
    }
}

#[test]
fn timers_fields_and_prints_work() {
    let program = "\
def start(me):
    me.count = 0
    me.wake_in(5, 'tick')
    me.send((me.id + 1) % me.n, me.input, kind='hello', list=[1, {'a': (2, None)}])

def receive(me, message):
    print(me.id, message.sender, message.kind, message.list, message.round, message.phase)

def wake(me, name):
    me.count += 1
    print(name, me.now, me.count)
    if me.count < 3:
        me.wake_in(5, name)
    else:
        me.decide('a')
";
    let report = report(&scenario(program, "n=3&jitter=0"));
    let output = Output::in_report(&report).expect("a program");
    assert_eq!(output.error, None);
    let texts: Vec<&str> = output.printed.iter().map(|line| &*line.text).collect();
    assert!(texts.contains(&"1 0 hello [1, {'a': (2, None)}] 1 1"), "{texts:?}");
    assert!(texts.contains(&"tick 15.0 3"), "{texts:?}");
    assert_eq!(report.verdict["termination"], Verdict::Held);
}

#[test]
fn the_last_call_before_a_moment_lists_its_lines_and_variables() {
    let run = Run::start_from_text(&REGISTRY, "v=2&alg=program&n=4&inputs=a,a,b,b")
        .expect("the first program")
        .finish();
    let call = last_call(run.scenario(), 0, Some(2)).expect("a call");
    assert_eq!((call.node, call.tick), (2, 0));
    let end = last_call(run.scenario(), u64::MAX, Some(2)).expect("a call");
    let value = |name: &str| {
        let variable = end.variables.iter().find(|variable| variable.name == name);
        variable.map(|variable| &*variable.value)
    };
    assert_eq!(value("input"), Some("'b'"));
    assert!(value("votes").expect("votes").starts_with('['), "{end:?}");
    assert_ne!(end.lines, [] as [u32; 0]);
}

/// Ongaro and Ousterhout: a leader commits nothing without most of the servers, and these elect
/// another one. Here the first leader keeps one follower.
#[test]
fn without_their_leader_and_one_more_server_three_of_five_elect_a_leader_and_commit() {
    for seed in 1..=level::cases(100) {
        let text = format!("alg=raft&n=5&seed={seed}");
        let run = Run::start_from_text(&REGISTRY, &text).expect("a scenario").finish();
        // The partition begins when the leader sends its first entry.
        let messages = run.trace().messages();
        let fields = Output::in_report(&run.report()).unwrap().message_fields_json.clone();
        let first = fields.iter().position(|fields| fields.contains("prev_log_index"));
        let first = first.expect("a leader");
        let (leader, follower) = (messages.from[first], messages.to[first]);
        let most: Vec<u32> = (0..5).filter(|&id| id != leader && id != follower).collect();
        let cuts = format!("isolate-{leader}-{follower}-at-{}us", messages.queued.at(first));
        let settings = format!("{text}&schedule={cuts}");
        let parted = Scenario::parse(&REGISTRY, &settings).expect("a scenario");
        for id in 0..5 {
            let variables = last_call(&parted, u64::MAX, Some(id)).expect("a call").variables;
            let committed = variables.iter().find(|it| it.name == "committed").expect("a log");
            assert_eq!(committed.value != "0", most.contains(&id), "node {id} in {settings}");
        }
    }
}

/// Lamport: a proposer gets its own value chosen, unless a majority has accepted another one.
#[test]
fn in_paxos_the_scenario_chooses_who_proposes_what() {
    let chosen = |requests| report(&format!("alg=paxos&n=5&schedule={requests}")).decisions;
    assert_eq!(chosen("request-3-at-0.001ms('x')"), vec![Some("'x'".into()); 5]);
    assert_eq!(
        chosen("request-1-at-0.001ms('x'),request-3-at-0.002ms('y')"),
        vec![Some("'y'".into()); 5]
    );
    assert_eq!(
        chosen("request-1-at-0.001ms('x'),request-3-at-30ms('y')"),
        vec![Some("'x'".into()); 5]
    );
}

/// The timers of Raft never stop. A mere limit of time leaves termination open.
#[test]
fn raft_without_a_majority_ends_at_its_time_limit_or_at_its_deadline() {
    for (more, termination) in [("", Verdict::Open), ("&deadline=4s", Verdict::Violated)] {
        let report = report(&format!("alg=raft&n=5&t=3&strategy=silent&requests=on{more}"));
        assert_eq!((report.error, report.verdict["termination"]), (None, termination), "{more}");
    }
}

/// Gray 1978. The loss of any other message keeps both from attacking.
#[test]
fn one_of_two_generals_attacks_alone_if_the_last_message_is_lost_however_many_there_are() {
    for messages in 2..=12 {
        let text = format!("alg=two-generals&n=2&rounds={messages}");
        let whole = report(&text);
        assert_eq!((whole.messages.sent, whole.decisions), (messages, vec![Some("a".into()); 2]));
        for lost in 1..=messages {
            let (from, to) = (1 - lost % 2, lost % 2);
            let mut expected = vec![Some("r".into()); 2];
            if lost == messages {
                expected[from as usize] = Some("a".into());
            }
            let text = format!("{text}&schedule=drop-{from}-to-{to}-msg-{}", lost.div_ceil(2));
            assert_eq!(report(&text).decisions, expected, "{text}");
        }
    }
}

/// Pease, Shostak and Lamport 1980. Node 3 says b to node 1 and a to the others, so a counts,
/// and gives a the majority of the vector (a, b, a, a).
#[test]
fn interactive_consistency_gives_all_honest_nodes_one_plan() {
    let lies = "schedule=alter-3-to-0-round-1-phase-1-says-a,alter-3-to-1-round-1-phase-1-says-b,alter-3-to-2-round-1-phase-1-says-a,alter-3-to-0-round-2-phase-1-says-a,alter-3-to-1-round-2-phase-1-says-c";
    let report = report(&format!("alg=consistency&n=4&faulty=3&values=3&inputs=a,b,a,c&{lies}"));
    assert_eq!(report.decisions[..3], vec![Some("a".into()); 3]);
}

/// Castro and Liskov: the primary of view 0 lies or is silent, so others have to take its place.
#[test]
fn pbft_replaces_a_faulty_primary() {
    for (n, faulty) in [(4, "0"), (7, "0,1")] {
        for seed in 1..=level::cases(300) {
            let settings = format!("alg=pbft&n={n}&faulty={faulty}&strategy=equivocate");
            let settings = with_faults(&settings, seed);
            let RunReport { verdict, error, .. } = report(&settings);
            assert_eq!(error, None, "{settings}");
            assert_eq!(verdict["agreement"], Verdict::Held, "{settings}");
        }
    }
}

/// A client spends twice, and then a program decides between the two versions.
#[test]
fn after_gossip_phase_king_settles_payments_that_one_round_of_votes_does_not() {
    let gossip = "alg=gossip&n=7&t=1&strategy=honest&graph=complete&client=conflicting&payments=2";
    let payments = (0..100).flat_map(|seed| {
        PaymentReport::all_in_report(&report(&format!("{gossip}&seed={seed}"))).to_vec()
    });
    let decisions: Vec<String> =
        payments.filter_map(|mut it| it.decide.remove("program")).collect();
    assert!(decisions.len() > 100);
    let failures = |file: &str| {
        let more = format!("&strategy=equivocate&py={}", bivouac::scenario::escape(&read(file)));
        let verdicts = decisions.iter().map(|text| report(&format!("{text}{more}")).verdict);
        verdicts.filter(|verdict| verdict["agreement"] != Verdict::Held).count()
    };
    assert_eq!(failures("crate/programs/library/phase-king/program.py"), 0);
    assert_ne!(failures("crate/programs/src/config/default_program.py"), 0);
}

#[test]
fn an_observer_ends_a_run_whose_nodes_hold_one_value() {
    let program = "\
def end_round(me, round):
    if round > me.id:
        me.value = 'b'
";
    let agreed = report(&scenario(program, "n=3&inputs=b,a,a&stop=agreed"));
    assert_eq!((agreed.rounds, agreed.decisions), (3, vec![Some("b".into()); 3]));
    let cut_short = report(&scenario(program, "n=3&inputs=b,a,a&stop=agreed&rounds=2"));
    assert_eq!(cut_short.verdict["termination"], Verdict::Violated);
}

#[test]
fn at_a_time_out_nodes_decide_by_what_has_arrived() {
    let text = "v=2&alg=program&n=3&inputs=b,a,a";
    assert_eq!(report(text).decisions[0], Some("a".into()));
    assert_eq!(report(&format!("{text}&until=0.005ms")).decisions[0], Some("b".into()));
}

#[test]
fn settings_of_programs_are_refused_where_they_have_no_effect() {
    for (settings, key) in [
        ("alg=gossip&py=pass", "py"),
        ("alg=program&messengers=own", "messengers"),
        ("alg=program&problem=generals&stop=agreed", "stop"),
    ] {
        assert_eq!(
            preview(&REGISTRY, &format!("v=2&n=4&{settings}"), Source::Link).errors[0].key,
            key
        );
    }
}

#[test]
fn a_faulty_node_with_the_highest_id_gets_the_last_call_of_end_round() {
    assert!(report("v=2&alg=program&n=4&faulty=3").decisions[3].is_some());
}
