//! Parses expressions. Each function reads the operators of one precedence, the lowest first.

use super::{KEYWORDS, Parser, assignable, operator, variable};
use crate::fault::{Outcome, Place, Problem, fault, unsupported};
use crate::lexer::Token;
use crate::syntax::{
    Call, Clause, Comparison, Comprehension, Constant, Expression, Function, Kind, Makes, Operator,
    Statement, StatementKind,
};
use crate::value::Value;
use num_traits::ToPrimitive;
use std::sync::Arc;

/// The signs of operators with two operands by precedence, the lowest first.
const LEVELS: [&[&str]; 6] =
    [&["|"], &["^"], &["&"], &["<<", ">>"], &["+", "-"], &["*", "//", "/", "%"]];

impl Parser {
    /// One expression, or several with commas, which are a tuple.
    pub(super) fn expressions(&mut self) -> Outcome<Expression> {
        let place = self.place();
        let first = self.expression()?;
        if !self.sees(",") {
            return Ok(first);
        }
        let mut parts = vec![first];
        while self.takes(",") {
            let over = matches!(
                self.peek(),
                Token::Newline | Token::End | Token::Sign("=" | ")" | "]" | "}" | ":" | ";")
            );
            if over {
                break;
            }
            parts.push(self.expression()?);
        }
        Expression::new(place, Kind::Tuple(parts))
    }

    pub(super) fn expression(&mut self) -> Outcome<Expression> {
        self.nested(|parser| {
            let place = parser.place();
            if parser.takes("lambda") {
                return parser.lambda(place);
            }
            let value = parser.disjunction()?;
            if parser.sees(":=") {
                return fault(parser.place(), unsupported(":="));
            }
            if !parser.takes("if") {
                return Ok(value);
            }
            let condition = parser.disjunction()?;
            parser.needs("else")?;
            let otherwise = parser.expression()?;
            Expression::new(place, Kind::If(Box::new([condition, value, otherwise])))
        })
    }

    /// A lambda is a function that returns its expression.
    fn lambda(&mut self, place: Place) -> Outcome<Expression> {
        let parameters = self.parameters(":", false)?;
        let value = self.expression()?;
        let body = vec![Statement { place, kind: StatementKind::Return(Some(value)) }];
        let number = self.function(Function { name: "lambda".into(), parameters, body, slots: 0 });
        Expression::new(place, Kind::Lambda(number))
    }

    fn disjunction(&mut self) -> Outcome<Expression> {
        let mut left = self.conjunction()?;
        while self.takes("or") {
            let two = Box::new([left, self.conjunction()?]);
            left = Expression::new(two[0].place, Kind::Or(two))?;
        }
        Ok(left)
    }

    fn conjunction(&mut self) -> Outcome<Expression> {
        let mut left = self.negation()?;
        while self.takes("and") {
            let two = Box::new([left, self.negation()?]);
            left = Expression::new(two[0].place, Kind::And(two))?;
        }
        Ok(left)
    }

    fn negation(&mut self) -> Outcome<Expression> {
        let place = self.place();
        if self.takes("not") {
            let one = Box::new(self.nested(Self::negation)?);
            return Expression::new(place, Kind::Not(one));
        }
        self.comparison()
    }

    fn comparison(&mut self) -> Outcome<Expression> {
        let place = self.place();
        let mut operands = vec![self.operand()?];
        let mut signs = Vec::new();
        while let Some(sign) = self.comparison_sign()? {
            signs.push(sign);
            operands.push(self.operand()?);
        }
        if signs.is_empty() {
            return Ok(operands.remove(0));
        }
        Expression::new(place, Kind::Compare(operands, signs))
    }

    fn comparison_sign(&mut self) -> Outcome<Option<Comparison>> {
        let signs = ["==", "!=", "<=", ">=", "<", ">", "in", "is", "not"];
        let Some(sign) = signs.into_iter().find(|sign| self.takes(sign)) else { return Ok(None) };
        Ok(Some(match sign {
            "==" => Comparison::Equal,
            "!=" => Comparison::Unequal,
            "<=" => Comparison::LessEqual,
            ">=" => Comparison::GreaterEqual,
            "<" => Comparison::Less,
            ">" => Comparison::Greater,
            "in" => Comparison::In,
            "is" if self.takes("not") => Comparison::IsNot,
            "is" => Comparison::Is,
            _ => {
                self.needs("in")?;
                Comparison::NotIn
            }
        }))
    }

