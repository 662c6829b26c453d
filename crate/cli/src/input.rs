//! Scenarios from arguments, files, share links and standard input. All subcommands read and check
//! them in the same way.

use crate::error::{Error, Result};
use crate::{edges, list, text_file, texts};
use bivouac::check::complete_scenario_text;
use bivouac::programs::PROGRAM_MAX;
use bivouac::scenario::params::{Param, Role};
use bivouac::scenario::{
    Allowed, Link, Pairs, ParamType, Reason, WHOLE_SCENARIO_KEY, escape, with_settings_line_first,
};
use bivouac::{
    InputError, Notice, Preview, REGISTRY, Scenario, Source, plain_text, with_constants,
};
use std::borrow::Cow;
use std::io::{self, BufRead, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// The default number of nodes, for a program or an algorithm name that comes without `n`.
const DEFAULT_N: &str = "n=4";

/// A summary omits the value of a setting, such as `edges`, that has more bytes than this.
const DISPLAYED_MAX: usize = 10_000;

/// A scenario, a program and settings. Each of them is optional.
#[derive(Clone, clap::Args)]
pub(crate) struct InputArguments {
    /// The scenario, written as settings such as `alg=om n=7 delay=10ms loss=5%`.
    ///
    /// To start from an existing scenario, pass it as the first argument, followed by any settings
    /// that you want to override. The scenario can be a name from `bivouac list`, a share link, a
    /// string such as `'alg=om&n=7'`, or a file that contains such a link or string.
    ///
    /// To run your own Python program on every node, pass a `.py` file. Four nodes are used unless
    /// `n` is set. To override one of the program's constants, add a setting such as `TIMEOUT=200`.
    #[arg(required = true, value_name = "SCENARIO")]
    words: Vec<String>,
    /// Read the network from an edge list. Each line of the file names two connected nodes,
    /// separated by spaces, a tab, a comma or a semicolon. This option sets `n`, `edges` and
    /// `names`.
    #[arg(long, value_name = "FILE")]
    edges: Option<PathBuf>,
    /// The settings from the edge list, cached because each line of standard input needs them.
    #[arg(skip)]
    network: OnceLock<String>,
}

impl InputArguments {
    /// Whether the first argument is `-`, which means that each line of standard input is a
    /// scenario.
    pub(crate) fn is_list(&self) -> bool {
        self.words[0] == "-"
    }

    /// Combines the arguments into the text of one scenario.
    ///
    /// # Errors
    ///
    /// If a file cannot be read, or does not contain what it should.
    pub(crate) fn scenario_text(&self) -> Result<String> {
        let text = scenario_from_words(self.words.iter().map(String::as_str))?;
        if Link::read(&text).is_for_page_only() {
            return Err(Error::Usage(
                "this link opens a lesson or an assignment, not a run. Use `bivouac open` to see it."
                    .into(),
            ));
        }
        self.with_edges(text)
    }

    /// The link that the first argument is, or that its file contains. Its part `page` also gets the
    /// moment that any argument names, such as `first-lie`, which [`Self::scenario_text`] leaves out.
    ///
    /// # Errors
    ///
    /// If the file cannot be read.
    pub(crate) fn link(&self) -> Result<Link> {
        let mut words = self.words.iter().filter(|word| !is_program(word));
        let Some(first) = words.next() else { return Ok(Link::default()) };
        let is_file = is_scenario_file(first);
        let link = Link::read(&if is_file { read_scenario(first)? } else { first.clone() });
        let all = words.fold(Pairs::of(&link.text), |all, word| all.with(Pairs::of(word)));
        let moment = all.without(|key, value| key != "at" || !names_moment(value));
        Ok(Link { page: moment.with(link.page), ..link })
    }

    /// Whether an argument of its own, and not a link or scenario, sets `key`.
    pub(crate) fn sets(&self, key: &str) -> bool {
        self.words.iter().any(|word| !word.contains('&') && Pairs::of(word).has(key))
    }

    /// Replaces the network of the scenario `text` with that of `--edges`, if it is given.
    fn with_edges(&self, text: String) -> Result<String> {
        let Some(path) = &self.edges else { return Ok(text) };
        let is_argument = |key: &str| self.sets(key);
        if let Some(key) = ["n", "edges", "graph"].into_iter().find(|key| is_argument(key)) {
            return Err(Error::Usage(format!(
                "--edges already defines the network, so it cannot be combined with the `{key}` \
                 setting."
            )));
        }
        let network = self.network.get().cloned().map_or_else(|| edges::read(path), Ok)?;
        let network = Pairs::of(self.network.get_or_init(|| network));
        let text = with_settings(&text, &network.without(|key, _| is_argument(key)).to_string());
        let is_stale =
            |key: &str| ["graph", "positions", "title"].contains(&key) && !is_argument(key);
        let pairs = Pairs::of(&text).without(|key, _| is_stale(key));
        Ok(pairs.with_defaults(Pairs::of("alg=neighbours")).to_string())
    }

    /// The input files that the arguments name.
    pub(crate) fn input_files(&self) -> Vec<&Path> {
        let named = self.words.iter().filter(|word| is_program(word) || is_scenario_file(word));
        named.map(Path::new).chain(self.edges.as_deref()).collect()
    }

    /// Splits the arguments into one set per program file, each with all the settings and the
    /// file's name. Without a program, returns the arguments unchanged.
    pub(crate) fn each_program(&self) -> Vec<(Option<&str>, Self)> {
        let (files, settings): (Vec<_>, Vec<_>) = self.words.iter().partition(|it| is_program(it));
        let with = |file| Self {
            words: settings.iter().copied().chain(file).cloned().collect(),
            ..self.clone()
        };
        if files.is_empty() {
            return vec![(None, with(None))];
        }
        files.into_iter().map(|file| (Some(file.as_str()), with(Some(file)))).collect()
    }

    /// The shell arguments with which the user can run `scenario` again.
    pub(crate) fn replay_arguments(&self, scenario: &str) -> String {
        if !self.words.iter().any(|word| is_program(word)) {
            return shell_quote(scenario);
        }
        // `scenario` omits settings that have their default value. Add back those that the user
        // gave, because they must still override the program's `# bivouac:` line.
        let settings = self
            .words
            .iter()
            .filter(|word| !is_program(word) && !is_scenario_file(word) && !word.contains('&'));
        let explicit = settings.fold(Pairs::default(), |all, word| all.with(Pairs::of(word)));
        self.format_for_display(
            &Pairs::of(scenario).with_defaults(explicit.without(|key, _| key == "t")).to_string(),
        )
    }

    /// Combines one `line` of standard input with the settings from the command line into a
    /// scenario.
    pub(crate) fn text_of_line(&self, line: &str) -> Result<String> {
        self.with_edges(combine_into_scenario(line, self.words[1..].iter().map(String::as_str))?)
    }

    /// Formats `scenario` for display, without the source of its program. If the program came from
    /// a file, the result is the arguments that repeat the run.
    pub(crate) fn format_for_display(&self, scenario: &str) -> String {
        let pairs = Pairs::of(scenario);
        let has_role = |key: &str, role| REGISTRY.params.role(key) == Some(role);
        let Some(file) = self.words.iter().find(|word| is_program(word)) else {
            let is_long =
                |key, value: &str| has_role(key, Role::Code) || value.len() > DISPLAYED_MAX;
            let short = |(key, value)| (key, if is_long(key, value) { "…" } else { value });
            return pairs.iter().map(short).collect::<Pairs>().to_string();
        };
        let displayed = pairs.without(|key, _| key == "py" || has_role(key, Role::Text));
        let words = displayed.iter().map(|(key, value)| shell_quote(&format!("{key}={value}")));
        [shell_quote(file)].into_iter().chain(words).collect::<Vec<_>>().join(" ")
    }
}

/// Quotes `word` so that a shell reads it as one argument. It can come from a student's program or
/// file name, so no part of it may be left unquoted, in a POSIX shell or in PowerShell.
pub(crate) fn shell_quote(word: &str) -> String {
    // PowerShell also takes typographic quotes for quotes.
    const SINGLE_QUOTES: [char; 5] = ['\'', '‘', '’', '‚', '‛'];
    if word.chars().all(|it| it.is_alphanumeric() || "-_.,=%/:".contains(it)) {
        return word.into();
    }
    if word.contains(SINGLE_QUOTES) && !word.contains(['"', '“', '”', '„', '$', '`', '\\', '!'])
    {
        return format!("\"{word}\"");
    }
    let quoted =
        |it: char| if SINGLE_QUOTES.contains(&it) { format!("'\"{it}\"'") } else { it.into() };
    format!("'{}'", word.chars().map(quoted).collect::<String>())
}

fn scenario_from_words<'a>(words: impl Iterator<Item = &'a str>) -> Result<String> {
    let (programs, others): (Vec<&str>, Vec<&str>) = words.partition(|word| is_program(word));
    if let Some(file) = others.iter().skip(1).find(|word| is_scenario_file(word)) {
        return Err(no_scenario_error(file, "a scenario file must be the first argument."));
    }
    let mut others = others.into_iter().peekable();
    if let Some(file) = others.next_if(|word| is_scenario_file(word)) {
        return combine_into_scenario(&read_scenario(file)?, others.chain(programs));
    }
    let is_scenario = |word: &&str| word.contains(['&', '#', '?']) || is_name(word);
    let scenario = others.next_if(is_scenario).unwrap_or_default();
    if !is_name(scenario) {
        return combine_into_scenario(scenario, others.chain(programs));
    }
    if let Some((.., text)) = list::EXAMPLES.iter().find(|(name, ..)| *name == scenario) {
        return combine_into_scenario(text, others.chain(programs));
    }
    if list::algorithm_and_example_names().all(|name| name != scenario) {
        return Err(list::unknown_name_error(
            scenario,
            "not a known algorithm or example",
            list::algorithm_and_example_names(),
        ));
    }
    let text = combine_into_scenario(&format!("alg={scenario}"), others.chain(programs))?;
    // For a library program, take the number of nodes from its `# bivouac:` line.
    let size = Pairs::of(&complete_scenario_text(&REGISTRY, &text)).without(|key, _| key != "n");
    Ok(Pairs::of(&text).with_defaults(size).with_defaults(Pairs::of(DEFAULT_N)).to_string())
}

