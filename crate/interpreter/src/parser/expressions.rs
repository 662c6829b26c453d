//! Parses expressions. Each function reads the operators of one precedence, the lowest first.

use super::{KEYWORDS, Parser, binary_operator, variable};
use crate::ast::{
    Binding, Call, Clause, Comparison, Comprehension, ComprehensionKind, Constant, Expression,
    ExpressionKind, Function, Operator, Statement, StatementKind, Storage,
};
use crate::error::{Location, Problem, Result, error, unsupported};
use crate::lexer::Token;
use crate::library::Module;
use crate::value::{Builtin, Value};
use num_traits::ToPrimitive;
use std::sync::Arc;

/// The symbols of the binary operators, grouped by precedence, the lowest first.
const PRECEDENCE_LEVELS: [&[&str]; 6] =
    [&["|"], &["^"], &["&"], &["<<", ">>"], &["+", "-"], &["*", "//", "/", "%"]];

impl Parser {
    /// Parses a `yield` or a list of expressions, as allowed in parentheses and on the right side
    /// of an assignment.
    pub(super) fn yield_or_expressions(&mut self) -> Result<Expression> {
        let location = self.location();
        if !self.eat("yield") {
            return self.expression_list();
        }
        if !self.scope.is_function {
            return error(location, Problem::OutsideFunction { word: "yield" });
        }
        self.scope.yields = true;
        let delegates = self.eat("from");
        let value = if !delegates && (self.at_statement_end() || self.next_is(")")) {
            Expression::new(location, ExpressionKind::Value(Value::None))?
        } else {
            self.expression_list()?
        };
        Expression::new(location, ExpressionKind::Yield { value: Box::new(value), delegates })
    }

    /// One expression, or several with commas, which are a tuple.
    pub(super) fn expression_list(&mut self) -> Result<Expression> {
        let location = self.location();
        let first = self.starred_or(Self::expression)?;
        if !self.next_is(",") {
            return Ok(first);
        }
        let mut parts = vec![first];
        while self.eat(",") {
            let is_at_end = matches!(
                self.peek(),
                Token::Newline | Token::End | Token::Symbol("=" | ")" | "]" | "}" | ":" | ";")
            );
            if is_at_end {
                break;
            }
            parts.push(self.starred_or(Self::expression)?);
        }
        Expression::new(location, ExpressionKind::Tuple(parts))
    }

    /// Parses an optional `*`, followed by the expression that `read` parses.
    pub(super) fn starred_or(
        &mut self,
        read: fn(&mut Self) -> Result<Expression>,
    ) -> Result<Expression> {
        let location = self.location();
        if !self.eat("*") {
            return read(self);
        }
        Expression::new(location, ExpressionKind::Starred(Box::new(read(self)?)))
    }

    pub(super) fn expression(&mut self) -> Result<Expression> {
        self.nested(|parser| {
            let location = parser.location();
            if parser.eat("lambda") {
                return parser.lambda(location);
            }
            if *parser.peek_second() == Token::Symbol(":=") {
                let target = parser.bound_name()?;
                parser.advance();
                let parts = Box::new([target, parser.expression()?]);
                return Expression::new(location, ExpressionKind::Walrus(parts));
            }
            let value = parser.disjunction()?;
            if !parser.eat("if") {
                return Ok(value);
            }
            let condition = parser.disjunction()?;
            parser.expect("else")?;
            let orelse = parser.expression()?;
            Expression::new(location, ExpressionKind::If(Box::new([condition, value, orelse])))
        })
    }

    /// Parses a lambda, as a function whose only statement returns the expression.
    fn lambda(&mut self, location: Location) -> Result<Expression> {
        let parameters = self.parameters(":", false)?;
        let code = self.function_body(|parser| {
            let kind = StatementKind::Return(Some(parser.expression()?));
            Ok(vec![Statement { location, kind }])
        })?;
        let number = self.add_function(Function { name: "<lambda>".into(), parameters, ..code });
        Expression::new(location, ExpressionKind::Lambda(number))
    }