    /// An expression without comparisons.
    pub(super) fn operand(&mut self) -> Outcome<Expression> {
        self.binary(0)
    }

    fn binary(&mut self, level: usize) -> Outcome<Expression> {
        let Some(signs) = LEVELS.get(level) else { return self.unary() };
        let mut left = self.binary(level + 1)?;
        while let Some(sign) = signs.iter().find(|sign| self.takes(sign)) {
            let operator = operator(sign).expect("each sign has its operator");
            let two = Box::new([left, self.binary(level + 1)?]);
            left = Expression::new(two[0].place, Kind::Binary(operator, two))?;
        }
        Ok(left)
    }

    fn unary(&mut self) -> Outcome<Expression> {
        let place = self.place();
        let Some(sign) = ["-", "+", "~"].into_iter().find(|sign| self.takes(sign)) else {
            return self.power();
        };
        let one = Box::new(self.nested(Self::unary)?);
        Expression::new(
            place,
            match sign {
                "-" => Kind::Negative(one),
                "+" => Kind::Positive(one),
                _ => Kind::Invert(one),
            },
        )
    }

    fn power(&mut self) -> Outcome<Expression> {
        let base = self.postfix()?;
        if !self.takes("**") {
            return Ok(base);
        }
        let two = Box::new([base, self.nested(Self::unary)?]);
        Expression::new(two[0].place, Kind::Binary(Operator::Power, two))
    }

    fn postfix(&mut self) -> Outcome<Expression> {
        let mut value = self.atom()?;
        loop {
            let place = self.place();
            value = if self.takes(".") {
                let place = self.place();
                let name = self.name()?;
                Expression::new(place, Kind::Attribute(Box::new(value), name))?
            } else if self.takes("(") {
                let (arguments, named) = self.arguments()?;
                let call = Call { function: value, arguments, named };
                Expression::new(call.function.place, Kind::Call(Box::new(call)))?
            } else if self.takes("[") {
                self.subscript(value, place)?
            } else {
                return Ok(value);
            };
        }
    }

    fn subscript(&mut self, of: Expression, place: Place) -> Outcome<Expression> {
        let none = || Expression::new(place, Kind::Value(Value::None));
        let first = if self.sees(":") { none()? } else { self.expressions()? };
        if self.takes("]") {
            return Expression::new(place, Kind::Index(Box::new([of, first])));
        }
        self.needs(":")?;
        let end = if self.sees("]") || self.sees(":") { none()? } else { self.expression()? };
        let stepped = self.takes(":") && !self.sees("]");
        let step = if stepped { self.expression()? } else { none()? };
        self.needs("]")?;
        Expression::new(place, Kind::Slice(Box::new([of, first, end, step])))
    }

    #[allow(clippy::type_complexity, reason = "the two kinds of arguments of a call")]
    fn arguments(&mut self) -> Outcome<(Vec<Expression>, Vec<(Arc<str>, Expression)>)> {
        let (mut arguments, mut named) = (Vec::new(), Vec::new());
        while !self.takes(")") {
            let place = self.place();
            if self.sees("*") || self.sees("**") {
                return fault(place, unsupported("*"));
            }
            let argument = self.expression()?;
            match argument.kind {
                Kind::Name(name, _) if self.takes("=") => named.push((name, self.expression()?)),
                _ if self.sees("for") && arguments.is_empty() && named.is_empty() => {
                    let makes = Makes::Generator;
                    arguments.push(self.comprehension(place, makes, vec![argument])?);
                    self.needs(")")?;
                    break;
                }
                _ if !named.is_empty() => return self.expected("="),
                _ => arguments.push(argument),
            }
            if !self.sees(")") {
                self.needs(",")?;
            }
        }
        Ok((arguments, named))
    }

