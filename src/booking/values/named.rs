//! The `named!` macro: generates an enum's variant names and their list from one table.
//!
//! So the two cannot differ.

/// Generates `name` and `NAMES` of an enum. Variants after the semicolon take the name of the value that they hold.
macro_rules! named {
    ($type:ident: $($variant:pat => $name:literal,)* $(; $($holder:pat => $held:expr,)*)?) => {
        impl $type {
            /// The names of the variants, without those that take the name of a value they hold.
            pub const NAMES: &'static [&'static str] = &[$($name,)*];

            /// Returns the stable snake-case name used in filters and on the wire.
            pub const fn name(&self) -> &'static str {
                match self {
                    $($variant => $name,)*
                    $($($holder => $held,)*)?
                }
            }
        }
    };
}

pub(crate) use named;
