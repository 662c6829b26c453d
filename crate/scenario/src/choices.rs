//! Enums whose variants have names in a scenario's text. Those of one protocol are in its folder.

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

choice! {
    /// Which nodes are faulty if only their number is given.
    Pick {
        /// Those with the highest ids.
        Last = "last",
        /// Random ones.
        Random = "random",
    }
}

choice! {
    /// Who can reach whom.
    Topology {
        /// Everybody reaches everybody.
        Complete = "complete",
        /// A circle.
        Ring = "ring",
        /// Rows and columns.
        Grid = "grid",
        /// One node in the middle.
        Star = "star",
        /// Each pair with the same probability (Erdős and Rényi).
        ErdosRenyi = "er",
        /// A number of random pairs.
        RandomEdges = "gnm",
        /// A circle with shortcuts (Watts and Strogatz).
        WattsStrogatz = "ws",
        /// New nodes prefer those with many links (Barabási and Albert).
        BarabasiAlbert = "ba",
        /// The same number of random neighbours for all.
        Regular = "regular",
        /// As listed.
        Edges = "edges",
    }
}

choice! {
    /// Where nodes are.
    Location {
        /// Nowhere in particular: all are equally far apart.
        None = "none",
        /// In the three places of the course's network.
        Course = "course",
        /// In the places that the scenario lists.
        List = "list",
    }
}

choice! {
    /// When peers are offline.
    Offline {
        /// Never.
        None = "none",
        /// At random times.
        Random = "random",
        /// As listed.
        List = "list",
    }
}
