//! The fault schedule. Each kind of entry is applied to each algorithm, and its effect is read from
//! the trace. Random schedules check what must hold for all of them.

use crate::support::repository;
use bivouac::generals::{GeneralsExtension, GeneralsPreview};
use bivouac::programs::Output;
use bivouac::scenario::Allowed;
use bivouac::trace::{EventKind, Events, NotAppliedReason, OUTCOME_NAMES, Record, Trace};
use bivouac::{REGISTRY, Run, RunReport, Scenario, Source, Verdict, preview};

use crate::support::command::{call, reports};
use crate::support::scenarios::{Pick, buffer, finish};

/// A scenario of each algorithm.
const SCENARIOS: [&str; 16] = [
    "alg=om&n=6&m=2&faulty=2,5&strategy=equivocate",
    "alg=om&n=5&m=1&messengers=each&strategy=split&faulty=0&rule=flat",
    "alg=om&n=5&m=2&t=1&until=40ms&loss=0.1",
    "alg=majority&n=7&t=2&values=3&strategy=equivocate&rounds=8",
    "alg=majority&n=6&t=1&stop=decided&strategy=same",
    "alg=neighbours&n=10&graph=random&t=2&values=3&rounds=12",
    "alg=neighbours&n=9&graph=random&t=1&update=sync&strategy=split&rounds=12",
    "alg=ben-or&n=6&t=1&strategy=split&rounds=30",
    "alg=ben-or&n=9&t=2&variant=course&strategy=course&miss=2&rounds=20",
    "alg=gossip&n=7&t=1&until=2.6s&network=p2psimpy&churn=0.2&client=conflicting",
    "alg=gossip&n=6&gossip=push&payments=3&churn=0.3",
    "alg=ben-or&n=5&latency=1ms,20ms,20ms,1ms&churn=0.05&rounds=9",
    "alg=lottery&n=6&t=1&client=conflicting&payments=2&block_time=500ms&until=6s",
    "alg=lottery&n=6&t=1&strategy=private&block_time=500ms&blocks=12",
    "alg=om&n=5&m=2&t=1&messengers=lockstep",
    "alg=sm&n=6&faulty=0,2,5&strategy=equivocate",
];

fn report(text: &str) -> RunReport {
    finish(text).report()
}

/// All values of an event.
type Event = (u64, u8, [u32; 4], u8, u16, Option<u32>);

/// The events before `until`.
fn events(events: &Events, until: usize) -> Vec<Event> {
    let event = |at: usize| {
        let numbers = [events.node[at], events.peer[at], events.message[at], events.cause[at]];
        let subject_id = events.subject_id.get(at).copied();
        (
            events.time.at(at),
            events.kind[at],
            numbers,
            events.value[at],
            events.round[at],
            subject_id,
        )
    };
    (0..until.min(events.time.len())).map(event).collect()
}

fn length(trace: &Trace) -> u32 {
    trace.events().kind.len() as u32
}

fn kind(trace: &Trace, event: u32) -> &'static str {
    REGISTRY.event_names[usize::from(trace.events().kind[event as usize])]
}

/// The name of a message in a schedule.
fn name(trace: &Trace, message: usize) -> String {
    let (messages, events) = (trace.messages(), trace.events());
    let extra =
        (0..length(trace)).filter(|&event| ["duplicate", "inject"].contains(&kind(trace, event)));
    let extra: Vec<usize> = extra.map(|event| events.message[event as usize] as usize).collect();
    let ends = |id: usize| (messages.from[id], messages.to[id]);
    let count =
        (0..=message).filter(|id| ends(*id) == ends(message) && !extra.contains(id)).count();
    format!("{}-to-{}-msg-{count}", ends(message).0, ends(message).1)
}

fn outcome(trace: &Trace, message: usize) -> &'static str {
    OUTCOME_NAMES[usize::from(trace.messages().outcome[message])]
}

/// A scenario of a program among four nodes.
fn program(text: &str) -> String {
    let escaped = text.replace('%', "%25").replace('\n', "%0A").replace('#', "%23");
    format!("alg=program&n=4&inputs=a,a,a,a&py={escaped}")
}

/// A schedule that grows by one entry at a time.
struct Schedule {
    base: String,
    entries: Vec<String>,
    run: Run,
}

impl Schedule {
    /// Adds an entry, and returns its event and the message of that event. If the algorithm cannot
    /// have such an entry, checks that the run is unchanged.
    fn add(&mut self, entry: &str, event_kind: &str) -> Result<(u32, usize), NotAppliedReason> {
        let entries = [self.entries.clone(), vec![entry.into()]].concat();
        let run = finish(&format!("{}&schedule={}", self.base, entries.join(",")));
        let done = run.report().schedule.into_iter().find(|one| one.text == entry).unwrap();
        let Some(event) = done.event else {
            assert_eq!(run.trace().digest(), self.run.trace().digest(), "{entry}");
            return Err(done.missed.unwrap());
        };
        assert_eq!(kind(run.trace(), event), event_kind, "{entry}");
        (self.entries, self.run) = (entries, run);
        Ok((event, self.run.trace().events().message[event as usize] as usize))
    }

    /// How many messages a node handles.
    fn handled(&self, node: usize) -> u32 {
        self.run.trace().tally().handled[node].0
    }

