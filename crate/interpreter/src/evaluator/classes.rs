//! Classes, instances and special methods.
//!
//! An operation on an instance first looks for its special method. Without one, it works on the
//! instance's plain value: the `dict` inside a `Counter`, the `int` inside an `IntEnum`.

use super::Evaluator;
use super::calls::Keywords;
use crate::ast::{Binding, ClassDef};
use crate::cost;
use crate::error::{Problem, Result, raise, unsupported};
use crate::heap::{Attributes, Class, Handle, Instance, NameFilter, Object};
use crate::value::{Builtin, Value};
use std::sync::Arc;

const ANCESTORS_MAX: usize = 16;

impl Evaluator<'_> {
    #[inline(always)]
    pub(super) fn class(&self, value: Value) -> Option<&Class> {
        if let Object::Class(class) = self.as_object(value)? { Some(class) } else { None }
    }

    #[inline(always)]
    pub(super) fn instance(&self, value: Value) -> Option<&Instance> {
        if let Object::Instance(instance) = self.as_object(value)? { Some(instance) } else { None }
    }

    /// The built-in value inside an instance, or else the value itself.
    #[inline]
    pub(crate) fn underlying_builtin(&self, value: Value) -> Value {
        self.instance(value).and_then(|instance| instance.plain).unwrap_or(value)
    }

    /// The built-in type that a type is or extends; `None` if the value is no type.
    #[inline]
    pub(super) fn native_type(&self, class: Value) -> Option<Builtin> {
        match class {
            Value::Builtin(builtin) => builtin.is_type().then_some(builtin),
            _ => Some(self.class(class)?.native),
        }
    }

    fn class_of(&self, value: Value) -> Option<Value> {
        let class = self.instance(value).and_then(|instance| instance.class);
        class.map(Value::Object).or_else(|| self.builtin_type(value).map(Value::Builtin))
    }

    /// `type(value)`.
    pub(super) fn type_of(&self, value: Value) -> Result<Value> {
        self.class_of(value)
            .ok_or_else(|| unsupported(&format!("type({})", self.type_name(value))).into())
    }

    /// The name of a value's class.
    pub(crate) fn class_name(&self, value: Value) -> String {
        self.class_of(value)
            .and_then(|class| self.defined_name(class))
            .unwrap_or(self.type_name(value))
            .into()
    }

    /// The `__name__` of a class or a function.
    pub(super) fn defined_name(&self, value: Value) -> Option<&str> {
        if let Value::Builtin(builtin) = value {
            return Some(builtin.name());
        }
        let value = if let Object::BoundMethod(_, function) = self.as_object(value)? {
            *function
        } else {
            value
        };
        match self.as_object(value)? {
            Object::Class(class) => Some(&class.name),
            Object::Function(id, ..) => Some(&self.function_code(*id).name),
            Object::Method(_, name) => Some(name),
            Object::Initializer(_) => Some("__init__"),
            _ => None,
        }
    }

    /// A class and its ancestors, without built-in types.
    pub(super) fn mro(&self, class: Value) -> impl Iterator<Item = Value> {
        self.class(class).into_iter().flat_map(move |found| {
            [class].into_iter().chain(found.ancestors.iter().copied().map(Value::Object))
        })
    }

    pub(super) fn mro_tuple(&mut self, class: Value) -> Value {
        let natives = self.native_type(class).into_iter().chain([Builtin::Object]);
        let mut classes: Vec<_> = self.mro(class).chain(natives.map(Value::Builtin)).collect();
        classes.dedup();
        self.add(Object::Tuple(classes))
    }

    /// An attribute of a class or of its ancestors.
    #[inline]
    pub(super) fn lookup_in_class(&self, class: Value, name: &str) -> Option<Value> {
        self.class_attribute(self.class(class)?, name)
    }

    #[inline(always)]
    pub(super) fn class_attribute(&self, class: &Class, name: &str) -> Option<Value> {
        match class.attribute(name) {
            None if !class.ancestors.is_empty() => self.inherited_attribute(class, name),
            found => found,
        }
    }

    #[inline(never)]
    fn inherited_attribute(&self, class: &Class, name: &str) -> Option<Value> {
        class.ancestors.iter().find_map(|&it| self.class(Value::Object(it))?.attribute(name))
    }

    /// Looks up an attribute of `super(class, receiver)`, in the classes that follow `class` in the
    /// receiver's method resolution order.
    pub(super) fn lookup_after(&self, class: Handle, receiver: Value, name: &str) -> Option<Value> {
        let start =
            if self.class(receiver).is_some() { receiver } else { self.class_of(receiver)? };
        let mut later =
            self.mro(start).skip_while(|&ancestor| ancestor != Value::Object(class)).skip(1);
        later.find_map(|class| self.own_attribute(class, name))
    }

    /// Looks up `name` in the class of `value` but not in the value itself, as Python does for
    /// special methods.
    #[inline(always)]
    pub(super) fn lookup_special_method(&self, value: Value, name: &str) -> Option<Value> {
        match self.as_object(value)? {
            Object::Instance(Instance { class, .. }) => self.special_of_instance((*class)?, name),
            Object::Class(class) => self.special_of_class(class, name),
            _ => None,
        }
    }

    #[inline(never)]
    fn special_of_instance(&self, class: Handle, name: &str) -> Option<Value> {
        self.lookup_in_class(Value::Object(class), name)
    }

    /// Looks up a special method of a class itself, as for `len(Role)`. There are no metaclasses,
    /// so `Enum` stores a class with these methods in its attribute `_metaclass_`.
    #[inline(never)]
    fn special_of_class(&self, class: &Class, name: &str) -> Option<Value> {
        self.lookup_in_class(self.class_attribute(class, "_metaclass_")?, name)
    }

    /// Calls a special method, if the value has it.
    #[inline(always)]
    pub(super) fn call_special(
        &mut self,
        value: Value,
        name: &str,
        args: &[Value],
    ) -> Result<Option<Value>> {
        let Some(method) = self.lookup_special_method(value, name) else { return Ok(None) };
        self.nested(|inner| inner.call_on(method, value, args, &[])).map(Some)
    }

    /// Calls an operator's special method on the left operand, and then the reflected method on the
    /// right one. As in Python, the right operand goes first if its class is a subclass of the left
    /// one's, and the operator is a comparison or that subclass overrides the reflected method.
    pub(super) fn call_operator(
        &mut self,
        name: &str,
        reflected: &str,
        left: Value,
        right: Value,
    ) -> Result<Option<Value>> {
        let mut attempts = [(left, name, right), (right, reflected, left)];
        if let Some(base @ Value::Object(handle)) = self.class_of(left)
            && let Some(class) = self.class_of(right)
            && self.class(class).is_some_and(|class| class.ancestors.contains(&handle))
            && (!reflected.starts_with("__r")
                || self.lookup_in_class(base, reflected) != self.lookup_in_class(class, reflected))
        {
            attempts.reverse();
        }
        for (receiver, name, other) in attempts {
            match self.call_special(receiver, name, &[other])? {
                None | Some(Value::Builtin(Builtin::NotImplemented)) => {}
                result => return Ok(result),
            }
        }
        Ok(None)
    }

    /// Binds a class attribute that is read through `receiver`: a function may become a bound
    /// method, and a descriptor's `__get__` is called.
    pub(super) fn bind(&mut self, attribute: Value, receiver: Value, name: &str) -> Result<Value> {
        let is_class = self.native_type(receiver).is_some();
        if let Some(Object::Function(..) | Object::Initializer(_)) = self.as_object(attribute) {
            let binds = if is_class {
                ["__init_subclass__", "__class_getitem__"].contains(&name)
            } else {
                name != "__new__"
            };
            return Ok(if binds {
                self.add(Object::BoundMethod(receiver, attribute))
            } else {
                attribute
            });
        }
        if self.lookup_special_method(attribute, "__get__").is_none() {
            return Ok(attribute);
        }
        let args =
            if is_class { [Value::None, receiver] } else { [receiver, self.type_of(receiver)?] };
        Ok(self.call_special(attribute, "__get__", &args)?.unwrap_or(attribute))
    }

    pub(super) fn is_instance(&mut self, value: Value, classinfo: Value) -> Result<bool> {
        if self.is_subclass(
            self.class_of(value).unwrap_or(Value::Builtin(Builtin::Object)),
            classinfo,
        )? {
            return Ok(true);
        }
        for test in self.structural_tests(classinfo) {
            if self.call(test, &[value], &[])? == Value::True {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// An abstract class of the library, such as `Mapping`, tests its instances with a function
    /// `_accepts_`. Returns these functions for a class or a tuple of classes. `is_subclass` must
    /// have checked the tuple first.
    pub(super) fn structural_tests(&self, classinfo: Value) -> Vec<Value> {
        match (classinfo, self.as_object(self.underlying_builtin(classinfo))) {
            (_, Some(Object::Tuple(members))) => {
                members.iter().flat_map(|&member| self.structural_tests(member)).collect()
            }
            (Value::Object(class), _) if self.heap.is_frozen(class) => {
                self.own_attribute(classinfo, "_accepts_").into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn is_subclass(&mut self, class: Value, classinfo: Value) -> Result<bool> {
        let Some(native) = self.native_type(class) else {
            return self.type_error("issubclass", class);
        };
        match classinfo {
            Value::Builtin(base) if base.is_type() => Ok(base == native
                || base == Builtin::Object
                || (native, base) == (Builtin::Bool, Builtin::Int)),
            _ if self.class(classinfo).is_some() => {
                Ok(self.mro(class).any(|ancestor| ancestor == classinfo))
            }
            _ if self.type_name(self.underlying_builtin(classinfo)) == "tuple" => {
                for member in self.collect_items(self.underlying_builtin(classinfo))? {
                    if self.nested(|inner| inner.is_subclass(class, member))? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            _ if matches!(classinfo, Value::Builtin(_)) || self.instance(classinfo).is_some() => {
                Err(unsupported(&format!("isinstance(…, {})", self.preview(classinfo))).into())
            }
            _ => self.type_error("isinstance", classinfo),
        }
    }

    /// Runs the body of a `class` statement, and makes the class from its variables.
    pub(super) fn class_body(&mut self, definition: &ClassDef, outer: Handle) -> Result<Value> {
        let bases = self.eval_all(&definition.bases, outer)?;
        let keywords = self.eval_keywords(&definition.keywords, outer)?;
        let code = &self.code(self.module).functions[definition.body];
        let frame = self.heap.add(Object::Frame(vec![None; code.variables.len()], Some(outer)));
        self.run_block(&code.body, frame)?;
        let Object::Frame(slots, _) = self.heap.get(frame) else { unreachable!("it is a frame") };
        let variables = code.variables.iter().zip(slots);
        let mut attributes: Attributes =
            variables.filter_map(|(name, value)| Some((name.clone(), (*value)?))).collect();
        if !definition.annotations.is_empty() {
            let annotations = definition
                .annotations
                .iter()
                .map(|(name, source)| Ok((name.clone(), self.new_str(&**source)?)));
            let annotations = annotations.collect::<Result<_>>()?;
            attributes.push(("_annotations_".into(), self.new_namespace(annotations)?));
        }
        let class = self.new_class(code.name.clone(), &bases, attributes)?;
        *self.variable_slot(Binding::Variable(0, 0), frame) = Some(Value::Object(class));
        self.init_subclass(class, &keywords)
    }

    /// `type(name, bases, namespace)`.
    pub(super) fn dynamic_class(
        &mut self,
        name: Value,
        bases: Value,
        namespace: Value,
    ) -> Result<Value> {
        let name = self.validate_identifier("type", name)?;
        let bases = self.collect_items(bases)?;
        let class = self.new_class(name, &bases, Attributes::new())?;
        for (name, value) in self.mapping_entries(namespace)? {
            self.store_attribute(
                Value::Object(class),
                &self.validate_identifier("type", name)?,
                value,
            )?;
        }
        self.init_subclass(class, &[])
    }

    /// Computes the ancestors of a class with these `bases` in method resolution order, by C3
    /// linearization.
    fn compute_mro(&mut self, bases: &[Value]) -> Result<Vec<Handle>> {
        if bases.len() > ANCESTORS_MAX {
            return Err(Problem::TooDeep.into());
        }
        let handles = |base| self.mro(base).filter_map(Value::as_handle).collect();
        let mut lists: Vec<Vec<Handle>> = bases.iter().copied().map(handles).collect();
        lists.push(bases.iter().filter_map(|base| base.as_handle()).collect());
        let mut order = Vec::new();
        while lists.iter().any(|list| !list.is_empty()) {
            let is_free = |head: &Handle| {
                lists.iter().all(|list| !list.iter().skip(1).any(|ancestor| ancestor == head))
            };
            let mut heads = lists.iter().filter_map(|list| list.first().copied());
            let Some(next) = heads.find(is_free) else {
                return raise("TypeError", "cannot create a consistent method resolution order");
            };
            if order.len() == ANCESTORS_MAX {
                return Err(Problem::TooDeep.into());
            }
            self.spend(lists.len() / cost::LEVELS_PER_STEP)?;
            order.push(next);
            for list in &mut lists {
                list.retain(|&ancestor| ancestor != next);
            }
        }
        Ok(order)
    }

    fn new_class(
        &mut self,
        name: Arc<str>,
        bases: &[Value],
        attributes: Attributes,
    ) -> Result<Handle> {
        use Builtin::{Dict, Float, Int, List, Set, Str, Tuple};
        let mut filter = NameFilter::default();
        for (name, _) in &attributes {
            filter.insert(name);
        }
        let mut class =
            Class { name, ancestors: Vec::new(), native: Builtin::Object, filter, attributes };
        for &base in bases {
            let Some(native) = self.native_type(base) else {
                return self.type_error("class", base);
            };
            if native != Builtin::Object {
                if class.native != Builtin::Object
                    || ![Dict, Float, Int, List, Set, Str, Tuple].contains(&native)
                {
                    return Err(
                        unsupported(&format!("class {}({})", class.name, native.name())).into()
                    );
                }
                class.native = native;
            }
        }
        class.ancestors = self.compute_mro(bases)?;
        Ok(self.heap.add(Object::Class(Box::new(class))))
    }

    fn init_subclass(&mut self, handle: Handle, keywords: &Keywords) -> Result<Value> {
        let class = Value::Object(handle);
        if self.own_attribute(class, "__eq__").is_some()
            && self.own_attribute(class, "__hash__").is_none()
        {
            self.set_field(handle, &"__hash__".into(), Value::None);
        }
        if let Some(hook) = self.lookup_after(handle, class, "__init_subclass__") {
            let hook = self.bind(hook, class, "__init_subclass__")?;
            self.call(hook, &[], keywords)?;
        } else {
            Self::no_keywords("__init_subclass__", keywords)?;
        }
        Ok(class)
    }

    /// An instance without attributes. `plain` must have the built-in type that the class extends.
    pub(super) fn new_instance(&mut self, class: Value, plain: Option<Value>) -> Result<Value> {
        let fits = match (self.native_type(class), plain) {
            (Some(Builtin::Object), _) => plain.is_none(),
            (Some(native), Some(plain)) => self.builtin_type(plain) == Some(native),
            _ => false,
        };
        if !fits {
            let found = plain.map_or("object", |plain| self.type_name(plain));
            return raise(
                "TypeError",
                &format!("cannot create {} from {found}", self.preview(class)),
            );
        }
        Ok(match (class.as_handle(), plain) {
            (None, Some(plain)) => plain,
            (class, _) => {
                self.add(Object::Instance(Instance { class, plain, attributes: Vec::new() }))
            }
        })
    }

    /// Calls a class.
    pub(super) fn instantiate(
        &mut self,
        handle: Handle,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let class = Value::Object(handle);
        let native = self.native_type(class).filter(|&native| native != Builtin::Object);
        let find = |name| {
            self.lookup_in_class(class, name).or_else(|| self.library_method(native?.name(), name))
        };
        let new = find("__new__");
        let mut init = find("__init__");
        self.spend(1 + (args.len() + keywords.len()) / cost::SLOTS_PER_STEP)?;
        let instance = if let Some(new) = new {
            let instance = self.call_on(new, class, args, keywords)?;
            if !self.is_instance(instance, class)? {
                return Ok(instance);
            }
            init = self.lookup_special_method(instance, "__init__").or(init);
            instance
        } else {
            if init.is_none() {
                let name = self.defined_name(class).unwrap_or_default();
                Self::check_arity(name, args, 0)?;
                Self::no_keywords(name, keywords)?;
            }
            self.new_instance(class, None)?
        };
        if let Some(init) = init
            && self.call_on(init, instance, args, keywords)? != Value::None
        {
            return raise("TypeError", "__init__() should return None");
        }
        Ok(instance)
    }
}
