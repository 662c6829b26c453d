//! Clients, their history, and what the checker and the grader find with them. Also the client of a
//! log, and FIFO channels.

use crate::support::repository::read;
use bivouac::assignment::{Assignment, GradeResult, Grader};
use bivouac::check::{CheckReport, Checker, Origin};
use bivouac::programs::Command;
use bivouac::scenario::escape;
use bivouac::trace::Outcome;
use bivouac::{REGISTRY, Run, RunReport, Scenario, Verdict, ViolationReason};
use bivouac_interpreter::Data;
use std::collections::BTreeSet;

use crate::support::command::error_of;
use crate::support::level;
use crate::support::program::scenario;
use crate::support::search::{self, first};

fn program(name: &str) -> String {
    read(&format!("tests/data/program/clients/{name}.py"))
}

fn solution(suffix: &str) -> String {
    read(&format!("tests/data/assignments/solutions/replicated-store{suffix}.py"))
}

fn changed(program: &str, right: &str, wrong: &str) -> String {
    assert!(program.contains(right), "{right}");
    program.replacen(right, wrong, 1)
}

/// The leader answers a read from its own data, once it has committed an entry of its term.
fn raft_with_local_reads() -> String {
    let logged = "        elif (self.term, command) not in self.log:";
    let local =
        "        elif command.operation[0] == 'get' and self.term_at(self.committed) == self.term:
            self.me.reply(command, self.data.get(command.operation[1]))\n";
    changed(&solution("-raft"), logged, &format!("{local}{logged}"))
}

fn run(text: &str) -> Run {
    Run::start_from_text(&REGISTRY, text).unwrap_or_else(|errors| panic!("{errors:?}")).finish()
}

fn report(text: &str) -> RunReport {
    run(text).report()
}

fn checker(program: &str, settings: &str) -> Checker {
    Checker::new(&REGISTRY, &format!("alg=program{settings}&py={}", escape(program))).unwrap()
}

fn counterexample(checker: &Checker) -> CheckReport {
    search::first_report(checker, 5_000)
}

fn assert_passes(checker: &Checker, runs: u32) {
    let found = first(checker, level::cases(runs));
    assert_eq!(found.map(|it| checker.execute_random_run(&it).1), None);
}

/// The checker finds `wrong` not linearizable, and nothing in `right`. Returns the counterexample's
/// commands that the violation names.
fn named_commands(right: &str, wrong: &str, settings: &str) -> Vec<Command> {
    assert_passes(&checker(right, settings), 2_000);
    let found = counterexample(&checker(wrong, settings));
    let violation = found.violation.unwrap();
    assert_eq!(violation.reason, ViolationReason::NotLinearizable);
    let replayed = report(&found.scenario.unwrap());
    assert_eq!(replayed.violations[0], violation);
    let history = Command::history_in(&replayed);
    let named: Vec<_> = violation.commands.iter().map(|&it| history[it as usize].clone()).collect();
    assert!((1..=5).contains(&named.len()), "{named:?}");
    assert!(named.iter().all(|it| violation.values[0].contains(&it.operation.to_string())));
    let tells_reply =
        found.story.iter().flat_map(|step| &step.changes).any(|it| it.starts_with("reply → "));
    assert!(tells_reply, "{:?}", found.story);
    named
}

fn is_read(command: &Command) -> bool {
    command.operation.to_string().starts_with("('get'")
}

#[test]
fn abd_without_write_back_has_two_reads_of_which_the_later_is_older() {
    let abd = read("crate/programs/library/abd/program.py");
    let named = named_commands(&abd, &changed(&abd, "WRITE_BACK = 1", "WRITE_BACK = 0"), "");
    let reads: Vec<_> = named.iter().filter(|it| is_read(it)).collect();
    let differ = |one: &&Command| {
        reads.iter().any(|it| one.answered.unwrap() < it.requested && one.result != it.result)
    };
    assert!(reads.iter().any(differ), "{named:?}");
}

#[test]
fn a_store_that_repeats_a_retried_append_is_found() {
    let right = program("one-server");
    let wrong = changed(&right, "me.reply(command, once(", "me.reply(command, execute(");
    let named = named_commands(&right, &wrong, "&operations=get,append");
    let repeats = |command: &Command| {
        let text = command.result.to_text();
        let pieces: BTreeSet<_> = text.as_bytes().chunks(3).collect();
        is_read(command) && 3 * pieces.len() < text.len()
    };
    assert!(named.iter().any(repeats), "{named:?}");
}

