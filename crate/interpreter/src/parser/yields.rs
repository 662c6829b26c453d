//! Moves each `yield` within an expression to a statement of its own, because a generator only
//! pauses between statements. What Python evaluates before the `yield` goes to temporary variables
//! first.
//!
//! The resolver rejects any `yield` that could not be moved, as in a comprehension or in the guard
//! of a `case`.

use super::variable;
use crate::ast::{Block, Expression, ExpressionKind, FormatPart, Statement, StatementKind, Yield};
use crate::error::{Location, Problem, Result, error, unsupported};
use crate::value::Value;
use std::mem::{replace, take};

/// Limits on the rewritten function: the nesting depth of its blocks, and the number of temporary
/// variables.
const DEPTH_MAX: u32 = 80;
const TEMPORARIES_MAX: usize = 1000;

/// The body of a generator function, with `yield` only as a statement.
pub(super) fn hoist_yields(mut body: Block) -> Result<Block> {
    Hoister::default().block(&mut body).map(|()| body)
}

#[derive(Default)]
struct Hoister {
    /// The statements of the current block so far.
    out: Block,
    depth: u32,
    temporaries: usize,
}

fn has_yield(expression: &mut Expression) -> bool {
    expression.contains(|kind| matches!(kind, ExpressionKind::Yield { .. }))
}

fn negated(condition: Expression) -> Result<Expression> {
    Expression::new(condition.location, ExpressionKind::Not(Box::new(condition)))
}

impl Hoister {
    fn push(&mut self, location: Location, kind: StatementKind) {
        self.out.push(Statement { location, kind });
    }

    /// The statements that `write` adds, as a block of their own.
    fn collect(&mut self, write: impl FnOnce(&mut Self) -> Result<()>) -> Result<Block> {
        let outer = take(&mut self.out);
        self.depth += 1;
        write(self)?;
        self.depth -= 1;
        Ok(replace(&mut self.out, outer))
    }

    /// Creates a temporary variable. Its name is not a valid identifier, so it cannot collide with
    /// the program's own.
    fn new_temporary(&mut self, location: Location) -> Result<Expression> {
        self.temporaries += 1;
        if self.temporaries > TEMPORARIES_MAX {
            return error(location, Problem::TooLarge);
        }
        variable(location, format!("<{}>", self.temporaries).into())
    }

    fn assign(&mut self, target: &Expression, value: Expression) -> Result<()> {
        self.statement(value.location, StatementKind::Assign(vec![target.clone()], value))
    }

    /// Emits an assignment of `expression` to a temporary variable, and replaces the expression
    /// with that variable. Constants stay as they are.
    fn save_in_temporary(&mut self, expression: &mut Expression) -> Result<()> {
        let location = expression.location;
        match &mut expression.kind {
            ExpressionKind::Value(_) | ExpressionKind::Constant(_) => Ok(()),
            ExpressionKind::Starred(_) => error(location, unsupported("yield")),
            _ => {
                let temporary = self.new_temporary(location)?;
                self.assign(&temporary, replace(expression, temporary.clone()))
            }
        }
    }

    fn block(&mut self, block: &mut Block) -> Result<()> {
        let mut statements = take(block).into_iter();
        *block = self.collect(|it| {
            statements.try_for_each(|statement| it.statement(statement.location, statement.kind))
        })?;
        Ok(())
    }

    fn statement(&mut self, location: Location, mut kind: StatementKind) -> Result<()> {
        use StatementKind::{
            Assert, Assign, AugAssign, For, If, Match, Raise, Return, Try, While, With,
        };
        if self.depth > DEPTH_MAX {
            return error(location, Problem::TooDeep);
        }
        match &mut kind {
            StatementKind::Expression(value) => {
                if self.emit_yield(None, value)? {
                    return Ok(());
                }
                self.expression(value)?;
            }
            Assign(targets, value) => {
                if targets.len() == 1 && self.emit_yield(targets.first(), value)? {
                    return Ok(());
                }
                self.expression(value)?;
            }
            AugAssign(target, operator, value) => {
                let pauses = has_yield(value);
                if pauses {
                    target.each_child(&mut |part| self.save_in_temporary(part))?;
                    let mut result = target.clone();
                    self.save_in_temporary(&mut result)?;
                    self.expression(value)?;
                    self.push(location, AugAssign(result.clone(), *operator, value.clone()));
                    return self.assign(target, result);
                }
            }
            Return(Some(value)) | Assert(value, _) => self.expression(value)?,
            Raise(parts) => parts.iter_mut().take(1).try_for_each(|it| self.expression(it))?,
            If(branches, orelse) => self.hoist_if_branches(branches, orelse)?,
            While(condition, body, orelse) => {
                self.block(body)?;
                self.block(orelse)?;
                if has_yield(condition) {
                    return self.while_loop(condition.clone(), take(body), take(orelse));
                }
            }
            For(_, source, body, orelse) => {
                self.expression(source)?;
                self.block(body)?;
                self.block(orelse)?;
            }
            With(manager, _, body) => {
                self.expression(manager)?;
                self.block(body)?;
            }
            Match(subject, cases) => {
                self.expression(subject)?;
                cases.iter_mut().try_for_each(|case| self.block(&mut case.body))?;
            }
            Try(it) => {
                let handlers = it.handlers.iter_mut().map(|handler| &mut handler.body);
                let mut blocks = handlers.chain([&mut it.body, &mut it.orelse, &mut it.finally]);
                blocks.try_for_each(|block| self.block(block))?;
            }
            _ => {}
        }
        self.push(location, kind);
        Ok(())
    }

