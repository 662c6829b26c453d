//! The syntax tree of a program.

use crate::error::{Error, Location, Problem, Result, error};
use crate::library::Module;
use crate::method::Method;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

/// A program that was read without an error.
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// The first one is the program itself, which runs once.
    pub(crate) functions: Vec<Function>,
    /// Texts and large numbers. Other constants are in the tree.
    pub(crate) constants: Vec<Constant>,
    pub(crate) module: Module,
    pub(crate) definitions: Vec<Definition>,
    /// The names that occur in its expressions.
    pub(crate) used: BTreeSet<Arc<str>>,
    /// The handlers that get their function by an assignment.
    pub(crate) assigned: Vec<Arc<str>>,
}

/// A `def`, or an assignment outside all functions.
#[derive(Clone, Debug)]
pub(crate) struct Definition {
    pub(crate) name: Arc<str>,
    pub(crate) location: Location,
    /// The number of the function of a `def`.
    pub(crate) function: Option<usize>,
    /// Whether it is outside all functions.
    pub(crate) global: bool,
    /// Whether it assigns a number, a list or the like, which cannot be called.
    pub(crate) is_data: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Constant {
    Str(String),
    Big(BigInt),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Function {
    pub(crate) name: Arc<str>,
    pub(crate) parameters: Vec<Parameter>,
    pub(crate) body: Vec<Statement>,
    pub(crate) decorators: Vec<Expression>,
    /// Its variables by slot; the parameters come first. The parser lists those that are bound by
    /// other means than an assignment statement, and the resolver adds the rest.
    pub(crate) variables: Vec<Arc<str>>,
    pub(crate) storage: Storage,
}

impl Function {
    /// Whether `count` positional arguments give each parameter its value.
    #[inline]
    pub(crate) fn takes_exactly(&self, count: usize) -> bool {
        count == self.parameters.len()
            && self.parameters.last().is_none_or(|last| last.kind <= ParameterKind::Positional)
    }
}

/// A function of the program or of the library.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FunctionId {
    pub(crate) module: Module,
    /// Its index in [`Program::functions`].
    pub(crate) number: usize,
}

/// Where the variables of a function or a comprehension are while it runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Storage {
    /// In a frame in the heap, because a closure or a generator may outlive the call. The scopes
    /// around such a scope have frames, too.
    #[default]
    Frame,
    /// On the evaluator's stack of locals.
    Stack,
}

#[derive(Clone, Debug)]
pub(crate) struct Parameter {
    pub(crate) name: Arc<str>,
    pub(crate) default: Option<Expression>,
    pub(crate) kind: ParameterKind,
    /// The source of its annotation.
    pub(crate) annotation: Option<String>,
}

/// In the order in which parameters are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ParameterKind {
    PositionalOnly,
    Positional,
    VarPositional,
    KeywordOnly,
    VarKeyword,
}