/// Whether a word names a file to read a scenario from. A file cannot hide an algorithm or example.
fn is_scenario_file(word: &str) -> bool {
    let is_file = Path::new(word).is_file() || word.ends_with(".bivouac");
    is_file && !word.contains('=') && list::algorithm_and_example_names().all(|name| name != word)
}

/// Reads a file whose only line is a scenario or a share link.
fn read_scenario(file: &str) -> Result<String> {
    let text = match text_file::read(Path::new(file), bivouac::TEXT_MAX + ADDRESS_MAX) {
        Err(error) if error.kind() == ErrorKind::FileTooLarge => {
            return Err(no_scenario_error(file, &error.to_string()));
        }
        read => read.map_err(|error| Error::unreadable(Path::new(file), &error))?,
    };
    let text = text.trim();
    if text.contains('=') && !text.contains('\n') {
        return Ok(text.into());
    }
    if text_file::is_source(text) && !is_for_browser(file) {
        return Err(Error::Usage(format!(
            "{file} is not a scenario. If it is a program, its name must end in .py."
        )));
    }
    Err(no_scenario_error(file, "a scenario file must contain a single line of settings."))
}

/// The error for a file that is given as an argument, but for this `reason` is not the scenario.
fn no_scenario_error(file: &str, reason: &str) -> Error {
    Error::Usage(if is_for_browser(file) {
        format!(
            "{file} is not a scenario. To load an assignment or a lesson, run `bivouac open` and \
             drop the file into the browser window."
        )
    } else {
        format!("{file}: {reason} If this file is an edge list, use `--edges {file}`.")
    })
}

