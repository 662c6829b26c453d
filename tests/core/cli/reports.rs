//! The command: its reports, errors, notices and exit codes.

use bivouac::{Notice, REGISTRY, Scenario, Source, preview, scenario::checksum};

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
        ("alg=om&n=4&m=9", "m: “9” is not allowed", "from 0 to 2 (the maximum is n - 2)"),
        ("alg=om&n=4&faulty=99", "faulty: “99”", "ids from 0 to 3"),
        ("alg=om&n=0", "n: “0”", "a whole number from 1 to 1000"),
        ("alg=om", "n: a value is missing", "a whole number from 1 to 1000"),
        ("alg=om&n=4294967296", "n: “4294967296”", "from 1 to 1000"),
        ("alg=om&n=4&seed=-1", "seed: “-1”", "18446744073709551615"),
        ("alg=om&n=4&seed=18446744073709551616", "seed: ", "18446744073709551615"),
        ("alg=om&n=4&t=5", "t: “5”", "from 0 to 4, a fraction"),
        ("alg=om&n=4&t=1&faulty=2", "t: “1”", "either t or faulty"),
        ("alg=om&n=4&n=5", "n: “5”", "only once"),
        ("alg=om&n=04", "n: “04”", "from 1 to 1000"),
        ("alg=om&n=4&strategy=atack", "strategy: “atack” is unknown", "closest match is attack"),
        ("alg=om&n=4&faulty=2,2", "faulty: “2,2”", "distinct ids"),
        (
            "alg=om&n=4&faulty=1&schedule=alter-0-to-9-round-1-says-a",
            "schedule: “alter-0-to-9-round-1-says-a”",
            "from 0 to 3",
        ),
        ("alg=om&n=4&faulty=1&schedule=alter-1-to-2-round-2-says-q", "schedule: ", "says-a"),
        (
            "alg=om&n=4&faulty=1&schedule=alter-1-to-1-round-2-says-a",
            "schedule: ",
            "two different ids",
        ),
        (
            "alg=majority&n=4&faulty=3&schedule=alter-3-to-0-round-1-says-u",
            "schedule: ",
            "values from a to b",
        ),
        ("alg=om&n=4&title=%E0%A4%A", "title: “%E0%A4%A” cannot be read", "%25"),
        ("alg=om&n=4&title=a%E2%80%AEb", "title: ", "80 printable characters"),
        ("alg=om&n=4&names=a,b,c,d,e", "names: ", "at most 4 entries"),
        ("__proto__=1&alg=om&n=4", "scenario: “__proto__=1”", "lower-case letters"),
        ("", "alg: a value is missing", "om, om-all, sm, majority"),
        ("%", "scenario: “%”", "lower-case letters"),
        ("alg=om&n=4&coin=local", "coin: ", "only together with alg=ben-or"),
    ];
    for (text, got, allowed) in cases {
        let said = refused(text, 2);
        assert!(said.contains(got) && said.contains(allowed), "{text}: {said}");
    }
}

const LEADER: &str = "crate/programs/library/leader/program.py";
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
    for (alg, has_rounds) in [
        ("raft", false),
        ("paxos", false),
        ("floodset", true),
        ("majority", true),
        ("ben-or", true),
    ] {
        let out = call(&["run", alg, "n=4"], "").out;
        assert_eq!(out.lines().last().expect(alg).contains(" round"), has_rounds, "{out}");
    }
}

