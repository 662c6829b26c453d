//! Resolves all names before a program runs. Each one is a variable of a function around it, or a
//! built-in function. A name that a function assigns anywhere is a variable of that function.

use crate::ast::{
    Binding, Clause, Comprehension, Definition, Expression, ExpressionKind, Function, Program,
    Statement, StatementKind,
};
use crate::error::{Location, Problem, Result, error};
use crate::value::Builtin;
use std::collections::BTreeSet;
use std::sync::Arc;

type Names = Vec<Arc<str>>;

/// The variables of a function or a comprehension.
#[derive(Default)]
struct Scope {
    names: Names,
    /// Names that it takes from the program itself.
    global: Names,
    /// Names that it takes from a function around it.
    nonlocal: Names,
}

#[derive(Default)]
struct Resolver {
    functions: Vec<Function>,
    scopes: Vec<Scope>,
    definitions: Vec<Definition>,
    used: BTreeSet<Arc<str>>,
}

/// The same program with resolved names.
pub(crate) fn resolve(program: Program) -> Result<Program> {
    let Program { functions, constants, .. } = program;
    let mut resolver = Resolver { functions, ..Resolver::default() };
    let scope = resolver.function(0)?;
    let Resolver { functions, definitions, used, .. } = resolver;
    Ok(Program { functions, constants, globals: scope.names, definitions, used })
}

impl Resolver {
    /// Resolves the names of a function, and returns its variables.
    fn function(&mut self, number: usize) -> Result<Scope> {
        let mut function = std::mem::take(&mut self.functions[number]);
        let parameters = function.parameters.iter().map(|parameter| parameter.name.clone());
        let mut scope = Scope { names: parameters.collect(), ..Scope::default() };
        for statement in &function.body {
            declare(statement, &mut scope)?;
        }
        let taken = [&scope.global[..], &scope.nonlocal[..]].concat();
        scope.names.retain(|name| !taken.contains(name));
        self.scopes.push(scope);
        self.block(&mut function.body)?;
        let scope = self.scopes.pop().expect("it was put there");
        function.slots = scope.names.len();
        self.functions[number] = function;
        Ok(scope)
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
                targets.iter_mut().try_for_each(|target| self.define(target, None))
            }
            StatementKind::AugAssign(target, _, value) => {
                self.expression(target)?;
                self.expression(value)
            }
            StatementKind::Delete(targets) => self.all(targets),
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
                self.expression(target)?;
                self.block(body)?;
                self.block(orelse)
            }
            StatementKind::FunctionDef(target, number) => {
                self.define(target, Some(*number))?;
                self.inner_function(*number)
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

    /// Resolves the target of an assignment or of a `def`.
    fn define(&mut self, target: &mut Expression, function: Option<usize>) -> Result<()> {
        let ExpressionKind::Name(name, binding) = &mut target.kind else {
            return self.expression(target);
        };
        let (location, global) = (target.location, self.scopes.len() == 1);
        *binding = self.binding(name, location)?;
        if global || function.is_some() {
            self.definitions.push(Definition { name: name.clone(), location, function, global });
        }
        Ok(())
    }

    /// Defaults belong to the function around the definition.
    fn inner_function(&mut self, number: usize) -> Result<()> {
        let mut parameters = std::mem::take(&mut self.functions[number].parameters);
        for default in parameters.iter_mut().filter_map(|parameter| parameter.default.as_mut()) {
            self.expression(default)?;
        }
        self.functions[number].parameters = parameters;
        self.function(number).map(drop)
    }

    fn all(&mut self, expressions: &mut [Expression]) -> Result<()> {
        expressions.iter_mut().try_for_each(|expression| self.expression(expression))
    }

    fn expression(&mut self, expression: &mut Expression) -> Result<()> {
        let location = expression.location;
        match &mut expression.kind {
            ExpressionKind::Name(name, binding) => {
                self.used.insert(name.clone());
                *binding = self.binding(name, location)?;
                Ok(())
            }
            ExpressionKind::Lambda(number) => self.inner_function(*number),
            ExpressionKind::Comprehension(comprehension) => {
                self.comprehension(Arc::make_mut(comprehension))
            }
            _ => expression.each_child(&mut |child| self.expression(child)),
        }
    }

    /// A comprehension has variables of its own. Its first source is evaluated outside.
    fn comprehension(&mut self, comprehension: &mut Comprehension) -> Result<()> {
        let Comprehension { elements, clauses, slots, .. } = comprehension;
        let first = clauses.first_mut().expect("a comprehension has a clause");
        self.expression(&mut first.source)?;
        let mut scope = Scope::default();
        for clause in &*clauses {
            declare_target(&clause.target, &mut scope);
        }
        self.scopes.push(scope);
        for (index, Clause { target, source, conditions }) in clauses.iter_mut().enumerate() {
            if index > 0 {
                self.expression(source)?;
            }
            self.expression(target)?;
            self.all(conditions)?;
        }
        self.all(elements)?;
        *slots = self.scopes.pop().map_or(0, |scope| scope.names.len());
        Ok(())
    }

    fn binding(&self, name: &Arc<str>, location: Location) -> Result<Binding> {
        let last = self.scopes.len() - 1;
        let (mut global, mut outside) = (false, false);
        for (level, scope) in self.scopes.iter().rev().enumerate() {
            global |= scope.global.contains(name);
            outside |= global || scope.nonlocal.contains(name);
            let slot = scope.names.iter().position(|other| other == name);
            let visible = if level == last { global || !outside } else { !global };
            if let Some(slot) = slot.filter(|_| visible) {
                return Ok(Binding::Variable(level as u32, slot as u32));
            }
        }
        if let Some(builtin) = Builtin::named(name).filter(|_| !outside) {
            return Ok(Binding::Builtin(builtin));
        }
        let known = self.scopes.iter().flat_map(|scope| &scope.names).map(|name| &**name);
        let name = name.to_string();
        match nearest(&name, known).or_else(|| nearest(&name, Builtin::names())) {
            Some(nearest) => error(location, Problem::SimilarName { nearest, name }),
            None => error(location, Problem::UnknownName { name }),
        }
    }
}

/// The known name that was probably meant: at most a third of the letters differ.
pub(crate) fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<String> {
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
        ExpressionKind::Name(name, _) if !scope.names.contains(name) => {
            scope.names.push(name.clone())
        }
        ExpressionKind::Tuple(parts) | ExpressionKind::List(parts) => {
            declare_targets(parts, scope);
        }
        _ => {}
    }
}
