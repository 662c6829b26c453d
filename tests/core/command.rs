//! The command: its reports, errors, notices and exit codes.

use bivouac::{Notice, Scenario, Source, preview, scenario::checksum};

use crate::support::command::{call, call_with, error_of, reports};
use crate::support::program::scenario;

fn refused(text: &str, code: i32) -> String {
    let answer = call(&["run", text], "");
    assert_eq!(answer.code, code, "{text}: {}{}", answer.out, answer.err);
    answer.err
}

/// Each text with the wrong key and value, and a part of what is allowed.
#[test]
fn bad_input_names_the_key_what_it_got_and_what_is_allowed() {
    let cases = [
        ("alg=om&n=4&m=9", "m: “9” is not allowed", "from 0 to 2, which is n - 2"),
        ("alg=om&n=4&bad=99", "bad: “99”", "ids from 0 to 3"),
        ("alg=om&n=0", "n: “0”", "a whole number from 1 to 1000"),
        ("alg=om", "n: a value is missing", "a whole number from 1 to 1000"),
        ("alg=om&n=4294967296", "n: “4294967296”", "from 1 to 1000"),
        ("alg=om&n=4&seed=-1", "seed: “-1”", "18446744073709551615"),
        ("alg=om&n=4&seed=18446744073709551616", "seed: ", "18446744073709551615"),
        ("alg=om&n=4&t=5", "t: “5”", "from 0 to 4, or random"),
        ("alg=om&n=4&t=1&bad=2", "t: “1”", "either t or bad"),
        ("alg=om&n=4&n=5", "n: “5”", "only once"),
        ("alg=om&n=04", "n: “04”", "from 1 to 1000"),
        ("alg=om&n=4&adv=atack", "adv: “atack” is unknown", "most similar is attack"),
        ("alg=om&n=4&bad=2.2", "bad: “2.2”", "each only once"),
        ("alg=om&n=4&bad=1&say=0-2-a", "say: “0-2-a”", "node 0 is loyal"),
        ("alg=om&n=4&bad=1&say=0-1-2-q", "say: ", "a, r, or x for silence"),
        ("alg=om&n=4&bad=1&say=0-1-1-a", "say: ", "all ids are different"),
        ("alg=majority&n=4&bad=3&say=1-1-3-0-u", "say: ", "values from a to h"),
        ("alg=om&n=4&title=%E0%A4%A", "title: “%E0%A4%A” cannot be read", "%25"),
        ("alg=om&n=4&title=a%E2%80%AEb", "title: ", "80 characters, all of them visible"),
        ("alg=om&n=4&names=a.b.c.d.e", "names: ", "at most 4 entries"),
        ("__proto__=1&alg=om&n=4", "scenario: “__proto__=1”", "lower-case letters"),
        ("", "alg: a value is missing", "om, majority"),
        ("%", "scenario: “%”", "lower-case letters"),
        ("alg=om&n=4&coin=local", "coin: ", "only together with alg=benor"),
    ];
    for (text, got, allowed) in cases {
        let said = refused(text, 2);
        assert!(said.contains(got) && said.contains(allowed), "{text}: {said}");
    }
}

const LEADER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/www/programs/leader/program.py");
/// The subcommands that take any scenario, each with an option that makes it quick.
const VERBS: [[&str; 2]; 2] = [["run", "--format=text"], ["sweep", "--seeds=5"]];

#[test]
fn all_subcommands_run_an_algorithm_of_the_library_by_its_name() {
    for verb in VERBS {
        for words in [&["alg=two-phase-commit", "n=4"][..], &[LEADER, "alg=raft"]] {
            let answer = call(&[&verb, words, &["t=1"]].concat(), "");
            assert_eq!((answer.code, answer.err.as_str()), (0, ""), "{verb:?} {words:?}");
        }
    }
}

#[test]
fn rounds_are_only_printed_for_algorithms_that_have_them() {
    for (alg, has_rounds) in
        [("raft", false), ("paxos", false), ("floodset", true), ("majority", true), ("benor", true)]
    {
        let out = call(&["run", alg, "n=4"], "").out;
        assert_eq!(out.lines().last().expect(alg).contains(" round"), has_rounds, "{out}");
    }
}