    fn disjunction(&mut self) -> Result<Expression> {
        let mut left = self.conjunction()?;
        while self.eat("or") {
            let operands = Box::new([left, self.conjunction()?]);
            left = Expression::new(operands[0].location, ExpressionKind::Or(operands))?;
        }
        Ok(left)
    }

    fn conjunction(&mut self) -> Result<Expression> {
        let mut left = self.negation()?;
        while self.eat("and") {
            let operands = Box::new([left, self.negation()?]);
            left = Expression::new(operands[0].location, ExpressionKind::And(operands))?;
        }
        Ok(left)
    }

    fn negation(&mut self) -> Result<Expression> {
        let location = self.location();
        if self.eat("not") {
            let operand = Box::new(self.nested(Self::negation)?);
            return Expression::new(location, ExpressionKind::Not(operand));
        }
        self.comparison()
    }

    fn comparison(&mut self) -> Result<Expression> {
        let location = self.location();
        let mut operands = vec![self.operand()?];
        let mut signs = Vec::new();
        while let Some(sign) = self.comparison_sign()? {
            signs.push(sign);
            operands.push(self.operand()?);
        }
        if signs.is_empty() {
            return Ok(operands.remove(0));
        }
        Expression::new(location, ExpressionKind::Compare(operands, signs))
    }

    fn comparison_sign(&mut self) -> Result<Option<Comparison>> {
        let signs = ["==", "!=", "<=", ">=", "<", ">", "in", "is", "not"];
        let Some(sign) = signs.into_iter().find(|sign| self.eat(sign)) else { return Ok(None) };
        Ok(Some(match sign {
            "==" => Comparison::Equal,
            "!=" => Comparison::NotEqual,
            "<=" => Comparison::LessEqual,
            ">=" => Comparison::GreaterEqual,
            "<" => Comparison::Less,
            ">" => Comparison::Greater,
            "in" => Comparison::In,
            "is" if self.eat("not") => Comparison::IsNot,
            "is" => Comparison::Is,
            _ => {
                self.expect("in")?;
                Comparison::NotIn
            }
        }))
    }

    /// An expression without comparisons.
    pub(super) fn operand(&mut self) -> Result<Expression> {
        self.binary(0)
    }

    fn binary(&mut self, level: usize) -> Result<Expression> {
        let Some(signs) = PRECEDENCE_LEVELS.get(level) else { return self.unary() };
        let mut left = self.binary(level + 1)?;
        while let Some(sign) = signs.iter().find(|sign| self.eat(sign)) {
            let operator = binary_operator(sign).expect("each sign has its operator");
            let operands = Box::new([left, self.binary(level + 1)?]);
            left =
                Expression::new(operands[0].location, ExpressionKind::Binary(operator, operands))?;
        }
        Ok(left)
    }

    pub(super) fn unary(&mut self) -> Result<Expression> {
        let location = self.location();
        let Some(sign) = ["-", "+", "~"].into_iter().find(|sign| self.eat(sign)) else {
            return self.power();
        };
        let operand = Box::new(self.nested(Self::unary)?);
        Expression::new(
            location,
            match sign {
                "-" => ExpressionKind::Negative(operand),
                "+" => ExpressionKind::Positive(operand),
                _ => ExpressionKind::Invert(operand),
            },
        )
    }

    fn power(&mut self) -> Result<Expression> {
        if self.next_is("await") {
            return error(self.location(), unsupported("await"));
        }
        let base = self.postfix()?;
        if !self.eat("**") {
            return Ok(base);
        }
        let operands = Box::new([base, self.nested(Self::unary)?]);
        Expression::new(operands[0].location, ExpressionKind::Binary(Operator::Power, operands))
    }

