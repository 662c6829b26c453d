//! The fault schedule. Each kind of entry is applied to each algorithm, and its effect is read from
//! the trace. Random schedules check what must hold for all of them.

use bivouac::scenario::{Allowed, ParamType};
use bivouac::trace::{EVENT_NAMES, Missed, OUTCOME_NAMES, Record, Rows, Trace};
use bivouac::{Report, Run, Scenario, Source, Verdict, preview};

use crate::support::command::{call, reports};
use crate::support::scenarios::Pick;

/// A scenario of each algorithm, and networks with different algorithms after them.
const SCENARIOS: [&str; 17] = [
    "alg=om&n=6&m=2&bad=2.5&adv=random",
    "alg=om&n=5&m=1&messengers=each&adv=split&bad=0&rule=flat",
    "alg=om&n=5&m=2&t=1&timeout=40000&loss_pm=100",
    "alg=majority&n=7&t=2&values=3&adv=equivocate&rounds=8",
    "alg=majority&n=6&t=1&stop=local&adv=same",
    "alg=neighbours&n=10&t=2&values=3&rounds=12",
    "alg=neighbours&n=9&t=1&update=sync&adv=split&rounds=12&clients=1",
    "alg=benor&n=6&t=1&adv=split&rounds=30",
    "alg=benor&n=9&t=2&mode=seed&adv=cell&miss=2&rounds=20",
    "alg=gossip&n=7&t=1&until=1600000&loc=course&downtime=random&down_after=300000",
    "alg=gossip&n=6&gossip=push&until=1800000&part=4.5&part_from=1000000&part_to=1400000",
    "alg=gossip&n=5&t=1&produce_count=1&until=1500000&loc=course&then=majority",
    "alg=gossip&n=6&produce_count=1&until=1500000&loc=course&then=benor&then_adv=equivocate&t=1",
    "alg=gossip&n=4&t=1&produce_count=1&until=1500000&loc=course&then=om&then_adv=random",
    "alg=gossip&n=6&t=1&produce_count=1&until=1500000&loc=course&then=lottery&blocks=20",
    "alg=lottery&n=6&t=1&produce_count=2&mine_mean=500000&until=6000000",
    "alg=lottery&n=6&t=1&adv=private&gossip=flood&produce_count=1&mine_mean=500000&blocks=12",
];

fn finish(text: &str) -> Run {
    Run::begin(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}")).finish()
}

fn report(text: &str) -> Report {
    finish(text).report()
}

/// All values of a row.
type Row = (u64, u8, [u32; 4], u8, u16, Option<u32>);

/// The rows before `until`.
fn rows(rows: &Rows, until: usize) -> Vec<Row> {
    let row = |at: usize| {
        let numbers = [rows.node[at], rows.peer[at], rows.message[at], rows.cause[at]];
        let subject_id = rows.subject_id.get(at).copied();
        (rows.time.at(at), rows.kind[at], numbers, rows.value[at], rows.round[at], subject_id)
    };
    (0..until.min(rows.time.len())).map(row).collect()
}

fn kind(trace: &Trace, row: u32) -> &'static str {
    EVENT_NAMES[usize::from(trace.rows().kind[row as usize])]
}

/// The name of a message in a schedule.
fn name(trace: &Trace, message: usize) -> String {
    let (messages, rows) = (trace.messages(), trace.rows());
    let extra =
        (0..trace.length()).filter(|&row| ["duplicate", "inject"].contains(&kind(trace, row)));
    let extra: Vec<usize> = extra.map(|row| rows.message[row as usize] as usize).collect();
    let ends = |id: usize| (messages.from[id], messages.to[id]);
    let count =
        (0..=message).filter(|id| ends(*id) == ends(message) && !extra.contains(id)).count();
    format!("{}-{}-{count}", ends(message).0, ends(message).1)
}

fn outcome(trace: &Trace, message: usize) -> &'static str {
    OUTCOME_NAMES[usize::from(trace.messages().outcome[message])]
}