    fn change_nodes(&mut self) {
        self.add("crash-2-at-0.001ms", "crash").unwrap();
        assert_eq!(self.handled(2), 0);
        self.add("restart-2-at-0.002ms", "restart").unwrap();
        assert!(self.handled(2) > 0 && self.run.report().nodes[2].correct);
        self.add("isolate-2-at-0.003ms", "partition").unwrap();
        assert_eq!(self.handled(2), 0);
        self.add("heal-at-0.004ms", "heal").unwrap();
        assert!(self.handled(2) > 0);
    }

    fn change_messages(&mut self) {
        let trace = self.run.trace();
        let (first, second, due) = (name(trace, 0), name(trace, 1), trace.messages().arrived.at(0));
        self.add(&format!("delay-{first}-by-0.007ms"), "delay").unwrap();
        assert_eq!(self.run.trace().messages().arrived.at(0), due + 7);
        self.add(&format!("drop-{second}"), "drop").unwrap();
        assert_eq!(outcome(self.run.trace(), 1), "lost");
        let (_, copy) = self.add(&format!("duplicate-{first}-by-0.005ms"), "duplicate").unwrap();
        let trace = self.run.trace();
        assert_eq!([outcome(trace, 0), outcome(trace, copy)], ["delivered"; 2]);
        assert_eq!(trace.messages().arrived.at(copy), due + 12);
        let id = trace.messages().value.iter().position(|&value| value < 2).unwrap();
        let other = 1 - trace.messages().value[id];
        let letter = self.run.scenario().alphabet().name(bivouac::Value(other));
        self.add(&format!("alter-{}-says-{letter}", name(trace, id)), "alter").unwrap();
        let trace = self.run.trace();
        assert_eq!(trace.messages().value[id], other);
        let last = trace.messages().from.len() - 1;
        let sender = trace.messages().from[last];
        self.add(&format!("crash-{}", name(trace, last)), "crash").unwrap();
        assert!(!self.run.trace().messages().from[last..].contains(&sender));
    }
}

const BUSY: &str = "\
def start(me):
 me.broadcast('a')
 me.wake_in(50, 't')
def wake(me, name):
 me.broadcast('b')
def request(me, command):
 me.broadcast(command)";

/// The browser's test opens the links that this one stores.
#[test]
fn every_kind_of_fault_has_its_effect_in_every_algorithm_and_replays_from_its_link() {
    let mut links = String::new();
    let bivouac::Description { algorithms, library, .. } = bivouac::describe();
    for algorithm in algorithms.iter().filter(|it| !library.contains_key(it.name)) {
        let (alg, payments) = (algorithm.name, algorithm.family == bivouac::Family::Payments);
        let base = match alg {
            "program" => program(BUSY),
            "om" => FOUR.into(),
            "om-all" | "sm" => format!("alg={alg}&n=4&m=1"),
            "gossip" => "alg=gossip&n=5&gossip=push_pull&until=1s&payments=3".into(),
            "lottery" => {
                "alg=lottery&n=5&client=honest&block_time=100ms&blocks=9&payments=3".into()
            }
            _ => format!("alg={alg}&n=6"),
        };
        println!("{base}");
        let mut schedule = Schedule { run: finish(&base), base, entries: Vec::new() };
        schedule.change_nodes();
        let message = match alg {
            "om" => "3-to-1-round-2-says-r",
            "om-all" => "3-to-1-says-a",
            "sm" => "0-to-1-says-a",
            _ => "3-to-1-says-b",
        };
        let injected = schedule.add(&format!("inject-{message}-at-0.005ms"), "inject");
        let injected = injected.map(|(_, id)| outcome(schedule.run.trace(), id));
        assert_eq!(
            injected,
            if payments { Err(NotAppliedReason::NotInjectable) } else { Ok("delivered") }
        );
        let node = if payments { 5 } else { 3 };
        let requested = schedule.add(&format!("request-{node}-at-0.006ms('b')"), "request");
        let caused =
            requested.map(|(event, _)| schedule.run.trace().events().cause.contains(&event));
        assert_eq!(
            caused,
            if payments || alg == "program" { Ok(true) } else { Err(NotAppliedReason::NoRequests) }
        );
        let sent = |run: &Run| {
            let messages = run.trace().messages();
            (0..messages.from.len()).map(|id| messages.queued.at(id)).collect::<Vec<_>>()
        };
        let before = sent(&schedule.run);
        let fired = schedule
            .add("timeout-1-at-0.007ms", "fire_early")
            .map(|_| sent(&schedule.run) != before);
        let no_timers = ["om", "om-all", "sm", "ben-or"].contains(&alg);
        assert_eq!(fired, if no_timers { Err(NotAppliedReason::NoTimer) } else { Ok(true) });
        schedule.change_messages();
        let link = schedule.run.scenario().canonical_text();
        assert_eq!(preview(&REGISTRY, &link, Source::Link).parsed.expect("a link").scenario, link);
        assert_eq!(buffer(&finish(&link)), buffer(&schedule.run));
        links += &(link + "\n");
    }
    let path = repository::path("tests/data/golden/faults.txt");
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(&path, &links).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap(), links);
}

