//! Splits a program into tokens, indentation included.

use crate::fault::{Outcome, Place, Problem, fault, unsupported};
use crate::parser::LINE_END;
use num_bigint::BigInt;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Name(Arc<str>),
    Whole(BigInt),
    Float(f64),
    Text(String),
    /// The text between the quotes of an f-string, and where it begins.
    Format(String, Place),
    Sign(&'static str),
    Newline,
    Indent,
    Dedent,
    End,
}

/// Longer ones first.
#[rustfmt::skip]
const SIGNS: [&str; 47] = [
    "**=", "//=", "<<=", ">>=", "...", "**", "//", "<<", ">>", "==", "!=", "<=", ">=", "->", ":=",
    "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "@=", "+", "-", "*", "/", "%", "<", ">", "=",
    "(", ")", "[", "]", "{", "}", ",", ":", ".", ";", "&", "|", "^", "~", "@",
];

struct Lexer<'a> {
    rest: &'a str,
    place: Place,
    tokens: Vec<(Token, Place)>,
    /// The open brackets. Between them, lines and indentation mean nothing.
    open: Vec<(&'static str, Place)>,
    /// The indentation of each open block: in columns, with a tab stop every 8, and in characters.
    indents: Vec<(usize, usize)>,
}

/// A program as Python reads it from a file: without a byte order mark, and with `\n` for every
/// kind of line end.
pub fn source_text(file: &str) -> String {
    file.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The tokens of a program.
pub(crate) fn tokens(text: &str) -> Outcome<Vec<(Token, Place)>> {
    let text = source_text(text);
    let mut lexer = Lexer::new(&text, Place { line: 1, column: 1 });
    lexer.indentation()?;
    while lexer.token()? {}
    if let Some(&(bracket, place)) = lexer.open.last() {
        return fault(
            place,
            Problem::Expected { wanted: closing(bracket), found: LINE_END.into() },
        );
    }
    lexer.newline();
    for _ in 1..lexer.indents.len() {
        lexer.push(Token::Dedent);
    }
    lexer.push(Token::End);
    Ok(lexer.tokens)
}

/// The tokens of an expression in an f-string.
pub(crate) fn tokens_inside(text: &str, place: Place) -> Outcome<Vec<(Token, Place)>> {
    let mut lexer = Lexer::new(text, place);
    lexer.open.push(("", place));
    while lexer.token()? {}
    lexer.push(Token::End);
    Ok(lexer.tokens)
}

fn closing(bracket: &str) -> &'static str {
    match bracket {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}

impl<'a> Lexer<'a> {
    fn new(rest: &'a str, place: Place) -> Self {
        Self { rest, place, tokens: Vec::new(), open: Vec::new(), indents: vec![(0, 0)] }
    }

    fn push(&mut self, token: Token) {
        self.tokens.push((token, self.place));
    }

    /// Skips this many bytes.
    fn skip(&mut self, bytes: usize) {
        let (before, rest) = self.rest.split_at(bytes);
        for letter in before.chars() {
            self.place = match letter {
                '\n' => Place { line: self.place.line + 1, column: 1 },
                _ => Place { column: self.place.column + 1, ..self.place },
            };
        }
        self.rest = rest;
    }

    /// Ends a line, unless it is empty.
    fn newline(&mut self) {
        let ended = [Token::Newline, Token::Indent, Token::Dedent];
        if self.tokens.last().is_some_and(|(last, _)| !ended.contains(last)) {
            self.push(Token::Newline);
        }
    }

    /// Reads the spaces at the start of a line. Lines without code do not count.
    fn indentation(&mut self) -> Outcome<()> {
        loop {
            let length = self.rest.len() - self.rest.trim_start_matches([' ', '\t']).len();
            let after = |column, byte| if byte == b'\t' { column / 8 * 8 + 8 } else { column + 1 };
            let width = self.rest[..length].bytes().fold(0, after);
            self.skip(length);
            let comment = self.rest.starts_with('#');
            if comment {
                self.skip(self.rest.find('\n').unwrap_or(self.rest.len()));
            }
            match self.rest.chars().next() {
                Some('\n') => self.skip(1),
                None => return Ok(()),
                Some(_) => return self.indent(width, length),
            }
        }
    }

    /// Opens or closes blocks. As in Python, both ways to measure a line must give the same result.
    fn indent(&mut self, width: usize, length: usize) -> Outcome<()> {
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
                return fault(self.place, Problem::Indentation);
            }
        }
        let consistent = width.cmp(&block.0) == length.cmp(&block.1);
        if consistent { Ok(()) } else { fault(self.place, Problem::Tab) }
    }

    /// Reads the next token. Says whether there was one.
    fn token(&mut self) -> Outcome<bool> {
        let Some(first) = self.rest.chars().next() else { return Ok(false) };
        match first {
            '\n' if self.open.is_empty() => {
                self.newline();
                self.skip(1);
                self.indentation()?;
            }
            ' ' | '\t' | '\n' => self.skip(1),
            '#' => self.skip(self.rest.find('\n').unwrap_or(self.rest.len())),
            '\\' if self.rest[1..].starts_with('\n') => self.skip(2),
            '0'..='9' => self.number()?,
            '.' if self.rest[1..].starts_with(|c: char| c.is_ascii_digit()) => self.number()?,
            '"' | '\'' => self.text("")?,
            _ if first.is_alphabetic() || first == '_' => self.word()?,
            _ => self.sign(first)?,
        }
        Ok(true)
    }

    fn word(&mut self) -> Outcome<()> {
        let letter = |c: char| c.is_alphanumeric() || c == '_';
        let end = self.rest.find(|c| !letter(c)).unwrap_or(self.rest.len());
        let word = &self.rest[..end];
        if end <= 2
            && !["if", "in", "is", "or"].contains(&word)
            && self.rest[end..].starts_with(['"', '\''])
        {
            return self.text(word);
        }
        self.push(Token::Name(word.into()));
        self.skip(end);
        Ok(())
    }

    fn sign(&mut self, first: char) -> Outcome<()> {
        let Some(sign) = SIGNS.into_iter().find(|sign| self.rest.starts_with(sign)) else {
            return fault(self.place, Problem::Unexpected { found: first.into() });
        };
        match sign {
            "(" | "[" | "{" => self.open.push((sign, self.place)),
            ")" | "]" | "}" => {
                let wanted = self.open.pop().map(|(bracket, _)| closing(bracket));
                if wanted.is_none() {
                    return fault(self.place, Problem::Unexpected { found: sign.into() });
                }
                if let Some(wanted) = wanted.filter(|&wanted| wanted != sign) {
                    return fault(self.place, Problem::Expected { wanted, found: sign.into() });
                }
            }
            _ => {}
        }
        self.push(Token::Sign(sign));
        self.skip(sign.len());
        Ok(())
    }

    fn number(&mut self) -> Outcome<()> {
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
        let token = if let Some(whole) = BigInt::parse_bytes(digits.as_bytes(), radix) {
            Some(Token::Whole(whole)).filter(|_| !octal)
        } else {
            digits.parse().ok().filter(|_| radix == 10 && plain).map(Token::Float)
        };
        let digit = |at: usize| at < end && char::from(bytes[at]).is_digit(radix);
        let stray = |at| bytes[at] == b'_' && !(digit(at + 1) && (radix != 10 || digit(at - 1)));
        let Some(token) = token.filter(|_| !(1..end).any(stray)) else {
            let found = self.rest[..end].into();
            return fault(self.place, Problem::NotANumber { text: found });
        };
        self.push(token);
        self.skip(end);
        Ok(())
    }

    /// Reads a text with its prefix, such as `f`.
    fn text(&mut self, prefix: &str) -> Outcome<()> {
        let kind = prefix.to_ascii_lowercase();
        if !["", "f", "r", "u"].contains(&&*kind) {
            return fault(self.place, unsupported(&format!("{prefix}\"…\"")));
        }
        let start = &self.rest[prefix.len()..];
        let triple = start.starts_with("\"\"\"") || start.starts_with("'''");
        let quote = &start[..if triple { 3 } else { 1 }];
        let inside = &start[quote.len()..];
        let Some(end) = end_of_text(inside, quote) else {
            return fault(self.place, Problem::OpenText);
        };
        let text = &inside[..end];
        let whole = prefix.len() + 2 * quote.len() + end;
        let place = self.place;
        let token = match &*kind {
            "f" => {
                let column = place.column + (prefix.len() + quote.len()) as u32;
                Token::Format(text.into(), Place { column, ..place })
            }
            "r" => Token::Text(text.into()),
            _ => Token::Text(unescape(text, place)?),
        };
        self.push(token);
        self.skip(whole);
        Ok(())
    }
}

