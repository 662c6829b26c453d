//! Arithmetic as in Python: integers of any size, and floats of 64 bits.

use super::Evaluator;
use crate::ast::{ExpressionKind, Operator};
use crate::cost;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::Object;
use crate::value::Value;
use num_bigint::BigInt;
use num_traits::{FromPrimitive, Signed, ToPrimitive, Zero};
use std::cmp::Ordering;

/// The maximum size of an integer, in bits.
const BITS_MAX: u64 = 16_384;
/// Every integer up to this magnitude can be represented exactly as an `f64`.
const EXACT_MAX: u64 = 1 << 53;

/// A number of any kind.
#[derive(Clone, Debug)]
pub(super) enum Number {
    Int(i64),
    Big(BigInt),
    Float(f64),
}

impl Number {
    pub(super) fn big(self) -> Option<BigInt> {
        match self {
            Self::Int(int) => Some(int.into()),
            Self::Big(big) => Some(big),
            Self::Float(_) => None,
        }
    }

    /// The nearest `f64`.
    pub(super) fn to_float(&self) -> Result<f64> {
        match self {
            Self::Int(int) => Ok(*int as f64),
            Self::Big(int) => int
                .to_f64()
                .filter(|number| number.is_finite())
                .ok_or_else(|| Problem::TooLarge.into()),
            Self::Float(number) => Ok(*number),
        }
    }

    fn is_exact(&self) -> bool {
        matches!(self, Self::Int(int) if int.unsigned_abs() <= EXACT_MAX)
    }
}

impl Evaluator<'_> {
    /// The number in a value. A bool is 0 or 1.
    pub(super) fn as_number(&self, value: Value) -> Option<Number> {
        match value {
            Value::Float(number) => Some(Number::Float(number.get())),
            Value::Object(handle) => match self.heap.get(handle) {
                Object::Big(big) => Some(Number::Big(big.clone())),
                _ => None,
            },
            _ => value.as_int().map(Number::Int),
        }
    }

    /// Creates an integer value. Fails if it has more than `BITS_MAX` bits.
    pub(super) fn new_int(&mut self, number: BigInt) -> Result<Value> {
        if let Some(small) = number.to_i64() {
            return Ok(Value::Int(small));
        }
        if number.bits() > BITS_MAX {
            return Err(Problem::TooLarge.into());
        }
        self.spend(1 + number.bits() as usize / cost::NEW_BITS_PER_STEP)?;
        Ok(self.add(Object::Big(number)))
    }

    /// The order of two numbers; `None` if one of the values is not a number. The inner `None`
    /// stands for a comparison with NaN.
    #[allow(clippy::option_option, reason = "two numbers may have no order")]
    pub(super) fn number_order(&self, left: Value, right: Value) -> Option<Option<Ordering>> {
        if let (Some(left), Some(right)) = (left.as_int(), right.as_int()) {
            return Some(Some(left.cmp(&right)));
        }
        Some(match (self.as_number(left)?, self.as_number(right)?) {
            (Number::Float(left), Number::Float(right)) => left.partial_cmp(&right),
            (Number::Float(left), right) => mixed_order(&right.big()?, left).map(Ordering::reverse),
            (left, Number::Float(right)) => mixed_order(&left.big()?, right),
            (left, right) => Some(left.big()?.cmp(&right.big()?)),
        })
    }

    /// `-value` and the like.
    pub(super) fn apply_unary(&mut self, kind: &ExpressionKind, value: Value) -> Result<Value> {
        if let (ExpressionKind::Negative(_), Value::Int(int)) = (kind, value)
            && let Some(negative) = int.checked_neg()
        {
            return Ok(Value::Int(negative));
        }
        let (sign, method) = match kind {
            ExpressionKind::Negative(_) => ("-", "__neg__"),
            ExpressionKind::Positive(_) => ("+", "__pos__"),
            _ => ("~", "__invert__"),
        };
        if let Some(result) = self.call_special(value, method, &[])? {
            return Ok(result);
        }
        let value = self.underlying_builtin(value);
        match (sign, self.as_number(value)) {
            ("-", Some(Number::Float(number))) => Ok(Value::from(-number)),
            ("+", Some(Number::Float(_))) => Ok(value),
            ("~", Some(Number::Float(_))) | (_, None) => self.type_error(sign, value),
            (_, Some(number)) => {
                let int = number.big().expect("it is an integer");
                self.new_int(match sign {
                    "-" => -int,
                    "+" => int,
                    _ => -int - 1,
                })
            }
        }
    }

    /// The result of an operator between two numbers.
    pub(super) fn apply_arithmetic(
        &mut self,
        operator: Operator,
        left: Number,
        right: Number,
    ) -> Result<Option<Value>> {
        let has_float = matches!((&left, &right), (Number::Float(_), _) | (_, Number::Float(_)));
        if operator == Operator::Divide && !has_float && !(left.is_exact() && right.is_exact()) {
            return big_int_quotient(left, right).map(|number| Some(Value::from(number)));
        }
        if has_float
            || operator == Operator::Divide
            || (operator == Operator::Power && right.to_float()? < 0.0)
        {
            let left = left.to_float()?;
            let right = right.to_float()?;
            return Ok(float_arithmetic(operator, left, right)?.map(Value::from));
        }
        let (Some(left), Some(right)) = (left.big(), right.big()) else { return Ok(None) };
        self.spend((left.bits() + right.bits()) as usize / cost::BITS_PER_STEP)?;
        let result = big_int_arithmetic(operator, &left, &right)?;
        result.map(|result| self.new_int(result)).transpose()
    }

    /// The whole part of a float.
    pub(super) fn truncate_float(&mut self, number: f64) -> Result<Value> {
        if number.is_infinite() {
            return raise("OverflowError", "cannot convert float infinity to integer");
        }
        let int = BigInt::from_f64(number.trunc());
        let int = int.ok_or_else(|| Problem::NotANumber { text: format!("{number}") })?;
        self.new_int(int)
    }
}

