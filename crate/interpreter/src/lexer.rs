//! Splits a program into tokens, indentation included.

use crate::error::{Location, Problem, Result, error, unsupported};
use crate::parser::LINE_END;
use num_bigint::BigInt;
use std::collections::BTreeSet;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Name(Arc<str>),
    Int(BigInt),
    Float(f64),
    Str(String),
    /// A bytes literal, in which each character stands for one byte.
    Bytes(String),
    /// The text between the quotes of an f-string, and where it begins.
    Format(String, Location),
    Symbol(&'static str),
    Newline,
    Indent,
    Dedent,
    End,
}

/// All operators and delimiters. Longer ones come first, so that the first match is the longest.
#[rustfmt::skip]
const SYMBOLS: [&str; 47] = [
    "**=", "//=", "<<=", ">>=", "...", "**", "//", "<<", ">>", "==", "!=", "<=", ">=", "->", ":=",
    "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "@=", "+", "-", "*", "/", "%", "<", ">", "=",
    "(", ")", "[", "]", "{", "}", ",", ":", ".", ";", "&", "|", "^", "~", "@",
];

/// The columns from one tab stop to the next.
const TAB_WIDTH: usize = 8;

struct Lexer<'a> {
    rest: &'a str,
    location: Location,
    tokens: Vec<(Token, Location)>,
    /// The brackets that have not been closed yet. Inside brackets, line breaks and indentation are
    /// ignored.
    open: Vec<(&'static str, Location)>,
    /// The indentation of each open block: in columns, and in characters.
    indents: Vec<(usize, usize)>,
    /// The interned names. Equal names share one allocation, so most comparisons need only their
    /// addresses.
    names: BTreeSet<Arc<str>>,
}

