//! Resolves all names before a program runs. Each name refers to a variable of an enclosing
//! function, or to a built-in function. As in Python, a name that a function assigns anywhere is
//! local to that function.

use crate::ast::{
    Binding, Call, Case, ClassDef, Clause, Comprehension, ComprehensionKind, Definition,
    Expression, ExpressionKind, Function, Import, Operand, Pattern, Program, Statement,
    StatementKind, Storage, Try,
};
use crate::error::{At, Location, Problem, Result, error, unsupported};
use crate::heap::Handle;
use crate::library::{Module, is_private};
use crate::value::{Builtin, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

type Names = Vec<Arc<str>>;

/// Built-in functions of Python that this interpreter does not have.
#[rustfmt::skip]
const UNSUPPORTED_BUILTINS: [&str; 13] = [
    "ascii", "breakpoint", "compile", "complex", "dir", "eval", "exec", "exit",
    "globals", "input", "locals", "memoryview", "open",
];

/// The variables of a function or a comprehension.
#[derive(Default)]
struct Scope {
    /// Whether this is a class body. Its variables are only visible after their assignment, and not
    /// from its methods.
    is_class: bool,
    storage: Storage,
    first_parameter: Option<Arc<str>>,
    /// The variables that were last bound by `import`.
    modules: BTreeMap<Arc<str>, Module>,
    names: Names,
    /// The names that this scope declares as `global`.
    global: Names,
    /// The names that this scope declares as `nonlocal`.
    nonlocal: Names,
}

impl Scope {
    fn declare(&mut self, name: &Arc<str>) {
        if ![&self.names, &self.global, &self.nonlocal].iter().any(|names| names.contains(name)) {
            self.names.push(name.clone());
        }
    }
}

/// The result of looking up a name in the enclosing scopes.
enum Lookup {
    /// The name refers to the variable at `slot` of the scope with the index `scope`.
    Variable { scope: usize, slot: usize },
    /// No variable has this name. `is_declared` is true if it was declared as `global` or
    /// `nonlocal`, in which case it cannot refer to a built-in either.
    Missing { is_declared: bool },
}

#[derive(Default)]
struct Resolver {
    module: Module,
    functions: Vec<Function>,
    scopes: Vec<Scope>,
    definitions: Vec<Definition>,
    used: BTreeSet<Arc<str>>,
}

/// Gives each name of a program its [`Binding`].
pub(crate) fn resolve(program: Program) -> Result<Program> {
    let Program { functions, constants, module, .. } = program;
    let mut resolver = Resolver { module, functions, ..Resolver::default() };
    resolver.resolve_function(0, false)?;
    let Resolver { functions, definitions, used, .. } = resolver;
    Ok(Program { functions, constants, module, definitions, used, assigned: Vec::new() })
}

impl Resolver {
    /// Resolves the names of a function or of the body of a class.
    fn resolve_function(&mut self, number: usize, is_class: bool) -> Result<()> {
        let mut function = std::mem::take(&mut self.functions[number]);
        // Decorators and defaults belong to the scope around the definition.
        self.all(&mut function.decorators)?;
        self.all(
            function.parameters.iter_mut().filter_map(|parameter| parameter.default.as_mut()),
        )?;
        let names: Names =
            function.parameters.iter().map(|parameter| parameter.name.clone()).collect();
        let mut scope = Scope {
            is_class,
            storage: function.storage,
            first_parameter: names.first().cloned(),
            names,
            ..Scope::default()
        };
        function.body.iter().try_for_each(|statement| declare(statement, &mut scope))?;
        for name in &function.variables {
            scope.declare(name);
        }
        if is_class {
            scope.names = vec!["__class__".into()];
        }
        self.scopes.push(scope);
        self.block(&mut function.body)?;
        function.variables = self.scopes.pop().expect("it was put there").names;
        self.functions[number] = function;
        Ok(())
    }

    fn scope(&mut self) -> &mut Scope {
        self.scopes.last_mut().expect("all code has a scope")
    }

    fn block(&mut self, body: &mut [Statement]) -> Result<()> {
        body.iter_mut().try_for_each(|statement| self.statement(&mut statement.kind))
    }

    fn statement(&mut self, statement: &mut StatementKind) -> Result<()> {
        match statement {
            StatementKind::Expression(value) | StatementKind::Return(Some(value)) => {
                self.expression(value)
            }
            StatementKind::Assign(targets, value) => {
                self.expression(value)?;
                let is_data = is_data(value);
                targets.iter_mut().try_for_each(|it| self.resolve_definition(it, None, is_data))
            }
            StatementKind::AugAssign(target, _, value) => {
                self.resolve_target(target)?;
                self.expression(value)
            }
            StatementKind::Delete(targets) => {
                targets.iter_mut().try_for_each(|target| self.resolve_target(target))
            }
            StatementKind::Raise(parts) => self.all(parts),
            StatementKind::Try(statement) => self.try_statement(statement),
            StatementKind::With(manager, target, body) => {
                self.expression(manager)?;
                target.iter_mut().try_for_each(|target| self.resolve_target(target))?;
                self.block(body)
            }
            StatementKind::Generator(_, body) => self.block(body),
            StatementKind::Yield(statement) => {
                self.expression(&mut statement.value)?;
                statement.target.iter_mut().try_for_each(|target| self.resolve_target(target))
            }
            StatementKind::Match(subject, cases) => {
                self.expression(subject)?;
                cases.iter_mut().try_for_each(|case| self.case(case))
            }
            StatementKind::ClassDef(class) => self.class(class),
            StatementKind::Import(imports) => {
                imports.iter_mut().try_for_each(|import| self.import(import))
            }
            StatementKind::If(branches, orelse) => {
                for (condition, body) in branches {
                    self.expression(condition)?;
                    self.block(body)?;
                }
                self.block(orelse)
            }
            StatementKind::While(condition, body, orelse) => {
                self.expression(condition)?;
                self.block(body)?;
                self.block(orelse)
            }
            StatementKind::For(target, source, body, orelse) => {
                self.expression(source)?;
                self.resolve_target(target)?;
                self.block(body)?;
                self.block(orelse)
            }
            StatementKind::FunctionDef(target, number) => {
                self.resolve_function(*number, false)?;
                self.resolve_definition(target, Some(*number), false)
            }
            StatementKind::Assert(condition, message) => {
                self.expression(condition)?;
                message.as_mut().map_or(Ok(()), |message| self.expression(message))
            }
            StatementKind::Return(None)
            | StatementKind::Break
            | StatementKind::Continue
            | StatementKind::Pass
            | StatementKind::Global(_)
            | StatementKind::Nonlocal(_) => Ok(()),
        }
    }

    fn class(&mut self, class: &mut ClassDef) -> Result<()> {
        self.resolve_items(&mut class.bases)?;
        self.all(class.keywords.iter_mut().map(|(_, argument)| argument))?;
        self.resolve_function(class.body, true)?;
        self.resolve_definition(&mut class.target, None, true)
    }

    fn import(&mut self, import: &mut Import) -> Result<()> {
        self.resolve_target(&mut import.target)?;
        if let (ExpressionKind::Name(name, _), None) = (&import.target.kind, import.slot) {
            self.scope().modules.insert(name.clone(), import.module);
        }
        Ok(())
    }

    /// Resolves the target of an assignment.
    fn resolve_target(&mut self, target: &mut Expression) -> Result<()> {
        if self.scope().is_class {
            declare_target(target, self.scope());
        }
        let ExpressionKind::Name(name, binding) = &mut target.kind else {
            return self.expression(target);
        };
        self.scope().modules.remove(name);
        *binding = self.binding(name, target.location)?;
        target.operand = self.choose_operand(&target.kind);
        Ok(())
    }

    /// Resolves the target of an assignment or a definition, and notes it if it may be a handler.
    fn resolve_definition(
        &mut self,
        target: &mut Expression,
        function: Option<usize>,
        is_data: bool,
    ) -> Result<()> {
        let global = self.scopes.len() == 1;
        let parts = match &target.kind {
            ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => parts,
            _ => std::slice::from_ref(target),
        };
        for part in parts {
            if let ExpressionKind::Name(name, _) = &part.kind
                && (global || (function.is_some() && !self.scope().is_class))
            {
                let name = name.clone();
                let location = part.location;
                self.definitions.push(Definition { name, location, function, global, is_data });
            }
        }
        self.resolve_target(target)
    }

    fn all<'e>(&mut self, expressions: impl IntoIterator<Item = &'e mut Expression>) -> Result<()> {
        expressions.into_iter().try_for_each(|expression| self.expression(expression))
    }

    /// Resolves a list of expressions, each of which may be starred.
    fn resolve_items(&mut self, items: &mut [Expression]) -> Result<()> {
        items.iter_mut().try_for_each(|item| match &mut item.kind {
            ExpressionKind::Starred(inner) => self.expression(inner),
            _ => self.expression(item),
        })
    }

    /// Resolves a call. `super()` without arguments is rewritten as `super(__class__, self)`.
    fn call(&mut self, call: &mut Call) -> Result<()> {
        self.expression(&mut call.function)?;
        if let ExpressionKind::Name(_, Binding::Builtin(Builtin::Super)) = call.function.kind
            && call.arguments.is_empty()
            && let Some(receiver) = self.scope().first_parameter.clone()
        {
            for name in ["__class__".into(), receiver] {
                let name = ExpressionKind::Name(name, Binding::Unresolved);
                call.arguments.push(Expression::new(call.function.location, name)?);
            }
        }
        self.resolve_items(&mut call.arguments)?;
        self.all(call.named.iter_mut().map(|(_, argument)| argument))
    }

    fn try_statement(&mut self, statement: &mut Try) -> Result<()> {
        self.block(&mut statement.body)?;
        for handler in &mut statement.handlers {
            self.all(&mut handler.class)?;
            handler.target.iter_mut().try_for_each(|target| self.resolve_target(target))?;
            self.block(&mut handler.body)?;
        }
        self.block(&mut statement.orelse)?;
        self.block(&mut statement.finally)
    }

    fn case(&mut self, case: &mut Case) -> Result<()> {
        self.pattern(&mut case.pattern)?;
        self.all(&mut case.guard)?;
        self.block(&mut case.body)
    }

    fn pattern(&mut self, pattern: &mut Pattern) -> Result<()> {
        match pattern {
            Pattern::Wildcard => Ok(()),
            Pattern::Value(value) => self.expression(value),
            Pattern::As(inner, target) => {
                self.pattern(inner)?;
                self.resolve_target(target)
            }
            Pattern::Or(parts) | Pattern::Sequence(parts, _) => {
                parts.iter_mut().try_for_each(|part| self.pattern(part))
            }
            Pattern::Mapping(entries, rest) => {
                for (key, value) in entries {
                    self.expression(key)?;
                    self.pattern(value)?;
                }
                rest.iter_mut().try_for_each(|rest| self.resolve_target(rest))
            }
            Pattern::Class(class, arguments) => {
                self.expression(class)?;
                arguments.iter_mut().try_for_each(|(_, argument)| self.pattern(argument))
            }
        }
    }

    fn expression(&mut self, expression: &mut Expression) -> Result<()> {
        self.names_in(expression)?;
        expression.operand = self.choose_operand(&expression.kind);
        Ok(())
    }

    /// Chooses the evaluator's fast path for an expression whose subexpressions are already
    /// resolved.
    fn choose_operand(&self, kind: &ExpressionKind) -> Operand {
        match *kind {
            ExpressionKind::Value(value) => Operand::Constant(value),
            ExpressionKind::Constant(number) => {
                Operand::Constant(Value::Object(Handle::new(self.module, number)))
            }
            ExpressionKind::Name(_, Binding::Builtin(builtin)) => {
                Operand::Constant(Value::Builtin(builtin))
            }
            ExpressionKind::Name(_, Binding::Local(distance)) => Operand::Local(distance),
            ExpressionKind::Name(_, Binding::Variable(levels, slot)) => {
                Operand::Variable { levels, slot }
            }
            ExpressionKind::Attribute(ref object, _) if object.operand.is_atom() => {
                Operand::Attribute
            }
            ExpressionKind::Subscript(ref parts)
                if parts.iter().all(|part| part.operand.is_atom()) =>
            {
                Operand::Item
            }
            _ => Operand::Computed,
        }
    }

    fn names_in(&mut self, expression: &mut Expression) -> Result<()> {
        let location = expression.location;
        match &mut expression.kind {
            ExpressionKind::Name(name, binding @ Binding::Unresolved) => {
                self.used.insert(name.clone());
                *binding = self.binding(name, location)?;
                Ok(())
            }
            ExpressionKind::Yield { .. } => error(location, unsupported("yield")),
            ExpressionKind::Lambda(number) => self.resolve_function(*number, false),
            ExpressionKind::Starred(_) => {
                error(location, Problem::Unexpected { found: "*".into() })
            }
            ExpressionKind::Tuple(parts)
            | ExpressionKind::List(parts)
            | ExpressionKind::Set(parts)
            | ExpressionKind::Dict(parts) => self.resolve_items(parts),
            ExpressionKind::Call(call) => self.call(call),
            ExpressionKind::Walrus(parts) => {
                let [target, value] = &mut **parts;
                self.expression(value)?;
                self.resolve_target(target)?;
                match target.kind {
                    ExpressionKind::Name(_, Binding::Local(_) | Binding::Variable(..)) => Ok(()),
                    _ => error(location, Problem::NotAssignable),
                }
            }
            ExpressionKind::Attribute(object, attribute) => {
                self.expression(object)?;
                if let ExpressionKind::Name(name, _) = &object.kind
                    && let Lookup::Variable { scope, .. } = self.lookup(name)
                    && let Some(module) = self.scopes[scope].modules.get(name)
                {
                    module.exported_slot(attribute, self.module).with_default_location(location)?;
                }
                Ok(())
            }
            ExpressionKind::Comprehension(_) => {
                let storage = if has_closure(expression) { Storage::Frame } else { Storage::Stack };
                let ExpressionKind::Comprehension(code) = &mut expression.kind else {
                    unreachable!("it has just matched")
                };
                let code = Arc::make_mut(code);
                code.storage = storage;
                self.resolve_comprehension(code)
            }
            _ => expression.each_child(&mut |child| self.expression(child)),
        }
    }

    /// Resolves a comprehension in a scope of its own. As in Python, the iterable of its first
    /// `for` belongs to the enclosing scope.
    fn resolve_comprehension(&mut self, comprehension: &mut Comprehension) -> Result<()> {
        let Comprehension { elements, clauses, slots, storage, .. } = comprehension;
        let first = clauses.first_mut().expect("a comprehension has a clause");
        self.expression(&mut first.source)?;
        let mut scope = Scope { storage: *storage, ..Scope::default() };
        for clause in &*clauses {
            declare_target(&clause.target, &mut scope);
        }
        self.scopes.push(scope);
        for (index, Clause { target, source, conditions }) in clauses.iter_mut().enumerate() {
            if index > 0 {
                self.expression(source)?;
            }
            self.resolve_target(target)?;
            self.all(conditions)?;
        }
        self.all(elements)?;
        *slots = self.scopes.pop().map_or(0, |scope| scope.names.len());
        Ok(())
    }

    /// Finds the variable that a name means in the current scope.
    fn lookup(&self, name: &Arc<str>) -> Lookup {
        let innermost = self.scopes.len() - 1;
        let mut is_global = false;
        let mut is_declared = false;
        for (index, scope) in self.scopes.iter().enumerate().rev() {
            if scope.is_class && index < innermost && **name != *"__class__" {
                continue;
            }
            is_global |= scope.global.contains(name);
            is_declared |= is_global || scope.nonlocal.contains(name);
            let is_visible = if index == 0 { is_global || !is_declared } else { !is_global };
            if is_visible && let Some(slot) = scope.names.iter().position(|other| other == name) {
                return Lookup::Variable { scope: index, slot };
            }
        }
        Lookup::Missing { is_declared }
    }

    /// The [`Binding`] through which the current scope reaches the variable at `slot` of the scope
    /// with the index `scope`.
    fn binding_for(&self, scope: usize, slot: usize) -> Binding {
        match self.scopes[scope].storage {
            Storage::Stack => {
                let above: usize = self.scopes[scope..].iter().map(|other| other.names.len()).sum();
                Binding::Local((above - slot) as u32)
            }
            Storage::Frame => {
                let inner = &self.scopes[scope + 1..];
                let levels = inner.iter().filter(|other| other.storage == Storage::Frame).count();
                Binding::Variable(levels as u32, slot as u32)
            }
        }
    }

    fn binding(&self, name: &Arc<str>, location: Location) -> Result<Binding> {
        let is_declared = match self.lookup(name) {
            Lookup::Variable { scope, slot } => return Ok(self.binding_for(scope, slot)),
            Lookup::Missing { is_declared } => is_declared,
        };
        if !is_declared && (self.module != Module::MAIN || !is_private(name)) {
            if let Some(builtin) = Builtin::named(name) {
                return Ok(Binding::Builtin(builtin));
            }
            if self.module != Module::BUILTINS
                && let Some(slot) = Module::BUILTINS.slot(name)
            {
                return Ok(Binding::Library(slot as u32));
            }
            if UNSUPPORTED_BUILTINS.contains(&&**name) {
                return error(location, unsupported(name));
            }
        }
        let known = self.scopes.iter().flat_map(|scope| &scope.names).map(|name| &**name);
        let name = name.to_string();
        match nearest_name(&name, known).or_else(|| nearest_name(&name, Builtin::names())) {
            Some(nearest) => error(location, Problem::SimilarName { nearest, name }),
            None => error(location, Problem::UnknownName { name }),
        }
    }
}

