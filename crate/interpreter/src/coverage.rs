//! The lines of a program that a call can run.

use crate::ast::{Block, Program, StatementKind};
use std::collections::BTreeSet;

impl Program {
    /// The lines on which a statement begins, in the functions whose names are wanted.
    pub fn lines_of_functions(&self, is_wanted: impl Fn(&str) -> bool) -> BTreeSet<u32> {
        let functions = self.functions[1..].iter().filter(|function| {
            let is_class = function.variables.first().is_some_and(|name| **name == *"__class__");
            !is_class && is_wanted(&function.name)
        });
        let mut open: Vec<&Block> = functions.map(|function| &function.body).collect();
        let mut lines = BTreeSet::new();
        while let Some(block) = open.pop() {
            for statement in block {
                lines.insert(statement.location.line);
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
        lines
    }
}
