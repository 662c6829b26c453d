//! Parses f-strings, and strings that follow each other directly.

use super::Parser;
use crate::ast::{Constant, Expression, ExpressionKind, FormatPart};
use crate::error::{Location, Problem, Result, error};
use crate::lexer::{Token, tokens_inside, unescape};
use crate::value::Builtin;

impl Parser {
    /// A string, and those that follow it directly.
    pub(super) fn adjacent_strings(&mut self, mut text: String) -> Result<ExpressionKind> {
        while let Token::Str(more) = self.peek() {
            text.push_str(more);
            self.next += 1;
        }
        if let Token::Format(inside, start) = self.peek().clone() {
            self.next += 1;
            let mut pieces = vec![FormatPart::Text(text)];
            self.f_string_pieces(&inside, start, &mut pieces)?;
            return self.more_formats(pieces);
        }
        Ok(self.constant(Constant::Str(text)))
    }

    /// An f-string, and the strings that follow it directly.
    pub(super) fn f_string(&mut self, inside: &str, start: Location) -> Result<ExpressionKind> {
        let mut pieces = Vec::new();
        self.f_string_pieces(inside, start, &mut pieces)?;
        self.more_formats(pieces)
    }

    fn more_formats(&mut self, mut pieces: Vec<FormatPart>) -> Result<ExpressionKind> {
        loop {
            match self.peek().clone() {
                Token::Str(text) => pieces.push(FormatPart::Text(text)),
                Token::Format(inside, start) => {
                    self.f_string_pieces(&inside, start, &mut pieces)?;
                }
                _ => return Ok(ExpressionKind::Format(pieces)),
            }
            self.next += 1;
        }
    }

    /// The pieces of one f-string.
    fn f_string_pieces(
        &mut self,
        inside: &str,
        start: Location,
        out: &mut Vec<FormatPart>,
    ) -> Result<()> {
        let mut at = 0;
        while at < inside.len() {
            let rest = &inside[at..];
            let plain = rest.find(['{', '}']).unwrap_or(rest.len());
            if plain > 0 {
                out.push(FormatPart::Text(unescape(&rest[..plain], start)?));
                at += plain;
                continue;
            }
            if rest.starts_with("{{") || rest.starts_with("}}") {
                out.push(FormatPart::Text(rest[..1].into()));
                at += 2;
                continue;
            }
            let location = location_after(start, &inside[..=at]);
            let end = top_level(&rest[1..], '}').filter(|_| rest.starts_with('{'));
            let Some(end) = end else {
                let found = rest[..1].into();
                return error(location, Problem::Unexpected { found });
            };
            self.replacement_field(&rest[1..=end], location, out)?;
            at += end + 2;
        }
        Ok(())
    }

    /// Reads the text between two braces: a value, its conversion and its format.
    fn replacement_field(
        &mut self,
        text: &str,
        location: Location,
        out: &mut Vec<FormatPart>,
    ) -> Result<()> {
        let (value, format) = text.split_at(top_level(text, ':').unwrap_or(text.len()));
        let (value, conversion) = match top_level(value, '!') {
            Some(at) => (&value[..at], &value[at..]),
            None => (value, ""),
        };
        let format = format.strip_prefix(':').unwrap_or(format);
        let labelled = value.trim_end().strip_suffix('=');
        out.extend(labelled.map(|_| FormatPart::Text(value.into())));
        let conversion = match conversion {
            "" => (labelled.is_some() && format.is_empty()).then_some(Builtin::Repr),
            "!s" => Some(Builtin::Str),
            "!r" => Some(Builtin::Repr),
            _ => return error(location, Problem::Unexpected { found: conversion.into() }),
        };
        let value = self.inner_expression(labelled.unwrap_or(value), location)?;
        let mut parts = Vec::new();
        self.nested(|parser| parser.f_string_pieces(format, location, &mut parts))?;
        let format = (!parts.is_empty())
            .then(|| Expression::new(value.location, ExpressionKind::Format(parts)));
        out.push(FormatPart::Value {
            value,
            conversion,
            format: format.transpose()?.map(Box::new),
        });
        Ok(())
    }

    fn inner_expression(&mut self, text: &str, location: Location) -> Result<Expression> {
        let tokens = std::mem::replace(&mut self.tokens, tokens_inside(text, location)?);
        let next = std::mem::take(&mut self.next);
        let value = self.expression_list().and_then(|value| match self.peek() {
            Token::End => Ok(value),
            _ => error(self.location(), Problem::Unexpected { found: self.next_token_text() }),
        });
        self.tokens = tokens;
        self.next = next;
        value
    }
}

/// The location after a string that begins at `start`.
fn location_after(start: Location, text: &str) -> Location {
    match text.rfind('\n') {
        Some(last) => Location {
            line: start.line + text.matches('\n').count() as u32,
            column: text[last..].chars().count() as u32,
        },
        None => Location { column: start.column + text.chars().count() as u32, ..start },
    }
}

/// The offset of the first `sign` in `text` that is outside all brackets and quotes. `!=` does not
/// count as `!`.
fn top_level(text: &str, sign: char) -> Option<usize> {
    let mut depth = 0_u32;
    let mut quote = None;
    for (at, ch) in text.char_indices() {
        match (quote, ch) {
            (Some(open), _) => quote = quote.filter(|_| ch != open),
            (None, '\'' | '"') => quote = Some(ch),
            (None, _) if depth == 0 && ch == sign && !text[at..].starts_with("!=") => {
                return Some(at);
            }
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    None
}