    fn postfix(&mut self) -> Result<Expression> {
        let mut value = self.atom()?;
        loop {
            let location = self.location();
            value = if self.eat(".") {
                let location = self.location();
                let name = self.name()?;
                Expression::new(location, ExpressionKind::Attribute(Box::new(value), name))?
            } else if self.eat("(") {
                let (arguments, named) = self.arguments()?;
                let call = Call::new(value, arguments, named);
                Expression::new(call.function.location, ExpressionKind::Call(Box::new(call)))?
            } else if self.eat("[") {
                self.subscript(value, location)?
            } else {
                return Ok(value);
            };
        }
    }

    fn subscript(&mut self, object: Expression, location: Location) -> Result<Expression> {
        let none = || Expression::new(location, ExpressionKind::Value(Value::None));
        let first = if self.next_is(":") { none()? } else { self.expression_list()? };
        if self.eat("]") {
            return Expression::new(location, ExpressionKind::Subscript(Box::new([object, first])));
        }
        self.expect(":")?;
        let end = if self.next_is("]") || self.next_is(":") { none()? } else { self.expression()? };
        let stepped = self.eat(":") && !self.next_is("]");
        let step = if stepped { self.expression()? } else { none()? };
        self.expect("]")?;
        Expression::new(location, ExpressionKind::Slice(Box::new([object, first, end, step])))
    }

    #[allow(clippy::type_complexity, reason = "the two kinds of arguments of a call")]
    pub(super) fn arguments(&mut self) -> Result<(Vec<Expression>, Vec<(Arc<str>, Expression)>)> {
        let mut arguments = Vec::new();
        let mut named = Vec::new();
        while !self.eat(")") {
            let location = self.location();
            let is_mapping = self.eat("**");
            let argument = self.starred_or(Self::expression)?;
            match argument.kind {
                _ if is_mapping => named.push(("**".into(), argument)),
                ExpressionKind::Starred(_) => arguments.push(argument),
                ExpressionKind::Name(name, _) if named.iter().any(|(other, _)| *other == name) => {
                    return error(location, Problem::Unexpected { found: name.to_string() });
                }
                ExpressionKind::Name(name, _) if self.eat("=") => {
                    named.push((name, self.expression()?));
                }
                _ if self.next_is("for") && arguments.is_empty() && named.is_empty() => {
                    let kind = ComprehensionKind::Generator;
                    arguments.push(self.comprehension(location, kind, vec![argument])?);
                    self.expect(")")?;
                    break;
                }
                _ if !named.is_empty() => return self.expected_error("="),
                _ => arguments.push(argument),
            }
            if !self.next_is(")") {
                self.expect(",")?;
            }
        }
        Ok((arguments, named))
    }

    fn atom(&mut self) -> Result<Expression> {
        let location = self.location();
        let found = self.next_token_text();
        let kind = match self.advance() {
            Token::Name(name) => match &*name {
                "None" => ExpressionKind::Value(Value::None),
                "True" => ExpressionKind::Value(Value::True),
                "False" => ExpressionKind::Value(Value::False),
                word if KEYWORDS.contains(&word) => {
                    return error(location, Problem::Unexpected { found });
                }
                _ => return variable(location, self.mangle(name)),
            },
            Token::Int(int) => match int.to_i64() {
                Some(small) => ExpressionKind::Value(Value::Int(small)),
                None => self.constant(Constant::Big(int)),
            },
            Token::Float(number) => ExpressionKind::Value(Value::from(number)),
            Token::Str(text) => self.adjacent_strings(text)?,
            Token::Format(text, start) => self.f_string(&text, start)?,
            Token::Symbol("(") => return self.nested(|parser| parser.parentheses(location)),
            Token::Symbol("[") => return self.nested(|parser| parser.list(location)),
            Token::Symbol("{") => return self.nested(|parser| parser.dict_or_set(location)),
            Token::Symbol("...") => ExpressionKind::Value(Value::Builtin(Builtin::Ellipsis)),
            Token::Bytes(text) => self.bytes_literal(location, text)?,
            Token::Newline | Token::Indent | Token::Dedent | Token::End => {
                return error(location, Problem::NeedsValue { found });
            }
            Token::Symbol(_) => return error(location, Problem::Unexpected { found }),
        };
        Expression::new(location, kind)
    }