/// Where a text ends: at its quote, unless a backslash stands before it.
fn end_of_text(text: &str, quote: &str) -> Option<usize> {
    let mut escaped = false;
    for (at, letter) in text.char_indices() {
        if escaped {
            escaped = false;
        } else if text[at..].starts_with(quote) {
            return Some(at);
        } else if letter == '\n' && quote.len() == 1 {
            return None;
        } else {
            escaped = letter == '\\';
        }
    }
    None
}

/// The text without its escapes.
pub(crate) fn unescape(text: &str, place: Place) -> Outcome<String> {
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(at) = rest.find('\\') {
        out.push_str(&rest[..at]);
        let mut letters = rest[at + 1..].chars();
        let letter = letters.next().unwrap_or('\\');
        rest = letters.as_str();
        let digits = match letter {
            'x' => 2,
            'u' => 4,
            'U' => 8,
            _ => 0,
        };
        if digits > 0 {
            let code = rest.get(..digits).and_then(|code| u32::from_str_radix(code, 16).ok());
            let Some(found) = code.and_then(char::from_u32) else {
                return fault(place, Problem::Unexpected { found: format!("\\{letter}") });
            };
            out.push(found);
            rest = &rest[digits..];
            continue;
        }
        match letter {
            'n' => out.push('\n'),
            't' => out.push('\t'),
            'r' => out.push('\r'),
            '\n' => {}
            '\\' | '\'' | '"' => out.push(letter),
            'a' | 'b' | 'f' | 'v' | 'N' | '0'..='7' => {
                return fault(place, unsupported(&format!("\\{letter}")));
            }
            // As in Python, a backslash before another letter is a backslash.
            _ => out.extend(['\\', letter]),
        }
    }
    out.push_str(rest);
    Ok(out)
}
