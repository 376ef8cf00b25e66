//! The form of a space's arrival instructions, on its Details tab.

use maud::{Html, html};
use mesto_api::spaces::messages::parse_instructions;
use mesto_booking::Refusal;
use mesto_booking::values::gate;
use mesto_service::{Consistency, Failure};

use super::tabs::{self, Returned, SpaceView, Tab};
use crate::{
    PageResult,
    admin::{context::AdminContext, done},
    shared::{calls::with_retries, draft::first, field::Field, form::Form},
};

pub(super) const PART: &str = "arrival";
const TEXT: &str = "arrival_instructions";

/// `saved` are the instructions as they are stored.
pub(super) fn card(view: &SpaceView<'_>, saved: &str) -> Html {
    let locale = &view.ctx.locale;
    let field = Field::textarea(TEXT, locale.t("arrival-title"), 3)
        .hint(view.ctx.email_text("arrival-who", &[]));
    let content = html! {
        (view.draft(PART).field(field, saved))
        button.main { (locale.t("save")) }
    };

    html! {
        @if view.ctx.service().is_enabled(gate::HAS_ARRIVAL_INSTRUCTIONS) {
            section.card.space-part #arrival { (view.form(PART, &content)) }
        }
    }
}

pub(super) async fn save(admin_ctx: &AdminContext, space: &str, form: &Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let write = form.write();

    let saved = async {
        let text = parse_instructions(Some(&form.text(TEXT)))?;

        // An old form must not bring back a door code that somebody has changed since.
        let shown = parse_instructions(Some(&form.text(&first(TEXT))))?;
        let stored = ctx.service().arrival_instructions(admin, Consistency::Linearizable, space);
        let stored = stored.await?.value;
        if stored != shown && stored != text {
            return Err(Failure::refused(Refusal::VersionMismatch { current: 0 }, 0));
        }

        with_retries(|| ctx.service().set_arrival_instructions(admin, write, space, text.clone()))
            .await
    };
    match saved.await {
        Ok(_) => Ok(done(ctx, "saved").at(ctx, &Tab::Details.path(space), "")),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            let returned = Returned { form, problem: Some(&problem), warning: None };
            tabs::render(admin_ctx, space, Tab::Details, Some(returned)).await
        }
    }
}
