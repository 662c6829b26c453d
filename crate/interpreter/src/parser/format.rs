//! Parses f-strings, and texts that follow each other directly.

use super::Parser;
use crate::fault::{Outcome, Place, Problem, fault, unsupported};
use crate::lexer::{Token, tokens_inside, unescape};
use crate::syntax::{Constant, Expression, Kind, Piece};

impl Parser {
    /// A text, and those that follow it directly.
    pub(super) fn texts(&mut self, mut text: String) -> Outcome<Kind> {
        while let Token::Text(more) = self.peek() {
            text.push_str(more);
            self.next += 1;
        }
        if let Token::Format(inside, start) = self.peek().clone() {
            self.next += 1;
            let mut pieces = vec![Piece::Text(text)];
            self.pieces(&inside, start, &mut pieces)?;
            return self.more_formats(pieces);
        }
        Ok(self.constant(Constant::Text(text)))
    }

    /// An f-string, and the texts that follow it directly.
    pub(super) fn formats(&mut self, inside: &str, start: Place) -> Outcome<Kind> {
        let mut pieces = Vec::new();
        self.pieces(inside, start, &mut pieces)?;
        self.more_formats(pieces)
    }

    fn more_formats(&mut self, mut pieces: Vec<Piece>) -> Outcome<Kind> {
        loop {
            match self.peek().clone() {
                Token::Text(text) => pieces.push(Piece::Text(text)),
                Token::Format(inside, start) => self.pieces(&inside, start, &mut pieces)?,
                _ => return Ok(Kind::Format(pieces)),
            }
            self.next += 1;
        }
    }

    /// The pieces of one f-string.
    fn pieces(&mut self, inside: &str, start: Place, out: &mut Vec<Piece>) -> Outcome<()> {
        let mut at = 0;
        while at < inside.len() {
            let rest = &inside[at..];
            let plain = rest.find(['{', '}']).unwrap_or(rest.len());
            if plain > 0 {
                out.push(Piece::Text(unescape(&rest[..plain], start)?));
                at += plain;
                continue;
            }
            if rest.starts_with("{{") || rest.starts_with("}}") {
                out.push(Piece::Text(rest[..1].into()));
                at += 2;
                continue;
            }
            let place = moved(start, &inside[..=at]);
            let end = end_of_value(&rest[1..]).filter(|_| rest.starts_with('{'));
            let Some(end) = end else {
                let found = rest[..1].into();
                return fault(place, Problem::Unexpected { found });
            };
            out.push(self.value_piece(&rest[1..=end], place)?);
            at += end + 2;
        }
        Ok(())
    }

    /// Reads the text between two braces: a value, its conversion and its format.
    fn value_piece(&mut self, text: &str, place: Place) -> Outcome<Piece> {
        let (value, format) = text.split_at(top_level(text, ':').unwrap_or(text.len()));
        let (value, conversion) = match top_level(value, '!') {
            Some(at) => (&value[..at], &value[at..]),
            None => (value, ""),
        };
        let format = format.strip_prefix(':').unwrap_or(format);
        if value.trim_end().ends_with('=') || format.contains('{') {
            return fault(place, unsupported(&format!("{{{text}}}")));
        }
        let repr = match conversion {
            "" | "!s" => false,
            "!r" => true,
            _ => return fault(place, Problem::Unexpected { found: conversion.into() }),
        };
        let inner = self.inner_expression(value, place)?;
        Ok(Piece::Value { value: inner, repr, format: format.into() })
    }

    fn inner_expression(&mut self, text: &str, place: Place) -> Outcome<Expression> {
        let tokens = std::mem::replace(&mut self.tokens, tokens_inside(text, place)?);
        let next = std::mem::take(&mut self.next);
        let value = self.expressions().and_then(|value| match self.peek() {
            Token::End => Ok(value),
            _ => fault(self.place(), Problem::Unexpected { found: self.found() }),
        });
        (self.tokens, self.next) = (tokens, next);
        value
    }
}

/// The place after a text that begins at `start`.
fn moved(start: Place, text: &str) -> Place {
    match text.rfind('\n') {
        Some(last) => Place {
            line: start.line + text.matches('\n').count() as u32,
            column: text[last..].chars().count() as u32,
        },
        None => Place { column: start.column + text.chars().count() as u32, ..start },
    }
}

/// Where a value in braces ends.
fn end_of_value(text: &str) -> Option<usize> {
    top_level(text, '}')
}

/// Where a sign is outside all brackets and quotes. `!=` does not count as `!`.
fn top_level(text: &str, sign: char) -> Option<usize> {
    let (mut depth, mut quote) = (0_u32, None);
    for (at, letter) in text.char_indices() {
        match (quote, letter) {
            (Some(open), _) => quote = quote.filter(|_| letter != open),
            (None, '\'' | '"') => quote = Some(letter),
            (None, _) if depth == 0 && letter == sign && !text[at..].starts_with("!=") => {
                return Some(at);
            }
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    None
}