/// Normalises source code as Python does when it reads a file: removes a byte order mark, and
/// converts all line ends to `\n`.
pub fn source_text(file: &str) -> String {
    file.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The tokens of a program.
pub(crate) fn tokenize(text: &str) -> Result<Vec<(Token, Location)>> {
    let text = source_text(text);
    let mut lexer = Lexer::new(&text, Location { line: 1, column: 1 });
    lexer.read_indentation()?;
    while lexer.read_token()? {}
    if let Some(&(bracket, location)) = lexer.open.last() {
        return error(
            location,
            Problem::Expected { wanted: closing_bracket(bracket), found: LINE_END.into() },
        );
    }
    lexer.end_line();
    for _ in 1..lexer.indents.len() {
        lexer.push(Token::Dedent);
    }
    lexer.push(Token::End);
    Ok(lexer.tokens)
}

/// The tokens of an expression in an f-string.
pub(crate) fn tokens_inside(text: &str, location: Location) -> Result<Vec<(Token, Location)>> {
    let mut lexer = Lexer::new(text, location);
    lexer.open.push(("", location));
    while lexer.read_token()? {}
    lexer.push(Token::End);
    Ok(lexer.tokens)
}

/// The error for a character that cannot start a token. Lookalikes from pasted text, such as curly
/// quotes, get their own message, because the user cannot see what is wrong with them.
fn unknown_character(found: char) -> Problem {
    let like = match found {
        '\u{2018}'..='\u{201f}' | '\u{b4}' => "quote",
        '\u{2010}'..='\u{2015}' | '\u{2212}' => "minus",
        '\u{ad}' | '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}' => "invisible",
        _ if found.is_whitespace() => "space",
        _ => return Problem::Unexpected { found: found.into() },
    };
    Problem::Lookalike { code: format!("U+{:04X}", u32::from(found)), like: like.into() }
}

fn closing_bracket(bracket: &str) -> &'static str {
    match bracket {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}

impl<'a> Lexer<'a> {
    fn new(rest: &'a str, location: Location) -> Self {
        Self {
            rest,
            location,
            tokens: Vec::new(),
            open: Vec::new(),
            indents: vec![(0, 0)],
            names: BTreeSet::new(),
        }
    }

    fn push(&mut self, token: Token) {
        self.tokens.push((token, self.location));
    }

    /// Skips this many bytes.
    fn skip(&mut self, bytes: usize) {
        let (before, rest) = self.rest.split_at(bytes);
        for ch in before.chars() {
            self.location = match ch {
                '\n' => Location { line: self.location.line + 1, column: 1 },
                _ => Location { column: self.location.column + 1, ..self.location },
            };
        }
        self.rest = rest;
    }

    /// Ends a line, unless it is empty.
    fn end_line(&mut self) {
        let ended = [Token::Newline, Token::Indent, Token::Dedent];
        if self.tokens.last().is_some_and(|(last, _)| !ended.contains(last)) {
            self.push(Token::Newline);
        }
    }

    /// Reads the spaces at the start of a line. Lines without code do not count.
    fn read_indentation(&mut self) -> Result<()> {
        loop {
            let length = self.rest.len() - self.rest.trim_start_matches([' ', '\t']).len();
            let after = |column, byte| {
                if byte == b'\t' { (column / TAB_WIDTH + 1) * TAB_WIDTH } else { column + 1 }
            };
            let width = self.rest[..length].bytes().fold(0, after);
            self.skip(length);
            let comment = self.rest.starts_with('#');
            if comment {
                self.skip(self.rest.find('\n').unwrap_or(self.rest.len()));
            }
            match self.rest.chars().next() {
                Some('\n') => self.skip(1),
                None => return Ok(()),
                Some(_) => return self.emit_indent_tokens(width, length),
            }
        }
    }

    /// Emits `Indent` or `Dedent` tokens for a line that is indented by `width` columns and
    /// `length` characters. As in Python, both measures must agree, or else tabs and spaces are
    /// mixed ambiguously.
    fn emit_indent_tokens(&mut self, width: usize, length: usize) -> Result<()> {
        let mut block = self.indents[self.indents.len() - 1];
        if width > block.0 {
            self.indents.push((width, length));
            self.push(Token::Indent);
        }
        while width < block.0 {
            self.indents.pop();
            self.push(Token::Dedent);
            block = self.indents[self.indents.len() - 1];
            if width > block.0 {
                return error(self.location, Problem::Indentation);
            }
        }
        let consistent = width.cmp(&block.0) == length.cmp(&block.1);
        if consistent { Ok(()) } else { error(self.location, Problem::Tab) }
    }

    /// Reads the next token. Says whether there was one.
    fn read_token(&mut self) -> Result<bool> {
        let Some(first) = self.rest.chars().next() else { return Ok(false) };
        match first {
            '\n' if self.open.is_empty() => {
                self.end_line();
                self.skip(1);
                self.read_indentation()?;
            }
            ' ' | '\t' | '\n' => self.skip(1),
            '#' => self.skip(self.rest.find('\n').unwrap_or(self.rest.len())),
            '\\' if self.rest[1..].starts_with('\n') => self.skip(2),
            '0'..='9' => self.number()?,
            '.' if self.rest[1..].starts_with(|c: char| c.is_ascii_digit()) => self.number()?,
            '"' | '\'' => self.read_string("")?,
            _ if first.is_alphabetic() || first == '_' => self.word()?,
            _ => self.sign(first)?,
        }
        Ok(true)
    }

    fn word(&mut self) -> Result<()> {
        let ch = |c: char| c.is_alphanumeric() || c == '_';
        let end = self.rest.find(|c| !ch(c)).unwrap_or(self.rest.len());
        let word = &self.rest[..end];
        if end <= 2
            && !["if", "in", "is", "or"].contains(&word)
            && self.rest[end..].starts_with(['"', '\''])
        {
            return self.read_string(word);
        }
        let name = self.names.get(word).cloned().unwrap_or_else(|| word.into());
        self.names.insert(name.clone());
        self.push(Token::Name(name));
        self.skip(end);
        Ok(())
    }

    fn sign(&mut self, first: char) -> Result<()> {
        let Some(sign) = SYMBOLS.into_iter().find(|sign| self.rest.starts_with(sign)) else {
            return error(self.location, unknown_character(first));
        };
        match sign {
            "(" | "[" | "{" => self.open.push((sign, self.location)),
            ")" | "]" | "}" => {
                let wanted = self.open.pop().map(|(bracket, _)| closing_bracket(bracket));
                if wanted.is_none() {
                    return error(self.location, Problem::Unexpected { found: sign.into() });
                }
                if let Some(wanted) = wanted.filter(|&wanted| wanted != sign) {
                    return error(self.location, Problem::Expected { wanted, found: sign.into() });
                }
            }
            _ => {}
        }
        self.push(Token::Symbol(sign));
        self.skip(sign.len());
        Ok(())
    }

    fn number(&mut self) -> Result<()> {
        let bytes = self.rest.as_bytes();
        let prefix = self.rest.get(..2).unwrap_or_default().to_ascii_lowercase();
        let radix = match &*prefix {
            "0x" => 16,
            "0o" => 8,
            "0b" => 2,
            _ => 10,
        };
        let in_exponent = |at: usize| radix == 10 && matches!(bytes[at - 1], b'e' | b'E');
        let part = |at: usize| match bytes[at] {
            b'+' | b'-' => at > 0 && in_exponent(at),
            b'.' => radix == 10,
            byte => byte.is_ascii_alphanumeric() || byte == b'_',
        };
        let end = (0..bytes.len()).find(|&at| !part(at)).unwrap_or(bytes.len());
        let written = self.rest[..end].replace('_', "");
        let digits = if radix == 10 { &written[..] } else { &written[2..] };
        let zeros = radix == 10 && digits.len() > 1 && digits.bytes().all(|b| b.is_ascii_digit());
        let octal = zeros && digits.starts_with('0') && digits.bytes().any(|byte| byte != b'0');
        let plain = digits.bytes().all(|b| b.is_ascii_digit() || b".eE+-".contains(&b));
        let token = if let Some(int) = BigInt::parse_bytes(digits.as_bytes(), radix) {
            (!octal).then_some(Token::Int(int))
        } else {
            digits.parse().ok().filter(|_| radix == 10 && plain).map(Token::Float)
        };
        let digit = |at: usize| at < end && char::from(bytes[at]).is_digit(radix);
        let stray = |at| bytes[at] == b'_' && !(digit(at + 1) && (radix != 10 || digit(at - 1)));
        let Some(token) = token.filter(|_| !(1..end).any(stray)) else {
            return error(self.location, Problem::Unexpected { found: self.rest[..end].into() });
        };
        self.push(token);
        self.skip(end);
        Ok(())
    }

    /// Reads a string with its prefix, such as `f`.
    fn read_string(&mut self, prefix: &str) -> Result<()> {
        let kind = prefix.to_ascii_lowercase();
        if !["", "b", "f", "r", "u"].contains(&&*kind) {
            return error(self.location, unsupported(&format!("{prefix}\"…\"")));
        }
        let start = &self.rest[prefix.len()..];
        let triple = start.starts_with("\"\"\"") || start.starts_with("'''");
        let quote = &start[..if triple { 3 } else { 1 }];
        let inside = &start[quote.len()..];
        let Some(end) = end_of_text(inside, quote) else {
            return error(self.location, Problem::OpenText);
        };
        let text = &inside[..end];
        let length = prefix.len() + 2 * quote.len() + end;
        let location = self.location;
        let token = match &*kind {
            "f" => {
                let column = location.column + (prefix.len() + quote.len()) as u32;
                Token::Format(text.into(), Location { column, ..location })
            }
            "b" if !text.is_ascii() || text.contains("\\u") || text.contains("\\U") => {
                return error(location, unsupported("b'é'"));
            }
            "b" => Token::Bytes(unescape(text, location)?),
            "r" => Token::Str(text.into()),
            _ => Token::Str(unescape(text, location)?),
        };
        self.push(token);
        self.skip(length);
        Ok(())
    }
}

/// The offset of the first unescaped closing `quote` in `text`, or `None` if the string is
/// unterminated.
fn end_of_text(text: &str, quote: &str) -> Option<usize> {
    let mut escaped = false;
    for (at, ch) in text.char_indices() {
        if escaped {
            escaped = false;
        } else if text[at..].starts_with(quote) {
            return Some(at);
        } else if ch == '\n' && quote.len() == 1 {
            return None;
        } else {
            escaped = ch == '\\';
        }
    }
    None
}

/// Replaces the escape sequences in a string literal with the characters that they stand for.
pub(crate) fn unescape(text: &str, location: Location) -> Result<String> {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('\\') {
        out.push_str(&rest[..at]);
        let mut chars = rest[at + 1..].chars();
        let ch = chars.next().unwrap_or('\\');
        rest = chars.as_str();
        let digits = match ch {
            'x' => 2,
            'u' => 4,
            'U' => 8,
            _ => 0,
        };
        if digits > 0 {
            let code = rest.get(..digits).and_then(|code| u32::from_str_radix(code, 16).ok());
            let Some(found) = code.and_then(char::from_u32) else {
                return error(location, Problem::Unexpected { found: format!("\\{ch}") });
            };
            out.push(found);
            rest = &rest[digits..];
            continue;
        }
        match ch {
            'n' => out.push('\n'),
            't' => out.push('\t'),
            'a' => out.push('\x07'),
            'b' => out.push('\x08'),
            'f' => out.push('\x0c'),
            'v' => out.push('\x0b'),
            'r' => out.push('\r'),
            '\n' => {}
            '\\' | '\'' | '"' => out.push(ch),
            'N' | '0'..='7' => {
                return error(location, unsupported(&format!("\\{ch}")));
            }
            // As in Python, an unknown escape sequence is kept unchanged.
            _ => out.extend(['\\', ch]),
        }
    }
    out.push_str(rest);
    Ok(out)
}
