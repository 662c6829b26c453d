//! The methods of built-in types that are implemented in Rust. The parser resolves the name of a
//! method, so there is no lookup by name at run time.

use crate::value::Builtin;

macro_rules! methods {
    ($($variant:ident $name:literal of $($kind:ident)|+,)+) => {
        /// A method of built-in types. Types that have a method of the same name share its variant.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Method { $($variant,)+ }

        const METHODS: &[(&str, Method)] = &[$(($name, Method::$variant),)+];

        impl Method {
            /// Whether the built-in type `kind` has this method.
            #[inline]
            pub(crate) fn belongs_to(self, kind: Builtin) -> bool {
                match self {
                    $(Self::$variant => matches!(kind, $(Builtin::$kind)|+),)+
                }
            }
        }
    };
}

methods! {
    Add "add" of Set,
    Append "append" of List,
    Center "center" of Str,
    Clear "clear" of List | Dict | Set,
    Copy "copy" of List | Dict | Set | Frozenset,
    Count "count" of List | Tuple | Str,
    Difference "difference" of Set | Frozenset,
    DifferenceUpdate "difference_update" of Set,
    Discard "discard" of Set,
    Endswith "endswith" of Str,
    Extend "extend" of List,
    Find "find" of Str,
    Get "get" of Dict,
    Index "index" of List | Tuple,
    Insert "insert" of List,
    Intersection "intersection" of Set | Frozenset,
    IntersectionUpdate "intersection_update" of Set,
    Isalnum "isalnum" of Str,
    Isalpha "isalpha" of Str,
    Isdigit "isdigit" of Str,
    Isdisjoint "isdisjoint" of Set | Frozenset,
    Issubset "issubset" of Set | Frozenset,
    Items "items" of Dict,
    Join "join" of Str,
    Keys "keys" of Dict,
    Ljust "ljust" of Str,
    Lower "lower" of Str,
    Lstrip "lstrip" of Str,
    Pop "pop" of List | Dict | Set,
    Popitem "popitem" of Dict,
    Remove "remove" of List | Set,
    Replace "replace" of Str,
    Reverse "reverse" of List,
    Rjust "rjust" of Str,
    Rstrip "rstrip" of Str,
    Setdefault "setdefault" of Dict,
    Sort "sort" of List,
    Split "split" of Str,
    Startswith "startswith" of Str,
    Strip "strip" of Str,
    SymmetricDifference "symmetric_difference" of Set | Frozenset,
    Union "union" of Set | Frozenset,
    Update "update" of Dict | Set,
    Upper "upper" of Str,
    Values "values" of Dict,
    Zfill "zfill" of Str,
}

impl Method {
    pub(crate) fn named(name: &str) -> Option<Self> {
        METHODS.iter().find(|entry| entry.0 == name).map(|entry| entry.1)
    }

    #[inline]
    pub(crate) fn name(self) -> &'static str {
        METHODS[self as usize].0
    }

    /// The names of the methods of the built-in type `kind`.
    pub(crate) fn names_of<'a>(kind: Builtin) -> impl Iterator<Item = &'a str> {
        METHODS.iter().filter(move |entry| entry.1.belongs_to(kind)).map(|entry| entry.0)
    }
}
