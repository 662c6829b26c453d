//! The syntax tree of a program.

use crate::error::{Error, Location, Problem, Result, error};
use crate::library::Module;
use crate::method::Method;
use crate::value::{Builtin, Value};
use num_bigint::BigInt;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};

/// A program that has been parsed and resolved without an error.
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// All functions and class bodies. Index 0 is the top-level code, which runs once.
    pub(crate) functions: Vec<Function>,
    /// The string literals and big integers. Smaller constants are stored in the syntax tree
    /// itself.
    pub(crate) constants: Vec<Constant>,
    pub(crate) module: Module,
    pub(crate) definitions: Vec<Definition>,
    /// The names that the program's expressions refer to.
    pub(crate) used: BTreeSet<Arc<str>>,
    /// The handlers that are defined by an assignment instead of a `def`.
    pub(crate) assigned: Vec<Arc<str>>,
}

/// A `def`, or an assignment outside all functions.
#[derive(Clone, Debug)]
pub(crate) struct Definition {
    pub(crate) name: Arc<str>,
    pub(crate) location: Location,
    /// For a `def`, the index of its function in [`Program::functions`].
    pub(crate) function: Option<usize>,
    /// Whether the definition is outside all functions.
    pub(crate) global: bool,
    /// Whether the assigned value is certainly not callable, such as a number or a list.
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
    /// The function's variables by slot, beginning with the parameters. The parser lists those that
    /// are bound by something other than an assignment statement, and the resolver adds the rest.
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
    /// The function's index in [`Program::functions`].
    pub(crate) number: usize,
}

/// Where the variables of a running function or comprehension are stored.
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
    /// The source code of the parameter's type annotation.
    pub(crate) annotation: Option<String>,
}

/// The kinds of parameter, in the order in which they must appear in a signature.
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
    /// The index of the function that holds the class body. That function's first variable is
    /// `__class__`.
    pub(crate) body: usize,
    /// The annotated names, each with the source code of its annotation. Annotations are never
    /// evaluated.
    pub(crate) annotations: Vec<(Arc<str>, String)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Import {
    pub(crate) target: Expression,
    pub(crate) module: Module,
    /// For `from … import`, the slot of the imported variable in the module.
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
    /// `pattern as target`. A bare name is represented as `_ as name`.
    As(Box<Pattern>, Expression),
    Or(Vec<Pattern>),
    /// The patterns of the items, and the index of the starred one, if any.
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
    /// The variable that a `def` assigns, and the index of its function.
    FunctionDef(Expression, usize),
    ClassDef(Box<ClassDef>),
    Import(Vec<Import>),
    Try(Box<Try>),
    /// The context manager, and the target after `as`.
    With(Expression, Option<Expression>, Block),
    /// The only statement of a generator function, which returns a new generator. It holds the
    /// function's index and the body that the generator runs.
    Generator(usize, Block),
    Yield(Box<Yield>),
    /// The exception and its cause (`from`). Both are optional.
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
    /// The height of the expression's syntax tree.
    height: u8,
    pub(crate) operand: Operand,
    /// Speeds up attribute lookups. Other kinds of expression do not use this field.
    pub(crate) cache: InlineCache,
}

/// Classifies an expression for the evaluator's fast path, which reads simple operands without
/// recursion. The resolver sets it.
#[derive(Clone, Copy, Debug)]
#[repr(u8)]
pub(crate) enum Operand {
    /// The expression has no fast path.
    Computed,
    Constant(Value),
    /// As [`Binding::Local`].
    Local(u32),
    /// As [`Binding::Variable`].
    Variable {
        levels: u32,
        slot: u32,
    },
    /// An attribute of a constant or a variable, such as `me.term`.
    Attribute,
    /// A subscript whose two parts are constants or variables, such as `votes[i]`.
    Item,
}

impl Operand {
    /// Whether the operand is a constant or a variable.
    pub(crate) fn is_atom(self) -> bool {
        matches!(self, Self::Constant(_) | Self::Local(_) | Self::Variable { .. })
    }
}

/// The position at which an expression last found its attribute. The evaluator validates the
/// position before each use, so a stale value cannot change a result, and threads can share the
/// cache.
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
    /// Alternating keys and values. `**other` is represented as a starred key with the value
    /// `None`.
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
    /// `sequence[start:stop:step]`, in this order. An omitted part is `None`.
    Slice(Box<[Expression; 4]>),
    Call(Box<Call>),
    Comprehension(Arc<Comprehension>),
    /// The index of the function that returns the lambda's expression.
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
    /// The keyword arguments. `**other` is stored under the name `**`.
    pub(crate) named: Vec<(Arc<str>, Expression)>,
    /// If `function` is an attribute with the name of a built-in method, that method. Resolving it
    /// here avoids a lookup by name in each call.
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
    /// The number of the comprehension's own variables.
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

/// Where the variable that a name refers to is stored.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Binding {
    /// Not resolved yet.
    Unresolved,
    /// On the stack of locals, at this distance from the top. The topmost entry has the distance 1.
    Local(u32),
    /// In a frame, as `(levels outwards, slot)`. Only scopes with a frame count as levels.
    Variable(u32, u32),
    Builtin(Builtin),
    /// A global variable of `builtins.py`, by its slot.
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

/// Up to this many arguments or tuple items are evaluated into a fixed buffer, without an
/// allocation.
pub(crate) const INLINE_ITEMS_MAX: usize = 4;
/// The maximum height of an expression's syntax tree.
const HEIGHT_MAX: u8 = 60;

impl Expression {
    /// Creates an expression. Fails if its syntax tree would be higher than `HEIGHT_MAX`.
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

    /// The items of this expression, if it is a tuple of at most [`INLINE_ITEMS_MAX`] items without
    /// a star, such as `a, b`.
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

    /// Whether `test` holds for this expression or for any of its subexpressions.
    pub(crate) fn contains(&mut self, test: fn(&ExpressionKind) -> bool) -> bool {
        let mut found = test(&self.kind);
        let visited = self.each_child(&mut |child| {
            found = found || child.contains(test);
            Ok(())
        });
        visited.is_ok() && found
    }

    /// Visits the direct subexpressions, in source order.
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

    /// The names of the program's global variables, by slot.
    pub(crate) fn global_names(&self) -> &[Arc<str>] {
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

    /// The index of the first top-level `def` with this name.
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