#[test]
fn a_table_for_people_has_only_the_columns_of_its_algorithm() {
    for (words, heading) in [
        ("om", "general role heard attack heard retreat decides"),
        ("raft", "node last state"),
        ("majority t=1", "node role heard holds decides"),
        ("gossip graph=complete", "payment honest nodes by version verdicts"),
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
    let out = call(&["run", "raft", "n=1", "schedule=request-0-at-900ms('x')"], "").out;
    let state = "role='leader', term=1, voted_for=0, log=[(1, None), (1, 'x')], committed=2,";
    assert!(out.contains(state) && out.contains("invariant_election_safety held"), "{out}");
    assert!(out.contains("\nlog_agreement held, ") && !out.contains("decides"), "{out}");
}

/// The client asks the crashed server, too. That is no mistake of the user.
#[test]
fn the_requests_of_the_client_are_not_shown_as_the_schedule() {
    let run = call(
        &["run", "raft", "requests=on", "schedule=crash-2-at-0.001ms,request-0-at-900ms('w')"],
        "",
    );
    let shown: Vec<&str> = run.out.lines().filter(|it| it.contains(" ms  ")).collect();
    assert_eq!((shown.len(), &*run.err), (2, ""));
    assert!(shown[1].contains("'w'"), "{}", run.out);
}

#[test]
fn committed_entries_that_differ_are_a_violation_with_its_sentence() {
    let program = "def start(me): me.log, me.committed, me.role = [me.id], 1, {True: {'\\x1b'}}";
    let out = call(&["run", &scenario(program, "n=2&problem=log")], "").out;
    for part in [
        "role={True: {'\u{fffd}'}}, log=[1], committed=1\n",
        "\nlog_agreement violated, ",
        "\nThe property “log agreement” was violated. At 0 ms, node 1 commits 1 at the index where node 0 ",
    ] {
        assert!(out.contains(part), "{part}: {out}");
    }
    assert!(!out.contains("agreement held"), "{out}");
}

#[test]
fn a_violation_of_liveness_says_by_when() {
    for (words, said) in [
        (
            "ben-or n=4 inputs=a,a,b,b rounds=1",
            "This is still the case after 1 round. The run is randomised",
        ),
        ("neighbours n=2 graph=ring inputs=a,b update=sync", "The values repeat every 2 rounds."),
        (
            "neighbours n=9 t=1 strategy=crash update=sync tie=own inputs=a,a,a,b,b,b,b,b,b",
            "This is still the case after 100 rounds.\n",
        ),
    ] {
        let out = call(&format!("run {words}").split(' ').collect::<Vec<_>>(), "").out;
        assert!(out.contains(said), "{out}");
    }
}

#[test]
fn a_run_that_does_not_finish_names_the_timeouts_of_its_program() {
    let printed = |setting| call(&["run", "paxos", "n=3", "delay=100ms", setting], "").out;
    assert!(printed("seed=1").contains(": TIMEOUT:100, TIMEOUT_STEP:30.\n"));
    assert!(printed("deadline=1s").contains(": TIMEOUT:100, TIMEOUT_STEP:30.\n"));
    assert!(printed("TIMEOUT=50.5").contains(": TIMEOUT:50.5, TIMEOUT_STEP:30.\n"));
    assert!(!printed("TIMEOUT=1000").contains("timeouts"));
}

#[test]
fn settings_take_units() {
    for (with_units, plain) in [
        ("delay=0.01s&until=1500ms", "delay=10ms&until=1.5s"),
        ("delay=250us&until=2min", "delay=0.25ms&until=120s"),
        ("loss=5%&jitter=0.1%25", "loss=0.05&jitter=0.001"),
        ("loss=100%&t=25%", "loss=1.0&t=0.25"),
    ] {
        let text = |settings| {
            Scenario::parse(&REGISTRY, &format!("alg=om&n=4&{settings}")).unwrap().canonical_text()
        };
        assert_eq!(text(with_units), text(plain));
    }
    let replaced = call(&["run", "alg=om&n=4&loss=0.001", "loss=5%"], "").out;
    assert!(replaced.starts_with("v=2&alg=om&n=4&loss=0.05\n"), "{replaced}");
    let sweep = |axis| call(&["sweep", "om", "--seeds=1", "--vary", axis], "");
    assert_eq!(["delay=1.5ms", "delay=1ms,5ms"].map(|it| sweep(it).out.lines().count()), [2, 3]);
    for (settings, allowed) in [
        ("jitter=0.05%", "in steps of 0.001"),
        ("loss=101%", "from 0 to 1 "),
        ("loss=5%&loss=0.05", "only once"),
        ("delay=3y", "us, ms, s, min, h or d"),
        ("delay=0.5us", "from 0.001ms to"),
        ("delay=99999999999999999min", "from 0.001ms to"),
        ("delay=10", "with the unit"),
    ] {
        let said = refused(&format!("alg=om&n=4&{settings}"), 2);
        assert!(said.contains(allowed), "{settings}: {said}");
    }
}

#[test]
#[ignore = "slow"]
fn each_name_of_the_list_is_a_scenario() {
    let list = call(&["list"], "").out;
    let names = list.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names: Vec<&str> = names.collect();
    assert!(
        names.contains(&"raft") && names.contains(&"raft-holds") && names.contains(&"blockchain")
    );
    for name in &names {
        assert_eq!(names.iter().filter(|it| *it == name).count(), 1, "{name} has two meanings");
        // This part of a sweep has no run, so the scenario is only read.
        let answer = call(&["sweep", name, "--seeds=1", "--shard=2/2"], "");
        assert_eq!(answer.code, 0, "{name}: {}", answer.err);
    }
    assert!(call(&["run", "three-m", "n=7"], "").out.starts_with("v=2&alg=om&n=7&t=2&strategy="));
    assert!(call(&["run", "raft"], "").out.starts_with("v=2&alg=raft&n=3\n"));
    assert!(refused("rafft", 2).contains("Did you mean raft?"));
}

#[test]
fn a_wrong_word_gets_advice_that_fits_it() {
    for (words, advice) in [
        (&["run", "om", "los=5%"][..], "los: this key is unknown. Did you mean loss?"),
        (&["run", "nakamoto"], "Did you mean lottery?"),
        (
            &["run", "zookeeper"],
            "“zookeeper” is not a known algorithm or example. Run `bivouac list`",
        ),
        (&["run", "om", "--n", "7"], "--n is not an option. Write the setting as `n=VALUE`."),
        (&["list", "paxo"], "“paxo” is not a known algorithm. Did you mean paxos?"),
        (
            &["list", "om", "--program"],
            "om has no Python source. Choose one of these algorithms: abd, chang",
        ),
    ] {
        let answer = call(words, "");
        assert!(answer.code == 2 && answer.err.contains(advice), "{words:?}: {}", answer.err);
    }
}

#[test]
fn list_prints_the_keys_or_the_program_of_one_algorithm() {
    let keys = call(&["list", "om"], "").out;
    assert!(keys.contains("\ntie (default: retreat)\n") && !keys.contains("\nblocks"), "{keys}");
    let program = include_str!("../../../crate/programs/library/paxos/program.py");
    assert_eq!(call(&["list", "paxos", "--program"], "").out, program);
}

#[test]
#[cfg_attr(windows, ignore = "it needs a Unix shell. Run it in WSL.")]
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
        assert_eq!(out(&["https://example.org/#v=2&alg=om&n=9&t=1", "n=3"]), generals);
        let program = out(&[LEADER, "n=4", "faulty=0"]);
        assert_eq!(out(&["faulty=0", LEADER]), program);
        assert_eq!(out(&[LEADER, "v=2&alg=program&n=4&faulty=0"]), program);
        for wrong in [&[LEADER, "n"][..], &[LEADER, LEADER], &["n=3", "n=4", "alg=om"]] {
            assert_eq!(call(&[&verb, wrong].concat(), "").code, 2, "{verb:?} {wrong:?}");
        }
    }
    assert!(call(&["run", "-", "t=1"], "alg=om&n=3").out.starts_with("v=2&alg=om&n=3&t=1\n"));
}

