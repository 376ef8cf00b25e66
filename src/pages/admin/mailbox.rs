//! This page shows the emails of an example cluster, which no mail server delivers.
//!
//! It shows each email's plain text and never its HTML, so nothing in an email can act in the page.

use maud::{Html, html};
use mesto_booking::values::TimeZoneName;
use mesto_service::use_cases::ExampleEmail;

use super::{
    blocks::moment,
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    meetings::linked_text,
    shared::{calls::read, context::PageContext, empty::empty_state, layout::icon},
};

pub(crate) const PATH: &str = "/admin/mailbox";

pub(super) fn may_open(ctx: &PageContext) -> bool {
    ctx.caller().is_some_and(|caller| ctx.service().shows_example_emails_to(caller))
}

pub(super) async fn show(admin_ctx: AdminContext) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let found = read(|consistency| ctx.service().example_emails(admin, consistency)).await?;
    let emails = &found.indexed.value;

    let locale = &ctx.locale;
    let main = html! {
        h1 { (locale.t("mailbox")) }
        p.lead { (locale.t("mailbox-why")) }
        @if emails.is_empty() {
            (empty_state(ctx, "mailbox-empty", &[]))
        } @else {
            div.card #mailbox {
                @for (number, email) in emails.iter().enumerate() { (row(ctx, email, number == 0)) }
            }
        }
    };

    Ok(page(ctx, Section::Mailbox, locale.t("mailbox"), &main).as_of(&found).show(ctx))
}

fn row(ctx: &PageContext, email: &ExampleEmail, is_open: bool) -> Html {
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let content = &email.content;

    html! {
        details.fold-row open[is_open] {
            summary {
                span.what {
                    b.user-text lang=[&content.language] { (content.subject) }
                    span.fine.user-text {
                        (ctx.locale.t_with("mailbox-to", &[("address", content.to.as_str().into())]))
                        " · " (moment(ctx, email.written_at, &utc)) " UTC"
                    }
                }
                (icon("down"))
            }
            p.lines.user-text lang=[&content.language] { (linked_text::show(&content.text)) }
        }
    }
}

/// Tells somebody who waits for an email of the example where it is.
pub(crate) fn note(ctx: &PageContext) -> Html {
    html! {
        p.banner #example-emails {
            span { (ctx.locale.t("mailbox-note")) " " a href=(PATH) { (ctx.locale.t("mailbox")) } }
        }
    }
}
