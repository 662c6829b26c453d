//! A program's message, and how a fault changes it.

use crate::messages::fault_text::read_fields;
use crate::messages::fields::{MessageFields, VALUE_FIELD, take_field};
use crate::messages::signatures::{Signatures, Signers};
use crate::value_table::ValueTable;
use bivouac_interpreter::{Data, Problem};
use bivouac_sim::fields::{self};
use bivouac_sim::message_key::{MessageKey, StepKey};
use bivouac_sim::node::{Message, MessageMeta};
use bivouac_sim::{NO_PROPOSAL, NOTHING, NodeId, Value};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// A message of a program: a value, and named fields.
#[derive(Clone, Debug)]
pub(crate) struct ProgramMessage {
    pub(crate) step: StepKey,
    /// The message's value as the engine sees it, normally an index into the run's [`ValueTable`].
    /// If the Python value has no index and is stored in the field [`VALUE_FIELD`], this is the
    /// result of [`ValueTable::within`].
    pub(crate) value: Value,
    /// The value exactly as the sender wrote it, if the run's `ValueTable` only has an equal value
    /// of another type, such as `1` for `1.0`.
    pub(crate) exact: Option<Rc<Data>>,
    pub(crate) table: Rc<RefCell<ValueTable>>,
    pub(crate) fields: Rc<MessageFields>,
    pub(crate) signers: Signers,
    pub(crate) signatures: Rc<RefCell<Signatures>>,
    /// Whether the value was changed to one that its signers have not signed.
    pub(crate) forged: bool,
    /// Whether a signed value or a message nested in this message's fields is forged.
    pub(crate) forged_field: bool,
}

/// Converts the Python value `data` that a program sends into the message's `value` and
/// [`ProgramMessage::exact`]. Data that gets no index in `table` is appended to the `named` fields
/// instead. A signed value must get an index, or this fails.
pub(crate) fn place_value(
    mut data: Data,
    is_signed: bool,
    named: &mut Vec<(String, Data)>,
    table: &RefCell<ValueTable>,
) -> Result<(Value, Option<Rc<Data>>), Problem> {
    let mut table = table.borrow_mut();
    let index = if is_signed { Some(table.intern(&data)?) } else { table.intern_sent(&data) };
    let Some(value) = index else {
        let value = table.within(&mut data);
        named.push((VALUE_FIELD.into(), data));
        return Ok((value, None));
    };
    let differs = !matches!(data, Data::Text(_)) && data != table.data(value);
    Ok((value, differs.then(|| Rc::new(data))))
}

impl ProgramMessage {
    /// Whether the value is stored in the named field [`VALUE_FIELD`], which is always the last
    /// field.
    fn has_value_field(&self) -> bool {
        self.fields.named.last().is_some_and(|(name, _)| name == VALUE_FIELD)
    }

    /// The message's value as a program sees it, or Python's `None` if the value is stored among
    /// the fields.
    pub(crate) fn data(&self) -> Data {
        if self.has_value_field() {
            return Data::None;
        }
        self.exact.as_deref().map_or_else(|| self.table.borrow().data(self.value), Data::clone)
    }

    /// Whether a fault has made up a signature in these fields.
    pub(crate) fn has_forged_signature(&self, fields: &[(String, Data)]) -> bool {
        fields.iter().any(|(_, data)| self.signatures.borrow().is_forged(data, &self.table))
    }
}

impl Message for ProgramMessage {
    fn key(&self) -> MessageKey {
        MessageKey::Step(self.step)
    }

    fn value(&self) -> Value {
        if self.value == NOTHING { NO_PROPOSAL } else { self.value }
    }

    fn with_value(&self, value: Value) -> Self {
        let forged = !self.signatures.borrow().are_genuine(&self.signers, value);
        let exact = self.exact.clone().filter(|_| value == self.value);
        let mut message = Self { value, exact, forged, ..self.clone() };
        if value != self.value && self.has_value_field() {
            let mut named = self.fields.named.clone();
            for (_, data) in named.iter_mut().filter(|(name, _)| name == VALUE_FIELD) {
                self.table.borrow().replace_within(data, value);
            }
            // If the memory budget has no room for the lie, keep the old fields. The run then fails
            // at its next step.
            message.fields =
                MessageFields::new(named, 1, self.fields.budget.clone()).unwrap_or(message.fields);
        }
        message
    }

    fn alter_fields(&mut self, fields: &str) -> Option<bool> {
        let mut named = self.fields.named.clone();
        let mut given = read_fields(fields)?;
        let forges = self.has_forged_signature(&given);
        let mut value = self.value;
        let mut exact = self.exact.clone();
        match take_field(&mut given, VALUE_FIELD) {
            Some(mut data) if self.has_value_field() => {
                value = self.table.borrow().within(&mut data);
                given.push((VALUE_FIELD.into(), data));
            }
            Some(data) => {
                (value, exact) =
                    place_value(data, !self.signers.is_empty(), &mut named, &self.table).ok()?;
            }
            None => {}
        }
        for (name, data) in given {
            named.iter_mut().find(|(known, _)| *known == name)?.1 = data;
        }
        let changed = named != self.fields.named || value != self.value;
        self.fields = MessageFields::new(named, 1, self.fields.budget.clone()).ok()?;
        self.forged_field |= forges;
        self.value = value;
        self.exact = exact;
        *self = self.with_value(value);
        Some(changed)
    }

    fn meta(&self) -> MessageMeta {
        MessageMeta {
            forged: self.forged || self.forged_field,
            fixed_value: self.value == NOTHING,
            fields_depend_on_value: self.has_value_field(),
            ..MessageMeta::default()
        }
    }

    fn signers(&self) -> Vec<NodeId> {
        self.signers.to_vec()
    }

    fn fields(&self) -> fields::Fields {
        let named = self.fields.named.iter();
        named.fold(fields::Fields::default(), |all, (name, data)| all.with(name.clone(), data))
    }
}

/// What a program has put into a message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageContent {
    /// The message's value. If the value has no index in the run's `ValueTable`, this is Python's
    /// `None`, and `fields` has the value under the name `value`.
    pub value: Data,
    /// Who signed the value.
    pub signers: Vec<NodeId>,
    /// The message's named fields.
    pub fields: Vec<(String, Data)>,
}

impl MessageContent {
    /// Extracts the content of `message`, or returns `None` if it is not a message of a Python
    /// program.
    pub fn of(message: &dyn Any) -> Option<Self> {
        let message: &ProgramMessage = message.downcast_ref()?;
        Some(Self {
            value: message.data(),
            signers: message.signers.to_vec(),
            fields: message.fields.named.clone(),
        })
    }

    /// Borrows the named fields of `message`. Empty if it is not a message of a Python program.
    pub fn fields_of(message: &dyn Any) -> &[(String, Data)] {
        message.downcast_ref::<ProgramMessage>().map_or(&[], |message| &message.fields.named)
    }
}
