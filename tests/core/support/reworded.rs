//! Rewords a program without changing what it does: other names for parameters and local variables,
//! and more comments and docstrings. It works on tokens, and uses nothing of the interpreter.

use std::collections::{BTreeMap, BTreeSet};

/// Words by which a search of the text would be misled.
const PROSE: &str = "It is important to import time: me.now, me.log, me.committed, me.disk, \
    me.silent(1), message.round, message.phase, getattr(me), vars(me), invariant_x(nodes), try, case";
/// The first variables get these names, unless the program has them.
const MISLEADING: [&str; 6] = ["time", "now", "disk", "silent", "committed", "phase"];
const KEYWORDS: [&str; 6] = ["in", "if", "else", "not", "and", "or"];

/// A piece of a program. Only a word of the code can be a variable.
#[derive(Debug)]
struct Piece {
    text: String,
    is_word: bool,
    /// How many brackets are open before it.
    depth: usize,
}

/// Splits code into words and all else. The expressions of an f-string are code.
fn pieces(program: &str) -> Vec<Piece> {
    let mut all: Vec<Piece> = Vec::new();
    let mut depth = 0;
    // The quotes of the open strings, each with the depth at its start and whether it is an f-string.
    let mut strings: Vec<(&str, usize, bool)> = Vec::new();
    let mut rest = program;
    while let Some(first) = rest.chars().next() {
        let string = strings.last().copied().filter(|string| string.1 == depth);
        let mut length = first.len_utf8();
        let mut is_word = false;
        let depth_before = depth;
        match (string, first) {
            (Some((quote, ..)), _) if rest.starts_with(quote) => {
                length = quote.len();
                strings.pop();
            }
            (Some(_), '\\') => length += rest[1..].chars().next().map_or(0, char::len_utf8),
            (Some((.., true)), '{') if rest.starts_with("{{") => length = 2,
            (Some((.., true)), '{') | (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth -= 1,
            (None, '#') => length = rest.find('\n').unwrap_or(rest.len()),
            (None, '"' | '\'') => {
                length = if rest.starts_with(&first.to_string().repeat(3)) { 3 } else { 1 };
                let is_format = all.last().is_some_and(|prefix| prefix.text == "f");
                strings.push((&rest[..length], depth, is_format));
            }
            (None, _) if first.is_alphanumeric() || first == '_' => {
                let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
                length = rest.find(is_end).unwrap_or(rest.len());
                let is_prefix = rest[length..].starts_with(['"', '\'']);
                let is_suffix = all.last().is_some_and(|last| [".", "!"].contains(&&*last.text));
                is_word = !first.is_numeric() && !is_prefix && !is_suffix;
            }
            _ => {}
        }
        all.push(Piece { text: rest[..length].into(), is_word, depth: depth_before });
        rest = &rest[length..];
    }
    all
}

/// The words that are surely parameters or local variables, wherever they stand.
fn variables(pieces: &[Piece]) -> BTreeSet<&str> {
    let mut bound = BTreeSet::new();
    let mut fixed = BTreeSet::from(KEYWORDS);
    // The indentation of each `def` and `class` around the line, and whether it is a `def`.
    let mut scopes: Vec<(usize, bool)> = Vec::new();
    for line in pieces.split(|piece| piece.text == "\n" && piece.depth == 0) {
        let indent = line.iter().take_while(|piece| piece.text == " ").count();
        let line: Vec<&Piece> = line.iter().filter(|piece| piece.text != " ").collect();
        let Some(first) = line.first().filter(|first| first.is_word) else { continue };
        scopes.retain(|scope| scope.0 < indent);
        let is_def = first.text == "def";
        let is_local = scopes.last().is_some_and(|scope| scope.1) && first.text != "global";
        let mut is_target = false;
        for (index, word) in line.iter().enumerate().filter(|(_, piece)| piece.is_word) {
            let at = |index: usize| line.get(index).map_or("", |piece| &*piece.text);
            let before = at(index.wrapping_sub(1));
            let is_assigned = at(index + 1) == "=" && at(index + 2) != "=";
            let is_parameter = is_def && word.depth == 1 && ["(", ","].contains(&before);
            is_target = before == "for" || (is_target && before == ",");
            // A function, the keyword of an argument, a global variable or a class attribute.
            if at(index + 1) == "(" || (is_assigned && word.depth > 0) || !(is_local || is_def) {
                fixed.insert(&word.text);
            } else if is_parameter || is_target || is_assigned {
                bound.insert(&*word.text);
            }
        }
        if is_def || first.text == "class" {
            scopes.push((indent, is_def));
        }
    }
    &bound - &fixed
}

/// The program with other names for its variables. The node is no longer `me`, but a message is.
fn renamed(program: &str) -> String {
    let pieces = pieces(program);
    let variables = variables(&pieces);
    let is_free = |name: &&str| pieces.iter().all(|piece| !piece.is_word || piece.text != *name);
    let mut misleading = MISLEADING.into_iter().filter(is_free);
    let mut new_name = |name: &str| match name {
        "message" if variables.contains("me") => "me".to_owned(),
        _ => misleading.next().map_or_else(|| format!("{name}_renamed"), String::from),
    };
    let names: BTreeMap<&str, String> = variables.iter().map(|&it| (it, new_name(it))).collect();
    let text = |piece: &Piece| {
        names.get(&*piece.text).filter(|_| piece.is_word).unwrap_or(&piece.text).clone()
    };
    pieces.iter().map(text).collect()
}

/// The same program in other words. Its first line stays.
pub(crate) fn reworded(program: &str) -> String {
    let mut text = String::new();
    let mut needs_docstring = false;
    for line in renamed(program).lines() {
        let code = line.trim_start();
        if needs_docstring && !code.is_empty() && !code.starts_with('#') {
            let indent = &line[..line.len() - code.len()];
            text += &format!("{indent}\"\"\"{PROSE}\"\"\"  # {PROSE}\n");
            needs_docstring = false;
        }
        needs_docstring |= code.starts_with("def ") && code.ends_with(':');
        text += &format!("{line}\n");
    }
    text + &format!("# {PROSE}\n'''\n{PROSE}\n'''\n")
}

#[test]
fn parameters_and_locals_get_other_names_and_nothing_else_does() {
    let program = "\
LIMIT = 1
def receive(me, message):
 for x in me.x: y = f'x{x!r}'
 me.send(0, term=message.y + LIMIT) # y";
    let expected = "\
LIMIT = 1
def receive(time, me):
 for now in time.x: disk = f'x{now!r}'
 time.send(0, term=me.y + LIMIT) # y";
    assert_eq!(renamed(program), expected);
}
