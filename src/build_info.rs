//! What the build script has recorded about this build.

/// The commit that this build was made from.
pub(crate) const COMMIT: &str = env!("MESTO_BUILT_FROM");
/// Cargo's `opt-level` for this package.
pub(crate) const OPT_LEVEL: &str = env!("MESTO_OPT_LEVEL");
pub(crate) const UNOPTIMISED_LEVEL: &str = "0";
pub(crate) const HOW_TO_OPTIMISE: &str = "`cargo build --release` makes an optimised build";

/// The warning that an unoptimised build gives at its start.
pub(crate) fn unoptimised_warning() -> Option<String> {
    (OPT_LEVEL == UNOPTIMISED_LEVEL).then(|| {
        format!("this build is not optimised, so it is several times slower; {HOW_TO_OPTIMISE}")
    })
}