/// Whether `file` has the extension of an assignment or a lesson.
fn is_for_browser(file: &str) -> bool {
    ["toml", "md"].contains(&text_file::extension(file).as_str())
}

/// Whether a word can be the name of an algorithm or a scenario.
fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
        && word.chars().all(|it| it.is_alphanumeric() || it == '-')
}

/// Combines a scenario or link with the further settings in `words`, and with a program if one of
/// the words is a Python file.
fn combine_into_scenario<'a>(
    scenario: &str,
    words: impl Iterator<Item = &'a str>,
) -> Result<String> {
    let (programs, settings): (Vec<&str>, Vec<&str>) = words.partition(|word| is_program(word));
    let text = with_settings(
        &without_moment(&Link::read(scenario).text),
        &without_moment(&settings.join("&")),
    );
    let text = match programs[..] {
        [] => text,
        [file] => with_program(&text, file)?,
        _ => {
            let error = format!("{}: only one program can be run at a time.", programs.join(", "));
            return Err(Error::Usage(error));
        }
    };
    Ok(with_constants(&REGISTRY, text))
}

fn with_program(text: &str, file: &str) -> Result<String> {
    let path = Path::new(file);
    let program = text_file::read(path, text_file::FILE_MAX)
        .map_err(|error| Error::unreadable(path, &error))?;
    InputError::check_program_length("py", &program, PROGRAM_MAX)?;
    let program = with_settings_line_first(&program);
    let pairs = Pairs::of(&with_settings(text, &format!("py={}", escape(&program))));
    let defaults = Pairs::of("alg=program").with_defaults(Pairs::of(DEFAULT_N));
    Ok(pairs.or_first_line(&program).with_defaults(defaults).to_string())
}

