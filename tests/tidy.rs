//! Checks the rules of the code: how long lines and functions are, which module may use
//! which, and that every protocol is complete. Each failure names the file and the rule.

#[path = "support/sources.rs"]
mod sources;

use sources::{Source, none, root, sources};
use std::fs;
use std::path::Path;

#[test]
fn lines_are_short() {
    let mut complaints = Vec::new();
    for source in sources() {
        for (number, line) in source.lines() {
            let length = line.chars().count();
            if length > 100 && !source.is("html") {
                complaints.push(format!("{}:{number} has {length} columns", source.path));
            }
        }
    }
    none(&complaints);
}

fn starts_function(words: &str, rust: bool) -> bool {
    let (keyword, before): (&str, &[&str]) = if rust {
        ("fn ", &["pub(crate) ", "pub(super) ", "pub ", "const ", "async "])
    } else {
        ("function ", &["export ", "default ", "async "])
    };
    let strip = |words, prefix: &&str| str::strip_prefix(words, *prefix).unwrap_or(words);
    before.iter().fold(words, strip).starts_with(keyword)
}

/// A function starts with its keyword and ends with a brace at the same indentation.
#[test]
fn functions_fit_a_screen() {
    let mut complaints = Vec::new();
    for source in sources().iter().filter(|source| source.is("rs") || source.is("js")) {
        let lines: Vec<&str> = source.text.lines().collect();
        for (start, line) in lines.iter().enumerate() {
            let indent = line.len() - line.trim_start().len();
            let words = line.trim_start();
            if !starts_function(words, source.is("rs")) || words.ends_with(';') {
                continue;
            }
            let ends = |line: &&str| {
                line.len() - line.trim_start().len() == indent && line.trim_start().starts_with('}')
            };
            let length = lines[start..].iter().position(ends).unwrap_or(0);
            if length > 70 {
                complaints.push(format!("{}:{} is {length} lines long", source.path, start + 1));
            }
        }
    }
    none(&complaints);
}

#[test]
fn every_module_begins_with_a_comment() {
    let has_comment = |source: &Source| match source.path.rsplit('.').next() {
        Some("rs") => source.text.starts_with("//!"),
        Some("js") => source.text.starts_with("/**") || source.text.starts_with("//"),
        Some("css") => source.text.starts_with("/*"),
        _ => true,
    };
    let sources = sources();
    let missing = sources.iter().filter(|source| !has_comment(source));
    let complaint = |source: &Source| format!("{} does not begin with a comment", source.path);
    none(&missing.map(complaint).collect::<Vec<_>>());
}

/// The layers of the core, lowest first; a module may use its own layer and those below. What is
/// not listed is the highest.
const LAYERS: [&[&str]; 9] = [
    &["terms"],
    &["simulation::path", "simulation::rng", "simulation::ledger", "simulation::fields"],
    &["simulation::message_key", "simulation::schedule"],
    &["scenario"],
    &["simulation::node", "simulation::adversary", "simulation::queue", "simulation::network"],
    &["trace"],
    &["simulation::engine"],
    &["analysis", "run"],
    &["protocols"],
];

/// The module and the layer of a path such as `simulation::network::topology`.
fn layer(path: &str) -> (String, usize) {
    let names: Vec<&str> = path.split("::").collect();
    let module = names[..names.len().min(2)].join("::");
    let listed = |name: &str| LAYERS.iter().position(|layer| layer.contains(&name));
    // The preview uses all other layers.
    let highest = module == "scenario::preview";
    let layer = listed(&module).or_else(|| listed(names[0])).filter(|_| !highest);
    (module, layer.unwrap_or(LAYERS.len()))
}

#[test]
fn modules_of_the_core_use_only_lower_layers() {
    let mut complaints = Vec::new();
    for source in sources().iter().filter(|source| source.path.starts_with("crate/core/src/")) {
        let inside = source.path.trim_start_matches("crate/core/src/").trim_end_matches(".rs");
        let (module, own) = layer(&inside.replace('/', "::"));
        for (number, line) in source.lines().filter(|(_, line)| !line.trim().starts_with("//")) {
            let Some((_, used)) = line.split_once("crate::") else { continue };
            let used = used.split([';', '{', ',', ' ', '(']).next().expect("a name");
            let constant = used.chars().all(|c| c.is_ascii_uppercase());
            // Every module may use the interface of protocols.
            let interface = used.starts_with("protocol::");
            if !constant && !interface && layer(used).1 > own {
                complaints.push(format!("{}:{number} {module} uses {used}", source.path));
            }
        }
    }
    none(&complaints);
}

/// Where protocols may be named: in their own folder, and in the page's scenarios and sentences.
const NAMING: [&str; 5] = [
    "crate/core/src/protocols",
    "www/scenarios/",
    "www/lessons/",
    "www/language/",
    "www/embed/lms/scenario.js",
];