/// The quotient of large integers, rounded only once.
fn big_int_quotient(left: Number, right: Number) -> Result<f64> {
    let negative = (left.to_float()? < 0.0) != (right.to_float()? < 0.0);
    let left = left.big().unwrap_or_default().abs();
    let right = right.big().unwrap_or_default().abs();
    if right.is_zero() {
        return Err(Problem::Division.into());
    }
    let shift = (right.bits() + 64).saturating_sub(left.bits());
    let scaled = left << shift;
    let inexact = BigInt::from(!(&scaled % &right).is_zero());
    let result = libm::scalbn(Number::Big((scaled / right) | inexact).to_float()?, -(shift as i32));
    Ok(if negative { -result } else { result })
}

/// Computes a power of floats. It uses `libm`, which gives the same bits on every machine.
fn float_power(base: f64, exponent: f64) -> Result<f64> {
    match libm::pow(base, exponent) {
        result if result.is_finite() || !base.is_finite() || !exponent.is_finite() => Ok(result),
        _ if base == 0.0 => Err(Problem::Division.into()),
        result if result.is_nan() => Err(unsupported("complex").into()),
        _ => raise("OverflowError", "Numerical result out of range"),
    }
}

fn mixed_order(int: &BigInt, number: f64) -> Option<Ordering> {
    if number.is_nan() {
        return None;
    }
    let Some(floor) = BigInt::from_f64(number.floor()) else {
        return Some(if number > 0.0 { Ordering::Less } else { Ordering::Greater });
    };
    let fraction = if number.fract() == 0.0 { Ordering::Equal } else { Ordering::Less };
    Some(int.cmp(&floor).then(fraction))
}

