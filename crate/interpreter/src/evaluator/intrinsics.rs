//! The native helper functions that the standard library uses for what Python alone cannot do.
//! Their arguments may come from a program, so they are validated.

use super::Evaluator;
use crate::cost;
use crate::error::{Problem, Result, unsupported};
use crate::heap::{Dict, Handle, Instance, Object};
use crate::value::{Builtin, Value};
use sha2::{Digest, Sha256, Sha512};

impl Evaluator<'_> {
    pub(super) fn intrinsic(&mut self, function: Builtin, args: &[Value]) -> Result<Value> {
        match (function, args) {
            (Builtin::Annotated, &[function]) => self.annotated_class(function),
            (Builtin::Attributes, &[object]) => {
                self.complete_fields(object)?;
                self.new_namespace(self.own_attributes(object).to_vec())
            }
            (Builtin::Bind, &[function, receiver]) => {
                Ok(self.add(Object::BoundMethod(receiver, function)))
            }
            (Builtin::ChangedByHandler, &[name]) => {
                Err(Problem::ChangedByHandler { name: self.str(name)? }.into())
            }
            (Builtin::Clone, &[value]) => self.shallow_copy(value),
            (Builtin::Digest, &[name, text]) => self.hash_bytes(name, text),
            (Builtin::Identity, &[value]) => Ok(self
                .mutable_handle(value)
                .map_or(Value::None, |handle| Value::Int(handle.index() as i64))),
            (Builtin::Initializer, &[Value::Object(plan)]) => {
                Ok(self.add(Object::Initializer(plan)))
            }
            (Builtin::Libm, &[name, Value::Float(x)]) => {
                Ok(Value::from(libm_function(&self.str(name)?)(x.get())))
            }
            (Builtin::New, &[class, ref plain @ ..]) => {
                self.new_instance(class, plain.first().copied())
            }
            (Builtin::Node, []) => Ok(Value::Object(self.me)),
            (Builtin::Plain, &[value]) => Ok(self.underlying_builtin(value)),
            (Builtin::Random, &[Value::Int(state)]) => Ok(random_bits(split_mix(state))),
            (Builtin::Random, [Value::None]) => Ok(random_bits(self.host.random()?)),
            (Builtin::Random, []) => match self.seed {
                Some(state) => {
                    *state = state.wrapping_add(1);
                    Ok(random_bits(split_mix(*state)))
                }
                None => Ok(random_bits(self.host.random()?)),
            },
            (Builtin::Seed, &[state]) => {
                *self.seed = state.as_int();
                Ok(Value::None)
            }
            (Builtin::Select, &[object, names]) => {
                let mut values = self.collect_items(names)?;
                for value in &mut values {
                    *value =
                        self.load_attribute(object, &self.validate_identifier("getattr", *value)?)?;
                }
                Ok(self.add(Object::Tuple(values)))
            }
            (Builtin::Send, &[generator, value]) => {
                self.as_iterator("send", generator).and_then(|it| self.send_or_stop(it, Ok(value)))
            }
            (Builtin::Storage, []) => Ok(self.library_storage()),
            (Builtin::Store, &[object, name, value]) => self
                .store_attribute(object, &self.validate_identifier("setattr", name)?, value)
                .map(|()| Value::None),
            (Builtin::Throw, &[generator, exception]) => self
                .as_iterator("throw", generator)
                .and_then(|it| self.send_or_stop(it, Err(exception))),
            (Builtin::Unsupported, &[feature]) => Err(unsupported(&self.str(feature)?).into()),
            (Builtin::Utf8, &[text]) => {
                let bytes: String = self.str(text)?.bytes().map(char::from).collect();
                self.new_str(bytes)
            }
            _ => self.type_error(function.name(), args.last().copied().unwrap_or(Value::None)),
        }
    }

    /// Hashes `text` with the algorithm `name`, such as `sha256`. In `text` and in the result, each
    /// character stands for a byte.
    fn hash_bytes(&mut self, name: Value, text: Value) -> Result<Value> {
        let bytes: Vec<u8> = self.str(text)?.chars().map(|byte| byte as u8).collect();
        self.spend(bytes.len() / cost::BYTES_PER_STEP)?;
        match digest(&self.str(name)?, &bytes) {
            Some(hash) => self.new_str(hash.into_iter().map(char::from).collect::<String>()),
            None => self.type_error("hashlib", name),
        }
    }

    /// The dictionary in which library modules keep their state for this node. It is created on
    /// first use, in an extra slot after the program's global variables.
    fn library_storage(&mut self) -> Value {
        if let Object::Frame(slots, _) = self.heap.get(self.globals)
            && let Some(&Some(storage)) = slots.get(self.program.global_names().len())
        {
            return storage;
        }
        let storage = self.add(Object::Dict(Dict::default()));
        if let Object::Frame(slots, _) = self.heap.get_mut(self.globals) {
            slots.push(Some(storage));
        }
        storage
    }

    /// The class that the first annotation of a function names, for `singledispatch`.
    fn annotated_class(&self, function: Value) -> Result<Value> {
        let Some(&Object::Function(id, ..)) = self.as_object(function) else {
            return self.type_error("register", function);
        };
        let parameters = &self.function_code(id).parameters;
        let name = parameters
            .iter()
            .find_map(|parameter| parameter.annotation.as_deref())
            .unwrap_or_default();
        self.find_class(name).map_err(|_| unsupported("register").into())
    }

    /// The handle of `value`, if it is a mutable object of this heap.
    pub(super) fn mutable_handle(&self, value: Value) -> Option<Handle> {
        let mutable = matches!(
            self.as_object(value)?,
            Object::List(_)
                | Object::Dict(_)
                | Object::Set(_)
                | Object::Record(..)
                | Object::Instance(_)
        );
        value.as_handle().filter(|&handle| mutable && !self.heap.is_frozen(handle))
    }

    fn shallow_copy(&mut self, value: Value) -> Result<Value> {
        let Some(handle) = self.mutable_handle(value) else { return Ok(value) };
        self.complete_fields(value)?;
        self.spend(
            self.builtin_len(value).unwrap_or(0) as usize + self.own_attributes(value).len(),
        )?;
        let mut copy = self.heap.get(handle).clone();
        if let Object::Instance(Instance { plain: Some(plain), .. }) = &mut copy {
            *plain = self.shallow_copy(*plain)?;
        }
        Ok(self.add(copy))
    }
}

/// Hashes `bytes` with the `hashlib` algorithm `name`. Returns `None` if that algorithm is
/// unsupported.
fn digest(name: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    match name {
        "sha256" => Some(Sha256::digest(bytes).to_vec()),
        "sha512" => Some(Sha512::digest(bytes).to_vec()),
        _ => None,
    }
}

/// The `libm` function with this name. Unlike the platform's math library, `libm` gives the same
/// bits on every machine.
fn libm_function(name: &str) -> fn(f64) -> f64 {
    match name {
        "cos" => libm::cos,
        "exp" => libm::exp,
        "log" => libm::log,
        "log10" => libm::log10,
        "log2" => libm::log2,
        "sin" => libm::sin,
        "sqrt" => libm::sqrt,
        _ => unreachable!("math.py asks for no other"),
    }
}

/// Keeps the top 53 of 64 random bits, which is the precision of a float.
fn random_bits(bits: u64) -> Value {
    Value::Int((bits >> 11) as i64)
}

/// The output of `SplitMix64` at an index (Steele, Lea and Flood, 2014).
fn split_mix(index: i64) -> u64 {
    let bits = (index as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}