/// Whether an expression is or contains a lambda or a generator expression.
fn has_closure(expression: &mut Expression) -> bool {
    expression.contains(|kind| match kind {
        ExpressionKind::Comprehension(code) => code.kind == ComprehensionKind::Generator,
        _ => matches!(kind, ExpressionKind::Lambda(_)),
    })
}

/// Whether the value of an expression is certainly not callable.
fn is_data(value: &Expression) -> bool {
    use ExpressionKind::{Binary, Constant, Dict, Format, List, Negative, Set, Tuple, Value};
    match &value.kind {
        Tuple(parts) | List(parts) => parts.iter().all(is_data),
        kind => matches!(
            kind,
            Value(_) | Constant(_) | Dict(_) | Set(_) | Format(_) | Negative(_) | Binary(..)
        ),
    }
}

/// The known name that was probably meant: at most a third of the letters differ.
pub(crate) fn nearest_name<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<String> {
    let lower = name.to_ascii_lowercase();
    let near = known.filter(|&other| other != name).filter_map(|other| {
        let distance = strsim::osa_distance(&lower, &other.to_ascii_lowercase());
        (3 * distance <= name.len().max(other.len())).then_some((distance, other))
    });
    near.min_by_key(|&(distance, _)| distance).map(|(_, other)| other.into())
}

