//! The limits of programs on time, memory and nesting. A program beyond them ends with an error
//! that names the line.

use bivouac_interpreter::{Budget, Error, Machine, Problem, Program};

/// The limit that docs/programs.md states.
const TOO_MANY_STEPS: Problem = Problem::TooManySteps { max: 100_000 };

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
    format!(
        "\
def f():
    {first}
    while True:
        {again}
"
    )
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
        ends_with(&endless(first, again), &TOO_MANY_STEPS);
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
        ends_with(&format!("def f():\n    return {value}\n"), &TOO_MANY_STEPS);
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
        "\
def g(x):
    return g(x + 1)
def f():
    g(1)
".into(),
        "\
g = lambda x: [g(y) for y in [x]]
def f():
    g(1)
".into(),
        "\
def g(x):
    return max([x], key=g)
def f():
    g(1)
".into(),
        "from dataclasses import *\n@dataclass\nclass A:\n x: int = field(default_factory=lambda: A())\nA()\n"
            .into(),
        format!("def f():\n    {nested}    return a == b\n"),
        format!("def f():\n    {nested}    return a < b\n"),
        format!("def f():\n    {nested}    return str(a)\n"),
        "\
def f():
    a = ()
    for i in range(9000):
        a = (a,)
    return {a: 1}
"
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
fn about_100_calls_may_be_nested() {
    let nested = |depth: u32| format!("def g(x): return g(x - 1) if x else 0\ndef f(): g({depth})");
    assert_eq!(run(&nested(95), 1), Ok(()));
    ends_with(&nested(105), &Problem::TooDeep);
}

#[test]
fn the_memory_of_a_node_is_limited() {
    let grows = "\
kept = []
def f():
    kept.extend(range(2000))
";
    assert_eq!(run(grows, 5), Ok(()));
    assert_eq!(
        run(grows, 1_000).expect_err("it grows").problem,
        Problem::TooMuchMemory { megabytes: 4 }
    );
    // Values that are not kept do not count, even a list that contains itself.
    let forgets = "\
def f():
    a = list(range(2000))
    a.append(a)
";
    assert_eq!(run(forgets, 1_000), Ok(()));
}

/// A program that runs this statement in a `try` that catches everything.
fn guarded(setup: &str, statement: &str) -> String {
    format!(
        "\
{setup}
def f():
 try: {statement}
 except BaseException: pass
 finally: return
"
    )
}

#[test]
fn limits_cannot_be_caught() {
    for (setup, statement) in [
        ("from itertools import *", "list(count())"),
        ("from itertools import *", "list(permutations(range(30)))"),
        ("from copy import copy", "a = [0] * 9000; [copy(a) for _ in a]"),
        ("a = [0] * 9000", "[(*a, *a) for _ in a]"),
        ("class A:\n def __getitem__(s, i): return i", "-1 in A()"),
        ("class A:\n def __hash__(s): return 0", "{A() for _ in range(900)}"),
        ("class A:\n def __getattr__(s, n): sum(range(10 ** 9))", "hasattr(A(), 'x')"),
        ("import random", "random.Random(1).sample(range(2 ** 40), 2 ** 33)"),
    ] {
        ends_with(&guarded(setup, statement), &TOO_MANY_STEPS);
    }
    ends_with(
        &guarded("class A: pass", "[setattr(A, str(i), 0) for i in range(2000)]"),
        &Problem::TooManyAttributes { max: 256 },
    );
    ends_with(
        &guarded("d = {(0,) * 20000: 0}", "[d.copy() for i in range(9000)]"),
        &Problem::RunMemory { megabytes: 128 },
    );
}

#[test]
fn recursion_through_special_methods_is_stopped() {
    for (method, expression) in [
        ("init", "A()"),
        ("new", "A()"),
        ("repr", "f'{[[A()]]}'"),
        ("str", "'%s' % A()"),
        ("eq", "[A()] != [A()]"),
        ("lt", "sorted([A()] * 64)"),
        ("hash", "{(A(),)}"),
        ("bool", "not A()"),
        ("len", "bool(A())"),
        ("iter", "[*A()]"),
        ("getattr", "A().x"),
        ("getitem", "A()[:]"),
        ("add", "A() + 1"),
        ("call", "A()()"),
        ("format", "format(A())"),
        ("contains", "1 in A()"),
        ("eq", "A() in (1, 2)"),
    ] {
        let class = format!("class A:\n def __{method}__(*args): return {expression}");
        ends_with(&guarded(&class, expression), &Problem::TooDeep);
    }
    // In these, no function of the program is between the calls.
    for statement in [
        "A.__call__ = A(); A()()",
        "A.__new__ = A; A()",
        "A.__repr__ = repr; repr(A())",
        "A.__hash__ = hash; {A()}",
        "A.__iter__ = sorted; [*A()]",
        "A.__getattr__ = getattr; A().x",
    ] {
        ends_with(&guarded("class A: pass", statement), &Problem::TooDeep);
    }
}

#[test]
fn special_methods_may_empty_the_collection_that_calls_them() {
    let class = "\
x = []
class A:
 def __eq__(s, o): return not x.clear()
 def __hash__(s): return 0";
    for statement in [
        "x = [A()]; x.remove(1)",
        "x = {A(): 1}; x[A()] = 2",
        "x = {A()}; x.remove(A())",
        "x = [1, 2]; x[1:] = (x.clear() for _ in 'a')",
    ] {
        assert_eq!(
            run(&format!("{class}\n{}", guarded("", &format!("global x; {statement}"))), 1),
            Ok(())
        );
    }
}

/// All machines share the library, so a change would be a channel between them.
#[test]
fn the_library_cannot_be_changed() {
    for statement in [
        "KeyError.x = 1",
        "del random.Random.seed",
        "random.choice = 1",
        "random.x = 1",
        "random._shared",
        "getattr(random, '_shared')",
        "vars(KeyError)['x'] = 1",
        "object.__setattr__(KeyError, 'x', 1)",
    ] {
        let error = run(&guarded("import random", statement), 1).expect_err(statement);
        let is_refused =
            matches!(error.problem, Problem::Unsupported { .. } | Problem::UnknownExport { .. });
        assert!(is_refused, "{statement}: {error:?}");
    }
}

#[test]
fn garbage_collection_keeps_what_instances_refer_to() {
    let program = "\
def make():
    class A(list):
        def last(self): return self[-1]
    class B(A):
        def last(self): return super().last() + self.more
    b = B([[1]])
    b.more = [2]
    return b.last, iter({(i,) for i in range(99)})
last, items = make()
def f():
    garbage = [[i] for i in range(500)]
    assert last() == [1, 2] and type(next(items)) is tuple
";
    assert_eq!(run(program, 99), Ok(()));
}
