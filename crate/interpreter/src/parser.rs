//! Turns tokens into the statements of a program.

mod expressions;
mod strings;

use crate::ast::{
    Block, Comparison, Constant, Expression, ExpressionKind, Function, Operator, Parameter,
    Program, Statement, StatementKind,
};
use crate::error::{Location, Problem, Result, error, unsupported};
use crate::lexer::{Token, tokens};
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
    tokens: Vec<(Token, Location)>,
    next: usize,
    depth: u32,
    loops: u32,
    /// In how many functions the current line is.
    inside: u32,
    functions: Vec<Function>,
    constants: Vec<Constant>,
}

/// The syntax tree of a program. Its names are not resolved yet.
pub(crate) fn parse(text: &str) -> Result<Program> {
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

    fn location(&self) -> Location {
        self.tokens[self.next].1
    }

    fn advance(&mut self) -> Token {
        let token = self.peek().clone();
        self.next = (self.next + 1).min(self.tokens.len() - 1);
        token
    }

    /// Whether a sign or a keyword comes next.
    fn check(&self, wanted: &str) -> bool {
        match self.peek() {
            Token::Symbol(sign) => *sign == wanted,
            Token::Name(name) => **name == *wanted && KEYWORDS.contains(&wanted),
            _ => false,
        }
    }

    /// Takes a sign or a keyword if it comes next.
    fn eat(&mut self, wanted: &str) -> bool {
        let there = self.check(wanted);
        self.next += usize::from(there);
        there
    }

    fn expect(&mut self, wanted: &'static str) -> Result<()> {
        if self.eat(wanted) { Ok(()) } else { self.expected(wanted) }
    }

    fn expected<T>(&self, wanted: &'static str) -> Result<T> {
        error(self.location(), Problem::Expected { wanted, found: self.found() })
    }

    /// The next token as a message repeats it.
    fn found(&self) -> String {
        match self.peek() {
            Token::Name(name) => name.to_string(),
            Token::Symbol(sign) => (*sign).into(),
            Token::Int(int) => int.to_string(),
            Token::Float(number) => format!("{number:?}"),
            Token::Str(text) | Token::Format(text, _) => format!("\"{text}\""),
            Token::Newline | Token::Indent | Token::Dedent | Token::End => LINE_END.into(),
        }
    }

    fn name(&mut self) -> Result<Arc<str>> {
        match self.peek().clone() {
            Token::Name(name) if !KEYWORDS.contains(&&*name) => {
                self.next += 1;
                Ok(name)
            }
            _ => error(self.location(), Problem::NeedsName { found: self.found() }),
        }
    }

    /// Reads something nested, unless it is nested too deeply.
    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.depth >= DEPTH_MAX {
            return error(self.location(), Problem::TooDeep);
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    fn statement(&mut self, out: &mut Block) -> Result<()> {
        let location = self.location();
        match self.peek() {
            Token::Indent => return error(location, Problem::Indentation),
            Token::Name(word) if MISSING.contains(&&**word) => {
                return error(location, unsupported(word));
            }
            Token::Symbol("@") => return error(location, unsupported("@")),
            _ => {}
        }
        let compound = ["if", "while", "for", "def"].into_iter().find(|word| self.eat(word));
        let kind = match compound {
            Some("if") => self.nested(Self::branches)?,
            Some("while") => {
                let condition = self.expression()?;
                let (body, orelse) = self.loop_blocks()?;
                StatementKind::While(condition, body, orelse)
            }
            Some("for") => {
                let target = self.targets()?;
                self.expect("in")?;
                let source = self.expressions()?;
                let (body, orelse) = self.loop_blocks()?;
                StatementKind::For(target, source, body, orelse)
            }
            Some(_) => self.nested(|parser| parser.definition(location))?,
            None => return self.simple_statements(out),
        };
        out.push(Statement { location, kind });
        Ok(())
    }

    /// What follows `if`.
    fn branches(&mut self) -> Result<StatementKind> {
        let mut branches = vec![(self.expression()?, self.block()?)];
        while self.eat("elif") {
            branches.push((self.expression()?, self.block()?));
        }
        let orelse = if self.eat("else") { self.block()? } else { Block::new() };
        Ok(StatementKind::If(branches, orelse))
    }

    /// The block of a loop, and the one that runs when the loop was not left by `break`.
    fn loop_blocks(&mut self) -> Result<(Block, Block)> {
        self.loops += 1;
        let body = self.nested(Self::block);
        self.loops -= 1;
        let orelse = if self.eat("else") { self.block()? } else { Block::new() };
        Ok((body?, orelse))
    }

    fn block(&mut self) -> Result<Block> {
        self.expect(":")?;
        let mut body = Block::new();
        if *self.peek() != Token::Newline {
            self.simple_statements(&mut body)?;
            return Ok(body);
        }
        self.advance();
        if *self.peek() != Token::Indent {
            return error(self.location(), Problem::NoBlock);
        }
        self.advance();
        while !matches!(self.peek(), Token::Dedent | Token::End) {
            self.statement(&mut body)?;
        }
        self.advance();
        Ok(body)
    }

    fn simple_statements(&mut self, out: &mut Block) -> Result<()> {
        loop {
            let location = self.location();
            let kind = self.simple_statement()?;
            out.push(Statement { location, kind });
            if !self.eat(";") || *self.peek() == Token::Newline {
                break;
            }
        }
        if *self.peek() != Token::Newline {
            return error(self.location(), Problem::Unexpected { found: self.found() });
        }
        self.advance();
        Ok(())
    }

    fn simple_statement(&mut self) -> Result<StatementKind> {
        let location = self.location();
        let words = ["pass", "break", "continue", "return", "global", "nonlocal", "del", "assert"];
        let Some(word) = words.into_iter().find(|word| self.eat(word)) else {
            return self.assignment();
        };
        Ok(match word {
            "pass" => StatementKind::Pass,
            "break" | "continue" if self.loops == 0 => {
                return error(location, Problem::OutsideLoop { word });
            }
            "break" => StatementKind::Break,
            "continue" => StatementKind::Continue,
            "return" if self.inside == 0 => {
                return error(location, Problem::OutsideFunction { word });
            }
            "return" if matches!(self.peek(), Token::Newline | Token::Symbol(";")) => {
                StatementKind::Return(None)
            }
            "return" => StatementKind::Return(Some(self.expressions()?)),
            "global" => StatementKind::Global(self.names()?),
            "nonlocal" if self.inside < 2 => {
                return error(location, Problem::OutsideFunction { word });
            }
            "nonlocal" => StatementKind::Nonlocal(self.names()?),
            "del" => {
                let targets = self.expressions()?;
                StatementKind::Delete(match targets.kind {
                    ExpressionKind::Tuple(targets) => targets,
                    _ => vec![targets],
                })
            }
            _ => {
                let condition = self.expression()?;
                let message = if self.eat(",") { Some(self.expression()?) } else { None };
                StatementKind::Assert(condition, message)
            }
        })
    }

    fn names(&mut self) -> Result<Vec<Arc<str>>> {
        let mut names = vec![self.name()?];
        while self.eat(",") {
            names.push(self.name()?);
        }
        Ok(names)
    }

    /// An assignment, or an expression by itself.
    fn assignment(&mut self) -> Result<StatementKind> {
        let matches = matches!(self.peek(), Token::Name(word) if **word == *"match");
        if matches && matches!(self.tokens[self.next + 1].0, Token::Name(_) | Token::Int(_)) {
            return error(self.location(), unsupported("match"));
        }
        let first = self.expressions()?;
        if let Some(operator) = self.augmented() {
            let one = matches!(
                first.kind,
                ExpressionKind::Name(..)
                    | ExpressionKind::Attribute(..)
                    | ExpressionKind::Subscript(_)
            );
            if !one {
                return error(first.location, Problem::NotAssignable);
            }
            return Ok(StatementKind::AugAssign(first, operator, self.expressions()?));
        }
        if self.eat(":") {
            self.annotation()?;
            if !self.check("=") {
                return Ok(StatementKind::Pass);
            }
        }
        let mut all = vec![first];
        while self.eat("=") {
            all.push(self.expressions()?);
        }
        let value = all.pop().expect("there is at least the first one");
        if all.is_empty() {
            if matches!(&value.kind, ExpressionKind::Compare(_, signs) if signs[..] == [Comparison::Equal])
            {
                return error(value.location, Problem::UnusedComparison);
            }
            return Ok(StatementKind::Expression(value));
        }
        all.iter().try_for_each(assignable)?;
        Ok(StatementKind::Assign(all, value))
    }

    /// The operator of `+=` and the like, if one comes next.
    fn augmented(&mut self) -> Option<Operator> {
        let Token::Symbol(sign) = self.peek() else { return None };
        let operator = operator(sign.strip_suffix('=')?)?;
        self.next += 1;
        Some(operator)
    }

    /// The targets of a loop.
    fn targets(&mut self) -> Result<Expression> {
        let location = self.location();
        let mut targets = vec![self.operand()?];
        let mut tuple = false;
        while self.eat(",") {
            tuple = true;
            if self.check("in") {
                break;
            }
            targets.push(self.operand()?);
        }
        targets.iter().try_for_each(assignable)?;
        match targets.pop() {
            Some(one) if !tuple => Ok(one),
            last => {
                targets.extend(last);
                Expression::new(location, ExpressionKind::Tuple(targets))
            }
        }
    }
}

fn variable(location: Location, name: Arc<str>) -> Result<Expression> {
    Expression::new(location, ExpressionKind::Name(name, crate::ast::Binding::Unresolved))
}

fn assignable(target: &Expression) -> Result<()> {
    match &target.kind {
        ExpressionKind::Name(..) | ExpressionKind::Attribute(..) | ExpressionKind::Subscript(_) => {
            Ok(())
        }
        ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
            parts.iter().try_for_each(assignable)
        }
        ExpressionKind::Slice(_) => error(target.location, unsupported("[:] =")),
        _ => error(target.location, Problem::NotAssignable),
    }
}

