//! Turns tokens into the statements of a program.

mod expressions;
mod patterns;
mod strings;
mod yields;

use crate::ast::{
    Block, ClassDef, Comparison, Constant, Except, Expression, ExpressionKind, Function, Import,
    Operator, Parameter, ParameterKind, Program, Statement, StatementKind, Storage, Try,
};
use crate::error::{At, Location, Problem, Result, error, unsupported};
use crate::lexer::{Token, tokenize};
use crate::library::Module;
use std::sync::Arc;

#[rustfmt::skip]
const KEYWORDS: [&str; 35] = [
    "False", "None", "True", "and", "as", "assert", "async", "await", "break", "class", "continue",
    "def", "del", "elif", "else", "except", "finally", "for", "from", "global", "if", "import",
    "in", "is", "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while",
    "with", "yield",
];

/// Special methods that Python would call, and this interpreter would not.
#[rustfmt::skip]
const UNSUPPORTED_SPECIAL_METHODS: [&str; 11] = [
    "__del__", "__delattr__", "__delete__", "__divmod__", "__getattribute__", "__getstate__",
    "__index__", "__reduce__", "__set_name__", "__setstate__", "__trunc__",
];

/// The symbol with which error messages show the end of a line.
pub(crate) const LINE_END: &str = "⏎";
/// How deep blocks and brackets may be nested.
const DEPTH_MAX: u32 = 40;

/// What is known about the function or class whose body is being read.
#[derive(Default)]
struct Scope {
    is_function: bool,
    loop_depth: u32,
    yields: bool,
    /// Whether the body defines a function, a class or a generator expression, which may capture
    /// its variables.
    has_closure: bool,
    /// The name of the innermost enclosing class, for mangling private names.
    class: Option<Arc<str>>,
    variables: Vec<Arc<str>>,
    annotations: Vec<(Arc<str>, String)>,
}

struct Parser {
    module: Module,
    scope: Scope,
    tokens: Vec<(Token, Location)>,
    next: usize,
    depth: u32,
    /// The number of functions that enclose the current line.
    function_depth: u32,
    functions: Vec<Function>,
    constants: Vec<Constant>,
}

/// The syntax tree of a program. Its names are not resolved yet.
pub(crate) fn parse(text: &str, module: Module) -> Result<Program> {
    let mut parser = Parser {
        tokens: tokenize(text)?,
        next: 0,
        depth: 0,
        module,
        scope: Scope::default(),
        function_depth: 0,
        functions: vec![Function::default()],
        constants: Vec::new(),
    };
    let mut body = Block::new();
    while *parser.peek() != Token::End {
        parser.statement(&mut body)?;
    }
    parser.functions[0].body = body;
    parser.functions[0].variables.extend(parser.scope.variables);
    Ok(Program {
        module,
        functions: parser.functions,
        constants: parser.constants,
        ..Program::default()
    })
}

impl Parser {
    fn peek(&self) -> &Token {
        &self.tokens[self.next].0
    }

    /// The location of the next token. Library code gets no locations, so that errors and recorded
    /// lines point to the user's call instead.
    fn location(&self) -> Location {
        if self.module == Module::MAIN { self.tokens[self.next].1 } else { Location::default() }
    }

    fn peek_second(&self) -> &Token {
        self.tokens.get(self.next + 1).map_or(&Token::End, |(token, _)| token)
    }

    /// Reads the expression after a keyword, if that keyword comes next.
    fn expression_after(&mut self, keyword: &str) -> Result<Option<Expression>> {
        self.eat(keyword).then(|| self.expression()).transpose()
    }

    /// Reads the block after a keyword, if that keyword comes next.
    fn block_after(&mut self, keyword: &str) -> Result<Block> {
        if self.eat(keyword) { self.nested(Self::block) } else { Ok(Block::new()) }
    }

