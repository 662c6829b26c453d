//! What a program may read of the state that the engine keeps for it. What it cannot read need not
//! keep two states apart in the exhaustive search. In doubt, it is read.

use super::is_separator;

/// With these, code can read a field without naming it.
const REFLECTION: [&str; 5] = ["getattr", "vars", "__dict__", "attrgetter", "methodcaller"];
/// With these, code can notice that a field is missing, and go on.
const GUARDS: [&str; 5] = ["try", "with", "hasattr", "case", "__getattr__"];

/// A word of the code.
#[derive(Clone, Copy, Debug)]
struct Word<'a> {
    text: &'a str,
    /// The word before it, if there is a dot between them.
    owner: Option<&'a str>,
    is_in_start: bool,
    is_imported: bool,
}

/// The words of a program, without most comments.
#[derive(Debug)]
pub struct Reads<'a>(Vec<Word<'a>>);

impl<'a> Reads<'a> {
    /// The words of this text.
    pub fn of(program: &'a str) -> Self {
        let (mut words, mut is_in_start, mut has_dot) = (Vec::<Word>::new(), false, false);
        for line in program.lines() {
            // Within a string, `#` begins no comment, and braces may hold code.
            let comment = line.split_once('#');
            let comment = comment.filter(|it| !it.0.contains(['\'', '"']) && !it.1.contains('{'));
            let code = comment.map_or(line, |(code, _)| code);
            if code.starts_with(|it: char| !it.is_whitespace()) {
                is_in_start = code.starts_with("def start(");
            }
            let is_imported = code.contains("import");
            for piece in code.split_inclusive(is_separator) {
                let text = piece.trim_end_matches(is_separator);
                if !text.is_empty() {
                    let owner = has_dot.then(|| words.last().map_or("", |word| word.text));
                    words.push(Word { text, owner, is_in_start, is_imported });
                    has_dot = false;
                }
                has_dot |= piece.ends_with('.');
            }
        }
        Self(words)
    }

    fn has(&self, text: &str) -> bool {
        self.0.iter().any(|word| word.text == text)
    }

    /// Where it may read a field with this name. A pattern needs no dot for that.
    fn uses(&self, field: &str) -> impl Iterator<Item = &Word<'a>> {
        let has_patterns = self.has("case");
        self.0.iter().filter(move |it| it.text == field && (it.owner.is_some() || has_patterns))
    }

    /// Whether it may read a field with this name.
    pub fn field(&self, field: &str) -> bool {
        self.uses(field).next().is_some()
    }

    /// The same for a field of `me`.
    pub fn field_of_node(&self, field: &str) -> bool {
        self.uses(field).any(|word| word.owner == Some("me"))
    }

    /// The same for a field of anything else.
    pub fn field_of_message(&self, field: &str) -> bool {
        self.uses(field).any(|word| word.owner != Some("me"))
    }

    /// How it may read the time.
    pub fn clock(&self) -> Option<&'static str> {
        let imports = self.0.iter().any(|word| word.is_imported && word.text == "time");
        self.field("now").then_some("me.now").or(imports.then_some("time"))
    }

    /// How it may read a field without naming it.
    pub fn reflection(&self) -> Option<&'static str> {
        REFLECTION.into_iter().find(|word| self.has(word))
    }

    /// Whether `is` may compare two strings or tuples.
    pub fn identity(&self) -> bool {
        let words: Vec<&str> = self.0.iter().map(|it| it.text).filter(|it| *it != "not").collect();
        let is_singleton = |word| ["None", "True", "False"].contains(&word);
        words.last() == Some(&"is")
            || words.windows(2).any(|two| two[0] == "is" && !is_singleton(two[1]))
            || self.has("is_")
            || self.has("is_not")
    }

    /// The fields of `me` that hold the input and seem to be unused after `start`. They are then
    /// removed. If the guess is wrong, the program fails, and the engine does not confirm that.
    pub fn dead_fields(&self) -> Vec<&'static str> {
        let is_dead = |field: &&str| {
            let is_harmless = |it: &Word| it.is_in_start || it.owner == Some("message");
            self.uses(field).all(is_harmless) && !GUARDS.iter().any(|word| self.has(word))
        };
        ["input", "value"].into_iter().filter(is_dead).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Reads;

    #[test]
    fn a_field_is_read_after_a_dot_or_in_a_pattern() {
        let reads_now = |text| Reads::of(text).field("now");
        assert!(
            ["me.now", "(me .\n now)", "x = '#', me.now", "case A(now=t):"].map(reads_now)
                == [true; 4]
        );
        assert!(["now = 1", "x = 1 # me.now", "me.known"].map(reads_now) == [false; 3]);
    }

    #[test]
    fn the_module_time_is_a_clock() {
        let clocks = ["from time import monotonic", "time = 1"].map(|it| Reads::of(it).clock());
        assert_eq!(clocks, [Some("time"), None]);
    }

    #[test]
    fn the_input_is_dead_if_only_start_reads_it() {
        let start = "def start(me):\n me.broadcast(me.input)\ndef receive(me, message):\n";
        let dead = |rest: &str| Reads::of(&format!("{start} {rest}")).dead_fields();
        assert_eq!(dead("me.decide(message.value)"), ["input", "value"]);
        assert_eq!(dead("me.decide(me.value)"), ["input"]);
        assert_eq!(dead("me.decide(me.input)"), ["value"]);
        assert!(dead("hasattr(me, 'input')").is_empty());
    }
}
