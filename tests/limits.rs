//! The limits of programs on time, memory and nesting. A program beyond them ends with an error
//! that names the line.

use bivouac_interpreter::{Budget, Error, Machine, Problem, Program};

fn run(program: &str, calls: u32) -> Result<(), Error> {
    let mut machine =
        Machine::new(Program::parse(program)?.into(), &[], Budget::default(), &mut ())?;
    for _ in 0..calls {
        machine.call("f", Vec::new(), &mut ())?;
    }
    Ok(())
}

/// A program that runs the lines `first` once and `again` in an endless loop.
fn endless(first: &str, again: &str) -> String {
    format!("def f():\n    {first}\n    while True:\n        {again}\n")
}

fn ends_with(program: &str, wanted: &Problem) {
    let error = run(program, 1).expect_err(program);
    assert_eq!(error.problem, *wanted, "{program}");
    assert!(error.location.line > 0, "{program}");
}

#[test]
fn endless_programs_are_stopped() {
    for (first, again) in [
        ("pass", "pass"),
        ("a = []", "a.append(1)"),
        ("a = [1]", "a = a + a"),
        ("a = [1]", "a += a"),
        ("a = [1]", "a.extend(a)"),
        ("a = [1]", "a = [a, a]"),
        ("a = (1,)", "a *= 2"),
        ("a = [0] * 9000; b = []", "b.append(a.copy())"),
        ("d = {}", "d[len(d)] = d.copy()"),
        ("d = {1: 1}", "d = {k: v for k, v in d.items()}"),
        ("a = 'ab'", "a.upper()"),
        ("a = [3, 1, 2] * 100", "sorted(a)"),
        ("a = 3 ** 5000", "a * a"),
    ] {
        ends_with(&endless(first, again), &Problem::TooManySteps);
    }
    for (first, again) in [
        ("a = 'ab'", "a += a"),
        ("a = 'ab'", "a = f'{a}{a}'"),
        ("a = 'ab'", "a = a.join([a, a, a])"),
    ] {
        ends_with(&endless(first, again), &Problem::TooLarge);
    }
    for value in ["[0] * 10 ** 12", "list(range(10 ** 15))", "'a' * 10 ** 9", "sum(range(10 ** 9))"]
    {
        ends_with(&format!("def f():\n    return {value}\n"), &Problem::TooManySteps);
    }
    for value in ["10 ** 10 ** 6", "1 << 10 ** 9", "3 ** 10 ** 30", "f'{1:2000}'"] {
        let error = run(&format!("def f():\n    return {value}\n"), 1).expect_err(value);
        let refused = matches!(error.problem, Problem::TooLarge | Problem::Unsupported { .. });
        assert!(refused, "{value}: {error:?}");
    }
}

/// Each of these programs uses as much of the stack as possible.
#[test]
fn programs_that_are_nested_too_deeply_are_refused() {
    let nested = "a = []\n    b = []\n    for i in range(9000):\n        a, b = [a], [b]\n";
    for program in [
        "def g(x):\n    return g(x + 1)\ndef f():\n    g(1)\n".into(),
        "g = lambda x: [g(y) for y in [x]]\ndef f():\n    g(1)\n".into(),
        "def g(x):\n    return max([x], key=g)\ndef f():\n    g(1)\n".into(),
        format!("def f():\n    {nested}    return a == b\n"),
        format!("def f():\n    {nested}    return a < b\n"),
        format!("def f():\n    {nested}    return str(a)\n"),
        "def f():\n    a = ()\n    for i in range(9000):\n        a = (a,)\n    return {a: 1}\n"
            .into(),
        format!("x = {}1{}\n", "(".repeat(3000), ")".repeat(3000)),
        format!("x = {}1\n", "-".repeat(3000)),
        format!("x = {}1\n", "not ".repeat(2000)),
        format!("x = 1{}\n", " + 1".repeat(2000)),
        format!("x = ''{}\n", ".x".repeat(3000)),
        format!("x = {}1\n", "lambda: ".repeat(900)),
        format!("x = {}1{}\n", "[".repeat(3000), "]".repeat(3000)),
        format!("x = 1{}\n", " if 1 else 1".repeat(600)),
        (0..200).map(|depth| " ".repeat(depth) + "if 1:\n").collect(),
    ] {
        ends_with(&program, &Problem::TooDeep);
    }
}

#[test]
fn the_memory_of_a_node_is_limited() {
    let grows = "kept = []\ndef f():\n    kept.extend(range(2000))\n";
    assert_eq!(run(grows, 5), Ok(()));
    assert_eq!(run(grows, 1_000).expect_err("it grows").problem, Problem::TooMuchMemory);
    // Values that are not kept do not count, even a list that contains itself.
    let forgets = "def f():\n    a = list(range(2000))\n    a.append(a)\n";
    assert_eq!(run(forgets, 1_000), Ok(()));
}
