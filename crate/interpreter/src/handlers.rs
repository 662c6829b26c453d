//! Checks the handlers of a program: the functions that its host calls. A program may leave out
//! each of them, so one with a wrong name or in a wrong location would never run, without any error.

use crate::ast::{Definition, Function, ParameterKind, Program, StatementKind};
use crate::error::{Error, Problem};
use crate::resolver::nearest;

/// The name of a handler, and the names of its parameters.
pub type Handler = (&'static str, &'static [&'static str]);

fn signature((name, parameters): &Handler) -> String {
    format!("{name}({})", parameters.join(", "))
}

/// Whether a function can be called with the arguments of a handler.
fn accepts(function: &Function, (_, arguments): &Handler) -> bool {
    let positional = function.parameters.iter().filter(|one| one.kind <= ParameterKind::Positional);
    let needed = positional.clone().filter(|one| one.default.is_none()).count();
    let variadic = function.parameters.iter().any(|one| one.kind == ParameterKind::VarPositional);
    needed <= arguments.len() && (variadic || arguments.len() <= positional.count())
}

impl Program {
    /// Reads a program whose host calls these handlers. Few programs have the `rare` ones, so a
    /// program may also use their names for functions that it calls itself.
    ///
    /// # Errors
    /// The first thing that is wrong with it.
    pub fn with_handlers(
        text: &str,
        handlers: &[Handler],
        rare: &[Handler],
    ) -> Result<Self, Error> {
        let mut program = Self::parse(text)?;
        let handler_of = |definition: &Definition| {
            let unused = rare.iter().filter(|_| !program.used.contains(&definition.name));
            handlers.iter().chain(unused).find(|(name, _)| **name == *definition.name)
        };
        let assigned = program.definitions.iter().filter(|one| one.function.is_none());
        let assigned = assigned.filter(|one| handler_of(one).is_some());
        program.assigned = assigned.map(|one| one.name.clone()).collect();
        for definition in &program.definitions {
            let problem = match handler_of(definition) {
                Some(handler) => program.check_signature(definition, handler),
                None => program.check_name(definition, handlers, rare, text),
            };
            if let Some(problem) = problem {
                return Err(Error::new(definition.location, problem));
            }
        }
        Ok(program)
    }

    /// What is wrong with a definition that has the name of a handler.
    fn check_signature(&self, definition: &Definition, handler: &Handler) -> Option<Problem> {
        if !definition.global && self.used.contains(&definition.name) {
            return None;
        }
        if definition.function.is_none() && !definition.is_data {
            return None;
        }
        let first = self.top_level(handler.0);
        let Some(number) = first.filter(|_| first == definition.function) else {
            return Some(Problem::HandlerPlace { wanted: signature(handler) });
        };
        let function = &self.functions[number];
        if let StatementKind::Generator(..) = function.body.first()?.kind
            && function.decorators.is_empty()
        {
            return Some(Problem::HandlerYields { wanted: signature(handler) });
        }
        let fits = accepts(function, handler) || !function.decorators.is_empty();
        (!fits).then(|| Problem::HandlerParameters { wanted: signature(handler) })
    }

    /// A function that nobody calls is a mistake if it looks like a handler that is missing. A call
    /// in a comment counts, because readers take out lines to see what they are for.
    fn check_name(
        &self,
        found: &Definition,
        handlers: &[Handler],
        rare: &[Handler],
        text: &str,
    ) -> Option<Problem> {
        let (name, function) = (&found.name, &self.functions[found.function?]);
        if !function.decorators.is_empty() {
            return None;
        }
        let mut comments = text.lines().filter_map(|line| Some(line.split_once('#')?.1));
        if self.used.contains(name) || comments.any(|one| one.contains(&format!("{name}("))) {
            return None;
        }
        let mut missing = handlers.iter().filter(|(name, _)| !self.defines(name));
        let rare = rare.iter().filter(|(name, _)| !self.defines(name));
        if let Some(nearest) = nearest(name, missing.clone().chain(rare).map(|(name, _)| *name)) {
            return Some(Problem::SimilarHandler { name: name.to_string(), nearest });
        }
        // A function that ends with a result is a helper, because handlers have none.
        if let StatementKind::Return(Some(_)) | StatementKind::Generator(..) =
            function.body.last()?.kind
        {
            return None;
        }
        let first = &*function.parameters.first()?.name;
        let looks_like = |one: &Handler| accepts(function, one) && one.1.first() == Some(&first);
        missing.any(looks_like).then(|| Problem::UnknownHandler {
            name: name.to_string(),
            known: handlers.iter().map(signature).collect::<Vec<_>>().join(", "),
        })
    }
}