    /// A literal such as `b'a'` is a call of `_bytes`, because `bytes` is a class of the library.
    fn bytes_literal(&mut self, location: Location, text: String) -> Result<ExpressionKind> {
        let name = "_bytes";
        let binding = Binding::Library(Module::BUILTINS.slot(name).expect("it is defined") as u32);
        let function = Expression::new(location, ExpressionKind::Name(name.into(), binding))?;
        let arguments = vec![Expression::new(location, self.constant(Constant::Str(text)))?];
        Ok(ExpressionKind::Call(Box::new(Call::new(function, arguments, Vec::new()))))
    }

    pub(super) fn constant(&mut self, constant: Constant) -> ExpressionKind {
        let known = self.constants.iter().position(|other| *other == constant);
        ExpressionKind::Constant(known.unwrap_or_else(|| {
            self.constants.push(constant);
            self.constants.len() - 1
        }))
    }

    fn parentheses(&mut self, location: Location) -> Result<Expression> {
        if self.eat(")") {
            return Expression::new(location, ExpressionKind::Tuple(Vec::new()));
        }
        let mut inside = self.yield_or_expressions()?;
        if self.next_is("for") {
            inside = self.comprehension(location, ComprehensionKind::Generator, vec![inside])?;
        }
        self.expect(")")?;
        inside.location = location;
        Ok(inside)
    }

    fn list(&mut self, location: Location) -> Result<Expression> {
        let mut parts = Vec::new();
        while !self.eat("]") {
            parts.push(self.starred_or(Self::expression)?);
            if parts.len() == 1 && self.next_is("for") {
                let list = self.comprehension(location, ComprehensionKind::List, parts)?;
                self.expect("]")?;
                return Ok(list);
            }
            if !self.next_is("]") {
                self.expect(",")?;
            }
        }
        Expression::new(location, ExpressionKind::List(parts))
    }

    /// A dictionary or a set.
    fn dict_or_set(&mut self, location: Location) -> Result<Expression> {
        let mut parts = Vec::new();
        let mut dict = self.next_is("}");
        while !self.eat("}") {
            let first = parts.is_empty();
            if (first || dict) && self.eat("**") {
                dict = true;
                let other = ExpressionKind::Starred(Box::new(self.operand()?));
                for kind in [other, ExpressionKind::Value(Value::None)] {
                    parts.push(Expression::new(location, kind)?);
                }
                if !self.next_is("}") {
                    self.expect(",")?;
                }
                continue;
            }
            parts.push(self.starred_or(Self::expression)?);
            dict |= first && self.next_is(":");
            if dict {
                self.expect(":")?;
                parts.push(self.expression()?);
            }
            if first && self.next_is("for") {
                let kind = if dict { ComprehensionKind::Dict } else { ComprehensionKind::Set };
                let result = self.comprehension(location, kind, parts)?;
                self.expect("}")?;
                return Ok(result);
            }
            if !self.next_is("}") {
                self.expect(",")?;
            }
        }
        Expression::new(
            location,
            if dict { ExpressionKind::Dict(parts) } else { ExpressionKind::Set(parts) },
        )
    }

    fn comprehension(
        &mut self,
        location: Location,
        kind: ComprehensionKind,
        elements: Vec<Expression>,
    ) -> Result<Expression> {
        let mut clauses = Vec::new();
        while self.eat("for") {
            let target = self.targets()?;
            self.expect("in")?;
            let source = self.disjunction()?;
            let mut conditions = Vec::new();
            while self.eat("if") {
                conditions.push(self.disjunction()?);
            }
            clauses.push(Clause { target, source, conditions });
        }
        self.scope.has_closure |= kind == ComprehensionKind::Generator;
        let comprehension = Comprehension {
            module: self.module,
            kind,
            elements,
            clauses,
            slots: 0,
            storage: Storage::default(),
        };
        Expression::new(location, ExpressionKind::Comprehension(Arc::new(comprehension)))
    }
}
