//! Static queries on a program's syntax tree, such as its strings and the attributes that its
//! statements mention. Comments, docstrings and variable names have no influence on the results.

use crate::ast::{
    Block, Constant, Expression, ExpressionKind, Function, Program, Statement, StatementKind,
};
use crate::error::Location;
use std::collections::{BTreeMap, BTreeSet};

/// The methods that change a collection.
const MUTATING_METHODS: &[&str] = &[
    "add",
    "append",
    "clear",
    "difference_update",
    "discard",
    "extend",
    "insert",
    "intersection_update",
    "pop",
    "popitem",
    "remove",
    "reverse",
    "setdefault",
    "sort",
    "update",
];

/// The attribute names and string keys that the statements of one line mention.
#[derive(Debug, Default)]
pub(crate) struct Mentions {
    pub(crate) all: BTreeSet<String>,
    /// The mentioned names that the line may modify: those in the target of an assignment or a
    /// `del`, or in the receiver of one of [`MUTATING_METHODS`].
    pub(crate) changed: BTreeSet<String>,
}

impl Program {
    /// Where the body of the function `name` begins.
    pub fn location_of(&self, name: &str) -> Location {
        let function = &self.functions[self.top_level(name).unwrap_or(0)];
        function.body.first().map_or(Location::default(), |first| first.location)
    }

    /// The names of the top-level functions that no expression in the program refers to.
    pub fn unused_functions(&self) -> impl Iterator<Item = &str> {
        self.function_names().filter(|&name| !self.used.iter().any(|used| **used == *name))
    }

    fn visit_all(&self, action: &mut impl FnMut(&Expression)) {
        let all = self.functions.iter().flat_map(statements);
        for expression in all.flat_map(|statement| expressions(&statement.kind)) {
            visit(expression, action);
        }
    }

    /// Whether the program calls a method with this name on any object.
    pub fn calls_method(&self, method: &str) -> bool {
        let mut is_called = false;
        self.visit_all(&mut |part| {
            if let ExpressionKind::Call(call) = &part.kind
                && let ExpressionKind::Attribute(_, name) = &call.function.kind
            {
                is_called |= **name == *method;
            }
        });
        is_called
    }

    /// All string literals in the program.
    pub fn string_literals(&self) -> BTreeSet<&str> {
        let constants = self.constants.iter();
        constants
            .filter_map(|it| if let Constant::Str(text) = it { Some(&**text) } else { None })
            .collect()
    }

    /// The names of all attributes that the program reads or assigns, on any object.
    pub fn attribute_names(&self) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        self.visit_all(&mut |part| {
            if let ExpressionKind::Attribute(_, name) = &part.kind {
                names.insert(name.to_string());
            }
        });
        names
    }

    /// The mentions of each line on which a statement begins. The conditions of `elif` are left
    /// out, because executing an `if` statement does not always evaluate them.
    pub(crate) fn mentions_by_line(&self) -> BTreeMap<u32, Mentions> {
        let mut lines = BTreeMap::<u32, Mentions>::new();
        for Statement { location, kind } in self.functions.iter().flat_map(statements) {
            let mentions = lines.entry(location.line).or_default();
            let max = if matches!(kind, StatementKind::If(..)) { 1 } else { usize::MAX };
            for target in targets(kind) {
                self.add_names(target, &mut mentions.changed);
            }
            for expression in expressions(kind).into_iter().take(max) {
                self.add_names(expression, &mut mentions.all);
                visit(expression, &mut |part| {
                    if let Some(collection) = mutated_receiver(part) {
                        self.add_names(collection, &mut mentions.changed);
                    }
                });
            }
        }
        lines
    }

    /// Adds the attributes and the constant keys within `expression` to `names`.
    fn add_names(&self, expression: &Expression, names: &mut BTreeSet<String>) {
        visit(expression, &mut |part| match &part.kind {
            ExpressionKind::Attribute(_, name) => {
                names.insert(name.to_string());
            }
            ExpressionKind::Subscript(parts) => {
                let [_, index] = &**parts;
                names.extend(self.string_of(index));
            }
            _ => {}
        });
    }

    /// The value of a string literal.
    fn string_of(&self, expression: &Expression) -> Option<String> {
        let ExpressionKind::Constant(number) = expression.kind else { return None };
        match &self.constants[number] {
            Constant::Str(text) => Some(text.clone()),
            Constant::Big(_) => None,
        }
    }
}