/// A program may send only one message to a node, so each fault gets a run of its own.
#[test]
#[ignore = "slow"]
fn every_kind_of_fault_is_in_the_trace_of_every_algorithm_of_the_library() {
    for alg in bivouac::describe().library.keys() {
        let base = format!("alg={alg}&n=5");
        let plain = finish(&base);
        let messages = plain.trace().messages();
        // The messages of Raft and ABD have only fields. A client cannot crash.
        let of_node = messages.from.iter().position(|&from| from < 5).unwrap();
        let id = messages.value.iter().position(|&value| value < 8).unwrap_or(of_node);
        let (message, from, to) = (name(plain.trace(), id), messages.from[id], messages.to[id]);
        let other = if messages.value[id] == 0 { "b" } else { "a" };
        for entries in [
            vec![
                ("crash-2-at-0.001ms".into(), "crash"),
                ("restart-2-at-0.002ms".into(), "restart"),
            ],
            vec![("isolate-2-at-0.001ms".into(), "partition"), ("heal-at-0.002ms".into(), "heal")],
            vec![(format!("crash-{message}"), "crash")],
            vec![(format!("drop-{message}"), "drop")],
            vec![(format!("delay-{message}-by-0.007ms"), "delay")],
            vec![(format!("duplicate-{message}-by-0.005ms"), "duplicate")],
            vec![(format!("alter-{message}-says-{other}"), "alter")],
            vec![(format!("inject-{from}-to-{to}-says-b-at-0.005ms"), "inject")],
        ] {
            let (run, base) = (finish(&base), base.clone());
            let mut schedule = Schedule { run, base, entries: Vec::new() };
            for (entry, kind) in entries {
                schedule.add(&entry, kind).unwrap_or_else(|why| panic!("{alg} {entry}: {why:?}"));
            }
            assert_eq!(
                buffer(&finish(&schedule.run.scenario().canonical_text())),
                buffer(&schedule.run)
            );
        }
    }
}

/// One or two random entries, whether or not they have an effect.
fn random_entries(pick: &mut Pick, plain: &Run) -> String {
    let (scenario, trace) = (plain.scenario(), plain.trace());
    let tick = trace.events().time.at(pick.between(0, length(trace) - 1) as usize);
    let ticks = pick.between(1, trace.last_tick() as u32 / 3);
    let later = tick + u64::from(ticks);
    let id = pick.between(0, trace.messages().from.len() as u32 - 1) as usize;
    let (message, node, peer) =
        (name(trace, id), trace.messages().from[id], pick.between(2, scenario.n - 1));
    match pick.between(0, 13) {
        0 => format!("crash-{node}-at-{tick}us"),
        1 => format!("crash-{node}-at-{tick}us,restart-{node}-at-{later}us"),
        2 => format!("crash-{message}-reaching-{peer},restart-{node}-at-{later}us"),
        3 => format!("corrupt-{peer}-at-{tick}us"),
        4 => format!("isolate-{node}-{peer}-at-{tick}us,heal-at-{later}us"),
        5 => {
            format!(
                "timeout-{node}-at-{tick}us,request-{}-at-{later}us('a')",
                scenario.node_and_client_count() - 1
            )
        }
        6 if scenario.family() == bivouac::Family::Generals => {
            format!("inject-1-to-{peer}-round-2-says-a-at-{tick}us")
        }
        6 => format!("inject-1-to-{peer}-round-{peer}-phase-2-says-a-at-{tick}us"),
        7 => format!("drop-{message}"),
        8 => format!("delay-{message}-by-{ticks}us"),
        9 => format!("duplicate-{message}-by-{ticks}us"),
        10 => format!("alter-{message}-says-a"),
        11 => format!("drop-1-to-{peer}-from-{tick}us-until-{later}us"),
        12 => format!("delay-1-to-{peer}-round-2-by-{ticks}us"),
        _ => format!("crash-{node}-at-0ms,restart-{node}-at-{tick}us"),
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
            let text = format!("{base}&schedule={}", entries.join(","));
            println!("{text}");
            let run = finish(&text);
            let first = run.report().schedule.iter().filter_map(|one| one.event).min();
            // A crash in a broadcast leaves out messages just before its event.
            let time = &run.trace().events().time;
            let until = first
                .map_or(usize::MAX, |event| time.partition_point(|t| t < time.at(event as usize)));
            // Churn goes on while a run waits for an entry.
            let until = if base.contains("churn") {
                until.min(plain.trace().events().kind.len())
            } else {
                until
            };
            assert_eq!(events(plain.trace().events(), until), events(run.trace().events(), until));
            assert!((0..time.len()).map(|event| time.at(event)).is_sorted());
            assert_crashed_nodes_do_nothing(run.trace());
            let sums = Run::start(run.scenario().clone(), Record::Totals).expect("a run").finish();
            assert_eq!(run.trace().digest(), sums.trace().digest());
            let mut sliced =
                Run::start_from_text(&REGISTRY, &run.scenario().canonical_text()).expect("a run");
            while !sliced.advance(1).done {}
            assert!(buffer(&run) == buffer(&sliced));
        }
    }
}