/// A scenario of a program among four nodes.
fn program(text: &str) -> String {
    let escaped = text.replace('%', "%25").replace('\n', "%0A").replace('#', "%23");
    format!("alg=program&n=4&inputs=a.a.a.a&py={escaped}")
}

/// A schedule that grows by one entry at a time.
struct Schedule {
    base: String,
    entries: Vec<String>,
    run: Run,
}

impl Schedule {
    /// Adds an entry, and returns its row and the message of that row. If the algorithm cannot have
    /// such an entry, checks that the run is unchanged.
    fn add(&mut self, entry: &str, row_kind: &str) -> Result<(u32, usize), Missed> {
        let entries = [self.entries.clone(), vec![entry.into()]].concat();
        let run = finish(&format!("{}&do={}", self.base, entries.join(".")));
        let done = run.report().interventions.into_iter().find(|one| one.text == entry).unwrap();
        let Some(row) = done.row else {
            assert_eq!(run.trace().digest(), self.run.trace().digest(), "{entry}");
            return Err(done.missed.unwrap());
        };
        assert_eq!(kind(run.trace(), row), row_kind, "{entry}");
        (self.entries, self.run) = (entries, run);
        Ok((row, self.run.trace().rows().message[row as usize] as usize))
    }

    /// How many messages a node handles.
    fn handled(&self, node: usize) -> u32 {
        self.run.trace().tally().handled[node].0
    }

    fn change_nodes(&mut self) {
        self.add("1-crash-2", "crash").unwrap();
        assert_eq!(self.handled(2), 0);
        self.add("2-restart-2", "restart").unwrap();
        assert!(self.handled(2) > 0 && self.run.report().nodes[2].loyal);
        self.add("3-partition-2", "partition").unwrap();
        assert_eq!(self.handled(2), 0);
        self.add("4-heal", "heal").unwrap();
        assert!(self.handled(2) > 0);
    }

    fn change_messages(&mut self) {
        let trace = self.run.trace();
        let (first, second, due) = (name(trace, 0), name(trace, 1), trace.messages().arrived.at(0));
        self.add(&format!("delay-{first}-7"), "delay").unwrap();
        assert_eq!(self.run.trace().messages().arrived.at(0), due + 7);
        self.add(&format!("drop-{second}"), "drop").unwrap();
        assert_eq!(outcome(self.run.trace(), 1), "lost");
        let (_, copy) = self.add(&format!("duplicate-{first}-5"), "duplicate").unwrap();
        let trace = self.run.trace();
        assert_eq!([outcome(trace, 0), outcome(trace, copy)], ["delivered"; 2]);
        assert_eq!(trace.messages().arrived.at(copy), due + 12);
        let id = trace.messages().value.iter().position(|&value| value < 2).unwrap();
        let other = 1 - trace.messages().value[id];
        let letter = self.run.scenario().alphabet().names()[usize::from(other)];
        self.add(&format!("alter-{}-{letter}", name(trace, id)), "alter").unwrap();
        let trace = self.run.trace();
        assert_eq!(trace.messages().value[id], other);
        let last = trace.messages().from.len() - 1;
        let sender = trace.messages().from[last];
        self.add(&format!("crash-{}", name(trace, last)), "crash").unwrap();
        assert!(!self.run.trace().messages().from[last..].contains(&sender));
    }
}

const BUSY: &str = "def start(me):\n me.broadcast('a')\n me.wake_in(50, 't')
def wake(me, name):\n me.broadcast('b')\ndef request(me, command):\n me.broadcast(command)";

