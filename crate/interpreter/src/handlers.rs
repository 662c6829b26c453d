//! Validates the functions that the host calls: handlers and properties. Each of them is optional,
//! so without these checks a misspelt or misplaced one would silently never run.

use crate::ast::{Definition, Function, ParameterKind, Program, StatementKind};
use crate::error::{Error, Problem};
use crate::resolver::nearest_name;

/// The name of a handler, and the names of its parameters.
pub type Handler = (&'static str, &'static [&'static str]);

/// The parameter name by which a property asks for the history of client commands.
pub const HISTORY_PARAMETER: &str = "history";

fn signature(handler: &Handler) -> String {
    let (name, parameters) = handler;
    format!("{name}({})", parameters.join(", "))
}

/// Whether a function can be called with these positional arguments.
fn accepts_arguments(function: &Function, arguments: &[&str]) -> bool {
    let positional =
        function.parameters.iter().filter(|parameter| parameter.kind <= ParameterKind::Positional);
    let needed = positional.clone().filter(|parameter| parameter.default.is_none()).count();
    let variadic =
        function.parameters.iter().any(|parameter| parameter.kind == ParameterKind::VarPositional);
    needed <= arguments.len() && (variadic || arguments.len() <= positional.count())
}

/// Whether the letters of `short` are in `word` in this order, as for `msg` and `message`.
fn abbreviates(short: &str, word: &str) -> bool {
    let mut rest = word.chars();
    short.chars().all(|letter| rest.any(|other| other == letter))
}

impl Program {
    /// Parses a program and validates its `handlers`. The `rare` handlers are validated too, unless
    /// the program calls a function of that name itself and so uses it as a helper.
    ///
    /// # Errors
    ///
    /// The first syntax error, or the first handler that is misspelt, misplaced or has wrong
    /// parameters.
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
        let assigned =
            program.definitions.iter().filter(|definition| definition.function.is_none());
        let assigned = assigned.filter(|definition| handler_of(definition).is_some());
        program.assigned = assigned.map(|definition| definition.name.clone()).collect();
        for definition in &program.definitions {
            let problem = match handler_of(definition) {
                Some(handler) => program.check_signature(definition, handler),
                None => program.check_name(definition, handlers, rare),
            };
            if let Some(problem) = problem {
                return Err(Error::new(definition.location, problem));
            }
        }
        Ok(program)
    }

    /// The names of the program's properties: the functions whose name starts with one of `words`
    /// and `_`.
    ///
    /// # Errors
    ///
    /// The first definition that looks like a property, but would not be called as one.
    pub fn property_names(&self, words: &[&str]) -> Result<Vec<String>, Error> {
        let mut names = Vec::new();
        for definition in &self.definitions {
            let name = definition.name.to_string();
            let (first, rest) = name.split_once('_').unwrap_or((&name, ""));
            let problem = if rest.is_empty() || !words.contains(&first) {
                self.similar_property(definition, words)
            } else if definition.function.is_none() || definition.function != self.top_level(&name)
            {
                Some(Problem::PropertyPlace { name })
            } else {
                let function = definition.function.map(|number| &self.functions[number]);
                let fits = |it: &Function| {
                    accepts_arguments(it, &["nodes"])
                        || matches!(self.required_parameters(&name)[..], [_, HISTORY_PARAMETER])
                        || !it.decorators.is_empty()
                };
                names.push(name.clone());
                (!function.is_some_and(fits)).then_some(Problem::PropertyParameters { name })
            };
            if let Some(problem) = problem {
                return Err(Error::new(definition.location, problem));
            }
        }
        let mut methods = self.functions.iter().filter(|function| {
            let (first, rest) = function.name.split_once('_').unwrap_or_default();
            words.contains(&first)
                && !rest.is_empty()
                && !names.iter().any(|it| **it == *function.name)
        });
        match methods.next() {
            Some(method) => {
                let location = method.body.first().map_or_default(|first| first.location);
                Err(Error::new(location, Problem::PropertyPlace { name: method.name.to_string() }))
            }
            None => Ok(names),
        }
    }

    /// The positional parameters without a default of the top-level function `name`.
    pub fn required_parameters(&self, name: &str) -> Vec<&str> {
        let Some(number) = self.top_level(name) else { return Vec::new() };
        let all = self.functions[number].parameters.iter();
        let positional = all.filter(|parameter| parameter.kind <= ParameterKind::Positional);
        positional
            .filter(|parameter| parameter.default.is_none())
            .map(|parameter| &*parameter.name)
            .collect()
    }

    /// Reports an unused function as a misspelt property if a part of its name resembles one of the
    /// prefixes in `words`.
    fn similar_property(&self, definition: &Definition, words: &[&str]) -> Option<Problem> {
        definition.function.filter(|_| !self.used.contains(&definition.name))?;
        let name = definition.name.to_ascii_lowercase();
        let parts = || name.split('_').filter(|part| !part.is_empty());
        let (word, part) = words.iter().find_map(|word| {
            let is_near = |part: &&str| {
                part.starts_with(word) || nearest_name(part, [*word].into_iter()).is_some()
            };
            Some((word, parts().find(is_near)?))
        })?;
        let glued = part.strip_prefix(word).filter(|rest| rest.len() > 1);
        let rest: Vec<&str> = glued.into_iter().chain(parts().filter(|it| *it != part)).collect();
        let rest = if rest.is_empty() { "NAME".into() } else { rest.join("_") };
        Some(Problem::SimilarProperty {
            name: definition.name.to_string(),
            nearest: format!("{word}_{rest}"),
        })
    }

    /// Validates a definition that has the name of a handler, and returns its problem, if any.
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
        let fits = accepts_arguments(function, handler.1) || !function.decorators.is_empty();
        (!fits).then(|| Problem::HandlerParameters { wanted: signature(handler) })
    }

    /// Reports an unused function whose name or parameters resemble a handler that the program does
    /// not define.
    fn check_name(
        &self,
        definition: &Definition,
        handlers: &[Handler],
        rare: &[Handler],
    ) -> Option<Problem> {
        let name = &definition.name;
        let function = &self.functions[definition.function?];
        if !function.decorators.is_empty() || self.used.contains(name) {
            return None;
        }
        let mut missing = handlers.iter().filter(|(name, _)| !self.defines(name));
        let rare = rare.iter().filter(|(name, _)| !self.defines(name));
        if let Some(nearest) =
            nearest_name(name, missing.clone().chain(rare).map(|(name, _)| *name))
        {
            return Some(Problem::SimilarHandler { name: name.to_string(), nearest });
        }
        // Handlers return nothing, so a function that returns or yields a value is a helper.
        if let StatementKind::Return(Some(_)) | StatementKind::Generator(..) =
            function.body.last()?.kind
        {
            return None;
        }
        // Compare the parameter names too. Otherwise a helper would be reported as soon as the
        // author comments out its only call.
        let looks_like = |handler: &Handler| {
            let mut names = function.parameters.iter().zip(handler.1);
            accepts_arguments(function, handler.1)
                && names.all(|(own, wanted)| abbreviates(&own.name, wanted))
        };
        missing.any(looks_like).then(|| Problem::UnknownHandler {
            name: name.to_string(),
            known: handlers.iter().map(signature).collect::<Vec<_>>().join(", "),
        })
    }
}