#[test]
fn a_table_for_people_has_only_the_columns_of_its_algorithm() {
    for (words, heading) in [
        ("om", "general role heard attack heard retreat decides"),
        ("raft", "node last state"),
        ("majority t=1", "node role heard decides"),
        ("gossip topo=complete", "payment honest nodes by version verdicts"),
    ] {
        let out = call(&format!("run {words}").split(' ').collect::<Vec<_>>(), "").out;
        let line = out.lines().nth(2).expect(&out).split_whitespace();
        assert_eq!(line.collect::<Vec<_>>().join(" "), heading, "{out}");
        assert!(!out.contains('\u{1b}'), "only a terminal gets colours: {out}");
    }
}

/// The first leader adds an entry without a command, and then that of the request.
#[test]
fn a_run_of_raft_shows_roles_terms_logs_and_its_own_invariants() {
    let out = call(&["run", "raft", "n=1", "do=900000-request-0('x')"], "").out;
    let state = "role='leader', term=1, voted_for=0, log=[(1, None), (1, 'x')], committed=2,";
    assert!(out.contains(state) && out.contains("invariant_election_safety held"), "{out}");
    assert!(out.contains("\nlog_agreement held, ") && !out.contains("decides"), "{out}");
}

/// The client asks the crashed server, too. That is no mistake of the user.
#[test]
fn the_requests_of_the_client_are_not_shown_as_the_schedule() {
    let run = call(&["run", "raft", "requests=on", "do=1-crash-2.900-request-0('w')"], "");
    assert_eq!((run.out.lines().filter(|it| it.contains(" ms  ")).count(), &*run.err), (2, ""));
}

#[test]
fn committed_entries_that_differ_are_a_violation_with_its_sentence() {
    let program = "def start(me): me.log, me.committed, me.role = [me.id], 1, {True: {'\\x1b'}}";
    let out = call(&["run", &scenario(program, "n=2&problem=log")], "").out;
    for part in [
        "role={True: {'\u{fffd}'}}, log=[1], committed=1\n",
        "\nlog_agreement violated, ",
        "\nViolated: log agreement. At 0 ms, node 1 commits 1 at the index where node 0 ",
    ] {
        assert!(out.contains(part), "{part}: {out}");
    }
    assert!(!out.contains("agreement held"), "{out}");
}

#[test]
fn a_violation_of_liveness_says_by_when() {
    for (words, said) in [
        ("benor n=4 inputs=a.a.b.b rounds=1", "Not within 1 round. The run uses chance, so that"),
        ("neighbours n=2 topo=ring inputs=a.b update=sync", "The values repeat every 2 rounds."),
    ] {
        let out = call(&format!("run {words}").split(' ').collect::<Vec<_>>(), "").out;
        assert!(out.contains(said), "{out}");
    }
}

#[test]
fn settings_take_units() {
    for (with_units, plain) in [
        ("delay=10ms&timeout=1.5s", "delay=10000&timeout=1500000"),
        ("delay=250us&timeout=2min", "delay=250&timeout=120000000"),
        ("loss=5%&jitter=0.1%25", "loss_pm=50&jitter_pm=1"),
        ("loss_pm=100%&t=25%", "loss_pm=1000&t_pm=250"),
    ] {
        let text = |settings| Scenario::parse(&format!("alg=om&n=4&{settings}")).unwrap().text();
        assert_eq!(text(with_units), text(plain));
    }
    let replaced = call(&["run", "alg=om&n=4&loss_pm=1", "loss=5%"], "").out;
    assert!(replaced.starts_with("v=1&alg=om&n=4&loss_pm=50\n"), "{replaced}");
    let sweep = |axis| call(&["sweep", "om", "--seeds=1", "--vary", axis], "");
    assert!(sweep("delay=1.5ms").err.contains("comma"));
    assert_eq!(["delay=1.5ms,", "delay=1ms.5ms"].map(|it| sweep(it).out.lines().count()), [2, 3]);
    for (settings, allowed) in [
        ("loss=0.05%", "in steps of 0.1%"),
        ("loss=101%", "0% to 100%"),
        ("loss=5%&loss_pm=50", "only once"),
        ("delay=3h", "us, ms, s or min"),
        ("delay=0.5us", "a tick is 1us"),
        ("delay=99999999999999999min", "from 1 to"),
        ("delay=ms", "from 1 to"),
    ] {
        let said = refused(&format!("alg=om&n=4&{settings}"), 2);
        assert!(said.contains(allowed), "{settings}: {said}");
    }
}