fn assert_crashed_nodes_do_nothing(trace: &Trace) {
    let passive = ["miss", "refuse", "lose", "cut", "depart", "partition"];
    let mut crashed = Vec::new();
    for (node, event) in trace.events().node.iter().zip(0..) {
        match kind(trace, event) {
            "crash" => crashed.push(node),
            "restart" => crashed.retain(|&other| other != node),
            kind => assert!(!crashed.contains(&node) || passive.contains(&kind), "{event}: {kind}"),
        }
    }
}

#[test]
fn a_crash_in_a_broadcast_reaches_any_subset_and_cuts_off_the_decision() {
    let own = program(
        "\
def start(me):
 if me.id == 0:
  me.broadcast('a')
  me.decide('a')",
    );
    for (base, subset) in
        ["alg=om&n=4&m=0", &own].into_iter().flat_map(|it| [it; 8].into_iter().zip(0..))
    {
        let wanted = [1, 2, 3].map(|id| subset >> (id - 1) & 1);
        let receivers = ["-1", "-2", "-3"].iter().zip(wanted).filter(|(_, gets)| *gets == 1);
        let receivers: String = receivers.map(|(id, _)| *id).collect();
        let reaching = if receivers.is_empty() { "" } else { "-reaching" };
        let report = report(&format!("{base}&schedule=crash-0-to-1-msg-1{reaching}{receivers}"));
        assert_eq!([1, 2, 3].map(|id| report.nodes[id].heard["a"]), wanted, "{base}");
        assert_eq!((report.decisions[0].as_deref(), report.nodes[0].correct), (None, false));
    }
}

#[test]
fn the_strategy_crash_gives_the_run_of_a_crash_in_the_schedule() {
    let rounds = program("def end_round(me, round):\n me.broadcast('a')");
    for base in ["alg=ben-or&n=4&variant=crash", "alg=majority&n=4&stable=6", &rounds] {
        let mut crashes = 0;
        for seed in 1..=6 {
            let base = format!("{base}&faulty=3&rounds=7&seed={seed}");
            let (run, honest) =
                (finish(&format!("{base}&strategy=crash")), format!("{base}&strategy=honest"));
            let trace = run.trace();
            let Some(event) = (0..length(trace)).find(|&event| kind(trace, event) == "crash")
            else {
                continue;
            };
            crashes += 1;
            assert_crashed_nodes_do_nothing(trace);
            let unsent = (0..event).filter(|&event| kind(trace, event) == "send").count();
            let entry = format!("crash-{}", name(finish(&honest).trace(), unsent));
            assert_eq!(
                report(&format!("{honest}&schedule={entry}")).digest,
                trace.digest(),
                "{base}"
            );
            let restart =
                format!("schedule=restart-3-at-{}us", trace.events().time.at(event as usize));
            let restarted = report(&format!("{base}&strategy=crash&{restart}")).digest;
            assert_eq!(report(&format!("{honest}&{restart},{entry}")).digest, restarted, "{base}");
        }
        assert!(crashes > 0, "{base}");
    }
}

/// What node 1 of a program prints, each line after its tick.
fn printed(text: &str, settings: &str) -> Vec<String> {
    let report = report(&format!("{}&{settings}", program(text)));
    let output = Output::in_report(&report).expect("output");
    assert_eq!(output.error, None);
    let own = output.printed.iter().filter(|line| line.node == 1);
    own.map(|line| format!("{} {}", line.tick, line.text)).collect()
}

const DURABLE: &str = "\
seen = []
def start(me):
 seen.append(1)
 me.disk = [1]
 me.wake_in(1, 'old')
 me.broadcast('a')
 me.disk.append(2)
def recover(me):
 print(me.disk, seen)
 me.wake_in(2, 'new')
def wake(me, name):
 print(name)";

#[test]
fn a_restarted_program_has_only_its_disk() {
    for (crash, restart) in
        [("crash-1-at-0.005ms", 9), ("crash-1-to-2-msg-1", 9), ("crash-1-at-0.005ms", 900_000)]
    {
        let wanted = [format!("{restart} [1, 2] []"), format!("{} new", restart + 2000)];
        assert_eq!(printed(DURABLE, &format!("schedule={crash},restart-1-at-{restart}us")), wanted);
    }
    assert_eq!(
        printed(DURABLE, "schedule=crash-1-at-0ms,restart-1-at-0.009ms"),
        ["1009 old"],
        "it never started"
    );
    let again = "schedule=crash-1-at-0.005ms,restart-1-at-0.009ms";
    assert_eq!(
        printed(
            "\
def start(me):
 print(me.disk)
 me.disk = 7",
            again
        ),
        ["0 None", "9 7"]
    );
    for (text, problem) in [
        (
            "\
def start(me):
 me.x = 1
def recover(me):
 print(me.x)",
            "Attribute",
        ),
        ("def start(me):\n me.disk = len", "NotStorable"),
        (
            "\
def start(me):
 if me.id == 1:
  me.decide('b' if me.now else 'a')",
            "Decided",
        ),
    ] {
        let found =
            crate::support::program::problem(&report(&format!("{}&{again}", program(text))));
        assert!(found.contains(problem), "{found}");
    }
}

#[test]
fn the_run_waits_for_a_restarted_node_whose_decision_was_cut_off() {
    let base = program(
        "\
def start(me):
 me.broadcast('a')
 me.decide('b' if me.now else 'a')",
    );
    let report = report(&format!("{base}&schedule=crash-1-to-2-msg-1,restart-1-at-900ms"));
    assert_eq!(
        (report.decisions[1].as_deref(), report.verdict["agreement"]),
        (Some("b"), Verdict::Violated)
    );
}