#[derive(Clone, Debug)]
pub(crate) struct ClassDef {
    pub(crate) target: Expression,
    pub(crate) bases: Vec<Expression>,
    /// The arguments for `__init_subclass__`.
    pub(crate) keywords: Vec<(Arc<str>, Expression)>,
    /// The number of the function that is its body. Its first variable is `__class__`.
    pub(crate) body: usize,
    /// Names, and the source of their annotations, which are never evaluated.
    pub(crate) annotations: Vec<(Arc<str>, String)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Import {
    pub(crate) target: Expression,
    pub(crate) module: Module,
    /// The variable of the module, for `from … import`.
    pub(crate) slot: Option<usize>,
}

#[derive(Clone, Debug)]
pub(crate) struct Try {
    pub(crate) body: Block,
    pub(crate) handlers: Vec<Except>,
    pub(crate) orelse: Block,
    pub(crate) finally: Block,
}

#[derive(Clone, Debug)]
pub(crate) struct Except {
    pub(crate) class: Option<Expression>,
    pub(crate) target: Option<Expression>,
    pub(crate) body: Block,
}

/// `target = yield value`, or `yield from value` if it delegates.
#[derive(Clone, Debug)]
pub(crate) struct Yield {
    pub(crate) target: Option<Expression>,
    pub(crate) value: Expression,
    pub(crate) delegates: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub(crate) pattern: Pattern,
    pub(crate) guard: Option<Expression>,
    pub(crate) body: Block,
}

#[derive(Clone, Debug)]
pub(crate) enum Pattern {
    Wildcard,
    Value(Expression),
    /// A name alone is `_ as name`.
    As(Box<Pattern>, Expression),
    Or(Vec<Pattern>),
    /// The items, and which of them has a star.
    Sequence(Vec<Pattern>, Option<usize>),
    /// The entries, and the target after `**`.
    Mapping(Vec<(Expression, Pattern)>, Option<Expression>),
    /// The class, and its arguments, with or without a keyword.
    Class(Expression, Vec<(Option<Arc<str>>, Pattern)>),
}

#[derive(Clone, Debug)]
pub(crate) struct Statement {
    pub(crate) location: Location,
    pub(crate) kind: StatementKind,
}

pub(crate) type Block = Vec<Statement>;

#[derive(Clone, Debug)]
#[repr(u8)]
pub(crate) enum StatementKind {
    Expression(Expression),
    Assign(Vec<Expression>, Expression),
    AugAssign(Expression, Operator, Expression),
    Delete(Vec<Expression>),
    If(Vec<(Expression, Block)>, Block),
    While(Expression, Block, Block),
    For(Expression, Expression, Block, Block),
    /// A target, and the function's number.
    FunctionDef(Expression, usize),
    ClassDef(Box<ClassDef>),
    Import(Vec<Import>),
    Try(Box<Try>),
    /// The context manager, and the target after `as`.
    With(Expression, Option<Expression>, Block),
    /// The only statement of a generator function: the function's number, and its real body.
    Generator(usize, Block),
    Yield(Box<Yield>),
    /// The exception and its cause, as far as they are given.
    Raise(Vec<Expression>),
    Match(Expression, Vec<Case>),
    Return(Option<Expression>),
    Assert(Expression, Option<Expression>),
    Break,
    Continue,
    Pass,
    Global(Vec<Arc<str>>),
    Nonlocal(Vec<Arc<str>>),
}

#[derive(Clone, Debug)]
pub(crate) struct Expression {
    pub(crate) location: Location,
    pub(crate) kind: ExpressionKind,
    /// How many levels it has.
    height: u8,
    pub(crate) operand: Operand,
    /// Only an attribute uses it.
    pub(crate) cache: InlineCache,
}

/// A form of an expression that the evaluator reads without recursion. The resolver finds it.
#[derive(Clone, Copy, Debug)]
#[repr(u8)]
pub(crate) enum Operand {
    /// Any other form.
    Computed,
    Constant(Value),
    /// As [`Binding::Local`].
    Local(u32),
    /// As [`Binding::Variable`].
    Variable {
        levels: u32,
        slot: u32,
    },
    /// An attribute of an atom.
    Attribute,
    /// An atom with an atom as its subscript.
    Item,
}

impl Operand {
    /// Whether it is a constant or a variable.
    pub(crate) fn is_atom(self) -> bool {
        matches!(self, Self::Constant(_) | Self::Local(_) | Self::Variable { .. })
    }
}

/// The position at which an expression last found its attribute. It is checked before each use, so
/// it changes no result, and threads may share it.
#[derive(Debug, Default)]
pub(crate) struct InlineCache(AtomicU8);

impl InlineCache {
    #[inline]
    pub(crate) fn get(&self) -> usize {
        self.0.load(Ordering::Relaxed).into()
    }

    pub(crate) fn set(&self, position: usize) {
        self.0.store(position as u8, Ordering::Relaxed);
    }
}

impl Clone for InlineCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

#[derive(Clone, Debug)]
#[repr(u8)]
pub(crate) enum ExpressionKind {
    Value(Value),
    Constant(usize),
    Name(Arc<str>, Binding),
    Tuple(Vec<Expression>),
    List(Vec<Expression>),
    Set(Vec<Expression>),
    /// Keys and values in turn. `**other` is a starred key with the value `None`.
    Dict(Vec<Expression>),
    Format(Vec<FormatPart>),
    Starred(Box<Expression>),
    /// `target := value`.
    Walrus(Box<[Expression; 2]>),
    Not(Box<Expression>),
    Negative(Box<Expression>),
    Positive(Box<Expression>),
    Invert(Box<Expression>),
    And(Box<[Expression; 2]>),
    Or(Box<[Expression; 2]>),
    /// The condition, and the values if it is true and if it is false.
    If(Box<[Expression; 3]>),
    Binary(Operator, Box<[Expression; 2]>),
    Compare(Vec<Expression>, Vec<Comparison>),
    Attribute(Box<Expression>, Arc<str>),
    Subscript(Box<[Expression; 2]>),
    /// The sequence, its first index, the index after its last one, and the step.
    Slice(Box<[Expression; 4]>),
    Call(Box<Call>),
    Comprehension(Arc<Comprehension>),
    /// The number of a function that returns an expression.
    Lambda(usize),
    /// `yield`, or `yield from` if it delegates. The parser moves it to a statement of its own.
    Yield {
        value: Box<Expression>,
        delegates: bool,
    },
}

#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) function: Expression,
    pub(crate) arguments: Vec<Expression>,
    /// `**other` has the name `**`.
    pub(crate) named: Vec<(Arc<str>, Expression)>,
    /// The method of a built-in type that has the name of `function`, if that is an attribute.
    pub(crate) method: Option<Method>,
    /// Whether one of `arguments` has a star.
    pub(crate) has_star: bool,
}