/// All other code uses the trait `Protocol`, so that a new protocol needs no change there. Tests
/// may name protocols.
#[test]
fn only_the_folder_of_a_protocol_names_it() {
    let sources = sources();
    let names: Vec<&str> = sources
        .iter()
        .filter_map(|source| source.path.strip_prefix(NAMING[0])?.strip_prefix('/'))
        .filter_map(|path| path.strip_suffix(".rs").filter(|name| !name.contains('/')))
        .collect();
    assert!(names.contains(&"om"), "{names:?}");
    let is_general = |source: &&Source| {
        let script = source.path.starts_with("www/") && source.is("js");
        (script || source.path.starts_with("crate/"))
            && !NAMING.iter().any(|folder| source.path.starts_with(folder))
    };
    let mut complaints = Vec::new();
    for source in sources.iter().filter(is_general) {
        let comment = |line: &str| ["//", "/*", "*"].iter().any(|mark| line.starts_with(mark));
        for (number, line) in source.lines().filter(|(_, line)| !comment(line.trim())) {
            let mentions = |name: &&&str| {
                if source.is("js") {
                    return line.contains(&format!("'{name}'"))
                        || source.path.starts_with("www/")
                            && line.contains(&format!("alg={name}"))
                        || line.trim().starts_with(&format!("{name}: "));
                }
                // "neighbours" is also a unit.
                let literal = line.contains(&format!("\"{name}\"")) && !line.contains(".unit(");
                literal || line.contains(&format!("protocols::{name}"))
            };
            for name in names.iter().filter(mentions) {
                complaints.push(format!("{}:{number} names {name}", source.path));
            }
        }
    }
    none(&complaints);
}

/// For each folder of the page, what its files must not import. All paths start at www/.
const PAGE: [(&str, &[&str]); 8] = [
    ("trace/", &["app/", "commands/", "engine/", "explain/", "pkg/", "ui/", "views/"]),
    ("draw/", &["commands/", "engine/", "explain/", "pkg/", "ui/", "views/"]),
    ("explain/", &["app/store.js", "commands/", "engine/", "pkg/", "ui/", "views/"]),
    ("ui/", &["app/store.js", "engine/", "pkg/"]),
    ("views/", &["app/page.js", "app/store.js", "commands/", "engine/", "pkg/", "ui/dialogs/"]),
    ("address/", &["commands/", "engine/", "pkg/", "ui/", "views/"]),
    ("language/", &["address/", "app/", "commands/", "draw/", "engine/", "pkg/", "ui/", "views/"]),
    ("engine/", &["app/page.js", "app/store.js", "commands/", "ui/", "views/"]),
];

/// The path of an imported file, from www/.
fn imported(source: &Source, line: &str) -> Option<String> {
    let (_, from) = line.split_once("from '")?;
    let mut path: Vec<&str> = source.path.strip_prefix("www/")?.split('/').collect();
    path.pop();
    for part in from.split('\'').next()?.split('/') {
        match part {
            "." => {}
            ".." => drop(path.pop()),
            name => path.push(name),
        }
    }
    from.starts_with('.').then(|| path.join("/"))
}

#[test]
fn modules_of_the_page_import_only_lower_folders() {
    let mut complaints = Vec::new();
    for source in sources().iter().filter(|source| source.is("js")) {
        let inside = source.path.strip_prefix("www/").unwrap_or_default();
        let view = inside.strip_prefix("views/").and_then(|rest| rest.split_once('/'));
        for (number, line) in source.lines().filter(|(_, line)| !line.trim().starts_with('/')) {
            let Some(path) = imported(source, line) else { continue };
            // Every file may import the list of views, because it loads a view only when it is
            // shown.
            if path == "views/index.js" {
                continue;
            }
            let forbidden = PAGE
                .iter()
                .filter(|(folder, _)| inside.starts_with(folder))
                .any(|(_, targets)| targets.iter().any(|target| path.starts_with(target)));
            // A view may import only the file `view.js` of another view.
            let other = view.is_some_and(|(view, _)| {
                path.starts_with("views/")
                    && !path.starts_with(&format!("views/{view}/"))
                    && !path.ends_with("/view.js")
            });
            if forbidden || other {
                complaints.push(format!("{}:{number} must not import this: {line}", source.path));
            }
        }
    }
    none(&complaints);
}

#[test]
fn there_are_no_open_tasks_and_data_never_becomes_html() {
    // Written in two halves, so that this file does not find itself.
    let banned = [
        concat!("TO", "DO"),
        concat!("FIX", "ME"),
        concat!("XX", "X"),
        concat!("unimplemen", "ted!"),
        concat!("to", "do!("),
        concat!("inner", "HTML"),
        concat!("outer", "HTML"),
        concat!("insertAdjacent", "HTML"),
        concat!("document", ".write"),
        concat!(" style", "=\""),
        concat!("unsafe", "HTML"),
    ];
    let mut complaints = Vec::new();
    for source in sources() {
        for (number, line) in source.lines() {
            // This is HTML for other pages. The policy of the site does not apply to them.
            let line = line.replace(concat!(" style", "=\"max-width: 100%\""), "");
            for word in banned.iter().filter(|word| line.contains(*word)) {
                complaints.push(format!("{}:{number} has {word}", source.path));
            }
        }
    }
    none(&complaints);
}

/// Seed row 52.
#[test]
fn every_protocol_has_a_scenario_a_golden_and_its_source() {
    let digests = fs::read_to_string(root().join("tests/golden/digests.tsv")).expect("digests");
    let protocols = sources();
    let protocols = protocols.iter().filter(|source| {
        let inside = source.path.strip_prefix("crate/core/src/protocols/");
        inside.is_some_and(|inside| !inside.contains('/'))
    });
    let mut seen = 0;
    for source in protocols {
        let name = Path::new(&source.path).file_stem().expect("a name").to_string_lossy();
        let key = format!("alg={name}&");
        assert!(digests.contains(&key), "{name} has no scenario in the gallery with a digest");
        let opening: String =
            source.text.lines().take_while(|line| line.starts_with("//!")).collect();
        let cited = opening.contains("19") || opening.contains("20");
        assert!(cited, "{} does not cite its source", source.path);
        seen += 1;
    }
    assert!(seen > 0, "no protocols found");
}