    /// Applies Python's name mangling: within a class `A`, `__x` becomes `_A__x`.
    fn mangle(&self, name: Arc<str>) -> Arc<str> {
        match &self.scope.class {
            Some(class) if name.starts_with("__") && !name.ends_with("__") => {
                format!("_{}{name}", class.trim_start_matches('_')).into()
            }
            _ => name,
        }
    }

    /// Makes a name a variable of the current scope, and returns it as a target.
    fn declare(&mut self, location: Location, name: Arc<str>) -> Result<Expression> {
        self.scope.variables.push(name.clone());
        variable(location, name)
    }

    /// Parses a name that is being bound, and declares it in the current scope.
    fn bound_name(&mut self) -> Result<Expression> {
        let location = self.location();
        let name = self.name()?;
        self.declare(location, name)
    }

    fn advance(&mut self) -> Token {
        let token = self.peek().clone();
        self.next = (self.next + 1).min(self.tokens.len() - 1);
        token
    }

    /// Whether the next token is the symbol or keyword `wanted`.
    fn next_is(&self, wanted: &str) -> bool {
        match self.peek() {
            Token::Symbol(sign) => *sign == wanted,
            Token::Name(name) => **name == *wanted && KEYWORDS.contains(&wanted),
            _ => false,
        }
    }

    /// Consumes the next token if it is the symbol or keyword `wanted`. Returns whether it was.
    fn eat(&mut self, wanted: &str) -> bool {
        let is_next = self.next_is(wanted);
        self.next += usize::from(is_next);
        is_next
    }

    fn expect(&mut self, wanted: &'static str) -> Result<()> {
        if self.eat(wanted) { Ok(()) } else { self.expected_error(wanted) }
    }

    fn expected_error<T>(&self, wanted: &'static str) -> Result<T> {
        error(self.location(), Problem::Expected { wanted, found: self.next_token_text() })
    }

    /// The next token as text, for an error message.
    fn next_token_text(&self) -> String {
        describe(self.peek())
    }

    fn name(&mut self) -> Result<Arc<str>> {
        match self.peek().clone() {
            Token::Name(name) if !KEYWORDS.contains(&&*name) => {
                self.next += 1;
                Ok(self.mangle(name))
            }
            _ => error(self.location(), Problem::NeedsName { found: self.next_token_text() }),
        }
    }