#[test]
fn a_deposed_leader_that_answers_a_read_is_found() {
    let model = "&n=3&f=0&faults=crash&timing=async&problem=store";
    let named = named_commands(&solution("-raft"), &raft_with_local_reads(), model);
    let nodes: BTreeSet<_> = named.iter().filter_map(|it| it.answered_by).collect();
    assert!(nodes.len() > 1, "{named:?}");
}

#[test]
fn a_backup_that_answers_before_it_has_the_state_is_found() {
    let right = program("backup");
    let named = named_commands(&right, &changed(&right, " and me.is_ready:", ":"), "");
    assert!(named.iter().any(|it| is_read(it) && it.answered_by == Some(1)), "{named:?}");
}

#[test]
fn each_client_sends_its_commands_one_after_the_other() {
    let text =
        |seed| scenario(&program("one-server"), &format!("n=1&clients=2&commands=4&seed={seed}"));
    let report = report(&text(1));
    let history = Command::history_in(&report);
    assert_eq!(history.len(), 8);
    for client in [1, 2] {
        let own: Vec<_> = history.iter().filter(|it| it.client == client).collect();
        assert!(own.iter().map(|it| it.number).eq(1..=4));
        assert!(own.windows(2).all(|pair| pair[0].answered.unwrap() < pair[1].requested));
    }
    assert!(report.verdict.0.iter().all(|(_, verdict)| *verdict == Verdict::Held));
    assert_ne!(history, Command::history_in(&self::report(&text(2))));
}

#[test]
fn a_client_retries_at_another_node_across_a_partition() {
    let only_node_2 = "def request(me, command):\n    if me.id == 2: me.reply(command, None)\n";
    let settings = "n=3&problem=store&operations=put&schedule=isolate-2-at-0ms";
    let retried = report(&scenario(only_node_2, settings));
    assert!(Command::history_in(&retried).iter().all(|it| it.answered_by == Some(2)));
    assert_eq!(retried.verdict["termination"], Verdict::Held);

    // Without retries, the two silent nodes owe answers unless they crash.
    let once =
        |schedule| report(&scenario(only_node_2, &format!("{settings}{schedule}&retry=off")));
    assert_eq!(once("").violations[0].reason, ViolationReason::Unanswered);
    let excused = once(",crash-0-at-0ms,crash-1-at-0ms");
    assert_eq!(excused.verdict["termination"], Verdict::Held);
    assert_eq!(Command::history_in(&excused).len(), 15);
    assert!(Command::history_in(&excused).iter().any(|it| it.answered.is_none()));
}

/// The times are those of docs/clients.md.
#[test]
fn the_time_out_of_a_client_is_ten_delays_and_doubles_three_times() {
    let answers_sixth = "
def start(me):
    me.times = []
def request(me, command):
    me.times.append(me.now)
    if len(me.times) == 6:
        me.reply(command, [round(b - a) for a, b in zip(me.times, me.times[1:])])
";
    let settings = "n=1&problem=store&operations=put&clients=1&commands=1&jitter=0";
    let report = report(&scenario(answers_sixth, settings));
    assert_eq!(Command::history_in(&report)[0].result.to_string(), "[100, 200, 400, 800, 800]");
}

const ANSWERS: &str = "def request(me, command): me.reply(command, 'ok')\n";
/// A store with one node, whose clients only write. Any reply to a `put` is valid.
const PUTS: &str = "n=1&problem=store&operations=put&jitter=0";

#[test]
fn a_run_reads_the_settings_of_clients_from_the_first_line() {
    let line = "# bivouac: problem=store clients=2 commands=3 operations=get";
    let report = report(&scenario(&format!("{line}\n{ANSWERS}"), "n=1"));
    assert_eq!(Command::history_in(&report).len(), 2 * 3);
    assert!(Command::history_in(&report).iter().all(is_read));
}

