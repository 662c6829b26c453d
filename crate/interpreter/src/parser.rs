//! Turns tokens into the statements of a program.

mod definitions;
mod expressions;
mod format;

use crate::fault::{Outcome, Place, Problem, fault, unsupported};
use crate::lexer::{Token, tokens};
use crate::syntax::{
    Block, Comparison, Constant, Expression, Function, Kind, Operator, Program, Statement,
    StatementKind,
};
use std::sync::Arc;

#[rustfmt::skip]
const KEYWORDS: [&str; 35] = [
    "False", "None", "True", "and", "as", "assert", "async", "await", "break", "class", "continue",
    "def", "del", "elif", "else", "except", "finally", "for", "from", "global", "if", "import",
    "in", "is", "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while",
    "with", "yield",
];

/// The statements of Python that this subset does not have.
const MISSING: [&str; 9] =
    ["import", "from", "class", "try", "raise", "with", "yield", "async", "await"];

/// What messages show for the end of a line.
pub(crate) const LINE_END: &str = "⏎";
/// How deep blocks and brackets may be nested.
const DEPTH_MAX: u32 = 40;

struct Parser {
    tokens: Vec<(Token, Place)>,
    next: usize,
    depth: u32,
    loops: u32,
    /// In how many functions the current line is.
    inside: u32,
    functions: Vec<Function>,
    constants: Vec<Constant>,
}

/// The syntax tree of a program. Its names are not resolved yet.
pub(crate) fn parse(text: &str) -> Outcome<Program> {
    let mut parser = Parser {
        tokens: tokens(text)?,
        next: 0,
        depth: 0,
        loops: 0,
        inside: 0,
        functions: vec![Function::default()],
        constants: Vec::new(),
    };
    let mut body = Block::new();
    while *parser.peek() != Token::End {
        parser.statement(&mut body)?;
    }
    parser.functions[0].body = body;
    Ok(Program { functions: parser.functions, constants: parser.constants, ..Program::default() })
}

impl Parser {
    fn peek(&self) -> &Token {
        &self.tokens[self.next].0
    }

    fn place(&self) -> Place {
        self.tokens[self.next].1
    }

    fn advance(&mut self) -> Token {
        let token = self.peek().clone();
        self.next = (self.next + 1).min(self.tokens.len() - 1);
        token
    }

    /// Whether a sign or a keyword comes next.
    fn sees(&self, wanted: &str) -> bool {
        match self.peek() {
            Token::Sign(sign) => *sign == wanted,
            Token::Name(name) => **name == *wanted && KEYWORDS.contains(&wanted),
            _ => false,
        }
    }

    /// Takes a sign or a keyword if it comes next.
    fn takes(&mut self, wanted: &str) -> bool {
        let there = self.sees(wanted);
        self.next += usize::from(there);
        there
    }

    fn needs(&mut self, wanted: &'static str) -> Outcome<()> {
        if self.takes(wanted) { Ok(()) } else { self.expected(wanted) }
    }

    fn expected<T>(&self, wanted: &'static str) -> Outcome<T> {
        fault(self.place(), Problem::Expected { wanted, found: self.found() })
    }

    /// The next token as a message repeats it.
    fn found(&self) -> String {
        match self.peek() {
            Token::Name(name) => name.to_string(),
            Token::Sign(sign) => (*sign).into(),
            Token::Whole(whole) => whole.to_string(),
            Token::Float(number) => format!("{number:?}"),
            Token::Text(text) | Token::Format(text, _) => format!("\"{text}\""),
            Token::Newline | Token::Indent | Token::Dedent | Token::End => LINE_END.into(),
        }
    }

    fn name(&mut self) -> Outcome<Arc<str>> {
        match self.peek().clone() {
            Token::Name(name) if !KEYWORDS.contains(&&*name) => {
                self.next += 1;
                Ok(name)
            }
            _ => fault(self.place(), Problem::NeedsName { found: self.found() }),
        }
    }