/// The browser's test opens the links that this one stores.
#[test]
fn every_kind_of_fault_has_its_effect_in_every_algorithm_and_replays_from_its_link() {
    let mut links = String::new();
    let bivouac::Description { algorithms, library, .. } = bivouac::describe();
    for algorithm in algorithms.iter().filter(|it| !library.contains_key(it.name)) {
        let (alg, payments) = (algorithm.name, algorithm.capabilities.payments);
        let base = match alg {
            "program" => program(BUSY),
            "om" => FOUR.into(),
            _ if payments => format!("alg={alg}&n=5&topo=complete&until=1500000"),
            _ => format!("alg={alg}&n=6"),
        };
        println!("{base}");
        let mut schedule = Schedule { run: finish(&base), base, entries: Vec::new() };
        schedule.change_nodes();
        let message = if alg == "om" { "0-3-1-r" } else { "1-1-3-1-b" };
        let injected = schedule.add(&format!("5-inject-{message}"), "inject");
        let injected = injected.map(|(_, id)| outcome(schedule.run.trace(), id));
        assert_eq!(injected, if payments { Err(Missed::NotInjectable) } else { Ok("delivered") });
        let node = if payments { 5 } else { 3 };
        let requested = schedule.add(&format!("6-request-{node}('b')"), "request");
        let caused = requested.map(|(row, _)| schedule.run.trace().rows().cause.contains(&row));
        assert_eq!(
            caused,
            if payments || alg == "program" { Ok(true) } else { Err(Missed::NoRequests) }
        );
        let sent = |run: &Run| {
            let messages = run.trace().messages();
            (0..messages.from.len()).map(|id| messages.queued.at(id)).collect::<Vec<_>>()
        };
        let before = sent(&schedule.run);
        let fired = schedule.add("7-fire-1", "fire_early").map(|_| sent(&schedule.run) != before);
        let no_timers = ["om", "benor"].contains(&alg);
        assert_eq!(fired, if no_timers { Err(Missed::NoTimer) } else { Ok(true) });
        schedule.change_messages();
        let link = schedule.run.scenario().text();
        assert_eq!(preview(&link, Source::Link).valid.expect("a link").scenario, link);
        assert_eq!(finish(&link).take(), schedule.run.take());
        links += &(link + "\n");
    }
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/faults.txt");
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(path, &links).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap(), links);
}

/// A program may send only one message to a node, so each fault gets a run of its own.
#[test]
fn every_kind_of_fault_is_in_the_trace_of_every_algorithm_of_the_library() {
    for alg in bivouac::describe().library.keys() {
        let base = format!("alg={alg}&n=5");
        let plain = finish(&base);
        let messages = plain.trace().messages();
        // The messages of Raft have only fields.
        let id = messages.value.iter().position(|&value| value < 8).unwrap_or(0);
        let (message, from, to) = (name(plain.trace(), id), messages.from[id], messages.to[id]);
        let other = if messages.value[id] == 0 { "b" } else { "a" };
        for entries in [
            vec![("1-crash-2".into(), "crash"), ("2-restart-2".into(), "restart")],
            vec![("1-partition-2".into(), "partition"), ("2-heal".into(), "heal")],
            vec![(format!("crash-{message}"), "crash")],
            vec![(format!("drop-{message}"), "drop")],
            vec![(format!("delay-{message}-7"), "delay")],
            vec![(format!("duplicate-{message}-5"), "duplicate")],
            vec![(format!("alter-{message}-{other}"), "alter")],
            vec![(format!("5-inject-1-1-{from}-{to}-b"), "inject")],
        ] {
            let (run, base) = (finish(&base), base.clone());
            let mut schedule = Schedule { run, base, entries: Vec::new() };
            for (entry, kind) in entries {
                schedule.add(&entry, kind).unwrap_or_else(|why| panic!("{alg} {entry}: {why:?}"));
            }
            assert_eq!(finish(&schedule.run.scenario().text()).take(), schedule.run.take());
        }
    }
}