/// The fast path for arithmetic on 64-bit integers. Returns `None` on overflow, on a division by 0,
/// and for operators that need the general path.
#[inline]
pub(super) fn small_int_arithmetic(operator: Operator, left: i64, right: i64) -> Option<i64> {
    match operator {
        Operator::Add => left.checked_add(right),
        Operator::Subtract => left.checked_sub(right),
        Operator::Multiply => left.checked_mul(right),
        Operator::FloorDivide => {
            let rounds = left.checked_rem(right)? != 0 && (left < 0) != (right < 0);
            Some(left.checked_div(right)? - i64::from(rounds))
        }
        Operator::Modulo => {
            let rest = left.checked_rem(right)?;
            Some(if rest != 0 && (rest < 0) != (right < 0) { rest + right } else { rest })
        }
        Operator::And => Some(left & right),
        Operator::Or => Some(left | right),
        Operator::Xor => Some(left ^ right),
        Operator::RightShift if right >= 0 => Some(left >> right.min(63)),
        _ => None,
    }
}

fn big_int_arithmetic(operator: Operator, left: &BigInt, right: &BigInt) -> Result<Option<BigInt>> {
    let too_large = || Problem::TooLarge;
    let shift = || right.to_u32().filter(|&shift| u64::from(shift) <= BITS_MAX);
    let result = match operator {
        Operator::Add => left + right,
        Operator::Subtract => left - right,
        Operator::Multiply => left * right,
        Operator::FloorDivide | Operator::Modulo if right.is_zero() => {
            return Err(Problem::Division.into());
        }
        Operator::FloorDivide | Operator::Modulo => {
            let quotient = left / right;
            let rest = left % right;
            let rounds = !rest.is_zero() && rest.is_negative() != right.is_negative();
            match operator {
                Operator::FloorDivide => quotient - i32::from(rounds),
                _ if rounds => rest + right,
                _ => rest,
            }
        }
        Operator::LeftShift | Operator::RightShift if right.is_negative() => {
            return raise("ValueError", "negative shift count");
        }
        Operator::Power => {
            let exponent = right.to_u32().filter(|&exponent| {
                left.bits() <= 1 || left.bits() * u64::from(exponent) <= 2 * BITS_MAX
            });
            match exponent {
                Some(exponent) => left.pow(exponent),
                // Powers of 0, 1 and -1 are small whatever the exponent.
                None if left.bits() <= 1 && !right.bit(0) => left * left,
                None if left.bits() <= 1 => left.clone(),
                None => return Err(Problem::TooLarge.into()),
            }
        }
        Operator::LeftShift => left << shift().ok_or_else(too_large)?,
        Operator::RightShift => match shift() {
            Some(shift) => left >> shift,
            None => BigInt::from(if left.is_negative() { -1 } else { 0 }),
        },
        Operator::And => left & right,
        Operator::Or => left | right,
        Operator::Xor => left ^ right,
        Operator::Divide => return Ok(None),
    };
    Ok(Some(result))
}

/// Applies `operator` to two floats. Returns `None` if floats do not support it.
fn float_arithmetic(operator: Operator, left: f64, right: f64) -> Result<Option<f64>> {
    let divides = matches!(operator, Operator::Divide | Operator::FloorDivide | Operator::Modulo);
    if divides && right == 0.0 {
        return Err(Problem::Division.into());
    }
    Ok(Some(match operator {
        Operator::Add => left + right,
        Operator::Subtract => left - right,
        Operator::Multiply => left * right,
        Operator::Divide => left / right,
        Operator::Power => float_power(left, right)?,
        Operator::FloorDivide => float_divmod(left, right).0,
        Operator::Modulo => float_divmod(left, right).1,
        _ => return Ok(None),
    }))
}

/// The rounded quotient and the remainder, with the same signs as in Python.
fn float_divmod(left: f64, right: f64) -> (f64, f64) {
    let mut rest = left % right;
    let mut quotient = (left - rest) / right;
    if rest == 0.0 {
        rest = 0.0_f64.copysign(right);
    } else if (right < 0.0) != (rest < 0.0) {
        rest += right;
        quotient -= 1.0;
    }
    if quotient == 0.0 {
        return (0.0_f64.copysign(left / right), rest);
    }
    let floor = quotient.floor();
    (if quotient - floor > 0.5 { floor + 1.0 } else { floor }, rest)
}