/// Adds the variables that a statement assigns.
fn declare(statement: &Statement, scope: &mut Scope) -> Result<()> {
    match &statement.kind {
        StatementKind::Assign(targets, _) | StatementKind::Delete(targets) => {
            declare_targets(targets, scope);
        }
        StatementKind::AugAssign(target, ..) | StatementKind::FunctionDef(target, _) => {
            declare_target(target, scope);
        }
        StatementKind::If(branches, orelse) => {
            let blocks = branches.iter().map(|(_, body)| body).chain([orelse]);
            return blocks.flatten().try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::While(_, body, orelse) | StatementKind::For(_, _, body, orelse) => {
            if let StatementKind::For(target, ..) = &statement.kind {
                declare_target(target, scope);
            }
            return body.iter().chain(orelse).try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::Try(statement) => {
            let handlers = statement.handlers.iter().map(|handler| &handler.body);
            let blocks = [&statement.body]
                .into_iter()
                .chain(handlers)
                .chain([&statement.orelse, &statement.finally]);
            return blocks.flatten().try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::With(_, target, body) => {
            declare_targets(target.as_slice(), scope);
            return body.iter().try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::Generator(_, body) => {
            return body.iter().try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::Yield(statement) => declare_targets(statement.target.as_slice(), scope),
        StatementKind::Match(_, cases) => {
            return cases
                .iter()
                .flat_map(|case| &case.body)
                .try_for_each(|inner| declare(inner, scope));
        }
        StatementKind::Global(names) | StatementKind::Nonlocal(names) => {
            let assigned = names.iter().find(|name| scope.names.contains(name));
            if let Some(name) = assigned {
                return error(statement.location, Problem::Unexpected { found: name.to_string() });
            }
            let global = matches!(statement.kind, StatementKind::Global(_));
            let list = if global { &mut scope.global } else { &mut scope.nonlocal };
            list.extend(names.iter().cloned());
        }
        _ => {}
    }
    Ok(())
}

fn declare_targets(targets: &[Expression], scope: &mut Scope) {
    for target in targets {
        declare_target(target, scope);
    }
}

fn declare_target(target: &Expression, scope: &mut Scope) {
    match &target.kind {
        ExpressionKind::Name(name, _) => scope.declare(name),
        ExpressionKind::Starred(inner) => declare_target(inner, scope),
        ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
            declare_targets(parts, scope);
        }
        _ => {}
    }
}