#[test]
fn each_name_of_the_list_is_a_scenario() {
    let list = call(&["list"], "").out;
    let names = list.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names: Vec<&str> = names.collect();
    assert!(names.contains(&"raft") && names.contains(&"raft-holds") && names.contains(&"slots"));
    for name in &names {
        assert_eq!(names.iter().filter(|it| *it == name).count(), 1, "{name} has two meanings");
        // This part of a sweep has no run, so the scenario is only read.
        let answer = call(&["sweep", name, "--seeds=1", "--shard=2/2"], "");
        assert_eq!(answer.code, 0, "{name}: {}", answer.err);
    }
    assert!(call(&["run", "four-one", "n=5"], "").out.starts_with("v=1&alg=om&n=5&t=1&title="));
    assert!(call(&["run", "raft"], "").out.starts_with("v=1&alg=raft&n=3\n"));
    assert!(refused("rafft", 2).contains("the most similar is raft."));
}

#[test]
fn bash_completes_subcommands_and_names() {
    let script = call(&["completions", "bash"], "").out;
    for (words, expected) in [("swe", "sweep\n"), ("open phase-king-h", "phase-king-holds\n")] {
        let complete = format!(
            "COMP_WORDS=(bivouac {words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); \
             _bivouac bivouac ${{COMP_WORDS[COMP_CWORD]}} ${{COMP_WORDS[COMP_CWORD - 1]}}; \
             echo $COMPREPLY"
        );
        let mut bash = std::process::Command::new("bash");
        let output = bash.args(["-c", &(script.clone() + &complete)]).output().expect("bash");
        assert_eq!(String::from_utf8_lossy(&output.stdout), expected);
    }
}

#[test]
fn all_subcommands_take_the_same_arguments() {
    for verb in VERBS {
        let out = |words: &[&str]| {
            let answer = call(&[&verb, words].concat(), "");
            assert_eq!((answer.code, answer.err.as_str()), (0, ""), "{verb:?} {words:?}");
            answer.out
        };
        let generals = out(&["alg=om&n=3&t=1"]);
        assert_eq!(out(&["alg=om", "n=3", "t=1"]), generals);
        assert_eq!(out(&["https://example.org/#v=1&alg=om&n=9&t=1", "n=3"]), generals);
        let program = out(&[LEADER, "n=4", "bad=0"]);
        assert_eq!(out(&["bad=0", LEADER]), program);
        assert_eq!(out(&[LEADER, "v=1&alg=program&n=4&bad=0"]), program);
        for wrong in [&[LEADER, "n"][..], &[LEADER, LEADER], &["n=3", "n=4", "alg=om"]] {
            assert_eq!(call(&[&verb, wrong].concat(), "").code, 2, "{verb:?} {wrong:?}");
        }
    }
    assert!(call(&["run", "-", "t=1"], "alg=om&n=3").out.starts_with("v=1&alg=om&n=3&t=1\n"));
}

/// The line for people and the scenario in JSON both repeat the run.
#[test]
fn output_for_people_names_a_program_and_json_contains_it() {
    let json = |words: &[&str]| -> serde_json::Value {
        serde_json::from_str(&call(&[words, &["--format=json"]].concat(), "").out).expect("JSON")
    };
    let out = call(&["run", LEADER, "bad=0"], "").out;
    let (_, settings) = out.lines().next().unwrap().split_once("program.py").expect(&out);
    let words: Vec<&str> = ["run", LEADER].into_iter().chain(settings.split(' ').skip(1)).collect();
    let report = json(&["run", LEADER, "bad=0"]);
    let scenario = report["scenario"].as_str().unwrap();
    assert_eq!(json(&words), json(&["run", scenario]));
    let of_text = call(&["run", scenario], "").out;
    assert!(of_text.contains("py=…") && !(out + &of_text).contains('%'), "{of_text}");
}

#[test]
fn a_scenario_for_a_newer_version_is_refused() {
    for text in ["v=2&alg=om&n=4", "v=1&req=future&alg=om&n=4"] {
        let said = refused(text, 2);
        assert!(said.contains("needs a newer version"), "{text}: {said}");
    }
}