/// The line for people and the scenario in JSON both repeat the run.
#[test]
fn output_for_people_names_a_program_and_json_contains_it() {
    let json = |words: &[&str]| -> serde_json::Value {
        serde_json::from_str(&call(&[words, &["--format=json"]].concat(), "").out).expect("JSON")
    };
    let out = call(&["run", LEADER, "faulty=0"], "").out;
    let (_, settings) = out.lines().next().unwrap().split_once("program.py").expect(&out);
    let words: Vec<&str> = ["run", LEADER].into_iter().chain(settings.split(' ').skip(1)).collect();
    let report = json(&["run", LEADER, "faulty=0"]);
    let scenario = report["scenario"].as_str().unwrap();
    assert_eq!(json(&words), json(&["run", scenario]));
    let of_text = call(&["run", scenario], "").out;
    assert!(of_text.contains("py=…") && !(out + &of_text).contains('%'), "{of_text}");
}

#[test]
fn a_scenario_for_a_newer_version_is_refused() {
    for text in ["v=3&alg=om&n=4", "v=3&req=future&alg=om&n=4"] {
        let said = refused(text, 2);
        assert!(said.contains("requires a newer version"), "{text}: {said}");
    }
}

/// The error lists the known names and suggests the most similar one.
#[test]
fn a_misspelt_algorithm_is_unknown_and_not_of_a_newer_version() {
    let library = bivouac::describe().library.into_keys().collect::<Vec<_>>().join(", ");
    let known = format!(
        "Use one of the following: om, om-all, sm, majority, neighbours, ben-or, program, gossip, lottery, \
         {library}. The closest match is"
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
    assert!(said.contains("Try one of these settings: m=3"), "{said}");
    let beyond = refused("alg=om&n=1000&m=998", 3);
    assert!(beyond.contains("> 3.4e38 messages"), "{beyond}");
}

/// The number of messages depends on chance, so the error does not state it as a fact.
#[test]
fn a_run_that_is_probably_too_long_is_refused_with_an_estimate() {
    let said = refused("alg=lottery&n=500&graph=complete&client=honest&payments=2000", 3);
    assert!(said.contains("would probably send about "), "{said}");
    assert!(said.contains("Try one of these settings: n="), "{said}");
}

/// A run with fifteen generals and ten traitors is refused. The closed form still gives its result.
#[test]
fn a_refused_run_still_has_the_answer_of_the_closed_form() {
    let answer = call(&["run", "v=2&alg=om&n=15&t=10&rule=flat&tie=first"], "");
    assert_eq!(answer.code, 3);
    assert!(answer.err.contains("19029436804 messages"), "{}", answer.err);
    assert!(answer.err.contains("16            1359245470     retreat"), "{}", answer.err);
    assert!(answer.out.is_empty(), "{}", answer.out);
}

#[test]
fn an_unknown_key_and_a_wrong_checksum_are_errors() {
    for (text, said) in [
        ("alg=om&n=3&traitors=1", "traitors: this key is unknown. Did you mean t?"),
        ("alg=om&n=3&sed=1", "Did you mean seed?"),
        ("v=2&c=0000&alg=om&n=3", "has the wrong checksum"),
    ] {
        for [verb, option] in VERBS {
            let answer = call(&[verb, option, text], "");
            assert_eq!((answer.code, answer.out.as_str()), (2, ""), "{verb} {text}");
            assert!(answer.err.contains(said), "{verb} {text}: {}", answer.err);
        }
        assert!(error_of(text)["message"].as_str().unwrap().contains(said));
    }
    assert_eq!(call(&["sweep", "alg=om&n=3", "--vary", "traitors=0..1"], "").code, 2);
    let own_key = "v=2&alg=om&n=4&t=1&x_mine=1";
    assert!(call(&["run", own_key], "").out.starts_with(own_key));
    // A notice about the run does not make the text wrong.
    let apart = "v=2&alg=lottery&n=3&edges=0-1&client=none&blocks=3";
    let answer = call(&["run", apart], "");
    assert_eq!(answer.code, 0, "{}", answer.err);
    assert!(answer.err.contains("2 groups with no connection"), "{}", answer.err);
}

/// The valid part of a cut link opens, with a notice that the link was cut.
#[test]
fn a_link_that_was_cut_is_noticed_at_every_length() {
    let rest = "alg=om&n=7&t=2&order=retreat&strategy=flip&seed=42";
    let link = format!("v=2&c={}&{rest}", checksum(rest));
    assert_eq!(preview(&REGISTRY, &link, Source::Link).notices, [] as [bivouac::Notice; 0]);
    for length in "v=2&c=0000".len()..link.len() {
        let preview = preview(&REGISTRY, &link[..length], Source::Link);
        let noticed = preview.notices.contains(&Notice::Cut);
        assert!(noticed || !preview.errors.is_empty(), "{}", &link[..length]);
    }
}

#[test]
fn a_replay_that_differs_from_its_digest_says_so() {
    let differs = call(&["run", "v=2&alg=om&n=4&t=1&d=00000000"], "");
    assert_eq!(differs.code, 0);
    assert!(differs.err.contains("but 00000000 was expected"), "{}", differs.err);
    assert_eq!(call(&["run", "v=2&alg=om&n=4&t=1&d=85f17a05"], "").err, "");
}

#[test]
fn a_link_to_a_lesson_or_an_assignment_points_to_the_command_that_opens_it() {
    for text in ["lesson=paxos.3&lang=de", "lesson-text=7Vdt.1", "assignment=floodset"] {
        let error = refused(&format!("https://example.org/#{text}"), 2);
        assert!(error.contains("`bivouac open`"), "{text}: {error}");
    }
}

/// The page shows a link at this moment; the command shows all of the run.
#[test]
fn a_link_may_name_a_moment_and_configure_the_page() {
    let whole = call(&["run", "v=2&alg=om&n=4&t=1"], "");
    let page_keys = "controls=none&autoplay=on&slide=hold&theme=dark&lang=de&view=details&node=1\
                     &layout=network&follow=1&around=2a&branch=0-1&exits=off&counted=1,2";
    for arguments in [
        "https://example.org/#v=2&alg=om&n=4&t=1&at=first-lie",
        &format!("https://example.org/#{page_keys}&v=2&alg=om&n=4&t=1&at=first-lie"),
        &format!("https://example.org/?s=v=2&alg=om&n=4&t=1&at=first-lie&{page_keys}"),
        &format!("https://example.org/#v=2&alg=om&{page_keys}&n=4&t=1&at=first-lie"),
        &format!("v=2&alg=om&n=4&t=1&at=first-lie&{page_keys}"),
        &format!("https://example.org/?s=v=2&alg=om&n=4&t=1#{page_keys}"),
        &format!("{page_keys}&v=2&alg=om&n=4&t=1"),
        "embed.html#v=2&alg=om&n=4&t=1&at=first-lie",
        "embed.html?lang=de#v=2&alg=om&n=4&t=1&message=3&entry=2&counterexample=on&resume=x",
        "https://example.org/?fbclid=1#v=2&alg=om&n=4&t=1?utm_source=mail&utm_medium=x",
        "https://example.org/?s=v=2&alg=om&n=4&t=1&gclid=7",
        "https://example.org/#v=2&alg=om&n=4&t=1&compare=v%3D2%26alg%3Dom%26n%3D5",
        "https://example.org/#v=2&amp;alg=om&amp;n=4&amp;t=1&amp;view=diagram",
        "om t=1 at=first-lie",
    ] {
        let named = call(&[vec!["run"], arguments.split(' ').collect()].concat(), "");
        assert_eq!((named.code, &named.out), (0, &whole.out), "{arguments}: {}", named.err);
    }
    assert!(refused("v=2&alg=om&n=4&at=soon", 2).contains("at: “soon”"));
    // An argument of its own was not copied from a link, so its author probably means `n`.
    assert!(call(&["run", "om", "node=7"], "").err.contains("Did you mean n?"));
}

#[test]
fn each_line_has_its_report_and_the_highest_exit_code_counts() {
    let lines = "v=2&alg=om&n=4&t=1\nv=2&alg=om&n=0\n\nv=2&alg=om&n=30&m=10\n";
    let answer = call(&["run", "-", "--format", "json"], lines);
    assert_eq!(answer.code, 3);
    let out: Vec<&str> = answer.out.lines().collect();
    assert_eq!(out.len(), 3);
    assert!(out[0].contains("\"digest\""), "{}", out[0]);
    assert!(out[1].contains("E_VALUE") && out[2].contains("E_COST"), "{}\n{}", out[1], out[2]);
    assert!(answer.err.contains("line 2: n: “0”"), "{}", answer.err);
    assert!(answer.err.contains("line 4: This run could send up to"), "{}", answer.err);
}

/// A line that is not UTF-8 and one that is too long are errors with the number of the line. The
/// lines after them still run.
#[test]
fn an_unreadable_line_is_an_error_and_the_next_one_runs() {
    let (good, most) = ("v=2&alg=om&n=4&t=1", bivouac::TEXT_MAX);
    let long = format!("v=2&alg=om&n=4&x_a={}", "a".repeat(40 * most));
    let pieces: [&[u8]; 6] =
        [good.as_bytes(), b"\xef\xbb\xbfv=2&alg=om&n=4\xff", b"", long.as_bytes(), b"\0", b""];
    let input = [&pieces.join(&b'\n')[..], b"\xef\xbb\xbf", good.as_bytes()].concat();
    let answer = call_with(&["run", "-", "--format", "json"], &input);
    assert_eq!(answer.code, 2, "{}", answer.err);
    let out: Vec<&str> = answer.out.lines().collect();
    assert_eq!(out.len(), 5, "{}", answer.err);
    assert!(out[1].contains("E_ESCAPE") && out[2].contains("E_LONG"), "{}\n{}", out[1], out[2]);
    assert!(out[4] == out[0] && out[0].contains("\"digest\""), "{}", out[4]);
    let text = "v=2&alg=om&n=4\u{fffd}” cannot be read. Use UTF-8";
    assert!(answer.err.contains(text), "{}", answer.err);
    let length = long.len();
    let text = format!(
        "line 4: scenario: the text is too long ({length} bytes). Use at most {most} bytes"
    );
    assert!(answer.err.contains(&text), "{}", answer.err);
}

#[test]
fn a_report_has_what_its_readers_rely_on() {
    let report = reports(&["v=2&alg=om&n=7&t=2&order=attack".to_owned()]).remove(0);
    let keys = [
        "scenario",
        "engine",
        "digest",
        "messages",
        "rounds",
        "duration_ms",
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
    let signed = "v=2&c=0000&alg=om&n=7&t=2&strategy=equivocate&seed=5&d=0123456789abcdef";
    let packed = "v=2&z=S8xJt83PVcuzNVErsTVUK05NTbE1NwcA";
    for text in ["v=2&alg=ben-or&n=6&t=1", signed, packed] {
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
    assert!(states.contains("0,1,field,term,-1\n0,1,timer_set,x,2\n"), "{states}");
    assert!(states.ends_with("\n2,1,timer_fired,x,\n2,1,field,term,2\n"), "{states}");
}

#[test]
fn csv_marks_the_sets_and_dictionaries_in_fields() {
    for (value, json) in [("{1, 2}", r#"{"set":[1,2]}"#), ("{1: 'x'}", r#"{"dict":[[1,"x"]]}"#)] {
        let text = scenario(&format!("def start(me): me.broadcast(field={value})"), "n=2");
        let rows = call(&["run", &text, "--format=csv"], "").out;
        // CSV doubles each quote.
        assert!(rows.contains(&json.replace('"', "\"\"")), "{rows}");
    }
}

#[test]
fn the_trace_comes_as_csv_and_as_its_buffer() {
    let csv = call(&["run", "alg=om&n=4&t=1", "--format", "csv"], "").out;
    let heading = "row,ms,kind,node,peer,message,cause,value,round,message_kind,fields,held,path,subject,parent";
    assert!(csv.starts_with(&format!("{heading}\n0,0,send,0,1,")));
    assert_eq!(csv.lines().filter(|line| line.contains(",arrive,")).count(), 9);
    let one = call(&["run", "alg=om&n=2&jitter=0&delay=1500us", "--format", "csv"], "").out;
    assert!(one.contains(",1.5,arrive,"), "{one}");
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
    let text = "seed=1&strategy=retreat&n=7&alg=om&order=attack&faulty=6,5&tie=first&v=2";
    assert_eq!(error_of(text)["key"], "v", "v stands first");
    let text = "seed=1&strategy=retreat&n=7&alg=om&order=attack&faulty=6,5&tie=first&title=a%20b";
    let canonical = Scenario::parse(&REGISTRY, text).expect("a valid text").canonical_text();
    assert_eq!(canonical, "v=2&alg=om&n=7&faulty=5,6&tie=first&title=a%20b");
    assert_eq!(
        Scenario::parse(&REGISTRY, &canonical).expect("canonical").canonical_text(),
        canonical
    );
}

/// The error names the key, its value and what is allowed.
#[test]
fn impossible_networks_are_refused_with_the_wrong_key() {
    for (keys, key) in [
        ("schedule=isolate-at-1s", "schedule"),
        ("schedule=isolate-25-at-1s", "schedule"),
        ("schedule=drop-0-to-1-from-9ms-until-8ms", "schedule"),
        ("power=0,0,0&n=3", "power"),
        ("power=1,2&n=3", "power"),
        ("latency=5ms,-1ms,5ms,5ms", "latency"),
        ("latency=5ms,9ms", "latency"),
        ("network=p2psimpy&regions=0,1", "regions"),
        ("churn=1", "churn"),
        ("block_time=0ms", "block_time"),
        ("draw=slots&winners=26", "winners"),
        ("gossip=shout", "gossip"),
    ] {
        let n = if keys.contains("n=3") { "" } else { "&n=25" };
        let text = format!("v=2&alg=lottery{n}&{keys}");
        let errors = Scenario::parse(&REGISTRY, &text).expect_err(&text);
        assert!(errors.iter().any(|error| error.key == key), "{text}: {errors:?}");
        let answer = call(&["run", &text], "");
        assert_eq!(answer.code, 2, "{text}");
        assert!(answer.err.contains(key), "{text}: {}", answer.err);
    }
}

/// Here nodes would check their links for days, so the run is refused for its cost.
#[test]
fn timers_without_end_are_refused() {
    let text = "v=2&alg=gossip&n=9&client=none&network=p2psimpy&until=1000000s";
    assert_eq!(call(&["run", text], "").code, 3);
}

/// A notice names a setting that cannot change the run, and an entry of the schedule that comes too
/// late.
#[test]
fn a_setting_without_effect_is_named() {
    for (text, said) in [
        ("alg=gossip&n=10&until=9ms&schedule=isolate-0-1-at-1s", "because the run ended first"),
        ("alg=gossip&n=10&until=9ms&schedule=crash-3-at-1s", "crash-3-at-1s had no effect"),
        ("alg=gossip&n=10&ttl=6", "ttl: this setting has no effect without one of the following"),
        ("alg=neighbours&n=9&graph=random&degree=4", "degree: this setting has no effect"),
    ] {
        let answer = call(&["run", text], "");
        assert_eq!(answer.code, 0, "{}", answer.err);
        assert!(answer.err.contains(said), "{text}: {}", answer.err);
    }
    let quiet = "v=2&alg=gossip&n=10&gossip=push&ttl=2&schedule=isolate-0-1-2-at-5ms";
    assert_eq!(call(&["run", quiet], "").err, "");
}

/// The trace is the same with and without each of these settings.
#[test]
fn a_setting_that_depends_on_another_one_is_named() {
    for (text, setting) in [
        ("alg=gossip&n=5&network=p2psimpy", "delay=5ms"),
        ("alg=gossip&n=5&latency=3ms", "delay=5ms"),
        ("alg=om&n=4", "strategy=flip"),
        ("alg=om&n=4", "faulty=random"),
        ("alg=majority&n=3&inputs=a,b,a", "shares=1,999"),
        ("alg=majority&n=4&inputs=a,b,a,b&rule=strict&rounds=5", "tie=own"),
        ("alg=neighbours&n=9&graph=ring", "graph_seed=7"),
        ("alg=neighbours&n=9&edges=0-1,1-2,2-3,3-4,4-5,5-6,6-7,7-8", "p=0.001"),
    ] {
        let run = |text: &str| call(&["run", text, "--format=csv"], "");
        let (without, with) = (run(text), run(&format!("{text}&{setting}")));
        assert!(with.code == 0 && with.out == without.out, "{setting}");
        let said = format!("{}: this setting has no effect", setting.split('=').next().unwrap());
        assert!(with.err.contains(&said), "{setting}: {}", with.err);
    }
    let used_once = ["sweep", "alg=neighbours&n=9&degree=6", "--vary=graph=ring,regular"];
    assert_eq!(call(&used_once, "").err, "");
}

/// Version 1 had other keys, values and algorithms, but none of them causes a second error.
#[test]
fn a_link_of_version_1_gets_one_error() {
    for link in [
        "v=1&alg=om&n=4",
        "v=1&c=0000&alg=benor&n=7&n=8&bad=1.2&delay=5000&then=om&A",
        "v=1&z=S8xJt83PVcuzNVFLSkyxNQYA",
        "v=1&z=S8xJt83P",
        "v=1&amp;alg=om&amp;n=4",
        "https://page.example/?s=v%3D1%26alg%3Dom%26n%3D4",
        "https://page.example/#view=diagram&v=1&alg=om&n=4&adv=flip",
    ] {
        for words in [
            &["run", link][..],
            &["run", link, "t=1"],
            &["sweep", link, "--vary=n=4..6"],
            &["check", link],
            &["open", link],
        ] {
            let answer = call(words, "");
            let err = answer.err;
            assert_eq!(
                (answer.code, answer.out.as_str(), err.lines().count()),
                (2, "", 1),
                "{words:?}: {err}"
            );
            assert!(err.contains("old format (v=1)"), "{words:?}: {err}");
        }
    }
}

/// What a shell prints for the command that follows these words in an output.
fn followed(out: &str, before: &str) -> String {
    let arguments = out.split_once(before).and_then(|it| it.1.lines().next()).expect(out);
    let command = format!("\"$0\" run {arguments}");
    let mut shell = std::process::Command::new("sh");
    let output =
        shell.args(["-c", &command, env!("CARGO_BIN_EXE_bivouac")]).output().expect("a shell");
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

/// Only a lie with a field violates the invariant, so the schedule has quotes and parentheses.
#[test]
#[cfg_attr(windows, ignore = "it needs a Unix shell. Run it in WSL.")]
fn a_shell_repeats_a_counterexample_by_the_printed_command() {
    let program = "\
# bivouac: n=2 f=1 faults=byzantine timing=async problem=custom
def start(me): me.ok = True; me.send(1 - me.id, kind='x' if me.id else 'y')
def receive(me, m): me.ok = m.kind == ('x' if m.sender else 'y')
def invariant_ok(nodes): return all(node.ok for node in nodes)
";
    let folder = crate::support::folder::Folder::new("shell");
    let file = folder.file("it's $mine.py");
    std::fs::write(&file, program).expect("a writable folder");
    for given in [file, scenario(program, "n=2")] {
        let out = call(&["check", &given], "").out;
        assert!(out.contains("(kind='"), "{out}");
        assert!(followed(&out, "bivouac open ").contains("invariant_ok violated"), "{out}");
    }
}

#[test]
#[cfg_attr(windows, ignore = "it needs a Unix shell. Run it in WSL.")]
fn the_report_of_gossip_says_how_to_decide_a_contested_payment() {
    let out = call(&["run", "gossip", "n=9", "client=conflicting"], "").out;
    let decision = followed(&out, "bivouac run ");
    assert!(decision.starts_with("v=2&alg=ben-or&n=9") && decision.contains("agreement held"));
    assert!(!call(&["run", "gossip", "n=9"], "").out.contains("To decide"));
}

#[test]
fn a_run_with_more_faulty_nodes_than_f_says_so() {
    let settings = ["inputs=b,b,b,a", "schedule=crash-3-to-0-msg-1-reaching-2"];
    let out = |program| call(&[&["run", program], &settings[..]].concat(), "").out;
    assert!(out("floodset").contains("The number of faulty nodes (1) exceeds f=0."));
    // The first line of the file says f=2.
    assert!(!out("crate/programs/library/floodset/program.py").contains("exceeds f"));
}

#[test]
fn the_keys_of_the_page_are_no_part_of_the_scenario_in_a_query() {
    let expected = call(&["run", "alg=om&n=4"], "").out;
    for query in ["s=v=2&alg=om&n=4&lang=de", "theme=dark&s=v%3D2%26alg%3Dom%26n%3D4&view=story"] {
        assert_eq!(call(&["run", &format!("https://example.org/?{query}")], "").out, expected);
    }
}

#[test]
fn usual_mistakes_get_advice_that_works() {
    let power = format!("power={}oops,1", "1,".repeat(38));
    for (arguments, advice) in [
        (&["run", "om", "--out", "target/figure.svg"][..], "To save a figure, run `bivouac open`"),
        (&["open", "crate/checker/assignments/floodset.toml"], "drop the file into the browser"),
        (&["sweep", "om", "n=4..7"], "--vary n=4..7"),
        (&["run", "lottery", "n=40", &power], "power: “oops” is not allowed"),
    ] {
        let answer = call(arguments, "");
        assert!(answer.code == 2 && answer.err.contains(advice), "{answer:?}");
    }
}

/// In OM(1) with four generals, the commander sends 3 messages, and each lieutenant relays 2.
#[test]
fn the_summary_counts_the_rounds_and_messages_of_the_paper() {
    let said = call(&["run", "om", "n=4", "t=1"], "").out;
    assert!(said.contains("2 rounds, 9 messages sent, 9 delivered"), "{said}");
}
