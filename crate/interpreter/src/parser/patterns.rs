//! Parses `match` statements (PEP 634).

use super::{Parser, variable};
use crate::ast::{Case, Expression, ExpressionKind, Pattern, StatementKind};
use crate::error::{Problem, Result, error};
use crate::lexer::Token;

impl Parser {
    fn check_soft_keyword(&self, word: &str) -> bool {
        matches!(self.peek(), Token::Name(name) if **name == *word)
    }

    /// Whether a `match` statement begins here. `match` is a soft keyword, so it counts only in a
    /// line that ends with a colon.
    pub(super) fn at_match(&self) -> bool {
        let line =
            self.tokens[self.next..].iter().take_while(|(token, _)| *token != Token::Newline);
        self.check_soft_keyword("match") && matches!(line.last(), Some((Token::Symbol(":"), _)))
    }

    pub(super) fn match_statement(&mut self) -> Result<StatementKind> {
        self.advance();
        let subject = self.expression_list()?;
        self.expect(":")?;
        if [self.advance(), self.advance()] != [Token::Newline, Token::Indent] {
            return error(self.location(), Problem::NoBlock);
        }
        let mut cases = Vec::new();
        while *self.peek() != Token::Dedent {
            if !self.check_soft_keyword("case") {
                return self.expected_error("case");
            }
            self.advance();
            let location = self.location();
            let case = Case {
                pattern: self.sequence_pattern(":")?,
                guard: self.expression_after("if")?,
                body: self.block()?,
            };
            if case.guard.is_none()
                && is_irrefutable(&case.pattern)
                && *self.peek() != Token::Dedent
            {
                return error(location, Problem::IrrefutablePattern);
            }
            cases.push(case);
        }
        self.advance();
        Ok(StatementKind::Match(subject, cases))
    }

    /// Parses comma-separated patterns up to the symbol `end`. A single pattern without a comma is
    /// a sequence only if it is in square brackets.
    fn sequence_pattern(&mut self, end: &str) -> Result<Pattern> {
        let mut items = Vec::new();
        let mut star = None;
        while !self.next_is(end) && !self.next_is("if") {
            if star.is_none() && self.eat("*") {
                star = Some(items.len());
                items.push(self.capture_pattern()?);
            } else {
                items.push(self.pattern()?);
            }
            if !self.eat(",") {
                if items.len() == 1 && star.is_none() && end != "]" {
                    return Ok(items.remove(0));
                }
                break;
            }
        }
        Ok(Pattern::Sequence(items, star))
    }

    fn pattern(&mut self) -> Result<Pattern> {
        let mut choices = vec![self.nested(Self::closed_pattern)?];
        while self.eat("|") {
            if choices.last().is_some_and(is_irrefutable) {
                return error(self.location(), Problem::IrrefutablePattern);
            }
            choices.push(self.nested(Self::closed_pattern)?);
        }
        let pattern = if choices.len() == 1 { choices.remove(0) } else { Pattern::Or(choices) };
        Ok(if self.eat("as") {
            Pattern::As(Box::new(pattern), self.bound_name()?)
        } else {
            pattern
        })
    }

    fn capture_pattern(&mut self) -> Result<Pattern> {
        if self.check_soft_keyword("_") {
            self.advance();
            return Ok(Pattern::Wildcard);
        }
        Ok(Pattern::As(Box::new(Pattern::Wildcard), self.bound_name()?))
    }

    fn closed_pattern(&mut self) -> Result<Pattern> {
        for (open, close) in [("(", ")"), ("[", "]")] {
            if self.eat(open) {
                let pattern = self.sequence_pattern(close)?;
                return self.expect(close).map(|()| pattern);
            }
        }
        if self.eat("{") {
            return self.mapping_pattern();
        }
        if !matches!(self.peek(), Token::Name(_))
            || ["None", "True", "False"].iter().any(|word| self.next_is(word))
        {
            return self.unary().map(Pattern::Value);
        }
        if !matches!(self.peek_second(), Token::Symbol("." | "(")) {
            return self.capture_pattern();
        }
        let mut value = variable(self.location(), self.name()?)?;
        while self.eat(".") {
            value = Expression::new(
                self.location(),
                ExpressionKind::Attribute(Box::new(value), self.name()?),
            )?;
        }
        if self.eat("(") { self.class_pattern(value) } else { Ok(Pattern::Value(value)) }
    }

    fn class_pattern(&mut self, class: Expression) -> Result<Pattern> {
        let mut arguments = Vec::new();
        while !self.eat(")") {
            let mut keyword = None;
            if *self.peek_second() == Token::Symbol("=")
                || matches!(arguments.last(), Some((Some(_), _)))
            {
                keyword = Some(self.name()?);
                self.expect("=")?;
            }
            arguments.push((keyword, self.pattern()?));
            if !self.next_is(")") {
                self.expect(",")?;
            }
        }
        Ok(Pattern::Class(class, arguments))
    }

    fn mapping_pattern(&mut self) -> Result<Pattern> {
        let mut entries = Vec::new();
        let mut rest = None;
        while rest.is_none() && !self.next_is("}") {
            if self.eat("**") {
                rest = Some(self.bound_name()?);
            } else {
                let key = self.unary()?;
                self.expect(":")?;
                entries.push((key, self.pattern()?));
            }
            if !self.next_is("}") {
                self.expect(",")?;
            }
        }
        self.expect("}").map(|()| Pattern::Mapping(entries, rest))
    }
}

fn is_irrefutable(pattern: &Pattern) -> bool {
    match pattern {
        Pattern::Wildcard => true,
        Pattern::As(inner, _) => is_irrefutable(inner),
        Pattern::Or(choices) => choices.iter().any(is_irrefutable),
        _ => false,
    }
}