/// The error lists the known names and suggests the most similar one.
#[test]
fn a_misspelt_algorithm_is_unknown_and_not_of_a_newer_version() {
    let library = bivouac::describe().library.into_keys().collect::<Vec<_>>().join(", ");
    let known = format!(
        "Known: om, majority, neighbours, benor, program, gossip, lottery, \
         {library}; the most similar is"
    );
    for (text, got, nearest) in
        [("alg=paxo&n=5", "paxo", "paxos"), ("alg=lotery&n=5", "lotery", "lottery")]
    {
        let sentence = format!("bivouac: alg: “{got}” is unknown. {known} {nearest}.\n");
        assert_eq!(refused(text, 2), sentence);
    }
}

/// The valid part of a wrong text is not run.
#[test]
fn a_refused_run_prints_nothing_on_standard_output() {
    for text in ["om&n=4&t=5", "alg=om&n=4&t=5", "alg=om&n=15&t=10", "alg=om&n=4&seed=x"] {
        for format in ["text", "json", "csv"] {
            assert_eq!(call(&["run", text, "--format", format], "").out, "", "{text} {format}");
        }
    }
}

#[test]
fn a_run_too_long_is_refused_with_its_exact_count_and_the_nearest_that_runs() {
    let said = refused("alg=om&n=30&m=10", 3);
    assert!(said.contains("1457513533249789 messages"), "{said}");
    assert!(said.contains("these changes would help: m=3"), "{said}");
    let beyond = refused("alg=om&n=1000&m=998", 3);
    assert!(beyond.contains("> 3.4e38 messages"), "{beyond}");
}

/// The number of messages depends on chance, so the error does not state it as a fact.
#[test]
fn a_run_that_is_probably_too_long_is_refused_with_an_estimate() {
    let said = refused("alg=lottery&n=500&ttl=9&topo=complete&client=plain&produce_count=2000", 3);
    assert!(said.contains("would usually send about 43610060 messages"), "{said}");
    assert!(said.contains("these changes would help: ttl="), "{said}");
}

/// A run with fifteen generals and ten traitors is refused. The closed form still gives its result.
/// Seed row 25.
#[test]
fn a_refused_run_still_has_the_answer_of_the_closed_form() {
    let answer = call(&["run", "v=1&alg=om&n=15&t=10&rule=flat&tie=first"], "");
    assert_eq!(answer.code, 3);
    assert!(answer.err.contains("19029436804 messages"), "{}", answer.err);
    assert!(answer.err.contains("16, 1359245470; retreat"), "{}", answer.err);
    assert!(answer.out.is_empty(), "{}", answer.out);
}

#[test]
fn an_unknown_key_and_a_wrong_checksum_are_errors() {
    for (text, said) in [
        ("alg=om&n=3&traitors=1", "traitors: this key is unknown. The most similar key is t."),
        ("alg=om&n=3&sed=1", "key is seed."),
        ("alg=om&n=3&loss=1", "key is loss_pm."),
        ("v=1&c=0000&alg=om&n=3", "its checksum is wrong"),
    ] {
        for [verb, option] in VERBS {
            let answer = call(&[verb, option, text], "");
            assert_eq!((answer.code, answer.out.as_str()), (2, ""), "{verb} {text}");
            assert!(answer.err.contains(said), "{verb} {text}: {}", answer.err);
        }
        assert!(error_of(text)["message"].as_str().unwrap().contains(said));
    }
    assert_eq!(call(&["sweep", "alg=om&n=3", "--vary", "traitors=0..1"], "").code, 2);
    let own_key = "v=1&alg=om&n=4&t=1&x_mine=1";
    assert!(call(&["run", own_key], "").out.starts_with(own_key));
    // A notice about the run does not make the text wrong.
    let apart = "v=1&alg=lottery&n=3&topo=edges&edges=0-1&clients=0&blocks=3";
    let answer = call(&["run", apart], "");
    assert_eq!(answer.code, 0, "{}", answer.err);
    assert!(answer.err.contains("only when the chain of node 2"), "{}", answer.err);
}