/// Applies `settings` to the scenario `text`, and drops the digest and checksum, which no longer
/// match.
pub(crate) fn with_settings(text: &str, settings: &str) -> String {
    if settings.is_empty() {
        return text.into();
    }
    let plain = plain_text(&REGISTRY, text);
    let is_hash = |param: &Param| matches!(param.kind, ParamType::Checksum | ParamType::Digest);
    let is_stale = |key: &str| REGISTRY.params.all().iter().any(|it| it.key == key && is_hash(it));
    Pairs::of(&plain).without(|key, _| is_stale(key)).with(Pairs::of(settings)).to_string()
}

/// Returns the notice about a wrong checksum in `text`, if there is one. It would no longer appear
/// after the text is rewritten.
pub(crate) fn checksum_notice(text: &str) -> Option<Notice> {
    let notices = Scenario::read(&REGISTRY, text, Source::File).notices;
    notices.into_iter().find(|notice| *notice == Notice::Cut)
}

/// Whether a word names a program's file. `title=a.py` is a setting.
fn is_program(word: &str) -> bool {
    text_file::extension(word) == "py" && (!word.contains('=') || Path::new(word).is_file())
}

/// Whether the CLI treats this notice as an error, because the run would not be the one that the
/// user meant. The page only shows a notice, because there the user sees it next to the run.
pub(crate) fn is_error(notice: &Notice) -> bool {
    matches!(notice, Notice::Unknown { .. } | Notice::Misspelt { .. } | Notice::Cut)
}

/// Prints the notices about a scenario. Returns whether none of them is an error.
pub(crate) fn check(preview: &Preview, label: &str) -> bool {
    for notice in preview.notices.iter().cloned().chain(unused_strategy_notice(preview)) {
        eprintln!("bivouac: {label}{}", texts::notice_message(&notice));
    }
    !preview.notices.iter().any(is_error)
}