#[test]
fn a_built_in_node_catches_up_on_timers_and_rounds_after_a_restart() {
    let general = report(&format!("{FOUR}&schedule=crash-3-at-0.001ms,restart-3-at-900ms"));
    assert_eq!(
        general.decisions[1..],
        [Some("a".into()), Some("a".into()), Some("r".into())],
        "it heard nothing"
    );
    let voter =
        report("alg=majority&n=4&inputs=a,a,a,b&schedule=crash-3-at-0.001ms,restart-3-at-200ms");
    assert_eq!(voter.decisions, vec![Some("a".into()); 4]);
}

#[test]
fn a_node_with_a_given_disk_begins_with_recover() {
    let disk = "(-2, None, [('x.', 1.5)], {'k': {True}}, set())";
    assert_eq!(printed(DURABLE, &format!("disk={{1: {disk}}}"))[0], format!("0 {disk} []"));
    assert_eq!(printed(DURABLE, "disk={0: 1}"), ["1000 old"]);
    for wrong in ["{4: 1}", "[1]", "{1: len}", "{1: {[]: 1}}", "{1: 1e999}", "1)({1: 1}"] {
        let error = Run::start_from_text(&REGISTRY, &format!("alg=program&n=4&disk={wrong}"))
            .expect_err(wrong)
            .remove(0);
        assert_eq!((&*error.got, error.allowed), (wrong, Allowed::Disks { max: 3 }));
    }
}

#[test]
fn a_misspelt_recover_is_an_error_and_other_functions_are_not() {
    let reads = |rest: &str| {
        Scenario::parse(&REGISTRY, &program(&format!("def start(me):\n {rest}"))).is_ok()
    };
    assert!(
        !reads(
            "\
pass
def recovr(me):
 pass"
        ) && !reads(
            "\
pass
def request(me):
 pass"
        )
    );
    assert!(
        reads(
            "\
pass
def spare(me):
 pass"
        ) && reads(
            "\
request(me)
def request(me):
 pass"
        )
    );
}

#[test]
fn a_program_reads_altered_and_injected_fields() {
    let text = "\
def start(me):
 if me.id == 0:
  me.broadcast('a', term=1, log=[1])
def receive(me, m):
 print(m.sender, m.value, m.term, m.log)";
    let heard = |list: &str| printed(text, &format!("jitter=0&delay=0.01ms&schedule={list}"));
    assert_eq!(heard("alter-0-to-1-msg-1(term=-3)"), ["10 0 a -3 [1]"]);
    assert_eq!(heard("alter-0-to-1-msg-1-says-b(log=[])"), ["10 0 b 1 []"]);
    assert_eq!(
        heard("alter-0-to-2-msg-1(term=5),alter-0-to-1-msg-1-says-b(trem=5)"),
        ["10 0 a 1 [1]"]
    );
    assert_eq!(
        heard("drop-0-to-1-msg-1,inject-3-to-1-at-0.005ms(term=9, log='.')"),
        ["15 3 None 9 ."]
    );
}

#[test]
fn a_timer_that_is_fired_early_fires_once() {
    let text = "\
def start(me):
 me.wake_in(2, 'b')
 me.wake_in(1, 'a')
def wake(me, name):
 print(name)";
    assert_eq!(printed(text, "schedule=timeout-1-at-0.005ms"), ["5 a", "2000 b"]);
    assert_eq!(printed(text, "schedule=timeout-1-at-0ms('b')"), ["0 b", "1000 a"]);
}

/// Four generals with a messenger for each message.
const FOUR: &str = "alg=om&n=4&m=1&messengers=each";

