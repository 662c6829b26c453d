//! A write barrier, which notices when any of a chosen set of objects may have changed.

use super::{Handle, Heap, push_references};
use crate::value::Value;

/// The set of watched objects in a heap, and whether any of them may have changed.
#[derive(Clone, Debug, Default)]
pub(super) struct Guard {
    /// For each heap index, whether that object is watched.
    covers: Vec<bool>,
    /// True if the guard has been set, and no watched object has been borrowed mutably since then.
    is_intact: bool,
}

impl Guard {
    #[inline]
    fn covers(&self, index: usize) -> bool {
        self.covers.get(index) == Some(&true)
    }

    /// Records that the object at `index` is borrowed mutably, and so may change.
    #[inline]
    pub(super) fn mark_borrowed_mutably(&mut self, index: usize) {
        if self.covers(index) {
            self.is_intact = false;
        }
    }

    /// Forgets the objects that a collection removes, because new ones will take their indices.
    pub(super) fn retain(&mut self, is_live: &[bool]) {
        for (covers, is_live) in self.covers.iter_mut().zip(is_live) {
            *covers &= is_live;
        }
    }
}

impl Heap {
    /// Guards the objects that can be reached from `root`, and no others.
    pub(crate) fn set_guard(&mut self, root: Handle) {
        self.guard.covers.clear();
        self.guard.is_intact = true;
        self.extend_guard(Value::Object(root));
    }

    /// Also guards the objects that can be reached from `root`.
    pub(crate) fn extend_guard(&mut self, root: Value) {
        self.guard.covers.resize(self.objects.len(), false);
        let mut open = vec![root];
        while let Some(value) = open.pop() {
            let Some(handle) = value.as_handle() else { continue };
            if !self.is_frozen(handle) && !self.guard.covers(handle.index()) {
                self.guard.covers[handle.index()] = true;
                push_references(&self.objects[handle.index()], &mut open);
            }
        }
    }

    pub(crate) fn is_guarded(&self, handle: Handle) -> bool {
        self.guard.covers(handle.index())
    }

    /// Whether a guard is set, and its objects are surely unchanged.
    pub(crate) fn is_intact(&self) -> bool {
        self.guard.is_intact
    }
}