    fn atom(&mut self) -> Outcome<Expression> {
        let place = self.place();
        let found = self.found();
        let kind = match self.advance() {
            Token::Name(name) => match &*name {
                "None" => Kind::Value(Value::None),
                "True" => Kind::Value(Value::Bool(true)),
                "False" => Kind::Value(Value::Bool(false)),
                word if KEYWORDS.contains(&word) => {
                    return fault(place, Problem::Unexpected { found });
                }
                _ => return variable(place, name),
            },
            Token::Whole(whole) => match whole.to_i64() {
                Some(small) => Kind::Value(Value::Int(small)),
                None => self.constant(Constant::Big(whole)),
            },
            Token::Float(number) => Kind::Value(Value::Float(number)),
            Token::Text(text) => self.texts(text)?,
            Token::Format(text, start) => self.formats(&text, start)?,
            Token::Sign("(") => return self.nested(|parser| parser.parentheses(place)),
            Token::Sign("[") => return self.nested(|parser| parser.list(place)),
            Token::Sign("{") => return self.nested(|parser| parser.braces(place)),
            Token::Sign("*") => return fault(place, unsupported("*")),
            Token::Newline | Token::Indent | Token::Dedent | Token::End => {
                return fault(place, Problem::NeedsValue { found });
            }
            Token::Sign(_) => return fault(place, Problem::Unexpected { found }),
        };
        Expression::new(place, kind)
    }

    pub(super) fn constant(&mut self, constant: Constant) -> Kind {
        let known = self.constants.iter().position(|other| *other == constant);
        Kind::Constant(known.unwrap_or_else(|| {
            self.constants.push(constant);
            self.constants.len() - 1
        }))
    }

    fn parentheses(&mut self, place: Place) -> Outcome<Expression> {
        if self.takes(")") {
            return Expression::new(place, Kind::Tuple(Vec::new()));
        }
        let mut inside = self.expressions()?;
        if self.sees("for") {
            inside = self.comprehension(place, Makes::Generator, vec![inside])?;
        }
        self.needs(")")?;
        inside.place = place;
        Ok(inside)
    }

    fn list(&mut self, place: Place) -> Outcome<Expression> {
        let mut parts = Vec::new();
        while !self.takes("]") {
            parts.push(self.expression()?);
            if parts.len() == 1 && self.sees("for") {
                let list = self.comprehension(place, Makes::List, parts)?;
                self.needs("]")?;
                return Ok(list);
            }
            if !self.sees("]") {
                self.needs(",")?;
            }
        }
        Expression::new(place, Kind::List(parts))
    }

    /// A dictionary or a set.
    fn braces(&mut self, place: Place) -> Outcome<Expression> {
        let (mut parts, mut dict) = (Vec::new(), self.sees("}"));
        while !self.takes("}") {
            let first = parts.is_empty();
            parts.push(self.expression()?);
            dict |= first && self.sees(":");
            if dict {
                self.needs(":")?;
                parts.push(self.expression()?);
            }
            if first && self.sees("for") {
                let makes = if dict { Makes::Dict } else { Makes::Set };
                let made = self.comprehension(place, makes, parts)?;
                self.needs("}")?;
                return Ok(made);
            }
            if !self.sees("}") {
                self.needs(",")?;
            }
        }
        Expression::new(place, if dict { Kind::Dict(parts) } else { Kind::Set(parts) })
    }

    fn comprehension(
        &mut self,
        place: Place,
        makes: Makes,
        elements: Vec<Expression>,
    ) -> Outcome<Expression> {
        let mut clauses = Vec::new();
        while self.takes("for") {
            let target = self.targets()?;
            assignable(&target)?;
            self.needs("in")?;
            let source = self.disjunction()?;
            let mut conditions = Vec::new();
            while self.takes("if") {
                conditions.push(self.disjunction()?);
            }
            clauses.push(Clause { target, source, conditions });
        }
        let comprehension = Comprehension { makes, elements, clauses, slots: 0 };
        Expression::new(place, Kind::Comprehension(Arc::new(comprehension)))
    }
}
