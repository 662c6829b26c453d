//! The `__init__` of a dataclass. `CPython` generates its source code; here it is executed from a
//! plan that `dataclasses.py` prepares. The rest of that module is written in Python.

use super::Evaluator;
use super::calls::Keywords;
use crate::ast::InlineCache;
use crate::cost;
use crate::error::{Result, raise};
use crate::heap::{Handle, Object, same_name};
use crate::value::Value;

/// The description of a dataclass, unpacked from the tuple that `dataclasses.py` passes to
/// `_initializer`.
struct Plan {
    class: Value,
    /// A tuple with a [`Field`] for each field.
    fields: Handle,
    /// How many fields may be given by position.
    positional: usize,
    is_frozen: bool,
    has_post_init: bool,
}

/// The description of one field, unpacked from its tuple in the [`Plan`].
struct Field {
    name: Value,
    /// Whether `__init__` has a parameter for this field.
    is_parameter: bool,
    /// The position of that parameter, or `None` if it is keyword-only.
    position: Option<usize>,
    default: FieldDefault,
}

enum FieldDefault {
    Missing,
    Value(Value),
    Factory(Value),
}

impl Evaluator<'_> {
    /// Assigns the fields of `instance`, and calls its `__post_init__`.
    #[inline(never)]
    pub(super) fn initialize(
        &mut self,
        plan: Handle,
        instance: Value,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<Value> {
        let plan = self.plan(plan);
        let count = self.sequence_items(plan.fields).len();
        self.spend(1 + count * (1 + keywords.len() / cost::SLOTS_PER_STEP))?;
        self.check_field_arguments(&plan, args, keywords)?;
        for index in 0..count {
            let field = self.field(&plan, index);
            let name = self.validate_identifier("dataclass", field.name)?;
            let by_position = field.position.and_then(|position| args.get(position).copied());
            let by_keyword = || keywords.iter().find(|it| same_name(&it.0, &name)).map(|it| it.1);
            let value = match (by_position.or_else(by_keyword), field.default) {
                (Some(value), _) | (None, FieldDefault::Value(value)) => value,
                (None, FieldDefault::Factory(factory)) => self.call(factory, &[], &[])?,
                (None, FieldDefault::Missing) if field.is_parameter => {
                    return self.refuse(&plan, &format!("missing required argument: '{name}'"));
                }
                (None, FieldDefault::Missing) => continue,
            };
            if plan.is_frozen {
                self.store_attribute(instance, &name, value)?;
            } else {
                self.set_attribute(instance, &name, value, &InlineCache::default())?;
            }
        }
        if plan.has_post_init {
            let post_init = self.load_attribute(instance, &"__post_init__".into())?;
            self.call(post_init, &[], &[])?;
        }
        Ok(Value::None)
    }

    /// Raises `TypeError` for an argument that matches no parameter, and for a parameter that is
    /// given twice.
    fn check_field_arguments(
        &self,
        plan: &Plan,
        args: &[Value],
        keywords: &Keywords,
    ) -> Result<()> {
        if args.len() > plan.positional {
            let max = plan.positional;
            return self.refuse(plan, &format!("takes at most {max} positional arguments"));
        }
        for (keyword, _) in keywords {
            let takes_keyword = |field: Field| {
                matches!(self.as_object(field.name), Some(Object::Str(name)) if same_name(name, keyword))
                    && field.is_parameter
                    && field.position.is_none_or(|position| position >= args.len())
            };
            let mut indices = 0..self.sequence_items(plan.fields).len();
            if !indices.any(|index| takes_keyword(self.field(plan, index))) {
                return self
                    .refuse(plan, &format!("got an unexpected keyword argument '{keyword}'"));
            }
        }
        Ok(())
    }

    #[cold]
    fn refuse<T>(&self, plan: &Plan, reason: &str) -> Result<T> {
        let class = self.defined_name(plan.class).unwrap_or_default();
        raise("TypeError", &format!("{class}() {reason}"))
    }

    #[inline]
    fn plan(&self, plan: Handle) -> Plan {
        let &[class, Value::Object(fields), Value::Int(positional), is_frozen, has_post_init] =
            self.sequence_items(plan)
        else {
            unreachable!("dataclasses.py makes the plan")
        };
        Plan {
            class,
            fields,
            positional: positional as usize,
            is_frozen: is_frozen == Value::True,
            has_post_init: has_post_init == Value::True,
        }
    }

    #[inline]
    fn field(&self, plan: &Plan, index: usize) -> Field {
        let Some(&[name, is_parameter, position, is_factory, ref default @ ..]) =
            self.as_tuple(self.sequence_items(plan.fields)[index])
        else {
            unreachable!("dataclasses.py makes the plan")
        };
        Field {
            name,
            is_parameter: is_parameter == Value::True,
            position: position.as_int().map(|position| position as usize),
            default: match default.first() {
                None => FieldDefault::Missing,
                Some(&factory) if is_factory == Value::True => FieldDefault::Factory(factory),
                Some(&value) => FieldDefault::Value(value),
            },
        }
    }
}