/// The valid part of a cut link opens, with a notice that the link was cut.
#[test]
fn a_link_that_was_cut_is_noticed_at_every_length() {
    let rest = "alg=om&n=7&t=2&order=r&adv=flip&seed=42";
    let link = format!("v=1&c={}&{rest}", checksum(rest));
    assert!(preview(&link, Source::Link).notices.is_empty());
    for length in "v=1&c=0000".len()..link.len() {
        let preview = preview(&link[..length], Source::Link);
        let noticed = preview.notices.contains(&Notice::Cut);
        assert!(noticed || !preview.errors.is_empty(), "{}", &link[..length]);
    }
}

#[test]
fn a_replay_that_differs_from_its_digest_says_so() {
    let differs = call(&["run", "v=1&alg=om&n=4&t=1&d=00000000"], "");
    assert_eq!(differs.code, 0);
    assert!(differs.err.contains("but 00000000 was expected"), "{}", differs.err);
    assert_eq!(call(&["run", "v=1&alg=om&n=4&t=1&d=85f17a05"], "").err, "");
}

/// The page shows a link at this moment; the command shows all of the run.
#[test]
fn a_link_may_name_a_moment() {
    let whole = call(&["run", "v=1&alg=om&n=4&t=1"], "");
    let named = call(&["run", "https://example.org/#v=1&alg=om&n=4&t=1&at=first-lie"], "");
    assert_eq!((named.code, &named.out), (0, &whole.out), "{}", named.err);
    assert!(refused("v=1&alg=om&n=4&at=soon", 2).contains("at: “soon”"));
}

#[test]
fn each_line_has_its_report_and_the_highest_exit_code_counts() {
    let lines = "v=1&alg=om&n=4&t=1\nv=1&alg=om&n=0\n\nv=1&alg=om&n=30&m=10\n";
    let answer = call(&["run", "-", "--format", "json"], lines);
    assert_eq!(answer.code, 3);
    let out: Vec<&str> = answer.out.lines().collect();
    assert_eq!(out.len(), 3);
    assert!(out[0].contains("\"digest\""), "{}", out[0]);
    assert!(out[1].contains("E_VALUE") && out[2].contains("E_COST"), "{}\n{}", out[1], out[2]);
    assert!(answer.err.contains("line 2: n: “0”"), "{}", answer.err);
    assert!(answer.err.contains("line 4: This run would send"), "{}", answer.err);
}

/// A line that is not UTF-8 and one that is too long are errors with the number of the line. The
/// lines after them still run.
#[test]
fn an_unreadable_line_is_an_error_and_the_next_one_runs() {
    let (good, most) = ("v=1&alg=om&n=4&t=1", bivouac::TEXT_MAX);
    let long = format!("v=1&alg=om&n=4&x_a={}", "a".repeat(40 * most));
    let pieces: [&[u8]; 6] =
        [good.as_bytes(), b"\xef\xbb\xbfv=1&alg=om&n=4\xff", b"", long.as_bytes(), b"\0", b""];
    let input = [&pieces.join(&b'\n')[..], b"\xef\xbb\xbf", good.as_bytes()].concat();
    let answer = call_with(&["run", "-", "--format", "json"], &input);
    assert_eq!(answer.code, 2, "{}", answer.err);
    let out: Vec<&str> = answer.out.lines().collect();
    assert_eq!(out.len(), 5, "{}", answer.err);
    assert!(out[1].contains("E_ESCAPE") && out[2].contains("E_LONG"), "{}\n{}", out[1], out[2]);
    assert!(out[4] == out[0] && out[0].contains("\"digest\""), "{}", out[4]);
    let text = "v=1&alg=om&n=4\u{fffd}” cannot be read. Allowed: UTF-8";
    assert!(answer.err.contains(text), "{}", answer.err);
    let length = long.len();
    let text =
        format!("line 4: scenario: {length} bytes are too long. Allowed: at most {most} bytes");
    assert!(answer.err.contains(&text), "{}", answer.err);
}

#[test]
fn a_report_has_what_its_readers_rely_on() {
    let report = reports(&["v=1&alg=om&n=7&t=2&order=a".to_owned()]).remove(0);
    let keys = [
        "scenario",
        "engine",
        "digest",
        "messages",
        "rounds",
        "ticks",
        "verdict",
        "violations",
        "decisions",
        "nodes",
        "measures",
        "plan",
        "flat",
        "recursive",
    ];
    for key in keys {
        assert!(report.get(key).is_some(), "{key} is missing in {report}");
    }
    assert_eq!(report["verdict"]["agreement"], "held");
    assert_eq!(report["verdict"]["termination"], "held");
    assert_eq!(report["digest"].as_str().map(str::len), Some(16));
}

