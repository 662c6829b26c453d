//! What one protocol adds to a report, a preview or the header of a trace. The shared types carry
//! it without knowing its type.

use serde::{Serialize, Serializer};
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// A struct of any type, or nothing by default. In JSON its fields stand among those of the type
/// that holds it.
#[derive(Clone, Default)]
pub struct Part(Option<Arc<dyn AnyPart>>);

trait AnyPart: Any + Send + Sync + erased_serde::Serialize {}

impl<T: Any + Send + Sync + Serialize> AnyPart for T {}

erased_serde::serialize_trait_object!(AnyPart);

impl Part {
    /// Erases the type of `fields`, which must be a struct with named fields.
    pub fn new<T: Any + Send + Sync + Serialize>(fields: T) -> Self {
        Self(Some(Arc::new(fields)))
    }

    /// The struct, if it has the type `T`.
    pub fn get<T: Any>(&self) -> Option<&T> {
        let fields: &dyn Any = self.0.as_deref()?;
        fields.downcast_ref()
    }
}

impl Serialize for Part {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        self.0.as_deref().serialize(out)
    }
}

impl fmt::Debug for Part {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}
