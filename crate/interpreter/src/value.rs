//! The representation of values inside a machine, and the list of built-in functions.

use crate::heap::Handle;

/// A value. Anything larger than a number is in the heap. `==` tests identity, not Python's equality.
///
/// Every variant holds a 64-bit integer or nothing, which lets the compiler pass a value in two
/// registers instead of through memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    None,
    False,
    True,
    Int(i64),
    Float(FloatBits),
    Builtin(Builtin),
    Object(Handle),
}

/// The bits of an `f64`. A [`Value`] stores floats in this form, so that all its variants hold
/// integers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FloatBits(u64);

impl FloatBits {
    pub(crate) fn get(self) -> f64 {
        f64::from_bits(self.0)
    }
}

impl From<bool> for Value {
    #[inline]
    fn from(truth: bool) -> Self {
        if truth { Self::True } else { Self::False }
    }
}

impl From<f64> for Value {
    fn from(number: f64) -> Self {
        Self::Float(FloatBits(number.to_bits()))
    }
}

impl Value {
    #[inline]
    pub(crate) fn as_handle(self) -> Option<Handle> {
        if let Self::Object(handle) = self { Some(handle) } else { None }
    }

    /// An integer; a bool counts as 0 or 1.
    #[inline]
    pub(crate) fn as_int(self) -> Option<i64> {
        match self {
            Self::False => Some(0),
            Self::True => Some(1),
            Self::Int(int) => Some(int),
            _ => None,
        }
    }

    pub(crate) fn is_bool(self) -> bool {
        matches!(self, Self::False | Self::True)
    }
}

/// The kind of a [`Builtin`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Category {
    Type,
    Function,
    Constant,
    /// A helper function that only the standard library can use.
    Intrinsic,
}

macro_rules! builtins {
    ($($category:ident { $($variant:ident $name:literal,)+ })+) => {
        /// A built-in name that is implemented in Rust. The others are in `library/builtins.py`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(u64)]
        pub(crate) enum Builtin { $($($variant,)+)+ }

        const BUILTINS: &[(&str, Builtin, Category)] =
            &[$($(($name, Builtin::$variant, Category::$category),)+)+];
    };
}

builtins! {
    Type {
        Bool "bool", Dict "dict", Float "float", Frozenset "frozenset", Int "int", List "list",
        NoneType "NoneType", Object "object", Range "range", Set "set", Str "str", Tuple "tuple",
        Type "type",
    }
    Function {
        Abs "abs", All "all", Any "any", Callable "callable", Chr "chr", Delattr "delattr",
        Divmod "divmod", Enumerate "enumerate", Filter "filter", Format "format",
        Getattr "getattr", Hasattr "hasattr", Hash "hash", Isinstance "isinstance",
        Issubclass "issubclass", Iter "iter", Len "len", Map "map", Max "max", Min "min",
        Next "next", Ord "ord", Print "print", Repr "repr", Reversed "reversed", Round "round",
        Setattr "setattr", Sorted "sorted", Sum "sum", Super "super", Zip "zip",
    }
    Constant { Ellipsis "Ellipsis", NotImplemented "NotImplemented", }
    Intrinsic {
        Annotated "_annotated", Attributes "_attributes", Bind "_bind", Clone "_clone",
        ChangedByHandler "_changed_by_handler", Digest "_digest",
        Identity "_identity", Initializer "_initializer", Libm "_libm", New "_new", Node "_node",
        Plain "_plain", Random "_random",
        Seed "_seed", Select "_select", Send "_send", Storage "_storage",
        Store "_store", Throw "_throw",
        Unsupported "_unsupported", Utf8 "_utf8",
    }
}

impl Builtin {
    pub(crate) fn named(name: &str) -> Option<Self> {
        BUILTINS.iter().find(|entry| entry.0 == name).map(|entry| entry.1)
    }

    /// The names that a program can use.
    pub(crate) fn names<'a>() -> impl Iterator<Item = &'a str> {
        BUILTINS.iter().filter(|entry| entry.2 != Category::Intrinsic).map(|entry| entry.0)
    }

    pub(crate) fn name(self) -> &'static str {
        BUILTINS[self as usize].0
    }

    pub(crate) fn category(self) -> Category {
        BUILTINS[self as usize].2
    }

    pub(crate) fn is_type(self) -> bool {
        self.category() == Category::Type
    }
}