/// One or two random entries, whether or not they have an effect.
fn random_entries(pick: &mut Pick, plain: &Run) -> String {
    let (scenario, trace) = (plain.scenario(), plain.trace());
    let tick = trace.rows().time.at(pick.between(0, trace.length() - 1) as usize);
    let ticks = pick.between(1, trace.ticks() as u32 / 3);
    let later = tick + u64::from(ticks);
    let id = pick.between(0, trace.messages().from.len() as u32 - 1) as usize;
    let (message, node, peer) =
        (name(trace, id), trace.messages().from[id], pick.between(2, scenario.n - 1));
    match pick.between(0, 11) {
        0 => format!("{tick}-crash-{node}"),
        1 => format!("{tick}-crash-{node}.{later}-restart-{node}"),
        2 => format!("crash-{message}-{peer}.{later}-restart-{node}"),
        3 => format!("{tick}-turn-{peer}"),
        4 => format!("{tick}-partition-{node}-{peer}.{later}-heal"),
        5 => format!("{tick}-fire-{node}.{later}-request-{}('a')", scenario.nodes() - 1),
        6 if scenario.capabilities().commander => format!("{tick}-inject-0-1-{peer}-a"),
        6 => format!("{tick}-inject-{peer}-2-1-{peer}-a"),
        7 => format!("drop-{message}"),
        8 => format!("delay-{message}-{ticks}"),
        9 => format!("duplicate-{message}-{ticks}"),
        10 => format!("alter-{message}-a"),
        _ => format!("0-crash-{node}.{tick}-restart-{node}"),
    }
}

#[test]
fn random_schedules_change_nothing_earlier_and_give_one_run_however_it_is_recorded() {
    let others = [program(BUSY), "alg=consistency&n=4".into()];
    for (index, base) in SCENARIOS.map(String::from).into_iter().chain(others).enumerate() {
        let plain = finish(&base);
        for seed in [0, 3, 6, 7] {
            let mut pick = Pick::new(seed * 100 + index as u64);
            let entries: Vec<_> = (0..=seed).map(|_| random_entries(&mut pick, &plain)).collect();
            let text = format!("{base}&do={}", entries.join("."));
            println!("{text}");
            let run = finish(&text);
            let first = run.report().interventions.iter().filter_map(|one| one.row).min();
            // A crash in a broadcast leaves out messages just before its row.
            let time = &run.trace().rows().time;
            let until =
                first.map_or(usize::MAX, |row| time.partition_point(|t| t < time.at(row as usize)));
            assert_eq!(rows(plain.trace().rows(), until), rows(run.trace().rows(), until));
            assert!((0..time.len()).map(|row| time.at(row)).is_sorted());
            assert_crashed_nodes_do_nothing(run.trace());
            let sums = Run::of(run.scenario().clone(), Record::Sums).expect("a run").finish();
            assert_eq!(run.trace().digest(), sums.trace().digest());
            let mut sliced = Run::begin(&run.scenario().text()).expect("a run");
            while !sliced.advance(1).done {}
            assert!(run.take() == sliced.take());
        }
    }
}

fn assert_crashed_nodes_do_nothing(trace: &Trace) {
    let passive = ["miss", "refuse", "lose", "cut", "depart", "partition"];
    let mut crashed = Vec::new();
    for (node, row) in trace.rows().node.iter().zip(0..) {
        match kind(trace, row) {
            "crash" => crashed.push(node),
            "restart" => crashed.retain(|&other| other != node),
            kind => assert!(!crashed.contains(&node) || passive.contains(&kind), "{row}: {kind}"),
        }
    }
}

#[test]
fn a_crash_in_a_broadcast_reaches_any_subset_and_cuts_off_the_decision() {
    let own = program("def start(me):\n if me.id == 0:\n  me.broadcast('a')\n  me.decide('a')");
    for (base, subset) in
        ["alg=om&n=4&m=0", &own].into_iter().flat_map(|it| [it; 8].into_iter().zip(0..))
    {
        let wanted = [1, 2, 3].map(|id| subset >> (id - 1) & 1);
        let receivers = ["-1", "-2", "-3"].iter().zip(wanted).filter(|(_, gets)| *gets == 1);
        let receivers: String = receivers.map(|(id, _)| *id).collect();
        let report = report(&format!("{base}&do=crash-0-1-1{receivers}"));
        assert_eq!([1, 2, 3].map(|id| report.nodes[id].heard["a"]), wanted, "{base}");
        assert_eq!((report.decisions[0].as_deref(), report.nodes[0].loyal), (None, false));
    }
}

