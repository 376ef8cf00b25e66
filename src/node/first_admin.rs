//! The one-use link for the first administrator, printed at the first start after `mesto init`.
//!
//! The link is an ordinary invitation. It goes to standard error and not to the log, which must
//! hold no token.

use std::sync::Arc;
use std::time::Duration;

use mesto_booking::Fingerprint;
use mesto_service::use_cases::{NewInvite, RequestedRole, UserSearch};
use mesto_service::{Admin, Consistency, Context, Failure, Service, Staff, Write};

/// A new cluster needs a moment to elect its leader and install its keys.
const ATTEMPTS: u32 = 60;
const RETRY_PAUSE: Duration = Duration::from_millis(500);

/// Prints the link, unless the cluster has an account, as one that was restored does. `site` is the
/// address of the pages.
pub(super) async fn print_link(service: Arc<Service>, site: String) {
    for attempt in 1..=ATTEMPTS {
        match invite(&service).await {
            Ok(None) => return,
            Ok(Some(token)) => {
                let link = mesto_pages::invitation_link(&site, &token);
                let text = format!(
                    "Register the first administrator at this link, which works once, within a day:\n{link}\n"
                );
                // One write, so that no log line gets in between.
                crate::console::write_error(text.as_bytes());
                return;
            }
            Err(error) if attempt == ATTEMPTS => {
                tracing::warn!(
                    ?error,
                    "cannot invite the first administrator; run `mesto admin invite`"
                );
            }
            Err(_) => tokio::time::sleep(RETRY_PAUSE).await,
        }
    }
}

/// Creates an invitation for an administrator and returns its token, or `None` if an account
/// exists.
async fn invite(service: &Service) -> Result<Option<String>, Failure> {
    let everybody = UserSearch::default();
    let users =
        service.users(&Staff::Operator, Consistency::Linearizable, &everybody, None, 1).await?;
    if !users.value.items.is_empty() {
        return Ok(None);
    }

    // An attempt whose outcome is unknown may leave an invitation whose token nobody has.
    let write = Write {
        max_amount: None,
        terms_start: Default::default(),
        context: Context::new("first-administrator"),
        key: None,
        fingerprint: Fingerprint::of(&[b"first administrator"]),
    };
    let wanted = NewInvite {
        max_uses: 1,
        send_email: false,
        email: None,
        role: RequestedRole::Admin,
        days: 1,
        plan: None,
    };
    let (_, token) = service.create_invite(&Admin::Operator, &write, wanted).await?.value;
    Ok(Some(token.reveal().to_owned()))
}
