//! Values, and the functions that every program has.

use crate::heap::Handle;

/// A value. Anything larger than a number is in the heap.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Value {
    None,
    Bool(bool),
    Int(i64),
    Float(f64),
    Builtin(Builtin),
    Object(Handle),
}

impl Value {
    /// An integer; a bool counts as 0 or 1.
    pub(crate) fn as_int(self) -> Option<i64> {
        match self {
            Self::Bool(truth) => Some(i64::from(truth)),
            Self::Int(int) => Some(int),
            _ => None,
        }
    }
}

macro_rules! builtins {
    ($($variant:ident $name:literal),+ $(,)?) => {
        /// A function that every program has.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Builtin { $($variant),+ }

        const BUILTINS: &[(&str, Builtin)] = &[$(($name, Builtin::$variant)),+];
    };
}

builtins! {
    Abs "abs", All "all", Any "any", Bool "bool", Dict "dict", Divmod "divmod",
    Enumerate "enumerate", Filter "filter", Float "float", Int "int", Isinstance "isinstance",
    Iter "iter", Len "len", List "list", Map "map", Max "max", Min "min", Next "next",
    Print "print", Range "range", Repr "repr", Reversed "reversed", Round "round", Set "set",
    Sorted "sorted", Str "str", Sum "sum", Tuple "tuple", Zip "zip",
}

impl Builtin {
    /// The function with this name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        BUILTINS.iter().find(|(known, _)| *known == name).map(|&(_, builtin)| builtin)
    }

    pub(crate) fn names() -> impl Iterator<Item = &'static str> {
        BUILTINS.iter().map(|&(name, _)| name)
    }

    pub(crate) fn name(self) -> &'static str {
        let known = BUILTINS.iter().find(|(_, builtin)| *builtin == self);
        known.expect("each function has its name").0
    }

    /// Whether it is a type, too.
    pub(crate) fn is_type(self) -> bool {
        use Builtin::{Bool, Dict, Float, Int, List, Set, Str, Tuple};
        [Bool, Dict, Float, Int, List, Set, Str, Tuple].contains(&self)
    }
}