#[test]
fn the_strategy_crash_gives_the_run_of_a_crash_in_the_schedule() {
    let rounds = program("def end_round(me, round):\n me.broadcast('a')");
    for base in ["alg=benor&n=4&mode=a", "alg=majority&n=4&after=6", &rounds] {
        let mut crashes = 0;
        for seed in 1..=6 {
            let base = format!("{base}&bad=3&rounds=7&seed={seed}");
            let (run, honest) =
                (finish(&format!("{base}&adv=crash")), format!("{base}&adv=honest"));
            let trace = run.trace();
            let Some(row) = (0..trace.length()).find(|&row| kind(trace, row) == "crash") else {
                continue;
            };
            crashes += 1;
            assert_crashed_nodes_do_nothing(trace);
            let unsent = (0..row).filter(|&row| kind(trace, row) == "send").count();
            let entry = format!("crash-{}", name(finish(&honest).trace(), unsent));
            assert_eq!(report(&format!("{honest}&do={entry}")).digest, trace.digest(), "{base}");
            let restart = format!("do={}-restart-3", trace.rows().time.at(row as usize));
            let restarted = report(&format!("{base}&adv=crash&{restart}")).digest;
            assert_eq!(report(&format!("{honest}&{restart}.{entry}")).digest, restarted, "{base}");
        }
        assert!(crashes > 0, "{base}");
    }
}

/// What node 1 of a program prints, each line after its tick.
fn printed(text: &str, settings: &str) -> Vec<String> {
    let output = report(&format!("{}&{settings}", program(text))).output.expect("output");
    assert_eq!(output.fault, None);
    let own = output.printed.iter().filter(|line| line.node == 1);
    own.map(|line| format!("{} {}", line.t, line.text)).collect()
}

const DURABLE: &str = "seen = []
def start(me):\n seen.append(1)\n me.disk = [1]
 me.wake_in(1, 'old')\n me.broadcast('a')
 me.disk.append(2)
def recover(me):\n print(me.disk, seen)\n me.wake_in(2, 'new')
def wake(me, name):\n print(name)";

#[test]
fn a_restarted_program_has_only_its_disk() {
    for (crash, restart) in [("5-crash-1", 9), ("crash-1-2-1", 9), ("5-crash-1", 900_000)] {
        let wanted = [format!("{restart} [1, 2] []"), format!("{} new", restart + 2000)];
        assert_eq!(printed(DURABLE, &format!("do={crash}.{restart}-restart-1")), wanted);
    }
    assert_eq!(printed(DURABLE, "do=0-crash-1.9-restart-1"), ["1009 old"], "it never started");
    let again = "do=5-crash-1.9-restart-1";
    assert_eq!(printed("def start(me):\n print(me.disk)\n me.disk = 7", again), ["0 None", "9 7"]);
    for (text, problem) in [
        ("def start(me):\n me.x = 1\ndef recover(me):\n print(me.x)", "Attribute"),
        ("def start(me):\n me.disk = len", "NotStorable"),
        ("def start(me):\n if me.id == 1:\n  me.decide('b' if me.now else 'a')", "Decided"),
    ] {
        let fault = report(&format!("{}&{again}", program(text))).output.unwrap().fault;
        assert!(format!("{fault:?}").contains(problem), "{fault:?}");
    }
}

#[test]
fn the_run_waits_for_a_restarted_node_whose_decision_was_cut_off() {
    let base = program("def start(me):\n me.broadcast('a')\n me.decide('b' if me.now else 'a')");
    let report = report(&format!("{base}&do=crash-1-2-1.900000-restart-1"));
    assert_eq!(
        (report.decisions[1].as_deref(), report.verdict["agreement"]),
        (Some("b"), Verdict::Violated)
    );
}

