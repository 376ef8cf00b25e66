//! The accounts of the example, which its sign-in page names.

use maud::{Html, html};

use crate::shared::context::PageContext;

/// The example administrator: email address and password.
pub const ADMIN: (&str, &str) = ("admin@example.com", "admin-example-password");
/// The example member: email address and password.
pub const MEMBER: (&str, &str) = ("member@example.com", "member-example-password");

/// Renders nothing on a server that is in real use.
pub(super) fn accounts(ctx: &PageContext) -> Html {
    // The passwords are published, so this guards no secret. But an example that others can reach
    // may have become a real site, and must not point its visitors to them.
    if !is_on_this_machine(&ctx.origin()) || !ctx.service().has_example_emails() {
        return html! {};
    }

    let locale = &ctx.locale;
    html! {
        div #example-accounts {
            p { (locale.t("example-accounts")) }
            @for (role, (email, password)) in [("role-member", MEMBER), ("role-admin", ADMIN)] {
                p { strong { (locale.t(role)) } br; code { (email) } br; code { (password) } }
            }
        }
    }
}

fn is_on_this_machine(origin: &str) -> bool {
    let uri = origin.parse::<axum::http::Uri>().unwrap_or_default();
    matches!(uri.host(), Some("localhost" | "127.0.0.1" | "[::1]"))
}