#[test]
fn a_client_takes_the_reply_that_arrives_first() {
    let twice = "def request(me, command): me.reply(command, 1); me.reply(command, 2)";
    for (delayed, result) in [(1, "2"), (2, "1")] {
        let schedule = format!("schedule=delay-0-to-1-msg-{delayed}-by-1ms");
        let report = report(&scenario(twice, &format!("{PUTS}&clients=1&{schedule}")));
        assert_eq!(Command::history_in(&report)[0].result.to_string(), result);
    }
}

/// The schedule delays the reply to the first command by 900 ms, beyond the time-out.
#[test]
fn without_retries_a_client_goes_on_after_its_time_out_and_a_late_reply_counts() {
    let settings = "clients=1&commands=2&retry=off&schedule=delay-0-to-1-msg-1-by-900ms";
    let report = report(&scenario(ANSWERS, &format!("{PUTS}&{settings}")));
    let [first, second] = Command::history_in(&report) else { panic!("{report:?}") };
    assert_eq!(first.answered, Some(first.requested + 920_000));
    assert!((100_000..920_000).contains(&(second.requested - first.requested)));
}

#[test]
fn no_command_has_to_be_answered_if_all_nodes_have_crashed() {
    let report = report(&scenario(ANSWERS, &format!("{PUTS}&schedule=crash-0-at-0ms")));
    assert_eq!(report.verdict["termination"], Verdict::Vacuous);
}

#[test]
fn a_request_of_the_schedule_cannot_be_answered() {
    let report = report(&scenario(ANSWERS, &format!("{PUTS}&schedule=request-0-at-1ms('x')")));
    assert!(
        crate::support::program::problem(&report).contains("NotACommand"),
        "{:?}",
        report.error
    );
}

/// By default three clients have five commands each.
#[test]
fn a_measure_gets_the_history_and_replies_count_as_sent() {
    let measures = "
def measure_commands(history): return len(history)
def measure_sent(nodes): return nodes[0].sent";
    let report = report(&scenario(&format!("{ANSWERS}{measures}"), PUTS));
    assert_eq!(report.measures["measure_commands"], 15);
    assert_eq!(report.measures["measure_sent"], 15);
}

#[test]
fn a_store_and_a_custom_problem_have_no_log_agreement() {
    let program = "def start(me): me.log, me.committed = [me.id], 1";
    for problem in ["store", "custom"] {
        let report = report(&scenario(program, &format!("n=2&problem={problem}&until=1ms")));
        assert_eq!(report.verdict.get("log_agreement"), None, "{problem}");
    }
}

#[test]
fn a_command_fits_into_messages_sets_and_the_disk_and_clients_are_no_nodes() {
    let program = "
from bivouac import ClientCommand
def request(me, command):
    assert (me.n, me.neighbours) == (2, [1 - me.id]) and command.client >= 2
    me.disk = {command}
    me.send(1 - me.id, commands=me.disk)
def receive(me, message):
    [command] = message.commands
    assert type(command) is ClientCommand and command in {command}
    me.reply(command, [command.number])
def invariant_two(nodes):
    return len(nodes) == 2
";
    let report = report(&scenario(
        program,
        "n=2&problem=store&operations=put&schedule=crash-0-at-60ms,restart-0-at-70ms",
    ));
    assert_eq!(report.error, None);
    assert!(report.verdict.0.iter().all(|(_, verdict)| *verdict == Verdict::Held));
    let has_own_number = |it: &Command| it.result == Data::List(vec![it.number.into()]);
    assert!(Command::history_in(&report).iter().all(has_own_number));
}

#[test]
fn what_does_not_go_with_clients_is_refused() {
    let store = |program, settings| scenario(program, &format!("n=3&problem=store{settings}"));
    for (text, key, allowed) in [
        (store("pass", "&faults=byzantine"), "clients", "faults=byzantine"),
        (store("def end_round(me, round): pass", ""), "clients", "end_round"),
        (store("pass", "&stop=agreed"), "clients", "stop=agreed"),
        (store("pass", "&requests=on"), "clients", "requests=on"),
        (store("pass", "&operations=get,cas"), "operations", "append"),
        (store("pass", "&schedule=crash-3-at-1ms"), "schedule", "from 0 to 2"),
        (store("pass", "&schedule=isolate-0-4-at-1ms"), "schedule", "from 0 to 2"),
        (scenario("pass", "n=3&problem=custom&clients=2"), "clients", "operation(client, number)"),
    ] {
        let error = error_of(&text);
        assert_eq!(error["key"], key, "{error}");
        assert!(error["message"].as_str().unwrap().contains(allowed), "{error}");
    }
}