#[test]
fn a_built_in_node_catches_up_on_timers_and_rounds_after_a_restart() {
    let general = report(&format!("{FOUR}&do=1-crash-3.900000-restart-3"));
    assert_eq!(
        general.decisions[1..],
        [Some("a".into()), Some("a".into()), Some("r".into())],
        "it heard nothing"
    );
    let voter = report("alg=majority&n=4&inputs=a.a.a.b&do=1-crash-3.200000-restart-3");
    assert_eq!(voter.decisions, vec![Some("a".into()); 4]);
}

#[test]
fn a_node_with_a_given_disk_begins_with_recover() {
    let disk = "(-2, None, [('x.', 1.5)], {'k': {True}}, set())";
    assert_eq!(printed(DURABLE, &format!("disk={{1: {disk}}}"))[0], format!("0 {disk} []"));
    assert_eq!(printed(DURABLE, "disk={0: 1}"), ["1000 old"]);
    for wrong in ["{4: 1}", "[1]", "{1: len}", "{1: {[]: 1}}", "{1: 1e999}", "1)({1: 1}"] {
        let error =
            Run::begin(&format!("alg=program&n=4&disk={wrong}")).expect_err(wrong).remove(0);
        assert_eq!((&*error.got, error.allowed), (wrong, Allowed::Disks { max: 3 }));
    }
}

#[test]
fn a_misspelt_recover_is_an_error_and_other_functions_are_not() {
    let reads = |rest: &str| Scenario::parse(&program(&format!("def start(me):\n {rest}"))).is_ok();
    assert!(!reads("pass\ndef recovr(me):\n pass") && !reads("pass\ndef request(me):\n pass"));
    assert!(reads("pass\ndef spare(me):\n pass") && reads("request(me)\ndef request(me):\n pass"));
}

#[test]
fn a_program_reads_altered_and_injected_fields() {
    let text = "def start(me):\n if me.id == 0:\n  me.broadcast('a', term=1, log=[1])
def receive(me, m):\n print(m.sender, m.value, m.term, m.log)";
    let heard = |list: &str| printed(text, &format!("jitter_pm=0&delay=10&do={list}"));
    assert_eq!(heard("alter-0-1-1(term=-3)"), ["10 0 a -3 [1]"]);
    assert_eq!(heard("alter-0-1-1-b(log=[])"), ["10 0 b 1 []"]);
    assert_eq!(heard("alter-0-2-1(term=5).alter-0-1-1-b(trem=5)"), ["10 0 a 1 [1]"]);
    assert_eq!(heard("drop-0-1-1.5-inject-1-1-3-1-u(term=9, log='.')"), ["15 3 None 9 ."]);
}

#[test]
fn a_timer_that_is_fired_early_fires_once() {
    let text = "def start(me):\n me.wake_in(2, 'b')\n me.wake_in(1, 'a')
def wake(me, name):\n print(name)";
    assert_eq!(printed(text, "do=5-fire-1"), ["5 a", "2000 b"]);
    assert_eq!(printed(text, "do=0-fire-1('b')"), ["0 b", "1000 a"]);
}

/// Four generals with a messenger for each message.
const FOUR: &str = "alg=om&n=4&m=1&messengers=each";

