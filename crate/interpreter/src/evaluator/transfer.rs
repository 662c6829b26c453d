//! Copies values out of the heap as [`Data`], and back in. A class is referred to by name instead
//! of being copied, so it must be a global variable of the program or of an imported module, a
//! collection, or the class of client commands.

use super::Evaluator;
use super::attributes::{ATTRIBUTES_MAX, DICT_OWNER_ATTRIBUTE};
use crate::data::{Arguments, Data};
use crate::error::{Problem, Result, raise};
use crate::heap::{Attributes, Dict, Object};
use crate::library::{self, Module};

use crate::value::{Builtin, Value};
use num_traits::ToPrimitive;
use std::sync::Arc;

impl Evaluator<'_> {
    /// Copies `value` out of the heap as [`Data`]. Fails for values that cannot leave the program,
    /// such as functions and `me`.
    pub(crate) fn export(&mut self, value: Value) -> Result<Data> {
        self.spend(1)?;
        let handle = match value {
            Value::None => return Ok(Data::None),
            Value::False => return Ok(Data::Bool(false)),
            Value::True => return Ok(Data::Bool(true)),
            Value::Int(int) => return Ok(Data::Int(int)),
            Value::Float(number) => return Ok(Data::Float(number.get())),
            _ if self.native_type(value).is_some() => {
                return self.export_class(value).map(Data::Name);
            }
            Value::Builtin(_) => return self.type_error("send", value),
            Value::Object(handle) => handle,
        };
        match self.heap.get(handle) {
            Object::Str(text) => {
                let text = String::from(&**text);
                self.spend(text.len() / 16)?;
                Ok(Data::Text(text))
            }
            Object::List(items) => {
                let items = items.clone();
                self.export_all(items).map(Data::List)
            }
            Object::Tuple(items) => {
                let items = items.clone();
                self.export_all(items).map(Data::Tuple)
            }
            Object::Set(set) => {
                let immutable = set.immutable;
                let set = Data::Set(self.export_all(set.first_elements(set.len()))?);
                Ok(if immutable { Data::call_of("frozenset", vec![set]) } else { set })
            }
            Object::Instance(_) => self.nested(|inner| inner.export_instance(value)),
            Object::Dict(dict) => {
                let (keys, values) = dict.entries().unzip();
                let keys = self.export_all(keys)?;
                let values = self.export_all(values)?;
                Ok(Data::Dict(keys.into_iter().zip(values).collect()))
            }
            Object::Record(kind, fields) if handle != self.me => {
                Ok(Data::Record(kind, self.export_attributes(fields.clone())?))
            }
            Object::Big(int) => match int.to_i64() {
                Some(small) => Ok(Data::Int(small)),
                None => Ok(Data::big_int(self.repr(value)?)),
            },
            Object::Range(range) => {
                let arguments = &range[..if range[2] == 1 { 2 } else { 3 }];
                Ok(Data::call_of("range", arguments.iter().copied().map(Data::Int).collect()))
            }
            _ => self.type_error("send", value),
        }
    }

    fn export_all(&mut self, values: Vec<Value>) -> Result<Vec<Data>> {
        // Charge a step for each value before allocating, because a long list that contains itself
        // would otherwise allocate at every level. The loop refunds that step, since `export`
        // charges it again.
        self.spend(values.len())?;
        let mut exported = Vec::with_capacity(values.len());
        for value in values {
            self.steps += 1;
            exported.push(self.nested(|inner| inner.export(value))?);
        }
        Ok(exported)
    }

    fn export_attributes(&mut self, attributes: Attributes) -> Result<Vec<(String, Data)>> {
        self.spend(attributes.iter().map(|(name, _)| name.len() / 16).sum())?;
        let values = self.export_all(attributes.iter().map(|&(_, value)| value).collect())?;
        Ok(attributes.into_iter().map(|(name, _)| String::from(&*name)).zip(values).collect())
    }

    fn export_class(&mut self, class: Value) -> Result<String> {
        let name = self.defined_name(class).unwrap_or_default().to_owned();
        self.spend(name.len() / 16 + self.program.global_names().len() / 64)?;
        if self.find_class(&name).ok() == Some(class) {
            return Ok(name);
        }
        raise("TypeError", &format!("cannot copy '{name}': define it at the top level"))
    }

    fn export_instance(&mut self, value: Value) -> Result<Data> {
        if let Some(owner) = self.own_attribute(value, DICT_OWNER_ATTRIBUTE) {
            let entries = self.export_attributes(self.own_attributes(owner).to_vec())?;
            return Ok(Data::Dict(
                entries.into_iter().map(|(name, it)| (Data::Text(name), it)).collect(),
            ));
        }
        let class = self.export_class(self.type_of(value)?)?;
        if let Some(member) = self.member_name(value) {
            self.spend(member.len() / 16)?;
            return Ok(Data::Name(format!("{class}.{member}")));
        }
        let (plain, attributes) = self.instance_state(value);
        let state = Arguments {
            values: self.export_all(Vec::from_iter(plain))?,
            named: self.export_attributes(attributes)?,
        };
        Ok(Data::Instance(class, Box::new(state)))
    }

    /// The name of a member of an enumeration.
    pub(super) fn member_name(&self, value: Value) -> Option<Arc<str>> {
        self.as_str(self.own_attribute(value, "_name_")?)
    }

    /// The names of the items, if the class is a named tuple.
    fn tuple_fields(&self, class: Value) -> Option<Vec<Arc<str>>> {
        let names = self
            .lookup_in_class(class, "_fields")
            .filter(|_| self.native_type(class) == Some(Builtin::Tuple))?;
        let Object::Tuple(names) = self.as_object(names)? else { return None };
        names.iter().take(ATTRIBUTES_MAX).map(|&name| self.as_str(name)).collect()
    }

    /// The plain value and the attributes of an instance. The items of a named tuple are
    /// attributes.
    pub(super) fn instance_state(&self, value: Value) -> (Option<Value>, Attributes) {
        let attributes = self.own_attributes(value).to_vec();
        let names = self.type_of(value).ok().and_then(|class| self.tuple_fields(class));
        match (names, self.as_object(self.underlying_builtin(value))) {
            (Some(names), Some(Object::Tuple(items))) => {
                (None, names.into_iter().zip(items.iter().copied()).chain(attributes).collect())
            }
            _ => (self.instance(value).and_then(|instance| instance.plain), attributes),
        }
    }

    pub(super) fn find_class(&self, name: &str) -> Result<Value> {
        let Object::Frame(globals, _) = self.heap.get(self.globals) else {
            unreachable!("variables are in frames")
        };
        let imported =
            globals.iter().flatten().filter_map(|&value| match self.as_object(value)? {
                Object::Module(module) => Some(*module),
                _ => None,
            });
        let library = [Module::BUILTINS, Module::COLLECTIONS]
            .into_iter()
            .chain(imported)
            .chain([Module::BIVOUAC])
            .filter(|_| !library::is_private(name))
            .filter_map(|module| Some(module.value(module.slot(name)?)));
        let mut candidates = globals
            .iter()
            .flatten()
            .copied()
            .chain(Builtin::named(name).map(Value::Builtin))
            .chain(library);
        let class = candidates.find(|&value| {
            self.native_type(value).is_some() && self.defined_name(value) == Some(name)
        });
        class.ok_or_else(|| Problem::UnknownName { name: name.into() }.into())
    }

    /// Copies `data` into the heap.
    pub(crate) fn import_data(&mut self, data: &Data) -> Result<Value> {
        let object = match data {
            Data::None => return Ok(Value::None),
            Data::Bool(truth) => return Ok(Value::from(*truth)),
            Data::Int(int) => return Ok(Value::Int(*int)),
            Data::Float(number) => return Ok(Value::from(*number)),
            Data::Text(text) => Object::Str((&**text).into()),
            Data::List(items) => Object::List(self.import_all(items)?),
            Data::Tuple(items) => Object::Tuple(self.import_all(items)?),
            Data::Set(items) => {
                return self.import_all(items).and_then(|items| self.new_set(items));
            }
            Data::Dict(pairs) => {
                let dict = self.heap.add(Object::Dict(Dict::default()));
                for (key, value) in pairs {
                    let key = self.import_data(key)?;
                    let value = self.import_data(value)?;
                    self.insert(dict, key, value)?;
                }
                return Ok(Value::Object(dict));
            }
            Data::Record(kind, fields) => Object::Record(kind, self.import_attributes(fields)?),
            Data::Instance(class, state) => {
                return self.nested(|inner| inner.import_instance(class, state));
            }
            Data::Name(name) => {
                return match name.split_once('.') {
                    Some((class, member)) => {
                        self.load_attribute(self.find_class(class)?, &member.into())
                    }
                    None => self.find_class(name),
                };
            }
        };
        Ok(self.add(object))
    }

    /// A record from its type and its fields.
    pub(crate) fn import_record(
        &mut self,
        kind: &'static str,
        fields: Vec<(&str, &Data)>,
    ) -> Result<Value> {
        let mut attributes = Vec::with_capacity(fields.len());
        for (name, data) in fields {
            attributes.push((name.into(), self.import_data(data)?));
        }
        Ok(self.add(Object::Record(kind, attributes)))
    }

    /// Sets a field of `me`.
    pub(crate) fn import_field(&mut self, name: &str, data: &Data) -> Result<()> {
        self.import_data(data).map(|value| self.set_field(self.me, &name.into(), value))
    }

    fn import_all(&mut self, items: &[Data]) -> Result<Vec<Value>> {
        let mut values = Vec::with_capacity(items.len());
        for item in items {
            values.push(self.import_data(item)?);
        }
        Ok(values)
    }

    fn import_attributes(&mut self, fields: &[(String, Data)]) -> Result<Attributes> {
        let mut attributes = Vec::with_capacity(fields.len());
        for (name, data) in fields {
            attributes.push(((&**name).into(), self.import_data(data)?));
        }
        Ok(attributes)
    }

    fn import_instance(&mut self, name: &str, state: &Arguments) -> Result<Value> {
        let class = self.find_class(name)?;
        let mut values = self.import_all(&state.values)?;
        let mut attributes = self.import_attributes(&state.named)?;
        if let Value::Builtin(builtin) = class {
            return self.call_builtin(builtin, &values, &attributes);
        }
        if let Some(fields) = self.tuple_fields(class) {
            let items = fields.iter().map(|field| {
                let index = attributes.iter().position(|(known, _)| known == field);
                let missing =
                    || Problem::MissingArgument { function: name.into(), name: field.to_string() };
                Ok(attributes.remove(index.ok_or_else(missing)?).1)
            });
            values = vec![self.add(Object::Tuple(items.collect::<Result<_>>()?))];
        }
        let instance = self.new_instance(class, values.pop())?;
        for (name, value) in attributes {
            self.store_attribute(instance, &name, value)?;
        }
        Ok(instance)
    }
}
