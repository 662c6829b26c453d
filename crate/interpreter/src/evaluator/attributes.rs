//! Reads and assigns attributes. The methods of a built-in type such as `str` are partly in Rust,
//! and partly in the class `_str` of `builtins.py`.

use super::Evaluator;
use crate::ast::InlineCache;
use crate::cost;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::{Attributes, FIELD_BYTES, Handle, Instance, Object, find_attribute, same_name};
use crate::library::{self, Module};
use crate::method::Method;
use crate::resolver::nearest_name;
use crate::value::{Builtin, Value};
use std::sync::Arc;

/// Attribute lookup is a linear search, so the number of attributes and the length of their names
/// are limited.
pub(super) const ATTRIBUTES_MAX: usize = 256;
const NAME_BYTES_MAX: usize = 256;
/// The attribute in which a `__dict__` view stores the object that it belongs to.
pub(super) const DICT_OWNER_ATTRIBUTE: &str = "_owner_";

/// The attributes that a built-in type has in `CPython`, but not in this interpreter.
#[rustfmt::skip]
fn missing_attributes(type_name: &str) -> &'static [&'static str] {
    match type_name {
        "str" => &[
            "casefold", "expandtabs", "isascii", "isdecimal", "isidentifier", "isprintable",
            "istitle", "maketrans", "rindex", "swapcase", "translate",
        ],
        "int" => &["as_integer_ratio", "denominator", "numerator", "imag", "real"],
        "float" => &["as_integer_ratio", "hex", "imag", "real"],
        "range" => &["count", "index", "start", "step", "stop"],
        _ => &[],
    }
}

/// The position of the attribute `name`. Tries the position in `cache` first, and updates the cache
/// after a miss.
#[inline(always)]
fn cached_position(attributes: &Attributes, name: &str, cache: &InlineCache) -> Option<usize> {
    let cached = cache.get();
    match attributes.get(cached) {
        Some((known, _)) if same_name(known, name) => Some(cached),
        _ => search_position(attributes, name, cache),
    }
}

#[inline(never)]
fn search_position(attributes: &Attributes, name: &str, cache: &InlineCache) -> Option<usize> {
    let position = attributes.iter().position(|(known, _)| same_name(known, name))?;
    cache.set(position);
    Some(position)
}