    /// Calls `read` one nesting level deeper. Fails if that exceeds `DEPTH_MAX`.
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
        if *self.peek() == Token::Indent {
            return error(location, Problem::Indentation);
        }
        let compound =
            ["if", "while", "for", "with", "try"].into_iter().find(|word| self.eat(word));
        let kind = match compound {
            Some("if") => self.nested(Self::if_statement)?,
            Some("while") => {
                let condition = self.expression()?;
                let (body, orelse) = self.loop_blocks()?;
                StatementKind::While(condition, body, orelse)
            }
            Some("for") => {
                let target = self.targets()?;
                self.expect("in")?;
                let source = self.expression_list()?;
                let (body, orelse) = self.loop_blocks()?;
                StatementKind::For(target, source, body, orelse)
            }
            Some("with") => self.nested(Self::with_statement)?,
            Some(_) => self.nested(Self::try_statement)?,
            None if ["@", "async", "def", "class"].iter().any(|word| self.next_is(word)) => {
                self.nested(Self::definition)?
            }
            None if self.at_match() => self.nested(Self::match_statement)?,
            None => return self.simple_statements(out),
        };
        out.push(Statement { location, kind });
        Ok(())
    }

    /// Parses a `with` statement after its keyword. Several context managers become nested
    /// statements.
    fn with_statement(&mut self) -> Result<StatementKind> {
        let manager = self.expression()?;
        let target = self.eat("as").then(|| self.operand()).transpose()?;
        target.iter().try_for_each(check_assignable)?;
        let body = if self.eat(",") {
            vec![Statement { location: self.location(), kind: self.nested(Self::with_statement)? }]
        } else {
            self.block()?
        };
        Ok(StatementKind::With(manager, target, body))
    }

    fn at_statement_end(&self) -> bool {
        matches!(self.peek(), Token::Newline | Token::Symbol(";"))
    }

    /// Parses an `if` statement after its keyword, including `elif` and `else`.
    fn if_statement(&mut self) -> Result<StatementKind> {
        let start = self.next;
        let condition = self.expression()?;
        let never_runs = match &self.tokens[start..self.next] {
            [(Token::Name(name), _), (Token::Symbol("=="), _), (Token::Str(text), _)] => {
                (&**name, &**text) == ("__name__", "__main__")
            }
            _ => is_named(&condition, "TYPE_CHECKING"),
        };
        let skips = never_runs && self.depth == 1 && self.skip_block();
        let mut branches = vec![(condition, if skips { Block::new() } else { self.block()? })];
        while self.eat("elif") {
            branches.push((self.expression()?, self.block()?));
        }
        let orelse = self.block_after("else")?;
        Ok(StatementKind::If(branches, orelse))
    }

    /// Skips an indented block without parsing it, and returns whether there was one. This is for
    /// blocks that never run, such as `if __name__ == '__main__':`, which may use unsupported
    /// features.
    fn skip_block(&mut self) -> bool {
        let [(Token::Symbol(":"), _), (Token::Newline, _), (Token::Indent, _), ..] =
            self.tokens[self.next..]
        else {
            return false;
        };
        self.next += 3;
        let mut open = 1;
        while open > 0 {
            match self.advance() {
                Token::Indent => open += 1,
                Token::Dedent | Token::End => open -= 1,
                _ => {}
            }
        }
        true
    }

    /// Parses the body of a loop and its optional `else` block.
    fn loop_blocks(&mut self) -> Result<(Block, Block)> {
        self.scope.loop_depth += 1;
        let body = self.nested(Self::block)?;
        self.scope.loop_depth -= 1;
        let orelse = self.block_after("else")?;
        Ok((body, orelse))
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
            return error(self.location(), Problem::Unexpected { found: self.next_token_text() });
        }
        self.advance();
        Ok(())
    }

    fn simple_statement(&mut self) -> Result<StatementKind> {
        let location = self.location();
        if self.next_is("import") || self.next_is("from") {
            return self.import().with_default_location(location);
        }
        let words =
            ["raise", "pass", "break", "continue", "return", "global", "nonlocal", "del", "assert"];
        let Some(word) = words.into_iter().find(|word| self.eat(word)) else {
            return self.assignment();
        };
        Ok(match word {
            "pass" => StatementKind::Pass,
            "break" | "continue" if self.scope.loop_depth == 0 => {
                return error(location, Problem::OutsideLoop { word });
            }
            "break" => StatementKind::Break,
            "continue" => StatementKind::Continue,
            "return" if !self.scope.is_function => {
                return error(location, Problem::OutsideFunction { word });
            }
            "return" if self.at_statement_end() => StatementKind::Return(None),
            "return" => StatementKind::Return(Some(self.expression_list()?)),
            "raise" if self.at_statement_end() => StatementKind::Raise(Vec::new()),
            "raise" => {
                let mut parts = vec![self.expression()?];
                parts.extend(self.expression_after("from")?);
                StatementKind::Raise(parts)
            }
            "global" => {
                let names = self.names()?;
                self.functions[0].variables.extend(names.iter().cloned());
                StatementKind::Global(names)
            }
            "nonlocal" if self.function_depth < 2 => {
                return error(location, Problem::OutsideFunction { word });
            }
            "nonlocal" => StatementKind::Nonlocal(self.names()?),
            "del" => {
                let targets = self.expression_list()?;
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
        let first = self.yield_or_expressions()?;
        if let Some(operator) = self.augmented_operator() {
            let is_single_target = matches!(
                first.kind,
                ExpressionKind::Name(..)
                    | ExpressionKind::Attribute(..)
                    | ExpressionKind::Subscript(_)
            );
            if !is_single_target {
                return error(first.location, Problem::NotAssignable);
            }
            return Ok(StatementKind::AugAssign(first, operator, self.yield_or_expressions()?));
        }
        if self.eat(":") {
            let annotation = self.annotation()?;
            if let ExpressionKind::Name(name, _) = &first.kind {
                self.scope.annotations.push((name.clone(), annotation));
            }
            if !self.next_is("=") {
                return Ok(StatementKind::Pass);
            }
        }
        let mut all = vec![first];
        while self.eat("=") {
            all.push(self.yield_or_expressions()?);
        }
        let value = all.pop().expect("there is at least the first one");
        if all.is_empty() {
            if matches!(&value.kind, ExpressionKind::Compare(_, signs) if signs[..] == [Comparison::Equal])
            {
                return error(value.location, Problem::UnusedComparison);
            }
            return Ok(StatementKind::Expression(value));
        }
        all.iter().try_for_each(check_assignable)?;
        Ok(StatementKind::Assign(all, value))
    }

    /// The operator of `+=` and the like, if one comes next.
    fn augmented_operator(&mut self) -> Option<Operator> {
        let Token::Symbol(sign) = self.peek() else { return None };
        let operator = binary_operator(sign.strip_suffix('=')?)?;
        self.next += 1;
        Some(operator)
    }

    /// The targets of a loop.
    fn targets(&mut self) -> Result<Expression> {
        let location = self.location();
        let mut targets = vec![self.starred_or(Self::operand)?];
        let mut tuple = false;
        while self.eat(",") {
            tuple = true;
            if self.next_is("in") {
                break;
            }
            targets.push(self.starred_or(Self::operand)?);
        }
        let target = if tuple {
            Expression::new(location, ExpressionKind::Tuple(targets))?
        } else {
            targets.remove(0)
        };
        check_assignable(&target).map(|()| target)
    }
}

fn variable(location: Location, name: Arc<str>) -> Result<Expression> {
    Expression::new(location, ExpressionKind::Name(name, crate::ast::Binding::Unresolved))
}

/// Whether `expression` is the name `wanted`, or an attribute with that name.
fn is_named(expression: &Expression, wanted: &str) -> bool {
    matches!(&expression.kind, ExpressionKind::Name(name, _) | ExpressionKind::Attribute(_, name) if **name == *wanted)
}

fn check_assignable(target: &Expression) -> Result<()> {
    match &target.kind {
        ExpressionKind::Name(..)
        | ExpressionKind::Attribute(..)
        | ExpressionKind::Subscript(_)
        | ExpressionKind::Slice(_) => Ok(()),
        ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
            let mut has_star = false;
            parts.iter().try_for_each(|part| match &part.kind {
                ExpressionKind::Starred(inner) if !std::mem::replace(&mut has_star, true) => {
                    check_assignable(inner)
                }
                _ => check_assignable(part),
            })
        }
        _ => error(target.location, Problem::NotAssignable),
    }
}

/// The binary operator that the symbol `sign` stands for.
fn binary_operator(sign: &str) -> Option<Operator> {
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
    /// A function or a class, with its decorators.
    fn definition(&mut self) -> Result<StatementKind> {
        let mut decorators = Vec::new();
        while let Some(decorator) = self.expression_after("@")? {
            decorators.push(decorator);
            if *self.peek() != Token::Newline {
                return self.expected_error(LINE_END);
            }
            self.advance();
        }
        let location = self.location();
        if self.eat("class") {
            return self.class(location, decorators);
        }
        if self.next_is("async") {
            return error(location, unsupported("async"));
        }
        self.expect("def")?;
        let name = self.name()?;
        if UNSUPPORTED_SPECIAL_METHODS.contains(&&*name) {
            return error(location, unsupported(&name));
        }
        self.expect("(")?;
        let parameters = self.parameters(")", true)?;
        if self.eat("->") {
            self.annotation()?;
        }
        let code = self.function_body(Self::def_block)?;
        let number =
            self.add_function(Function { name: name.clone(), parameters, decorators, ..code });
        Ok(StatementKind::FunctionDef(variable(location, name)?, number))
    }

    /// Parses the body of a `def`. The body of a generator is wrapped in a `Generator` statement,
    /// with the index that the caller is about to give to the function.
    fn def_block(&mut self) -> Result<Block> {
        let location = self.location();
        let body = self.block()?;
        if !self.scope.yields {
            return Ok(body);
        }
        let body = yields::hoist_yields(body)?;
        Ok(vec![Statement { location, kind: StatementKind::Generator(self.functions.len(), body) }])
    }

    /// Reads the body of a function in a scope of its own. The result has no name or parameters
    /// yet.
    fn function_body(&mut self, read: impl FnOnce(&mut Self) -> Result<Block>) -> Result<Function> {
        let inner =
            Scope { is_function: true, class: self.scope.class.clone(), ..Scope::default() };
        let outer = std::mem::replace(&mut self.scope, inner);
        self.function_depth += 1;
        let body = read(self)?;
        self.function_depth -= 1;
        let inner = std::mem::replace(&mut self.scope, outer);
        let storage =
            if inner.has_closure || inner.yields { Storage::Frame } else { Storage::Stack };
        Ok(Function { body, variables: inner.variables, storage, ..Function::default() })
    }

    fn class(&mut self, location: Location, decorators: Vec<Expression>) -> Result<StatementKind> {
        let name = self.name()?;
        let (mut bases, mut keywords) =
            if self.eat("(") { self.arguments()? } else { Default::default() };
        if let Some(index) = keywords.iter().position(|(keyword, _)| **keyword == *"metaclass") {
            // The library defines `ABCMeta` as an alias of `ABC`, so this metaclass can be treated
            // as a base class.
            let (_, metaclass) = keywords.remove(index);
            if !is_named(&metaclass, "ABCMeta") {
                return error(location, unsupported("metaclass"));
            }
            bases.push(metaclass);
        }
        let inner = Scope { class: Some(name.clone()), ..Scope::default() };
        let outer = std::mem::replace(&mut self.scope, inner);
        let body = self.block()?;
        let annotations = std::mem::replace(&mut self.scope, outer).annotations;
        let target = self.declare(location, name.clone())?;
        let body = self.add_function(Function { name, body, decorators, ..Function::default() });
        Ok(StatementKind::ClassDef(Box::new(ClassDef {
            target,
            bases,
            keywords,
            body,
            annotations,
        })))
    }

    fn try_statement(&mut self) -> Result<StatementKind> {
        let body = self.block()?;
        let mut handlers = Vec::<Except>::new();
        while handlers.last().is_none_or(|last| last.class.is_some()) && self.eat("except") {
            if self.next_is("*") {
                return error(self.location(), unsupported("except*"));
            }
            let class = (!self.next_is(":")).then(|| self.expression()).transpose()?;
            let target = self.eat("as").then(|| self.bound_name()).transpose()?;
            handlers.push(Except { class, target, body: self.block()? });
        }
        if handlers.is_empty() && !self.next_is("finally") {
            return self.expected_error("except");
        }
        let orelse = self.block_after("else")?;
        let finally = self.block_after("finally")?;
        Ok(StatementKind::Try(Box::new(Try { body, handlers, orelse, finally })))
    }

    fn dotted_name(&mut self) -> Result<Arc<str>> {
        let mut parts = vec![self.name()?];
        while self.eat(".") {
            parts.push(self.name()?);
        }
        Ok(parts.join(".").into())
    }

    fn import(&mut self) -> Result<StatementKind> {
        let location = self.location();
        let from = self.eat("from").then(|| self.dotted_name()).transpose()?;
        self.expect("import")?;
        if from.as_deref() == Some("__future__") {
            return self.names().map(|_| StatementKind::Pass);
        }
        let from = from.map(|name| Module::from_name(&name)).transpose()?;
        let names = match from {
            Some(module) if self.eat("*") => {
                module.public_names().map(|name| (name.clone(), name.clone())).collect()
            }
            _ => self.aliases()?,
        };
        let import = |(name, mut alias): (Arc<str>, Arc<str>)| {
            let mut module = from.map_or_else(|| Module::from_name(&name), Ok)?;
            // `import collections.abc` binds `collections`.
            if let Some((package, _)) = name.split_once('.').filter(|_| name == alias) {
                module = Module::from_name(package)?;
                alias = package.into();
            }
            let slot = from.map(|module| module.exported_slot(&name, self.module)).transpose()?;
            Ok(Import { target: self.declare(location, alias)?, module, slot })
        };
        names.into_iter().map(import).collect::<Result<_>>().map(StatementKind::Import)
    }

    /// `a, b as c`: the imported names, each with its new name.
    fn aliases(&mut self) -> Result<Vec<(Arc<str>, Arc<str>)>> {
        let parenthesized = self.eat("(");
        let mut names = Vec::new();
        while names.is_empty() || (self.eat(",") && !self.next_is(")")) {
            let name = self.dotted_name()?;
            names.push((name.clone(), if self.eat("as") { self.name()? } else { name }));
        }
        if parenthesized {
            self.expect(")")?;
        }
        Ok(names)
    }

    fn add_function(&mut self, function: Function) -> usize {
        self.scope.has_closure = true;
        self.functions.push(function);
        self.functions.len() - 1
    }

    fn parameters(&mut self, end: &'static str, annotated: bool) -> Result<Vec<Parameter>> {
        use ParameterKind::{KeywordOnly, Positional, PositionalOnly, VarKeyword, VarPositional};
        let mut parameters = Vec::<Parameter>::new();
        let mut next_kind = Positional;
        while !self.eat(end) {
            let location = self.location();
            if next_kind == VarKeyword {
                return self.expected_error(end);
            }
            let mut kind = next_kind;
            if self.eat("**") {
                kind = VarKeyword;
                next_kind = VarKeyword;
            } else if kind == Positional && self.eat("*") {
                kind = VarPositional;
                next_kind = KeywordOnly;
            }
            if kind == Positional && self.eat("/") {
                for parameter in &mut parameters {
                    parameter.kind = PositionalOnly;
                }
            } else if kind != VarPositional || !self.next_is(",") {
                let name = self.name()?;
                if parameters.iter().any(|other| other.name == name) {
                    return error(location, Problem::Unexpected { found: name.to_string() });
                }
                let annotation =
                    (annotated && self.eat(":")).then(|| self.annotation()).transpose()?;
                let default = if kind == VarPositional || kind == VarKeyword {
                    None
                } else {
                    self.expression_after("=")?
                };
                if kind == Positional
                    && default.is_none()
                    && parameters.iter().any(|other| other.default.is_some())
                {
                    return self.expected_error("=");
                }
                parameters.push(Parameter { name, default, kind, annotation });
            }
            if !self.next_is(end) {
                self.expect(",")?;
            }
        }
        Ok(parameters)
    }

    /// Parses a type annotation and returns it as text. Its syntax tree is discarded, because
    /// annotations are never evaluated.
    fn annotation(&mut self) -> Result<String> {
        let start = self.next;
        let functions = self.functions.len();
        let constants = self.constants.len();
        self.expression()?;
        self.functions.truncate(functions);
        self.constants.truncate(constants);
        Ok(self.tokens[start..self.next].iter().map(|(token, _)| describe(token)).collect())
    }
}

/// Formats a token for an error message.
fn describe(token: &Token) -> String {
    match token {
        Token::Name(name) => name.to_string(),
        Token::Symbol(sign) => (*sign).into(),
        Token::Int(int) => int.to_string(),
        Token::Float(number) => format!("{number:?}"),
        Token::Str(text) | Token::Bytes(text) | Token::Format(text, _) => format!("\"{text}\""),
        Token::Newline | Token::Indent | Token::Dedent | Token::End => LINE_END.into(),
    }
}
