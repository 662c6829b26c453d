//! What the words of a program say about it, without running it: which fields it may read, and which
//! a statement may change.

mod reachable;
mod reads;

pub use reachable::words_reached;
pub use reads::Reads;

/// The methods that change a collection.
const MUTATORS: [&str; 8] =
    [".add(", ".append(", ".discard(", ".extend(", ".pop(", ".remove(", ".setdefault(", ".update("];

/// Whether it stands between words.
pub fn is_separator(letter: char) -> bool {
    !letter.is_alphanumeric() && letter != '_'
}

/// The part of a statement that names the fields or entries that it changes.
pub(crate) fn target(statement: &str) -> &str {
    let assigns = |&at: &usize| !statement[..at].ends_with(['=', '!', '<', '>']);
    let assignment = statement.rmatch_indices("= ").map(|(at, _)| at).find(assigns);
    let call = MUTATORS.iter().find_map(|method| statement.find(method));
    let deletion = statement.trim_start().starts_with("del ").then_some(statement.len());
    let target = &statement[..assignment.or(call).or(deletion).unwrap_or(0)];
    // A name without an owner is a local variable.
    target.find(['.', '[']).map_or("", |at| &target[at..])
}
