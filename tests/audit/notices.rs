//! Audits the timers that tell somebody of a newcomer or of a token's expiry.

use mesto_booking::values::UserId;

use super::stored::Stored;

/// The kinds of timers, as their keys say.
const NEWCOMER_CAME: u8 = 61;
const TOKEN_EXPIRING: u8 = 62;
pub(crate) const TIMERS: [u8; 2] = [NEWCOMER_CAME, TOKEN_EXPIRING];

/// Each such timer belongs to a stored account or token.
pub(super) fn check(stored: &Stored) -> Result<(), String> {
    for &(_, kind, id) in &stored.timers.0 {
        let has_record = match kind {
            NEWCOMER_CAME => stored.users.contains_key(&UserId::from_number(id)),
            TOKEN_EXPIRING => stored.api_tokens.contains(&id),
            _ => continue,
        };
        if !has_record {
            return Err(format!("the timer of kind {kind} for {id} belongs to nothing"));
        }
    }
    Ok(())
}