/// The printed seed repeats the run.
#[test]
fn a_run_with_a_random_seed_can_be_repeated() {
    let signed = "v=1&c=0000&alg=om&n=7&t=2&adv=random&seed=5&d=0123456789abcdef";
    let packed = "v=1&z=S8xJt83PVcuzNVErsTVUK05NTbE1NwcA";
    for text in ["v=1&alg=benor&n=6&t=1", signed, packed] {
        let run = |text: &str, more: &[&str]| call(&[&["run", text], more].concat(), "");
        let (first, second) = (run(text, &["--random-seed"]), run(text, &["--random-seed"]));
        let seed = first.err.trim().strip_prefix("bivouac: ").expect("nothing but the seed");
        assert_ne!(first.err, second.err);
        let scenario = first.out.lines().next().expect("the scenario");
        assert!(scenario.split('&').any(|pair| pair == seed), "{scenario} without {seed}");
        assert_eq!(run(scenario, &[]).out, first.out);
    }
}

#[test]
fn fields_states_and_timers_come_as_csv() {
    let scenario = "alg=program&n=2&t=0&py=def%20start(me):me.term=-1;me.wake_in(2,'x');\
        me.broadcast(kind='=A',to=(1,2))%0Adef%20wake(me,name):me.term=2";
    let rows = call(&["run", scenario, "--format", "csv"], "").out;
    assert!(rows.contains(r#",'=A,"{""kind"":""=A"",""to"":{""tuple"":[1,2]}}""#), "{rows}");
    let states = call(&["run", scenario, "--format", "states"], "").out;
    assert!(states.contains("0,1,0,field,term,-1\n0,1,0,timer_set,x,2000\n"), "{states}");
    assert!(states.ends_with("2000,1,0,timer_fired,x,\n2000,1,0,field,term,2\n"), "{states}");
}

#[test]
fn the_trace_comes_as_csv_and_as_its_buffer() {
    let csv = call(&["run", "alg=om&n=4&t=1", "--format", "csv"], "").out;
    let heading = "row,time,kind,node,peer,message,cause,value,round,message_kind,fields";
    assert!(csv.starts_with(&format!("{heading}\n0,0,send,0,1,")));
    assert_eq!(csv.lines().filter(|line| line.contains(",arrive,")).count(), 9);
}

#[test]
fn the_description_lists_every_key_with_a_sentence() {
    let text = call(&["describe"], "").out;
    let description: serde_json::Value = serde_json::from_str(&text).expect("JSON");
    let params = description["params"].as_array().expect("a list");
    assert!(params.len() > 20);
    for param in params {
        let help = param["help"].as_str().expect("help");
        assert!(help.ends_with('.') && help.len() > 10, "{param}");
    }
}

#[test]
fn the_canonical_text_has_the_order_of_the_table_and_no_defaults() {
    let text = "seed=1&adv=retreat&n=7&alg=om&order=a&bad=6.5&tie=first&v=1";
    assert_eq!(error_of(text)["key"], "v", "v stands first");
    let text = "seed=1&adv=retreat&n=7&alg=om&order=a&bad=6.5&tie=first&title=a%20b";
    let canonical = Scenario::parse(text).expect("a valid text").text();
    assert_eq!(canonical, "v=1&alg=om&n=7&bad=5.6&tie=first&title=a%20b");
    assert_eq!(Scenario::parse(&canonical).expect("canonical").text(), canonical);
}

/// The error names the key, its value and what is allowed.
#[test]
fn impossible_networks_are_refused_with_the_wrong_key() {
    for (keys, key) in [
        ("part=", "part"),
        ("part=25", "part"),
        ("part=0.1&part_from=9&part_to=8", "part_to"),
        ("power=0.0.0&n=3&then=lottery", "power"),
        ("power=1.2&n=3&then=lottery", "power"),
        ("bandwidth_sd=-5", "bandwidth_sd"),
        ("up_sd=-200000", "up_sd"),
        ("loc=list&lat=0-0-n-5000000--1", "lat"),
        ("loc=list&lat=0-0-n-5000000-1.0-1-n-9-9", "lat"),
        ("loc=list", "lat"),
        ("lat=0-0-n-1-1", "lat"),
        ("loc=course&places=0.1", "places"),
        ("downtime=list", "down_list"),
        ("downtime=list&down_list=3-9-5", "down_list"),
        ("downtime=list&down_list=3-1-9.3-5-12", "down_list"),
        ("mine_mean=5", "mine_mean"),
        ("then=lottery&winners=26", "winners"),
        ("then=lottery&shop=25", "shop"),
        ("then_m=1", "then_m"),
        ("then=om&then_m=24", "then_m"),
        ("then=benor&then_f=25", "then_f"),
        ("gossip=shout", "gossip"),
    ] {
        let n = if keys.contains("n=3") { "" } else { "&n=25" };
        let text = format!("v=1&alg=gossip{n}&{keys}");
        let errors = Scenario::parse(&text).expect_err(&text);
        assert!(errors.iter().any(|error| error.key == key), "{text}: {errors:?}");
        let answer = call(&["run", &text], "");
        assert_eq!(answer.code, 2, "{text}");
        assert!(answer.err.contains(key), "{text}: {}", answer.err);
    }
}

/// Here peers would check their links at every tick, so the run is refused for its cost.
#[test]
fn timers_without_end_are_refused() {
    let text = "v=1&alg=gossip&n=9&clients=0&topo=edges&ping_every=1&until=1000000000000";
    assert_eq!(call(&["run", text], "").code, 3);
}

/// A notice names a setting that cannot change the run, and an intervention that comes too late.
#[test]
fn a_setting_without_effect_is_named() {
    for (text, said) in [
        ("alg=gossip&n=10&until=900000&part=0.1.2", "part: this setting changes nothing, because"),
        (
            "alg=gossip&n=10&until=900000&downtime=list&down_list=3-1000000-2000000",
            "down_list: this setting changes nothing, because the run ends at tick 900000",
        ),
        ("alg=gossip&n=10&produce_from=6000000", "produce_from: this setting changes nothing"),
        ("alg=gossip&n=10&ttl=6", "ttl: this setting changes nothing here. It needs one of these"),
        ("alg=neighbours&n=9&degree=4", "degree: this setting changes nothing here"),
    ] {
        let answer = call(&["run", text], "");
        assert_eq!(answer.code, 0, "{}", answer.err);
        assert!(answer.err.contains(said), "{text}: {}", answer.err);
    }
    let quiet = "v=1&alg=gossip&n=10&gossip=push&ttl=2&part=0.1.2&part_from=1500000";
    assert_eq!(call(&["run", quiet], "").err, "");
}

/// The trace is the same with and without each of these settings.
#[test]
fn a_setting_that_depends_on_another_one_is_named() {
    for (text, setting) in [
        ("alg=gossip&n=5", "part_from=5"),
        ("alg=gossip&n=5", "part_to=2000000"),
        ("alg=gossip&n=5&bandwidth=free", "bandwidth_sd=40"),
        ("alg=gossip&n=5&then=majority", "then_adv=split"),
        ("alg=om&n=4", "adv=flip"),
        ("alg=om&n=4&bad=1", "pick=random"),
        ("alg=majority&n=3&inputs=a.b.a", "share_pm=1.999"),
        ("alg=majority&n=4&inputs=a.b.a.b&rule=strict&rounds=5", "tie=own"),
        ("alg=neighbours&n=9", "stable=1"),
        ("alg=neighbours&n=9&update=sync", "order_seed=7"),
        ("alg=neighbours&n=9&topo=ring", "topo_seed=7"),
        ("alg=neighbours&n=9&p_ppm=900000", "p_pm=1"),
    ] {
        let run = |text: &str| call(&["run", text, "--format=csv"], "");
        let (without, with) = (run(text), run(&format!("{text}&{setting}")));
        assert!(with.code == 0 && with.out == without.out, "{setting}");
        let said = format!("{}: this setting changes nothing", setting.split('=').next().unwrap());
        assert!(with.err.contains(&said), "{setting}: {}", with.err);
    }
    let used_once = ["sweep", "alg=majority&n=3&stable=2", "--vary=stop=oracle.local"];
    assert_eq!(call(&used_once, "").err, "");
}