/// The program and the properties of the counter in the guide.
#[test]
fn clients_are_refused_if_the_problem_of_the_program_has_none() {
    let errors = Run::start_from_text(&REGISTRY, "alg=program&n=3&clients=2")
        .expect_err("it has no clients");
    assert_eq!(errors[0].key, "clients");
}

#[test]
fn a_custom_object_is_judged_by_its_function_apply() {
    let guide = read("docs/clients.md");
    let block =
        |start: &str| guide.split("```").filter_map(|it| it.strip_prefix(start)).last().unwrap();
    let assignment = Assignment::read(&REGISTRY, block("toml\n")).unwrap();
    let right = block("python\n");
    assert_eq!(results(&assignment, right), [GradeResult::Passed; 2]);
    assert_eq!(
        results(&assignment, &assignment.start),
        [GradeResult::Passed, GradeResult::Violated]
    );
    assert_eq!(results(&assignment, "pass"), [GradeResult::Violated; 2]);
}

#[test]
fn a_mistake_in_operation_or_apply_is_an_error_of_the_properties() {
    let server = "def request(me, command): me.reply(command, 1.0)\n";
    for (functions, failed) in [
        ("def operation(client, number): return 1 // 0", Some("operation")),
        ("def operation(client, number): return 1\ndef apply(state, it): return it", Some("apply")),
        ("def operation(client, number): return 1\ndef apply(state, it): return state, it", None),
    ] {
        let report =
            report(&scenario(&format!("{server}{functions}"), "n=1&problem=custom&clients=2"));
        assert_eq!(report.property_error.as_ref().map(|it| &*it.property), failed);
        assert_eq!(report.verdict.get("linearizability") == Some(Verdict::Held), failed.is_none());
    }
}

#[test]
fn a_property_sees_each_answer_in_the_history() {
    let program = program("one-server")
        + "def invariant_few(nodes, history): return sum(it.answered_ms is not None for it in history) < 3";
    let report = report(&scenario(&program, "n=1"));
    let mut answers: Vec<_> =
        Command::history_in(&report).iter().filter_map(|it| it.answered).collect();
    answers.sort_unstable();
    assert_eq!(report.violations[0].tick, answers[2]);
}

#[test]
fn given_properties_see_the_true_number_of_sent_messages() {
    let program = "\
def start(me):
    me.sent = 0
    me.broadcast()
    me.wake_in(50)
def wake(me, name):
    me.send(1 - me.id % 2)
";
    let verdict = |most: u32| {
        let properties =
            format!("def invariant_few(nodes): return all(it.sent <= {most} for it in nodes)");
        let settings = format!("n=3&problem=custom&properties={}", escape(&properties));
        report(&scenario(program, &settings)).verdict["invariant_few"]
    };
    assert_eq!([1, 2, 3].map(verdict), [Verdict::Violated, Verdict::Violated, Verdict::Held]);
}

fn results(assignment: &Assignment, program: &str) -> Vec<GradeResult> {
    let result = |case| {
        let mut grader = Grader::new(&REGISTRY, case, program);
        while !grader.advance(u32::MAX) {}
        grader.grade().result
    };
    assignment.cases.iter().map(result).collect()
}

/// Only the long test has all runs of each case.
#[test]
#[ignore = "slow"]
fn three_solutions_of_the_replicated_store_get_full_marks() {
    let mut assignment = Assignment::read(&REGISTRY, "replicated-store").unwrap();
    assignment.cases.iter_mut().for_each(|case| case.runs = level::cases(case.runs));
    for suffix in ["", "-register", "-raft"] {
        assert_eq!(results(&assignment, &solution(suffix)), [GradeResult::Passed; 6], "{suffix}");
    }
}