#[test]
fn a_dropped_message_is_lost_when_it_would_have_arrived() {
    let (plain, run) = (finish(FOUR), finish(&format!("{FOUR}&schedule=drop-0-to-1-msg-1")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(OUTCOME_NAMES[usize::from(after.outcome[0])], "lost");
    assert_eq!(before.arrived.at(0), after.arrived.at(0));
    assert_eq!(run.report().messages.dropped, Some(1));
}

#[test]
fn a_delayed_message_arrives_later_by_the_delay() {
    let (plain, run) =
        (finish(FOUR), finish(&format!("{FOUR}&schedule=delay-0-to-1-msg-1-by-0.777ms")));
    let (before, after) = (plain.trace().messages(), run.trace().messages());
    assert_eq!(before.arrived.at(0) + 777, after.arrived.at(0));
    assert_eq!(run.report().messages.delivered, Some(9));
    let waiting = finish("alg=om&n=4&m=1&schedule=delay-0-to-3-msg-1-by-500ms");
    let late = waiting.trace().messages();
    assert!(
        late.departed.at(2) < late.arrived.at(2) && late.arrived.at(2) > 500_000,
        "it had not departed yet"
    );
}

#[test]
fn a_changed_message_does_not_make_its_sender_a_traitor() {
    let report = report(&format!("{FOUR}&schedule=alter-0-to-1-msg-1-says-r"));
    assert_eq!(report.nodes[1].heard["r"], 1);
    assert!(report.nodes.iter().all(|node| node.correct));
}

/// A node lies only while it is a traitor, but the verdict counts it as faulty ever after.
#[test]
fn a_general_who_becomes_a_traitor_lies_from_then_on() {
    let plain = finish(FOUR).report();
    assert_eq!(GeneralsExtension::of(&plain).expect("generals").recursive.validity, Verdict::Held);
    let attacks = |list: &str| {
        let report = report(&format!("{FOUR}&schedule={list}&strategy=flip"));
        assert!(!report.nodes[1].correct);
        report.nodes[2].heard["a"]
    };
    assert_eq!(
        ["corrupt-1-at-0.001ms", "corrupt-1-at-0.001ms,restore-1-at-0.003ms", "corrupt-1-at-90ms"]
            .map(attacks),
        [2, 3, 3]
    );
    let restored = report(&format!("{FOUR}&faulty=0&schedule=restore-0-at-0ms&strategy=flip"));
    assert_eq!(restored.decisions, plain.decisions);
    assert!(!restored.nodes[0].correct, "it was a traitor at the start");
}

#[test]
fn a_lie_replaces_the_strategy_of_a_traitor_and_is_a_forgery_otherwise() {
    let heard = |settings: &str, says: &str| {
        let run = finish(&format!("{FOUR}&{settings}alter-0-to-3-round-1-says-{says}"));
        let forgeries = run.trace().events_of(&[EventKind::ALTER]).count();
        (run.report().nodes[1].heard[says], forgeries)
    };
    assert_eq!(heard("faulty=0&strategy=silent&schedule=", "a"), (1, 0), "general 3 relays it");
    assert_eq!(heard("strategy=honest&schedule=corrupt-0-at-0ms,", "r"), (1, 0));
    assert_eq!(heard("schedule=", "r"), (1, 1));
    let sent = |faulty: &str| {
        report(&format!("{FOUR}&{faulty}&strategy=honest&schedule=drop-0-to-3-round-1"))
            .messages
            .sent
    };
    assert_eq!(["faulty=0", "t=0"].map(sent), [8, 9], "silence is no message");
}

/// Node 0 sends a message to node 1 at 0, 10 and 20 ms, each in a round and phase of its own.
#[test]
fn an_entry_chooses_messages_by_number_round_phase_or_time() {
    let text = "\
def start(me):
 if me.id == 0: wake(me, 0)
def wake(me, index):
 me.round = [1, 2, 2][index]
 me.send(1, 'a', index=index)
 if index < 2: me.wake_in(10, index + 1)
def receive(me, m): print(m.index)";
    for (which, left) in [
        ("", ""),
        ("-msg-2", "02"),
        ("-round-2", "0"),
        ("-round-2-phase-2", "01"),
        ("-from-10ms", "0"),
        ("-until-10ms", "12"),
        ("-from-1ms-until-20ms", "02"),
    ] {
        let lines = printed(text, &format!("stop=quiet&schedule=drop-0-to-1{which}"));
        assert_eq!(
            lines.iter().filter_map(|it| it.chars().last()).collect::<String>(),
            left,
            "{which}"
        );
    }
}

#[test]
fn a_path_chooses_one_report() {
    let run = finish("alg=om&n=5&m=2&schedule=alter-3-to-1-via-0-2-3-says-r");
    let messages = run.trace().messages();
    let changed = (0..messages.from.len()).filter(|&id| messages.value[id] != messages.held[id]);
    let changed: Vec<_> =
        changed.map(|id| (run.trace().path(id as u32), messages.to[id])).collect();
    assert_eq!(changed, [(&[0, 2, 3][..], 1)]);
}

#[test]
fn a_crash_comes_after_all_other_events_of_its_time() {
    let text = "def start(me): me.wake_in(5)\ndef wake(me, name): print('awake')";
    assert_eq!(printed(text, "schedule=crash-1-at-5ms"), ["5000 awake"]);
    assert_eq!(printed(text, "schedule=crash-1-at-4.999ms"), [""; 0]);
}

/// Node 0 sends node 1 the numbers 1, 2 and 3, at 0, 20 and 40 ms.
const THREE_NUMBERS: &str = "
def start(me):
    if me.id == 0: wake(me, 1)
def wake(me, number):
    me.send(1, number=number)
    if number < 3: me.wake_in(20, number + 1)
def receive(me, message): print(message.number)";

/// The digits that node 1 gets. A message takes 10 ms.
fn received_numbers(settings: &str) -> String {
    let lines = printed(THREE_NUMBERS, &format!("jitter=0&stop=quiet&{settings}"));
    lines.iter().filter_map(|line| line.chars().last()).collect()
}

#[test]
fn a_partition_or_a_cut_loses_what_is_sent_or_would_arrive_before_it_heals() {
    for fault in ["isolate-0", "cut-0-from-1"] {
        for (begin, end, received) in [(0, 2, "23"), (1, 2, "123"), (9, 11, "23"), (9, 21, "3")] {
            let schedule = format!("schedule={fault}-at-{begin}ms,heal-at-{end}ms");
            assert_eq!(received_numbers(&schedule), received, "{schedule}");
        }
    }
}

#[test]
fn the_number_of_a_message_counts_withheld_ones_but_no_duplicates_or_injected_ones() {
    for (settings, received) in [
        ("schedule=duplicate-0-to-1-msg-1-by-1ms", "113"),
        ("schedule=inject-0-to-1-at-5ms(number=9)", "193"),
        ("faulty=0&strategy=silent&schedule=restore-0-at-5ms", "3"),
    ] {
        let settings = format!("{settings},drop-0-to-1-msg-2");
        assert_eq!(received_numbers(&settings), received, "{settings}");
    }
}

#[test]
fn entries_on_one_message_are_applied_from_left_to_right() {
    let seven = "alter-0-to-1-msg-1(number=7)";
    let eight = "alter-0-to-1-msg-1(number=8)";
    assert_eq!(received_numbers(&format!("schedule={seven},{eight}")), "823");
    assert_eq!(received_numbers(&format!("schedule={eight},{seven}")), "723");
}

/// Node 0 signs only `a`.
#[test]
fn an_injected_message_is_rejected_if_it_forges_a_signature() {
    let text = "
def start(me):
    if me.id == 0: me.send(3, me.sign('a'))
def receive(me, message): print(message.value, message.signers)";
    let heard = |value: &str| {
        let entry = format!("inject-3-to-1-says-{value}-at-20ms(signers=[0, 3])");
        printed(text, &format!("jitter=0&faulty=3&strategy=honest&schedule={entry}"))
    };
    assert_eq!(heard("a"), ["30000 a [0, 3]"]);
    assert_eq!(heard("b"), [""; 0]);
}

#[test]
fn a_fault_postpones_the_deadline_by_four_times_its_time() {
    let beats = program("def start(me): wake(me, 0)\ndef wake(me, name): me.wake_in(5)");
    let report = report(&format!("{beats}&deadline=100ms&schedule=crash-3-at-50ms"));
    assert_eq!(report.verdict["termination"], Verdict::Violated);
    assert_eq!(report.violations[0].tick, 100_000 + 4 * 50_000);
}

/// A run with a deadline waits for the network to become stable, but a dead link never is.
#[test]
fn a_fault_without_an_end_does_not_postpone_the_deadline() {
    let beats = "def start(me): wake(me, 0)\ndef wake(me, name): me.broadcast(); me.wake_in(5)";
    let report = report(&format!("{}&deadline=100ms&schedule=drop-0-to-1", program(beats)));
    assert_eq!((report.verdict["termination"], report.duration), (Verdict::Violated, 100_000));
}

#[test]
fn nothing_arrives_over_a_link_that_is_cut() {
    let run = finish(&format!("{FOUR}&schedule=cut-0-from-1-at-0ms"));
    let messages = run.trace().messages();
    for index in 0..messages.from.len() {
        let pair = [messages.from[index], messages.to[index]];
        let lost = OUTCOME_NAMES[usize::from(messages.outcome[index])] == "lost";
        assert_eq!(lost, pair.contains(&0) && pair.contains(&1), "{pair:?}");
    }
    let late = finish(&format!("{FOUR}&schedule=cut-0-from-1-at-0.006ms"));
    assert_eq!(late.report().messages.dropped, Some(1), "messages on their way are lost, too");
}

#[test]
fn the_others_still_agree_after_a_lieutenant_crashes() {
    let report = report(&format!("{FOUR}&schedule=crash-3-at-0.006ms"));
    assert_eq!(report.verdict["agreement"], Verdict::Held);
    assert_eq!(report.decisions[3], None);
}

#[test]
fn an_entry_without_effect_has_a_reason() {
    for (list, why) in [
        ("drop-0-to-1-msg-2", NotAppliedReason::NoMessage),
        ("crash-1-at-0.05ms&until=0.04ms", NotAppliedReason::Unreached),
        ("crash-2-at-0.003ms,crash-2-at-0.004ms", NotAppliedReason::NoChange),
        ("heal-at-0.003ms", NotAppliedReason::NoChange),
        ("restore-2-at-3us", NotAppliedReason::NoChange),
        ("drop-0-to-1-round-2", NotAppliedReason::NoMessage),
        ("alter-0-to-1-msg-1-says-a", NotAppliedReason::NoChange),
        ("alter-0-to-1-msg-1(term=1)", NotAppliedReason::NoField),
        ("crash-2-at-0.003ms,corrupt-2-at-0.004ms", NotAppliedReason::Crashed),
        ("restart-2-at-0.003ms", NotAppliedReason::NotCrashed),
    ] {
        let last = report(&format!("{FOUR}&schedule={list}")).schedule.pop().unwrap();
        assert_eq!(last.missed, Some(why), "{list}");
    }
    let hello =
        report("alg=gossip&n=5&gossip=pull&schedule=alter-0-to-1-msg-1-says-b").schedule[0].missed;
    assert_eq!(hello, Some(NotAppliedReason::NoValue));
}

/// The values before an entry do not count when the engine looks for a vote that repeats.
#[test]
fn a_vote_does_not_repeat_across_an_entry() {
    let base = "alg=neighbours&n=6&graph=ring&update=sync&inputs=a,b,a,b,a,b&rounds=30";
    let plain = report(base);
    assert_eq!(plain.measures.get("stuck_period"), Some(&2));
    let run = finish(&format!("{base}&schedule=crash-0-at-30ms"));
    let crashed = run.report();
    assert_ne!(crashed.digest, plain.digest);
    assert_eq!(crashed.schedule[0].missed, None);
    assert!(crashed.measures.contains_key("stuck_period"), "{:?}", crashed.measures);
}

#[test]
fn invalid_entries_are_refused() {
    let refusal = |algorithm: &str, entry: &str| {
        let text = format!("alg={algorithm}&n=4&schedule=crash-1-at-1us,{entry},heal-at-2us");
        let error = Run::start_from_text(&REGISTRY, &text).expect_err(entry).remove(0);
        assert_eq!((&*error.key, &*error.got), ("schedule", entry));
        error.allowed
    };
    assert!(matches!(refusal("om", "explode-3"), Allowed::OneOf { values } if values.len() == 16));
    for (entry, example) in [
        ("5ms-crash-1", "crash-2-at-5ms"),
        ("crash-1-at-5", "crash-2-at-5ms"),
        ("drop-0-1-1", "drop-0-to-1-msg-3"),
        ("drop-0-to-1-msg-0", "drop-0-to-1-msg-3"),
        ("drop-0-to-1-from-9ms-until-9ms", "from-20ms-until-80ms"),
        ("delay-0-to-1-msg-1-by-0ms", "by-5ms"),
        ("alter-0-to-1-msg-1", "says-a"),
        ("alter-3-to-1-via-0-2-says-r", "via-0-2-3"),
        ("request-1-at-3us(me.id)", "request-2-at-5ms('x')"),
    ] {
        let allowed = refusal("om", entry);
        assert!(matches!(allowed, Allowed::Form { form } if form.contains(example)), "{entry}");
    }
    assert_eq!(
        refusal("om", "drop-3-to-1-via-0-3"),
        Allowed::PathsUpTo { origin: "commander", max: 3, hops: 1 }
    );
    for (entry, allowed) in [
        ("drop-3-to-1-via-0-3", Allowed::NoPath),
        ("alter-0-to-1-msg-1-says-c", Allowed::ValuesUpTo { last: "b" }),
        ("alter-0-to-1-msg-1-says-u", Allowed::ValuesUpTo { last: "b" }),
        ("inject-0-to-4-says-a-at-0.003ms", Allowed::TwoIds { max: 3 }),
        ("drop-2-to-2-msg-1", Allowed::TwoIds { max: 3 }),
        ("isolate-0-1-2-3-at-0.003ms", Allowed::NotAllIds { max: 3 }),
        ("corrupt-4-at-0.003ms", Allowed::IdsUpTo { max: 3 }),
        ("crash-0-to-1-msg-1-reaching-9", Allowed::IdsUpTo { max: 3 }),
    ] {
        assert_eq!(refusal("majority", entry), allowed, "{entry}");
    }
    let many = |count| {
        let entries = vec!["duplicate-10-to-11-msg-1000-by-1000.001ms"; count];
        Scenario::parse(&REGISTRY, &format!("alg=om&n=12&schedule={}", entries.join(",")))
    };
    assert!(many(20_000).is_ok());
    assert_eq!(many(20_001).expect_err("too many")[0].allowed, Allowed::Entries { max: 20_000 });
}

#[test]
fn the_command_names_entries_without_effect() {
    let text = format!("{FOUR}&schedule=drop-0-to-1-msg-1,drop-0-to-1-msg-2");
    let answer = call(&["run", &text], "");
    assert_eq!(answer.code, 0);
    assert!(
        answer.err.contains("drop-0-to-1-msg-2 had no effect because no such message"),
        "{}",
        answer.err
    );
    assert!(answer.out.contains("\n0 ms  drop-0-to-1-msg-1\n\n"), "{}", answer.out);
    let json = &reports(&[text])[0];
    assert_eq!(json["schedule"][1]["missed"], "no_message");
    assert_eq!(json["measures"]["missed_entries"], 1);
    let none = &reports(&[FOUR.to_owned()])[0];
    assert!(none.get("schedule").is_none());
}

/// Scenarios with a schedule are always run by the engine. They have no closed form.
#[test]
fn sweeps_consider_entries() {
    let text = "alg=om&n=4&m=1&t=1&schedule=drop-0-to-1-msg-1,corrupt-1-at-0.006ms";
    let swept = call(&["sweep", text, "--seeds", "6", "--format", "json"], "");
    assert_eq!(swept.code, 0, "{}", swept.err);
    let wrong = (1..=6).filter(|seed| {
        report(&format!("{text}&seed={seed}")).verdict["validity"] == Verdict::Violated
    });
    let events: serde_json::Value =
        serde_json::from_str(swept.out.lines().last().unwrap()).unwrap();
    let cell = &events[0];
    assert_eq!(cell["measures"]["missed_entries"]["n"], 6, "{cell}");
    assert_eq!(cell["verdicts"]["validity_violated"]["count"], wrong.count(), "{cell}");
    let forecast = |text| {
        let parsed = preview(&REGISTRY, text, Source::File).parsed.expect("a scenario");
        parsed.extension.get::<GeneralsPreview>().expect("generals").forecast.clone()
    };
    assert!(forecast("alg=om&n=4&t=1").is_some() && forecast(text).is_none());
}