/// The statements of a function at any depth, without those of the functions within it.
fn statements(function: &Function) -> Vec<&Statement> {
    let mut open: Vec<&Block> = vec![&function.body];
    let mut all = Vec::new();
    while let Some(block) = open.pop() {
        for statement in block {
            all.push(statement);
            match &statement.kind {
                StatementKind::If(branches, other) => {
                    open.extend(branches.iter().map(|(_, body)| body).chain([other]));
                }
                StatementKind::While(.., body, other) | StatementKind::For(.., body, other) => {
                    open.extend([body, other]);
                }
                StatementKind::Try(parts) => {
                    open.extend([&parts.body, &parts.orelse, &parts.finally]);
                    open.extend(parts.handlers.iter().map(|handler| &handler.body));
                }
                StatementKind::With(.., body) | StatementKind::Generator(_, body) => {
                    open.push(body);
                }
                StatementKind::Match(_, cases) => open.extend(cases.iter().map(|it| &it.body)),
                _ => {}
            }
        }
    }
    all
}

/// What an assignment or a `del` changes.
fn targets(statement: &StatementKind) -> &[Expression] {
    match statement {
        StatementKind::Assign(targets, _) | StatementKind::Delete(targets) => targets,
        StatementKind::AugAssign(target, ..) => std::slice::from_ref(target),
        _ => &[],
    }
}

/// The expressions of a statement, without those in its blocks and patterns.
fn expressions(statement: &StatementKind) -> Vec<&Expression> {
    match statement {
        StatementKind::Expression(expression)
        | StatementKind::Return(Some(expression))
        | StatementKind::While(expression, ..) => vec![expression],
        StatementKind::AugAssign(target, _, value) | StatementKind::For(target, value, ..) => {
            vec![target, value]
        }
        StatementKind::Assign(targets, value) => targets.iter().chain([value]).collect(),
        StatementKind::Delete(all) | StatementKind::Raise(all) => all.iter().collect(),
        StatementKind::If(branches, _) => branches.iter().map(|(condition, _)| condition).collect(),
        StatementKind::With(expression, other, _) | StatementKind::Assert(expression, other) => {
            other.iter().chain([expression]).collect()
        }
        StatementKind::Yield(parts) => parts.target.iter().chain([&parts.value]).collect(),
        StatementKind::Match(subject, cases) => {
            cases.iter().flat_map(|case| &case.guard).chain([subject]).collect()
        }
        _ => Vec::new(),
    }
}

/// The receiver, if `expression` calls one of [`MUTATING_METHODS`].
fn mutated_receiver(expression: &Expression) -> Option<&Expression> {
    let ExpressionKind::Call(call) = &expression.kind else { return None };
    let ExpressionKind::Attribute(receiver, method) = &call.function.kind else { return None };
    MUTATING_METHODS.contains(&&**method).then_some(receiver)
}

/// Shows `visitor` an expression and all expressions within it.
fn visit(expression: &Expression, visitor: &mut dyn FnMut(&Expression)) {
    fn descend(expression: &mut Expression, visitor: &mut dyn FnMut(&Expression)) {
        visitor(expression);
        let result = expression.each_child(&mut |child| {
            descend(child, visitor);
            Ok(())
        });
        debug_assert!(result.is_ok(), "only the closure could fail");
    }
    // Clone the expression, because `each_child` needs a mutable tree.
    descend(&mut expression.clone(), visitor);
}

#[cfg(test)]
mod tests {
    use crate::Program;

    #[test]
    fn attributes_come_from_code_and_not_from_comments_or_strings() {
        let text = "def f(a):\n 'a.doc'\n # a.comment\n a.set = f'{a.shown}'\n \
            if a: pass\n elif a.tested: return lambda: [b.inner for b in a]";
        let attributes = Program::parse(text).unwrap().attribute_names();
        assert_eq!(Vec::from_iter(attributes), ["inner", "set", "shown", "tested"]);
    }

    #[test]
    fn a_line_changes_its_targets_and_the_receivers_of_mutators() {
        let text = "def f(a, b):\n a.state['term'] = b.term\n a.votes.add(b.sender)\n c = a.log";
        let mentions = Program::parse(text).unwrap().mentions_by_line();
        let changed = |line| Vec::from_iter(&mentions[&line].changed);
        assert_eq!(changed(2), ["state", "term"]);
        assert_eq!(changed(3), ["votes"]);
        assert_eq!(changed(4), [] as [&std::string::String; 0]);
    }
}