impl Evaluator<'_> {
    /// The attributes that are stored in the value itself.
    #[inline]
    pub(super) fn own_attributes(&self, object: Value) -> &[(Arc<str>, Value)] {
        match self.as_object(object) {
            Some(Object::Record(_, attributes) | Object::Function(.., attributes)) => attributes,
            Some(Object::Instance(instance)) => &instance.attributes,
            Some(Object::Class(class)) => &class.attributes,
            _ => &[],
        }
    }

    #[inline]
    pub(super) fn own_attribute(&self, object: Value, name: &str) -> Option<Value> {
        find_attribute(self.own_attributes(object), name)
    }

    #[inline(always)]
    fn attributes_mut(&mut self, object: Handle) -> &mut Attributes {
        match self.heap.get_mut(object) {
            Object::Record(_, attributes) | Object::Function(.., attributes) => attributes,
            Object::Instance(instance) => &mut instance.attributes,
            Object::Class(class) => &mut class.attributes,
            _ => unreachable!("the type was checked"),
        }
    }

    /// Whether `object` is the node, and its host has the method `name`.
    #[inline]
    pub(super) fn is_host_method(&self, object: Value, name: &str) -> bool {
        object == Value::Object(self.me)
            && self.host.method_names().iter().any(|it| same_name(it, name))
    }

    /// The function that `object.name` would bind to the instance `object`, if there is one.
    pub(super) fn instance_method(&self, object: Value, name: &str) -> Option<Handle> {
        let instance = self.instance(object)?;
        let function = self.lookup_in_class(Value::Object(instance.class?), name)?.as_handle()?;
        let binds = matches!(self.heap.get(function), Object::Function(..))
            && name != "__new__"
            && find_attribute(&instance.attributes, name).is_none();
        binds.then_some(function)
    }

    /// A method of a built-in type that the library implements.
    pub(super) fn library_method(&self, type_name: &str, name: &str) -> Option<Value> {
        let class = match type_name {
            "bool" | "int" => "_int",
            "dict" => "_dict",
            "float" => "_float",
            "frozenset" => "_frozenset",
            "iterator" => "_iterator",
            "list" => "_list",
            "set" => "_set",
            "str" => "_str",
            "tuple" => "_tuple",
            "range" | "dict_keys" | "dict_values" | "dict_items" => "_collection",
            _ => "_object",
        };
        self.lookup_in_class(library::builtin_definition(class), name)
    }

    /// Validates the value `name` as the name of an attribute or an argument. `function` is only
    /// used in the error.
    pub(super) fn validate_identifier(&self, function: &str, name: Value) -> Result<Arc<str>> {
        match self.as_str(name) {
            Some(name) if name.len() > NAME_BYTES_MAX => Err(Problem::TooLarge.into()),
            Some(name) => Ok(name),
            None => self.type_error(function, name),
        }
    }

    /// Reads `object.name`, using the expression's inline `cache`.
    #[inline(always)]
    pub(super) fn cached_attribute(
        &mut self,
        object: Value,
        name: &Arc<str>,
        cache: &InlineCache,
    ) -> Result<Value> {
        if let Some(Object::Record(_, attributes) | Object::Instance(Instance { attributes, .. })) =
            self.as_object(object)
            && let Some(position) = cached_position(attributes, name, cache)
        {
            return Ok(attributes[position].1);
        }
        self.load_attribute(object, name)
    }

    /// `object.name`.
    #[inline(never)]
    pub(super) fn load_attribute(&mut self, object: Value, name: &Arc<str>) -> Result<Value> {
        self.find_attribute(object, name)?.map_or_else(|| self.attribute_error(object, name), Ok)
    }

    /// `object.name`, with `None` in place of an `AttributeError`.
    pub(super) fn optional_attribute(
        &mut self,
        object: Value,
        name: &Arc<str>,
    ) -> Result<Option<Value>> {
        let found = self.find_attribute(object, name);
        Ok(self.suppress("AttributeError", found)?.flatten())
    }

    fn find_attribute(&mut self, object: Value, name: &Arc<str>) -> Result<Option<Value>> {
        let (receiver, inherited) = match self.as_object(object) {
            Some(Object::Class(_)) => (object, self.lookup_in_class(object, name)),
            _ if let Some(value) = self.own_attribute(object, name) => return Ok(Some(value)),
            Some(Object::Record(..)) => match self.missing_field(object, name)? {
                Some(value) => return Ok(Some(value)),
                None => (object, None),
            },
            Some(Object::Module(module)) => {
                return Ok(Some(module.value(module.exported_slot(name, Module::MAIN)?)));
            }
            Some(&Object::BoundMethod(_, function))
                if let Some(value) = self.own_attribute(function, name) =>
            {
                return Ok(Some(value));
            }
            Some(&Object::Super(class, receiver)) => {
                (receiver, self.lookup_after(class, receiver, name))
            }
            _ => (object, self.lookup_special_method(object, name)),
        };
        if let Some(value) = inherited {
            return self.bind(value, receiver, name).map(Some);
        }
        if let Some(value) = self.native_attribute(receiver, name)? {
            return Ok(Some(value));
        }
        if self.lookup_special_method(object, "__getattr__").is_none() {
            return Ok(None);
        }
        let name = self.new_str(name.clone())?;
        self.call_special(object, "__getattr__", &[name])
    }

    /// An attribute that comes from a built-in type.
    fn native_attribute(&mut self, object: Value, name: &Arc<str>) -> Result<Option<Value>> {
        let plain = self.underlying_builtin(object);
        let native = self.native_type(object);
        let type_name = native.map_or(self.type_name(plain), Builtin::name);
        let method = Method::named(name);
        let has_method = |kind: Option<Builtin>| {
            method.zip(kind).is_some_and(|(method, kind)| method.belongs_to(kind))
        };
        Ok(Some(match &**name {
            _ if has_method(self.builtin_type(plain)) || self.is_host_method(plain, name) => {
                self.add(Object::Method(plain, name.clone()))
            }
            _ if has_method(native) => {
                let name = self.new_str(name.clone())?;
                self.call_library("_unbound", &[object, name])?
            }
            _ if missing_attributes(type_name).contains(&&**name) => {
                return Err(unsupported(&format!("{type_name}.{name}")).into());
            }
            "__class__" => self.type_of(object)?,
            "__dict__" if self.has_attributes(object) && !self.has_only_slots(object) => {
                self.call_library("_Namespace", &[object])?
            }
            "__name__" if let Some(name) = self.defined_name(object) => {
                self.new_str(name.to_owned())?
            }
            "__mro__" if self.class(object).is_some() => self.mro_tuple(object),
            "__annotations__" | "__bases__" | "__context__" | "__doc__" | "__module__"
            | "__qualname__" | "__subclasses__" | "__traceback__" => {
                return Err(unsupported(name).into());
            }
            _ if let Some(method) = self.library_method(type_name, name) => {
                self.bind(method, object, name)?
            }
            _ => return Ok(None),
        }))
    }

    /// Whether `value` is an instance whose classes all define `__slots__`. The library's `ABC`,
    /// `Generic` and `Protocol` count as such classes, because they define it in `CPython`.
    fn has_only_slots(&self, value: Value) -> bool {
        let has_slots = |class: Value| {
            self.own_attribute(class, "__slots__").is_some()
                || class.as_handle().is_some_and(|it| self.heap.is_frozen(it))
                    && matches!(self.defined_name(class), Some("ABC" | "Generic" | "Protocol"))
        };
        let class = self.instance(value).and_then(|instance| instance.class);
        class.is_some_and(|class| self.mro(Value::Object(class)).all(has_slots))
    }

    /// Converts a mapping to a built-in value. A `__dict__` view becomes a dictionary of its
    /// owner's current attributes, and an instance of `Mapping` is copied.
    pub(super) fn plain_mapping(&mut self, value: Value) -> Result<Value> {
        if let Some(copy) = self.call_special(value, "_as_dict_", &[])? {
            return Ok(copy);
        }
        match self.instance(value).and_then(|_| self.own_attribute(value, DICT_OWNER_ATTRIBUTE)) {
            Some(owner) => self.new_namespace(self.own_attributes(owner).to_vec()),
            None => Ok(self.underlying_builtin(value)),
        }
    }

    fn has_attributes(&self, value: Value) -> bool {
        matches!(
            self.as_object(value),
            Some(
                Object::Record(..) | Object::Instance(_) | Object::Class(_) | Object::Function(..)
            )
        )
    }

    /// Executes `object.name = value`, using the expression's inline `cache`.
    #[inline]
    pub(super) fn set_attribute(
        &mut self,
        object: Value,
        name: &Arc<str>,
        value: Value,
        cache: &InlineCache,
    ) -> Result<()> {
        if let Value::Object(handle) = object
            && let Some(attributes) = self.unguarded_attributes(handle, name)
        {
            match cached_position(attributes, name, cache) {
                Some(position) => {
                    self.attributes_mut(handle)[position].1 = value;
                    return Ok(());
                }
                None if handle != self.me
                    && attributes.len() < ATTRIBUTES_MAX
                    && !name.starts_with("__") =>
                {
                    self.add_attribute(handle, name, value);
                    return Ok(());
                }
                None => {}
            }
        }
        self.set_guarded_attribute(object, name, value)
    }

    #[inline(never)]
    fn set_guarded_attribute(
        &mut self,
        object: Value,
        name: &Arc<str>,
        value: Value,
    ) -> Result<()> {
        if self.lookup_special_method(object, "__setattr__").is_none() {
            return self.store_attribute(object, name, value);
        }
        let name = self.new_str(name.clone())?;
        self.call_special(object, "__setattr__", &[name, value]).map(drop)
    }

    /// The attributes of `object`, if `name` can be assigned directly. Returns `None` if the
    /// object's class or the host may intercept the assignment.
    #[inline(always)]
    fn unguarded_attributes(&self, object: Handle, name: &str) -> Option<&Attributes> {
        match self.heap.get(object) {
            Object::Record(_, attributes) => {
                let is_guarded = object == self.me
                    && (self.host.is_read_only(name) || self.host.watches_field(name));
                (!is_guarded).then_some(attributes)
            }
            Object::Instance(Instance { class: Some(class), attributes, .. }) => {
                let is_guarded = self.guards_attribute(*class, name);
                (!is_guarded).then_some(attributes)
            }
            _ => None,
        }
    }

    /// `object.__setattr__`.
    pub(super) fn store_attribute(
        &mut self,
        object: Value,
        name: &Arc<str>,
        value: Value,
    ) -> Result<()> {
        if let Some(descriptor) = self.lookup_special_method(object, name)
            && self.call_special(descriptor, "__set__", &[object, value])?.is_some()
        {
            return Ok(());
        }
        let handle = self.check_writable(object, name)?;
        if handle == self.me && self.host.watches_field(name) {
            let data = self.export(self.underlying_builtin(value))?;
            self.host.set(name, &data)?;
        } else if handle != self.me
            && self.has_only_slots(object)
            && self.own_attribute(object, name).is_none()
        {
            let name = self.new_str(name.clone())?;
            self.call_library("_check_slot", &[object, name])?;
        }
        self.set_field(handle, name, value);
        if self.own_attributes(object).len() > ATTRIBUTES_MAX {
            return Err(Problem::TooManyAttributes { max: ATTRIBUTES_MAX as u32 }.into());
        }
        Ok(())
    }

    /// `del object.name`.
    pub(super) fn del_attribute(&mut self, object: Value, name: &str) -> Result<()> {
        let handle = self.check_writable(object, name)?;
        if self.own_attribute(object, name).is_none()
            && self.missing_field(object, &name.into())?.is_none()
        {
            return self.attribute_error(object, name);
        }
        self.attributes_mut(handle).retain(|(known, _)| **known != *name);
        Ok(())
    }

    fn check_writable(&self, object: Value, name: &str) -> Result<Handle> {
        match object {
            Value::Object(handle)
                if handle == self.me
                    && (self.host.is_read_only(name)
                        || self.host.method_names().contains(&name)) =>
            {
                Err(Problem::ReadOnly { name: name.into() }.into())
            }
            _ if ["__class__", "__dict__"].contains(&name) => {
                Err(unsupported(&format!(".{name} = …")).into())
            }
            Value::Object(handle)
                if self.has_attributes(object) && !self.heap.is_frozen(handle) =>
            {
                Ok(handle)
            }
            _ if self.has_attributes(object)
                || ["function", "module"].contains(&self.type_name(object)) =>
            {
                Err(unsupported(&format!("{}.{name} = …", self.class_name(object))).into())
            }
            _ => raise(
                "AttributeError",
                &format!("'{}' object has no attribute '{name}'", self.class_name(object)),
            ),
        }
    }

    /// Stores an attribute directly, bypassing `__setattr__`, descriptors and the host's checks.
    pub(super) fn set_field(&mut self, object: Handle, name: &Arc<str>, value: Value) {
        if let Object::Class(class) = self.heap.get_mut(object) {
            class.filter.insert(name);
        }
        let attributes = self.attributes_mut(object);
        match attributes.iter_mut().find(|(known, _)| same_name(known, name)) {
            Some((_, old)) => *old = value,
            None => self.add_attribute(object, name, value),
        }
    }

    /// Appends an attribute that the object does not have yet.
    fn add_attribute(&mut self, object: Handle, name: &Arc<str>, value: Value) {
        self.heap.count_growth(FIELD_BYTES + name.len());
        self.attributes_mut(object).push((name.clone(), value));
    }

    /// Whether a class may affect assignments to the attribute `name` of its instances.
    #[inline(always)]
    fn guards_attribute(&self, handle: Handle, name: &str) -> bool {
        let Some(class) = self.class(Value::Object(handle)) else { return true };
        self.heap.is_frozen(handle)
            || class.attribute("__slots__").is_some()
            || self.class_attribute(class, "__setattr__").is_some()
            || self
                .class_attribute(class, name)
                .is_some_and(|it| self.lookup_special_method(it, "__set__").is_some())
    }

    /// Refuses to change a list that is a read-only field of `me`.
    pub(super) fn check_mutable(&self, list: Value) -> Result<()> {
        let mut fields = self.own_attributes(Value::Object(self.me)).iter();
        match fields.find(|(name, value)| *value == list && self.host.is_read_only(name)) {
            Some((name, _)) => Err(Problem::ReadOnly { name: name.to_string() }.into()),
            None => Ok(()),
        }
    }

    fn attribute_names(&self, object: Value) -> impl Iterator<Item = &str> {
        let owners = [object].into_iter().chain(self.mro(self.type_of(object).unwrap_or(object)));
        let names = owners.flat_map(|owner| self.own_attributes(owner)).map(|(name, _)| &**name);
        let native = self
            .builtin_type(self.underlying_builtin(object))
            .into_iter()
            .flat_map(Method::names_of);
        let of_host = if object == Value::Object(self.me) { self.host.method_names() } else { &[] };
        names.chain(native).chain(of_host.iter().copied())
    }

    pub(super) fn attribute_error<T>(&mut self, value: Value, name: &str) -> Result<T> {
        // Charge steps for the search for a similar name, because a program could catch this error
        // in a loop.
        let bytes: usize = self.attribute_names(value).map(str::len).sum();
        self.spend((bytes / cost::COMPARED_BYTES_PER_STEP).saturating_mul(name.len()))?;
        let of = self.defined_name(value).map_or_else(|| self.class_name(value), str::to_owned);
        let name = name.to_owned();
        Err(match nearest_name(&name, self.attribute_names(value)) {
            Some(nearest) => Problem::SimilarAttribute { of, name, nearest },
            None if value == Value::Object(self.me) => {
                Problem::NoNodeAttribute { name, known: self.host.method_names().join(", ") }
            }
            None => Problem::NoAttribute { of, name },
        }
        .into())
    }
}
