//! Enums whose variants have names in a scenario's text.

/// Defines an enum whose variants each have a name in the scenario's text.
#[macro_export]
macro_rules! choice {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $text:literal,)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum $name { $($(#[$doc])* $variant,)+ }

        impl $name {
            /// The names, in the order in which people choose.
            pub const NAMES: &'static [&'static str] = &[$($text),+];

            /// The variant with this name. The table of parameters has checked it.
            pub fn named(name: &str) -> Self {
                match name {
                    $($text => Self::$variant,)+
                    _ => unreachable!("the table accepted {name}, which is not in its list"),
                }
            }
        }
    };
}