impl Call {
    pub(crate) fn new(
        function: Expression,
        arguments: Vec<Expression>,
        named: Vec<(Arc<str>, Expression)>,
    ) -> Self {
        let method = match &function.kind {
            ExpressionKind::Attribute(_, name) => Method::named(name),
            _ => None,
        };
        let has_star = arguments.iter().any(Expression::is_starred);
        Self { function, arguments, named, method, has_star }
    }
}

/// A piece of an f-string: a string, or a value with its format.
#[derive(Clone, Debug)]
pub(crate) enum FormatPart {
    Text(String),
    Value { value: Expression, conversion: Option<Builtin>, format: Option<Box<Expression>> },
}

#[derive(Clone, Debug)]
pub(crate) struct Comprehension {
    pub(crate) module: Module,
    pub(crate) kind: ComprehensionKind,
    /// The elements that are collected; for a dictionary, the key and the value.
    pub(crate) elements: Vec<Expression>,
    pub(crate) clauses: Vec<Clause>,
    /// How many variables it has.
    pub(crate) slots: usize,
    pub(crate) storage: Storage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ComprehensionKind {
    List,
    Set,
    Dict,
    Generator,
}

#[derive(Clone, Debug)]
pub(crate) struct Clause {
    pub(crate) target: Expression,
    pub(crate) source: Expression,
    pub(crate) conditions: Vec<Expression>,
}

/// Where a name's value is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Binding {
    /// Not resolved yet.
    Unresolved,
    /// This far below the top of the stack of locals. The top is 1.
    Local(u32),
    /// In the frame this many levels out, at this slot. Only scopes with a frame count as levels.
    Variable(u32, u32),
    Builtin(Builtin),
    /// At this slot of `builtins.py`.
    Library(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    FloorDivide,
    Modulo,
    Power,
    And,
    Or,
    Xor,
    LeftShift,
    RightShift,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Equal,
    NotEqual,
    Less,
    LessEqual,
    Greater,
    GreaterEqual,
    In,
    NotIn,
    Is,
    IsNot,
}

/// So many arguments or items are evaluated without an allocation.
pub(crate) const INLINE_ITEMS_MAX: usize = 4;
/// The most levels of an expression.
const HEIGHT_MAX: u8 = 60;

impl Expression {
    /// An expression, unless it has too many levels.
    pub(crate) fn new(location: Location, kind: ExpressionKind) -> Result<Self> {
        let mut expression = Self {
            location,
            kind,
            height: 1,
            operand: Operand::Computed,
            cache: InlineCache::default(),
        };
        let mut height = 0;
        expression.each_child(&mut |child| {
            height = height.max(child.height);
            Ok(())
        })?;
        if height >= HEIGHT_MAX {
            return error(location, Problem::TooDeep);
        }
        expression.height += height;
        Ok(expression)
    }

    #[inline]
    pub(crate) fn is_starred(&self) -> bool {
        matches!(self.kind, ExpressionKind::Starred(_))
    }

    /// The items, if it is a tuple of at most [`INLINE_ITEMS_MAX`] items without a star, such as
    /// `a, b`.
    #[inline]
    pub(crate) fn short_tuple_items(&self) -> Option<&[Expression]> {
        match &self.kind {
            ExpressionKind::Tuple(items)
                if items.len() <= INLINE_ITEMS_MAX && !items.iter().any(Self::is_starred) =>
            {
                Some(items)
            }
            _ => None,
        }
    }

