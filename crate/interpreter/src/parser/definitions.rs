//! Definitions of functions.

use super::{Parser, variable};
use crate::fault::{Outcome, Place, Problem, fault, unsupported};
use crate::syntax::{Function, Parameter, StatementKind};

impl Parser {
    pub(super) fn definition(&mut self, place: Place) -> Outcome<StatementKind> {
        let name = self.name()?;
        self.needs("(")?;
        let parameters = self.parameters(")", true)?;
        if self.takes("->") {
            self.annotation()?;
        }
        let loops = std::mem::take(&mut self.loops);
        self.inside += 1;
        let body = self.block();
        self.inside -= 1;
        self.loops = loops;
        let number =
            self.function(Function { name: name.clone(), parameters, body: body?, slots: 0 });
        Ok(StatementKind::Define(variable(place, name)?, number))
    }

    pub(super) fn function(&mut self, function: Function) -> usize {
        self.functions.push(function);
        self.functions.len() - 1
    }

    pub(super) fn parameters(
        &mut self,
        end: &'static str,
        annotated: bool,
    ) -> Outcome<Vec<Parameter>> {
        let mut parameters: Vec<Parameter> = Vec::new();
        while !self.takes(end) {
            let place = self.place();
            if self.sees("*") || self.sees("**") || self.sees("/") {
                return fault(place, unsupported("*"));
            }
            let name = self.name()?;
            if parameters.iter().any(|other| other.name == name) {
                return fault(place, Problem::Unexpected { found: name.to_string() });
            }
            if annotated && self.takes(":") {
                self.annotation()?;
            }
            let default = if self.takes("=") { Some(self.expression()?) } else { None };
            if default.is_none() && parameters.iter().any(|other| other.default.is_some()) {
                return self.expected("=");
            }
            parameters.push(Parameter { name, default });
            if !self.sees(end) {
                self.needs(",")?;
            }
        }
        Ok(parameters)
    }

    /// Reads a type and ignores it, because types have no effect. A type may be written as a text.
    pub(super) fn annotation(&mut self) -> Outcome<()> {
        let (functions, constants) = (self.functions.len(), self.constants.len());
        self.expression()?;
        self.functions.truncate(functions);
        self.constants.truncate(constants);
        Ok(())
    }
}
