//! Lets an algorithm add its own fields to shared JSON outputs, such as a report, an error or the
//! header of a trace. The shared types serialize these fields without knowing their Rust type, so
//! they need not depend on any algorithm.

use serde::{Serialize, Serializer};
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// Extra data of any serializable type, which an algorithm adds to a shared struct such as a
/// report. Empty by default. Where the struct flattens it, its JSON fields appear next to the
/// struct's own.
#[derive(Clone, Default)]
pub struct Extension(Option<Arc<dyn AnyExtension>>);

trait AnyExtension: Any + Send + Sync + erased_serde::Serialize {}

impl<T: Any + Send + Sync + Serialize> AnyExtension for T {}

erased_serde::serialize_trait_object!(AnyExtension);

impl Extension {
    /// Erases the type of `value`.
    pub fn new<T: Any + Send + Sync + Serialize>(value: T) -> Self {
        Self(Some(Arc::new(value)))
    }

    /// The value, if it has the type `T`.
    pub fn get<T: Any>(&self) -> Option<&T> {
        let value: &dyn Any = self.0.as_deref()?;
        value.downcast_ref()
    }
}

impl Serialize for Extension {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        self.0.as_deref().serialize(out)
    }
}

impl fmt::Debug for Extension {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

/// Two extensions are equal if their JSON is.
impl PartialEq for Extension {
    fn eq(&self, other: &Self) -> bool {
        format!("{self:?}") == format!("{other:?}")
    }
}

impl Eq for Extension {}