#[test]
fn a_dropped_message_is_lost_when_it_would_have_arrived() {
    let (plain, run) = (finish(FOUR), finish(&format!("{FOUR}&do=drop-0-1-1")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(OUTCOME_NAMES[usize::from(after.outcome[0])], "lost");
    assert_eq!(before.arrived.at(0), after.arrived.at(0));
    assert_eq!(run.report().messages.dropped, 1);
}

#[test]
fn a_delayed_message_arrives_later_by_the_delay() {
    let (plain, run) = (finish(FOUR), finish(&format!("{FOUR}&do=delay-0-1-1-777")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(before.arrived.at(0) + 777, after.arrived.at(0));
    assert_eq!(run.report().messages.delivered, 9);
    let waiting = finish("alg=om&n=4&m=1&do=delay-0-3-1-500000");
    let late = waiting.trace().messages();
    assert!(
        late.departed.at(2) < late.arrived.at(2) && late.arrived.at(2) > 500_000,
        "it had not departed yet"
    );
}

#[test]
fn a_changed_message_does_not_make_its_sender_a_traitor() {
    let report = report(&format!("{FOUR}&do=alter-0-1-1-r"));
    assert_eq!(report.nodes[1].heard["r"], 1);
    assert!(report.nodes.iter().all(|node| node.loyal));
}

/// A node lies only while it is a traitor, but the verdict counts it as faulty ever after.
#[test]
fn a_general_who_becomes_a_traitor_lies_from_then_on() {
    let plain = finish(FOUR).report();
    assert_eq!(plain.generals.expect("generals").recursive.validity, Verdict::Held);
    let attacks = |list: &str| {
        let report = report(&format!("{FOUR}&do={list}&adv=flip"));
        assert!(!report.nodes[1].loyal);
        report.nodes[2].heard["a"]
    };
    assert_eq!(["1-turn-1", "1-turn-1.3-turn-1", "90000-turn-1"].map(attacks), [2, 3, 3]);
    let restored = report(&format!("{FOUR}&bad=0&do=0-turn-0&adv=flip"));
    assert_eq!(restored.decisions, plain.decisions);
    assert!(!restored.nodes[0].loyal, "it was a traitor at the start");
}

#[test]
fn listed_lies_are_used_once_their_sender_is_a_traitor() {
    let say = "say=0-3-r";
    let report = report(&format!("{FOUR}&{say}&do=0-turn-0&adv=scripted"));
    let first = |id: usize| report.nodes[id].heard["r"];
    assert_eq!((first(1), first(2), first(3)), (1, 1, 1), "general 3 got the lie and relayed it");
    let errors = Run::begin(&format!("{FOUR}&{say}&do=2-turn-1")).expect_err("0 is loyal");
    assert_eq!(errors[0].allowed, Allowed::OfTheFaulty { sender: 0 });
}

#[test]
fn nothing_arrives_over_a_link_that_is_cut() {
    let run = finish(&format!("{FOUR}&do=0-cut-0-1"));
    let messages = run.trace().messages();
    for index in 0..messages.from.len() {
        let pair = [messages.from[index], messages.to[index]];
        let lost = OUTCOME_NAMES[usize::from(messages.outcome[index])] == "lost";
        assert_eq!(lost, pair.contains(&0) && pair.contains(&1), "{pair:?}");
    }
    let late = finish(&format!("{FOUR}&do=6-cut-0-1"));
    assert_eq!(late.report().messages.dropped, 1, "messages on their way are lost, too");
}

#[test]
fn the_others_still_agree_after_a_lieutenant_crashes() {
    let report = report(&format!("{FOUR}&do=6-crash-3"));
    assert_eq!(report.verdict["agreement"], Verdict::Held);
    assert_eq!(report.decisions[3], None);
}

#[test]
fn an_intervention_without_effect_has_a_reason() {
    for (list, why) in [
        ("drop-0-1-2", Missed::NoMessage),
        ("50-crash-1&timeout=40", Missed::Unreached),
        ("3-crash-2.4-crash-2", Missed::Already),
        ("3-heal", Missed::Already),
        ("alter-0-1-1-a", Missed::Already),
        ("alter-0-1-1(term=1)", Missed::NoField),
        ("3-crash-2.4-turn-2", Missed::Crashed),
        ("3-restart-2", Missed::Running),
    ] {
        let last = report(&format!("{FOUR}&do={list}")).interventions.pop().unwrap();
        assert_eq!(last.missed, Some(why), "{list}");
    }
    let hello = report("alg=gossip&n=5&topo=complete&do=alter-0-1-1-b").interventions[0].missed;
    assert_eq!(hello, Some(Missed::NoValue));
}

/// The values before an intervention do not count when the engine looks for a vote that repeats.
#[test]
fn a_vote_does_not_repeat_across_an_intervention() {
    let base = "alg=neighbours&n=6&topo=ring&update=sync&inputs=a.b.a.b.a.b&rounds=30";
    let plain = report(base);
    assert_eq!(plain.measures.get("stuck_period"), Some(&2));
    let run = finish(&format!("{base}&do=30000-crash-0"));
    let crashed = run.report();
    assert_ne!(crashed.digest, plain.digest);
    assert_eq!(crashed.interventions[0].missed, None);
    assert!(crashed.measures.contains_key("stuck_period"), "{:?}", crashed.measures);
}

#[test]
fn invalid_interventions_are_refused() {
    let form = |form| Allowed::Form { form };
    for (entry, allowed) in [
        ("3-explode", Allowed::Type(ParamType::Interventions)),
        ("3-drop", form("drop-FROM-TO-COUNT")),
        ("drop-0-1-0", form("drop-FROM-TO-COUNT")),
        ("delay-0-1-1-0", form("delay-FROM-TO-COUNT-TICKS")),
        ("3-request-1(me.id)", form("TICK-request-NODE('command')")),
        ("alter-0-1-1-c", Allowed::ValuesUpTo { last: "b" }),
        ("alter-0-1-1-u", Allowed::ValuesUpTo { last: "b" }),
        ("3-inject-1-1-0-4-a", Allowed::TwoIds { max: 3 }),
        ("drop-2-2-1", Allowed::TwoIds { max: 3 }),
        ("3-partition-0-1-2-3", Allowed::NotAllIds { max: 3 }),
        ("3-turn-4", Allowed::IdsUpTo { max: 3 }),
        ("crash-0-1-1-9", Allowed::IdsUpTo { max: 3 }),
    ] {
        let text = format!("alg=majority&n=4&do=1-crash-1.{entry}.2-heal");
        let error = Run::begin(&text).expect_err(entry).remove(0);
        assert_eq!((&*error.key, &*error.got, error.allowed), ("do", entry, allowed));
    }
    let many = vec!["1-heal"; 4_097];
    let errors = Run::begin(&format!("alg=om&n=4&do={}", many.join("."))).expect_err("too many");
    assert_eq!(errors[0].allowed, Allowed::Entries { max: 4_096 });
}

#[test]
fn the_command_names_interventions_without_effect() {
    let text = format!("{FOUR}&do=drop-0-1-1.drop-0-1-2");
    let answer = call(&["run", &text], "");
    assert_eq!(answer.code, 0);
    assert!(
        answer.err.contains("drop-0-1-2 changed nothing, because no such message"),
        "{}",
        answer.err
    );
    assert!(answer.out.contains("\n0 ms  drop-0-1-1\n\n"), "{}", answer.out);
    let json = &reports(&[text])[0];
    assert_eq!(json["interventions"][1]["missed"], "no_message");
    assert_eq!(json["measures"]["missed_interventions"], 1);
    let none = &reports(&[FOUR.to_owned()])[0];
    assert!(none.get("interventions").is_none());
}

/// Scenarios with interventions are always run by the engine. They have no closed form.
#[test]
fn sweeps_consider_interventions() {
    let text = "alg=om&n=4&m=1&t=1&do=drop-0-1-1.6-turn-1";
    let swept = call(&["sweep", text, "--seeds", "6", "--format", "json"], "");
    assert_eq!(swept.code, 0, "{}", swept.err);
    let wrong = (1..=6).filter(|seed| {
        report(&format!("{text}&seed={seed}")).verdict["validity"] == Verdict::Violated
    });
    let rows: serde_json::Value = serde_json::from_str(swept.out.lines().last().unwrap()).unwrap();
    let cell = &rows[0];
    assert_eq!(cell["measures"]["missed_interventions"]["n"], 6, "{cell}");
    assert_eq!(cell["verdicts"]["validity_violated"]["count"], wrong.count(), "{cell}");
    let forecast = |text| preview(text, Source::File).valid.expect("a scenario").forecast;
    assert!(forecast("alg=om&n=4&t=1").is_some() && forecast(text).is_none());
}
