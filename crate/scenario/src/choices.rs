//! Enums whose variants have names in a scenario's text.

/// Defines an enum whose variants each have a name in the scenario's text.
#[macro_export]
macro_rules! choice {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $variant:ident = $text:literal,)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum $name { $($(#[$doc])* $variant,)+ }

        impl $name {
            /// The names of all variants, in the order in which they are offered to the user.
            pub const NAMES: &'static [&'static str] = &[$($text),+];

            /// Looks up a variant by its name in a scenario. Panics on an unknown name, so pass
            /// only a value that the scenario parser has already accepted.
            pub fn from_name(name: &str) -> Self {
                match name {
                    $($text => Self::$variant,)+
                    _ => unreachable!("the table accepted {name}, which is not in its list"),
                }
            }
        }
    };
}