    /// If `value` is a `yield`, emits `target = value` as a `Yield` statement. Returns whether it
    /// was one.
    fn emit_yield(&mut self, target: Option<&Expression>, value: &mut Expression) -> Result<bool> {
        let ExpressionKind::Yield { value: inner, delegates } = &mut value.kind else {
            return Ok(false);
        };
        self.expression(inner)?;
        let statement =
            Yield { target: target.cloned(), value: (**inner).clone(), delegates: *delegates };
        self.push(value.location, StatementKind::Yield(Box::new(statement)));
        Ok(true)
    }

    /// An `elif` with `yield` in its condition becomes an `if` within `else`.
    fn hoist_if_branches(
        &mut self,
        branches: &mut Vec<(Expression, Block)>,
        orelse: &mut Block,
    ) -> Result<()> {
        if let Some(index) = (1..branches.len()).find(|&index| has_yield(&mut branches[index].0)) {
            let rest = branches.split_off(index);
            let location = rest[0].0.location;
            *orelse = vec![Statement { location, kind: StatementKind::If(rest, take(orelse)) }];
        }
        self.expression(&mut branches[0].0)?;
        branches.iter_mut().try_for_each(|(_, body)| self.block(body))?;
        self.block(orelse)
    }

    /// Rewrites a loop with `yield` in its condition as
    /// `while True: done = not condition; if done: break; body`, followed by `if done: orelse`.
    fn while_loop(&mut self, condition: Expression, body: Block, orelse: Block) -> Result<()> {
        let location = condition.location;
        let done = self.new_temporary(location)?;
        let if_done = |block| StatementKind::If(vec![(done.clone(), block)], Block::new());
        let body = self.collect(|it| {
            it.assign(&done, negated(condition)?)?;
            it.push(location, if_done(vec![Statement { location, kind: StatementKind::Break }]));
            it.out.extend(body);
            Ok(())
        })?;
        let always = Expression::new(location, ExpressionKind::Value(Value::True))?;
        self.push(location, StatementKind::While(always, body, Block::new()));
        self.push(location, if_done(orelse));
        Ok(())
    }

    fn expression(&mut self, expression: &mut Expression) -> Result<()> {
        if !has_yield(expression) {
            return Ok(());
        }
        let location = expression.location;
        let is_or = matches!(expression.kind, ExpressionKind::Or(_));
        match &mut expression.kind {
            ExpressionKind::Yield { .. } => self.save_in_temporary(expression),
            ExpressionKind::And(operands) | ExpressionKind::Or(operands) => {
                let [left, right] = &**operands;
                let result = self.new_temporary(location)?;
                self.assign(&result, left.clone())?;
                let right = self.collect(|it| it.assign(&result, right.clone()))?;
                let condition = if is_or { negated(result.clone())? } else { result.clone() };
                self.push(location, StatementKind::If(vec![(condition, right)], Block::new()));
                *expression = result;
                Ok(())
            }
            ExpressionKind::If(parts) => {
                let [condition, if_true, if_false] = &mut **parts;
                let result = self.new_temporary(location)?;
                self.expression(condition)?;
                let body = self.collect(|it| it.assign(&result, if_true.clone()))?;
                let orelse = self.collect(|it| it.assign(&result, if_false.clone()))?;
                self.push(location, StatementKind::If(vec![(condition.clone(), body)], orelse));
                *expression = result;
                Ok(())
            }
            ExpressionKind::Walrus(parts) => {
                let [_, value] = &mut **parts;
                self.expression(value)
            }
            ExpressionKind::Comprehension(code) => {
                self.expression(&mut std::sync::Arc::make_mut(code).clauses[0].source)
            }
            // A chained comparison may stop before its third operand, so a `yield` from there on
            // cannot be hoisted. The resolver then rejects it.
            ExpressionKind::Compare(operands, _) => {
                if operands[2..].iter_mut().any(has_yield) {
                    Ok(())
                } else {
                    self.in_order(expression)
                }
            }
            // Wrap each part in its own f-string, because Python formats each value before it
            // evaluates the next one.
            ExpressionKind::Format(pieces) if pieces.len() > 1 => {
                for piece in pieces {
                    let value =
                        Expression::new(location, ExpressionKind::Format(vec![piece.clone()]))?;
                    *piece = FormatPart::Value { value, conversion: None, format: None };
                }
                self.in_order(expression)
            }
            _ => self.in_order(expression),
        }
    }

    /// Hoists from an expression that evaluates all its parts from left to right.
    fn in_order(&mut self, expression: &mut Expression) -> Result<()> {
        let mut left = 0;
        expression.each_child(&mut |child| {
            left += usize::from(has_yield(child));
            Ok(())
        })?;
        expression.each_child(&mut |child| {
            left -= usize::from(has_yield(child));
            if left > 0 { self.save_in_temporary(child) } else { self.expression(child) }
        })
    }
}