/// The operator of a sign.
fn operator(sign: &str) -> Option<Operator> {
    Some(match sign {
        "+" => Operator::Add,
        "-" => Operator::Subtract,
        "*" => Operator::Multiply,
        "/" => Operator::Divide,
        "//" => Operator::FloorDivide,
        "%" => Operator::Modulo,
        "**" => Operator::Power,
        "&" => Operator::And,
        "|" => Operator::Or,
        "^" => Operator::Xor,
        "<<" => Operator::LeftShift,
        ">>" => Operator::RightShift,
        _ => return None,
    })
}

impl Parser {
    fn definition(&mut self, location: Location) -> Result<StatementKind> {
        let name = self.name()?;
        self.expect("(")?;
        let parameters = self.parameters(")", true)?;
        if self.eat("->") {
            self.annotation()?;
        }
        let loops = std::mem::take(&mut self.loops);
        self.inside += 1;
        let body = self.block();
        self.inside -= 1;
        self.loops = loops;
        let number =
            self.function(Function { name: name.clone(), parameters, body: body?, slots: 0 });
        Ok(StatementKind::FunctionDef(variable(location, name)?, number))
    }

    fn function(&mut self, function: Function) -> usize {
        self.functions.push(function);
        self.functions.len() - 1
    }

    fn parameters(&mut self, end: &'static str, annotated: bool) -> Result<Vec<Parameter>> {
        let mut parameters: Vec<Parameter> = Vec::new();
        while !self.eat(end) {
            let location = self.location();
            if self.check("*") || self.check("**") || self.check("/") {
                return error(location, unsupported("*"));
            }
            let name = self.name()?;
            if parameters.iter().any(|other| other.name == name) {
                return error(location, Problem::Unexpected { found: name.to_string() });
            }
            if annotated && self.eat(":") {
                self.annotation()?;
            }
            let default = if self.eat("=") { Some(self.expression()?) } else { None };
            if default.is_none() && parameters.iter().any(|other| other.default.is_some()) {
                return self.expected("=");
            }
            parameters.push(Parameter { name, default });
            if !self.check(end) {
                self.expect(",")?;
            }
        }
        Ok(parameters)
    }

    /// Reads a type and ignores it, because types have no effect. A type may be written as a string.
    fn annotation(&mut self) -> Result<()> {
        let (functions, constants) = (self.functions.len(), self.constants.len());
        self.expression()?;
        self.functions.truncate(functions);
        self.constants.truncate(constants);
        Ok(())
    }
}