/// The notice that `strategy` has no effect, for a scenario without faulty nodes. The page
/// needs no such notice, because it shows which nodes are faulty and a click changes that.
fn unused_strategy_notice(preview: &Preview) -> Option<Notice> {
    let parsed = preview.parsed.as_ref().filter(|_| preview.ok)?;
    let is_explicit = |key: &&str| parsed.given.contains(key);
    let makes_faulty = |it: &&Param| {
        (it.role == Role::Faulty && it.key != "strategy") || it.kind == ParamType::Schedule
    };
    let needs: Vec<_> =
        REGISTRY.params.all().iter().filter(makes_faulty).map(|it| it.key).collect();
    let is_unused = is_explicit(&"strategy") && !needs.iter().any(is_explicit);
    let needs = needs.into_iter().map(String::from).collect();
    is_unused.then_some(Notice::Unused { key: "strategy", needs })
}

/// Removes the name of the moment that the page shows first, as in `at=first-lie`. The core takes
/// only times.
fn without_moment(text: &str) -> Cow<'_, str> {
    let pairs = Pairs::of(text);
    if !pairs.get("at").is_some_and(names_moment) {
        return text.into();
    }
    // Drop the link's checksum too, because it covered the removed `at` and would no longer match.
    pairs.without(|key, _| key == "at" || key == "c").to_string().into()
}

/// Whether a value of `at` is the name of a moment, such as `first-lie`, as opposed to a time.
fn names_moment(name: &str) -> bool {
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    name.contains('-') && name.split('-').all(is_word)
}

/// How many bytes longer than the largest scenario an input line may be, to leave room for the URL
/// in front of the scenario in a share link.
const ADDRESS_MAX: usize = 4_096;

/// The number of characters before the first invalid byte that an error about bad UTF-8 quotes.
const CONTEXT_LENGTH: usize = 20;

/// The text of a line, or what is wrong with it.
pub(crate) type Line = Result<String, InputError>;

/// Reads the next line without its line end, or returns `None` at the end of the input. A line that
/// is too long for a scenario is skipped without being stored, and gives an error with its length.
///
/// # Errors
///
/// If the input cannot be read.
pub(crate) fn read_line(input: &mut impl BufRead) -> io::Result<Option<Line>> {
    let limit = bivouac::TEXT_MAX;
    let mut buffer = Vec::new();
    let mut length = 0;
    loop {
        let chunk = input.fill_buf()?;
        if chunk.is_empty() && length == 0 {
            return Ok(None);
        }
        let end = chunk.iter().position(|&byte| byte == b'\n');
        let text = &chunk[..end.unwrap_or(chunk.len())];
        let capacity = (limit + ADDRESS_MAX).saturating_sub(length);
        buffer.extend_from_slice(&text[..text.len().min(capacity)]);
        length += text.len();
        let is_line_end = end.is_some() || chunk.is_empty();
        let used = text.len();
        input.consume(used + usize::from(end.is_some()));
        if is_line_end {
            let is_too_long = buffer.len() < length;
            let line = if is_too_long {
                Err(InputError::too_long(WHOLE_SCENARIO_KEY, length, limit))
            } else {
                decode_line(&buffer)
            };
            return Ok(Some(line));
        }
    }
}

/// Decodes one line. It may begin with a byte order mark, if several files were concatenated.
fn decode_line(bytes: &[u8]) -> Line {
    let (text, has_errors) = text_file::decode(bytes);
    if !has_errors {
        return Ok(text.into());
    }
    let valid = text.chars().take_while(|&it| it != char::REPLACEMENT_CHARACTER).count();
    let got: String = text.chars().skip(valid.saturating_sub(CONTEXT_LENGTH)).collect();
    Err(InputError::new(Reason::Unreadable, WHOLE_SCENARIO_KEY, &got, Allowed::Utf8))
}

#[cfg(test)]
mod tests {
    use super::shell_quote;

    #[test]
    fn no_quote_in_a_word_ends_the_quoting_for_powershell() {
        for (word, quoted) in [
            ("a.py", "a.py"),
            ("n=4&t=1", "'n=4&t=1'"),
            ("x('a')", r#""x('a')""#),
            ("a’;b.py", r#""a’;b.py""#),
            ("a';b;$.py", r#"'a'"'"';b;$.py'"#),
            ("a'”;b.py", r#"'a'"'"'”;b.py'"#),
        ] {
            assert_eq!(shell_quote(word), quoted);
        }
    }
}