    /// Reads something nested, unless it is nested too deeply.
    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Outcome<T>) -> Outcome<T> {
        if self.depth >= DEPTH_MAX {
            return fault(self.place(), Problem::TooDeep);
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    fn statement(&mut self, out: &mut Block) -> Outcome<()> {
        let place = self.place();
        match self.peek() {
            Token::Indent => return fault(place, Problem::Indentation),
            Token::Name(word) if MISSING.contains(&&**word) => {
                return fault(place, unsupported(word));
            }
            Token::Sign("@") => return fault(place, unsupported("@")),
            _ => {}
        }
        let compound = ["if", "while", "for", "def"].into_iter().find(|word| self.takes(word));
        let kind = match compound {
            Some("if") => self.nested(Self::branches)?,
            Some("while") => {
                let condition = self.expression()?;
                let (body, otherwise) = self.loop_blocks()?;
                StatementKind::While(condition, body, otherwise)
            }
            Some("for") => {
                let target = self.targets()?;
                self.needs("in")?;
                let source = self.expressions()?;
                let (body, otherwise) = self.loop_blocks()?;
                StatementKind::For(target, source, body, otherwise)
            }
            Some(_) => self.nested(|parser| parser.definition(place))?,
            None => return self.simple_statements(out),
        };
        out.push(Statement { place, kind });
        Ok(())
    }

    /// What follows `if`.
    fn branches(&mut self) -> Outcome<StatementKind> {
        let mut branches = vec![(self.expression()?, self.block()?)];
        while self.takes("elif") {
            branches.push((self.expression()?, self.block()?));
        }
        let otherwise = if self.takes("else") { self.block()? } else { Block::new() };
        Ok(StatementKind::If(branches, otherwise))
    }

    /// The block of a loop, and the one that runs when the loop was not left by `break`.
    fn loop_blocks(&mut self) -> Outcome<(Block, Block)> {
        self.loops += 1;
        let body = self.nested(Self::block);
        self.loops -= 1;
        let otherwise = if self.takes("else") { self.block()? } else { Block::new() };
        Ok((body?, otherwise))
    }

    fn block(&mut self) -> Outcome<Block> {
        self.needs(":")?;
        let mut body = Block::new();
        if *self.peek() != Token::Newline {
            self.simple_statements(&mut body)?;
            return Ok(body);
        }
        self.advance();
        if *self.peek() != Token::Indent {
            return fault(self.place(), Problem::NoBlock);
        }
        self.advance();
        while !matches!(self.peek(), Token::Dedent | Token::End) {
            self.statement(&mut body)?;
        }
        self.advance();
        Ok(body)
    }

    fn simple_statements(&mut self, out: &mut Block) -> Outcome<()> {
        loop {
            let place = self.place();
            let kind = self.simple_statement()?;
            out.push(Statement { place, kind });
            if !self.takes(";") || *self.peek() == Token::Newline {
                break;
            }
        }
        if *self.peek() != Token::Newline {
            return fault(self.place(), Problem::Unexpected { found: self.found() });
        }
        self.advance();
        Ok(())
    }

    fn simple_statement(&mut self) -> Outcome<StatementKind> {
        let place = self.place();
        let words = ["pass", "break", "continue", "return", "global", "nonlocal", "del", "assert"];
        let Some(word) = words.into_iter().find(|word| self.takes(word)) else {
            return self.assignment();
        };
        Ok(match word {
            "pass" => StatementKind::Pass,
            "break" | "continue" if self.loops == 0 => {
                return fault(place, Problem::OutsideLoop { word });
            }
            "break" => StatementKind::Break,
            "continue" => StatementKind::Continue,
            "return" if self.inside == 0 => return fault(place, Problem::OutsideFunction { word }),
            "return" if matches!(self.peek(), Token::Newline | Token::Sign(";")) => {
                StatementKind::Return(None)
            }
            "return" => StatementKind::Return(Some(self.expressions()?)),
            "global" => StatementKind::Global(self.names()?),
            "nonlocal" if self.inside < 2 => {
                return fault(place, Problem::OutsideFunction { word });
            }
            "nonlocal" => StatementKind::Nonlocal(self.names()?),
            "del" => {
                let targets = self.expressions()?;
                StatementKind::Delete(match targets.kind {
                    Kind::Tuple(targets) => targets,
                    _ => vec![targets],
                })
            }
            _ => {
                let condition = self.expression()?;
                let message = if self.takes(",") { Some(self.expression()?) } else { None };
                StatementKind::Assert(condition, message)
            }
        })
    }

    fn names(&mut self) -> Outcome<Vec<Arc<str>>> {
        let mut names = vec![self.name()?];
        while self.takes(",") {
            names.push(self.name()?);
        }
        Ok(names)
    }

    /// An assignment, or an expression by itself.
    fn assignment(&mut self) -> Outcome<StatementKind> {
        let matches = matches!(self.peek(), Token::Name(word) if **word == *"match");
        if matches && matches!(self.tokens[self.next + 1].0, Token::Name(_) | Token::Whole(_)) {
            return fault(self.place(), unsupported("match"));
        }
        let first = self.expressions()?;
        if let Some(operator) = self.augmented() {
            let one = matches!(first.kind, Kind::Name(..) | Kind::Attribute(..) | Kind::Index(_));
            if !one {
                return fault(first.place, Problem::NotAssignable);
            }
            return Ok(StatementKind::Augment(first, operator, self.expressions()?));
        }
        if self.takes(":") {
            self.annotation()?;
            if !self.sees("=") {
                return Ok(StatementKind::Pass);
            }
        }
        let mut all = vec![first];
        while self.takes("=") {
            all.push(self.expressions()?);
        }
        let value = all.pop().expect("there is at least the first one");
        if all.is_empty() {
            if matches!(&value.kind, Kind::Compare(_, signs) if signs[..] == [Comparison::Equal]) {
                return fault(value.place, Problem::UnusedComparison);
            }
            return Ok(StatementKind::Expression(value));
        }
        all.iter().try_for_each(assignable)?;
        Ok(StatementKind::Assign(all, value))
    }

    /// The operator of `+=` and the like, if one comes next.
    fn augmented(&mut self) -> Option<Operator> {
        let Token::Sign(sign) = self.peek() else { return None };
        let operator = operator(sign.strip_suffix('=')?)?;
        self.next += 1;
        Some(operator)
    }

    /// The targets of a loop.
    fn targets(&mut self) -> Outcome<Expression> {
        let place = self.place();
        let mut targets = vec![self.operand()?];
        let mut tuple = false;
        while self.takes(",") {
            tuple = true;
            if self.sees("in") {
                break;
            }
            targets.push(self.operand()?);
        }
        targets.iter().try_for_each(assignable)?;
        match targets.pop() {
            Some(one) if !tuple => Ok(one),
            last => {
                targets.extend(last);
                Expression::new(place, Kind::Tuple(targets))
            }
        }
    }
}

fn variable(place: Place, name: Arc<str>) -> Outcome<Expression> {
    Expression::new(place, Kind::Name(name, crate::syntax::Binding::Open))
}

fn assignable(target: &Expression) -> Outcome<()> {
    match &target.kind {
        Kind::Name(..) | Kind::Attribute(..) | Kind::Index(_) => Ok(()),
        Kind::Tuple(parts) | Kind::List(parts) => parts.iter().try_for_each(assignable),
        Kind::Slice(_) => fault(target.place, unsupported("[:] =")),
        _ => fault(target.place, Problem::NotAssignable),
    }
}

/// The operator of a sign.
fn operator(sign: &str) -> Option<Operator> {
    Some(match sign {
        "+" => Operator::Add,
        "-" => Operator::Subtract,
        "*" => Operator::Multiply,
        "/" => Operator::Divide,
        "//" => Operator::Floor,
        "%" => Operator::Remainder,
        "**" => Operator::Power,
        "&" => Operator::And,
        "|" => Operator::Or,
        "^" => Operator::Xor,
        "<<" => Operator::Left,
        ">>" => Operator::Right,
        _ => return None,
    })
}