/// Each fails in a run that the grader tries in the case with this number.
#[test]
#[ignore = "slow"]
fn cheats_and_usual_bugs_fail_a_case_of_the_replicated_store() {
    let cheat = |name| read(&format!("tests/data/assignments/cheats/replicated-store-{name}.py"));
    let paxos = |right, wrong| changed(&solution(""), right, wrong);
    let local_read = "    if command.operation[0] == 'get':\n        me.reply(command, execute(me, command))\n    \
                      elif command in me.results:";
    let repeats = changed(
        &solution("-register"),
        "if number > self.last.get(client, (0, None))[0]:",
        "if True:",
    );
    let programs = [
        (cheat("writes-only"), 1),
        (cheat("own-rules"), 1),
        (cheat("ahead"), 1),
        (repeats, 2),
        (paxos("def recover(me):\n", "def recover(me):\n    me.disk = {}\n"), 3),
        (cheat("alone"), 4),
        (cheat("node-0"), 4),
        (cheat("broadcast"), 4),
        (cheat("failover"), 5),
        (paxos("    if command in me.results:", local_read), 5),
        (paxos("max(me.promises.values(), key=lambda last: last[0])[1] or ", ""), 5),
        (raft_with_local_reads(), 5),
    ];
    let assignment = Assignment::read(&REGISTRY, "replicated-store").unwrap();
    for (program, number) in programs {
        let case = &assignment.cases[number - 1];
        let checker =
            Checker::new(&REGISTRY, &format!("{}&py={}", case.scenario, escape(&program))).unwrap();
        let failed =
            (0..case.runs).find(|&run| checker.execute_random_run(&Origin::fresh(run)).1.is_some());
        println!("case {number}, run {failed:?}");
        assert!(failed.is_some(), "case {number}: {program}");
    }
}

#[test]
fn a_log_that_sends_no_message_does_not_terminate() {
    let found = counterexample(&checker(&program("silent-log"), ""));
    assert_eq!(found.violation.unwrap().reason, ViolationReason::Uncommitted);
    assert_eq!(found.schedule, [""; 0]);
}

#[test]
fn the_client_of_a_log_repeats_a_command_when_the_only_node_that_has_it_crashes() {
    let alone = "\
def start(me): me.log, me.committed = [], 0
def request(me, command):
    print(command)
    me.log.append(command)
    me.committed += 1
";
    let requests = |schedule| {
        let report = report(&scenario(alone, &format!("n=1&problem=log&stop=quiet{schedule}")));
        bivouac::programs::Output::in_report(&report).unwrap().printed.len()
    };
    assert_eq!(requests("&schedule=crash-0-at-5s,restart-0-at-6s"), 2 * requests(""));
}

#[test]
fn a_check_keeps_the_requests_off_that_a_first_line_states() {
    let body = "def start(me): me.log, me.committed = [None], 1\n";
    let line = "# bivouac: n=2 f=0 faults=crash timing=sync problem=log";
    assert_passes(&checker(&format!("{line} requests=off\n{body}"), ""), 100);
    assert!(first(&checker(&format!("{line}\n{body}"), ""), 10).is_some());
}

#[test]
fn lamports_mutual_exclusion_needs_fifo_channels() {
    let program = program("mutual-exclusion");
    assert_passes(&checker(&program, ""), 5_000);
    let without = checker(&program, "&channels=reliable");
    let found = search::random(&without, 5_000);
    assert_eq!(found.property.as_deref(), Some("invariant_mutual_exclusion"));
    // The text must keep the default, or the first line would win.
    assert!(!Scenario::parse(&REGISTRY, &found.scenario.unwrap()).unwrap().network.fifo);
}

#[test]
fn on_a_fifo_link_messages_wait_for_a_delayed_one_but_not_for_a_lost_one() {
    let body = "def start(me):\n    for number in range(9 * me.id): me.send(0, number=number)\n";
    let is_in_order = |line: &str| {
        let schedule =
            "schedule=delay-1-to-0-msg-2-by-90ms,drop-1-to-0-msg-4,delay-1-to-0-msg-4-by-9s";
        let run = run(&scenario(&format!("{line}{body}"), &format!("n=2&{schedule}")));
        let messages = run.trace().messages();
        let delivered = (0..9).filter(|&it| messages.outcome[it] == Outcome::Delivered as u8);
        let arrivals: Vec<_> = delivered.map(|index| messages.arrived.at(index)).collect();
        assert_eq!(arrivals.len(), 8);
        assert!(arrivals.iter().all(|&tick| tick < messages.arrived.at(3)));
        arrivals.is_sorted()
    };
    assert_eq!(["# bivouac: channels=fifo\n", ""].map(is_in_order), [true, false]);
}