    /// Whether it or any expression within it passes `test`.
    pub(crate) fn contains(&mut self, test: fn(&ExpressionKind) -> bool) -> bool {
        let mut found = test(&self.kind);
        let visited = self.each_child(&mut |child| {
            found = found || child.contains(test);
            Ok(())
        });
        visited.is_ok() && found
    }

    /// Visits the expressions that it directly consists of, in the order of the text.
    pub(crate) fn each_child(
        &mut self,
        visit: &mut dyn FnMut(&mut Expression) -> Result<()>,
    ) -> Result<()> {
        match &mut self.kind {
            ExpressionKind::Value(_)
            | ExpressionKind::Constant(_)
            | ExpressionKind::Name(..)
            | ExpressionKind::Lambda(_) => Ok(()),
            ExpressionKind::Tuple(parts)
            | ExpressionKind::List(parts)
            | ExpressionKind::Set(parts)
            | ExpressionKind::Dict(parts)
            | ExpressionKind::Compare(parts, _) => parts.iter_mut().try_for_each(visit),
            ExpressionKind::Format(pieces) => pieces.iter_mut().try_for_each(|piece| match piece {
                FormatPart::Text(_) => Ok(()),
                FormatPart::Value { value, format, .. } => {
                    visit(value)?;
                    format.as_deref_mut().map_or(Ok(()), &mut *visit)
                }
            }),
            ExpressionKind::Not(operand)
            | ExpressionKind::Starred(operand)
            | ExpressionKind::Yield { value: operand, .. }
            | ExpressionKind::Negative(operand)
            | ExpressionKind::Positive(operand)
            | ExpressionKind::Invert(operand)
            | ExpressionKind::Attribute(operand, _) => visit(operand),
            ExpressionKind::And(parts)
            | ExpressionKind::Walrus(parts)
            | ExpressionKind::Or(parts)
            | ExpressionKind::Binary(_, parts)
            | ExpressionKind::Subscript(parts) => parts.iter_mut().try_for_each(visit),
            ExpressionKind::If(parts) => parts.iter_mut().try_for_each(visit),
            ExpressionKind::Slice(parts) => parts.iter_mut().try_for_each(visit),
            ExpressionKind::Call(call) => {
                let Call { function, arguments, named, .. } = &mut **call;
                visit(function)?;
                arguments.iter_mut().try_for_each(&mut *visit)?;
                named.iter_mut().try_for_each(|(_, argument)| visit(argument))
            }
            ExpressionKind::Comprehension(comprehension) => {
                let comprehension = Arc::make_mut(comprehension);
                comprehension.elements.iter_mut().try_for_each(&mut *visit)?;
                comprehension.clauses.iter_mut().try_for_each(|clause| {
                    visit(&mut clause.target)?;
                    visit(&mut clause.source)?;
                    clause.conditions.iter_mut().try_for_each(&mut *visit)
                })
            }
        }
    }
}

impl Program {
    /// Parses Python source code, and resolves its names.
    ///
    /// # Errors
    ///
    /// The first syntax error, unsupported feature or unknown name.
    pub fn parse(text: &str) -> Result<Self, Error> {
        Self::parse_module(text, Module::MAIN).map_err(|error| *error)
    }

    pub(crate) fn parse_module(text: &str, module: Module) -> Result<Self> {
        crate::parser::parse(text, module).and_then(crate::resolver::resolve)
    }

    /// The names of its global variables, by slot.
    pub(crate) fn globals(&self) -> &[Arc<str>] {
        &self.functions[0].variables
    }

    /// Whether the program defines this name at the top level, with `def` or by an assignment.
    pub fn defines(&self, name: &str) -> bool {
        self.top_level(name).is_some() || self.assigned.iter().any(|known| **known == *name)
    }

    /// The names of the functions whose `def` is not indented.
    pub fn function_names(&self) -> impl Iterator<Item = &str> {
        self.functions[0].body.iter().filter_map(|statement| match statement.kind {
            StatementKind::FunctionDef(_, number) => Some(&*self.functions[number].name),
            _ => None,
        })
    }

    /// The number of the first function of this name whose `def` is not indented.
    pub(crate) fn top_level(&self, name: &str) -> Option<usize> {
        self.functions[0].body.iter().find_map(|statement| match statement.kind {
            StatementKind::FunctionDef(_, number)
                if crate::heap::same_name(&self.functions[number].name, name) =>
            {
                Some(number)
            }
            _ => None,
        })
    }
}
